import { advise, inlineCommands } from '#core/operations/advice.js';
import type { Note } from '#core/operations/refusal.js';
import type { HostCommand } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDnsPod } from '#core/state/pods/dns.js';
import { isActivePod, keyOf, listObjects, type Pod } from '#core/state/pods/workloads.js';
import { kubectlOn } from '../advice/host-commands.js';

// A pod tolerates a dead node for five minutes by default, so a quick replacement of a server can finish first. An
// ordinary deletion does what Kubernetes would do then: a Deployment replaces the pod, and a StatefulSet waits for it.

export const EVICT_NOW = 'Kubernetes replaces such pods about six minutes after the failure. To do that now, run:';

export function deletePods(server: HostFacts, selection: readonly string[]): HostCommand {
  return kubectlOn('delete-pods', server, ['delete', 'pod', ...selection, '--wait=false']);
}

/** The lost servers that this run has removed from etcd and that still have a Node. A deleted Node loses its pods. */
export function listServersGivenUp({ hosts }: Facts): readonly HostFacts[] {
  return hosts.filter((host) => host.current === null && host.node !== null && host.did('confirm-removed'));
}

/** A note for each server that was given up, if pods of a ReplicaSet still wait there to be replaced. */
export function buildLostPodNotes(facts: Facts, pods: readonly Pod[]): readonly Note[] {
  const apiServer = facts.host(facts.members.apiServers[0]?.name ?? '');
  if (apiServer === undefined) return [];
  return listServersGivenUp(facts).flatMap(({ name, host: { nodeName } }) => {
    const down = pods.filter(
      (pod) => pod.node === nodeName && isActivePod(pod) && pod.controller?.kind === 'ReplicaSet',
    );
    if (down.length === 0) return [];
    const hasOtherDns = pods.some((pod) => isDnsPod(pod) && pod.ready && pod.node !== nodeName);
    const dns = down.some(isDnsPod) && !hasOtherDns ? 'Cluster DNS is down. ' : '';
    const deletion = deletePods(apiServer, ['-A', '--field-selector', `spec.nodeName=${nodeName}`]);
    const fix = inlineCommands(advise(EVICT_NOW, deletion));
    const message = `${dns}These pods are down with ${name}: ${listObjects(down.map(keyOf))}. ${fix.message}`;
    return { code: 'pods-stranded', message, hosts: [name], remedy: fix.remedy };
  });
}
