import { DNS_SELECTOR, isDnsPod, readyDnsPods } from '../state/dns.js';
import type { Unknown } from '../state/observation.js';
import { describeStranded } from '../state/stranded.js';
import { describeUnready, SYSTEM_NAMESPACE, type Workloads } from '../state/workloads.js';
import { error, type StatusProblem, warning } from './status.js';

/** `workloads` is null while the API is down, which is a problem of its own. */
export function workloadProblems(workloads: Workloads | null): readonly StatusProblem[] {
  if (workloads === null) return [];
  const stranded = describeStranded(workloads);
  return [...checkDns(workloads), ...(stranded === null ? [] : [warning('pods-stranded', [], stranded)])];
}

function checkDns({ pods, nodes, hasDns }: Workloads): readonly StatusProblem[] {
  const unread = ({ why }: Unknown): readonly StatusProblem[] => [
    error('api-unavailable', [], `Cluster DNS could not be checked: ${why}. Run this again.`),
  ];
  if (pods.kind === 'unknown') return unread(pods);
  if (nodes.kind === 'unknown') return unread(nodes);
  if (hasDns.kind === 'unknown') return unread(hasDns);
  if (!hasDns.value || readyDnsPods(pods.value, nodes.value).length > 0) return [];
  const pod = pods.value.find(isDnsPod);
  const cause = pod === undefined ? 'its Deployment has no pod' : describeUnready(pod);
  const command = `kubectl describe ${pod === undefined ? 'deployment' : 'pod'} -n ${SYSTEM_NAMESPACE} -l ${DNS_SELECTOR}`;
  return [
    error('dns-down', [], `Cluster DNS is down, so no job can resolve a name: ${cause}. "${command}" shows why.`),
  ];
}
