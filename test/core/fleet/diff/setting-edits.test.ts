import { describe, expect, test } from 'vitest';
import { checkEdit } from '#core/fleet/diff/check-edit.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { composeFilesTemplate } from '#core/fleet/tools/collection-override.js';
import { OWN_ADDRESS } from '#core/fleet/tools/collection-settings.js';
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
  ['a default that is spelt out', {}, ofAgents('--data-dir /var/lib/rancher/k3s'), AGENTS, ONLY_OUTDATED],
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
  expect(warning.message).not.toMatch(/zebra|kubectl|must agree|revert/);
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
  [{}, { all: { k3s_server_location: '/srv/k3s' } }, /data directory, so revert/],
  [{}, ofAgents('--data-dir /srv/k3s'), /data directory, so revert/],
  [{}, ofAgents('{% if big %}--data-dir /srv{% endif %}'), /may change .* data directory, so revert/],
  [{}, ofServers('--disable servicelb'), /All servers must agree on --disable=servicelb/],
  [{}, ofServers('--cluster-cidr 10.52.0.0/16'), /All servers must agree on --cluster-cidr\./],
])('the edit from %j to %j needs more than a restart', (before, after, caution) => {
  expect(warningOf('k3s-ansible', before, after).message).toMatch(caution);
});

describe('behind a template that needs Ansible', () => {
  const BLOCK = '{% if cni is defined %} --flannel-backend=none --cluster-cidr={{ pods }} {% endif %} --debug';
  const FILTER = "{{ flags | map('trim') | zip([]) | join(' ') }}";
  const edit = (args: string, before: object, after: object) =>
    warningOf('techno-tim', ...[before, after].map((each) => ({ all: { extra_server_args: args, ...each } })));

  test.each([
    ['a new value', BLOCK, { cni: 'a', pods: '10.52.0.0/16' }, { cni: 'a', pods: '10.60.0.0/16' }, 'cluster-cidr'],
    ['a new condition', BLOCK, {}, { cni: 'a' }, 'flannel-backend'],
    ['a second variable', BLOCK, { pods: '{{ net }}', net: 'a' }, { pods: '{{ net }}', net: 'b' }, 'cluster-cidr'],
    ['a new block', '', {}, { extra_server_args: BLOCK }, 'cluster-cidr'],
    ['a removed block', BLOCK, {}, { extra_server_args: '' }, 'cluster-cidr'],
    ['a filtered value', '--service-cidr={{ net | ipsubnet(16) }}', { net: 'a' }, { net: 'b' }, 'service-cidr'],
    ['a new item', FILTER, { flags: [] }, { flags: ['--secrets-encryption'] }, 'secrets-encryption'],
    ['a removed item', FILTER, { flags: ['--disable servicelb'] }, { flags: [] }, 'disable=servicelb'],
  ])('%s gets the caution for a flag that servers share', (_, args, before, after, flag) => {
    expect(edit(args, before, after).message).toMatch(new RegExp(`must agree on [^.]*--${flag}`));
  });

  test.each([
    ['beside the block', BLOCK, {}, { extra_server_args: `${BLOCK} -v 2` }],
    ['of another component', FILTER, { flags: [] }, { flags: ['--disable traefik'] }],
  ])('an edit %s gets no caution', (_, args, before, after) => {
    expect(edit(args, before, after).message).not.toContain('flags-that-servers-share');
  });
});

test.each([
  ['--disable servicelb --embedded-registry', undefined],
  ['--disable servicelb --cluster-cidr 10.52.0.0/16', 'A restart cannot migrate the cluster to a new --cluster-cidr.'],
  ['--secrets-encryption', 'A restart cannot migrate the cluster to a new --secrets-encryption.'],
])('with %s, an only server is cautioned only about a migration', (args, caution) => {
  const [{ message }] = toolEdit('k3s-ansible', 'saa', 'saa', {}, ofServers(args)).desired.cluster.warnings.filter(
    ({ code }) => code === 'setting-change',
  );
  expect(/[^.]*\.(?= Go on only if)/.exec(message)?.[0].trim()).toBe(caution);
});

test.each([
  ['pyratlabs', {}, { k3s_service_env_vars: { GOGC: '50' } }, true],
  ['techno-tim', { custom_registries: true }, { custom_registries_yaml: 'mirrors: {}' }, true],
  ['techno-tim', { custom_registries: false }, { custom_registries_yaml: 'mirrors: {}' }, false],
  ['k3s-ansible', {}, { k3s_server_location: '/srv/k3s' }, true],
  ['pyratlabs', {}, { k3s_server_location: '/srv/k3s' }, false],
])('with %s and %j, %j is a setting of every host: %s', (tool, both, added, isSetting) => {
  const warning = warningOf(tool, { all: both }, { all: { ...both, ...added } });
  expect(warning?.hosts).toEqual(isSetting ? [...SERVERS, ...AGENTS] : undefined);
});

test.each([
  ['another spelling', ofServers('--disable a --disable b'), ofServers('--disable=b,a'), 'sssaa'],
  ['a move to the other variable', ofAgents('--debug'), { all: { agent_config_yaml: 'debug: true' } }, 'sssaa'],
  ['an unrelated variable', ofAgents('--debug'), ofAgents('--debug', { k3s_kubeconfig: '/tmp/a' }), 'sssaa'],
  ['the default data directory', {}, { all: { k3s_server_location: '/var/lib/rancher/k3s' } }, 'sssaa'],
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

describe("an edit of the collection's variables", () => {
  const ALL = [...SERVERS, ...AGENTS];
  const prefixed = (variables: object) => ({
    all: Object.fromEntries(Object.entries(variables).map(([name, value]) => [`github_runner_cluster_${name}`, value])),
  });
  const edit = (variables: object, both = {}) =>
    warningOf('collection', prefixed(both), prefixed({ ...both, ...variables }));

  test.each([
    ['network_policy_enforced', true, ALL, ALL],
    ['cgroup_writable', true, ALL, undefined],
    ['native_cgroup_writable', true, undefined, ALL],
    ['tailscale_version', 'v1.104.0', ALL, undefined],
    ['container_log_max_size', '50m', ALL, undefined],
    ['kubelet_eviction_available', '5%', ALL, undefined],
    ['colima_image_maximum_gc_age', '12h', ALL, undefined],
    ['compose_files', ['own.yml'], ALL, undefined],
    ['tailscale_join_key', 'zebra', ALL, ALL],
    ['k3s_cpu_weight', 500, SERVERS, undefined],
    ['k3s_kube_reserved_cpu', '1', SERVERS, undefined],
    ['k3s_kube_reserved_memory', '2Gi', SERVERS, SERVERS],
    ['k3s_system_reserved_memory', '1Gi', SERVERS, ALL],
    ['etcd_election_timeout', 5000, SERVERS, SERVERS],
    ['agent_server_url', 'https://n2:6443', AGENTS, AGENTS],
    ['setting_of_a_later_release', 1, ALL, ALL],
  ])('names %s, on the hosts that get it', (name, value, underCompose, underSystemd) => {
    const warning = edit({ [name]: value });
    expect(warning?.hosts).toEqual(underCompose);
    if (warning)
      expect(warning.message).toMatch(`The edit of github_runner_cluster_${name} may change the k3s settings`);
    expect(warning?.message ?? '').not.toContain('zebra');
    expect(/must agree on --disable-network-policy\./.test(warning?.message)).toBe(name === 'network_policy_enforced');
    expect(edit({ [name]: value }, { node_mode: 'native' })?.hosts).toEqual(underSystemd);
  });

  test('names a variable that is removed, and none that stays', () => {
    const [kept, removed] = [{ cgroup_writable: true }, { k3s_cpu_weight: 500 }];
    const { hosts, message } = warningOf('collection', prefixed({ ...kept, ...removed }), prefixed(kept));
    expect([hosts, message.includes('cgroup')]).toEqual([SERVERS, false]);
  });

  test.each([
    { k3s_version: 'v1.34.3-k3s1', native_k3s_sha256: 'a'.repeat(64), allow_k3s_version_jump: true },
    { voters: 5, max_servers: 7, voter_eligible: true, role_controller: true, regrade: true, headscale_host: 'n2' },
    { runtime: 'colima', runtime_watchdog: false, colima_memory_gib: 12, vm_priority: false, host_agent: true },
    { headscale_policy: '{}', mesh_tag: 'tag:a', lan_cidr: '10.0.0.0/24', dns_replicas: 3 },
    { server_stability_window: 1, server_ready_timeout: 60, etcd_lan_quiet_minutes: 1, record_deployed_version: false },
  ])('does not name %j', (variables) => {
    const { valid, warnings } = toolEdit('collection', 'sssaa', 'sssaa', {}, prefixed(variables)).desired.cluster;
    expect(valid).toBe(true);
    expect(warnings.map(({ code }) => code)).not.toContain('setting-change');
  });

  test('names nothing in an adoption, in a move, or when fleet-role is turned off', () => {
    const settings = { cgroup_writable: true, k3s_cpu_weight: 500 };
    const off = { all: { ...prefixed({ ...settings, compose_files: ['own.yml'] }).all, fleet_role_enabled: false } };
    const on = prefixed({ ...settings, compose_files: composeFilesTemplate("['own.yml']"), tls_sans: [OWN_ADDRESS] });
    expect(warningOf('collection', off, on)).toBeUndefined();
    expect(warningOf('collection', on, on, 'ssasa')).toBeUndefined();
    expect(warningOf('collection', on, off)).toBeUndefined();
    expect(warningOf('collection', on, { all: { ...on.all, fleet_role_enabled: false } })).toBeUndefined();
  });

  test('does not name a removed variable that is renamed', () => {
    expect(warningOf('collection', prefixed({ controller: true }), {})).toBeUndefined();
  });
});
