// The checks of a status that concern pods: whether cluster DNS works, and whether any pod is unschedulable.

import { kubectlOn } from '#core/diagnosis/advice/host-commands.js';
import { deletePods, EVICT_NOW } from '#core/diagnosis/lost-hosts/pods.js';
import type { HostCommand } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { DNS_SELECTOR, isDnsPod, readyDnsPods, scaleDnsArguments } from '#core/state/pods/dns.js';
import { describeUnschedulable } from '#core/state/pods/unschedulable.js';
import { describeUnready, SYSTEM_NAMESPACE, type Workloads } from '#core/state/pods/workloads.js';
import { error, type Fault, warning } from './fault.js';

/** `workloads` is null while the API is down, which is a problem of its own. */
export function findWorkloadProblems(facts: Facts, workloads: Workloads | null): readonly Fault[] {
  const server = facts.host(facts.members.apiServers[0]?.name ?? '');
  if (workloads === null || server === undefined) return [];
  const problems = [...checkDns(server, workloads)];
  const unschedulable = describeUnschedulable(workloads);
  if (unschedulable !== null) problems.push(warning('pods-stranded', [], unschedulable));
  return problems;
}

/** Why it is unknown whether cluster DNS works; null if that is known, or if the API is down. */
export function explainUnreadWorkloads(workloads: Workloads | null): string | null {
  return [workloads?.pods, workloads?.nodes, workloads?.dns].find((each) => each?.kind === 'unknown')?.why ?? null;
}

/** `server` is the host on which the advised kubectl commands run. */
function checkDns(server: HostFacts, { pods, nodes, dns }: Workloads): readonly Fault[] {
  // If the API did not answer, the status reports that as its situation.
  if (pods.kind === 'unknown' || nodes.kind === 'unknown' || dns.kind === 'unknown') return [];
  if (dns.value === 'disabled' || readyDnsPods(pods.value, nodes.value).length > 0) return [];
  if (dns.value === 'scaled-to-zero') {
    const scaleUp = kubectlOn('scale-dns', server, scaleDnsArguments(1));
    return [buildDnsError('its Deployment is scaled to 0. Scale it up:', scaleUp)];
  }
  const pod = pods.value.find(isDnsPod);
  if (pod !== undefined && nodes.value.some(({ name, ready }) => name === pod.node && !ready)) {
    const deletePod = deletePods(server, ['-n', SYSTEM_NAMESPACE, pod.name]);
    return [buildDnsError(`its pod is on ${pod.node}, whose Node is not Ready. ${EVICT_NOW}`, deletePod)];
  }
  const cause = pod === undefined ? 'its Deployment has no pod' : describeUnready(pod);
  const resource = pod === undefined ? 'deployment' : 'pod';
  const showEvents = kubectlOn('read-log', server, ['describe', resource, '-n', SYSTEM_NAMESPACE, '-l', DNS_SELECTOR]);
  return [buildDnsError(`${cause}. Fix the error in its events:`, showEvents)];
}

function buildDnsError(causeAndFix: string, command: HostCommand): Fault {
  return error('dns-down', [], `Cluster DNS is down, so no job can resolve a name: ${causeAndFix}`, command);
}
