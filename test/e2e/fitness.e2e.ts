import { spawn } from 'node:child_process';
import { setTimeout } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { docker } from '../helpers/docker.js';
import { ManagedFleet } from './managed-fleet.js';

// One real disk is slow: every sync of one real etcd takes longer.

const SLOWER = 'inject=fdatasync:delay_enter=30000';

/** A server's own figures count once it has settled, and has written something. */
async function settle({ fleet }: ManagedFleet): Promise<void> {
  const until = Date.now() + 130_000;
  while (Date.now() < until) {
    await fleet.kubectl(`annotate node mini-1 --overwrite test=${Date.now()}`);
    await setTimeout(500);
  }
}

test('the server with the slow disk is named, and the edit that is proposed makes the cluster fit', async () => {
  const managed = await ManagedFleet.create({ tool: 'k3s-ansible', servers: 3, agents: 1, hasFastDisks: true });
  const { fleet } = managed;
  expect(await managed.apply()).toMatch(/exit 0$/);
  const processes = await docker(['top', fleet.machine('mini-2').container, '-eo', 'pid,comm']);
  const pid = /(\d+) +etcd$/m.exec(processes)?.[1] ?? '';
  const slower = spawn('strace', ['-f', '-p', pid, '-e', 'trace=fdatasync', '-e', SLOWER, '-o', '/dev/null']);
  onTestFinished(() => void slower.kill());
  await settle(managed);

  const drift = { mode: 'drift', measure: 'true' };
  // The agent's disk is measured for a moment, in which the other fleets on this machine can make it slow too.
  await expect
    .poll(async () => (await managed.apply({}, drift)).replace(/\s+/g, ' '), { timeout: 300_000, interval: 10_000 })
    .toMatch(/mini-2 is unfit as a server: disk write latency is \d+ ms.*fleet-role move mini-2 mini-4/);

  const moved = { 'mini-2': 'agent', 'mini-4': 'server' } as const;
  expect(await managed.apply(moved)).toMatch(/exit 0$/);
  await settle(managed);
  expect(await managed.apply(moved, drift)).not.toMatch(/unfit/);
}, 1_200_000);
