import { describe, expect, test } from 'vitest';
import { adopted, MACS } from '../../../docs/samples/samples.js';
import { ENABLED, repositoryWith } from '../../../helpers/repository-session.js';
import { beforeAdoption, loseDatastore } from '../../../model/events.js';
import { quiesce, votersOf, withMachine } from '../../../model/fleet.js';

// SSH uses names such as n1.example.net, and mesh-n1 stands for the InternalIP of that Node. The model's servers exit
// if the certificate lacks the name in their join URL.

const TECHNO_TIM = `[master]\nn1\nn2\nn3\n[node]\nn4\nn5\n[k3s_cluster:children]\nmaster\nnode
[all:vars]\nfleet_role_enabled=True\napiserver_endpoint=vip\n`;
const FIRST_SERVER = `token: made-up\napi_endpoint: "{{ hostvars[groups['server'][0]].ansible_host }}"\n`;

const LAYOUTS = {
  'k3s-ansible': { endpoint: 'n1.example.net', variables: FIRST_SERVER, tlsSans: ['n1.example.net'] },
  'kube-vip': { endpoint: 'vip', inventory: TECHNO_TIM },
  'plain groups': { endpoint: 'mesh-n1' },
};

/** An adopted fleet that its tool has joined through `endpoint`. */
async function fleetWith({ endpoint, inventory = ENABLED, variables = '', hostVariables = '', ...certificate }) {
  const repository = await repositoryWith({
    'hosts.ini': inventory.replace(/^n\d$/gm, `$& ansible_host=$&.example.net ${hostVariables}`),
    'group_vars/all.yml': variables,
  });
  const { session, run, write } = repository;
  const setJoin = (name, join) => {
    const { dialled, joinFile } = session.state.machines[name];
    const patch = { join, dialled: { ...dialled, host: join }, joinFile: joinFile && { ...joinFile, host: join } };
    session.state = withMachine(session.state, name, patch);
  };
  session.state = { ...beforeAdoption(session.state, { servers: ['n1'] }), isOnMesh: true, ...certificate };
  for (const name of ['n2', 'n3', 'n4', 'n5']) setJoin(name, endpoint);
  await run('apply');
  return {
    ...repository,
    setJoin,
    joins: () => Object.values(session.state.machines).map(({ join }) => join),
    voters: () =>
      votersOf(session.state, 0)
        .map(({ host }) => host)
        .sort(),
    loseDatastores(...names) {
      session.state = quiesce(names.reduce(loseDatastore, session.state));
    },
    async move(hosts) {
      await run(`move ${hosts}`);
      session.commit();
    },
    /** Runs a command, and returns its output and its steps. */
    async trace(command, exitCode = 0) {
      const steps = [];
      const inject = ({ action, host }) => void steps.push(`${action} ${host}`);
      return { steps, screen: (await session.run(command, { exitCode, inject })).replace(/\s+/g, ' ') };
    },
    follow(screen) {
      const [, variable, host, value] = /Set (\w+) of (n\d) to (\S+?)\.? /.exec(screen);
      write({ [`host_vars/${host}.yml`]: `${variable}: ${value}\n` });
      session.commit();
    },
  };
}

describe.each(Object.entries(LAYOUTS))('%s', (_, layout) => {
  test('with the URL that 92881695 wrote, the first server is rejoined and moved, and the cluster recovered', async () => {
    const fleet = await fleetWith(layout);
    fleet.setJoin('n1', 'n2.example.net');
    fleet.loseDatastores('n1');
    await fleet.run('rejoin n1');
    expect(fleet.voters()).toEqual(['n1', 'n2', 'n3']);

    await fleet.move('n1 n4');
    await fleet.run('apply');
    expect(fleet.voters()).toEqual(['n2', 'n3', 'n4']);
    // The hosts that have not joined as servers have the URL that the playbook would give them.
    const expected = { 'n1.example.net': 'n2.example.net', 'mesh-n1': 'mesh-n2', vip: 'vip' }[layout.endpoint];
    const { n3, n5 } = fleet.session.state.machines;
    expect([n3.join, n5.join]).toEqual([expected, expected]);

    fleet.loseDatastores('n2', 'n4');
    await fleet.run('recover n3 --confirm k3s_cluster');
    expect(fleet.voters()).toEqual(['n2', 'n3', 'n4']);
    await fleet.run('apply');
    await fleet.run('drift');
  });
});

test('an apply corrects a URL that a release wrote, restarts nothing, and is not asked for by a drift check', async () => {
  const fleet = await fleetWith(LAYOUTS['k3s-ansible']);
  const adoptedJoins = ['mesh-n2', ...Array(4).fill('n1.example.net')];
  expect(fleet.joins()).toEqual(adoptedJoins);
  fleet.setJoin('n1', 'n2.example.net');
  await fleet.run('drift');
  await fleet.run('status');
  expect((await fleet.trace('apply --rollout')).steps).toEqual(['write-join-url n1']);
  expect(fleet.joins()).toEqual(adoptedJoins);
});

test('an apply finishes a rejoin that a release left at two members', async () => {
  const fleet = await fleetWith(LAYOUTS['k3s-ansible']);
  fleet.loseDatastores('n1');
  const beforeStep = (state, { action }) =>
    action === 'start-service' ? withMachine(state, 'n1', { join: 'n2.example.net' }) : state;
  await fleet.session.run('rejoin n1', { exitCode: 1, beforeStep });
  expect(fleet.voters()).toEqual(['n2', 'n3']);
  await fleet.run('apply');
  expect(fleet.voters()).toEqual(['n1', 'n2', 'n3']);
});

test('URLs whose names the certificate has are kept, also in a promotion and a rejoin', async () => {
  const fleet = await fleetWith({ ...LAYOUTS['k3s-ansible'], tlsSans: ['n1.example.net', 'n2.example.net'] });
  fleet.setJoin('n1', 'n2.example.net');
  await fleet.move('n3 n4');
  expect(String((await fleet.trace('apply')).steps)).not.toContain('write-join-url');
  fleet.loseDatastores('n1');
  await fleet.run('rejoin n1');
  expect(fleet.joins()).toEqual(['n2.example.net', ...Array(4).fill('n1.example.net')]);
});

test('a new server leaves an undeclared virtual address that the certificate lacks, and the agents keep it', async () => {
  const fleet = await fleetWith({ endpoint: 'vip', lacksEndpointSan: true });
  const [{ candidates }] = JSON.parse(/^\{.*\}/ms.exec(await fleet.session.run('status --json'))[0]).clusters;
  expect(candidates).toMatchObject([{ verdict: 'pass' }, { verdict: 'pass' }]);
  await fleet.move('n3 n4');
  await fleet.run('apply');
  expect(fleet.joins().slice(2)).toEqual(['vip', 'mesh-n1', 'vip']);
});

describe('a declared name that the certificate lacks', () => {
  const DECLARED = { endpoint: 'n1.example.net', hostVariables: 'github_runner_cluster_node_address=$&.example.net' };

  test('stops a promotion before its drain, and the advice lets it join', async () => {
    const fleet = await fleetWith({ ...LAYOUTS['kube-vip'], lacksEndpointSan: true });
    await fleet.move('n3 n4');
    const { steps, screen } = await fleet.trace('apply', 1);
    expect(steps).toEqual([]);
    expect(screen).toContain("n4 cannot join through https://vip:6443, because the servers' certificate does not have");
    fleet.follow(screen);
    await fleet.run('apply');
    expect(fleet.voters()).toEqual(['n1', 'n2', 'n4']);
  });

  test('stops a rejoin before the member is removed, and the advice lets it join', async () => {
    const fleet = await fleetWith(DECLARED);
    fleet.loseDatastores('n1');
    const { steps, screen } = await fleet.trace('rejoin n1', 1);
    expect(steps).toEqual([]);
    fleet.follow(screen);
    await fleet.run('rejoin n1');
    expect(fleet.voters()).toEqual(['n1', 'n2', 'n3']);
  });

  test('does not stop a recovery', async () => {
    const fleet = await fleetWith(DECLARED);
    fleet.loseDatastores('n1', 'n3');
    await fleet.run('recover n2 --confirm k3s_cluster');
    expect(fleet.voters()).toEqual(['n1', 'n2', 'n3']);
  });

  test('is found before the start if the run has to start its server first', async () => {
    const fleet = await fleetWith(DECLARED);
    fleet.write({
      'hosts.ini': fleet
        .read('hosts.ini')
        .replace(/(n1.*n3[^\n]*\n)\[agent\]\n(n4[^\n]*\n)(n5[^\n]*\n)/s, '$2$1$3[agent]\n'),
    });
    fleet.session.state = { ...fleet.session.state, tlsSans: ['n1.example.net'] };
    fleet.session.commit();
    const { steps, screen } = await fleet.trace('apply', 1);
    expect(screen).toContain('n5 cannot join through https://n4.example.net:6443');
    expect(fleet.session.state.machines.n5.agent, steps.join()).toBe('runs');
  });
});

test("the collection's hosts keep their declared URLs, although their Nodes have other addresses", async () => {
  const session = await adopted(MACS);
  session.state = { ...session.state, isOnMesh: true };
  await session.run('move mini1 mini4');
  session.commit();
  await session.run('apply');
  const joins = Object.values(session.state.machines).map(({ join }) => join);
  expect(joins).toEqual(Array(5).fill(expect.stringMatching(/^mini[234]\b/)));
});
