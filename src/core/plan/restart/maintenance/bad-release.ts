// A release can leave every Node Ready and still break its pods. After an upgrade has stopped for that, a status and a
// drift check report the release as long as a DaemonSet shows the damage.
//
// For example, the DaemonSet of the network plugin fails on n2, the only node with v1.35.6. It was ready there before
// the upgrade, so the release is the likely cause.

import type { Note } from '#core/operations/refusal.js';
import { MANUAL } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { workloadOf } from '#core/state/pods/finished-nodes.js';
import { isActivePod, listObjects, type Workloads } from '#core/state/pods/workloads.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { isHalted, runsNewerVersion, targetVersionOf } from '#core/state/upgrade/progress.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { adviseGoingBack, describeWayBack } from './go-back-advice.js';

/** The working nodes that run the release of a stopped upgrade. Without one, the pods need not be read. */
export function listSuspectHosts(facts: Facts): readonly HostFacts[] {
  return facts.hosts.filter((host) => host.isInService && !host.isCordonedByUs && isHalted(facts, host.nodeVersion));
}

/** At most one note. It replaces the one on the unfinished upgrade, which would first advise to wait. */
export function badReleaseNotes(facts: Facts, workloads: Workloads | null): readonly Note[] {
  // A release may break only the agents.
  const groups = Map.groupBy(listSuspectHosts(facts), (host) => `${host.nodeVersion} ${host.hasServer}`);
  for (const hosts of groups.values()) {
    const [host, broken] = [hosts[0], workloads === null ? [] : listBrokenDaemonSets(hosts, workloads)];
    if (host === undefined || broken.length === 0) continue;
    const record = currentMaintenance(facts);
    const upgrade = { kind: 'maintenance', mode: 'upgrade', ...(record?.host && { host: record.host }) } as const;
    const wayBack = hosts.some(runsNewerVersion)
      ? adviseGoingBack(facts, upgrade, targetVersionOf, '').text
      : describeWayBack(facts, record, upgrade, host);
    const cause = `k3s ${host.nodeVersion} has probably broken ${listObjects(broken)}, which has no ready pod on ${listOf(hosts)}.`;
    return [
      {
        code: 'bad-release',
        message: `${cause} To give this release up, ${wayBack}`,
        hosts: namesOf(hosts),
        remedy: MANUAL,
      },
    ];
  }
  return [];
}

/** The DaemonSets that fail on each of `hosts` on which they have a pod, although they are known to have worked. */
function listBrokenDaemonSets(hosts: readonly HostFacts[], { pods, nodes }: Workloads): readonly string[] {
  const names = new Set(hosts.map(({ host }) => host.nodeName));
  const awaited = valueOr(nodes, []).flatMap((node) => node.awaited?.map(workloadOf) ?? []);
  const daemons = valueOr(pods, []).filter((pod) => pod.controller?.kind === 'DaemonSet' && isActivePod(pod));
  const sets = Map.groupBy(daemons, ({ namespace, controller }) => `DaemonSet ${namespace}/${controller?.name}`);
  return [...sets].flatMap(([key, all]) => {
    const own = all.filter(({ node }) => names.has(node));
    // An abandoned upgrade leaves no baseline. The pods on the other nodes then show that the DaemonSet can work.
    const hasWorked = awaited.length > 0 ? awaited.includes(key) : all.some(({ ready }) => ready);
    return hasWorked && own.length > 0 && !own.some(({ ready }) => ready) ? key : [];
  });
}
