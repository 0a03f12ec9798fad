import type { Host } from '#core/fleet/fleet.js';
import { isJoinAddressAssumed, setsEndpoint } from '#core/fleet/topology/assumptions.js';
import { joinVariablesOf } from '#core/fleet/variables.js';
import type { Note } from '#core/operations/refusal.js';
import { MANUAL } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listOf, namesOf } from '#core/text/lists.js';

// Nodes may join through an address that the inventory does not declare, such as a virtual address that is set in a
// file which git ignores. An apply keeps such a join URL while it works. These notes say what happens to it, and what
// an offline plan, which cannot see it, has assumed instead.

/** Explains what happens to the join URLs that the inventory does not declare. */
export function joinUrlNotes(facts: Facts): readonly Note[] {
  const { desired, observed } = facts.state;
  const [first] = desired.cluster.hosts;
  if (first === undefined || !desired.cluster.valid || desired.cluster.isEnabled !== true) return [];
  const variable = joinVariablesOf(first).address;
  if (observed.isLive) return [...staleEndpointNotes(facts), ...observedUrlNotes(facts, variable)];
  const isAdoption = desired.base?.isEnabled === false;
  if (!isAdoption) return droppedEndpointNotes(facts);
  const message = `Adoption can change join URLs. A working URL that names no inventory host is kept, unless ${variable} declares another. All others follow the inventory. A dry run lists each change.`;
  return [{ code: 'join-url', message, hosts: [] }];
}

/** The warning `endpoint` knows only the addresses in the inventory. This note covers those that the cluster shows. */
function staleEndpointNotes({ state, joinUrls }: Facts): readonly Note[] {
  const { hosts, warnings } = state.desired.cluster;
  const user = hosts.find(({ joinAddressVariable, serverUrl }) => joinAddressVariable && serverUrl === null);
  const owner = joinUrls.targetOf(user?.joinUrl ?? '');
  if (owner === undefined || owner.desiredRole === 'server' || warnings.some(({ code }) => code === 'endpoint'))
    return [];
  const message = `${user?.joinAddressVariable} leads to ${owner.name}, which is not declared as a server. Before your playbook runs, set it to a server's address or to an address that all servers share.`;
  return [{ code: 'join-url', message, hosts: [owner.name], remedy: MANUAL }];
}

/**
 * One note for each group of hosts whose URLs have the same outcome. `variable` is the one that declares the address.
 */
function observedUrlNotes(facts: Facts, variable: string): readonly Note[] {
  if (!facts.members.isApiUp) return [];
  const notes: Note[] = [];
  for (const [outcome, group] of Map.groupBy(facts.hosts, (host) => describeOutcome(facts, host, variable))) {
    if (outcome === null) continue;
    notes.push({ code: 'join-url', message: `The join URL of ${listOf(group)} ${outcome}`, hosts: namesOf(group) });
  }
  return notes;
}

/** Null if the host's URL needs no explanation, as when it names an inventory host. */
function describeOutcome({ joinUrls }: Facts, host: HostFacts, variable: string): string | null {
  const url = host.current?.joinUrl ?? '';
  if (url === '' || host.desiredRole === 'nobody' || joinUrls.targetOf(url) !== undefined) return null;
  const next = joinUrls.desiredFor(host);
  if (next !== url) {
    const reason = joinUrls.isDead(url) ? ', which does not answer,' : '';
    return `changes from ${url}${reason} to ${next || 'none'}.`;
  }
  if (joinUrls.undeclaredFor(host) === null) return null;
  return `stays ${url}, which the inventory does not declare. Set ${variable} to declare or replace it.`;
}

/**
 * Whether an offline plan's edit stops declaring the host's load balancer or virtual address. The variable may only
 * have moved to a file that git ignores. The steps assume that the address is gone, but an apply keeps it if it works.
 */
export function mayKeepEndpoint(facts: Facts, { host, entry, current }: HostFacts): boolean {
  const declaresEndpoint = (each: Host): boolean => Boolean(each.joinAddressVariable) || each.serverUrl !== null;
  if (facts.state.observed.isLive || entry.leaving) return false;
  if (entry.before === null || !declaresEndpoint(entry.before)) return false;
  // The bootstrap server has no join address of its own, so the other hosts show whether one is still declared.
  const relevantHosts = host.bootstrap ? facts.state.desired.cluster.hosts : [host];
  if (relevantHosts.some(declaresEndpoint)) return false;
  const url = current?.joinUrl ?? '';
  return url !== '' && url !== host.joinUrlFile && facts.joinUrls.targetOf(url) === undefined;
}

function droppedEndpointNotes(facts: Facts): readonly Note[] {
  const affected = facts.hosts.filter((host) => mayKeepEndpoint(facts, host));
  return [...Map.groupBy(affected, ({ current }) => current?.joinUrl)].map(([url, group]) => {
    const hosts = namesOf(group);
    const message = `The committed inventory no longer declares ${url}, and this plan assumes that it is gone. If it still answers, it is kept as the join URL of ${hosts.join(', ')}. A dry run shows which applies.`;
    return { code: 'join-url', message, hosts };
  });
}

/** Whether an apply may find the host joining through an address that the offline plan does not know. */
export function isJoinUrlAssumed({ state }: Facts, { host }: HostFacts): boolean {
  return !state.observed.isLive && isJoinAddressAssumed(state.desired.cluster, host);
}

/** Says so if the steps of an offline plan write a join URL whose address is a guess. */
export function assumedJoinNotes(facts: Facts, steps: readonly Step[]): readonly Note[] {
  const writesAssumedUrl = (step: Step): boolean => {
    const host = 'url' in step || 'joinUrl' in step ? facts.host(step.host) : undefined;
    return host !== undefined && isJoinUrlAssumed(facts, host) && !mayKeepEndpoint(facts, host);
  };
  if (!steps.some(writesAssumedUrl)) return [];
  const { cluster, base } = facts.state.desired;
  const host = cluster.hosts.find((each) => each.joinUrl !== null && isJoinAddressAssumed(cluster, each));
  if (host === undefined) return [];
  const { address } = joinVariablesOf(host);
  const cause = `${address} ${setsEndpoint(host, [address]) ? 'cannot be read' : 'is not in the inventory'}`;
  // An adoption has its own note on the URLs that are kept.
  const outcome = base?.isEnabled === false ? '' : ' If nodes use a working virtual address, it is kept.';
  const message = `The join address ${host.joinUrl} is assumed, because ${cause}.${outcome}`;
  return [{ code: 'join-url', message, hosts: [], isBackground: true }];
}
