// A Vault file does not show the names of its variables, so it may hold any host's user, address or port. If init has
// to ask for the Vault password, it therefore reads the inventory again before it logs in to a host.

import { allHosts } from '#core/fleet/fleet.js';
import { UserError } from '#core/messages/errors.js';
import { withGivenOptions } from '#core/messages/option-names.js';
import { namesOf } from '#core/text/lists.js';
import { withoutHosts } from '#workstation/inventory-editor/project.js';
import { readWorkspaceProject } from '#workstation/inventory-editor/workspace.js';
import type { InitSession } from '../session.js';
import type { DraftedWorkflow } from '../workflow/draft-workflow.js';
import { askFor } from './credentials.js';
import { planAccess } from './logins.js';

/** @throws UserError if the decrypted values call for another workflow than the one that the user has agreed to. */
export async function askForVaultPassword(
  initial: InitSession,
  drafted: DraftedWorkflow,
): Promise<{ readonly session: InitSession; readonly workflow: DraftedWorkflow }> {
  const { spec, isGenerated } = drafted;
  const vaultPassword = await askFor({ prompt: 'Vault password' });
  const session = { ...initial, settings: { ...initial.settings, vaultPassword } };
  const decrypted = await readWorkspaceProject(session);
  // The user may have told init to leave some hosts out of the cluster.
  const chosen = namesOf(allHosts(drafted.project.fleet));
  const others = namesOf(allHosts(decrypted.fleet)).filter((name) => !chosen.includes(name));
  const hidesRoles = decrypted.hiddenBy.vault === 'roles';
  const project = withoutHosts(decrypted, hidesRoles ? [] : others);
  const access = await planAccess(project.fleet, session.io, spec.sshUser);
  if ((hidesRoles && !spec.plansWithVault) || (isGenerated && access.sshUser !== spec.sshUser))
    throw new UserError(
      `The workflow depends on encrypted ${hidesRoles ? 'roles' : 'logins'}, so nothing was changed. Run "${withGivenOptions('fleet-role init -J')}".`,
    );
  return { session, workflow: { ...drafted, project, access } };
}
