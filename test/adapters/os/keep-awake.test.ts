import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as keepAwakeModule from '#adapters/os/keep-awake.js';
import { adopted } from '../../engine/commands/five-hosts.js';
import { isAlive, temporaryFolder } from '../../helpers/temporary.js';

let bin: string;
beforeEach(async () => {
  bin = await temporaryFolder('awake');
});
afterEach(async () => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  await rm(bin, { recursive: true });
});

function keepMacAwake(): () => void {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin');
  vi.stubEnv('PATH', bin);
  return keepAwakeModule.keepAwake();
}

test('caffeinate watches this process, gets no secret, and ends with the command', async () => {
  const script = '#!/bin/sh\necho "$$ $* $INPUT_TOKEN" >"$0.new"\n/bin/mv "$0.new" "$0.log"\nexec /bin/sleep 30\n';
  writeFileSync(join(bin, 'caffeinate'), script, { mode: 0o755 });
  vi.stubEnv('INPUT_TOKEN', 'secret');
  const allowSleep = keepMacAwake();
  await expect.poll(() => existsSync(join(bin, 'caffeinate.log')), { timeout: 10_000 }).toBe(true);
  const [id, ...args] = readFileSync(join(bin, 'caffeinate.log'), 'utf8').trim().split(' ');
  expect(args).toEqual(['-i', '-w', String(process.pid)]);
  allowSleep();
  await expect.poll(() => isAlive(Number(id)), { timeout: 10_000 }).toBe(false);
});

test('a missing caffeinate is harmless', async () => {
  const allowSleep = keepMacAwake();
  await new Promise(setImmediate);
  expect(allowSleep).not.toThrow();
});

test('only a command that changes hosts keeps the machine awake', async () => {
  const session = await adopted();
  const calls = [];
  for (const line of ['status', 'drain n4 --dry-run', 'drain n4 --yes']) {
    vi.spyOn(keepAwakeModule, 'keepAwake').mockImplementation(() => {
      calls.push(line);
      return () => calls.push('end');
    });
    await session.run(line);
  }
  expect(calls).toEqual(['drain n4 --yes', 'end']);
});
