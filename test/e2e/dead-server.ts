import { expect } from 'vitest';
import type { ActionResult } from '../helpers/action.js';
import { type ActionEvent, plainEvent, pullRequestEvent, pushEvent, scheduleEvent } from '../helpers/events.js';
import { unwrapped } from '../helpers/workstation.js';
import type { Fleet } from '../test-fleet/fleet.js';
import { file } from '../test-fleet/tools/tool.js';
import { expectToIdle } from './host-state.js';
import { expectInService } from './in-service.js';
import { inMacTerminal } from './mac-login.js';
import { describeRun, expectResult, stepsOf } from './scenario.js';

/** An operator's repository and its workflow. */
export interface Operator {
  readonly fleet: Fleet;
  run(event: ActionEvent, inputs?: Record<string, string>): Promise<ActionResult>;
  tip(): Promise<string>;
  /** Runs the CLI in the working tree, and puts its edit on the fleet branch. */
  edit(args: readonly string[]): Promise<void>;
}

/** How a server dies and is repaired. */
export interface Death {
  strike(fleet: Fleet, name: string): Promise<unknown>;
  repair(fleet: Fleet, name: string): Promise<unknown>;
  /** What the nightly check has to name. */
  readonly cause: string;
  /** What the report of the replacement has to say about the dead host. */
  readonly caveat?: RegExp;
  /** Asserts what keeps k3s from starting on the repaired host before the next apply. */
  expectHeld?(fleet: Fleet, name: string): Promise<void>;
}

export const POWER_LOSS: Death = {
  strike: (fleet, name) => fleet.machine(name).kill(),
  repair: (fleet, name) => fleet.machine(name).start(),
  cause: 'does not answer SSH',
};

/** After a disk error, the kernel remounts the file system. etcd exits at its next write, and k3s cannot start again. */
export const READ_ONLY_DISK: Death = {
  strike: (fleet, name) =>
    fleet.machine(name).run(`set -e
for path in /etc /var/lib/rancher/k3s; do mount --rbind $path $path; mount -o remount,bind,ro $path; done
systemctl restart --no-block k3s`),
  async repair(fleet, name) {
    await fleet.machine(name).kill();
    await fleet.machine(name).start();
  },
  cause: 'has turned read-only',
};

const DOCKER_FAULT = '/etc/systemd/system/docker.service.d/fault.conf';

export const BROKEN_DOCKER: Death = {
  async strike(fleet, name) {
    await inMacTerminal(fleet, name, 'colima stop');
    await fleet.machine(name).put({ [DOCKER_FAULT]: file('[Service]\nExecStartPre=/bin/false\nRestart=no\n') });
    await fleet.machine(name).run('systemctl daemon-reload && ! systemctl start docker');
  },
  async repair(fleet, name) {
    await fleet.machine(name).run(`rm ${DOCKER_FAULT} && systemctl daemon-reload`);
    await inMacTerminal(fleet, name, 'colima start');
  },
  cause: 'The Docker engine on',
  // The role directory is a volume, which cannot be written without the engine.
  caveat: /(not|cannot) (be )?fence/,
  expectHeld: (fleet, name) => expectToIdle(fleet.machine(name), 'server', 'etcd tombstone'),
};

/** Lets a server die, and does only what the nightly check prints. `witness` is a server that stays. */
export async function replaceDeadServer(operator: Operator, dead: string, witness: string, death: Death) {
  const { fleet, run, tip, edit } = operator;
  const host = fleet.calls(dead);
  const survivors = ((await fleet.voters(witness)) ?? []).filter((name) => name !== dead);
  await death.strike(fleet, dead);
  await fleet.until(`${dead} is NotReady`, async () => {
    const ready = await fleet.ready(witness);
    return survivors.every((name) => ready.includes(name)) && !ready.includes(dead);
  });
  // The nightly check comes hours after the failure.
  const lastTransitionTime = new Date(Date.now() - 9.5 * 3_600_000).toISOString();
  const patch = JSON.stringify({ status: { conditions: [{ type: 'Ready', lastTransitionTime }] } });
  const backdate = `patch node ${dead} --subresource=status --patch '${patch}'`;
  await fleet.until('the failure is backdated', async () => (await fleet.kubectl(backdate, witness)) !== null);
  const baseSha = await tip();
  const drift = await run(scheduleEvent(baseSha));
  expect(drift.exitCode, describeRun(drift)).toBe(1);
  expect.soft(unwrapped(drift.log)).toContain(`The server ${host} has been down for 9 hours.`);
  expect.soft(unwrapped(drift.log)).toContain(death.cause);
  const [, command = '', promoted] = /fleet-role (move \S+ (\S+) --lost)/.exec(unwrapped(drift.log)) ?? [];
  expect(command, describeRun(drift)).toContain(`move ${host} `);
  const replacement = fleet.machineCalled(promoted);

  await edit(command.split(' '));
  const headSha = await tip();
  const planned = await run(pullRequestEvent({ baseSha, headSha }));
  expectResult(planned, 'planned');
  const applied = await run(pushEvent({ before: baseSha, after: headSha }));
  expectResult(applied, 'applied');
  const outline = (result: ActionResult) =>
    stepsOf(result).filter((step) => /^(drain|remove-member|await-voter)/.test(step));
  expect.soft(outline(applied)).toEqual(outline(planned));
  expect.soft(outline(applied).slice(0, 2)).toEqual([`drain ${promoted}`, `remove-member ${host}`]);
  expect.soft(stepsOf(applied).some((step) => step.startsWith(`write-role ${host}`))).toBe(false);
  if (death.caveat) expect.soft(unwrapped(applied.log)).toMatch(death.caveat);
  for (const name of [...survivors, replacement])
    expect(await fleet.voters(name)).toEqual([...survivors, replacement].sort());
  expectResult(await run(scheduleEvent(headSha)), 'unchanged');
}

export async function returnDeadServer({ fleet, run, tip }: Operator, dead: string, witness: string, death: Death) {
  const voters = await fleet.voters(witness);
  const machine = fleet.machine(dead);
  await death.repair(fleet, dead);
  const isUp = 'systemctl is-active ssh && { ! systemctl is-enabled docker || systemctl is-active docker; }';
  await fleet.until(`${dead} has booted`, async () => (await machine.try(isUp)).code === 0);
  await death.expectHeld?.(fleet, dead);
  expect(await fleet.voters(witness)).toEqual(voters);
  const applied = await run(plainEvent('workflow_dispatch', await tip()), { mode: 'apply' });
  expectResult(applied, 'applied');
  await expectInService(fleet, dead, witness);
  expect(await fleet.voters(witness)).toEqual(voters);
  expect(await fleet.kubectl(`get node ${dead} --show-labels`, witness)).not.toContain('node-role.kubernetes.io/etcd');
  expectResult(await run(scheduleEvent(await tip())), 'unchanged');
  return applied;
}
