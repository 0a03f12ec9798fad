// Decides which job gets which password or key. The job `plan` runs on any branch, so every writer can read its secrets.
// If an environment confines those of the job `hosts`, `plan` therefore gets one only if it cannot tell the roles
// without it. Otherwise, an encrypted address is reason enough, so that a pull request shows an edit of it.

import { CONNECTION_VARIABLES, PASSWORD_VARIABLES } from '#core/fleet/variables.js';
import type { Settings } from '#core/settings/settings.js';
import type { Hidden, Project } from '#workstation/inventory-editor/project.js';
import type { Job, Password, WorkflowSpec } from './render-workflow.js';

export type Decryption = Pick<WorkflowSpec, 'passwords' | 'plansWithVault' | 'sopsJobs'>;

export function planGetsKey(hidden: Hidden, areSecretsConfined: boolean): boolean {
  return hidden === 'roles' || (hidden === 'addresses' && !areSecretsConfined);
}

export function chooseDecryption(
  earlier: Partial<Decryption> & { readonly hasCommand?: boolean },
  project: Project,
  { vaultPassword, becomePassword }: Settings,
  { environment, isProtected }: { readonly environment: string | undefined; readonly isProtected: boolean },
): Decryption {
  const { hiddenBy, sops } = project;
  // Without a key, init cannot see what depends on it, and keeps the earlier choice. On a protected branch, that is no
  // reason to expose the key, and init asks for the Vault password before it takes that away from the job.
  const plansWith = (hidden: Hidden, isKept = false): boolean =>
    planGetsKey(hidden, environment !== undefined) || (isKept && !isProtected);

  const passwords = new Set<Password>(earlier.passwords);
  if (vaultPassword !== null || earlier.plansWithVault || logsInWithVault(project)) passwords.add('vault-password');
  if (becomePassword !== null) passwords.add('become-password');

  const sopsJobs: Job[] = plansWith(hiddenBy.sops, sops.isLocked && earlier.sopsJobs?.includes('plan')) ? ['plan'] : [];
  // The owner's playbook may read a SOPS file that fleet-role does not need.
  const isKept = (sops.isLocked || earlier.hasCommand) && earlier.sopsJobs?.includes('hosts');
  if (sopsJobs.length > 0 || sops.connects || isKept) sopsJobs.push('hosts');

  const plansWithVault = plansWith(hiddenBy.vault, vaultPassword === null && earlier.plansWithVault);
  return { passwords: [...passwords].sort(), plansWithVault, sopsJobs };
}

/**
 * Whether a login needs a Vault password that init was not given. The value is then encrypted inline, or is a template
 * that refers to a variable in an encrypted file.
 */
function logsInWithVault({ fleet, inventory }: Project): boolean {
  const isVaulted = (host: string, name: string): boolean => {
    const found = inventory.resolve(host, name);
    if (found?.kind !== 'unresolved' || !found.isLocked) return false;
    return found.code === 'unresolved-template' || inventory.inlineVaultOf(host, name) !== null;
  };
  const names = [...CONNECTION_VARIABLES, ...PASSWORD_VARIABLES];
  return fleet.clusters.some(({ hosts }) => hosts.some((host) => names.some((name) => isVaulted(host.name, name))));
}
