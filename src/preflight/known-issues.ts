import { minorReleaseOf } from '../fleet/k3s-version.js';
import { KNOWN_ISSUES_GUIDE } from '../fleet/known-issues.js';
import { COMMANDS } from '../operations/command-properties.js';
import type { HostFacts } from '../state/host-facts.js';
import { known, valueOr } from '../state/observation.js';
import { type HostProbes, measured } from '../state/preflight-evidence.js';
import { upgradeIssuesOf } from '../state/upgrade-faults.js';
import { abbreviate } from '../state/workloads.js';
import { namesOf } from '../text/lists.js';
import { type CheckResult, resultsOf } from './check.js';
import { mergeByEvidence } from './merge-results.js';
import type { Scope } from './scope.js';

const result = resultsOf('known-issues');

/** The faults that an upgrade's target would bring. Servers and agents have different ways around them. */
export function checkKnownIssues(scope: Scope): readonly CheckResult[] {
  return [...Map.groupBy(scope.changing, ({ isMember }) => isMember).values()]
    .flatMap((hosts) => mergeByEvidence(hosts.flatMap((host) => checkHost(scope, host))))
    .map((each) => ({ ...each, evidence: `On ${abbreviate(each.hosts)}, ${each.evidence}` }));
}

function checkHost({ facts }: Scope, host: HostFacts): readonly CheckResult[] {
  return upgradeIssuesOf(facts, host).map(({ cause, fix, isInferred }) =>
    result(isInferred ? 'warning' : 'failure', [host.name], cause, fix),
  );
}

/** From this minor release, the kubelet refuses to start on cgroup v1 unless it is told to. */
const CGROUP_V2_SINCE = 35;

export function hostsLosingCgroupV1({ facts, changing }: Scope): readonly HostFacts[] {
  if (!COMMANDS[facts.state.intent.mode].upgrades) return [];
  const needsV2 = (version: string | null | undefined): boolean =>
    (minorReleaseOf(version ?? '') ?? 0) >= CGROUP_V2_SINCE;
  return changing.filter(({ host, node }) => needsV2(host.k3sVersion?.text) && !needsV2(node?.version));
}

export function checkCgroups(scope: Scope, probes: HostProbes): readonly CheckResult[] {
  const usesV1 = ({ name }: HostFacts): boolean | null =>
    valueOr(
      measured(probes, name, ({ usesCgroupV1 }) => known(usesCgroupV1 === true)),
      null,
    );
  const { true: old = [], null: unread = [] } = Object.groupBy(hostsLosingCgroupV1(scope), (host) => `${usesV1(host)}`);
  const rule = `From v1.${CGROUP_V2_SINCE}, the kubelet does not start on cgroup v1`;
  const fix = `Boot with systemd.unified_cgroup_hierarchy=1, or see ${KNOWN_ISSUES_GUIDE}.`;
  return [
    ...(old.length === 0
      ? []
      : [result('failure', namesOf(old), `${rule}, which is in use on ${abbreviate(namesOf(old))}.`, fix)]),
    ...(unread.length === 0
      ? []
      : [
          result(
            'unknown',
            namesOf(unread),
            `${rule}, and ${abbreviate(namesOf(unread))} could not be probed.`,
            'Run this again.',
          ),
        ]),
  ];
}
