import { Vault } from 'ansible-vault';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { readFleet } from '#core/fleet/read-fleet.js';
import { CommitReader } from '#core/inventory/commit-reader.js';
import { Inventory } from '#core/inventory/inventory.js';
import type { ProblemCode } from '#core/messages/problem.js';
import { commitOf, NO_INPUTS } from '../../helpers/commit-files.js';

const readerOf = (files: Readonly<Record<string, string | Buffer>>): CommitReader =>
  new CommitReader(new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)])), null);
const read = (files: Readonly<Record<string, string | Buffer>>): Inventory =>
  new Inventory(Object.keys(files).slice(0, 1), readerOf(files));

/** Invalid and dynamic inventories are reported with a line and a fix. */
const INVALID: readonly (readonly [path: string, text: string, ProblemCode, line: number | null, fix: string])[] = [
  ['i.yml', 'all:\n  hosts: [\n', 'bad-syntax', 3, 'end with a ]'],
  ['i.yml', 'all:\n  hosts:\n    a:\n   b:\n', 'bad-syntax', 4, 'start at the same column'],
  ['i.yml', 'all:\n\thosts:\n', 'bad-syntax', 2, 'Indent with spaces'],
  ['i.yml', 'all:\n  vars:\n    x: a: b\n', 'bad-syntax', 3, 'in quotes'],
  ['i.yml', 'all:\n  vars: { x: {{ y }} }\n', 'bad-syntax', 2, 'needs quotes'],
  ['i.yml', 'a:\n  hosts:\n    x:\na:\n', 'duplicate-key', 4, 'already defined on line 1'],
  ['i.yml', 'a:\n---\nb:\n', 'bad-syntax', 2, 'more than one YAML document'],
  ['i.yml', '- hosts: all\n', 'bad-structure', 1, 'groups as keys'],
  ['i.yml', 'a:\n  host:\n    x:\n', 'bad-structure', 2, 'use hosts, children or vars'],
  ['i.yml', 'a: x\n', 'bad-structure', 1, 'with the key hosts'],
  ['i.yml', 'a:\n  hosts:\n    n[3:1]:\n', 'bad-range', 3, 'such as [1:9]'],
  ['i.yml', 'a:\n  hosts:\n    "a b":\n', 'bad-host-name', 3, 'without spaces'],
  ['i.yml', 'a: { children: { b: { children: { a: } } } }\n', 'group-loop', 1, 'Remove one of the two links'],
  ['i.yml', 'plugin: amazon.aws.aws_ec2\n', 'not-read', 1, 'fleet-role export -i i.yml'],
  ['i', '#!/bin/sh\n', 'not-read', 1, 'fleet-role export -i i'],
  ['i', "[a]\nx y='open\n", 'bad-syntax', 2, 'an unclosed quote'],
  ['i', '[a]\nx word\n', 'bad-syntax', 2, 'Use name=value'],
  ['i', '[a b]\n', 'bad-syntax', 1, 'Use [group]'],
  ['i', '[a:children]\nb\n', 'undefined-group', 2, 'Add [b]'],
  ['i', '[a:vars]\nx=1\n', 'undefined-group', 1, 'Add [a]'],
];

test.each(INVALID)('%s %j is %s on line %s: %s', (path, text, code, line, fix) => {
  expect(read({ [path]: text }).problems).toMatchObject([
    { code, file: path, line, message: expect.stringContaining(fix) },
  ]);
});

describe('variables files', () => {
  const inventory = '[k3s]\na\n[nas]\nb\n';

  test('an invalid file affects only its own hosts', () => {
    const parsed = read({ hosts: inventory, 'group_vars/nas.yml': 'x: [\n' });
    expect([parsed.problemsOf('a'), parsed.problemsOf('b')]).toMatchObject([[], [{ file: 'group_vars/nas.yml' }]]);
  });

  test('a symbolic link is reported as unreadable', () => {
    const files = new Map([['hosts', Buffer.from(inventory)]]);
    const linked = new Inventory(['hosts'], new CommitReader(files, null, ['hosts', 'group_vars/k3s.yml']));
    expect([linked.problemsOf('a'), linked.problemsOf('b')]).toMatchObject([[{ code: 'unreadable-file' }], []]);
  });

  test.each([
    ['k3s.yaml', true],
    ['k3s.YAML', false],
    ['k3s/a.b.yml', true],
    ['k3s/a.JSON', false],
    ['k3s/sub/a', true],
    ['k3s/sub.d/a.yml', false],
    ['k3s/.a.yml', false],
  ])('group_vars/%s is read: %s', (name, isRead) => {
    expect(read({ hosts: inventory, [`group_vars/${name}`]: 'x: 1' }).namesOf('a')).toEqual(isRead ? ['x'] : []);
  });

  test('an encrypted SOPS value overrides a plain one, and its ciphertext is never a value', () => {
    const value = 'ENC[AES256_GCM,data:AAAA,type:str]';
    const parsed = read({
      hosts: inventory,
      'group_vars/k3s.yml': 'x: 1\ny: "{{ nested.item }}"\n',
      'group_vars/k3s.sops.yml': `x: ${value}\nnested:\n  item: ${value}\nz: 2\nsops: {}\n`,
    });
    expect(['x', 'y', 'z'].map((name) => parsed.resolve('a', name))).toMatchObject([
      { code: 'vault-locked' },
      { code: 'vault-locked' },
      { value: 2 },
    ]);
  });

  test('empty files are valid', () => {
    const files = { hosts: inventory, 'group_vars/k3s.yml': '---\n', 'host_vars/a.yml': '---\n# later\n...\n' };
    expect(read(files).problemsOf('a')).toEqual([]);
  });

  test('encrypted files are skipped without a password', () => {
    const secrets = '$ANSIBLE_VAULT;1.1;AES256\n6162\n';
    const locked = read({ hosts: '[k3s]\na x="{{ y }}"\n', 'group_vars/all/secrets.yml': secrets });
    expect(locked.problemsOf('a')).toEqual([]);
    // The missing variable may be in the encrypted file.
    const why =
      'uses y, which is not set. It may be in group_vars/all/secrets.yml, which is encrypted. Set the vault-password input';
    expect(locked.resolve('a', 'x')).toMatchObject({ kind: 'unresolved', why });
  });
});

test('decrypts an inventory with the password and masks its values', () => {
  const encrypted = new Vault({ password: 'open sesame' }).encryptSync(
    '[all:vars]\npassword=swordfish\n[k3s]\na\n',
    '',
  );
  const files = new Map([['hosts', Buffer.from(encrypted)]]);
  const open = new Inventory(['hosts'], new CommitReader(files, 'open sesame'));
  expect(open.groups.namesOf('k3s')).toEqual(['a']);
  expect([...open.secrets]).toEqual(['swordfish']);
  const [problem] = new Inventory(['hosts'], new CommitReader(files, null)).problems;
  expect(problem).toMatchObject({ code: 'vault-locked', message: expect.stringContaining('vault-password input') });
});

/** Values that a YAML or INI parser could misinterpret. */
const VALUES: readonly (readonly [path: string, text: string, value: unknown])[] = [
  ['i.yml', 'a: { hosts: { h: { x: yes } } }', true],
  ['i.yml', 'a: { hosts: { h: { x: "yes" } } }', 'yes'],
  ['i.yml', 'a: { hosts: { h: { x: 10.0.0.1 } } }', '10.0.0.1'],
  ['i.yml', 'a: { hosts: { h: { x: 2026-01-01 } } }', '2026-01-01'],
  ['i.yml', 'a: { hosts: { h: { x: ~ } } }', null],
  ['i.yml', 'a: &a { hosts: { h: { x: 1 } } }\nb: *a\n', 1],
  ['i.yml', 'd: { vars: &d { x: 1, y: 2 } }\na: { hosts: { h: { <<: *d, y: 3 } } }\n', 1],
  ['i.yml', '\ufeffa:\r\n  hosts:\r\n    h:\r\n      x: 1\r\n', 1],
  ['i', 'h x=yes', 'yes'],
  ['i', 'h x=True', true],
  ['i', 'h x="a b" # the rest is a comment', 'a b'],
  ['i', '[a]\nh\n[a:vars]\nx=True # a comment', true],
  ['i', 'h x=007', '007'],
  ['i', '[a]\nh\n[a:vars]\nx = a b # no comment', 'a b # no comment'],
  ['i', "[a]\nh\n[a:vars]\nx=['a', 'b']", ['a', 'b']],
  ['i', `[a]\nh\n[a:vars]\nx=['a, b', "{{ unset | default('c', true) }}", 1,]`, ['a, b', 'c', 1]],
  ['i', `h on=no x="{{ ['a'] + (['b'] if on | bool else ['c']) }}"`, ['a', 'c']],
  ['i', `h x="{{ 'a' ~ 1 ~ 'b' | upper ~ true ~ none }}"`, 'a1BTrueNone'],
  ['i', `h x="{{ unset | default('a' ~ ('.' ~ unset if unset | default('') else '')) }}"`, 'a'],
  ['i', `h on=no x="{{ ['a'] + ['b'] if on else unset }}"`, ['a', 'b']],
  ['i', 'h x="{{ 1 if false else 2 if [] else 3 }}"', 3],
];

test.each(VALUES)('%s %j has the value %j', (path, text, value) => {
  expect(read({ [path]: text }).resolve('h', 'x')).toMatchObject({ kind: 'known', value });
});

test.each(['1 if unset else 2', '1 if true', '1 if 1 == 1 else 2', '1 + 2'])('{{ %s }} is left to Ansible', (text) => {
  expect(read({ i: `h x="{{ ${text} }}"` }).resolve('h', 'x')).toMatchObject({ kind: 'unresolved' });
});

test.each([
  ['a UTF-16 file', Buffer.from('\ufeff[a]\nh x=1\n', 'utf16le'), /Save it as UTF-8/],
  ['a hidden line break in a comment', Buffer.from('[a]\n#\f[b]\nh\n'), /^i, line 2: .*Remove it\.$/],
])('rejects %s', (_, text, why) => {
  expect(read({ i: text }).problems).toMatchObject([{ code: 'bad-syntax', message: expect.stringMatching(why) }]);
});

test.each([
  ['inv/group_vars', ['inv/group_vars']],
  ['other/group_vars', []],
])('warns about the symbolic link %s only if it is next to the inventory', async (path, expected) => {
  const files = commitOf({ 'inv/hosts': '[master]\na\n[node]\nb\n' });
  const entries = new Map([...files.entries, [path, { type: 'link', size: 9 } as const]]);
  const { fleet } = await readFleet({ ...files, entries }, NO_INPUTS, null);
  const warnings = fleet.clusters.flatMap((cluster) => cluster.warnings);
  expect(warnings.filter(({ code }) => code === 'not-followed').map(({ file }) => file)).toEqual(expected);
});

test('files that are too big together have one problem, which blames no later file', () => {
  const big = Array.from({ length: 40_000 }, (_, index) => `key_${index}: value\n`).join('');
  const files = { 'a.yml': big, 'b.yml': big, 'c.yml': big, 'd.yml': big, 'small.yml': 'x: 1\n' };
  const reader = readerOf(files);
  const problems = new Set(Object.keys(files).flatMap((path) => reader.variablesIn(path).problem ?? []));
  expect([...problems]).toMatchObject([{ code: 'too-big', file: expect.not.stringContaining('small') }]);
});

test('a text is decrypted once for all commits, and stays locked for another password', () => {
  const envelope = new Vault({ password: 'right' }).encryptSync('once');
  const decrypt = vi.spyOn(Vault.prototype, 'decryptSync');
  onTestFinished(() => decrypt.mockRestore());
  const open = (password: string) => new CommitReader(new Map(), password).decrypted(envelope);
  expect([open('right'), open('right')]).toEqual(['once', 'once']);
  expect(decrypt).toHaveBeenCalledOnce();
  expect(() => open('wrong')).toThrow('cannot be decrypted');
});
