import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { loginFailure } from '#adapters/hosts/ssh/failures.js';
import { Session } from '../../docs/session.js';
import { validStatus } from '../../helpers/status-schema.js';
import { VERSION } from '../../model/clients.js';
import { crashLoop, loseDatastore, powerOff, reconnect, restart, stop, stopEngine } from '../../model/events.js';
import { machineOf, quiesce, type State, votersOf, withMachine, withNode } from '../../model/fleet.js';
import { withVersions } from '../../model/maintenance.js';
import { fleetOf } from '../../model/run.js';
import { adopted, flat, MOVE } from './five-hosts.js';

async function withTakenOut(hosts: readonly string[], systemd = true): Promise<Session> {
  const session = await adopted(systemd);
  session.state = withVersions(session.state, VERSION);
  for (const host of hosts) await session.run(`drain ${host}`);
  return session;
}

const cordoned = ({ state }: Session) => Object.keys(state.nodes).filter((name) => state.nodes[name].cordoned);
const voters = ({ state }: Session) =>
  votersOf(state, 0)
    .map(({ host }) => host)
    .sort();
const refused = async (session: Session, words: string, hooks = {}) =>
  flat(await session.run(words, { exitCode: 1, ...hooks }));
const commit = (session: Session, diff: string) => {
  session.edit(diff);
  session.commit();
};

test.for([true, false])(
  'a server stays out through a power cycle until its uncordon (systemd: %s)',
  async (systemd) => {
    const session = await withTakenOut([], systemd);
    expect(await session.run('drain n1 --dry-run')).toContain('While n1 is off, kubeconfigs');
    expect(cordoned(session)).toEqual([]);
    expect(await session.run('drain n1')).toMatch(/no fault tolerance left.\n.*"fleet-role uncordon n1".$/);

    session.state = powerOff(session.state, 'n1');
    const whileOff = session.state.machines;
    for (const command of ['status', 'drift', 'apply']) {
      const screen = await refused(session, command);
      expect(screen).toMatch(/n1 was taken out 3 hours ago.*fleet-role uncordon n1/);
      expect(screen).not.toMatch(/move|replace|lost/);
    }
    expect(await refused(session, 'uncordon n1')).toContain('n1 does not answer SSH');
    expect(await refused(session, 'drain n1')).toContain('n1 stays taken out');
    expect(session.state.machines).toEqual(whileOff);

    session.state = reconnect(session.state, 'n1');
    for (const command of ['apply --rollout all', 'drift']) expect(await session.run(command)).toContain('3 hours ago');
    const { hosts } = validStatus(/^\{.*\}/ms.exec(await session.run('status --json'))[0]).clusters[0];
    expect(hosts.flatMap(({ takenOutSince }) => takenOutSince ?? [])).toEqual(['2026-03-01T09:00:00.000Z']);
    expect(cordoned(session)).toEqual(['n1']);
    expect(await session.run('uncordon n1')).toMatch(/Done: n1 is back in service.$/);
    expect(cordoned(session)).toEqual([]);
    expect(await session.run('uncordon n1')).toContain('Nothing to do');
  },
);

describe('while a server is taken out', () => {
  test('its stopped Docker engine is put down to that, although its datastore cannot be seen', async () => {
    const session = await withTakenOut(['n1'], false);
    session.state = stopEngine(session.state, 'n1');
    for (const command of ['status', 'drift', 'apply']) {
      const screen = await refused(session, command);
      expect(screen).toMatch(/n1 was taken out 3 hours ago.*fleet-role uncordon n1/);
      expect(screen).not.toMatch(/move|replace|lost/);
    }
  });

  test('no second server stops, whatever is ignored, but an agent may be taken out', async () => {
    const session = await withTakenOut(['n2']);
    for (const command of ['drain n3', 'restart n3']) {
      const screen = await refused(session, `${command} --ignore-preflight cordoned-server,api-outage`);
      expect(screen).toContain('cannot spare the server n3');
      expect(screen.match(/uncordon n2/g)).toHaveLength(1);
    }
    session.state = powerOff(session.state, 'n2');
    await session.run('drain n4');
    expect(cordoned(session)).toEqual(['n2', 'n4']);
  });

  test('the move of another server waits, and does not begin', async () => {
    const session = await withTakenOut(['n2']);
    commit(session, MOVE);
    expect(await refused(session, 'apply')).toContain('fleet-role uncordon n2');
    expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
    await session.run('uncordon n2');
    await session.run('apply');
    expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
  });

  test.for(['move n3 n4', 'move n3 n4 --lost'])('"%s" replaces it, and it stays out', async (move) => {
    const session = await withTakenOut(['n3']);
    if (move.endsWith('--lost')) session.state = powerOff(session.state, 'n3');
    await session.run(move);
    session.commit();
    await session.run('apply');
    session.state = reconnect(session.state, 'n3');
    await session.run('apply');
    expect([voters(session), cordoned(session)]).toEqual([['n1', 'n2', 'n4'], ['n3']]);
    await session.run('uncordon n3');
    expect(cordoned(session)).toEqual([]);
  });

  test('it leaves etcd first when the cluster shrinks', async () => {
    const session = await withTakenOut(['n3']);
    commit(session, '-        n2:\n-        n3:\n     agent:\n       hosts:\n+        n2:\n+        n3:\n');
    expect((await session.run('apply')).match(/n\d(?= left etcd)/g)).toEqual(['n3', 'n2']);
  });

  test('a broken server may still rejoin', async () => {
    const session = await withTakenOut(['n2']);
    session.state = loseDatastore(session.state, 'n3');
    await session.run('rejoin n3');
    expect([voters(session), cordoned(session)]).toEqual([['n1', 'n2', 'n3'], ['n2']]);
  });
});

describe('while an agent is taken out', () => {
  test('a move leaves it stopped, and its uncordon catches up', async () => {
    const session = await withTakenOut(['n5']);
    session.state = stop(session.state, 'n5');
    await session.run('move n1 n4');
    session.commit();
    await session.run('apply');
    expect(machineOf(session.state, 'n5')).toMatchObject({ agent: 'off', join: 'n1' });
    await session.run('uncordon n5');
    expect(machineOf(session.state, 'n5')).toMatchObject({ agent: 'runs', join: 'n2' });
    expect(await session.run('drift')).toContain('Nothing to do');
  });

  test('a rollout skips it, and its uncordon asks for one', async () => {
    const session = await withTakenOut(['n4'], false);
    session.state = withMachine(session.state, 'n4', { guarded: false });
    await session.run('apply --rollout all');
    expect(machineOf(session.state, 'n4').k3s.starts).toBe(0);
    expect(flat(await session.run('uncordon n4'))).toContain('fleet-role apply --rollout all');
  });

  test("another node's uncordon does not wait for the pods that need it", async () => {
    const session = await withTakenOut(['n4', 'n5']);
    const waits = [];
    const inject = (step) => void (step.action === 'await-workloads' && waits.push(step.isOtherTakenOut));
    for (const host of ['n4', 'n5']) await session.run(`uncordon ${host}`, { inject });
    expect(waits).toEqual([true, undefined]);
  });

  test('it is not promoted', async () => {
    const session = await withTakenOut(['n4']);
    commit(session, MOVE);
    expect(await refused(session, 'apply')).toContain('fleet-role uncordon n4');
    expect(await refused(session, 'uncordon n4')).toContain('run: fleet-role apply');
    await session.run('apply');
    expect([voters(session), cordoned(session)]).toEqual([['n1', 'n2', 'n4'], []]);
  });

  test('a restart leaves it for later', async () => {
    const session = await withTakenOut(['n4']);
    const starts = () => Object.values(session.state.machines).map(({ k3s }) => k3s.starts);
    expect(await refused(session, 'restart n4')).toMatch(/\[taken-out] The node must be in service first/);
    expect(await refused(session, 'restart')).toContain('Run "fleet-role uncordon n4". Then run "fleet-role restart"');
    expect(starts()).toEqual([1, 1, 1, 0, 1]);
    await session.run('uncordon n4');
    await session.run('restart');
    expect(starts()).toEqual([1, 1, 1, 1, 1]);
  });

  test('its stopped Docker engine fails only the uncordon', async () => {
    const session = await withTakenOut(['n4'], false);
    session.state = stopEngine(session.state, 'n4');
    for (const command of ['apply', 'drift', 'status'])
      expect(flat(await session.run(command))).toContain('ago, and its Docker engine is stopped');
    expect(await refused(session, 'uncordon n4')).toContain('Start Docker there');
    expect(session.state.nodes.n4.takenOut).toBeDefined();
  });

  test('a disk that FileVault has locked after the reboot is named', async () => {
    const session = await withTakenOut(['n4'], false);
    const locked = loginFailure('This system is locked\nPermission denied (password).', true);
    const distort = (observed) => ({ ...observed, hosts: new Map(observed.hosts).set('n4', locked) });
    expect(flat(await session.run('status', { distort, exitCode: 'any' }))).toMatch(/taken out .* FileVault/);
  });

  test('the apply that turns fleet-role off advises kubectl', async () => {
    const session = await withTakenOut(['n4']);
    commit(session, '-  vars: { fleet_role_enabled: true }\n+  vars: { fleet_role_enabled: false }\n');
    expect(await session.run('apply')).toContain('kubectl uncordon n4');
  });
});

describe('drain', () => {
  test.for([
    ['drain', []],
    ['await-workloads', ['n2']],
  ])('does not clear a server if another dies during the step %s', async ([action, left]) => {
    const session = await withTakenOut([]);
    const beforeStep = (state, step) => (step.action === action ? powerOff(state, 'n3') : state);
    expect(await refused(session, 'drain n2', { beforeStep })).toContain('n2 is not ready to be turned off');
    expect(cordoned(session)).toEqual(left);
  });

  test('that ends early returns the node, and says that it must stay on', async () => {
    const session = await withTakenOut([]);
    expect(await refused(session, 'drain n2', { failing: 'take-out' })).toMatch(
      /Drained n2.*n2 is not ready to be turned off/,
    );
    expect(cordoned(session)).toEqual([]);
  });

  test('warns about the host that runs Headscale', async () => {
    const session = await withTakenOut([], false);
    const distort = (observed) => {
      observed.hosts.get('n1').hostsHeadscale = true;
      return observed;
    };
    expect(await session.run('drain n1 --dry-run', { distort })).toContain('n1 runs Headscale');
    expect(await session.run('drain n2 --dry-run', { distort })).not.toContain('Headscale');
  });

  test('leaves out the advice on other hosts', async () => {
    const session = await withTakenOut([], false);
    session.state = withMachine(session.state, 'n5', { lacksServices: true });
    expect(await session.run('drain n4')).not.toContain('missing-services');
    expect(await session.run('drain n5')).toContain('missing-services');
  });

  test('takes out broken agents, and says that their jobs were not awaited', async () => {
    const session = await withTakenOut([]);
    session.state = stop(stop(session.state, 'n4'), 'n5');
    expect(flat(await session.run('drain n4'))).toMatch(/Done: .* It is not drained/);
    expect(cordoned(session)).toEqual(['n4']);
  });

  test('needs consent to the outage of an only server', async () => {
    const inventory =
      'k3s_cluster:\n  vars: { fleet_role_enabled: true }\n  children:\n    server: { hosts: { n1: } }\n    agent: { hosts: { n2: } }\n';
    const session = await Session.start(inventory, fleetOf(['SS', 'AA'], { systemd: true }));
    onTestFinished(() => session.close());
    await session.run('apply');
    expect(await refused(session, 'drain n1')).toContain('--ignore-preflight api-outage');
    expect(await session.run('drain n1 --ignore-preflight api-outage')).toContain(
      'While n1 is off, the API is unavailable.',
    );
  });

  test('and uncordon leave the open turn of a restart to that command', async () => {
    const session = await withTakenOut([]);
    await refused(session, 'restart n4', { failing: 'await-ready' });
    for (const command of ['drain n5', 'uncordon n4'])
      expect(await refused(session, command)).toMatch(/Refused.*maintenance-pending/);
    expect(cordoned(session)).toEqual(['n4']);
  });
});

describe('uncordon', () => {
  test('waits for a machine that is still booting', async () => {
    const session = await withTakenOut(['n2']);
    session.state = powerOff(session.state, 'n2');
    let waits = 0;
    const onWait = (state: State) => (++waits === 10 ? quiesce(reconnect(state, 'n2')) : state);
    expect(await session.run('uncordon n2', { onWait })).toContain('Done: n2 is back in service.');
  });

  test('gives up on a machine that stays off, and a dry run does not wait', async () => {
    const session = await withTakenOut(['n2']);
    session.state = powerOff(session.state, 'n2');
    const onWait = vi.fn((state: State) => state);
    await refused(session, 'uncordon n2 --dry-run', { onWait });
    expect(onWait).not.toHaveBeenCalled();
    expect(await refused(session, 'uncordon n2', { onWait })).toContain('n2 does not answer SSH');
    expect(onWait).toHaveBeenCalledTimes(60);
  });

  test('starts a server that an apply has left stopped', async () => {
    const session = await withTakenOut(['n2']);
    session.state = stop(session.state, 'n2');
    await refused(session, 'apply');
    expect(machineOf(session.state, 'n2').server).toBe('off');
    expect(await session.run('uncordon n2')).toContain('k3s starts on n2.');
    expect(cordoned(session)).toEqual([]);
  });

  test('leads a server with an empty disk to its rejoin', async () => {
    const session = await withTakenOut(['n2']);
    session.state = loseDatastore(session.state, 'n2');
    for (const command of ['status', 'uncordon n2'])
      expect(await refused(session, command)).toContain('fleet-role rejoin n2');
    expect(cordoned(session)).toEqual(['n2']);
    await session.run('rejoin n2');
    expect(cordoned(session)).toEqual([]);
  });

  test('does not wait for a server that keeps exiting', async () => {
    const session = await withTakenOut(['n2']);
    session.state = crashLoop(session.state, 'n2', 'server');
    expect(await refused(session, 'uncordon n2')).toMatch(/Refused - \[unhealthy-voter] k3s keeps exiting on n2/);
    expect(cordoned(session)).toEqual(['n2']);
  });

  test('accepts another k3s release only if it is declared', async () => {
    const session = await withTakenOut(['n2']);
    const k3s = { ...machineOf(session.state, 'n2').k3s, installed: 'v1.33.7+k3s1' };
    session.state = restart(withMachine(session.state, 'n2', { k3s }), 'n2', 'server');
    expect(await refused(session, 'uncordon n2')).toContain(`from ${VERSION} to v1.33.7+k3s1`);
    commit(session, '-        n2:\n+        n2: { k3s_version: v1.33.7+k3s1 }\n');
    await session.run('uncordon n2');
    expect(cordoned(session)).toEqual([]);
  });

  test('fails until the workloads have recovered', async () => {
    const session = await withTakenOut(['n4']);
    session.state = withNode(session.state, 'n4', { workloads: 'broken', hasBaseline: true });
    for (const _ of [1, 2]) expect(await refused(session, 'uncordon n4')).toContain('the workloads are not ready');
    await session.run('uncordon n4 --ignore-preflight workloads');
  });

  test("leaves another client's cordon", async () => {
    const session = await withTakenOut([]);
    session.state = withNode(session.state, 'n4', { cordoned: true, isCordonForeign: true });
    expect(await refused(session, 'uncordon n4')).toMatch(/\[foreign-cordon] .* "kubectl uncordon n4"/);
    await session.run('drain n4');
    expect(await session.run('uncordon n4')).toMatch(/n4 keeps a cordon .*"kubectl uncordon n4".$/s);
  });

  test('is not needed after kubectl uncordon', async () => {
    const session = await withTakenOut(['n2']);
    session.state = withNode(session.state, 'n2', { cordoned: false });
    expect(await session.run('status')).not.toContain('taken');
    await session.run('apply');
    expect(session.state.nodes.n2).toMatchObject({ takenOut: undefined, beforeRestart: undefined });
  });
});
