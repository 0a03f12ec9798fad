import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { propertyRuns } from '../helpers/property-runs.js';
import { ANSIBLE_DIRECTORIES } from './versions.mjs';

test.skipIf(ANSIBLE_DIRECTORIES.length === 0)('random inventories are read as by Ansible', { timeout: 600_000 }, () => {
  const args = [join(import.meta.dirname, 'conformance.mjs'), String(propertyRuns(50))];
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', maxBuffer: 2 ** 28 });
  expect(stdout.match(/: 0 differ/g), stdout + stderr).toHaveLength(ANSIBLE_DIRECTORIES.length);
});
