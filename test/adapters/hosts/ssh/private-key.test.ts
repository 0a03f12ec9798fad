import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { isKeyFor, readPrivateKeys } from '#adapters/hosts/ssh/private-key.js';
import { command } from '../../../helpers/command.js';

const folder = mkdtempSync(join(tmpdir(), 'fleet-keys-'));
let ed25519: string;
let pem: string;

beforeAll(async () => {
  ed25519 = await generateKey('ed25519', '-t', 'ed25519', '-N', '', '-C', 'key for mini-4');
  pem = await generateKey('pem', '-t', 'rsa', '-b', '1024', '-m', 'PEM', '-N', '');
});

afterAll(() => rmSync(folder, { recursive: true }));

async function generateKey(name: string, ...args: string[]): Promise<string> {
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
  ['other text', () => `${ed25519}hunter2`, /text that is not a private key/],
  ['a truncated key', () => ed25519.slice(0, 200), /text that is not a private key/],
  ['a key with a passphrase', () => generateKey('new', '-t', 'ed25519', '-N', 'hunter2'), /key 1 .* passphrase/],
  [
    'a PEM key with a passphrase',
    () => generateKey('old', '-t', 'rsa', '-b', '1024', '-m', 'PEM', '-N', 'hunter2'),
    /key 1 .* passphrase/,
  ],
  [
    'a PKCS#8 key with a passphrase',
    () => generateKey('pkcs8', '-t', 'rsa', '-b', '1024', '-m', 'PKCS8', '-N', 'hunter2'),
    /key 1 .* passphrase/,
  ],
])('rejects %s without printing it', async (_what, given, message) => {
  const text = await given();
  const secrets = text.split('\n').filter((line) => line !== '' && !line.startsWith('-----'));
  const refused = (): string[] => readPrivateKeys(text);
  expect(refused).toThrow(message);
  for (const secret of secrets) expect(refused).not.toThrow(secret);
});

it('matches a key to the host named in its comment', () => {
  const keys: [string, string[]][] = [
    [ed25519, ['mini-4', 'mini-4.example.net']],
    [pem, []],
  ];
  for (const [key, names] of keys) {
    const all = ['mini-4', 'mini-4.example.net', 'mini-40', 'mini', '4', '10.0.0.4'];
    expect(all.filter((name) => isKeyFor(key, [name]))).toEqual(names);
  }
});
