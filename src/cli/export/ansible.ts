import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { join as shellWords } from 'shlex';
import { INTERRUPTS } from '../../commands/interrupts.js';
import { UserError } from '../../errors.js';
import { type Listing, parseListing } from './listing.js';

export interface AnsibleRun {
  /** Where Ansible finds its configuration, and from where a plugin resolves its paths. */
  readonly directory: string;
  readonly vaultPassword: string | null;
  /** Whether group_vars and host_vars are read. */
  readonly readsVariables: boolean;
}

/** @throws UserError if Ansible cannot read one of the sources. */
export function listInventory(
  sources: readonly string[],
  { directory, vaultPassword, readsVariables }: AnsibleRun,
): Listing {
  const selection = sources.flatMap((path) => ['-i', path]);
  const { error, status, stdout } = withPasswordFile(vaultPassword, (password) =>
    spawnSync('ansible-inventory', [...selection, '--list', '--export', ...password], {
      cwd: directory,
      encoding: 'utf8',
      maxBuffer: Number.POSITIVE_INFINITY,
      // Ansible's errors quote the source and its output, either of which may hold a secret.
      stdio: ['ignore', 'pipe', 'ignore'],
      env: {
        ...process.env,
        // If a plugin cannot reach its API, Ansible would otherwise only warn, and list the inventory without its hosts.
        ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED: 'true',
        ANSIBLE_VERBOSITY: '0',
        ...(!readsVariables && { ANSIBLE_VARS_ENABLED: '' }),
      },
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

/** Passes Ansible's options for the password. An interrupt ends only Ansible, so that the file is still removed. */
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
