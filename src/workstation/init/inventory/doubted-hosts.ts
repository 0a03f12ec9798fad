// A host that is in the cluster's group, but in no group of servers or agents, may be an agent or just another machine,
// such as a NAS. Discovery takes it for an agent. Before init pins the groups, it asks the user.

import { doubtedHosts } from '#core/fleet/discovery/propose-pins.js';
import { UserError } from '#core/messages/errors.js';
import { formatList } from '#core/text/lists.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { say } from '#workstation/terminal/print.js';
import type { Questions } from '../questions.js';

/**
 * The doubtful hosts that the pin should leave out: all of them, unless the user says that they run k3s.
 * @throws UserError in a non-interactive run, if leaving them out would remove them from a managed cluster.
 */
export async function hostsToLeaveOut(project: Project, questions: Questions | null): Promise<readonly string[]> {
  const { inventory, inputs, fleet } = project;
  const doubted = doubtedHosts(inventory, inputs);
  if (doubted.length === 0) return [];
  const names = formatList(doubted, doubted.length);
  const does = doubted.length === 1 ? 'Does' : 'Do';
  const it = doubted.length === 1 ? 'it' : 'them';
  const runK3s = await questions?.confirm(
    `${does} ${names} run k3s? The inventory has no agent group for ${it}.`,
    false,
  );
  if (runK3s) return [];
  const isManaged = fleet.clusters.some(
    ({ isEnabled, hosts }) => isEnabled && hosts.some(({ name }) => doubted.includes(name)),
  );
  if (isManaged && questions === null)
    throw new UserError(
      `It is unclear whether ${names} should stay in the cluster, because no agent group lists ${it}. List each k3s node in an agent group and move other machines out of the cluster's group. To be asked instead, run init on a terminal without --yes. Nothing was written.`,
    );
  say(
    `fleet_role_clusters leaves out ${names}, because no agent group lists ${it}. To manage a host that runs k3s, list it in an agent group.`,
  );
  return doubted;
}
