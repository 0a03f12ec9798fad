import { afterEach, describe, expect, inject, test } from 'vitest';
import { Inspections } from '#adapters/hosts/inspections.js';
import type { Connection, Connector } from '#adapters/hosts/ssh/connection.js';
import { systemd } from '#adapters/hosts/systemd/runtime.js';
import type { Host, Role } from '#core/fleet/fleet.js';
import type { HostAction } from '#core/operations/step.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { createFleet, type Fleet } from '../test-fleet/fleet.js';
import { DOMAIN } from '../test-fleet/tools/tool.js';
import { connectorFor } from './connect.js';
import { readableTokens, withoutUnitTokens } from './host-state.js';

const tool = inject('tool');

/** A host of the fleet as a run has it: over ssh, by a user who may use sudo. */
interface Reached {
  readonly host: Host;
  readonly connection: Connection;
  readonly inspections: Inspections;
}

let fleet: Fleet | undefined;
let connector: Connector | undefined;
afterEach(async () => {
  await connector?.close();
  await fleet?.close();
});

async function reach(testFleet: Fleet): Promise<(name: string) => Reached> {
  const made = await connectorFor(testFleet);
  connector = made;
  const hosts = new Map(
    testFleet.cluster.nodes.map(({ name, address }) => {
      const connection = {
        type: 'ssh',
        host: address,
        port: 22,
        user: null,
        become: true,
        keyFile: null,
        options: [],
      } as const;
      const host = {
        name,
        address,
        connection,
        runtime: 'native',
        dataDir: '/var/lib/rancher/k3s',
        eligible: null,
      } as unknown as Host;
      return [name, { host, connection: made.connect(name, connection), inspections: new Inspections() }] as const;
    }),
  );
  return (name) => hosts.get(name) as Reached;
}

async function observe({ connection, host, inspections }: Reached): Promise<ReachedHost> {
  const seen = await systemd.observe({ connection, host, inspections });
  if (seen.kind !== 'reached') throw new Error(seen.message);
  return seen;
}

/** What of k3s is there, in a word for each role. */
async function states(reached: Reached): Promise<Record<Role, string>> {
  const { services } = await observe(reached);
  if (services.kind === 'unknown') throw new Error(services.why);
  return { server: services.value.server.state, agent: services.value.agent.state };
}

/** Steps as one run does them, all after one look; throws with the first that fails. */
async function execute(reached: Reached, steps: readonly HostAction[], like: Reached | null = null): Promise<void> {
  const seen = await observe(reached);
  for (const step of steps) {
    await systemd.executeStep(reached, { ...step, host: reached.host.name, why: '' }, seen, like);
  }
}

/** The tool's own files on a host are what it would write there. */
async function compare(testFleet: Fleet, name: string, roles: Readonly<Record<string, Role>> = {}): Promise<void> {
  const { found, wanted } = await testFleet.files(name, roles);
  expect(withoutUnitTokens(found), name).toEqual(withoutUnitTokens(wanted));
}

describe('systemd hosts', () => {
  test('a server and an agent change places and back, and have what the tool would write', async () => {
    const testFleet = await createFleet({ tool, servers: 2, agents: 2 });
    fleet = testFleet;
    const provisionedAt = Date.now();
    const host = await reach(testFleet);
    const agentFiles = Object.values(testFleet.leaves('mini-4').files).map(({ text }) => text);
    const joinUrl = /https:\/\/[^"'\s]+:6443/.exec(agentFiles.join(''))?.[0] ?? '';
    const become = async (name: string, role: Role, like: string, servers: readonly string[]) => {
      const tlsSans = servers.map((each) => `${each}.${DOMAIN}`);
      const steps: readonly HostAction[] = [
        { action: 'install-guards' },
        { action: 'write-role', role: 'nobody' },
        { action: 'stop-service', role: role === 'server' ? 'agent' : 'server' },
        ...(role === 'agent' ? [{ action: 'set-datastore-aside' } as const] : []),
        { action: 'prepare-service', role, like, joinUrl, tlsSans },
        { action: 'write-role', role },
        { action: 'start-service', role },
      ];
      await execute(host(name), steps, host(like));
      await testFleet.untilVoters(servers);
    };
    const demote = async (name: string, servers: readonly string[]) => {
      await execute(host(name), [{ action: 'install-guards' }, { action: 'write-role', role: 'nobody' }]);
      await testFleet.kubectl(`annotate node ${name} etcd.k3s.cattle.io/remove=true`);
      await testFleet.untilVoters(servers);
      await become(name, 'agent', 'mini-4', servers);
    };
    expect({ server: (await states(host('mini-2'))).server, agent: (await states(host('mini-3'))).agent }).toEqual({
      server: 'running',
      agent: 'running',
    });

    await become('mini-3', 'server', 'mini-2', ['mini-1', 'mini-2', 'mini-3']);
    await compare(testFleet, 'mini-3', { 'mini-3': 'server' });
    await execute(host('mini-3'), [{ action: 'write-identity', identity: 'x' }]);
    await demote('mini-2', ['mini-1', 'mini-3']);
    await compare(testFleet, 'mini-2', { 'mini-2': 'agent', 'mini-3': 'server' });
    expect(await readableTokens(testFleet, provisionedAt)).toEqual([]);

    // A reboot brings back the agent alone.
    await testFleet.machine('mini-2').reboot();
    const left = () => states(host('mini-2')).catch(() => ({ server: '', agent: '' }));
    await testFleet.until('the agent is back', async () => (await left()).agent === 'running');
    expect((await left()).server).toMatch(/absent|stopped/);

    // Somebody runs the playbook of yesterday, which makes it a server. The collection's leaves a role that is written.
    const { files, enabled } = testFleet.leaves('mini-2');
    const yesterday = Object.entries(files).filter(([path]) => !path.endsWith('/fleet-role'));
    await testFleet.machine('mini-2').provision({ files: Object.fromEntries(yesterday), enabled });
    await testFleet.machine('mini-2').try('systemctl daemon-reload; systemctl restart k3s');
    expect((await left()).server).toBe('held');
    expect(await testFleet.voters()).toEqual(['mini-1', 'mini-3']);

    await become('mini-2', 'server', 'mini-3', ['mini-1', 'mini-2', 'mini-3']);
    await demote('mini-3', ['mini-1', 'mini-2']);
    await compare(testFleet, 'mini-3');
  }, 1_800_000);
});

// These failures do not depend on the layout.
if (tool === 'install-script')
  test('a step that cannot be executed reports why and loses no data', async () => {
    const testFleet = await createFleet({ tool, servers: 1, agents: 0 });
    fleet = testFleet;
    const machine = testFleet.machine('mini-1');
    const server = (await reach(testFleet))('mini-1');
    const fails = (action: HostAction) =>
      execute(server, [action]).then(
        () => 'done',
        (error: Error) => error.message,
      );
    const data = '/var/lib/rancher/k3s/server';
    await execute(server, [
      { action: 'install-guards' },
      { action: 'write-role', role: 'server' },
      { action: 'write-identity', identity: 'x' },
    ]);
    expect(await observe(server)).toMatchObject({
      hasGuards: true,
      roleFile: 'server',
      clusterId: 'x',
      nodeName: 'mini-1',
      obstacle: null,
    });
    expect(await fails({ action: 'set-datastore-aside' })).toContain('while k3s.service is running');

    await execute(server, [{ action: 'stop-service', role: 'server' }, { action: 'set-datastore-aside' }]);
    expect(await fails({ action: 'start-service', role: 'server' })).toMatch(
      /blocked by its guards\. It logged: `.*k3s would start a second cluster/,
    );
    await machine.run(`mkdir ${data}/db`);
    await execute(server, [{ action: 'set-datastore-aside' }]);
    expect((await machine.run(`ls -d ${data}/db*`)).trim()).toBe(`${data}/db.demoted\n${data}/db.demoted.1`);

    await machine.run(`mv ${data}/db.demoted.1 ${data}/db && echo nonsense: 1 >>/etc/rancher/k3s/config.yaml`);
    await execute(server, [{ action: 'start-service', role: 'server' }]);
    await execute(server, [{ action: 'stop-service', role: 'server' }]);
    await machine.run(
      "sed -i 's/^    server /    server --nonsense /' /etc/systemd/system/k3s.service && systemctl daemon-reload",
    );
    expect(await fails({ action: 'start-service', role: 'server' })).toContain(
      'flag provided but not defined: -nonsense',
    );

    await execute(server, [{ action: 'remove-guards' }]);
    expect(await machine.run('ls -d /etc/github-runner /etc/systemd/system/k3s*.d 2>/dev/null || true')).toBe('');
  }, 1_800_000);
