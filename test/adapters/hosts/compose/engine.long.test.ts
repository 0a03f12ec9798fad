import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { describe, expect, type TestContext, test } from 'vitest';
import { parseProject } from '#adapters/hosts/compose/inspect-project.js';
import { observe } from '#adapters/hosts/compose/observe.js';
import { compose } from '#adapters/hosts/compose/runtime.js';
import { command, tryCommand } from '../../../helpers/command.js';
import { sketchFleet } from '../../../helpers/inventory.js';
import { isAlive, temporaryFolder } from '../../../helpers/temporary.js';
import { onPath, shells } from '../../../node/shells.js';
import { OLD_BASH } from '../../../test-fleet/programs.js';

// The error messages are those of the Docker CLI 20.10, 28 and 29.
const STOPPED = 'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?';
const STOPPED_29 =
  'failed to connect to the docker API at unix:///var/run/docker.sock; check if the path is correct and if the daemon is running: dial unix /var/run/docker.sock: connect: no such file or directory';
const CLOSED = 'error during connect: Get "http://docker.sock/v1.47/containers/json?all=1": EOF';
const noContext = (name: string) =>
  `Failed to initialize: unable to resolve docker endpoint: context "${name}": context not found: open meta.json: no such file or directory`;

interface MacOptions {
  readonly sh?: string | null;
  /** What `docker ps` does, what it does with `--host`, and what `docker --version` does. */
  readonly ps: string;
  readonly otherPs?: string;
  readonly version?: string;
  /** The lines of `docker context ls`. */
  readonly contexts?: string;
  readonly profiles?: readonly string[];
}

/** A home directory, and a PATH with a mock of docker and only the tools of macOS. Every process logs its ID. */
async function createMac({ onTestFinished }: TestContext, options: MacOptions) {
  const { sh, ps, otherPs = 'exit 1', version = ':', contexts = '', profiles = [] } = options;
  const home = await temporaryFolder('engine');
  onTestFinished(() => rm(home, { recursive: true }));
  const bin = join(home, 'bin');
  const write = async (path: string, text: string) => {
    await mkdir(dirname(join(home, path)), { recursive: true });
    await writeFile(join(home, path), text, { mode: 0o755 });
  };
  const program = (name: string, text: string) => write(`bin/${name}`, `#!/bin/sh\necho $$ >>${home}/pids\n${text}\n`);
  await program('sleep', `exec ${onPath('sleep')} "$@"`);
  await program('colima', 'limactl "$@"');
  await program('limactl', 'echo "$@"');
  await program(
    'docker',
    `case "$*" in ps*) ${ps} ;; *--version) ${version} ;; --host*) ${otherPs} ;; 'context ls'*) echo "${contexts}" ;;
    compose*) cat ${home}/config.json ;; esac`,
  );
  await symlink(sh ?? '/bin/sh', join(bin, 'sh'));
  for (const tool of ['grep', 'sed', 'tr', 'readlink', 'cat', 'mkdir', 'mv', 'rm', 'sync'])
    await symlink(onPath(tool), join(bin, tool));
  await write('node/fleet-role.d/role', 'server\n');
  for (const profile of profiles) await write(`.colima/${profile}/colima.yaml`, 'runtime: docker\n');
  const host = sketchFleet('commit', { hosts: { n1: { dir: '~/node' } } }).clusters[0].hosts[0];
  const scripts: string[] = [];
  const run = async (script: string) => {
    scripts.push(script);
    const shell = ['-i', `PATH=${bin}`, `HOME=${home}`, 'sh', '-c', script, 'sh', home];
    return { kind: 'done', stdout: await command('env', shell) };
  };
  return {
    bin,
    home,
    scripts,
    write,
    observe: () => observe({ connection: { run }, host }),
    execute: (step, observed) => compose.executeStep({ connection: { run }, host }, step, observed, null),
    async listen(path: string) {
      const server = createServer().listen(join(home, path));
      onTestFinished(() => void server.close());
      await once(server, 'listening');
    },
    async survivors() {
      const ids = (await readFile(join(home, 'pids'), 'utf8')).trim().split('\n').map(Number).filter(isAlive);
      const states = await Promise.all(
        ids.map((id) => tryCommand('ps', ['-o', 'stat=', '-o', 'args=', '-p', String(id)])),
      );
      return states.map(({ stdout }) => stdout.trim()).filter((state) => !/^(Z|$)/.test(state));
    },
  };
}

const COLIMA = 'true colima unix://$HOME/.colima/default/docker.sock';
const DEFAULT = 'true default unix://$HOME/docker.sock';
const fails = (error: string) => `echo '${error}' >&2; exit 1`;
const SHELLS = [
  ...shells().map(({ name, command }) => ({ name, sh: onPath(command[0]) })),
  ...(existsSync(OLD_BASH) ? [{ name: 'bash 4.4', sh: OLD_BASH }] : []),
];

describe.concurrent.each(SHELLS)('under $name', { timeout: 60_000 }, ({ sh }) => {
  test('a hung engine is named in one command, and leaves no process', async (context) => {
    const hangs = "trap '' TERM; exec sleep 120";
    const mac = await createMac(context, { sh, ps: hangs, otherPs: hangs, contexts: COLIMA, profiles: ['default'] });
    await mac.listen('.colima/default/docker.sock');
    const started = Date.now();
    expect(await mac.observe()).toMatchObject({
      kind: 'reached',
      roleFile: 'server',
      services: { kind: 'unknown', why: 'Colima does not respond' },
      datastore: { kind: 'unknown' },
      engine: { state: 'hung', product: 'Colima', command: `PATH=${mac.bin}:$PATH colima restart --force` },
      obstacle: null,
    });
    expect(Date.now() - started).toBeLessThan(30_000);
    expect(mac.scripts).toHaveLength(1);
    await context.expect.poll(mac.survivors, { timeout: 3000 }).toEqual([]);
  });

  test('an engine is not hung if the CLI is slow without it too', async (context) => {
    const mac = await createMac(context, { sh, ps: 'exec sleep 11', version: 'exec sleep 2' });
    expect((await mac.observe()).engine).toBeUndefined();
  });

  test('a reply ends the timer', async (context) => {
    const mac = await createMac(context, { sh, ps: 'exec sleep 1.5', version: 'exec sleep 120' });
    expect((await mac.observe()).engine).toBeUndefined();
    await context.expect.poll(mac.survivors, { timeout: 3000 }).toEqual([]);
  });
});

test("the command for a stopped Colima finds Colima and Lima without the user's PATH", async (context) => {
  const mac = await createMac(context, { ps: fails(STOPPED), contexts: DEFAULT, profiles: ['runners'] });
  const { engine, services } = await mac.observe();
  expect(services).toEqual({ kind: 'unknown', why: 'Colima is not running' });
  const pasted = await command('env', ['-i', 'PATH=/nonexistent', '/bin/sh', '-c', engine.command]);
  expect(pasted).toBe('start --profile runners\n');
});

test('a stopped engine is not at fault if the node runs in another', async (context) => {
  const contexts = `${COLIMA.replace('true', 'false')}\ntrue desktop-linux unix://$HOME/.docker/run/docker.sock`;
  const mac = await createMac(context, { ps: fails(STOPPED), otherPs: 'echo a1', contexts, profiles: ['default'] });
  await mac.listen('.colima/default/docker.sock');
  expect(await mac.observe()).toMatchObject({
    engine: undefined,
    services: { why: expect.stringContaining('Set github_runner_cluster_docker_context to colima') },
  });
});

test('a host without the Docker CLI has no engine fault', async (context) => {
  const mac = await createMac(context, { ps: ':', profiles: ['default'] });
  await rm(join(mac.bin, 'docker'));
  expect(await mac.observe()).toMatchObject({
    engine: undefined,
    services: { why: expect.stringContaining('Install the Docker CLI') },
  });
});

const HUNG = 'no reply from the engine';
const BREW = ['colima', 'limactl', 'docker', 'orb'].map((name) => `/opt/homebrew/bin/${name}`);
const LINUX = ['docker', 'dockerd', 'systemctl', 'sudo'].map((name) => `/usr/bin/${name}`);
const NO_DEFAULT = 'true default absent /var/run/docker.sock';
const profile = (name: string, state = 'absent') => `false - ${state} /Users/a/.colima/${name}/docker.sock`;
const DESKTOP = '/Users/a/.docker/run/docker.sock';
const ORBSTACK = '/Users/a/.orbstack/run/docker.sock';

function projectWith(error: string, endpoints: readonly string[], programs: readonly string[] = BREW) {
  const lines = [
    `docker ${error}`,
    ...endpoints.map((each) => `endpoint ${each}`),
    ...programs.map((each) => `program ${each}`),
  ];
  return parseProject({ kind: 'done', stdout: lines.join('\n') });
}

test.each([
  [STOPPED, [NO_DEFAULT, profile('default')], 'Colima', 'colima start'],
  [STOPPED_29, [NO_DEFAULT, profile('ci'), profile('default', 'runs')], 'Colima', 'colima start --profile ci'],
  [noContext('colima-ci'), [profile('default'), profile('ci')], 'Colima', 'colima start --profile ci'],
  ['context "colima" does not exist', [profile('default'), profile('ci')], 'Colima', 'colima start'],
  [CLOSED, ['true colima present /Users/a/.colima/default/docker.sock'], 'Colima', 'colima restart'],
  [HUNG, ['true default present /Users/a/.colima/docker.sock'], 'Colima', 'colima restart --force'],
  [STOPPED, [`true desktop-linux absent ${DESKTOP}`, profile('default')], 'Docker Desktop', 'docker desktop start'],
  [STOPPED, [NO_DEFAULT, `false desktop-linux absent ${DESKTOP}`], 'Docker Desktop', 'docker desktop start'],
  [HUNG, [`true default present ${DESKTOP}`, profile('default')], 'Docker Desktop', 'docker desktop restart'],
  [STOPPED, [`true default absent ${ORBSTACK}`, `false orbstack absent ${ORBSTACK}`], 'OrbStack', 'orb start'],
  [HUNG, [`true orbstack present ${ORBSTACK}`], 'OrbStack', 'orb restart docker'],
])('a Mac with "%s" and %j has %s: %s', (error, endpoints, product, command) => {
  expect(projectWith(error, endpoints).engine).toEqual({
    state: error === HUNG ? 'hung' : 'stopped',
    product,
    command: `PATH=/opt/homebrew/bin:$PATH ${command}`,
  });
});

test.each([
  [STOPPED, NO_DEFAULT, LINUX, 'sudo systemctl start docker'],
  [HUNG, 'true default present /run/docker.sock', LINUX.slice(0, -1), 'systemctl restart docker'],
  [HUNG, 'no reply absent from the engine', LINUX, 'sudo systemctl restart docker'],
  [STOPPED, 'true rootless absent /run/user/1000/docker.sock', LINUX, 'systemctl --user start docker'],
  [STOPPED, NO_DEFAULT, ['/snap/bin/docker', '/usr/bin/sudo'], 'sudo snap start docker'],
  [STOPPED, NO_DEFAULT, LINUX.slice(0, 2), null],
  [
    STOPPED,
    'true colima-ci absent /data/my vm/ci/docker.sock',
    [],
    "COLIMA_HOME='/data/my vm' colima start --profile ci",
  ],
])('Linux with "%s", %s and %j gets %s', (error, endpoint, programs, command) => {
  expect(projectWith(error, [endpoint], programs).engine).toMatchObject({ product: expect.any(String), command });
});

test.each([
  { name: 'two Colima profiles', endpoints: [NO_DEFAULT, profile('default'), profile('ci')] },
  { name: 'Colima and Docker Desktop', endpoints: [`true default absent ${DESKTOP}`, profile('default')] },
  { name: 'a remote engine', endpoints: ['true default absent tcp://192.0.2.1:2376', profile('default')] },
  { name: 'another product', endpoints: ['true rancher-desktop absent /Users/a/.rd/docker.sock', profile('default')] },
])('no command is guessed for $name', ({ endpoints }) => {
  expect(projectWith(STOPPED, endpoints)).toMatchObject({
    engine: { state: 'stopped', product: null, command: null },
    dockerError: 'the Docker engine is not running',
  });
});

test.each([
  ['permission denied while trying to connect to the Docker daemon socket at unix:///run/docker.sock', 'group docker'],
  ['permission denied while trying to connect to the docker API at unix:///run/docker.sock', 'group docker'],
  [noContext('colmia'), 'the Docker context colmia does not exist'],
  [noContext('colima-ci'), 'the Docker context colima-ci does not exist'],
  ['Error response from daemon: Docker Desktop is manually paused.', 'failed: Error response from daemon'],
  ['', 'it printed no error'],
])('"%s" is no engine fault', (error, advice) => {
  expect(projectWith(error, [NO_DEFAULT, profile('default')])).toMatchObject({
    engine: undefined,
    dockerError: expect.stringContaining(advice),
  });
});

describe("an error from Docker Desktop's socket", () => {
  const desktop = [`true desktop-linux present ${DESKTOP}`];
  const STATUS_500 = 'request returned 500 Internal Server Error for API route and version http://docker.sock/v1.51/x';

  test.each([
    STATUS_500,
    'request returned Internal Server Error for API route and version http://docker.sock/v1.24/containers/json',
    'Error response from daemon: Docker Desktop is unable to start',
    'Error response from daemon: Bad response from Docker engine',
  ])('shows an engine that is starting or hung: %s', (error) => {
    const command = 'docker desktop restart';
    expect(projectWith(error, desktop, []).engine).toEqual({
      state: 'hung',
      product: 'Docker Desktop',
      command,
      error,
    });
  });

  test.each([
    ['permission denied while trying to connect to the docker API at unix:///docker.sock', desktop],
    ['sh: docker: command not found', desktop],
    ['Error response from daemon: Docker Desktop is manually paused.', desktop],
    ['Error response from daemon: client version 1.41 is too old.', desktop],
    ['Error response from daemon: Sign in to continue using Docker Desktop.', desktop],
    [STATUS_500.replace('500 Internal Server Error', '404 Not Found'), desktop],
    [STATUS_500, ['true colima present /Users/a/.colima/default/docker.sock', `false desktop-linux runs ${DESKTOP}`]],
  ])('is not assumed for "%s" with %j', (error, endpoints) => {
    expect(projectWith(error, endpoints)).toMatchObject({ engine: undefined, dockerError: expect.any(String) });
  });
});

test("root does not see the user's running Colima as stopped", () => {
  expect(projectWith(STOPPED, [NO_DEFAULT, profile('default', 'has-project')])).toMatchObject({
    engine: undefined,
    dockerError: expect.stringContaining('without ansible_become'),
  });
});

test.for([
  ['fleet-role.d', { type: 'bind', source: 'HOME/node/fleet-role.d' }, true, 'server'],
  ['a volume', { type: 'volume', source: 'fleet-role' }, true, 'unknown'],
  ['nothing', { type: 'volume', source: 'data', target: '/data' }, false, 'server'],
])('without an engine, Compose shows that the services mount %s', async ([, mount, hasGuards, roleFile], context) => {
  const mac = await createMac(context, { ps: fails(STOPPED), contexts: DEFAULT });
  const config = { services: { k3s: { command: 'server', volumes: [{ target: '/etc/github-runner', ...mount }] } } };
  await mac.write('config.json', JSON.stringify(config).replace('HOME', mac.home));
  expect(await mac.observe()).toMatchObject({ engine: { state: 'stopped' }, hasGuards, roleFile, obstacle: null });
});

test('a fence without an engine records that the server has the volumes', async (context) => {
  const mac = await createMac(context, { ps: fails(STOPPED), contexts: DEFAULT });
  expect(await mac.execute({ action: 'write-role', role: 'nobody' }, await mac.observe())).toEqual({ ok: true });
  expect(await readFile(join(mac.home, 'node/fleet-role.d/volumes'), 'utf8')).toBe('server\n');
});
