// A run in a pod of the cluster would end itself by stopping k3s on that pod's node, so such a step is refused. The
// runs that test access warn of this, before a merge runs into it.

import { adviseInWords } from '#core/operations/advice.js';
import type { Intent } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import { formatList, namesOf } from '#core/text/lists.js';
import { quoteWords } from '#core/text/quoting.js';
import type { ClusterFinding } from '../finding.js';

/** `nodes` are those of the run's pods. Returns nothing for a run outside the cluster. */
export function findOwnPod({ hosts, state }: Facts, nodes: readonly string[]): readonly ClusterFinding[] {
  if (nodes.length === 0) return [];
  const names = namesOf(hosts.filter(({ host }) => host.nodeName !== null && nodes.includes(host.nodeName)));
  const cause =
    `This job runs in a pod of this cluster, on ${formatList(names.length > 0 ? names : nodes)}. ` +
    'A job cannot drain or restart its own node, so a rollout or a role change may be refused half way.';
  return [{ cause, fix: adviseInWords(adviseLeavingCluster(state.intent)), hosts: names }];
}

export function adviseLeavingCluster({ workflow }: Intent): string {
  if (workflow === undefined) return "Run fleet-role outside this cluster's pods.";
  const init = quoteWords('fleet-role', 'init', '--network', 'tailscale');
  return `Use a runner outside the cluster. GitHub's runners need no machine of yours: to switch to them, run ${init} in a clone, and follow its steps.`;
}
