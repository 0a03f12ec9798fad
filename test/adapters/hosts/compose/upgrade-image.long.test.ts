import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { compose } from '#adapters/hosts/compose/runtime.js';
import * as waitModule from '#adapters/os/wait.js';
import { checkImages } from '#core/preflight/starts.js';
import { known } from '#core/state/observed/known.js';
import { PREVIOUS_IMAGE } from '../../../compatibility/stored-formats/releases.js';
import { sketchFleet } from '../../../helpers/inventory.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

// The real scripts, with upgrade-docker.sh as `docker`.

const [OLD, NEW] = ['v1.33.6+k3s1', 'v1.33.7+k3s3'];
const STAGED = 'fleet-role-staged:github-runner-agent';
const envWith = (tag: string) => `K3S_TOKEN=a|b&c\nK3S_VERSION=${tag}\nTAILSCALE_VERSION=v1.102.4\n`;
const [OLD_ENV, NEW_ENV] = [envWith('v1.33.6-k3s1'), envWith('v1.33.7-k3s3')];
const BUILT = 'source=build name=node release=$tag reads=K3S_VERSION';
const UPGRADED = { env: NEW_ENV, images: { node: NEW }, container: NEW };

/** An agent on the release OLD. `project` is described in upgrade-docker.sh. */
async function agent({ env = OLD_ENV, project = BUILT, images = { node: OLD } as object } = {}) {
  const dir = await temporaryFolder('upgrade-image');
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const [host] = sketchFleet('commit', { hosts: { n1: { dir } } }).clusters[0].hosts;
  const write = (name: string, text = '') => writeFileSync(join(dir, name), text);
  const read = (name: string) => readFileSync(join(dir, name), 'utf8');
  mkdirSync(join(dir, 'images'));
  copyFileSync(new URL('upgrade-docker.sh', import.meta.url), join(dir, 'docker'));
  chmodSync(join(dir, 'docker'), 0o755);
  for (const [name, version] of Object.entries(images)) write(`images/${name}`, `${version}\n`);
  write('.env', env);
  write('project', project);
  write('container', OLD);
  vi.spyOn(waitModule, 'realSleep').mockReturnValue(async () => {});
  const run = async (script: string) => {
    const noDelay = 'request=; sleep() { [ -z "$request" ] || exec sleep "$@"; }';
    const options = { encoding: 'utf8', env: { PATH: `${dir}:/usr/bin:/bin` } } as const;
    const { status, stdout, stderr } = spawnSync('sh', ['-c', `${noDelay}\n${script}`], options);
    return { kind: status === 0 ? 'done' : 'exited', code: status, stdout, stderr };
  };
  const step = (version: string) => ({ action: 'restart-service', host: 'n1', role: 'agent', version });
  return {
    dir,
    run,
    write,
    /** The results of the preflight checks. */
    async check({ builds = true, version = NEW } = {}) {
      const request = { step: step(version), versions: [version], builds, progress() {} };
      const evidence = await compose.inspectStart({ connection: { run }, host }, request, null);
      return checkImages(null, [{ host: { name: 'n1' }, role: 'agent', version, evidence }], new Map());
    },
    restart: (version = NEW, fields = {}) =>
      compose.executeStep(
        { connection: { run }, host },
        { ...step(version), ...fields },
        { services: known({}) },
        null,
      ),
    state: () => ({
      env: read('.env'),
      images: Object.fromEntries(readdirSync(join(dir, 'images')).map((name) => [name, read(`images/${name}`).trim()])),
      container: read('container').trim(),
    }),
  };
}

async function upgrade(host: Awaited<ReturnType<typeof agent>>, version = NEW) {
  expect(await host.check({ version })).toMatchObject([{ status: 'pass' }, { status: 'pass' }]);
  expect(await host.restart(version)).toEqual({ ok: true });
  return host.state();
}

test('a dry run writes nothing', async () => {
  const host = await agent();
  expect(await host.check({ builds: false })).toMatchObject([{ status: 'pass', notice: expect.any(String) }]);
  expect(host.state()).toEqual({ env: OLD_ENV, images: { node: OLD }, container: OLD });
});

test.each([
  { image: 'a built image', project: BUILT },
  { image: 'a pulled tag that moves', project: `source=pull name=node release=${NEW} reads=` },
])('$image is staged beside the one in use, which only the restart replaces', async ({ project }) => {
  const host = await agent({ project });
  await host.check();
  expect(host.state()).toEqual({ env: OLD_ENV, images: { node: OLD, [STAGED]: NEW }, container: OLD });
  // A later run finds the image staged.
  host.write('offline');
  expect(await upgrade(host)).toEqual(UPGRADED);
  expect(statSync(join(host.dir, '.env')).mode & 0o777).toBe(0o600);
});

test.each(['build', 'pull'])('an image that is named after its version gets the new name: %s', async (source) => {
  const images = { 'k3s:v1.33.6-k3s1': OLD };
  const host = await agent({ project: `source=${source} name=k3s:$tag release=$tag reads=K3S_VERSION`, images });
  expect(await upgrade(host)).toEqual({ ...UPGRADED, images: { ...images, 'k3s:v1.33.7-k3s3': NEW } });
});

test.each([
  { before: 'the playbook has written .env', env: NEW_ENV, images: { node: OLD } },
  { before: 'the image in use has been replaced', env: NEW_ENV, images: { node: NEW } },
  { before: 'another upgrade was abandoned', env: OLD_ENV, images: { node: OLD, [STAGED]: 'v1.33.7+k3s1' } },
])('an upgrade succeeds after $before', async ({ env, images }) => {
  expect(await upgrade(await agent({ env, images }))).toEqual(UPGRADED);
});

test.each([
  ['A=b', 'A=b\nK3S_VERSION=v1.33.7-k3s3\n'],
  [envWith(''), NEW_ENV],
  [envWith('latest'), NEW_ENV],
  [envWith(OLD), envWith(NEW)],
  [envWith('1.33.6-k3s1'), envWith('1.33.7-k3s3')],
  [envWith('"v1.33.7-k3s3"'), envWith('"v1.33.7-k3s3"')],
])('the .env %j becomes %j', async (env, expected) => {
  expect(await upgrade(await agent({ env }))).toEqual({ ...UPGRADED, env: expected });
});

test('.env gets no version if the Compose file names the new release itself', async () => {
  const host = await agent({ env: 'A=b\n', project: `source=pull name=node release=${NEW} reads=`, images: {} });
  expect(await upgrade(host)).toEqual({ ...UPGRADED, env: 'A=b\n' });
});

test.each(['tag', 'up'])('a restart that ends at "docker %s" is finished without another build', async (command) => {
  const host = await agent();
  await host.check();
  host.write(`fails-${command}`);
  expect(await host.restart()).toMatchObject({ ok: false });
  rmSync(join(host.dir, `fails-${command}`));
  host.write('offline');
  expect(await upgrade(host)).toEqual(UPGRADED);
});

test('the same step puts the old release back', async () => {
  const host = await agent();
  await upgrade(host);
  expect(await upgrade(host, OLD)).toEqual({ env: OLD_ENV, images: { node: OLD }, container: OLD });
});

test('the image that 14314c3 has kept brings the old release back without a build', async () => {
  const host = await agent({ env: NEW_ENV, images: { node: NEW, [PREVIOUS_IMAGE]: OLD } });
  host.write('container', NEW);
  host.write('offline');
  expect(await upgrade(host, OLD)).toMatchObject({ env: OLD_ENV, images: { node: OLD }, container: OLD });
});

describe('the image in use is kept', () => {
  const PREVIOUS = 'fleet-role-previous:github-runner-agent';
  const LATER = 'v1.33.8+k3s1';

  async function upgraded() {
    const host = await agent();
    const labels = { 'com.docker.compose.project': 'github-runner', 'com.docker.compose.service': 'k3s-agent' };
    const container = { id: 'c1', name: '/agent', image: 'gone', imageName: 'node', state: 'exited', restarts: 0 };
    const details = { mounts: [], labels, command: ['k3s', 'agent'], environment: {} };
    host.write('inspection', `container ${JSON.stringify({ ...container, ...details })}\n`);
    expect((await upgrade(host)).images).toEqual({ node: NEW, [PREVIOUS]: OLD });
    return host;
  }

  test('and brings the old release back without a build', async () => {
    const host = await upgraded();
    host.write('offline');
    expect(await upgrade(host, OLD)).toEqual({ env: OLD_ENV, images: { node: OLD, [PREVIOUS]: OLD }, container: OLD });
  });

  test.each([
    { fields: { keepsRelease: OLD }, previous: OLD },
    { fields: { replacesFailed: true }, previous: OLD },
    { fields: { keepsRelease: NEW }, previous: NEW },
  ])('until a later one is verified: $fields', async ({ fields, previous }) => {
    const host = await upgraded();
    await host.check({ version: LATER });
    expect(await host.restart(LATER, fields)).toEqual({ ok: true });
    expect(host.state().images).toEqual({ node: LATER, [PREVIOUS]: previous });
  });
});

test.each([BUILT, 'source=pull name=k3s:$tag release=$tag reads=K3S_VERSION'])(
  'the command in the refusal stages the image that the run could not: %s',
  async (project) => {
    const host = await agent({ project });
    host.write('offline');
    const results = await host.check();
    expect(results).toMatchObject([{ status: 'failure', evidence: expect.stringContaining('no such release') }]);
    rmSync(join(host.dir, 'offline'));
    expect(await host.run(/"(cd .+)" on n1/.exec(results[0].fix)[1])).toMatchObject({ code: 0 });
    expect(host.state()).toMatchObject({ env: OLD_ENV, images: { node: OLD } });
    host.write('offline');
    expect(await upgrade(host)).toMatchObject({ env: NEW_ENV, container: NEW });
  },
);

test('a project that ignores K3S_VERSION is refused and left as it is, until it reads the variable', async () => {
  const host = await agent({ project: `source=build name=node release=${OLD} reads=` });
  expect((await host.check())[1]).toMatchObject({ status: 'failure', fix: expect.stringContaining('K3S_VERSION') });
  expect(await host.restart()).toEqual({ ok: false, reason: expect.stringContaining(`no image with k3s ${NEW}`) });
  expect(host.state()).toMatchObject({ env: OLD_ENV, images: { node: OLD }, container: OLD });
  host.write('project', BUILT);
  expect(await upgrade(host)).toEqual(UPGRADED);
});
