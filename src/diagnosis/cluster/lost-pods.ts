import type { Note } from '../../operations/refusal.js';
import { advise, type HostCommand, inline } from '../../operations/remedy.js';
import { isDnsPod } from '../../state/dns.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { abbreviate, isCurrent, keyOf, type Pod } from '../../state/workloads.js';
import { kubectlOn } from '../advice/host-commands.js';

// A pod tolerates a dead node for five minutes by default, so a quick replacement of a server can finish first. An
// ordinary deletion does what Kubernetes would do then: a Deployment replaces the pod, and a StatefulSet waits for it.

export const EVICT_NOW = 'Kubernetes replaces such pods about six minutes after the failure. To do that now, run:';

export function deletePods(server: HostFacts, selection: readonly string[]): HostCommand {
  return kubectlOn('delete-pods', server, ['delete', 'pod', ...selection, '--wait=false']);
}

/** The lost servers that this run has removed from etcd. Those whose Nodes it has deleted lose their pods anyway. */
export function serversGivenUp({ hosts }: Facts): readonly HostFacts[] {
  return hosts.filter((host) => host.current === null && host.node !== null && host.did('confirm-removed'));
}

export function lostPodNotes(facts: Facts, pods: readonly Pod[]): readonly Note[] {
  const server = facts.host(facts.members.apiServers[0]?.name ?? '');
  return serversGivenUp(facts).flatMap(({ name, host: { nodeName } }) => {
    const down = pods.filter((pod) => pod.node === nodeName && isCurrent(pod) && pod.controller?.kind === 'ReplicaSet');
    if (server === undefined || down.length === 0) return [];
    const hasOtherDns = pods.some((pod) => isDnsPod(pod) && pod.ready && pod.node !== nodeName);
    const dns = down.some(isDnsPod) && !hasOtherDns ? 'Cluster DNS is down. ' : '';
    const fix = inline(advise(EVICT_NOW, deletePods(server, ['-A', '--field-selector', `spec.nodeName=${nodeName}`])));
    const message = `${dns}These pods are down with ${name}: ${abbreviate(down.map(keyOf))}. ${fix.message}`;
    return { code: 'pods-stranded', message, hosts: [name], remedy: fix.remedy };
  });
}
