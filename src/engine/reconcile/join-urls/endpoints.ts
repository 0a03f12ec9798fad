// A join URL may name a load balancer or a virtual address instead of a server. The inventory does not show whether
// such an endpoint works, so it is probed from the hosts that use it. The planner replaces a URL that does not answer.

import type { Hosts } from '#adapters/hosts/hosts.js';
import { type Sleep, waitFor } from '#adapters/os/wait.js';
import { isRunning } from '#core/preflight/scope.js';
import type { Intent } from '#core/state/cluster-state.js';
import type { Desired } from '#core/state/desired.js';
import { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { unknown, valueOr } from '#core/state/observed/known.js';
import type { Observation, UrlProbe } from '#core/state/observed/observation.js';
import type { Clients } from '../clients.js';
import { observeCertificateNames } from './certificate-names.js';

/** A URL is tried from this many hosts at most. */
const MAX_ORIGINS = 3;
const ENDPOINT_ATTEMPTS = 3;
const ENDPOINT_RETRY_SECONDS = 10;
/** `Facts` requires an intent, although it has no bearing on which host a URL names. */
const ANY_INTENT: Intent = {
  mode: 'drift',
  host: null,
  rollout: 'declared',
  drain: 'none',
  drainTimeoutSeconds: 0,
  forceUnreachable: false,
  allowRollback: false,
  head: '',
  repository: '',
  relation: 'unknown',
  runsOn: [],
};

/** Adds to an observation what the choice of join URLs depends on. */
export async function withJoinUrlProbes(
  desired: Desired,
  observed: Observation,
  { hosts, cluster, sleep }: Clients,
): Promise<Observation> {
  const endpoints = await observeEndpoints(desired, observed, hosts, sleep);
  const facts = factsWithProbes(desired, observed, endpoints);
  return { ...observed, endpoints, certificateNames: await observeCertificateNames(facts, cluster) };
}

/** `Facts` caches the node names for each observation, so the observation is copied only if there are probes. */
function factsWithProbes(desired: Desired, observed: Observation, endpoints: Observation['endpoints']): Facts {
  const hasProbes = Boolean(endpoints?.size || observed.endpoints?.size);
  return new Facts({ desired, observed: hasProbes ? { ...observed, endpoints } : observed, intent: ANY_INTENT });
}

/** Probes each join URL that does not name a server's API port. Undefined if the hosts have no network, as in a test. */
export async function observeEndpoints(
  desired: Desired,
  observed: Observation,
  hosts: Hosts,
  sleep: Sleep,
): Promise<Observation['endpoints']> {
  if (hosts.reach === undefined) return undefined;
  // A probe's result can change which host a URL is taken to name, so earlier results must not decide what is probed.
  const facts = factsWithProbes(desired, observed, undefined);
  // A run's own steps can make a virtual address fail over, so after its first step it keeps the earlier results.
  const hasBegun = observed.done.length > 0;
  const probes = new Map(hasBegun ? observed.endpoints : []);
  const usersByUrl = Map.groupBy(facts.hosts, ({ current }) => current?.joinUrl ?? '');
  const unprobed = [...usersByUrl].filter(([url]) => url !== '' && !probes.has(url) && facts.joinUrls.needsProbe(url));

  // A replaced URL never comes back, so a brief outage must not count. Without the API, no URL is replaced.
  const attempts = facts.members.isApiUp ? ENDPOINT_ATTEMPTS : 1;
  const isNotSilent = ({ answers }: UrlProbe): boolean => valueOr(answers, true);
  const retries = { sleep, attempts, pauseSeconds: ENDPOINT_RETRY_SECONDS, until: isNotSilent };
  await Promise.all(
    unprobed.map(async ([url, users]) => {
      const probe = (attempt: number): Promise<UrlProbe> => {
        const origins = attempt === 1 ? users : users.slice(0, 1);
        return probeUrl(facts, origins, url, hosts);
      };
      probes.set(url, await waitFor(probe, retries));
    }),
  );
  return probes;
}

/** Whether the URL answers any of its users. A failure to connect is preferred to a probe that could not run. */
export async function probeUrl(
  facts: Facts,
  users: readonly HostFacts[],
  url: string,
  hosts: Hosts,
): Promise<UrlProbe> {
  let best: UrlProbe = { answers: unknown('no host runs k3s'), addresses: [] };
  for (const { host, runningRole } of chooseOrigins(facts, users).slice(0, MAX_ORIGINS)) {
    const probe = (await hosts.reach?.(host, url, runningRole ?? 'server')) ?? best;
    if (valueOr(probe.answers, false)) return probe;
    if (best.answers.kind === 'unknown') best = probe;
  }
  return best;
}

/**
 * A host's mesh network comes up with k3s. If k3s runs on none of the URL's users, the servers probe in their place.
 */
function chooseOrigins(facts: Facts, users: readonly HostFacts[]): readonly HostFacts[] {
  const running = users.filter(
    (host) => isRunning(host) && !host.service(host.runningRole ?? 'agent')?.isCrashLooping && !host.hasFenceFile,
  );
  if (running.length > 0) return running;
  return facts.members.apiServers.flatMap(({ name }) => facts.host(name) ?? []);
}
