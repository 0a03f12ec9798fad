import { bareOption } from '../options.js';
import type { NodeChange } from '../state/node-changes.js';
import { valueOr } from '../state/observation.js';
import type { Intent } from '../state/state.js';
import { type DisruptedNode, hasRunnerOwner, keyOf, type Workloads } from '../state/workloads.js';
import type { CheckCode, CheckResult } from './check.js';
import { checkBudgets } from './pods/budgets.js';
import { checkDns, checkDnsIsUp } from './pods/dns.js';
import { displacedBy } from './pods/end-state.js';
import { checkPlacement } from './pods/placement.js';
import { type Finding, isEmptied, type Subject, subjectsOf, unread, warn } from './pods/subject.js';
import { checkVolumes } from './pods/volumes.js';

/** Reports what the plan does to the pods and volumes on `nodes`, including what was found in the hosts' storage. */
export function checkWorkloads(
  workloads: Workloads,
  nodes: readonly DisruptedNode[],
  drain: Intent['drain'],
  changes: readonly NodeChange[] = [],
  ofStorage: readonly CheckResult[] = [],
): readonly CheckResult[] {
  const subjects = subjectsOf(workloads, nodes, changes);
  const drained = subjects.filter(isEmptied);
  const emptied = subjects.filter((subject) => drained.includes(subject) || subject.isRemoved);
  const changed = subjects.filter((each) => emptied.includes(each) || changes.some(({ node }) => node === each.node));
  const displaced = displacedBy(workloads, subjects, changes);
  const upgraded = subjects.find(({ upgradesServer }) => upgradesServer);
  const run = (
    code: CheckCode,
    targets: readonly Subject[],
    check: (subject: Subject) => readonly Finding[],
    passed: string,
  ): readonly CheckResult[] => {
    const results = targets.flatMap((subject) =>
      check(subject).map((finding) => ({ ...finding, code, hosts: [subject.host] })),
    );
    if ([...results, ...ofStorage].some((each) => each.code === code) || targets.length === 0) return results;
    return [{ code, status: 'pass', hosts: targets.map(({ host }) => host), evidence: passed, fix: null }];
  };
  return [
    ...run(
      'runner-selector',
      drain === 'wait' ? subjects : [],
      checkRunners,
      `${bareOption('runner-selector')} is valid.`,
    ),
    ...run('disruption-budgets', drained, checkBudgets, 'No PodDisruptionBudget blocks an eviction.'),
    ...run('bare-pods', emptied, checkBarePods, 'No pod without a controller is evicted.'),
    ...run('jobs', emptied, checkJobs, 'No Kubernetes Job is interrupted.'),
    ...run(
      'pod-placement',
      changed,
      (each) => checkPlacement(each, displaced, changes),
      'No pod is known to lack another node.',
    ),
    ...run(
      'cluster-dns',
      valueOr(workloads.dns, 'disabled') === 'disabled' ? [] : subjects,
      (each) => [...(each === subjects[0] ? checkDnsIsUp(each) : []), ...checkDns(each, each === upgraded)],
      'The plan does not interrupt DNS for other nodes.',
    ),
    ...run('local-volumes', emptied, (each) => checkVolumes(each, displaced), 'No claimed local volume is affected.'),
    ...ofStorage,
  ];
}

function checkRunners({ workloads, node, isDrained, runners, pods }: Subject): readonly Finding[] {
  if (workloads.runners.kind === 'invalid') {
    const evidence = `Kubernetes rejects ${bareOption('runner-selector')}: ${workloads.runners.why}.`;
    const fix = `Set ${bareOption('runner-selector')} to a label selector as for "kubectl get pods -l", such as app=runner.`;
    return [{ status: isDrained ? 'failure' : 'warning', evidence, fix }];
  }
  if (workloads.runners.kind === 'unknown') return unread('runner pods', workloads.runners, { isRequired: isDrained });
  if (workloads.pods.kind === 'unknown') return unread('pods', workloads.pods, { isRequired: false });
  const unselected = pods.filter(hasRunnerOwner);
  if (!isDrained) {
    return warn(
      `${node} is not drained, so jobs in these runner pods may be interrupted`,
      [...runners, ...unselected].map(keyOf),
      'Only a Ready node that runs k3s is drained. Restore the node first, or wait until the jobs have ended.',
    );
  }
  return warn(
    `These runner pods on ${node} do not match ${bareOption('runner-selector')}, so they are evicted without a wait`,
    unselected.map(keyOf),
    `Set ${bareOption('runner-selector')} to a label that all runner pods have.`,
  );
}

function checkBarePods({ workloads, node, pods }: Subject): readonly Finding[] {
  if (workloads.pods.kind === 'unknown') return unread('pods', workloads.pods);
  return warn(
    `These pods on ${node} have no controller, so they are deleted and not recreated`,
    pods.filter(({ controller }) => controller === null).map(keyOf),
    'Run them from a Deployment or StatefulSet, or recreate them afterwards.',
  );
}

function checkJobs({ workloads, node, pods }: Subject): readonly Finding[] {
  if (workloads.pods.kind === 'unknown') return unread('pods', workloads.pods);
  return warn(
    `These pods of Kubernetes Jobs on ${node} are interrupted`,
    pods.flatMap((pod) => (pod.controller?.kind === 'Job' ? `${keyOf(pod)} (Job ${pod.controller.name})` : [])),
    'Let the Jobs finish first. An interrupted Job starts again, or fails if it has reached its backoffLimit.',
  );
}
