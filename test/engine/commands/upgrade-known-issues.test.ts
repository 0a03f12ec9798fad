import { expect, test } from 'vitest';
import { versionEdits } from '#core/fleet/diff/version-edits.js';
import { checkUpgradePath, exposuresByRole } from '#core/fleet/upgrade/upgrade-path.js';
import { checkCgroups, checkKnownIssues } from '#core/preflight/upgrade/known-issues.js';
import { known, unknown } from '#core/state/observed/known.js';
import { FakeCluster, N1 } from '../../adapters/kubernetes/fake-cluster.js';
import { MaintainedFleet, withVersions } from '../../model/maintenance.js';

const upgrading = (host) => ({
  facts: { state: { observed: { isLive: true } }, members: { memberOf: () => null }, hosts: [] },
  changing: [host],
});
const declaring = (role: string, ...flags: string[]) => ({
  role,
  provisioning: { settingsAs: () => ({ flags: flags.map((flag) => ({ flag })) }) },
});
const LAN_SERVER = { role: 'server', tool: 'collection', etcdLan: { isDeclared: true, address: '192.168.1.2' } };
const VPN_AGENT = ['agent', '--vpn-auth', '********'];

/** A host whose Node has the annotation that k3s writes for these arguments. */
async function hostWith(args: readonly string[], from: string, to: string, declared: object = { role: 'agent' }) {
  const cluster = new FakeCluster(1);
  cluster.node('mini', { annotations: { 'k3s.io/node-args': JSON.stringify(args) } });
  const node = (await cluster.api().observe(N1)).nodes.value.get('mini');
  const host = { ...declared, k3sVersion: { text: to } };
  return { name: 'mini', node: { ...node, version: from }, host, nodeVersion: from, declaredVersion: to };
}

test.each([
  [VPN_AGENT, 'v1.34.1+k3s1', 'v1.34.2+k3s1', []],
  [VPN_AGENT, 'v1.34.1+k3s1', 'v1.34.3+k3s1', ['failure: Declare v1.34.7+k3s1 instead.']],
  [
    ['agent', '--vpn-auth-file', '/etc/vpn'],
    'v1.34.1+k3s1',
    'v1.34.6+k3s2',
    ['failure: Declare v1.34.7+k3s1 instead.'],
  ],
  [VPN_AGENT, 'v1.34.1+k3s1', 'v1.34.7+k3s1', []],
  [VPN_AGENT, 'v1.34.7+k3s1', 'v1.35.0+k3s1', ['warning: Declare v1.35.4+k3s1 instead.']],
  // The node has the fault already.
  [VPN_AGENT, 'v1.34.3+k3s1', 'v1.34.5+k3s1', []],
  [[...VPN_AGENT, '--node-ip', '100.64.0.2'], 'v1.34.1+k3s1', 'v1.34.3+k3s1', []],
  [['agent'], 'v1.34.1+k3s1', 'v1.34.3+k3s1', []],
])('%j from %s to %s', async (args, from, to, expected) => {
  const results = checkKnownIssues(upgrading(await hostWith(args, from, to)));
  expect(results.map(({ status, fix }) => `${status}: ${fix}`)).toEqual(expected);
});

test.each([
  ['v1.34.7+k3s1', []],
  ['v1.34.8+k3s1', ['failure']],
  ['v1.34.5+k3s1', ['warning']],
  ['v1.35.5+k3s1', ['failure']],
  ['v1.37.1+k3s1', ['warning']],
])('a server with etcd on the LAN, to %s', async (to, expected) => {
  const results = checkKnownIssues(upgrading(await hostWith([], 'v1.34.1+k3s1', to, LAN_SERVER)));
  expect(results.map(({ status }) => status)).toEqual(expected);
});

test.each([
  [[declaring('server')], /reappear. Upgrade to v1.33.7\+k3s3 on the way/],
  [[declaring('server', 'vpn-auth', 'node-ip')], /reappear. Upgrade to v1.33.7/],
  [[declaring('server', 'vpn-auth')], /set node-ip .* Upgrade to v1.33.7/],
  [[declaring('agent', 'vpn-auth-file')], /only the servers to v1.33.7/],
  [[{ role: 'agent', tool: 'collection' }], /only the servers to v1.33.7\+k3s3.*agents must skip it/],
  [[LAN_SERVER], /^(?!.*v1.33.7).*known issue on these servers/],
])('a stepping stone is recommended only for nodes that it does not break (%#)', (hosts, expected) => {
  const [fault] = checkUpgradePath('v1.33.6+k3s1', 'v1.34.2+k3s1', true, exposuresByRole(hosts));
  expect(fault?.message).toMatch(expected);
});

test.each([
  ['v1.34.9+k3s1', 'v1.35.4+k3s1', known({ usesCgroupV1: true }), ['failure']],
  ['v1.34.9+k3s1', 'v1.35.4+k3s1', known({ usesCgroupV1: false }), []],
  ['v1.34.9+k3s1', 'v1.35.4+k3s1', unknown('no answer'), ['unknown']],
  ['v1.34.1+k3s1', 'v1.34.9+k3s1', known({ usesCgroupV1: true }), []],
  // Its kubelet has evidently been told to accept cgroup v1.
  ['v1.35.4+k3s1', 'v1.35.6+k3s1', known({ usesCgroupV1: true }), []],
])('cgroups from %s to %s (%#)', async (from, to, probe, expected) => {
  const scope = { facts: { state: { intent: { mode: 'upgrade' } } }, changing: [await hostWith([], from, to)] };
  expect(checkCgroups(scope, new Map([['mini', probe]])).map(({ status }) => status)).toEqual(expected);
});

/** Each Node has a tailnet address, and each etcd member one that starts with `prefix`. No agent has node-ip. */
const onTailnet = (vpn: object | undefined, prefix: string) => (observed) => {
  for (const [name, server] of observed.servers) {
    if (server.nodes.kind !== 'known' || server.members.kind !== 'known') continue;
    const nodes = [...server.nodes.value].map(([each, node]) => [
      each,
      { ...node, vpn: vpn && (node.hasServerMetadata ? vpn : { hasNodeIp: false }), address: `100.64.0.${each[1]}` },
    ]);
    const members = server.members.value.map((each) => ({ ...each, addresses: [prefix + each.nodeName[1]] }));
    observed.servers.set(name, { ...server, nodes: known(new Map(nodes)), members: known(members) });
  }
  return observed;
};

test.each([
  ['v1.34.9', { hasNodeIp: true }, '192.168.1.', '14515'],
  ['v1.34.9', { hasNodeIp: false }, '192.168.1.', '14515'],
  ['v1.34.5', { hasNodeIp: false }, '192.168.1.', '13659'],
  ['v1.34.9', { hasNodeIp: true }, '100.64.0.', null],
  ['v1.34.9', { hasNodeIp: true }, 'fd7a:115c:a1e0::', null],
  ['v1.34.9', undefined, '192.168.1.', null],
])('without the collection, an upgrade to %s with vpn-auth %j and etcd on %s', async (version, vpn, prefix, issue) => {
  const fleet = new MaintainedFleet(['SS', 'SS', 'SS']);
  fleet.declared = `${version}+k3s1`;
  const { refusals } = await fleet.run('upgrade', { distort: onTailnet(vpn, prefix) });
  expect(refusals).toMatchObject(issue === null ? [] : [{ message: expect.stringContaining(issue) }]);
  expect(fleet.summary.upgraded).toHaveLength(issue === null ? 3 : 0);
});

test('the advice leads servers with vpn-auth over the etcd stepping stone', async () => {
  const fleet = new MaintainedFleet();
  fleet.state = withVersions(fleet.state, 'v1.33.6+k3s1');
  const upgrade = async (version: string, hasNodeIp: boolean, host: string | null = null) => {
    fleet.declared = version;
    const { refusals } = await fleet.run('upgrade', { host, distort: onTailnet({ hasNodeIp }, '100.64.0.') });
    return refusals.map(({ message }) => message).join('\n');
  };
  const status = async (hasNodeIp: boolean) =>
    JSON.stringify(await fleet.status({ distort: onTailnet({ hasNodeIp }, '100.64.0.') }));
  expect(await upgrade('v1.33.11+k3s1', false)).toMatch(
    /keep the running version declared, and set node-ip .* only the servers to v1.33.7\+k3s3/,
  );
  const refused = await upgrade('v1.33.7+k3s3', false);
  expect(refused).toMatch(/On n1, .*Upgrade only the servers/);
  expect(refused).toMatch(/On n2, n3.*set node-ip/);
  expect(await status(false)).toContain('set node-ip');
  expect(await status(true)).toContain('Upgrade only the servers');
  for (const host of ['n2', 'n3', 'n4']) expect(await upgrade('v1.33.7+k3s3', true, host)).toBe('');
  expect(await status(true)).toContain('Declare v1.33.11+k3s1 instead.');
  expect(await upgrade('v1.33.11+k3s1', false)).toBe('');
  expect(Object.values(fleet.state.machines).map(({ k3s }) => k3s.running)).toEqual(Array(4).fill('v1.33.11+k3s1'));
});

test.each([
  ['v1.33.7+k3s3', 'has a known issue'],
  ['v1.33.11+k3s1', 'run "fleet-role upgrade"'],
])('the offline plan for an agent with vpn-auth and %s says: %s', (version, expected) => {
  const at = (text: string) => ({ ...declaring('agent', 'vpn-auth'), k3sVersion: { text } });
  const { warnings } = versionEdits({ before: {}, after: {}, kept: [{ old: at('v1.33.6+k3s1'), host: at(version) }] });
  expect(warnings).toMatchObject([{ message: expect.stringContaining(expected) }]);
});
