import { stopServer } from '../../diagnosis/advice/host-commands.js';
import type { RecoveryMarker } from '../../operations/host-files.js';
import type { Refusal } from '../../operations/refusal.js';
import {
  type Advice,
  APPLY,
  advise,
  type FleetRoleCommand,
  inline,
  quoteCommands,
  type RemedyAction,
  remedyOf,
  STATUS,
  withFallback,
} from '../../operations/remedy.js';
import type { Step } from '../../operations/step.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { formatTime } from '../../state/recovery-history.js';
import { isObserved, mayBeServer } from '../../state/voters.js';
import { step } from '../host-plan.js';
import { identityBlocker } from '../rules/host-blockers.js';
import { checkUnconfirmedRecoveries } from './stray.js';

// What every run does about a recovery: it stays out of an unfinished one, and fences the servers that one left behind.

/** Whether the host's state is known, and steps can run on it. No step touches the datastore of a running agent. */
export function isWritable(host: HostFacts): boolean {
  return (
    host.current?.obstacle === null &&
    (host.unknownState === null || host.runningRole === 'agent') &&
    host.isProvisioned
  );
}

export function checkRecoveryFiles({ hosts }: Facts): readonly Refusal[] {
  return hosts.flatMap(({ name, current }): readonly Refusal[] => {
    if (current?.recovery?.kind !== 'unknown') return [];
    const message = `The state of a recovery is unknown on ${name}: ${current.recovery.why}. Delete that file there, then run this again.`;
    return [{ code: 'unknown-state', message, hosts: [name] }];
  });
}

/** The command that continues a recovery. */
function continuation({ hosts }: Facts, { host, snapshot }: RecoveryMarker): FleetRoleCommand {
  const forceUnreachable = hosts.some((each) => !isObserved(each) && mayBeServer(each));
  return { kind: 'recover', host, ...(snapshot !== null && { snapshot }), forceUnreachable };
}

/** The command needs a host of the inventory, which the survivor may have left. */
export function abandonRecoveryCommand(facts: Facts, survivor: string): FleetRoleCommand {
  const host =
    facts.host(survivor)?.entry.leaving === false ? survivor : (facts.state.desired.cluster.servers[0] ?? survivor);
  return { kind: 'recover', host, abandon: true };
}

export function advisePending(facts: Facts, marker: RecoveryMarker): Advice {
  const cause = `A recovery from ${marker.host} began at ${formatTime(marker.id)} and has not finished.`;
  const abandon = abandonRecoveryCommand(facts, marker.host);
  if (facts.host(marker.host)?.desiredRole !== 'server')
    return advise(`${cause} That host is no longer declared as a server. To give the recovery up, run:`, abandon);
  const hasReset = facts.hosts.some(({ recovery }) => recovery.record?.id === marker.id);
  if (!hasReset && facts.members.apiServers.length > 0)
    return advise(`${cause} The cluster has regained quorum without it. To give the recovery up, run:`, abandon);
  const unfenced = facts.hosts.filter(
    (host) => host.current === null && host.name !== marker.host && !host.isMember && mayBeServer(host),
  );
  const powerOff = unfenced.map(({ name }): RemedyAction => ({ kind: 'power-off', host: name }));
  const text = `${cause} To give it up, run ${quoteCommands(abandon)}. To continue it${unfenced.length > 0 ? ' with every unreachable server powered off' : ''}, run:`;
  return withFallback(advise(text, ...powerOff, continuation(facts, marker)), abandon);
}

export function refusePending(facts: Facts, marker: RecoveryMarker): Refusal {
  return { code: 'recovery-pending', hosts: [marker.host], ...inline(advisePending(facts, marker)) };
}

/** Why a recovery keeps an ordinary run from changing the cluster. */
export function checkRecoveries(facts: Facts): readonly Refusal[] {
  const { members, state, hosts } = facts;
  const { pending, lastReset: record, oldServers } = members.recoveries;
  const damaged = checkRecoveryFiles(facts);
  if (damaged.length > 0) return damaged;
  if (pending[0] !== undefined) return [refusePending(facts, pending[0])];
  const stray = checkUnconfirmedRecoveries(facts);
  if (stray.length > 0 || record === null) return stray;
  const names = hosts.filter((host) => host.isSuperseded || oldServers.has(host.name)).map(({ name }) => name);
  const refuse = (fix: string, ...actions: readonly RemedyAction[]): Refusal => ({
    code: 'superseded',
    message: `${describeSuperseded(facts, names)} ${fix}`,
    hosts: names,
    remedy: remedyOf(...actions),
  });
  if (names.length > 0 && state.desired.cluster.isEnabled !== true)
    return [
      refuse(
        'Apply once with fleet_role_enabled: true, which fences these servers, before you turn it off.',
        { kind: 'enable' },
        APPLY,
      ),
    ];
  if (oldServers.size === 0 || members.identity !== null) return [];
  const retryable = hosts.some((host) => host.did('start-service')) && ({ retryable: true } as const);
  const actions = [...hosts.filter(({ name }) => oldServers.has(name)).map(stopServer), STATUS];
  const fix = `Only the old cluster responds. Stop k3s on ${names.join(', ')}, which takes its API down, and find out what the recovered servers need: ${quoteCommands(...actions)}.`;
  return [{ ...refuse(fix, ...actions), ...retryable }];
}

export function describeSuperseded({ members }: Facts, names: readonly string[]): string {
  const { lastReset: record, oldServers } = members.recoveries;
  const [has, runs] = names.length === 1 ? ['has', 'runs'] : ['have', 'run'];
  const recovery = record === null ? 'the recovery' : `the recovery from ${record.host} at ${formatTime(record.id)}`;
  const serving = names.some((name) => oldServers.has(name)) ? `, and ${runs} a second cluster` : '';
  return `${names.join(', ')} ${has} a datastore from before ${recovery}${serving}.`;
}

/** Fences and stops a server without a drain. The result is empty once it is both. */
export function planShutdown({ state }: Facts, host: HostFacts, why: string): readonly Step[] {
  const { current } = host;
  const server = host.service('server');
  if (current === null || server === null || server.state === 'absent') return [];
  const activatesGuards = !server.guarded && !state.intent.skipGuards;
  const steps: Step[] = [];
  if (!current.hasGuards && !state.intent.skipGuards) steps.push(step(host, { action: 'install-guards' }, why));
  if (!host.hasFenceFile) steps.push(step(host, { action: 'write-role', role: 'nobody' }, why));
  // Whether new guards need a restart is observed after they are installed.
  if (activatesGuards && !current.hasGuards) return steps;
  if (activatesGuards) steps.push(step(host, { action: 'restart-service', role: 'server' }, why));
  // A unit that its guards skipped has no process, and a stop does not change its state.
  const isDown = server.state === 'stopped' || (server.state === 'held' && host.runsUnderSystemd);
  if (activatesGuards || !isDown) steps.push(step(host, { action: 'stop-service', role: 'server' }, why));
  if (host.isUp('agent')) steps.push(step(host, { action: 'stop-service', role: 'agent' }, why));
  return steps;
}

/**
 * Stops all superseded servers at once, and then moves their datastores aside. It takes the member list of the
 * recovered cluster to prove that they are not needed.
 */
export function planSuperseded(facts: Facts): readonly Step[] {
  const record = facts.members.recoveries.lastReset;
  if (record === null || (record.identity ?? facts.members.identity) !== facts.members.identity) return [];
  // The record counts because a declared server has it, so there must be no doubt about which machine that is.
  if (facts.members.apiServers.some(({ name }) => facts.ties.conflicts.has(name))) return [];
  const why = "The server's datastore is from before the recovery.";
  const hosts = facts.hosts.filter(
    (host) => host.isSuperseded && host.member === 'none' && isWritable(host) && identityBlocker(facts, host) === null,
  );
  const shutdown = hosts.flatMap((host) => planShutdown(facts, host, why));
  return shutdown.length > 0 ? shutdown : hosts.map((host) => step(host, { action: 'set-datastore-aside' }, why));
}

/** Gives the record to a host that has no old datastore, and removes the marker of a recovery that has ended. */
export function planRecoveryFiles({ members }: Facts, host: HostFacts): readonly Step[] {
  const { lastReset: latest, pending } = members.recoveries;
  if (latest === null || !isWritable(host)) return [];
  const member = latest.member ?? members.voters.find((each) => members.hostOf(each) === latest.host)?.name ?? null;
  const record = { ...latest, identity: latest.identity ?? members.identity, member };
  const own = host.recovery.record;
  const isClean = host.isHealthyVoter || !(host.hasServerData || host.isUp('server'));
  const belongs = host.desiredRole !== 'nobody' && record.identity === (members.identity ?? record.identity);
  const steps: Step[] = [];
  if (isClean && belongs && (own?.id !== record.id || own.identity !== record.identity || own.member !== member))
    steps.push(
      step(
        host,
        { action: 'record-recovery', record },
        own?.id === record.id
          ? "The survivor's new member name is added."
          : 'The record tells the recovered cluster from the old one.',
      ),
    );
  return [...steps, ...(pending.length === 0 ? planMarkerRemoval([host]) : [])];
}

/** A marker outlives an uninstall of k3s, so the host need not have a service. */
export function planMarkerRemoval(hosts: readonly HostFacts[]): readonly Step[] {
  return hosts
    .filter(
      (host) => host.recovery.marker !== null && host.current?.obstacle === null && host.service('server') !== null,
    )
    .map((host) => step(host, { action: 'unmark-recovery' }, 'The recovery has ended.'));
}
