import { expect } from 'vitest';
import { loseDatastore, powerOff, reconnect, wipe } from '../../model/events.js';
import { minis, testPage, testSpecialCase, testTask } from './operator.js';

testPage('docs/trouble/repair-server.md', async (operator) => {
  await operator.adopt();
  operator.happen(loseDatastore, 'mini2');
  expect(await operator.run('status', { fails: true })).toContain('needs-rejoin');
  operator.show('rejoin', await operator.run('rejoin mini2'), ['✔ Observed', 'Applied']);
  await operator.expectRoles([1, 2, 3], [4, 5]);

  operator.happen(powerOff, 'mini2');
  const dead = await operator.run('status', { fails: true });
  expect(dead).toMatch(/move mini2 mini4 --lost|mini4\W+ replaces \W+mini2/);
  operator.show('dead', dead, ['Message codes']);
  await operator.run('move mini2 mini4 --lost');
  operator.show('replace', await operator.commitAndApply(), ['✔ Observed', 'Applied']);
  await operator.expectRoles([1, 3, 4], [5]);

  operator.emptyLostHosts();
  operator.declare('deleted', 'mini2');
  await operator.commitAndApply();
  await operator.run('apply --force-unreachable');
  expect(operator.session.state.nodes).not.toHaveProperty('mini2');
  expect(await operator.run('apply')).not.toContain('mini2');
});

testTask('the first server is reinstalled', async (operator) => {
  await operator.adopt();
  operator.wipe('mini1');
  if (operator.isOnMacs) {
    await operator.run('move mini1 mini4');
    await operator.commit();
    operator.install('mini1', { servers: minis(2, 3, 4), agents: minis(1, 5) });
    await operator.apply();
    await operator.expectRoles([2, 3, 4], [1, 5]);
  } else {
    expect(await operator.run('rejoin mini1', { fails: true })).toContain('[not-provisioned]');
    operator.install('mini1', { servers: minis(1, 2, 3), agents: minis(4, 5) });
    await operator.run('rejoin mini1');
    await operator.expectRoles([1, 2, 3], [4, 5]);
  }
});

testSpecialCase('two of five servers are rejoined', async (operator) => {
  await operator.adopt({ servers: 5 });
  for (const name of minis(2, 3)) operator.happen(loseDatastore, name);
  await operator.run('rejoin mini2', { fails: true });
  await operator.run('rejoin mini3');
  await operator.run('apply');
  await operator.expectRoles([1, 2, 3, 4, 5], []);
});

testSpecialCase('a new agent that the playbook pointed at the dead server replaces it', async (operator) => {
  await operator.adopt();
  operator.happen(powerOff, 'mini1');
  operator.addMachine('mini6');
  operator.declare('agent', 'mini6');
  await operator.commit();
  expect(await operator.run('apply --dry-run', { fails: true })).toContain('[not-provisioned]');
  operator.install('mini6', { servers: minis(1, 2, 3), agents: minis(4, 5, 6) });
  await operator.apply();
  await operator.run('move mini1 mini6 --lost');
  await operator.commitAndApply();
  await operator.expectRoles([2, 3, 6], [4, 5]);
});

testSpecialCase('--lost can follow a refused swap, and the repaired machine becomes an agent', async (operator) => {
  await operator.adopt();
  operator.happen(powerOff, 'mini2');
  await operator.run('move mini2 mini4');
  expect(await operator.commitAndApply({ fails: true })).toContain('[unreachable]');
  await operator.run('move mini2 mini4 --lost');
  await operator.commitAndApply();
  operator.happen(reconnect, 'mini2');
  await operator.run('apply');
  operator.emptyLostHosts();
  await operator.commitAndApply();
  await operator.expectRoles([1, 3, 4], [2, 5]);
});

for (const hosts of [3, 5])
  testTask(
    `a wiped Mac returns as an agent if all ${hosts} hosts are servers`,
    async (operator) => {
      const [servers, agents] =
        hosts === 5
          ? [
              [2, 3, 4],
              [1, 5],
            ]
          : [[2], [1, 3]];
      await operator.adopt({ servers: hosts, hosts });
      operator.happen(wipe, 'mini1');
      operator.declare('agent', ...minis(...agents));
      operator.allowServers(servers.length);
      await operator.commit();
      operator.install('mini1', { servers: minis(...servers), agents: minis(...agents) });
      await operator.apply();
      await operator.expectRoles(servers, agents);
    },
    ['on Macs'],
  );
