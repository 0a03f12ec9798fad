import { expect, test, vi } from 'vitest';
import * as hostsModule from '#adapters/hosts/hosts.js';
import { ENABLED, repositoryWith } from '../../helpers/repository-session.js';
import { beforeAdoption, powerOff } from '../../model/events.js';
import { withNode } from '../../model/fleet.js';
import { flat } from './five-hosts.js';

// In the model, mesh-n1 stands for the IP address of the Node n1, and n1.example.net for the name that SSH uses.

const BY_NAME = ENABLED.replace(/^n\d$/gm, '$& ansible_host=$&.example.net');
const WITH_VPN = BY_NAME.replace(/^n(\d).*/gm, '$& vpn_ip=198.51.100.$1');

/** An adopted fleet that its playbook has joined through `endpoint`. */
async function joinedThrough(endpoint: string, hosts = BY_NAME) {
  const { session, run } = await repositoryWith({
    'hosts.ini': hosts,
    'group_vars/all.yml': `api_endpoint: ${endpoint}\n`,
  });
  const provisioned = beforeAdoption(session.state, { servers: ['n1'] });
  const machines = Object.entries(provisioned.machines).map(([name, machine]) => {
    const join = machine.join && endpoint;
    return [name, { ...machine, join, dialled: machine.dialled && { ...machine.dialled, host: join } }];
  });
  session.state = { ...provisioned, isOnMesh: true, machines: Object.fromEntries(machines) };
  await run('apply');
  expect(session.state.machines.n5.join).toBe(endpoint);
  return {
    session,
    run,
    async move(words = 'move n1 n4', options = {}) {
      await run(words);
      session.commit();
      return flat(await session.run('apply', options));
    },
  };
}

test.each(['', ' --lost'])("move%s lands if api_endpoint is the address of the old server's Node", async (lost) => {
  const { session, run, move } = await joinedThrough('mesh-n1');
  if (lost) session.state = powerOff(session.state, 'n1');
  expect(await move(`move n1 n4${lost}`)).toContain('api_endpoint leads to n1');
  expect([session.state.machines.n3.join, session.state.machines.n5.join]).toEqual(['mesh-n2', 'mesh-n2']);
  expect(await run('apply')).toMatch(/Nothing to do|No changes/);
});

test('a DNS name that resolves only to the old server is replaced', async () => {
  const { session, move } = await joinedThrough('api.example.org');
  const prepare = () => {
    const hosts = hostsModule.createHosts();
    const reach = async (...args) => ({ ...(await hosts.reach(...args)), addresses: ['mesh-n1'] });
    vi.mocked(hostsModule.createHosts).mockReturnValue({ ...hosts, reach });
  };
  await move(undefined, { prepare });
  expect(session.state.machines.n1.join).toContain('n2');
});

test.each([
  ["a virtual address that the old server's Node reports", '192.0.2.100'],
  ["a load balancer whose name begins like an agent's", 'n5.example.org'],
])('%s stays the join URL', async (_, endpoint) => {
  const { session, move } = await joinedThrough(endpoint, ENABLED);
  session.state = withNode(session.state, 'n1', { address: '192.0.2.100' });
  expect(await move()).not.toContain('api_endpoint');
  expect(['n1', 'n4', 'n5'].map((name) => session.state.machines[name].join)).toEqual(Array(3).fill(endpoint));
});

test("move gives api_endpoint a remaining server's address on the same network", async () => {
  const { run, read, write } = await repositoryWith({
    'hosts.ini': WITH_VPN,
    'group_vars/all.yml': 'api_endpoint: 198.51.100.1\n',
  });
  expect(await run('move n1 n4')).toContain('https://198.51.100.2:6443');
  expect(read('group_vars/all.yml')).toBe('api_endpoint: 198.51.100.2\n');
  write({ 'group_vars/all.yml': 'api_endpoint: 198.51.100.1\n' });
  expect(await run('plan')).toContain('198.51.100.1 is the address of n1');
});

test.each([
  ['vpn_ip', false],
  ['kube_vip_address', true],
])("an address in one server's %s is called shared: %s", async (variable, isShared) => {
  const { run } = await repositoryWith({
    'hosts.ini': BY_NAME,
    'host_vars/n2.yml': `${variable}: 198.51.100.2\n`,
    'group_vars/all.yml': 'k3s_server_url: https://198.51.100.2:6443\n',
  });
  expect((await run('plan')).includes('undeclared-endpoint')).toBe(isShared);
});
