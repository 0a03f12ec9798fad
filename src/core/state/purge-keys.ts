import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';

/** What a former server has left on its host. Under Compose, paths are those in the server's container. */
export interface LeftoverKeys {
  /** The keys, datastores and credentials that `purge-keys` deletes. */
  readonly paths: readonly string[];
  /** Mounts and links among them, which other machines may use too. */
  readonly external: readonly string[];
  /** Files with the server token that a service still needs. */
  readonly tokenFiles: readonly string[];
  /** Kubeconfigs for this cluster that have another client key, or other clusters or logins too. */
  readonly kubeconfigs: readonly string[];
}

export const NO_LEFTOVER_KEYS: LeftoverKeys = { paths: [], external: [], tokenFiles: [], kubeconfigs: [] };

/**
 * Whether a path is in the manifests or static pods that a demotion has set aside. Servers do not share those, so it
 * may be the only copy of the owner's file.
 */
export function isManifest(path: string): boolean {
  return /\/(?:pod-)?manifests\.demoted/.test(path);
}

/**
 * Whether a demotion leaves the host without the server token, with which a job could fetch the CA keys again. Both
 * Compose services read one token, and the collection's controller needs it to promote an eligible host. Undefined if
 * the cluster's tokens are unknown.
 */
export function losesServerToken(facts: Facts, { runsUnderSystemd, host }: HostFacts): boolean | undefined {
  return runsUnderSystemd && host.eligible !== true && hasAgentToken(facts);
}

/** Whether the cluster has a separate token for its agents. Undefined if no server that serves its API has shown that. */
export function hasAgentToken({ hosts }: Facts): boolean | undefined {
  const answers = hosts.flatMap((host) => (host.isApiReady ? (host.current?.hasAgentToken ?? []) : []));
  return answers.length === 0 ? undefined : !answers.includes(false);
}
