import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { temporaryFolder } from '../helpers/temporary.js';

const DOCKER = `#!/bin/sh
echo "$*" >>"$0.calls"
[ "$*" != 'info --format {{json .SecurityOptions}}' ] || echo "$SECURITY_OPTIONS"
`;

// The samples follow fillSecurityOptions in Moby's daemon/info.go.
test.each([
  ['["name=apparmor","name=seccomp,profile=default","name=cgroupns"]', ['--security-opt=apparmor=unconfined']],
  ['["name=seccomp,profile=default"]', []],
  ['["name=seccomp,profile=/etc/docker/no-apparmor.json"]', []],
  ['null', []],
])('an engine that lists %s is asked once, and its machines get %j', async (listed, expected) => {
  const folder = await temporaryFolder('docker');
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await rm(folder, { recursive: true });
  });
  await writeFile(join(folder, 'docker'), DOCKER, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`);
  vi.stubEnv('SECURITY_OPTIONS', listed);
  // The module keeps the engine's answer, so each case imports its own copy.
  const copy = `./machine.ts?${crypto.randomUUID()}`;
  const { Machine } = await import(copy);

  await Promise.all(['a', 'b'].map((name) => Machine.create({ name, container: name, network: 'n', address: '' })));
  const calls = (await readFile(join(folder, 'docker.calls'), 'utf8')).split('\n');
  expect(calls.filter((call) => call.startsWith('info '))).toHaveLength(1);
  const creates = calls.filter((call) => call.startsWith('create '));
  expect(creates.map((call) => call.match(/\S*apparmor\S*/g) ?? [])).toEqual([expected, expected]);
});
