import { expect, test } from 'vitest';
import { filesOf } from '#adapters/hosts/systemd/config/service-settings.js';
import { withRoleFlags } from '#adapters/hosts/systemd/role-change/flags.js';
import { planPreparation } from '#adapters/hosts/systemd/role-change/plan-preparation.js';
import { roleFlags } from '#core/plan/role-change/flags.js';
import { offlinePlan, toolEdit } from '../../../../helpers/tool-edit.js';
import { CONFIG, machineOf, UNITS } from '../machine.js';

test.each([
  ['node-label', 'pool=runners'],
  ['kubelet-arg', 'max-pods=250'],
  ['kubelet-arg', '--system-reserved=cpu=1,memory=1Gi'],
  ['node-taint', 'runners=true:NoSchedule'],
])("the agents' --%s %s follows the role, and a host's own label stays", async (flag, value) => {
  const [args, own] = [`--${flag} ${value}`, '--node-label=disk=ssd'];
  const { steps } = offlinePlan('k3s-ansible', 'sssaa', 'ssasa', { all: { extra_agent_args: args } });
  const unitAs = async (role, machine, peer) => {
    const step = steps.find((each) => each.action === 'prepare-service' && each.role === role);
    const { files } = await planPreparation(await machine, step, await peer, role === 'server');
    return files.find(({ path }) => path === UNITS[role]).text;
  };
  const demoted = await unitAs('agent', machineOf(3, 'server', { flags: own }), machineOf(5, 'agent', { flags: args }));
  expect(demoted).toContain(`${own} --${flag}=${value}`);
  expect(await unitAs('server', machineOf(4, 'agent', { flags: `${args} ${own}` }), machineOf(2, 'server'))).toContain(
    `server ${own}\n`,
  );
});

test.each([
  [
    'pyratlabs',
    { k3s_server: { 'node-label': ['a=1', 'b=2'], selinux: true } },
    'node-label:\n- own=1\n',
    'node-label:\n- own=1\n- a=1\n- b=2\nselinux: true\n',
  ],
  [
    'collection',
    { github_runner_cluster_node_taints: ['a:NoSchedule'] },
    'node-label: []\n',
    'node-taint:\n  - "a:NoSchedule"\nnode-label: []\n',
  ],
])('config.yaml is edited in the style of %s, repeatably and reversibly', async (tool, server, before, after) => {
  const { desired } = toolEdit(tool, 'sssaa', 'ssasa', { server });
  const [unit] = (await machineOf(4, 'server', { files: { [CONFIG]: before } })).units;
  const configAs = (...roles) =>
    filesOf(roles.reduce((each, role) => withRoleFlags(each, roleFlags(desired, 'n4', role)), unit))[0].text;
  expect([configAs('server'), configAs('server', 'server'), configAs('server', 'agent')]).toEqual([
    after,
    after,
    before,
  ]);
});
