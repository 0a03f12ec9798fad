import { execFileSync, spawnSync } from 'node:child_process';
import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { remoteScript } from '#adapters/hosts/remote/script.js';
import { generateKey, isBarePublicKey } from '#workstation/init/access/workflow-key.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

const TAG = 'fleet-role:octo/fleet';
const KEY = 'ssh-ed25519 AAAA+new';
const LINE = `restrict ${KEY} ${TAG}`;
const OTHERS = `# ${LINE}\n\nssh-rsa AAAA caf\xe9\r\nrestrict ssh-ed25519 BBBB ${TAG}-2\nrestrict ssh-ed25519 CCCC fleet-role-lab:octo/fleet\n`;

let home: string;
let file: string;
beforeEach(async () => {
  home = await temporaryFolder('a home');
  file = join(home, '.ssh/authorized_keys');
});
afterEach(() => rmSync(home, { recursive: true }));

function edit(line: string, before?: string) {
  if (before !== undefined) {
    mkdirSync(join(home, '.ssh'), { recursive: true });
    writeFileSync(file, before, 'latin1');
  }
  const input = remoteScript('workstation/init/access/authorized-keys.sh', {
    TAG: `${TAG} fleet-role:octo/second`,
    KEY,
    LINE: line,
    MAY_CREATE: 'true',
  });
  return spawnSync('sh', ['-s', home], { input, encoding: 'utf8' });
}

test.each([
  ['adds the line after an unfinished one', LINE, OTHERS.trimEnd(), `${OTHERS}${LINE}\n`],
  ['replaces an earlier key', LINE, `restrict ssh-ed25519 OLD ${TAG}\r\n${OTHERS}`, `${OTHERS}${LINE}\n`],
  [
    'replaces a key with a former tag',
    LINE,
    `restrict ssh-ed25519 OLD fleet-role:octo/second\n${OTHERS}`,
    `${OTHERS}${LINE}\n`,
  ],
  ['leaves the line where it is', LINE, `${LINE}\n${OTHERS}`, `${LINE}\n${OTHERS}`],
  ["keeps the user's options", LINE, `from="10.*",${LINE}\n`, `from="10.*",${LINE}\n`],
  ['corrects its own options', LINE, `restrict,port-forwarding ${KEY} ${TAG}\n`, `${LINE}\n`],
  ['removes only its lines', '', `${LINE}\n${OTHERS}from="10.*",${LINE}`, OTHERS],
  ['removes the line of a renamed repository', '', `restrict ${KEY} fleet-role:octo/old\n`, ''],
])('%s', (_, line, before, after) => {
  expect(edit(line, before)).toMatchObject({ status: 0, stdout: before === after ? '' : 'changed\n' });
  expect(readFileSync(file, 'latin1')).toBe(after);
  expect(readdirSync(join(home, '.ssh'))).toEqual(['authorized_keys']);
});

test("a removal fails if the user's own line still admits the key", () => {
  expect(edit('', `${KEY} ci\n${LINE}\n`)).toMatchObject({ status: 1, stderr: expect.stringContaining('still has') });
  expect(readFileSync(file, 'utf8')).toBe(`${KEY} ci\n`);
});

test('creates a private file, but not for a removal', () => {
  expect([edit('').status, readdirSync(home)]).toEqual([0, []]);
  edit(LINE);
  expect([join(home, '.ssh'), file].map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o600]);
});

test.each([0o400, 0o644])('replaces the target of a link, and keeps the mode %i', (mode) => {
  mkdirSync(join(home, '.ssh'));
  symlinkSync('../keys', file);
  writeFileSync(file, '');
  chmodSync(file, mode);
  const { ino } = statSync(file);
  edit(LINE);
  expect([lstatSync(file).isSymbolicLink(), statSync(file).mode & 0o777, readFileSync(file, 'utf8')]).toEqual([
    true,
    mode,
    `${LINE}\n`,
  ]);
  expect(statSync(file).ino).not.toBe(ino);
});

test('each key is new, and ssh-keygen derives the same public key from it', () => {
  const { publicKey, privateKey } = generateKey();
  writeFileSync(join(home, 'key'), privateKey, { mode: 0o600 });
  expect(execFileSync('ssh-keygen', ['-yf', join(home, 'key')], { encoding: 'utf8' }).trim()).toBe(publicKey);
  expect(generateKey().publicKey).not.toBe(publicKey);
  expect([publicKey, `${publicKey}\n${publicKey}`, `pty ${publicKey}`].map(isBarePublicKey)).toEqual([
    true,
    false,
    false,
  ]);
});
