import { describe, expect, onTestFinished, test } from 'vitest';
import { MAC_INVENTORY } from '../../docs/samples/samples.js';
import { Session } from '../../docs/session.js';
import { VERSION } from '../../model/clients.js';
import { withContainers } from '../../model/containers.js';
import { beforeAdoption, powerOff, reconnect } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { withVersions } from '../../model/maintenance.js';
import { fleetOf } from '../../model/run.js';
import { flat } from './five-hosts.js';

// Which of the tutorial's Macs an apply restarts, and whether the plans say so beforehand.

const minis = (...numbers: number[]) => numbers.map((number) => `mini${number}`);
const declare = (session: Session, name: string, setting: string) =>
  session.edit(`-    ${name}:\n+    ${name}: { github_runner_cluster_${setting} }\n`);

async function macs(variables = ''): Promise<Session> {
  const model = JSON.stringify(fleetOf(['SS', 'SS', 'SS', 'AA', 'AA'])).replace(/"n(\d)"/g, '"mini$1"');
  const roles = { servers: minis(1, 2, 3), agents: minis(4, 5) };
  const state = withContainers(beforeAdoption(withVersions(JSON.parse(model), VERSION), roles), roles.servers);
  const session = await Session.start(MAC_INVENTORY + variables, state);
  onTestFinished(() => session.close());
  return session;
}

async function restartsOf(session: Session, words: string, exitCode = 0) {
  const restarted: string[] = [];
  const beforeStep = (state, { action, host }) => {
    if (action.endsWith('start-service')) restarted.push(host);
    return state;
  };
  return { restarted, screen: flat(await session.run(words, { beforeStep, exitCode })) };
}

/** Plans the working tree offline, commits it and applies it once. Nothing may be left for a second step. */
async function expectOneApply(session: Session, expected: readonly string[]): Promise<void> {
  const json = await session.run('plan --json');
  const [{ steps }] = JSON.parse(json.slice(json.indexOf('{'))).clusters;
  expect(steps.flatMap(({ action, host }) => (action.endsWith('start-service') ? host : []))).toEqual(expected);
  session.commit();
  const { restarted, screen } = await restartsOf(session, 'apply');
  expect(restarted, screen).toEqual(expected);
  expect(json + screen + (await session.run('status'))).not.toContain('--rollout');
}

async function initialised(): Promise<Session> {
  const session = await macs();
  expect(await session.run('init --no-workflow --no-observe')).not.toContain('--rollout');
  await expectOneApply(session, minis(1, 2, 3, 4, 5));
  return session;
}

describe('after init', { timeout: 120_000 }, () => {
  test('a move restarts only the two nodes that change roles, and a new host restarts none', async () => {
    const session = await initialised();
    declare(session, 'mini3', 'node_role: agent');
    await expectOneApply(session, minis(4, 3));
    session.edit('     mini5:\n+    mini6:\n');
    expect(await session.run('plan --json')).not.toMatch(/restart-service|playbook-recreates/);
  });

  test('a move of the first server restarts the others in the same apply', async () => {
    const session = await initialised();
    declare(session, 'mini1', 'node_role: agent');
    await expectOneApply(session, minis(4, 1, 2, 3, 5));
  });

  test('an agent that becomes the first server restarts only once', async () => {
    const session = await initialised();
    declare(session, 'mini1', 'node_role: agent');
    declare(session, 'mini4', 'bootstrap: true');
    expect(flat(await session.run('plan'))).not.toContain('twice');
    await expectOneApply(session, minis(4, 1, 2, 3, 5));
  });

  test('a server that joins before the new first server restarts again for that URL', async () => {
    const session = await initialised();
    for (const name of ['mini1', 'mini2']) declare(session, name, 'node_role: agent');
    declare(session, 'mini5', 'bootstrap: true');
    expect(flat(await session.run('plan'))).toMatch(/k3s restarts twice on .*mini4/);
  });

  test('--rollout none leaves those restarts to the next apply, as a sleeping agent does its own', async () => {
    const session = await initialised();
    declare(session, 'mini1', 'node_role: agent');
    session.commit();
    expect(await restartsOf(session, 'apply --rollout none')).toEqual({
      restarted: minis(4, 1),
      screen: expect.stringContaining('must be recreated'),
    });
    for (const words of ['purge-keys mini1 --confirm github_runner_cluster', 'rejoin mini2'])
      expect((await restartsOf(session, words)).restarted).toEqual([]);
    session.state = powerOff(session.state, 'mini5');
    expect((await restartsOf(session, 'apply')).restarted).toEqual(minis(2, 3));
    session.state = reconnect(session.state, 'mini5');
    expect((await restartsOf(session, 'apply')).restarted).toEqual(minis(5));
  });

  test.each(['--no-rollout', '--rollout false'])('%s restarts no node, whatever the inventory says', async (words) => {
    const session = await macs('    fleet_role_upgrade: true\n    github_runner_cluster_k3s_version: v1.33.7-k3s3\n');
    await session.run('init --no-workflow --no-observe');
    session.commit();
    const { restarted, screen } = await restartsOf(session, `apply ${words}`);
    expect(restarted, screen).toEqual([]);
    expect(screen).not.toMatch(/drained|Upgrade/);
    expect(new Set((await restartsOf(session, 'apply')).restarted)).toEqual(new Set(minis(1, 2, 3, 4, 5)));
  });

  test('--no-rollout says that it has left the upgrade', async () => {
    const session = await macs('    fleet_role_upgrade: true\n    github_runner_cluster_k3s_version: v1.33.6-k3s1\n');
    await session.run('init --no-workflow --no-observe');
    session.commit();
    await session.run('apply');
    session.shell('sed -i.bak s/v1.33.6-k3s1/v1.33.7-k3s3/ inventory.yml; rm inventory.yml.bak');
    session.commit();
    expect((await restartsOf(session, 'apply --no-rollout')).screen).toContain('is left to the next apply');
  });

  test('a failed promotion restarts no other node', async () => {
    const session = await initialised();
    declare(session, 'mini1', 'node_role: agent');
    session.commit();
    session.state = withMachine(session.state, 'mini4', { crashes: 'server' });
    expect((await restartsOf(session, 'apply', 1)).restarted).toEqual(minis(4, 4));
  });

  test('a dead server that stays listed as an agent does not hold up the rollout', async () => {
    const session = await initialised();
    declare(session, 'mini1', 'node_role: agent');
    session.commit();
    session.state = powerOff(session.state, 'mini1');
    expect((await restartsOf(session, 'apply --force-unreachable')).restarted).toEqual(minis(4, 2, 3, 5));
  });

  test('a run that is cancelled in a restart names the cordoned node, and a plain apply continues it', async () => {
    const session = await macs();
    await session.run('init --no-workflow --no-observe');
    session.commit();
    const beforeStep = (state, { action }) => {
      if (action === 'restart-service') process.emit('SIGINT', 'SIGINT');
      return state;
    };
    const screen = flat(await session.run('apply', { beforeStep, exitCode: 1 }));
    expect(screen).toMatch(/ (\d+) steps on .* Cancelled after \d+ of \1 steps\. On mini1, .*the node is cordoned/);
    expect(await session.run('status')).not.toContain('--rollout');
    expect((await restartsOf(session, 'apply')).restarted).toEqual(minis(2, 3, 4, 5));
  });

  test('a move that preflight blocks does not speak of the CA keys that it would leave', async () => {
    const session = await initialised();
    declare(session, 'mini3', 'node_role: agent');
    session.commit();
    const { mini4 } = withVersions(session.state, 'v1.33.6+k3s1').machines;
    session.state = withMachine(withVersions(session.state, 'v1.31.1+k3s1'), 'mini4', mini4);
    const { screen } = await restartsOf(session, 'apply', 1);
    expect(screen).toContain('Nothing was changed');
    expect(screen).not.toContain('CA keys');
  });

  test('one forced apply replaces a dead first server', async () => {
    const session = await initialised();
    session.edit('-    mini1:\n');
    session.commit();
    session.state = powerOff(session.state, 'mini1');
    expect((await restartsOf(session, 'apply --force-unreachable')).restarted).toEqual(minis(4, 2, 3, 5));
  });
});

test('an inventory without the setting restarts no more than the move, and is told once how to get it', async () => {
  const session = await macs(
    '    fleet_role_enabled: true\n    github_runner_cluster_compose_files: [docker-compose.fleet-role.yml]\n',
  );
  expect((await restartsOf(session, 'apply')).restarted).toEqual([]);
  await session.run('apply --rollout all');
  declare(session, 'mini3', 'node_role: agent');
  session.commit();
  expect(await session.run('apply --rollout --dry-run')).not.toContain('playbook-recreates');
  const { restarted, screen } = await restartsOf(session, 'apply');
  expect(restarted).toEqual(minis(4, 3));
  expect(screen.match(/fleet-role init/g)).toHaveLength(1);
  expect(await session.run('init --no-workflow --no-observe')).not.toContain('Adopt the');
  await expectOneApply(session, minis(1, 2, 4));
}, 120_000);

test('init leaves fleet_role_rollout: false alone, and lists the rollout as a step', async () => {
  const screen = await (await macs('    fleet_role_rollout: false\n')).run('init --no-workflow --no-observe');
  expect(screen).toMatch(/fleet-role apply .*--rollout all/);
  expect(screen).not.toMatch(/tls_sans|fleet_role_rollout/);
});

test.each(['tls_sans: [mini1, mini2, mini3, api]', 'voter_eligible: true'])(
  'init sets no SANs next to %s',
  async (line) => {
    const screen = await (await macs(`    github_runner_cluster_${line}\n`)).run('init --no-workflow --no-observe');
    expect(screen).toContain('+fleet_role_rollout: true');
    expect(screen).not.toContain('tls_sans');
  },
);
