import { afterAll, beforeAll, describe, expect, inject } from 'vitest';
import { plainEvent } from '../helpers/events.js';
import type { Fleet, Roles } from '../test-fleet/fleet.js';
import type { Node } from '../test-fleet/tools/tool.js';
import { type Operator, POWER_LOSS, READ_ONLY_DISK, replaceDeadServer, returnDeadServer } from './dead-server.js';
import { expectAsProvisioned, fileTimes } from './host-state.js';
import { leftoverKeys } from './leftover-keys.js';
import { ManagedFleet } from './managed-fleet.js';
import { addAgent } from './playbook-advice.js';
import { preflightFaults } from './preflight-faults.js';
import { expectResult, SERVER_START, stages } from './scenario.js';

// One fleet with a blocked move, a renamed server, a lost machine and a killed run.

const tool = inject('tool');
const hasBindAddress = tool === 'k3s-ansible';
const death = tool === 'k3s-ansible' ? READ_ONLY_DISK : POWER_LOSS;
const stage = stages();
const HOSTS = ['mini-1', 'mini-2', 'mini-3', 'mini-4'];

let managed: ManagedFleet;
let fleet: Fleet;
beforeAll(async () => {
  const k3sConfig = ({ role, address }: Node) => (role === 'server' ? { 'bind-address': address } : {});
  managed = await ManagedFleet.start({ tool, servers: 3, agents: 1, ...(hasBindAddress ? { k3sConfig } : {}) });
  fleet = managed.fleet;
});
afterAll(() => managed?.close());

stage(
  `adoption${hasBindAddress ? ' of servers with bind-address' : ''} preserves the hosts' configuration`,
  async () => {
    expect(await managed.apply()).toMatch(/exit 0$/);
    for (const name of HOSTS) await expectAsProvisioned(fleet, name);
  },
);

if (tool === 'k3s-ansible') describe('the preflight checks of a move', () => preflightFaults(() => managed));

// The other layouts of this scenario do not take the node name from the machine's current hostname.
if (tool === 'k3s-ansible') {
  stage("a change of one server's hostname leaves every join URL in place", async () => {
    const before = await fileTimes(fleet);
    await fleet.machine('mini-3').run('hostname rack-3');
    const log = await managed.apply();
    expect(await fileTimes(fleet), log).toEqual(before);
    expect(await fleet.voters()).toEqual(HOSTS.slice(0, 3));
    // The unit has Type=notify, so the restart returns once the agent has registered.
    const restart = 'systemctl restart k3s-agent && systemctl show --property=NRestarts k3s-agent';
    expect(await fleet.machine('mini-4').run(restart)).toBe('NRestarts=0\n');
    await fleet.machine('mini-3').run('hostname mini-3');
  });
}

const operator = (): Operator => ({
  fleet,
  run: (event, inputs) => managed.run(event, { inputs }),
  tip: () => managed.git('rev-parse', 'HEAD'),
  edit: (args) => managed.edit(args),
});

stage('a server that is declared lost stays in etcd if only its sshd is down', async () => {
  await fleet.machine('mini-2').run('systemctl stop ssh');
  await managed.edit(['move', fleet.calls('mini-2'), fleet.calls('mini-4'), '--lost']);
  const dispatch = plainEvent('workflow_dispatch', await operator().tip());
  const { log, outputs } = await managed.run(dispatch, { inputs: { mode: 'apply' } });
  expect(outputs.result, log).toBe('refused');
  expect(outputs.plan).toContain('still talks to the others');
  expect(await fleet.voters()).toEqual(HOSTS.slice(0, 3));
  await managed.git('revert', '--no-edit', 'HEAD');
  await fleet.machine('mini-2').run('systemctl start ssh');
});

stage('a dead server is replaced by the command that drift prints', () =>
  replaceDeadServer(operator(), 'mini-2', 'mini-1', death),
);

stage('one apply makes it an agent when it returns', async () => {
  await returnDeadServer(operator(), 'mini-2', 'mini-1', death);
  // The later stages write the whole inventory themselves.
  await managed.git('revert', '--no-commit', 'HEAD');
});

if (inject('isFullSuite')) {
  const servers = ['mini-1', 'mini-2', 'mini-4'];

  stage('a former server replaces one that leaves the inventory, although the first run is killed', async () => {
    const roles: Roles = { 'mini-3': 'gone', 'mini-4': 'server' };
    expect(await managed.apply(roles, {}, SERVER_START)).toMatch(/exit null$/);
    expect(await managed.apply(roles)).toMatch(/exit 0$/);
    expect(await fleet.voters()).toEqual(servers);
    expect(await fleet.ready()).toEqual(servers);
  });

  stage('purge-keys leaves no key on the host that left', async () => {
    const roles: Roles = { 'mini-3': 'gone', 'mini-4': 'server' };
    const scan = () => leftoverKeys(fleet, tool, 'mini-3', 'mini-1');
    expect(await scan()).toMatch(/server-ca\.key/);
    const inputs = { mode: 'purge-keys', host: fleet.calls('mini-3') };
    const [{ name }] = JSON.parse((await managed.dispatch(roles, inputs)).outputs.plan).clusters;
    expectResult(await managed.dispatch(roles, { ...inputs, confirm: name }), 'applied');
    expect(await scan()).toBe('');
  });

  stage('the host that left is added again as an agent', async () => {
    const roles: Roles = { 'mini-3': 'agent', 'mini-4': 'server' };
    await addAgent(fleet, tool, 'mini-3', roles);
    expect(await managed.apply(roles)).toMatch(/exit 0$/);
    await fleet.until('mini-3 is Ready', async () => String(await fleet.ready()) === String(HOSTS));
    expect(await fleet.voters()).toEqual(servers);
  });

  stage('the original inventory restores the original roles', async () => {
    expect(await managed.apply()).toMatch(/exit 0$/);
    expect(await fleet.voters()).toEqual(HOSTS.slice(0, 3));
    expect(await fleet.ready()).toEqual(HOSTS);
  });

  stage('turning the controller off removes the record from the cluster', async () => {
    await managed.setController(false);
    expect(await managed.apply()).toMatch(/exit 0$/);
    expect(await fleet.kubectl('get configmap --namespace=kube-system --output=name')).not.toContain('fleet-role');
  });
}
