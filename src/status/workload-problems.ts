import { kubectlOn } from '../diagnosis/advice/host-commands.js';
import { deletePods, EVICT_NOW } from '../diagnosis/cluster/lost-pods.js';
import type { HostCommand } from '../operations/remedy.js';
import { DNS_SELECTOR, isDnsPod, readyDnsPods, scaleDnsArguments } from '../state/dns.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { describeStranded } from '../state/stranded.js';
import { describeUnready, SYSTEM_NAMESPACE, type Workloads } from '../state/workloads.js';
import { error, type Fault, warning } from './status.js';

/** `workloads` is null while the API is down, which is a problem of its own. */
export function workloadProblems(facts: Facts, workloads: Workloads | null): readonly Fault[] {
  const server = facts.host(facts.members.apiServers[0]?.name ?? '');
  if (workloads === null || server === undefined) return [];
  const stranded = describeStranded(workloads);
  return [...checkDns(server, workloads), ...(stranded === null ? [] : [warning('pods-stranded', [], stranded)])];
}

/** Why it is unknown whether cluster DNS works; null if that is known, or if the API is down. */
export function unreadWorkloads(workloads: Workloads | null): string | null {
  return [workloads?.pods, workloads?.nodes, workloads?.dns].find((each) => each?.kind === 'unknown')?.why ?? null;
}

function checkDns(server: HostFacts, { pods, nodes, dns }: Workloads): readonly Fault[] {
  // The status reports that as its situation.
  if (pods.kind === 'unknown' || nodes.kind === 'unknown' || dns.kind === 'unknown') return [];
  if (dns.value === 'disabled' || readyDnsPods(pods.value, nodes.value).length > 0) return [];
  const down = (text: string, command: HostCommand): readonly Fault[] => [
    error('dns-down', [], `Cluster DNS is down, so no job can resolve a name: ${text}`, command),
  ];
  if (dns.value === 'scaled-to-zero')
    return down('its Deployment is scaled to 0. Scale it up:', kubectlOn('scale-dns', server, scaleDnsArguments(1)));
  const pod = pods.value.find(isDnsPod);
  if (pod !== undefined && nodes.value.some(({ name, ready }) => name === pod.node && !ready))
    return down(
      `its pod is on ${pod.node}, whose Node is not Ready. ${EVICT_NOW}`,
      deletePods(server, ['-n', SYSTEM_NAMESPACE, pod.name]),
    );
  const cause = pod === undefined ? 'its Deployment has no pod' : describeUnready(pod);
  const describe = ['describe', pod === undefined ? 'deployment' : 'pod', '-n', SYSTEM_NAMESPACE, '-l', DNS_SELECTOR];
  return down(`${cause}. Fix the error in its events:`, kubectlOn('read-log', server, describe));
}
