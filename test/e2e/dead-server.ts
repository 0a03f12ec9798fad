import { expect } from 'vitest';
import type { ActionResult } from '../helpers/action.js';
import { type ActionEvent, plainEvent, pullRequestEvent, pushEvent, scheduleEvent } from '../helpers/events.js';
import { unwrapped } from '../helpers/workstation.js';
import type { Fleet } from '../test-fleet/fleet.js';
import { expectInService } from './in-service.js';
import { describeRun, expectResult, stepsOf } from './scenario.js';

/** An operator's repository and its workflow. */
export interface Operator {
  readonly fleet: Fleet;
  run(event: ActionEvent, inputs?: Record<string, string>): Promise<ActionResult>;
  tip(): Promise<string>;
  /** Runs the CLI in the working tree, and puts its edit on the fleet branch. */
  edit(args: readonly string[]): Promise<void>;
}

/** Powers a server off, and does only what the nightly check prints. `witness` is a server that stays. */
export async function replaceDeadServer({ fleet, run, tip, edit }: Operator, dead: string, witness: string) {
  const survivors = (await fleet.voters(witness)).filter((name) => name !== dead);
  await fleet.machine(dead).kill();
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
  expect.soft(unwrapped(drift.log)).toContain(`The server ${dead} has been down for 9 hours.`);
  const [, command = '', replacement] = /fleet-role (move \S+ (\S+) --lost)/.exec(unwrapped(drift.log)) ?? [];
  expect(command, describeRun(drift)).toContain(dead);

  await edit(command.split(' '));
  const headSha = await tip();
  const planned = await run(pullRequestEvent({ baseSha, headSha }));
  expectResult(planned, 'planned');
  const applied = await run(pushEvent({ before: baseSha, after: headSha }));
  expectResult(applied, 'applied');
  const outline = (result: ActionResult) =>
    stepsOf(result).filter((step) => /^(drain|remove-member|await-voter)/.test(step));
  expect.soft(outline(applied)).toEqual(outline(planned));
  for (const name of [...survivors, replacement])
    expect(await fleet.voters(name)).toEqual([...survivors, replacement].sort());
  expectResult(await run(scheduleEvent(headSha)), 'unchanged');
}

export async function returnDeadServer({ fleet, run, tip }: Operator, dead: string, witness: string) {
  const voters = await fleet.voters(witness);
  const machine = fleet.machine(dead);
  await machine.start();
  const isUp = 'systemctl is-active ssh && { ! systemctl is-enabled docker || systemctl is-active docker; }';
  await fleet.until(`${dead} has booted`, async () => (await machine.try(isUp)).code === 0);
  const applied = await run(plainEvent('workflow_dispatch', await tip()), { mode: 'apply' });
  expectResult(applied, 'applied');
  await expectInService(fleet, dead, witness);
  expect(await fleet.voters(witness)).toEqual(voters);
  expect(await fleet.kubectl(`get node ${dead} --show-labels`, witness)).not.toContain('node-role.kubernetes.io/etcd');
  expectResult(await run(scheduleEvent(await tip())), 'unchanged');
  return applied;
}
