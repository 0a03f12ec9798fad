import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { isKeyFor, readPrivateKeys } from '../../../src/hosts/ssh/private-key.js';
import { command } from '../../helpers/command.js';

const folder = mkdtempSync(join(tmpdir(), 'fleet-keys-'));
let ed25519: string;
let pem: string;

beforeAll(async () => {
  ed25519 = await make('ed25519', '-t', 'ed25519', '-N', '', '-C', 'key for mini-4');
  pem = await make('pem', '-t', 'rsa', '-b', '1024', '-m', 'PEM', '-N', '');
});

afterAll(() => rmSync(folder, { recursive: true }));

async function make(name: string, ...args: string[]): Promise<string> {
  await command('ssh-keygen', ['-q', '-f', join(folder, name), ...args]);
  return readFileSync(join(folder, name), 'utf8');
}

it('finds every key, however the secret was pasted', () => {
  expect(readPrivateKeys(' \r\n')).toEqual([]);
  expect(readPrivateKeys(`\uFEFF${pem.trimEnd()}\r\n\n${ed25519.replace(/^/gm, '  ').replace(/\n/g, '\r\n')}`)).toEqual(
    [pem, ed25519],
  );
});

it.each<[string, () => string | Promise<string>, RegExp]>([
  ['other text', () => `${ed25519}hunter2`, /text that is no private key/],
  ['a key without its end', () => ed25519.slice(0, 200), /text that is no private key/],
  ['a key with a passphrase', () => make('new', '-t', 'ed25519', '-N', 'hunter2'), /key 1 .* passphrase/],
  [
    'an old key with one',
    () => make('old', '-t', 'rsa', '-b', '1024', '-m', 'PEM', '-N', 'hunter2'),
    /key 1 .* passphrase/,
  ],
  [
    'a PKCS#8 key with one',
    () => make('pkcs8', '-t', 'rsa', '-b', '1024', '-m', 'PKCS8', '-N', 'hunter2'),
    /key 1 .* passphrase/,
  ],
])('refuses %s, and does not show it', async (_what, given, words) => {
  const text = await given();
  const secrets = text.split('\n').filter((line) => line !== '' && !line.startsWith('-----'));
  const refused = (): string[] => readPrivateKeys(text);
  expect(refused).toThrow(words);
  for (const secret of secrets) expect(refused).not.toThrow(secret);
});

it('knows the host that a comment names', () => {
  const keys: [string, string[]][] = [
    [ed25519, ['mini-4', 'mini-4.example.net']],
    [pem, []],
  ];
  for (const [key, names] of keys) {
    const all = ['mini-4', 'mini-4.example.net', 'mini-40', 'mini', '4', '10.0.0.4'];
    expect(all.filter((name) => isKeyFor(key, [name]))).toEqual(names);
  }
});
