import { stopServer } from '#core/diagnosis/advice/host-commands.js';
import { powerOff } from '#core/diagnosis/advice/manual-actions.js';
import { type Advice, advise, inlineCommands, withFallback } from '#core/operations/advice.js';
import type { RecoveryMarker } from '#core/operations/host-files.js';
import type { Refusal } from '#core/operations/refusal.js';
import {
  APPLY,
  type FleetRoleCommand,
  quoteCommands,
  type RemedyAction,
  remedyOf,
  STATUS,
} from '#core/operations/remedy.js';
import { isObserved, mayBeServer } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import { namesOf } from '#core/text/lists.js';
import { formatTime } from '#core/text/time.js';
import { checkUnconfirmedRecoveries } from './unconfirmed.js';

/** Refuses if a host has a marker or a record of a recovery that cannot be read. */
export function checkRecoveryFiles({ hosts }: Facts): readonly Refusal[] {
  return hosts.flatMap(({ name, current }): readonly Refusal[] => {
    if (current?.recovery?.kind !== 'unknown') return [];
    const message = `The state of a recovery is unknown on ${name}: ${current.recovery.why}. Delete that file there, then run this again.`;
    return [{ code: 'unknown-state', message, hosts: [name] }];
  });
}

function continueRecoveryCommand({ hosts }: Facts, { host, snapshot }: RecoveryMarker): FleetRoleCommand {
  const forceUnreachable = hosts.some((each) => !isObserved(each) && mayBeServer(each));
  return { kind: 'recover', host, ...(snapshot !== null && { snapshot }), forceUnreachable };
}

/** The command that gives a recovery up. It must name a host of the inventory, which the survivor may have left. */
export function abandonRecoveryCommand(facts: Facts, survivor: string): FleetRoleCommand {
  const isListed = facts.host(survivor)?.entry.leaving === false;
  const host = isListed ? survivor : (facts.state.desired.cluster.servers[0] ?? survivor);
  return { kind: 'recover', host, abandon: true };
}

/** Advises continuing an unfinished recovery, unless that has become impossible or needless. */
export function adviseUnfinishedRecovery(facts: Facts, marker: RecoveryMarker): Advice {
  const cause = `A recovery from ${marker.host} began at ${formatTime(marker.id)} and has not finished.`;
  const abandon = abandonRecoveryCommand(facts, marker.host);
  if (facts.host(marker.host)?.desiredRole !== 'server')
    return advise(`${cause} That host is no longer declared as a server. To give the recovery up, run:`, abandon);
  const hasReset = facts.hosts.some(({ recovery }) => recovery.record?.id === marker.id);
  if (!hasReset && facts.members.apiServers.length > 0)
    return advise(`${cause} The cluster has quorum without it. To give the recovery up, run:`, abandon);
  const unfenced = facts.hosts.filter(
    (host) => host.current === null && host.name !== marker.host && !host.isMember && mayBeServer(host),
  );
  const text = `${cause} To give it up, run ${quoteCommands(abandon)}. To continue it${unfenced.length > 0 ? ' with every unreachable server powered off' : ''}, run:`;
  return withFallback(advise(text, ...unfenced.map(powerOff), continueRecoveryCommand(facts, marker)), abandon);
}

export function refusePending(facts: Facts, marker: RecoveryMarker): Refusal {
  return { code: 'recovery-pending', hosts: [marker.host], ...inlineCommands(adviseUnfinishedRecovery(facts, marker)) };
}

/** Why a recovery keeps an ordinary run from changing the cluster. */
export function checkRecoveries(facts: Facts): readonly Refusal[] {
  const { pending, lastReset } = facts.members.recoveries;
  const unreadable = checkRecoveryFiles(facts);
  if (unreadable.length > 0) return unreadable;
  if (pending[0] !== undefined) return [refusePending(facts, pending[0])];
  const unconfirmed = checkUnconfirmedRecoveries(facts);
  if (unconfirmed.length > 0) return unconfirmed;
  return lastReset === null ? [] : checkSuperseded(facts);
}

/** An apply fences superseded servers itself. It cannot if fleet-role is disabled, or the recovered cluster is down. */
function checkSuperseded(facts: Facts): readonly Refusal[] {
  const { members, state, hosts } = facts;
  const { oldServers } = members.recoveries;
  const names = namesOf(hosts.filter((host) => host.isSuperseded || oldServers.has(host.name)));
  const refuse = (fix: string, ...actions: readonly RemedyAction[]): Refusal => ({
    code: 'superseded',
    message: `${describeSuperseded(facts, names)} ${fix}`,
    hosts: names,
    remedy: remedyOf(...actions),
  });
  if (names.length > 0 && state.desired.cluster.isEnabled !== true) {
    const fix = 'Apply once with fleet_role_enabled: true, which fences these servers, before you turn fleet-role off.';
    return [refuse(fix, { kind: 'enable' }, APPLY)];
  }
  if (oldServers.size === 0 || members.isApiUp) return [];
  const actions = [...hosts.filter(({ name }) => oldServers.has(name)).map(stopServer), STATUS];
  const fix = `Only the old cluster responds. Stop k3s on ${names.join(', ')}, which takes the old cluster's API down. Then find out what the recovered servers need: ${quoteCommands(...actions)}.`;
  const refusal = refuse(fix, ...actions);
  // A recovered server that this run has started may be about to respond.
  return hosts.some((host) => host.did('start-service')) ? [{ ...refusal, retryable: true }] : [refusal];
}

export function describeSuperseded({ members }: Facts, names: readonly string[]): string {
  const { lastReset: record, oldServers } = members.recoveries;
  const [has, runs] = names.length === 1 ? ['has', 'runs'] : ['have', 'run'];
  const recovery = record === null ? 'the recovery' : `the recovery from ${record.host} at ${formatTime(record.id)}`;
  const serving = names.some((name) => oldServers.has(name)) ? `, and ${runs} a second cluster` : '';
  return `${names.join(', ')} ${has} a datastore from before ${recovery}${serving}.`;
}
