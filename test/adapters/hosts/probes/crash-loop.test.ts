import { afterEach, describe, expect, test, vi } from 'vitest';
import * as projectModule from '#adapters/hosts/compose/inspect-project.js';
import { compose } from '#adapters/hosts/compose/runtime.js';
import { asFailure } from '#adapters/hosts/remote/command.js';
import { systemd } from '#adapters/hosts/systemd/runtime.js';
import * as waitModule from '#adapters/os/wait.js';
import { known } from '#core/state/observed/known.js';
import { sketchFleet } from '../../../helpers/inventory.js';
import { machineOf, UNITS } from '../systemd/machine.js';

// The watch after a start, under both runtimes. `exits` are the seconds after the start at which k3s exits.

afterEach(() => vi.restoreAllMocks());

function fakeClock(): () => number {
  let seconds = 0;
  vi.spyOn(waitModule, 'realSleep').mockReturnValue(async (milliseconds) => {
    seconds += milliseconds / 1000;
  });
  return () => seconds;
}

/** systemd restarts k3s after five seconds, and counts the restart only then. k3s is ready after `readyAfter`. */
async function underSystemd(step: object, exits: readonly number[], readyAfter = 3) {
  const now = fakeClock();
  const unit = `ActiveState=active\nFragmentPath=${UNITS.agent}\nExecCondition=fleet-role-is.sh`;
  const machine = await machineOf(4, 'agent', { files: { writable: 'yes', 'unit k3s-agent.service': unit } });
  const { run } = machine.connection;
  vi.spyOn(machine.connection, 'run').mockImplementation(async (script, ...rest) => {
    if (script.includes('journalctl')) return { kind: 'done', stdout: 'level=fatal msg="no space left"\n' };
    if (!script.includes('show -p ActiveState')) return run(script, ...rest);
    const starts = [0, ...exits.map((at) => at + 5)].filter((at) => at <= now());
    const isDown = exits.some((at) => at <= now() && now() < at + 5);
    const running =
      now() >= Math.max(...starts) + readyAfter ? 'active\nSubState=running' : 'activating\nSubState=start';
    const state = isDown ? 'activating\nSubState=auto-restart' : running;
    return { kind: 'done', stdout: `ActiveState=${state}\nResult=success\nNRestarts=${starts.length - 1}\n` };
  });
  const result = await systemd.executeStep(machine, step, { roleFile: 'agent' }, null).catch(asFailure);
  return { ...result, seconds: now() };
}

/** Docker counts a restart as soon as it has scheduled it. */
async function underCompose(step: object, exits: readonly number[]) {
  const now = fakeClock();
  vi.spyOn(projectModule, 'inspectProject').mockResolvedValue({
    dockerError: null,
    composeError: null,
    env: [],
    files: new Map(),
    hostFiles: new Map(),
    roleDirectory: { volume: null, hostPaths: [], obstacle: null },
    otherServices: [],
    definitions: { server: { service: 'k3s', words: [], profiles: [] }, agent: { service: 'k3s-agent', profiles: [] } },
    containers: { server: null, agent: null },
  });
  const run = async (script: string) => {
    if (!/RestartCount.*'c1'$/.test(script)) return { kind: 'done', stdout: 'started c1\n' };
    const count = exits.filter((at) => at <= now()).length;
    return { kind: 'done', stdout: `${exits.includes(now()) ? 'restarting' : 'running'} ${count}\n` };
  };
  const [host] = sketchFleet('commit', { hosts: { n1: {} } }).clusters[0].hosts;
  const result = await compose.executeStep({ connection: { run }, host }, step, { services: known({}) }, null);
  return { ...result, seconds: now() };
}

const CRASHING = { ok: false, reason: expect.stringContaining('keeps exiting after its start') };

describe.each(['start-service', 'restart-service'])('%s', (action) => {
  const step = { action, role: 'agent' };

  test.each([
    { exits: [], result: { ok: true, seconds: 6 } },
    { exits: [0], result: { ok: true, seconds: 15 } },
    { exits: [2], result: { ok: true, seconds: 17 } },
    { exits: [5], result: { ok: true, seconds: 20 } },
    { exits: [0, 5, 10], result: { ...CRASHING, seconds: 5 } },
    { exits: [5, 15, 25], result: { ...CRASHING, seconds: 15 } },
  ])('under systemd, with exits at $exits: $result', async ({ exits, result }) => {
    expect(await underSystemd(step, exits)).toEqual(result);
  });

  test.each([
    { exits: [], result: { ok: true, seconds: 20 } },
    { exits: [19], result: { ok: true, seconds: 40 } },
    { exits: [15, 35], result: { ...CRASHING, seconds: 35 } },
  ])('under systemd, while k3s is still joining, with exits at $exits: $result', async ({ exits, result }) => {
    expect(await underSystemd(step, exits, 100)).toEqual(result);
  });

  test.each([
    { exits: [], result: { ok: true, seconds: 4 } },
    { exits: [0], result: { ok: true, seconds: 9 } },
    { exits: [4], result: { ok: true, seconds: 12 } },
    { exits: [0, 0.2, 0.6], result: { ...CRASHING, seconds: 1 } },
    { exits: [4, 8, 12], result: { ...CRASHING, seconds: 8 } },
  ])('under Compose, with exits at $exits: $result', async ({ exits, result }) => {
    expect(await underCompose(step, exits)).toEqual(result);
  });
});

test('under Compose, a server may exit until etcd has quorum, except in an upgrade', async () => {
  const step = { action: 'restart-service', role: 'server' };
  expect(await underCompose(step, [1, 2])).toEqual({ ok: true, seconds: 0 });
  expect(await underCompose({ ...step, version: 'v1.34.1+k3s1' }, [1, 2])).toMatchObject(CRASHING);
});

test('under systemd, the error of a failed start quotes the log', async () => {
  const { reason } = await underSystemd({ action: 'start-service', role: 'agent' }, [0, 5, 10]);
  expect(reason).toBe('k3s-agent.service keeps exiting after its start. It logged: `level=fatal msg="no space left"`.');
});
