import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { remoteScript } from '#adapters/hosts/remote/script.js';
import { keyLine, keyTag } from '#workstation/init/access/authorized-keys.js';
import { isBarePublicKey } from '#workstation/init/access/workflow-key.js';
import { namesFor } from '#workstation/init/workflow/workflow-names.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { AUTHORIZED_KEYS, WORKFLOW_KEY } from './releases.js';

const USERS_LINE = 'ssh-ed25519 AAAA ops@laptop\n';

test("the public key that 056beeb stored counts as init's own", () => {
  expect(isBarePublicKey(WORKFLOW_KEY)).toBe(true);
});

test.each(AUTHORIZED_KEYS)('the line of 056beeb is kept, and found by its tag or key: $inventory', async (stored) => {
  const home = await temporaryFolder('upgrade');
  onTestFinished(() => rmSync(home, { recursive: true }));
  mkdirSync(join(home, '.ssh'));
  const file = join(home, '.ssh/authorized_keys');
  const before = `${stored.line}\n${USERS_LINE}`;
  const names = namesFor(stored.inventory);
  const TAG = keyTag(names, 'Octo/Fleet');
  const edit = (constants: object): string => {
    writeFileSync(file, before);
    const input = remoteScript('workstation/init/access/authorized-keys.sh', { TAG, MAY_CREATE: 'true', ...constants });
    execFileSync('sh', ['-s', home], { input });
    return readFileSync(file, 'utf8');
  };

  expect(edit({ KEY: WORKFLOW_KEY, LINE: keyLine(WORKFLOW_KEY, TAG, [{ jumps: stored.jumps }]) })).toBe(before);
  expect(edit({ KEY: '', LINE: '' })).toBe(USERS_LINE);
  expect(edit({ KEY: WORKFLOW_KEY, LINE: '', TAG: keyTag(names, 'Octo/Renamed') })).toBe(USERS_LINE);
});
