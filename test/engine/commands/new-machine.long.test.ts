import { describe, expect, onTestFinished, test } from 'vitest';
import { Session } from '../../docs/session.js';
import { withContainers } from '../../model/containers.js';
import { powerOff, reconnect, stop, wipe } from '../../model/events.js';
import { machineOf, start, UNMANAGED, withMachine } from '../../model/fleet.js';
import { fleetOf } from '../../model/run.js';
import { flat, INVENTORY } from './five-hosts.js';

// One of three servers is down, and the new machine n5 is added to replace it. The agent n4 must be left alone.

const inventory = (variables: string) =>
  INVENTORY.replace('true }', `true, ${variables} }`).replace('        n5:\n', '');

async function degraded(systemd: boolean, dead = 'n1', variables = `fleet_role_rollout: ${!systemd}`) {
  const state = fleetOf(['SS', 'SS', 'SS', 'AA', '-A'], { systemd });
  const session = await Session.start(
    inventory(variables),
    systemd ? state : withContainers(state, ['n1', 'n2', 'n3']),
  );
  onTestFinished(() => session.close());
  await session.run('apply');
  session.state = powerOff(session.state, dead);
  session.edit('         n4:\n+        n5:\n');
  session.commit();
  return session;
}

/** As a playbook leaves the new machine. */
function install(session: Session, join: string): void {
  const container = machineOf(session.state, 'n5').container && { sans: '', url: `https://${join}:6443` };
  const installed = withMachine(session.state, 'n5', { ...UNMANAGED, server: 'absent', join, container });
  session.state = start(installed, 'n5', 'agent');
}

async function apply(session: Session, exitCode = 0) {
  const changes: string[] = [];
  const beforeStep = (state, { action, host }) => {
    if (action.endsWith('start-service') || action === 'write-join-url') changes.push(`${action} ${host}`);
    return state;
  };
  return { changes, screen: flat(await session.run('apply', { beforeStep, exitCode })) };
}

const REPOINTED = ['write-join-url n5', 'restart-service n5'];

describe.for([true, false])('with systemd %s', { timeout: 120_000 }, (systemd) => {
  test.for([
    ['n1', 'n1', REPOINTED],
    ['n1', 'n2', []],
    ['n3', 'n1', []],
  ] as const)('%s is replaced by an agent that was pointed at %s', async ([dead, join, expected]) => {
    const session = await degraded(systemd, dead);
    install(session, join);
    const { changes, screen } = await apply(session);
    expect(changes, screen).toEqual(expected);
    expect(screen).toContain(`The server ${dead} is down. The cluster has no fault tolerance left.`);
    expect(screen).toMatch(new RegExp(`Applied: Add n5 as an agent. Next .*fleet-role move ${dead} n5 --lost`));
    await session.run('status', { exitCode: 1 });
    expect((await apply(session, 1)).changes).toEqual([]);

    await session.run(`move ${dead} n5 --lost`);
    session.commit();
    expect((await apply(session)).screen).toContain('romote n5 to server');
    const servers = ['n1', 'n2', 'n3', 'n5'].filter((name) => name !== dead);
    expect(session.state.clusters[0]?.map(({ host }) => host)).toEqual(servers);
    expect((await apply(session)).changes).toEqual([]);
  });

  test('the move may be merged while the agent still waits for the dead server', async () => {
    const session = await degraded(systemd);
    install(session, 'n1');
    await session.run('move n1 n5 --lost');
    session.commit();
    // A container counts as running while it waits, and a running host without a Node is not promoted.
    if (!systemd) {
      const { screen } = await apply(session, 1);
      expect(screen).toMatch(/Nothing was changed.*"docker stop agent" on n5, then "fleet-role apply"/);
      session.state = stop(session.state, 'n5');
    }
    await apply(session);
    expect(session.state.clusters[0]?.map(({ host }) => host)).toEqual(['n2', 'n3', 'n5']);
  });

  test('if the server only slept, no other node has changed', async () => {
    const session = await degraded(systemd);
    install(session, 'n1');
    await apply(session);
    session.state = reconnect(session.state, 'n1');
    expect((await apply(session)).changes).toEqual(systemd ? ['write-join-url n5'] : REPOINTED);
  });

  test('an edit that also moves another server is refused', async () => {
    const session = await degraded(systemd);
    install(session, 'n2');
    session.edit('-        n3:\n+        n4:\n     agent:\n       hosts:\n-        n4:\n+        n3:\n');
    session.commit();
    expect((await apply(session, 1)).screen).not.toContain('[replace-server]');
  });
});

test('the dead server is not left down if the edit also changes its join URL', async () => {
  const session = await degraded(true, 'n3');
  install(session, 'n2');
  session.edit('-        n1:\n         n2:\n+        n1:\n');
  session.commit();
  expect((await apply(session, 1)).screen).toContain('Refused - [unreachable] n3 does not answer SSH');
});

const K3S_ANSIBLE = `k3s_version: v1.33.6+k3s1, token: secret, api_endpoint: "{{ groups['server'][0] }}"`;

test.for([
  ['n1', K3S_ANSIBLE, '--limit n5 -e api_endpoint=n2'],
  ['n3', K3S_ANSIBLE, 'site.yml with --limit n5.'],
  ['n1', '', 'Set up n5 as an agent that joins https://n2:6443'],
] as const)('with %s down, a bare host gets a run that works (%#)', { timeout: 60_000 }, async ([dead, vars, run]) => {
  const session = await degraded(true, dead, vars);
  session.state = wipe(session.state, 'n5');
  const screen = await session.run('apply --dry-run', { exitCode: 1 });
  // Options must stay on one line.
  expect(run.startsWith('--') ? screen : flat(screen)).toContain(run);
  expect(screen).not.toContain(`move ${dead} n5`);
});
