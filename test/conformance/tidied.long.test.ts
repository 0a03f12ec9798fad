import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { planEdit } from '../core/fleet/plan-edit.js';
import { propertyRuns } from '../helpers/property-runs.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { PASSWORD } from './inventories.mjs';
import { tidy, tidyings } from './tidied.mjs';
import { ANSIBLE_DIRECTORIES } from './versions.mjs';

const NEWEST = ANSIBLE_DIRECTORIES.at(-1);

/** The output of `ansible-inventory --list`. */
async function listWithAnsible({ files, sources, playbookDir }) {
  const root = await temporaryFolder('tidied');
  try {
    for (const [path, content] of Object.entries({ ...files, password: PASSWORD })) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      if (typeof content === 'string') writeFileSync(join(root, path), content);
      else if (content !== null) symlinkSync(content.link, join(root, path));
    }
    // On standard output, ansible-core 2.22 masks what it has decrypted.
    const args = ['--list', '--output', 'listing', '--playbook-dir', playbookDir, '--vault-password-file', 'password'];
    const { promise, resolve, reject } = Promise.withResolvers<string>();
    execFile(
      `${NEWEST}/ansible-inventory`,
      [...args, ...sources.flatMap((source) => ['-i', source])],
      { cwd: root, env: { ...process.env, LC_ALL: 'C.UTF-8' } },
      (error, stdout) => (error ? reject(error) : resolve(stdout)),
    );
    await promise;
    return JSON.parse(readFileSync(join(root, 'listing'), 'utf8'));
  } finally {
    rmSync(root, { recursive: true });
  }
}

// Ansible takes a second for each inventory, so it is asked about every plan with a step, and about a part of the others.
test.skipIf(NEWEST === undefined)(
  'an edit that leaves the inventory the same for Ansible has no step',
  { timeout: 600_000 },
  async () => {
    const samples = await fc.sample(tidyings, { seed: 151, numRuns: propertyRuns(400), plugins: [fc.unbiased()] });
    const seen = new Set<string>();
    for (const sample of samples) {
      const { base, head, inputs } = tidy(sample);
      const sides = [base, head].map(({ files }) => ({ ...files, 'group_vars/all/enabled.yml': null }));
      const plan = await planEdit(sides[0], sides[1], inputs);
      const steps = plan.listSteps();
      const outcome = steps.length > 0 ? 'steps' : (plan.error?.code ?? 'empty');
      if (outcome !== 'steps' && seen.has(outcome)) continue;
      const [before, after] = await Promise.all([base, head].map(listWithAnsible));
      if (!isDeepStrictEqual(before, after)) continue;
      expect(steps, JSON.stringify({ base, head, inputs }, null, 2)).toEqual([]);
      seen.add(outcome);
    }
    expect([...seen]).toEqual(
      expect.arrayContaining(['empty', 'vault-locked', 'unread-variables', 'unread-inventory']),
    );
  },
);
