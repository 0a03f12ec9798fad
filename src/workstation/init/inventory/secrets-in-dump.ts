import { adviseReplacingDump, describeSecretsInDump } from '#core/fleet/inventory-search/export-warnings.js';
import { findDumps } from '#core/inventory/dumps.js';
import { UserError } from '#core/messages/errors.js';
import type { Project } from '#workstation/inventory-editor/project.js';

/**
 * The inventory may be saved output of `ansible-inventory`, which includes the secrets that Ansible decrypted. The
 * steps after init would commit that file.
 */
export async function refuseNewSecrets({ files, source, inventory, checkout }: Project): Promise<void> {
  for (const dump of await findDumps(files, source)) {
    const [secrets] = describeSecretsInDump(dump.file, inventory);
    if (secrets !== undefined && checkout.uncommitted().has(dump.file))
      throw new UserError(
        `Nothing was written. Do not commit ${dump.file}, which holds secrets. ${adviseReplacingDump(dump)}`,
      );
  }
}
