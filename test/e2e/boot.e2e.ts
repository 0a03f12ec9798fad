import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../helpers/temporary.js';
import { makeNetwork, removeNetwork } from '../test-fleet/fleet.js';
import { Machine } from '../test-fleet/machine.js';
import { file } from '../test-fleet/tools/tool.js';

/** In milliseconds. A wait that overlooks the exit lasts five minutes. */
const AT_ONCE = 60_000;

async function createMachine(create: readonly string[] = []): Promise<Machine> {
  const [network, prefix] = await makeNetwork();
  onTestFinished(() => removeNetwork(network));
  return Machine.create({ name: 'mini-1', container: `${network}-mini-1`, network, address: `${prefix}.1`, create });
}

async function failureOf(boot: () => Promise<void>): Promise<string> {
  const startedAt = Date.now();
  const message = await boot().then(
    () => 'no error',
    (error: Error) => error.message,
  );
  expect(Date.now() - startedAt).toBeLessThan(AT_ONCE);
  return message;
}

test('a machine that may not mount fails to start, with the errors of mount and of systemd', async () => {
  const folder = await temporaryFolder('seccomp');
  onTestFinished(() => rm(folder, { recursive: true }));
  // Not every kernel has AppArmor, so a seccomp profile forbids mounts in its place.
  const profile = { defaultAction: 'SCMP_ACT_ALLOW', syscalls: [{ names: ['mount'], action: 'SCMP_ACT_ERRNO' }] };
  await writeFile(join(folder, 'profile.json'), JSON.stringify(profile));
  const machine = await createMachine([`--security-opt=seccomp=${folder}/profile.json`]);

  const message = await failureOf(machine.start);
  expect(message).toMatch(/^mini-1 exited with code 255 while booting/);
  expect(message).toContain('mount: /sys/fs/cgroup: permission denied');
  expect(message).toMatch(/^Failed to .*: Read-only file system$/m);
});

test('a failed reboot reports the console of that boot only', async () => {
  const machine = await createMachine();
  await machine.start();
  expect(await machine.isListening(22)).toBe(true);
  await machine.put({ '/root/init': file('#!/bin/sh\necho no root disk\nexit 3\n', 0o755) });
  await machine.run('ln -sf /root/init /sbin/init');

  expect(await failureOf(machine.reboot)).toBe('mini-1 exited with code 3 while booting. Its console:\nno root disk\n');
});
