import { manualLink } from '#core/messages/manual.js';
import type { Host } from '../fleet.js';
import { isOlderThan, minorReleaseOf } from '../k3s-version.js';

// The k3s releases that break a certain kind of node. docs/development/k3s-facts.md has the sources.

export const KNOWN_ISSUES_GUIDE = 'docs/trouble/upgrade-problems.md#known-issues';

type IssueName = 'vpn-auth' | 'etcd-over-lan';

/** From the first affected release up to, and excluding, `until`. */
interface Range {
  readonly from: string;
  readonly until: string | null;
  /** The range follows from the dates of upstream changes. No release note or report names it. */
  readonly isInferred?: true;
}

interface KnownIssue {
  readonly ranges: readonly Range[];
  /** Continues "k3s VERSION". */
  readonly effect: string;
}

const KNOWN_ISSUES: Readonly<Record<IssueName, KnownIssue>> = {
  'vpn-auth': {
    effect:
      'gives the kubelet a wrong address or certificate if vpn-auth is used without the tailnet address as node-ip, so "kubectl logs" and metrics fail (k3s issue 13659)',
    ranges: [
      { from: 'v1.32.11', until: 'v1.33.0', isInferred: true },
      { from: 'v1.33.7', until: 'v1.33.11' },
      { from: 'v1.34.3', until: 'v1.34.7' },
      { from: 'v1.35.0', until: 'v1.35.4', isInferred: true },
    ],
  },
  'etcd-over-lan': {
    effect:
      'moves etcd to the tailnet address despite node-ip, so a member on the LAN does not start (k3s issue 14515)',
    ranges: [
      { from: 'v1.33.12', until: 'v1.34.0', isInferred: true },
      { from: 'v1.34.8', until: 'v1.35.0' },
      { from: 'v1.35.5', until: 'v1.36.0' },
      { from: 'v1.36.1', until: 'v1.36.3', isInferred: true },
      { from: 'v1.36.3', until: 'v1.37.0' },
      { from: 'v1.37.0', until: null, isInferred: true },
    ],
  },
};

/** The newest minor release for which this table and the etcd boundaries of upgrade-path.ts have been checked. */
const NEWEST_CHECKED_MINOR = 37;

/** Null unless the release is newer than the table. */
export function describeUncheckedRelease(version: string): { readonly cause: string; readonly fix: string } | null {
  if ((minorReleaseOf(version) ?? 0) <= NEWEST_CHECKED_MINOR) return null;
  return {
    cause: `k3s ${version} is newer than v1.${NEWEST_CHECKED_MINOR}, the last release whose known issues and upgrade path fleet-role can check.`,
    fix: 'Update fleet-role, or read the release notes first.',
  };
}

/** An issue that would affect a node with this configuration, if it ran one of the broken releases. */
export interface Exposure {
  readonly issue: IssueName;
  /** No report shows that this configuration is affected. */
  readonly isInferred?: true;
}

/** How a node uses `vpn-auth`. Null if it does not, and undefined if it was not observed. */
export type Vpn = { readonly hasNodeIp: boolean; readonly hasEtcdOnLan: boolean } | null | undefined;

/** Whether the inventory gives the host `vpn-auth` without `node-ip`. The collection does that to its agents. */
function declaresNoNodeIp({ tool, role, provisioning }: Host): boolean {
  if (tool === 'collection') return role === 'agent';
  const flags = provisioning.settingsAs(role).flags.map(({ flag }) => flag);
  return flags.some((flag) => flag.startsWith('vpn-auth')) && !flags.includes('node-ip');
}

/**
 * The workaround for the issue `vpn-auth`. It is null for a server with etcd on the LAN, whose member would change its
 * address. The advice keeps the running version declared, because the playbook that writes the flag would otherwise
 * install a newer one without the checks of an upgrade.
 */
export function nodeIpAdvice(exposures: readonly Exposure[]): string | null {
  return exposures.some(({ issue }) => issue === 'etcd-over-lan')
    ? null
    : `First keep the running version declared, and set node-ip on each server with vpn-auth as in step 1 of ${manualLink(KNOWN_ISSUES_GUIDE)}.`;
}

/** The issues that can affect a host. If `vpn` was not observed, the inventory decides. */
export function listExposures(host: Host, vpn: Vpn): readonly Exposure[] {
  const lacksNodeIp = vpn === undefined ? declaresNoNodeIp(host) : vpn?.hasNodeIp === false;
  if (host.role === 'server' && (host.etcdLan || vpn?.hasEtcdOnLan)) {
    // Its node-ip, if it has one, is not the tailnet address, so the issue `vpn-auth` probably affects it too.
    const vpnAuth: Exposure = lacksNodeIp ? { issue: 'vpn-auth' } : { issue: 'vpn-auth', isInferred: true };
    return [{ issue: 'etcd-over-lan' }, vpnAuth];
  }
  return lacksNodeIp ? [{ issue: 'vpn-auth' }] : [];
}

interface IssueMatch extends Omit<KnownIssue, 'ranges'> {
  readonly issue: IssueName;
  readonly isInferred: boolean;
  /** The first later release of the same minor version that is not affected; null if there is none. */
  readonly fixedIn: string | null;
}

/** The issues that `version` has for a node with these exposures. */
export function issuesIn(version: string, exposures: readonly Exposure[]): readonly IssueMatch[] {
  return exposures.flatMap(({ issue, isInferred }) => {
    const { ranges, effect } = KNOWN_ISSUES[issue];
    // With `-rc0`, a release's candidates count as that release.
    const range = ranges.find(
      ({ from, until }) =>
        isOlderThan(`${from}-rc0`, version) && (until === null || isOlderThan(version, `${until}-rc0`)),
    );
    if (range === undefined) return [];
    const { until } = range;
    const isFixed = until !== null && !until.endsWith('.0') && issuesIn(until, exposures).length === 0;
    return { issue, effect, isInferred: (isInferred ?? range.isInferred) === true, fixedIn: isFixed ? until : null };
  });
}
