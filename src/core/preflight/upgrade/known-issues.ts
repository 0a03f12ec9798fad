import { minorReleaseOf } from '#core/fleet/k3s-version.js';
import { describeUncheckedRelease, KNOWN_ISSUES_GUIDE } from '#core/fleet/upgrade/known-issues.js';
import { manualLink } from '#core/messages/manual.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { HostProbes } from '#core/state/observed/preflight-evidence.js';
import { listObjects } from '#core/state/pods/workloads.js';
import { findUpgradeIssues } from '#core/state/upgrade/faults.js';
import { type CheckResult, createResultBuilder, mergeByEvidence } from '../check.js';
import type { Scope } from '../scope.js';

const result = createResultBuilder('known-issues');

/** The known faults that an upgrade's target would bring. */
export function checkKnownIssues(scope: Scope): readonly CheckResult[] {
  // Servers and agents have different ways around a fault, so their results are merged separately.
  const byRole = [...Map.groupBy(scope.changing, ({ isMember }) => isMember).values()];
  const merged = byRole.flatMap((hosts) => mergeByEvidence(hosts.flatMap((host) => checkHost(scope, host))));
  const unchecked = scope.changing.flatMap(({ name, declaredVersion }) => {
    const found = describeUncheckedRelease(declaredVersion);
    return found === null ? [] : result('warning', [name], found.cause, found.fix);
  });
  return [
    ...merged.map((each) => ({ ...each, evidence: `On ${listObjects(each.hosts)}, ${each.evidence}` })),
    ...mergeByEvidence(unchecked),
  ];
}

function checkHost({ facts }: Scope, host: HostFacts): readonly CheckResult[] {
  return findUpgradeIssues(facts, host).map(({ cause, fix, isInferred }) =>
    result(isInferred ? 'warning' : 'failure', [host.name], cause, fix),
  );
}

/** From this minor release, the kubelet refuses to start on cgroup v1 unless it is told to. */
const CGROUP_V2_SINCE = 35;

/** The hosts that this upgrade takes to a release that needs cgroup v2. */
export function listHostsLosingCgroupV1({ facts, changing }: Scope): readonly HostFacts[] {
  if (!COMMANDS[facts.state.intent.mode].upgrades) return [];
  const needsV2 = (version: string): boolean => (minorReleaseOf(version) ?? 0) >= CGROUP_V2_SINCE;
  return changing.filter((host) => needsV2(host.declaredVersion) && !needsV2(host.nodeVersion));
}

export function checkCgroups(scope: Scope, probes: HostProbes): readonly CheckResult[] {
  const onV1: string[] = [];
  const unprobed: string[] = [];
  for (const { name } of listHostsLosingCgroupV1(scope)) {
    const probe = probes.get(name);
    if (probe?.kind !== 'known') unprobed.push(name);
    else if (probe.value.usesCgroupV1 === true) onV1.push(name);
  }
  const rule = `From v1.${CGROUP_V2_SINCE}, the kubelet does not start on cgroup v1`;
  const results: CheckResult[] = [];
  if (onV1.length > 0) {
    const fix = `Boot with systemd.unified_cgroup_hierarchy=1, or see ${manualLink(KNOWN_ISSUES_GUIDE)}.`;
    results.push(result('failure', onV1, `${rule}, which is in use on ${listObjects(onV1)}.`, fix));
  }
  if (unprobed.length > 0)
    results.push(
      result('unknown', unprobed, `${rule}, and ${listObjects(unprobed)} could not be probed.`, 'Run this again.'),
    );
  return results;
}
