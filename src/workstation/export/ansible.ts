import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { join as shellWords } from 'shlex';
import { UserError } from '#core/messages/errors.js';
import { INTERRUPTS } from '#engine/commands/invocation/io.js';
import { type Listing, parseListing } from './listing.js';

export interface AnsibleRun {
  /** Where Ansible finds its configuration, and from where a plugin resolves its paths. */
  readonly directory: string;
  readonly vaultPassword: string | null;
  /** Whether group_vars and host_vars are read. */
  readonly readsVariables: boolean;
}

/**
 * Runs `ansible-inventory --list` on these sources.
 * @throws UserError if Ansible cannot read one of them.
 */
export function listInventory(
  sources: readonly string[],
  { directory, vaultPassword, readsVariables }: AnsibleRun,
): Listing {
  const selection = sources.flatMap((path) => ['-i', path]);
  const env: NodeJS.ProcessEnv = {
    ...process.env,
    // If a plugin cannot reach its API, Ansible would otherwise only warn, and list the inventory without its hosts.
    ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED: 'true',
    ANSIBLE_VERBOSITY: '0',
  };
  if (!readsVariables) env.ANSIBLE_VARS_ENABLED = '';
  const { error, status, stdout } = withPasswordFile(vaultPassword, (passwordOptions) =>
    spawnSync('ansible-inventory', [...selection, '--list', '--export', ...passwordOptions], {
      cwd: directory,
      encoding: 'utf8',
      maxBuffer: Number.POSITIVE_INFINITY,
      // Ansible's errors quote the source and its output, either of which may hold a secret.
      stdio: ['ignore', 'pipe', 'ignore'],
      env,
    }),
  );
  if (error !== undefined)
    throw new UserError(
      'ansible-inventory could not be started, so nothing was written. Run this command where you run your playbook.',
    );
  const listing = status === 0 ? parseListing(stdout) : null;
  if (listing !== null) return listing;
  throw new UserError(
    `Ansible could not read the inventory, so nothing was written. To see why, run:\n  (${shellWords(['cd', directory])} && ${shellWords(['ansible-inventory', ...selection, '--graph'])})`,
  );
}

/**
 * Writes the Vault password to a temporary file, and passes `work` the options that name it. Meanwhile, an interrupt
 * ends only Ansible and not this process, so that the file is still removed.
 */
function withPasswordFile<T>(password: string | null, work: (options: readonly string[]) => T): T {
  if (!password) return work([]);
  const folder = mkdtempSync(join(tmpdir(), 'fleet-role-'));
  const ignore = (): void => {};
  for (const signal of INTERRUPTS) process.on(signal, ignore);
  try {
    writeFileSync(join(folder, 'vault'), password, { mode: 0o600 });
    return work(['--vault-password-file', join(folder, 'vault')]);
  } finally {
    rmSync(folder, { recursive: true });
    for (const signal of INTERRUPTS) process.off(signal, ignore);
  }
}
