import { bareOption } from '#core/messages/option-names.js';
import type { Intent } from '#core/state/cluster-state.js';
import { valueOr } from '#core/state/observed/known.js';
import type { NodeChange } from '#core/state/pods/node-changes.js';
import { type DisruptedNode, hasRunnerOwner, keyOf, type Workloads } from '#core/state/pods/workloads.js';
import type { CheckCode, CheckResult } from '../check.js';
import { checkBudgets } from './budgets.js';
import { buildDisruptions, type Disruption, isEmptied } from './disruption.js';
import { checkDns, checkDnsIsUp } from './dns.js';
import { findDisplaced } from './end-state.js';
import { checkPlacement } from './placement.js';
import { type NodeResult, reportUnread, warnIfAny } from './results.js';
import { checkVolumes } from './volumes.js';

/** A check that examines one node at a time. */
interface PodCheck {
  readonly code: CheckCode;
  /** The nodes that it applies to. */
  readonly targets: readonly Disruption[];
  readonly check: (disruption: Disruption) => readonly NodeResult[];
  /** The evidence of the single result if the check finds nothing on any node. */
  readonly passed: string;
}

/**
 * Reports what the plan does to the pods and volumes on `nodes`. `storageResults` were found in the hosts' own storage.
 * They are returned too, and keep a check with the same code from reporting a pass.
 */
export function checkWorkloads(
  workloads: Workloads,
  nodes: readonly DisruptedNode[],
  drain: Intent['drain'],
  changes: readonly NodeChange[] = [],
  storageResults: readonly CheckResult[] = [],
): readonly CheckResult[] {
  const all = buildDisruptions(workloads, nodes, changes);
  const losingPods = all.filter((each) => isEmptied(each) || each.isRemoved);
  const hasNodeChange = ({ node }: Disruption): boolean => changes.some((change) => change.node === node);
  const displaced = findDisplaced(workloads, all, changes);
  const firstUpgraded = all.find(({ upgradesServer }) => upgradesServer);
  const checks: readonly PodCheck[] = [
    {
      code: 'runner-selector',
      targets: drain === 'wait' ? all : [],
      check: checkRunners,
      passed: `${bareOption('runner-selector')} is valid.`,
    },
    {
      code: 'disruption-budgets',
      targets: all.filter(isEmptied),
      check: checkBudgets,
      passed: 'No PodDisruptionBudget blocks an eviction.',
    },
    { code: 'bare-pods', targets: losingPods, check: checkBarePods, passed: 'No pod without a controller is evicted.' },
    { code: 'jobs', targets: losingPods, check: checkJobs, passed: 'No Kubernetes Job is interrupted.' },
    {
      code: 'pod-placement',
      targets: all.filter((each) => losingPods.includes(each) || hasNodeChange(each)),
      check: (each) => checkPlacement(each, displaced, changes),
      passed: 'No pod is known to lack another node.',
    },
    {
      code: 'cluster-dns',
      targets: valueOr(workloads.dns, 'disabled') === 'disabled' ? [] : all,
      check: (each) => {
        // An outage of DNS concerns the whole cluster, so it is reported only once.
        const outage = each === all[0] ? checkDnsIsUp(each) : [];
        return [...outage, ...checkDns(each, each === firstUpgraded)];
      },
      passed: 'The plan does not interrupt DNS for other nodes.',
    },
    {
      code: 'local-volumes',
      targets: losingPods,
      check: (each) => checkVolumes(each, displaced),
      passed: 'No claimed local volume is affected.',
    },
  ];
  return [...checks.flatMap((check) => runCheck(check, storageResults)), ...storageResults];
}

function runCheck(
  { code, targets, check, passed }: PodCheck,
  storageResults: readonly CheckResult[],
): readonly CheckResult[] {
  const results = targets.flatMap((target) =>
    check(target).map((result) => ({ ...result, code, hosts: [target.host] })),
  );
  const hasFindings = results.length > 0 || storageResults.some((result) => result.code === code);
  if (hasFindings || targets.length === 0) return results;
  return [{ code, status: 'pass', hosts: targets.map(({ host }) => host), evidence: passed, fix: null }];
}

function checkRunners({ workloads, node, isDrained, runnerPods, evictedPods }: Disruption): readonly NodeResult[] {
  const selector = bareOption('runner-selector');
  if (workloads.runners.kind === 'invalid') {
    const evidence = `Kubernetes rejects ${selector}: ${workloads.runners.why}.`;
    const fix = `Set ${selector} to a label selector as for "kubectl get pods -l", such as app=runner.`;
    return [{ status: isDrained ? 'failure' : 'warning', evidence, fix }];
  }
  if (workloads.runners.kind === 'unknown')
    return reportUnread('runner pods', workloads.runners, { isRequired: isDrained });
  if (workloads.pods.kind === 'unknown') return reportUnread('pods', workloads.pods, { isRequired: false });
  const unselected = evictedPods.filter(hasRunnerOwner);
  if (!isDrained) {
    return warnIfAny(
      `${node} is not drained, so jobs in these runner pods may be interrupted`,
      [...runnerPods, ...unselected].map(keyOf),
      'Only a Ready node that runs k3s is drained. Restore the node first, or wait until the jobs have ended.',
    );
  }
  return warnIfAny(
    `These runner pods on ${node} do not match ${selector}, so they are evicted without a wait`,
    unselected.map(keyOf),
    `Set ${selector} to a label that all runner pods have.`,
  );
}

function checkBarePods({ workloads, node, evictedPods }: Disruption): readonly NodeResult[] {
  if (workloads.pods.kind === 'unknown') return reportUnread('pods', workloads.pods);
  return warnIfAny(
    `These pods on ${node} have no controller, so they are deleted and not recreated`,
    evictedPods.filter(({ controller }) => controller === null).map(keyOf),
    'Run them from a Deployment or StatefulSet, or recreate them afterwards.',
  );
}

function checkJobs({ workloads, node, evictedPods }: Disruption): readonly NodeResult[] {
  if (workloads.pods.kind === 'unknown') return reportUnread('pods', workloads.pods);
  return warnIfAny(
    `These pods of Kubernetes Jobs on ${node} are interrupted`,
    evictedPods.flatMap((pod) => (pod.controller?.kind === 'Job' ? `${keyOf(pod)} (Job ${pod.controller.name})` : [])),
    'Let the Jobs finish first. An interrupted Job starts again, or fails if it has reached its backoffLimit.',
  );
}
