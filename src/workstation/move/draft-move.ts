// Builds the edit of a move in stages, each of which reads the result of the one before. For example, a host that has
// joined the group `control` needs no `k3s_control_node: true` of its own if that group sets it.

import { Draft } from '#workstation/inventory-editor/draft.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { type Relocation, relocate } from './edit-groups.js';
import { handOverFlags, keepSurvivorFirst, repointEndpoint } from './first-server.js';
import { planRelocations } from './group-changes.js';
import { keepSettings } from './keep-settings.js';
import { editLostHosts } from './lost-hosts.js';
import type { Move } from './request.js';
import { setRoleVariables } from './role-variables.js';
import { requireDecrypted, requireJoinAddress } from './unread-files.js';
import { unwantedEffects } from './verify.js';

/**
 * Writes nothing. The draft may be written only if it has no blockers.
 * @throws UserError if the result depends on a file that could not be decrypted.
 */
export async function draftMove(project: Project, move: Move): Promise<Draft> {
  if (!move.isDeclared) requireJoinAddress(project, move);
  const relocations = move.isDeclared ? [] : planRelocations(project.inventory, move);
  const draft = await draftWith(project, move, relocations);
  if (draft.blockers.size === 0) return draft;

  // The groups cannot be edited. Where a variable assigns the roles, each host can override that of its group instead.
  const canOverride = relocations.length > 0 && move.cluster.groups?.roles !== undefined;
  if (!canOverride) return draft;
  const overriding = await draftWith(project, move, []);
  return overriding.blockers.size === 0 ? overriding : draft;
}

async function draftWith(project: Project, move: Move, relocations: readonly Relocation[]): Promise<Draft> {
  const draft = await Draft.open(project);
  const moved = relocations.map(({ host }) => host);
  if (!move.isDeclared) {
    await relocate(draft, relocations);
    requireDecrypted(draft, moved);
    for (const host of moved) await keepSettings(draft, host);
    await setRoleVariables(draft, move);
    await handOverFlags(draft, move);
    await keepSurvivorFirst(draft, move);
    await repointEndpoint(draft, move);
  }
  await editLostHosts(draft, move);
  if (draft.blockers.size === 0) for (const effect of unwantedEffects(draft, move, moved)) draft.blockers.add(effect);
  return draft;
}
