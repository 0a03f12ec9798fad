// The job of a pull request has no SSH key. So each run that observes a cluster leaves a *state record* in its check
// run, and an offline plan starts from the newest one. No run changes a host on the word of such a record.
//
// For example, an upgrade stops because an image is missing. The record has the old release for every node, so the check
// of the next pull request shows that its merge upgrades them, whatever that pull request changes.

import type { MaintenanceRecord, WayBack } from '#core/operations/restart-record.js';
import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';
import { storedWork } from './lost-hosts/deferred-work.js';
import type { FutureChange } from './observed/forecast.js';
import { hasAgentToken } from './purge-keys.js';
import { swappedRole } from './role-controller.js';
import { findNodeAwaitingWorkloads, isDown, listTriedReleases } from './upgrade/progress.js';
import { hasRecordedBackup } from './upgrade/way-back.js';

/** What one run has seen of one cluster. These types are a stored format, so their keys must not change. */
export interface StateRecord {
  /** The last applied commit; null unless the cluster is adopted. */
  readonly applied: string | null;
  /** The commits that have begun to change hosts since. */
  readonly begun: readonly string[];
  /** A host was removed while it was unreachable, so k3s may still have to be stopped there. */
  readonly awaitsRemoval?: boolean;
  readonly halted?: string | undefined;
  readonly maintenance?: Pick<MaintenanceRecord, 'mode' | 'target' | 'usesCommand'> | undefined;
  /** The path of the backup is left out, because it may come from an encrypted variable. */
  readonly wayBack?: Omit<WayBack, 'backup'> | undefined;
  readonly hasAgentToken?: boolean | undefined;
  /** The role controller has not finished a swap, so the cluster is locked. */
  readonly isSwapping?: boolean | undefined;
  /** By inventory name. */
  readonly nodes: ReadonlyMap<string, NodeRecord>;
}

export interface NodeRecord {
  readonly release?: string | undefined;
  /** The release that an unverified repair, or an upgrade out of turn, has installed. */
  readonly tried?: string | undefined;
  /** The release on which k3s keeps exiting. */
  readonly installed?: string | undefined;
  readonly marks: readonly NodeMark[];
}

/** docs/development/stored-formats.md says what each means. */
export type NodeMark = keyof ReturnType<typeof testMarks> | `${FutureChange}:${string}`;

/** A state record as a plan reads it. Both times are in milliseconds since 1970. */
export interface RecordedState extends StateRecord {
  readonly takenAt: number;
  readonly readAt: number;
  /** By default, a plan expects the hosts that were unreachable or blocked to be back, so that it shows their steps. */
  readonly keepsFaults?: boolean;
}

/** Null unless the API has shown both the Nodes and the apply record, or that there is none. */
export function recordState(facts: Facts, hasBlocker: (host: HostFacts) => boolean): StateRecord | null {
  const { nodes, record, isRecordKnown } = facts.members;
  if (nodes === null || !isRecordKnown) return null;
  const { maintenance, wayBack, haltedUpgrade } = record ?? {};
  return {
    applied: record?.commit ?? null,
    begun: storedWork(facts).commits,
    awaitsRemoval: storedWork(facts).removed.length > 0,
    halted: haltedUpgrade,
    maintenance: maintenance && {
      mode: maintenance.mode,
      target: maintenance.target,
      usesCommand: maintenance.usesCommand,
    },
    wayBack: wayBack && { release: wayBack.release, savedAt: wayBack.savedAt },
    hasAgentToken: hasAgentToken(facts),
    isSwapping: facts.state.observed.forecast?.isSwapping || undefined,
    nodes: new Map(facts.hosts.map((host) => [host.name, recordNode(facts, host, hasBlocker(host))])),
  };
}

function recordNode(facts: Facts, host: HostFacts, hasBlocker: boolean): NodeRecord {
  const states = Object.entries(testMarks(facts, host, hasBlocker)).flatMap(([mark, applies]) =>
    applies ? (mark as NodeMark) : [],
  );
  const failures = (facts.state.observed.forecast?.failedChecks ?? [])
    .filter(({ hosts }) => hosts.length === 0 || hosts.includes(host.name))
    .map(({ change, code }): NodeMark => `${change}:${code}`);
  const marks = [...states, ...new Set(failures)];
  const installed = host.current?.installedRelease;
  return { release: host.node?.version ?? undefined, tried: host.node?.beforeRestart?.target, installed, marks };
}

function testMarks(facts: Facts, host: HostFacts, hasBlocker: boolean) {
  const { name } = host;
  const isUnreachable = host.observation?.kind === 'unreachable' && !host.answersSsh;
  const { maintenance } = facts.members.record ?? {};
  const { deferred, unverified } = storedWork(facts);
  const isLeftDown = listTriedReleases(facts, host).length > 0 && isDown(facts, host);
  const needsWork = host.isCordonedByUs || (host.current !== null && !host.isInService && !host.isTakenOut);
  // A repair does not roll out, so it can leave a restart to the next merge, as a recovery does on its survivor.
  const isOutdated = (host.staleSettings.length > 0 && !host.needsManualRestart) || host.current?.hasStaleJoinUrl;
  const awaitsRollout = isOutdated && facts.state.desired.cluster.settings?.rollsOut;
  // Such an agent is no blocker, because an apply gives it the guards. That apply is refused all the same.
  const awaitsInstallation = host.desiredRole === 'agent' && host.current !== null && !host.isProvisioned;
  return {
    named: maintenance?.host === name,
    pending: maintenance?.pending.includes(name),
    active: maintenance?.active?.host === name,
    'awaits-workloads': findNodeAwaitingWorkloads(facts) === host,
    finished: maintenance?.finished.includes(name),
    cordoned: host.isCordonedByUs,
    'taken-out': host.isTakenOut,
    down: isLeftDown,
    crashing: isLeftDown && host.keepsExiting,
    'stale-member': host.hasStaleMember,
    unreachable: isUnreachable,
    blocked: (hasBlocker || awaitsInstallation) && !isUnreachable && !host.isTakenOut,
    unsettled: needsWork || awaitsRollout || deferred.includes(name) || unverified.includes(name),
    backup: hasRecordedBackup(facts, host),
    swapped: facts.isAdopted && swappedRole(host) !== null,
  };
}

export function listMarked(record: StateRecord | undefined, mark: NodeMark): readonly string[] {
  return [...(record?.nodes ?? [])].flatMap(([name, { marks }]) => (marks.includes(mark) ? name : []));
}
