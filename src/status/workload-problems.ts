import { DNS_SELECTOR, isDnsPod, readyDnsPods, scaleDnsCommand } from '../state/dns.js';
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

function checkDns({ pods, nodes, dns }: Workloads): readonly StatusProblem[] {
  const unread = ({ why }: Unknown): readonly StatusProblem[] => [
    error('api-unavailable', [], `Cluster DNS could not be checked: ${why}. Run this again.`),
  ];
  if (pods.kind === 'unknown') return unread(pods);
  if (nodes.kind === 'unknown') return unread(nodes);
  if (dns.kind === 'unknown') return unread(dns);
  if (dns.value === 'disabled' || readyDnsPods(pods.value, nodes.value).length > 0) return [];
  const down = (text: string): readonly StatusProblem[] => [
    error('dns-down', [], `Cluster DNS is down, so no job can resolve a name: ${text}`),
  ];
  if (dns.value === 'scaled-to-zero') return down(`its Deployment is scaled to 0. Run "${scaleDnsCommand(1)}".`);
  const pod = pods.value.find(isDnsPod);
  const cause = pod === undefined ? 'its Deployment has no pod' : describeUnready(pod);
  const command = `kubectl describe ${pod === undefined ? 'deployment' : 'pod'} -n ${SYSTEM_NAMESPACE} -l ${DNS_SELECTOR}`;
  return down(`${cause}. "${command}" shows why.`);
}
