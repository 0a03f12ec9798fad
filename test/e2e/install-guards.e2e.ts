import { appendFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { createHosts } from '#adapters/hosts/hosts.js';
import { createConnector } from '#adapters/hosts/ssh/connection.js';
import type { Host } from '#core/fleet/fleet.js';
import type { HostAction } from '#core/operations/step.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { until } from '../helpers/command.js';
import { docker } from '../helpers/docker.js';
import { sketchFleet } from '../helpers/inventory.js';
import { RecordingLogger } from '../helpers/recording-logger.js';
import { standInImage } from '../helpers/stand-in.js';
import { temporaryFolder } from '../helpers/temporary.js';

const UNGUARDED = 'trap exit TERM\nsleep 600 & wait\n';
const OURS = '/etc/github-runner/node-entrypoint.sh';

test('install-guards: always replaces only an entrypoint without guards, at the next restart', async () => {
  const dir = await temporaryFolder('entrypoint');
  const project = `fleet-role-entrypoint-${process.pid}`;
  const compose = (...args: string[]) => docker(['compose', '-p', project, ...args], { cwd: dir });
  const image = await standInImage();
  const service = (role: string) => ({
    image,
    network_mode: 'none',
    entrypoint: ['/bin/sh', '/start.sh', role],
    volumes: ['./start.sh:/start.sh:ro'],
  });
  await writeFile(join(dir, 'start.sh'), UNGUARDED);
  await writeFile(
    join(dir, 'docker-compose.yml'),
    stringify({ services: { k3s: service('server'), 'k3s-agent': service('agent') } }),
  );
  const connector = createConnector({
    temp: dir,
    privateKeys: [],
    knownHosts: null,
    sshUser: null,
    useInventoryKeyFiles: false,
    logger: new RecordingLogger(),
  });
  onTestFinished(async () => {
    await compose('down', '--volumes');
    await connector.close();
    await rm(dir, { recursive: true });
  });
  await compose('up', '--detach', 'k3s');
  const original = await compose('ps', '--quiet', 'k3s');
  const variables = {
    ansible_connection: 'local',
    dir,
    compose_project: project,
    container_name: `${project}-k3s-1`,
    agent_container_name: `${project}-k3s-agent-1`,
  };
  const host = sketchFleet('head', { hosts: { n1: variables } }).clusters[0]?.hosts[0] as Host;
  const hosts = createHosts(connector, { replaceEntrypoint: true });
  const observe = async () => (await hosts.observe(host)) as ReachedHost;
  const run = async (action: HostAction) =>
    expect(await hosts.executeStep(host, { host: 'n1', why: '', ...action }, await observe(), null)).toEqual({
      ok: true,
    });

  expect(await createHosts(connector).observe(host)).toMatchObject({ obstacle: expect.stringContaining('/start.sh') });
  expect(await observe()).toMatchObject({ obstacle: null, hasGuards: false });

  // A custom entrypoint can declare that it has guards.
  await appendFile(join(dir, 'start.sh'), '# fleet-role-guards\n');
  expect(await createHosts(connector).observe(host)).toMatchObject({ obstacle: null });

  // Such an entrypoint, like the collection's, has settings that ours would drop.
  const expectEntrypoint = async (program: string) => {
    await run({ action: 'install-guards' });
    expect(await observe()).toMatchObject({ hasGuards: true });
    expect(JSON.parse(await compose('config', '--format', 'json')).services.k3s.entrypoint).toContain(program);
  };
  await expectEntrypoint('/start.sh');
  await writeFile(join(dir, 'start.sh'), UNGUARDED);
  await expectEntrypoint(OURS);

  // A replacement that has not taken effect yet is withdrawn once the entrypoint has guards.
  await appendFile(join(dir, 'start.sh'), '# fleet-role-guards\n');
  expect(await observe()).toMatchObject({ hasGuards: false });
  await expectEntrypoint('/start.sh');
  await writeFile(join(dir, 'start.sh'), UNGUARDED);

  await expectEntrypoint(OURS);
  expect(await observe()).toMatchObject({ services: { value: { server: { guarded: false } } } });
  expect(await compose('ps', '--quiet', 'k3s')).toBe(original);

  await run({ action: 'write-role', role: 'nobody' });
  await run({ action: 'restart-service', role: 'server' });
  await until('the guards idle the server', async () => /node-entrypoint: .*idl/i.test(await compose('logs', 'k3s')));
  expect(await observe()).toMatchObject({ services: { value: { server: { guarded: true, state: 'held' } } } });
});
