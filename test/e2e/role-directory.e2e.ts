import { describe, expect, test } from 'vitest';
import { OVERRIDE } from '#core/fleet/tools/collection-override.js';
import { inRoleDirectory } from '#core/state/role-directory.js';
import { BIND_OVERRIDE, createProject, MOUNT, overrideWith, VOLUME_OVERRIDE } from './role-directory-project.js';

// What the containers of a real engine read after each kind of write, in each layout of the role directory.

const OK = { ok: true };
const FENCE = { action: 'write-role', role: 'nobody' };
const SERVER = { action: 'write-role', role: 'server' };
const IDENTITY = { action: 'write-identity', identity: 'uid' };
const INSTALL = { action: 'install-guards' };
const URL = 'https://n2:6443';
const isGuarded = ({ services }, role = 'server'): boolean => services.value[role].guarded;

test.each([2, 4])('in release %i, the container reads what is written', async (release) => {
  const mac = await createProject({ release });
  for (const step of [FENCE, IDENTITY, { action: 'write-join-url', url: URL }])
    expect(await mac.execute(step)).toEqual(OK);
  expect(['role', 'cluster', 'join-url'].map((file) => mac.seen(file))).toEqual(['', 'uid', URL]);
  const expected = { roleFile: 'nobody', clusterId: 'uid', joinUrl: URL, obstacle: null, hasGuards: true };
  expect(await mac.observe()).toMatchObject(expected);
  expect(mac.sh('ls')).toEqual(
    release === 2 ? expect.stringContaining('fleet-role.d') : expect.not.stringContaining('.d\n'),
  );

  // The advice reaches the same directory.
  mac.sh(inRoleDirectory(mac.host, await mac.observe(), 'rm cluster'));
  expect(mac.seen('cluster')).toBeNull();

  mac.sh('docker compose --profile server down');
  expect(await mac.execute(SERVER)).toEqual(OK);
  expect(await mac.observe()).toMatchObject({ roleFile: 'server' });

  mac.stopEngine();
  expect(await mac.observe()).toMatchObject({ hasGuards: true, roleFile: release === 2 ? 'server' : 'unknown' });
  expect(await mac.execute(FENCE)).toMatchObject({ ok: release === 2 });
});

test("an eligible host's fence is a word, which the playbook does not overwrite", async () => {
  const mac = await createProject({ role: 'agent', variables: { voter_eligible: true } });
  expect(await mac.execute(FENCE)).toEqual(OK);
  expect(mac.seen('role')).toBe('fenced');
  expect(await mac.observe()).toMatchObject({ roleFile: 'nobody', storage: { holder: 'agent' } });
});

test('an agent that has kept a replaced directory fails the fence, and is not guarded', async () => {
  const mac = await createProject({ release: 2, role: 'agent' });
  mac.sh('rm -r fleet-role.d');
  const reason = expect.stringContaining(`${mac.name}-agent does not see`);
  expect(await mac.execute(FENCE)).toMatchObject({ ok: false, reason });
  const observed = await mac.observe();
  expect([observed.obstacle, isGuarded(observed, 'agent')]).toEqual([reason, false]);
  mac.sh(`docker restart ${mac.name}-agent`);
  expect(await mac.observe()).toMatchObject({ obstacle: null });
});

test.each([false, true])(
  'a host without its entrypoint has no k3s, and can be fenced unless eligible: %s',
  async (eligible) => {
    const mac = await createProject({ variables: { voter_eligible: eligible } });
    mac.sh(`sed -i 's|"/entrypoint"|"/files/entrypoint"|' docker-compose.yml && docker compose up --no-start k3s`);
    const { services, obstacle } = await mac.observe();
    expect([services.value.server.state, services.value.agent.state]).toEqual(['absent', 'absent']);
    expect(obstacle).toEqual(eligible ? expect.stringContaining('entrypoint is missing') : null);
  },
);

const roles = `roles:${MOUNT}:ro`;
const withVariable = {
  services: { k3s: { volumes: [roles], environment: ['FLEET_ROLE_DIR=/other'] }, 'k3s-agent': { volumes: [roles] } },
  volumes: { roles: {} },
};
const tmpfs = { roles: { driver_opts: { type: 'tmpfs', device: 'tmpfs' } } };

test.each([
  ['another directory', overrideWith([`./other/fleet-role.d:${MOUNT}:ro`]), 'other/fleet-role.d', true],
  ['another directory', overrideWith([`./elsewhere:${MOUNT}:ro`]), 'elsewhere', false],
  ['two volumes', overrideWith([roles], { roles: {}, more: {} }, [`more:${MOUNT}`]), 'more', true],
  ['a volume without a disk', overrideWith([roles], tmpfs), 'plain named volume', false],
  ['a mount inside it', overrideWith([`roles:${MOUNT}`, `./k3s:${MOUNT}/role`], { roles: {} }), `${MOUNT}/role`, true],
  ['another target', overrideWith(['roles:/etc/roles'], { roles: {} }), 'mounts nothing', false],
  ['FLEET_ROLE_DIR', withVariable, 'FLEET_ROLE_DIR=/other', true],
  ['FLEET_ROLE_DIR', withVariable, 'FLEET_ROLE_DIR=/other', false],
])('an override with %s is an obstacle (%#)', async (_, override, seen, isListed) => {
  const mac = await createProject({ override, isListed });
  const observed = await mac.observe();
  expect(observed).toMatchObject({ obstacle: expect.stringContaining(seen), hasGuards: false });
  expect(isGuarded(observed)).toBe(false);
  expect(await mac.execute(SERVER)).toMatchObject({ ok: false });
});

test.each([2, 4])('release %i is adopted, turned off and adopted again without a new container', async (release) => {
  const mac = await createProject({ release, isListed: false });
  const recreates = () => mac.sh('docker compose --profile server up --detach 2>&1').includes('Recreate');
  expect(await mac.observe()).toMatchObject({ hasGuards: false, obstacle: null });
  expect(mac.sh(`docker volume ls --quiet --filter name=${mac.name}_fleet-role`)).toBe('');
  for (const step of [INSTALL, SERVER, IDENTITY]) expect(await mac.execute(step)).toEqual(OK);
  expect([recreates(), mac.seen('role')]).toEqual([true, 'server']);

  expect(await mac.execute({ action: 'remove-guards' })).toEqual(OK);
  expect(mac.sh('ls; cat .env')).not.toContain(OVERRIDE);
  expect(mac.sh(`docker exec ${mac.name}-server ls -A ${MOUNT}`)).toBe('');
  expect(await mac.observe()).toMatchObject({ managedFiles: 'none' });

  for (const step of [INSTALL, SERVER]) expect(await mac.execute(step)).toEqual(OK);
  expect([recreates(), mac.seen('role'), isGuarded(await mac.observe())]).toEqual([false, 'server', true]);
});

describe('what commit 19418044 has left', () => {
  const FILES = { role: 'server', 'join-url': URL, servers: 'n1 n2 n3', cluster: 'uid' };
  const leave = (mac, files: object) => {
    for (const [name, text] of Object.entries(files)) mac.write(`fleet-role.d/${name}`, text && `${text}\n`);
  };

  test('beside the volume is no guard until it is moved there', async () => {
    const mac = await createProject();
    leave(mac, FILES);
    const roleVolume = { hasStrandedFiles: true };
    expect(await mac.observe()).toMatchObject({
      roleFile: null,
      joinUrl: '',
      clusterId: 'uid',
      hasGuards: false,
      roleVolume,
    });
    expect(await mac.execute(INSTALL)).toEqual(OK);
    expect(Object.keys(FILES).map((name) => mac.seen(name))).toEqual(Object.values(FILES));
    expect(mac.sh('ls -d fleet-role.d || :')).toBe('');
    expect(await mac.observe()).toMatchObject({ hasGuards: true });
  });

  test.each([
    { left: { role: 'server' }, role: 'agent', holder: 'agent' },
    { left: { role: '', volumes: 'server' }, role: 'fenced', holder: 'server' },
  ])('as $left leaves the role of a swap as $role', async ({ left, role, holder }) => {
    const mac = await createProject({ role: 'agent', variables: { voter_eligible: true } });
    mac.inVolume('fleet-role', 'echo agent >role');
    leave(mac, { ...FILES, ...left });
    expect(await mac.execute(INSTALL)).toEqual(OK);
    expect([mac.seen('role'), (await mac.observe()).storage.holder]).toEqual([role, holder]);
  });

  test('still guards a container that an update of the collection has not recreated', async () => {
    const mac = await createProject({ release: 2 });
    leave(mac, FILES);
    mac.provision(4, VOLUME_OVERRIDE);
    expect(isGuarded(await mac.observe())).toBe(false);
    expect(await mac.execute(INSTALL)).toEqual(OK);
    expect([mac.seen('role'), mac.inVolume('fleet-role', 'cat cluster')]).toEqual(['server', 'uid']);
    expect(await mac.execute(FENCE)).toEqual(OK);
    expect([mac.seen('role'), mac.inVolume('fleet-role', 'cat role')]).toEqual(['', '']);
    expect(await mac.execute(SERVER)).toEqual(OK);
    expect(await mac.observe()).toMatchObject({ hasGuards: true, roleFile: 'server' });
  });

  test('as its own override of fleet-role.d is replaced by one with the volume', async () => {
    const mac = await createProject();
    mac.write(OVERRIDE, `# Written by fleet-role\n${JSON.stringify(BIND_OVERRIDE)}`);
    leave(mac, FILES);
    expect(await mac.execute(INSTALL)).toEqual(OK);
    const observed = await mac.observe();
    expect([observed.hasGuards, isGuarded(observed), mac.seen('role')]).toEqual([true, true, 'server']);
  });

  test('in the volume after it was turned off is cleared', async () => {
    const mac = await createProject();
    mac.inVolume('fleet-role', 'echo server >role');
    expect(await mac.observe()).toMatchObject({ managedFiles: 'shared' });
    mac.provision(4, null);
    mac.sh(`rm ${OVERRIDE}`);
    expect(await mac.observe()).toMatchObject({ managedFiles: 'own' });
    expect(await mac.execute({ action: 'remove-guards' })).toEqual(OK);
    expect(mac.seen('role')).toBeNull();
  });
});

test("a start switches the services of the roles, and a purge deletes the admin's three kubeconfigs", async () => {
  const mac = await createProject();
  const running = () => mac.sh(`docker compose --profile '*' ps --services --status running`).split('\n').sort();
  const kubeconfig = 'certificate-authority-data: Y2E=\nserver: https://127.0.0.1:6443\nuser:\nclient-key-data: a2V5';
  mac.write('kubeconfig/kubeconfig.yaml', kubeconfig);
  mac.inVolume('k3s-kubeconfig', `echo "${kubeconfig}" >kubeconfig.yaml`);
  mac.inVolume('k3s-data', `mkdir -p server/db.demoted && echo "${kubeconfig}" >admin-kubeconfig.yaml`);
  const switchTo = async (role: string, from: string) => {
    expect(await mac.execute({ action: 'stop-service', role: from })).toEqual(OK);
    expect(await mac.execute({ action: 'start-service', role })).toMatchObject(OK);
  };
  await switchTo('agent', 'server');
  expect(running()).toEqual(['k3s-agent', 'prune']);

  const { paths } = (await mac.listKeys()).value;
  expect(paths).toEqual([
    '/var/lib/github-runner-kubeconfig/kubeconfig.yaml',
    `${mac.host.directory}/kubeconfig/kubeconfig.yaml`,
    '/var/lib/rancher/k3s/admin-kubeconfig.yaml',
  ]);
  expect(await mac.execute({ action: 'purge-keys', paths })).toEqual(OK);
  expect([mac.sh('ls kubeconfig'), mac.inVolume('k3s-kubeconfig', 'ls'), mac.inVolume('k3s-data', 'ls')]).toEqual([
    '',
    '',
    'server',
  ]);

  await switchTo('server', 'agent');
  expect(running()).toEqual(['k3s', 'mirror', 'prune']);
});
