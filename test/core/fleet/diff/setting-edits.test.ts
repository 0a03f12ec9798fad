import { expect, test } from 'vitest';
import { checkEdit } from '#core/fleet/diff/check-edit.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { commitOf, NO_INPUTS } from '../../../helpers/commit-files.js';
import { encrypted } from '../../../helpers/playbooks.js';
import { toolEdit } from '../../../helpers/tool-edit.js';

function warningOf(tool, before, after, roles = 'sssaa') {
  const { warnings } = toolEdit(tool, 'sssaa', roles, before, after).desired.cluster;
  return warnings.find(({ code }) => code === 'setting-change');
}

const ofAgents = (extra_agent_args: string, more = {}) => ({ all: { extra_agent_args, ...more } });
const ofServers = (extra_server_args: string) => ({ all: { extra_server_args } });
const [SERVERS, AGENTS] = [
  ['n1', 'n2', 'n3'],
  ['n4', 'n5'],
];
const ONLY_OUTDATED = /restart --only-outdated/;
const EVERY_NODE = /your playbook on one drained node at a time/;

test.each([
  ['a new flag', {}, ofAgents('--debug'), AGENTS, ONLY_OUTDATED],
  ['a removed value', ofServers('--disable a,b'), ofServers('--disable a'), SERVERS, ONLY_OUTDATED],
  ['a host variable', {}, { n5: { agent_config_yaml: 'debug: true' } }, ['n5'], ONLY_OUTDATED],
  ['a variable in a flag', ofAgents('-v {{ v }}', { v: 1 }), ofAgents('-v {{ v }}', { v: 2 }), AGENTS, ONLY_OUTDATED],
  ['a removed flag', ofAgents('--debug'), {}, AGENTS, EVERY_NODE],
  [
    'a flag that is left in the other variable only',
    ofAgents('--kubelet-arg a=1', { agent_config_yaml: 'kubelet-arg: b=2' }),
    ofAgents('', { agent_config_yaml: 'kubelet-arg: b=2' }),
    AGENTS,
    EVERY_NODE,
  ],
  ['a new secret', ofServers('--agent-token zebra1'), ofServers('--agent-token zebra2'), SERVERS, EVERY_NODE],
  ['an unread variable of a role', {}, { all: { k3s_server_args: '--debug' } }, SERVERS, EVERY_NODE],
  ['registries', {}, { all: { registries_config_yaml: 'mirrors: {}' } }, [...SERVERS, ...AGENTS], EVERY_NODE],
  [
    'a variable in a template that needs Ansible',
    ofAgents('{% if loud %}--debug{% endif %}', { loud: false }),
    ofAgents('{% if loud %}--debug{% endif %}', { loud: true }),
    AGENTS,
    EVERY_NODE,
  ],
])('%s is named with its hosts, and with a run that delivers it', (_, before, after, hosts, advice) => {
  const warning = warningOf('k3s-ansible', before, after);
  expect(warning).toMatchObject({ hosts, file: expect.toBeOneOf(['hosts.yml', null]) });
  expect(warning.message).toMatch(advice);
  expect(warning.message).not.toMatch(/zebra|kubectl|must agree/);
});

test.each([
  ['techno-tim', { extra_agent_args: '--debug' }, /extra_agent_args.* follow \S+#change-a-setting-with-techno-tim/],
  ['pyratlabs', { k3s_agent: { debug: true } }, /k3s_agent.* follow \S+#change-a-setting-with-pyratlabs/],
  ['collection', { github_runner_cluster_etcd_election_timeout: 5000 }, /election_timeout.*#without-fleet-role/],
  ['k3s-ansible', { fleet_role_enabled: false, extra_agent_args: '--debug' }, /#without-fleet-role/],
])('where restart cannot run %s, the advice is that of the tool', (tool, all, advice) => {
  expect(warningOf(tool, {}, { all }).message).toMatch(advice);
});

test.each([
  [{}, ofAgents('--node-taint gpu=true:NoSchedule'), /kubectl taint/],
  [ofAgents('--node-label a=1,b=2'), ofAgents('--node-label a=1'), /kubectl label/],
  [{}, ofServers('--disable servicelb'), /All servers must agree on --disable=servicelb/],
  [{}, ofServers('--cluster-cidr 10.52.0.0/16'), /All servers must agree on --cluster-cidr\./],
])('the edit from %j to %j needs more than a restart', (before, after, caution) => {
  expect(warningOf('k3s-ansible', before, after).message).toMatch(caution);
});

test.each([
  ['another spelling', ofServers('--disable a --disable b'), ofServers('--disable=b,a'), 'sssaa'],
  ['a move to the other variable', ofAgents('--debug'), { all: { agent_config_yaml: 'debug: true' } }, 'sssaa'],
  ['an unrelated variable', ofAgents('--debug'), ofAgents('--debug', { k3s_kubeconfig: '/tmp/a' }), 'sssaa'],
  ['a flag that an apply manages', {}, ofServers('--cluster-init'), 'sssaa'],
  ['a role change', ofAgents('--debug'), ofAgents('--debug'), 'ssasa'],
])('%s is no edit of a setting', (_, before, after, roles) => {
  expect(warningOf('k3s-ansible', before, after, roles)).toBeUndefined();
});

test('a new value of an inline Vault variable is an edit, although it cannot be read', async () => {
  const files = (key: string) => ({
    'hosts.ini': '[server]\nn1\n[agent]\nn2\n',
    'group_vars/all.yml': `extra_server_args: --etcd-s3-secret-key {{ s3 }}\ns3: !vault |\n${encrypted(key).replace(/^/gm, '  ')}`,
  });
  const [base, head] = await Promise.all(['a', 'b'].map((key) => readFleet(commitOf(files(key)), NO_INPUTS, null)));
  expect(checkEdit(head, base, []).clusters[0].warnings).toContainEqual(
    expect.objectContaining({ code: 'setting-change', hosts: ['n1'] }),
  );
});
