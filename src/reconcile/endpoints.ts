import type { Hosts } from '../hosts/hosts.js';
import { isRunning } from '../preflight/scope.js';
import { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { type Observation, type UrlProbe, unknown, valueOr } from '../state/observation.js';
import type { Desired, Intent } from '../state/state.js';
import { type Sleep, waitFor } from '../wait.js';

const MAX_ORIGINS = 3;
const ENDPOINT_ATTEMPTS = 3;
const ENDPOINT_RETRY_SECONDS = 10;
/** The intent has no bearing on which host a URL names. */
const OBSERVING: Intent = {
  mode: 'drift',
  host: null,
  rollout: false,
  drain: 'none',
  forceUnreachable: false,
  allowRollback: false,
  head: '',
  repository: '',
  relation: 'unknown',
  runsOn: [],
};

/**
 * Probes each join URL that does not name a server's API port. After its first step, a run keeps the results in
 * `observed`, because its own steps can make a virtual address fail over.
 */
export async function observeEndpoints(
  desired: Desired,
  observed: Observation,
  hosts: Hosts,
  sleep: Sleep,
): Promise<Observation['endpoints']> {
  if (hosts.reach === undefined) return undefined;
  const facts = new Facts({ desired, observed, intent: OBSERVING });
  const probes = new Map(observed.done.length === 0 ? [] : observed.endpoints);
  const pending = [...Map.groupBy(facts.hosts, ({ current }) => current?.joinUrl ?? '')].filter(
    ([url]) => url !== '' && !probes.has(url) && facts.joinUrls.targetOf(url) === undefined,
  );
  // A replaced URL never comes back, so a brief outage must not count. Without the API, no URL is replaced.
  const attempts = facts.members.identity === null ? 1 : ENDPOINT_ATTEMPTS;
  const until = ({ answers }: UrlProbe): boolean => valueOr(answers, true);
  await Promise.all(
    pending.map(async ([url, users]) => {
      const probe = (attempt: number): Promise<UrlProbe> =>
        probeUrl(facts, attempt === 1 ? users : users.slice(0, 1), url, hosts);
      probes.set(url, await waitFor(probe, { sleep, attempts, pauseSeconds: ENDPOINT_RETRY_SECONDS, until }));
    }),
  );
  return probes;
}

/** Whether the URL answers any of its users. A host's mesh network comes up with k3s, so servers stand in until then. */
export async function probeUrl(
  facts: Facts,
  users: readonly HostFacts[],
  url: string,
  hosts: Hosts,
): Promise<UrlProbe> {
  const canReachOut = (host: HostFacts): boolean =>
    isRunning(host) && !host.service(host.runningRole ?? 'agent')?.isCrashLooping && !host.hasFenceFile;
  const own = users.filter(canReachOut);
  const origins = own.length > 0 ? own : facts.members.apiServers.flatMap(({ name }) => facts.host(name) ?? []);
  let best: UrlProbe = { answers: unknown('no host runs k3s'), addresses: [] };
  for (const { host, runningRole } of origins.slice(0, MAX_ORIGINS)) {
    const probe = (await hosts.reach?.(host, url, runningRole ?? 'server')) ?? best;
    if (valueOr(probe.answers, false)) return probe;
    if (best.answers.kind === 'unknown') best = probe;
  }
  return best;
}
