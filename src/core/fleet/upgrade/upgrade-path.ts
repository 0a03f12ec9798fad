// Checks whether k3s can go from one version to another in a single step.
//
// Besides Kubernetes' rule against skipping a minor release, etcd has its own: a new minor release of etcd may only
// follow a late patch of the previous one. A k3s release with that patch is a stepping stone. For example, servers on
// v1.33.4 must run v1.33.7+k3s3 before v1.33.11, which brings etcd 3.6.

import { manualLink } from '#core/messages/manual.js';
import { commandFor, flagOf, withIgnoredChecks } from '#core/messages/option-names.js';
import type { Datastore, Host, Role } from '../fleet.js';
import { compareK3sVersions, isOlderThan, type K3sVersion, minorReleaseOf, parseK3sVersion } from '../k3s-version.js';
import { UPGRADE } from '../variables.js';
import { type Exposure, issuesIn, KNOWN_ISSUES_GUIDE, listExposures, nodeIpAdvice, type Vpn } from './known-issues.js';

/** What each kind of datastore is restored from, and where the manual says how. */
export const BACKUPS: Readonly<Record<Datastore, { readonly name: string; readonly guide: `docs/${string}` }>> = {
  etcd: { name: 'snapshot', guide: 'docs/trouble/upgrade-problems.md#go-back-by-snapshot' },
  sqlite: { name: 'SQLite backup', guide: 'docs/reference/single-server.md#restore-a-sqlite-backup' },
};

export const PUT_BACK_GUIDE = 'docs/trouble/upgrade-problems.md#put-the-old-release-back-on-a-host';

export interface UpgradeFault {
  readonly kind: 'downgrade' | 'skipped-minor' | 'etcd-stepping-stone';
  /** The cause and the fix, in whole sentences. */
  readonly message: string;
  /** Set for a downgrade that only a restore makes safe. No option overrides it. */
  readonly needsRestore?: boolean;
}

/** An etcd minor release that may only follow a late patch of the previous one. */
interface EtcdBoundary {
  /** The first k3s release with the new etcd. */
  readonly since: string;
  readonly etcd: string;
  /** The oldest etcd from which that release may be reached. */
  readonly requires: string;
  /** The first release of each k3s minor that has the required etcd, oldest first. */
  readonly steppingStones: readonly string[];
  readonly risk: string;
}

const ETCD_BOUNDARIES: readonly EtcdBoundary[] = [
  {
    since: 'v1.33.11-rc1',
    etcd: '3.6',
    requires: '3.5.26',
    steppingStones: ['v1.32.11+k3s3', 'v1.33.7+k3s3'],
    risk: 'removed members may reappear',
  },
  {
    since: 'v1.37.0-rc1',
    etcd: '3.7',
    requires: '3.6.11',
    steppingStones: ['v1.33.13+k3s1', 'v1.34.9+k3s1', 'v1.35.6+k3s1', 'v1.36.2+k3s1'],
    risk: 'the rolling upgrade of etcd may fail',
  },
];

/** The known issues that can affect the cluster's servers and its agents. */
type Exposures = Readonly<Record<Role, readonly Exposure[]>>;

/** What the advice on a path depends on. */
export interface PathContext extends Exposures {
  readonly upgradesOnApply?: boolean | undefined;
  /** The oldest server. One version is declared for all nodes, so it has to suit that one. */
  readonly start?: Start | undefined;
}

interface Start {
  readonly version: string;
  readonly hasEtcd: boolean;
}

/** `vpnOf` tells how a host was observed to use `vpn-auth`. By default, only the inventory is used. */
export function exposuresByRole(hosts: readonly Host[], vpnOf: (host: Host) => Vpn = () => undefined): Exposures {
  const of = (role: Role): readonly Exposure[] => {
    const all = hosts.filter((host) => host.role === role).flatMap((host) => listExposures(host, vpnOf(host)));
    return [...new Map(all.map((each) => [each.issue, each])).values()];
  };
  return { server: of('server'), agent: of('agent') };
}

/**
 * Why a node cannot go from one k3s version to another in a single step. A channel such as `v1.33` is compared by its
 * minor release only, and one such as `stable` not at all.
 */
export function checkUpgradePath(
  from: string,
  to: string,
  hasEtcd: boolean,
  context: PathContext = { server: [], agent: [] },
): readonly UpgradeFault[] {
  const [fromMinor, toMinor] = [minorReleaseOf(from), minorReleaseOf(to)];
  if (fromMinor === null || toMinor === null) return [];
  if (toMinor < fromMinor || isOlderThan(to, from)) {
    const cause = `${from} to ${to} is a downgrade`;
    if (mayGoBackInPlace(from, to, hasEtcd)) return [{ kind: 'downgrade', message: `${cause}.` }];
    const message = `${cause}, and the older release may not read the datastore. Keep ${from}, or ${adviseRestore(hasEtcd ? 'etcd' : 'sqlite')}`;
    return [{ kind: 'downgrade', message, needsRestore: true }];
  }
  const faults: UpgradeFault[] = [];
  const advice = (): string => adviseNextRelease(context.start ?? { version: from, hasEtcd }, to, context);
  if (toMinor > fromMinor + 1) {
    const message = `${from} to ${to} skips a minor release, which Kubernetes does not support. ${advice()}`;
    faults.push({ kind: 'skipped-minor', message });
  }
  for (const { etcd, requires, risk } of hasEtcd ? listMissedSteppingStones(from, to) : []) {
    const message = `${from} to ${to} reaches etcd ${etcd} without passing through etcd ${requires}, so ${risk}. ${advice()}`;
    faults.push({ kind: 'etcd-stepping-stone', message });
  }
  return faults;
}

/** Several rules may forbid a path, and each has a release of its own in mind. Only the first can be installed next. */
function adviseNextRelease({ version, hasEtcd }: Start, to: string, context: PathContext): string {
  const next = (minorReleaseOf(version) ?? 0) + 1;
  // Of the next minor release, an operator picks the latest patch, which may itself need a stepping stone.
  const goal = (minorReleaseOf(to) ?? 0) > next ? `v1.${next}.999` : to;
  const stone = hasEtcd ? listMissedSteppingStones(version, goal)[0]?.stone : undefined;
  return stone === undefined ? `Upgrade to v1.${next} first.` : adviseSteppingStone(stone.text, context);
}

/** The boundaries that the path crosses too early, oldest first. */
function listMissedSteppingStones(
  from: string,
  to: string,
): readonly (EtcdBoundary & { readonly stone: K3sVersion })[] {
  const [start, end] = [parseK3sVersion(from), parseK3sVersion(to) ?? parseK3sVersion(`${to}.0`)];
  if (start === null || end === null) return [];
  return ETCD_BOUNDARIES.flatMap((boundary) => {
    const crossesBoundary = isOlderThan(from, boundary.since) && !isOlderThan(end.text, boundary.since);
    const stone = crossesBoundary ? findMissedSteppingStone(start, boundary) : null;
    return stone === null ? [] : { ...boundary, stone };
  });
}

/** A datastore that a newer minor release of Kubernetes or etcd has used may be unreadable for the older one. */
export function mayGoBackInPlace(from: string, to: string, hasEtcd: boolean): boolean {
  const crossesEtcd = isOlderThan(to, from) && haveDifferentEtcdMinors(from, to);
  return minorReleaseOf(from) === minorReleaseOf(to) && !(hasEtcd && crossesEtcd);
}

/** Whether two k3s releases bring different minor releases of etcd. Two patches of one Kubernetes release can. */
export function haveDifferentEtcdMinors(one: string, other: string): boolean {
  return ETCD_BOUNDARIES.some(({ since }) => isOlderThan(one, since) !== isOlderThan(other, since));
}

/** How nodes that run `from` get the older release `to`. `datastore` is null if they are all agents. */
export function adviseDowngrade(from: string, to: string, datastore: Datastore | null): string {
  if (datastore === null || mayGoBackInPlace(from, to, datastore === 'etcd'))
    return `run ${commandFor('upgrade', flagOf('ignore-preflight'), withIgnoredChecks('upgrade-path').join())}.`;
  return adviseRestore(datastore);
}

/** For advice that cannot know of a backup. A playbook may have made the upgrade. */
function adviseRestore(datastore: Datastore): string {
  const { name, guide } = BACKUPS[datastore];
  return `restore the ${name} from before the upgrade, if one was saved: see ${manualLink(guide)}.`;
}

/** A sentence to append to the advice to upgrade only some nodes. An apply would take the release to all of them. */
export function adviseManualUpgrade({ upgradesOnApply }: PathContext): string {
  return upgradesOnApply ? ` Set ${UPGRADE}: false while the intermediate release is declared.` : '';
}

/** Only the servers need a stepping stone. Its later patch releases have the same known issues. */
function adviseSteppingStone(stone: string, context: PathContext): string {
  const isAffected = (role: Role): boolean => issuesIn(stone, context[role]).length > 0;
  const preparation = isAffected('server') ? nodeIpAdvice(context.server) : '';
  if (preparation === null)
    return `The releases in between have a known issue on these servers, whose etcd is outside the tailnet, so read ${manualLink(KNOWN_ISSUES_GUIDE)} first.`;
  const upgrade = isAffected('agent')
    ? `Upgrade only the servers to ${stone} on the way: declare it and run ${commandFor('upgrade', 'HOST')}.${adviseManualUpgrade(context)} The agents must skip it: see ${manualLink(KNOWN_ISSUES_GUIDE)}.`
    : `Upgrade to ${stone} on the way.`;
  return `${preparation} ${upgrade}`.trim();
}

function findMissedSteppingStone(from: K3sVersion, { steppingStones }: EtcdBoundary): K3sVersion | null {
  const stone = steppingStones.flatMap((text) => parseK3sVersion(text) ?? []).find(({ minor }) => minor >= from.minor);
  // Without a revision, the version may be the first one.
  return stone !== undefined && compareK3sVersions({ ...from, revision: from.revision ?? 1 }, stone) < 0 ? stone : null;
}
