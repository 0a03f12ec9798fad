// A second init corrects the first, for example with `--agent-groups agent,gpu` or with another `-i`. It takes back only
// what is not committed. A commit may have been applied, and the apply that init advises would then remove nodes or their
// guards.

import type { Repository } from '#adapters/git/repository.js';
import { discoverWithoutPins } from '#core/fleet/discovery/find-clusters.js';
import { hasAutoAgents } from '#core/fleet/discovery/pins.js';
import { proposePins } from '#core/fleet/discovery/propose-pins.js';
import { allHosts, hasEnabledCluster } from '#core/fleet/fleet.js';
import type { Candidate } from '#core/fleet/inventory-search/candidates.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { ENABLED, PINS } from '#core/fleet/variables.js';
import { UserError } from '#core/messages/errors.js';
import { formatList } from '#core/text/lists.js';
import type { FileEdit } from '#workstation/inventory-editor/checkout.js';
import { Draft } from '#workstation/inventory-editor/draft.js';
import { filesWithVariables } from '#workstation/inventory-editor/group-all.js';
import { type Project, readCommitted, withoutGroupOptions } from '#workstation/inventory-editor/project.js';
import { inventoryInputs } from '#workstation/inventory-editor/workspace.js';
import type { InitSession } from '../session.js';
import { findServedInventory } from '../workflow/existing-workflow.js';
import { WORKFLOW_PATH } from '../workflow/render-workflow.js';
import { listInitVariables } from './earlier-variables.js';
import { sharesMachines } from './other-inventories.js';

/** If the options name the groups of only one role, the other role keeps its pinned groups instead of a new guess. */
export async function withPinnedGroups(session: InitSession): Promise<InitSession> {
  const { settings, repository } = session;
  const namesServers = settings.serverGroups.length > 0;
  const namesAgents = settings.agentGroups.length > 0;
  if (namesServers === namesAgents) return session;
  const { fleet, inventory } = await readFleet(
    await repository.workTree(),
    withoutGroupOptions(inventoryInputs(session)),
    null,
  );
  const pin = fleet.clusters.length === 1 ? fleet.clusters[0]?.groups : undefined;
  if (!inventory?.defines(PINS) || pin?.servers === undefined) return session;
  if (namesAgents) {
    // Naming the servers confines the cluster to their parent group, so they are named only if discovery needs that.
    const discovered = discoverWithoutPins(inventory).flatMap((cluster) => cluster.pin?.servers ?? []);
    if (discovered.join() === pin.servers.join()) return session;
    return { ...session, settings: { ...settings, serverGroups: pin.servers } };
  }
  // The options can express neither of these.
  if (hasAutoAgents(inventory, pin) || pin.exclude !== undefined) return session;
  return { ...session, settings: { ...settings, agentGroups: pin.agents ?? [] } };
}

/** @throws UserError if new pins would replace committed ones, unless every host of those keeps its role. */
export async function protectCommittedPins(project: Project, repository: Repository): Promise<void> {
  if (!project.inventory.defines(PINS) || proposePins(project.inventory, project.inputs).kind !== 'proposed') return;
  const committed = await readCommitted(project, repository);
  if (!committed.inventory?.defines(PINS)) return;
  const roles = new Map(allHosts(project.fleet).map(({ name, role }) => [name, role]));
  const changed = allHosts(committed.fleet).flatMap(({ name, role }) => (roles.get(name) === role ? [] : name));
  if (changed.length === 0) return;
  throw new UserError(
    `These groups would remove ${formatList(changed)} from the cluster or assign another role, and the committed ${PINS} may have been applied. Nothing was written. If you mean that, delete ${PINS} from ${formatList(filesWithVariables(project))}, and run this init again.`,
  );
}

/** What takes back an earlier init that chose another inventory. */
interface Correction {
  /** The path of that inventory. */
  readonly inventory: string;
  readonly edits: readonly FileEdit[];
}

/**
 * Null unless an earlier init has enabled another list of the same machines, and that can be taken back. Otherwise
 * `selectionBlocks` warns about it.
 */
export async function planCorrection(
  { repository }: InitSession,
  project: Project,
  others: readonly Candidate[],
): Promise<Correction | null> {
  const earlier = others.find(
    (other) => other.inventory.defines(ENABLED) && hasEnabledCluster(other) && sharesMachines(project, other),
  );
  if (earlier === undefined || project.inventory.defines(ENABLED)) return null;
  const { location: source, inventory, clusters } = earlier;
  const inputs = { ...withoutGroupOptions(project.inputs), clusterGroups: [], inventory: source.path };
  const mistaken: Project = { ...project, inputs, source, inventory, fleet: { ...project.fleet, clusters } };
  const committed = await readCommitted(mistaken, repository);

  const draft = await Draft.open(mistaken);
  // init sets its variables for the group all, so any host has them.
  for (const host of allHosts(mistaken.fleet).slice(0, 1)) {
    const added = listInitVariables(mistaken, host).filter(({ name }) => !committed.inventory?.defines(name));
    for (const variable of added) await draft.remove(host.name, variable);
  }
  const isDisabled = draft.blockers.size === 0 && !draft.after.inventory.defines(ENABLED);
  return isDisabled && !draft.dropsComment ? { inventory: source.path, edits: draft.edits } : null;
}

/** @throws UserError if the workflow, which init does not replace, would go on applying the disabled inventory. */
export function rejectStaleWorkflow({ checkout }: Project, { inventory }: Correction): void {
  if (findServedInventory(checkout) !== inventory) return;
  throw new UserError(
    `${WORKFLOW_PATH} would still apply ${inventory}. Nothing was written. Move that file away, and run this init again.`,
  );
}
