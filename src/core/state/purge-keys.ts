import type { Facts } from './facts.js';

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

/** Whether the cluster has a separate token for its agents. Undefined if no server that serves its API has shown that. */
export function hasAgentToken({ hosts }: Facts): boolean | undefined {
  const answers = hosts.flatMap((host) => (host.isApiReady ? (host.current?.hasAgentToken ?? []) : []));
  return answers.length === 0 ? undefined : !answers.includes(false);
}
