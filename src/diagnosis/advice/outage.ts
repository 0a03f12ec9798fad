import {
  type Advice,
  APPLY,
  advise,
  inline,
  quoteCommands,
  type RemedyAction,
  STATUS,
  withFallback,
} from '../../operations/remedy.js';
import { flagOf } from '../../options.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { quorumOf } from '../../state/members.js';
import { valueOr } from '../../state/observation.js';
import { isDisplacedServer } from '../../state/rivals.js';
import { faultOf, type ServerFault } from '../../state/server-faults.js';
import { metricsOf, newestSnapshot, type StatusEvidence } from '../../state/status-evidence.js';
import {
  isForeign,
  isObserved,
  membershipOf,
  runningMajority,
  sqliteOwners,
  votersToStart,
} from '../../state/voters.js';
import { listOf, namesOf } from '../../text/lists.js';
import { readLog, releaseGuards, startProject, startService, stopService } from './host-commands.js';
import { unlessLeftOver } from './leftover-identity.js';

/** The least destructive way to bring back a cluster whose API does not respond. Only a status has `evidence`. */
export function adviseOutage(facts: Facts, evidence?: StatusEvidence): Advice {
  const { datastore, certain, expected, possible } = membershipOf(facts);
  const takenDown = possible.filter((host) => startProject(host) !== null);
  const creations = takenDown.flatMap((host) => startProject(host) ?? []).filter(({ kind }) => kind !== 'start');
  const declarations = creations.filter((each) => each.kind === 'declare');
  if (declarations.length > 0) {
    const names = declarations.map(({ host }) => host).join(', ');
    return advise(`Move ${names} back to the servers in the inventory, then run:`, ...declarations, STATUS);
  }
  if (creations.length > 0)
    return advise('Create the missing containers without starting them, to get the next step:', ...creations, STATUS);
  const sqlite = datastore === 'sqlite' ? sqliteOwners(facts) : [];
  const stopped = [
    ...new Set([
      ...takenDown,
      ...votersWorthStarting(facts, evidence),
      ...sqlite.filter((host) => !host.isUp('server')),
    ]),
  ];
  if (stopped.length > 0) return adviseStart(facts, stopped);
  if (sqlite.length > 0) return advise('Fix the error in the k3s log:', ...sqlite.map(readLog));
  const undeclared = adviseFormerServers(facts);
  if (undeclared !== null) return undeclared;
  const uninspected = expected.filter((host) => host.answersSsh && !isObserved(host));
  if (uninspected.length > 0)
    return advise(
      `The state of ${listOf(uninspected)} is unknown, and the cluster may be intact. Fix the error reported there first.`,
    );
  const leftover = adviseLeftoverGuards(facts, evidence);
  if (leftover !== null) return leftover;
  const lost = adviseLostQuorum(facts, evidence);
  const advice = { ...lost, text: [...describeFaults(facts, evidence), lost.text].join(' ') };
  // Only a recorded identity may speak against a SQLite server being the cluster's.
  const mayBeSqlite = certain.length === 0 && possible.some((host) => host.isOnSqlite);
  return mayBeSqlite ? unlessLeftOver(facts, advice) : advice;
}

function votersWith(fault: ServerFault, facts: Facts, evidence: StatusEvidence | undefined): readonly HostFacts[] {
  return membershipOf(facts).certain.filter((host) => faultOf(host, evidence) === fault);
}

function describeFaults(facts: Facts, evidence: StatusEvidence | undefined): readonly string[] {
  const [damaged, crashing] = [votersWith('damaged', facts, evidence), votersWith('crashing', facts, evidence)];
  return [
    ...(damaged.length > 0 ? [`The etcd database is damaged on ${listOf(damaged)}.`] : []),
    ...(crashing.length > 0 ? [`k3s keeps exiting on ${listOf(crashing)}.`] : []),
  ];
}

function votersWorthStarting(facts: Facts, evidence: StatusEvidence | undefined): readonly HostFacts[] {
  const { certain, expected } = membershipOf(facts);
  const damaged = votersWith('damaged', facts, evidence);
  // After a recovery, the cluster may have fewer members than the inventory has servers.
  const needed = facts.members.recoveries.lastReset === null ? quorumOf(expected.length) : 1;
  if (certain.length - damaged.length < needed) return [];
  return votersToStart(facts).filter((host) => !damaged.includes(host));
}

/** A host that answers SSH is awake, as with a changed host key, and has an error of its own. */
function howToReach(hosts: readonly HostFacts[]): string {
  const { awake, away } = Object.groupBy(hosts, ({ answersSsh }) => (answersSsh ? 'awake' : 'away'));
  return [
    ...(away ? [`wake or reconnect ${listOf(away)}`] : []),
    ...(awake ? [`fix the error reported for ${listOf(awake)}`] : []),
  ].join(' and ');
}

function isManaged({ hosts }: Facts): boolean {
  return hosts.some(({ current }) => current?.clusterId != null || current?.roleFile != null);
}

/**
 * Before adoption, the servers that can be seen may have lost their datastores and bootstrapped a new cluster together.
 * Only a declared server that is away, or was not inspected, would show that.
 */
function adviseStart(facts: Facts, stopped: readonly HostFacts[]): Advice {
  const starts = startServers(stopped);
  const unknown = membershipOf(facts).expected.filter((host) => !isObserved(host) && !stopped.includes(host));
  if (isManaged(facts) || unknown.length === 0) return advise(`Start ${listOf(stopped)} to restore it:`, ...starts);
  const away = unknown.filter((host) => !host.answersSsh);
  const text = `If you can, first ${howToReach(unknown)}: no host has recorded which datastore is the cluster's. Otherwise, start ${listOf(stopped)} to restore it:`;
  const actions = [...away.map(({ name }): RemedyAction => ({ kind: 'reconnect', host: name })), STATUS];
  return { text, shown: starts, remedy: { actions, fallback: starts } };
}

/** No server can simply be started. */
function adviseLostQuorum(facts: Facts, evidence: StatusEvidence | undefined): Advice {
  const { possible } = membershipOf(facts);
  const missing = possible.filter((host) => host.current === null);
  const reconnect = missing.map(({ name }): RemedyAction => ({ kind: 'reconnect', host: name }));
  const rebuild = adviseRebuild(facts, evidence);
  const forced = [
    ...missing.map(({ name }): RemedyAction => ({ kind: 'power-off', host: name })),
    ...rebuild.shown.map((each) =>
      each.kind === 'recover' && missing.length > 0 ? { ...each, forceUnreachable: true } : each,
    ),
  ];
  const running = runningMajority(facts, (host) => faultOf(host, evidence) === 'damaged');
  if (running.length > 0) {
    const mayLackVoters = running.length < quorumOf(possible.length) && missing.length > 0;
    const logs = running.map(readLog);
    // As in `adviseStart`, the servers that are away may show that the running ones hold a new cluster.
    if (mayLackVoters && !isManaged(facts)) {
      const text = `If you can, first ${howToReach(missing)} and run this again: no host has recorded which datastore is the cluster's. Only if a majority is permanently lost, run ${quoteCommands(...rebuild.shown)}. Otherwise, check that TCP port 2380 is open between the servers, and fix the errors in their logs:`;
      return { text, shown: logs, remedy: { actions: [...reconnect, STATUS], fallback: [...logs, ...forced] } };
    }
    // A reset loses data, and the cause of a crash may be as simple as a full disk.
    if (running.length > 1 && runningMajority(facts, (host) => faultOf(host, evidence) !== null).length === 0) {
      const crashing = votersWith('crashing', facts, evidence);
      const text = [
        `Try to fix that first, because a rebuild can lose the latest writes. Only if you cannot, rebuild the control plane ${inline(rebuild).message}`,
        'To avoid that,',
        ...(missing.length > 0 ? [`${howToReach(missing)}, or`] : []),
        // Servers that cannot reach each other all exit.
        ...(crashing.length >= running.length ? ['check that TCP port 2380 is open between the servers, and'] : []),
        'fix the error in the k3s log:',
      ].join(' ');
      return withFallback(advise(text, ...reconnect, ...crashing.map(readLog)), ...forced);
    }
    const text = [
      mayLackVoters
        ? `Bring back ${listOf(missing)}, which may still be in etcd whatever the inventory declares.`
        : 'If servers were deleted from the inventory during the outage, put them back.',
      'Check that TCP port 2380 is open between the servers, and fix the errors in their logs:',
    ].join(' ');
    const lastResort = mayLackVoters
      ? `Only if a majority is permanently lost, run ${quoteCommands(...rebuild.shown)}. `
      : '';
    return withFallback(advise(lastResort + text, ...(mayLackVoters ? reconnect : []), ...logs), ...forced);
  }
  if (missing.length === 0) return { ...rebuild, text: `Rebuild the control plane ${rebuild.text}` };
  // The printed command lacks the flag, so that pasting it cannot start a second cluster.
  const text = `${howToReach(missing).replace(/^./, (first) => first.toUpperCase())}. Only if that is impossible, keep ${missing.length === 1 ? 'it' : 'them'} powered off and add ${flagOf('force-unreachable')} to rebuild the control plane ${rebuild.text}`;
  return { text, shown: rebuild.shown, remedy: { actions: reconnect, fallback: forced } };
}

/** The hosts with the only datastores, if an inventory edit before the adoption has taken them out of service. */
export function formerServers(facts: Facts): readonly HostFacts[] {
  const { members, hosts } = facts;
  const servers = members.isSqlite ? sqliteOwners(facts) : membershipOf(facts).certain;
  if (members.identity !== null || servers.length > 0) return [];
  const displaced = hosts.filter(({ current }) => current !== null && isDisplacedServer(current));
  // k3s never leaves etcd, so a SQLite datastore beside one is a stray.
  const onEtcd = displaced.filter((host) => host.hasEtcdDatastore);
  if (onEtcd.length > 0 || members.datastore === 'etcd') return onEtcd;
  return hosts.filter((host) => host.isOnSqlite || displaced.includes(host));
}

/** Such a datastore may also be left over from another cluster, which only the operator can tell. */
function adviseFormerServers(facts: Facts): Advice | null {
  const former = formerServers(facts);
  if (former.length === 0) return null;
  const successors = facts.hosts.filter((host) => host.desiredRole === 'server' && !former.includes(host));
  const cause = `No server is known to have a datastore, but one is on ${listOf(former)}.`;
  if (successors.length === 0 && former.every((host) => host.desiredRole === 'server' && !host.isUp('agent'))) {
    const failing = former.filter((host) => host.isUp('server'));
    if (failing.length > 0)
      return advise(`${cause} If it is this cluster's, fix the error in the k3s log:`, ...failing.map(readLog));
  }
  return advise(
    `${cause} If it is this cluster's, declare the servers as they were when it last ran, and run:`,
    { kind: 'manual' },
    ...former.map(({ name }) => ({ kind: 'declare', host: name, role: 'server' }) as const),
    ...successors.map(({ name }) => ({ kind: 'declare', host: name, role: 'agent' }) as const),
    ...former.filter((host) => host.isUp('agent')).map((host) => stopService(host, 'agent')),
    // Nothing is left to declare if the inventory already has the host as its only server.
    ...(successors.length > 0
      ? []
      : startServers(former.filter((host) => host.desiredRole === 'server' && host.runningRole === null))),
    STATUS,
  );
}

/** One apply starts all fenced servers. */
export function startServers(hosts: readonly HostFacts[]): readonly RemedyAction[] {
  const starts = hosts.map((host) => startProject(host) ?? startService(host, 'server'));
  return [...starts.filter((each) => each !== APPLY), ...(starts.includes(APPLY) ? [APPLY] : [])];
}

/** The text continues "Rebuild the control plane". */
function adviseRebuild(facts: Facts, evidence: StatusEvidence | undefined): Advice {
  const { certain, expected } = membershipOf(facts);
  if (evidence === undefined && certain.length !== 1)
    return advise('with fleet-role recover. To find the newest datastore or snapshot, run:', STATUS);
  const [best] = evidence === undefined ? certain : freshestFirst(certain, evidence);
  if (best !== undefined) return adviseRecovery(best, `from the datastore of ${best.name}`);
  const own = expected.filter((host) => isObserved(host) && !isForeign(facts, host));
  const usable = own.filter(
    ({ current, isProvisioned }) => isProvisioned && current && !valueOr(current.tombstone, true),
  );
  const snapshot = evidence === undefined ? null : newestSnapshot(evidence, own);
  const cause = 'because no reachable server has a usable datastore';
  if (snapshot !== null && namesOf(usable).includes(snapshot.host))
    return advise(`from the newest snapshot, ${cause}:`, {
      kind: 'recover',
      host: snapshot.host,
      snapshot: snapshot.path,
    });
  // A server that joined an unfinished recovery never got its record, so its datastore looks like one from before it.
  const leftBehind = facts.hosts.filter((host) => host.isSuperseded && host.hasEtcdDatastore && isObserved(host));
  const [last] = snapshot === null && evidence !== undefined ? freshestFirst(leftBehind, evidence) : [];
  if (last !== undefined)
    return adviseRecovery(
      last,
      `from the datastore of ${last.name}, which may lack the changes since the last recovery`,
    );
  const source = snapshot === null ? 'one from your backups' : `${snapshot.path} from ${snapshot.host}`;
  return advise(
    `from a snapshot, ${cause}. Copy ${source} to ${usable[0]?.name ?? 'a server that has k3s and no tombstone'}, then run:`,
    { kind: 'manual' },
    { kind: 'recover', host: usable[0]?.name ?? 'HOST', snapshot: 'FILE' },
  );
}

function adviseRecovery({ name, desiredRole }: HostFacts, text: string): Advice {
  const recover = { kind: 'recover', host: name } as const;
  if (desiredRole === 'server') return advise(`${text}:`, recover);
  const declare = { kind: 'declare', host: name, role: 'server' } as const;
  return advise(`${text}. Declare it as a server again, commit that and run:`, declare, recover);
}

/**
 * The servers to recover from. One that crashes may have damage that no check finds, so it counts only if all do.
 * Declared servers come first. Commit indexes decide only if all are known, and the time of the last write otherwise.
 */
function freshestFirst(hosts: readonly HostFacts[], evidence: StatusEvidence): readonly HostFacts[] {
  const { sound, crashing } = Object.groupBy(hosts, (host) => faultOf(host, evidence) ?? 'sound');
  const survivors = sound ?? crashing ?? [];
  const index = ({ name }: HostFacts): number => metricsOf(evidence, name)?.commitIndex ?? 0;
  const written = ({ name }: HostFacts): number => evidence.datastores.get(name)?.walModified ?? 0;
  const progress = [index, written].find((measure) => survivors.every((host) => measure(host) > 0)) ?? index;
  const isDeclared = (host: HostFacts): number => Number(host.desiredRole === 'server');
  return survivors.toSorted((a, b) => isDeclared(b) - isDeclared(a) || progress(b) - progress(a));
}

/** The hosts whose guards still belong to a cluster of which no datastore is left, as after an uninstall. */
export function hostsWithLeftoverGuards(facts: Facts): readonly HostFacts[] {
  const { hosts, members } = facts;
  if (members.identity !== null || members.foreignClusters.length > 0) return [];
  const { possible } = membershipOf(facts);
  if (possible.length === 0 || !possible.every(isObserved) || hosts.some((host) => host.hasServerData)) return [];
  return hosts.filter(({ current, recovery }) => {
    if (current?.managedFiles !== 'own') return false;
    return (
      current.clusterId !== null || recovery.record !== null || (current.roleFile !== null && !current.keepsRoleFile)
    );
  });
}

function adviseLeftoverGuards(facts: Facts, evidence: StatusEvidence | undefined): Advice | null {
  const guarded = hostsWithLeftoverGuards(facts);
  if (guarded.length === 0) return null;
  const rebuild = adviseRebuild(facts, evidence);
  const removal = guarded.map(releaseGuards);
  const cause =
    'No host has a datastore, and the guards keep k3s from bootstrapping a new cluster. If a disk is not mounted, mount it.';
  if (evidence !== undefined && newestSnapshot(evidence, facts.hosts) !== null) {
    const text = `${cause} If k3s was uninstalled on purpose, remove fleet-role's files (docs/stored-formats.md#manual-removal). Otherwise, rebuild the control plane ${rebuild.text}`;
    return withFallback({ ...rebuild, text }, ...removal);
  }
  const restore = {
    kind: 'recover',
    host: facts.state.desired.cluster.servers[0] ?? 'HOST',
    snapshot: 'FILE',
  } as const;
  const text = `${cause} To get the cluster back from a snapshot, run ${quoteCommands(restore)} once k3s is installed. If k3s was uninstalled on purpose, remove fleet-role's files before you run your playbook`;
  return evidence === undefined ? advise(`${text}. For the commands, run:`, STATUS) : advise(`${text}:`, ...removal);
}
