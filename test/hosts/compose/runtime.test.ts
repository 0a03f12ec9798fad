import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { compose } from '../../../src/hosts/compose/runtime.js';
import { known } from '../../../src/state/observation.js';
import { fleetOf } from '../../helpers/inventory.js';
import { temporaryFolder } from '../../helpers/temporary.js';

const SERVICES = known({ server: { name: 'k3s', guarded: true, state: 'running' }, agent: { state: 'stopped' } });

/** The first of three servers. Its scripts run in a real shell, in which `docker` is the given function body. */
async function server(docker: string) {
  const dir = await temporaryFolder('compose-runtime');
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const [host] = fleetOf('commit', { hosts: { n1: { dir }, n2: {}, n3: {} } }).clusters[0].hosts;
  mkdirSync(join(dir, 'fleet-role.d'));
  writeFileSync(join(dir, 'fleet-role.d/role'), 'server\n');
  const run = async (script: string) => {
    const { status, stdout, stderr } = spawnSync('sh', ['-c', `sleep() { :; }\ndocker() { ${docker}; }\n${script}`], {
      encoding: 'utf8',
    });
    return { kind: status === 0 ? 'done' : 'exited', code: status, stdout, stderr };
  };
  return {
    servers: `${host.tlsSans.join(' ')}\n`,
    read: (name: string) => readFileSync(join(dir, 'fleet-role.d', name), 'utf8'),
    execute: (step) => compose.executeStep({ run }, host, { ...step, host: 'n1' }, { services: SERVICES }, null),
  };
}

test.each([
  { container: 'reads the new file', docker: 'cat fleet-role.d/role', result: { ok: true } },
  {
    container: 'still reads the old role',
    docker: 'echo server',
    result: { ok: false, reason: expect.stringContaining('does not see the change') },
  },
  {
    container: 'cannot be asked',
    docker: 'return 1',
    result: { ok: false, reason: expect.stringContaining('does not see the change') },
  },
])('a fence counts only if the container sees it: the container $container', async ({ docker, result }) => {
  const { execute } = await server(docker);
  expect(await execute({ action: 'write-role', role: 'nobody' })).toEqual(result);
});

test('adoption records the servers although the role file is right already', async () => {
  const { execute, read, servers } = await server('return 1');
  expect(await execute({ action: 'write-identity', identity: 'uid' })).toEqual({ ok: true });
  expect(read('servers')).toBe(servers);
});

test('the restart of a server records the servers of its new SAN list', async () => {
  const { execute, read, servers } = await server(`case "$*" in
    *'config --no-interpolate'*) echo '{"services":{"k3s":{"command":"server"}}}' ;;
    'restart '*) echo "$4" ;;
  esac`);
  await execute({ action: 'restart-service', role: 'server' });
  expect(read('servers')).toBe(servers);
});
