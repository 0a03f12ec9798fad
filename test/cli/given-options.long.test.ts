import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readCommandLine } from '#cli/arguments.js';
import { givenOptions } from '#cli/given-options.js';
import { adopted, INVENTORY, MOVE } from '../engine/commands/five-hosts.js';
import { commandBlocks, pastedWords } from '../helpers/paste.js';
import { powerOff } from '../model/events.js';

const given = (line: string) => givenOptions(readCommandLine(line.split(' ')) ?? {}, line.includes(' -i '));

test.each([
  ['apply -i a -u b -K --branch c', 'apply', '-i a --ssh-user b --ask-become-pass --branch c'],
  ['apply -i a -u b --branch c', 'status', '-i a --ssh-user b'],
  ['apply --inventory a -u b', 'explain', '--inventory a'],
  ['apply --ref a --cluster-groups b', 'init', '--cluster-groups b'],
  ['apply --ref a --base-ref b --yes --force-unreachable --json', 'apply', '--ref a'],
  ['plan --ref a --ssh-config none', 'apply', '--ssh-config none'],
  ['plan --inventory=-a', 'apply', '--inventory=-a'],
  ['plan --vault-password secret --token secret --ssh-private-key secret', 'apply', '-J'],
  ['plan --repository https://secret@example.org/a --become-password-file /dev/fd/63', 'apply', '-K'],
])('after "%s", %s gets "%s"', (line, command, options) => {
  expect(given(line).forCommand(command)).toBe(options);
});

test('a retry keeps every option but confirmations and secrets', () => {
  const { options, withheld } = given(
    'restart n1 -y --confirm a --drain none --no-measure --rollout all --command secret',
  ).retry;
  expect(readCommandLine(['restart', ...pastedWords(options)])).toEqual({
    mode: 'restart',
    drain: 'none',
    measure: 'false',
    rollout: 'all',
  });
  expect(withheld).toEqual(['--command']);
});

test('a move is finished by pasting what is printed', { timeout: 120_000 }, async () => {
  const session = await adopted();
  const inventory = 'my fleet/production hosts.yml';
  session.edit(MOVE);
  mkdirSync(session.pathOf('my fleet'));
  renameSync(session.pathOf('inventory.yml'), session.pathOf('../moved.yml'));
  writeFileSync(session.pathOf(inventory), INVENTORY);
  // A command without -i would find this one.
  writeFileSync(session.pathOf('inventory.yml'), INVENTORY.replace(/n(?=\d)/g, 'other'));
  writeFileSync(session.pathOf("../o'neil's vault"), 'hunter2-secret');
  session.commit();
  const options = ['-i', inventory, '--vault-password-file', "../o'neil's vault", '--ssh-user', 'deploy'];
  const paste = (screen: string, ...command: readonly string[]): readonly string[] => {
    const words = pastedWords(commandBlocks(screen, `fleet-role ${command[0]}`).at(-1) ?? '').slice(1);
    expect(readCommandLine(words), screen).toEqual(readCommandLine([...command, ...options]));
    expect(
      screen
        .split('\n')
        .slice(1)
        // A URL cannot be wrapped.
        .filter((line) => line.length > 80 && !/^https:\S+$/.test(line)),
    ).toEqual([]);
    expect(screen).not.toContain('hunter2');
    return words;
  };
  await session.run(['apply', ...options]);
  renameSync(session.pathOf('../moved.yml'), session.pathOf(inventory));
  const apply = paste(await session.run(['plan', ...options]), 'apply');
  session.commit();

  const healthy = session.state;
  session.state = powerOff(healthy, 'n3');
  const refusal = await session.run(apply, { exitCode: 1 });
  const declare = pastedWords(commandBlocks(refusal, 'fleet-role move')[0]).slice(1);
  expect(declare).toContain('--ssh-user');
  expect(await session.run([...declare, '--dry-run'])).toContain('fleet_role_lost_hosts: [n3]');
  session.state = healthy;
  paste(await session.run(['status', ...options], { exitCode: 1 }), 'apply');
  expect(await session.run(['status', '--json', ...options], { exitCode: 1 })).toContain(
    '"command": "fleet-role apply"',
  );

  const failure = await session.run([...apply, '--drain', 'evict'], { exitCode: 1, failing: 'snapshot' });
  const done = await session.run(paste(failure, 'apply', '--drain', 'evict'));
  expect(done).toContain('Applied:');
  paste(done, 'purge-keys', 'n3');
});

test('init does not print a key that was given as text', async () => {
  const session = await adopted();
  const screen = await session.run(['init', '--no-workflow', '--no-observe', '--ssh-private-key', 'a PRIVATE KEY']);
  expect(commandBlocks(screen)).toEqual(['  fleet-role apply --inventory inventory.yml']);
});
