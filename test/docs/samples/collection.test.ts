import { expect } from 'vitest';
import { crashLoop, powerOff, putBack } from '../../model/events.js';
import { machineOf, type State, withMachine } from '../../model/fleet.js';
import { withVersions } from '../../model/maintenance.js';
import { blocks, read } from '../markdown.js';
import { minis, type Operator, testTask } from './operator.js';

const IN_CLUSTER = '    github_runner_cluster_mesh: headscale_in_cluster\n';
const ON_MACS = ['on Macs', 'on Macs from GitHub'] as const;
const [OLD, NEW] = ['v1.34.2+k3s1', 'v1.34.7+k3s1'];
const PLAYBOOK = /exadev\.github\\?_runner\.recover\\?_in\\?_cluster\\?_mesh/;
const COMMANDS = blocks('sh', read('docs/reference/collection.md')).find((text) => PLAYBOOK.test(text));

/** A hook that lists the hosts on which a run stops or restarts k3s. */
function watchInterruptions() {
  const hosts = new Set<string>();
  const beforeStep = (state: State, { action, host }): State => {
    if (/^(stop|restart)-service$/.test(action)) hosts.add(host);
    return state;
  };
  return { beforeStep, list: () => [...hosts].sort() };
}

/** The page's commands. The two playbooks together recreate the container, and bring it back. */
async function restartByHand(operator: Operator, version: string): Promise<void> {
  const [drain, uncordon] = COMMANDS.match(/(?<=^fleet-role ).*/gm);
  expect(await operator.run(drain)).toMatch(PLAYBOOK);
  const { container } = machineOf(operator.session.state, 'mini1');
  operator.happen(withMachine, 'mini1', { guarded: true, container: { ...container, sans: 'mini1' } });
  operator.happen(putBack, 'mini1', version);
  await operator.run(uncordon);
}

testTask(
  'with an in-cluster Headscale, an adoption, a move and a restart finish without it',
  async (operator) => {
    await operator.start({ variables: IN_CLUSTER });
    operator.happen(withVersions, OLD);
    const { beforeStep, list } = watchInterruptions();
    const next = await operator.init();
    if (!operator.isOnGitHub) expect(next).toMatch(PLAYBOOK);
    expect(await operator.run('plan')).toMatch(PLAYBOOK);
    const adoption = await operator.commitAndApply({ beforeStep });
    expect(adoption).toMatch(PLAYBOOK);
    expect(list()).toEqual(minis(2, 3, 4, 5));
    expect(await operator.run('apply')).toMatch(/every\shost\sexcept\smini1\smatches/);

    await operator.run('move mini3 mini4');
    await operator.commitAndApply({ beforeStep });
    expect(await operator.expectRoles([1, 2, 4], [3, 5])).toMatch(PLAYBOOK);
    expect(await operator.run('drift')).toContain('A restart by hand is pending on mini1');
    expect(await operator.run('restart', { beforeStep })).toMatch(PLAYBOOK);
    expect(await operator.run('restart mini1', { beforeStep, fails: true })).toMatch(PLAYBOOK);
    expect(list()).toEqual(minis(2, 3, 4, 5));

    await restartByHand(operator, OLD);
    expect(await operator.expectRoles([1, 2, 4], [3, 5])).not.toMatch(PLAYBOOK);
    operator.replace('group_vars/all.yml', 'fleet_role_enabled: true', 'fleet_role_enabled: false');
    expect(await operator.run('plan')).toMatch(PLAYBOOK);
  },
  ON_MACS,
);

testTask(
  'with an in-cluster Headscale, a merged release waits until that server has been upgraded by hand',
  async (operator) => {
    const version = `    github_runner_cluster_k3s_version: ${OLD.replace('+', '-')}\n    fleet_role_upgrade: true\n`;
    await operator.start({ variables: IN_CLUSTER + version });
    operator.happen(withVersions, OLD);
    await operator.session.adopt();
    const { beforeStep, list } = watchInterruptions();
    operator.replace('inventory.yml', 'v1.34.2', 'v1.34.7');
    expect(await operator.run('plan')).toMatch(/only\s+for\s+mini1.*waits\suntil\syou\shave\supgraded\smini1/s);
    expect(await operator.commitAndApply({ beforeStep })).toMatch(PLAYBOOK);
    expect(await operator.run('upgrade', { beforeStep, fails: true })).toMatch(PLAYBOOK);
    expect(list()).toEqual([]);

    await restartByHand(operator, NEW);
    await operator.run('apply', { beforeStep });
    expect(list()).toEqual(minis(2, 3, 4, 5));
    expect(Object.values(operator.session.state.machines).map(({ k3s }) => k3s.running)).toEqual(Array(5).fill(NEW));
  },
  ON_MACS,
);

testTask(
  'a Headscale server that has not come back gets the recovery playbook, and is not taken to have guards once it is lost',
  async (operator) => {
    await operator.adopt({ variables: IN_CLUSTER });
    operator.happen(crashLoop, 'mini1', 'server');
    expect(await operator.run('status', { fails: true })).toMatch(/If\sit\shas\srestarted,\s+run\s+the\s+playbook/);
    operator.happen(powerOff, 'mini1');
    expect(await operator.run('move mini1 mini4 --lost')).not.toContain('mini2 runs');

    expect(await operator.commitAndApply()).toMatch(/mini1\smay\shave\sno\sactive\sguards/);
  },
  ['on Macs'],
);

testTask(
  "an agent's new version does not wait for a Headscale server that only lacks active guards",
  async (operator) => {
    await operator.start({ variables: `${IN_CLUSTER}    github_runner_cluster_k3s_version: v1.34.7-k3s1\n` });
    operator.replace('inventory.yml', 'mini5:', 'mini5: { github_runner_cluster_k3s_version: v1.34.2-k3s1 }');
    operator.happen(withVersions, NEW);
    operator.happen(withMachine, 'mini5', { k3s: { installed: OLD, running: OLD, starts: 0 } });
    await operator.session.adopt();
    operator.replace('inventory.yml', 'v1.34.2', 'v1.34.7');
    expect(await operator.commitAndApply()).toMatch(/is\sleft\sto\s+"?fleet-role\s+upgrade/);
  },
  ['on Macs'],
);

testTask(
  'an only server comes back by itself, so the adoption restarts it',
  async (operator) => {
    await operator.start({ servers: 1, hosts: 2, variables: IN_CLUSTER });
    const { beforeStep, list } = watchInterruptions();
    expect(await operator.init()).not.toMatch(PLAYBOOK);
    expect(await operator.commitAndApply({ beforeStep })).not.toMatch(PLAYBOOK);
    expect(list()).toEqual(minis(1, 2));
  },
  ['on Macs'],
);
