import { chmod, lstat, mkdir, readdir, readFile, rename, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { editsForJoinUrl, editsForRole } from '#adapters/hosts/compose/env.js';
import { removeManagedFilesScript } from '#adapters/hosts/compose/files.js';
import { inspectScript, parseProject } from '#adapters/hosts/compose/inspect-project.js';
import { INSPECT_FORMAT_1, readFormat1, upgradeScript } from '#adapters/hosts/format-migration/compose.js';
import { asset } from '#assets.js';
import { tryCommand } from '../../helpers/command.js';
import { sketchFleet } from '../../helpers/inventory.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { killBeforeChange } from './kill.js';
import { composeFiles, composeListing, FORMATS, type Format, OVERRIDE, PROJECT } from './releases.js';

const HOST = {
  role: 'server',
  joinUrl: 'https://node2:6443',
  identity: '5c0ffee0',
  servers: ['node1', 'node2'],
} as const;

async function createProject(format: Format, replacesEntrypoint = false) {
  const directory = await temporaryFolder('upgrade');
  onTestFinished(() => rm(directory, { recursive: true }));
  const path = (name: string) => join(directory, name);
  await mkdir(path('fleet-role.d'));
  const files = Object.entries(composeFiles(format, HOST, replacesEntrypoint)).map(([name, file]) => ({
    name: name.slice(PROJECT.length + 1),
    ...file,
  }));
  files.push({ name: '.env', text: `K3S_TOKEN=secret\n${composeListing(format)}`, mode: 0o600 });
  for (const { name, text, mode } of files) await writeFile(path(name), text, { mode });
  const run = (input: string) => tryCommand('sh', ['-c', input], { cwd: directory });
  const survey = async () => readFormat1((await run(INSPECT_FORMAT_1)).stdout.split('\n'));
  const script = async (role = 'server') =>
    upgradeScript({
      format1: await survey(),
      files: new Map([['role', role]]),
      dockerError: null,
      containers: { server: { id: 'c1' } },
    });
  return { files, path, run, script, read: (name: string) => readFile(path(name), 'utf8') };
}

const UPGRADED: Readonly<Record<string, string>> = {
  'fleet-role.d/fleet-role-is.sh': asset('node/fleet-role-is.sh'),
  'fleet-role.d/node-entrypoint.sh': asset('node/node-entrypoint.sh'),
  '.env': `K3S_TOKEN=secret\nCOMPOSE_FILE=docker-compose.yml:${OVERRIDE}\n`,
};

test('format 2 needs no upgrade', async () => {
  expect(await (await createProject(2)).script()).toBe('');
});

test('an upgrade killed before any of its changes leaves complete files, and the next run finishes it', async () => {
  let kills = 0;
  for (; ; kills++) {
    const { files, path, read, run, script } = await createProject(1, true);
    const { stdout } = await run(`${killBeforeChange(kills + 1, path('changes'))}${await script()}echo done`);
    for (const { name, text, mode } of files) {
      expect([text, UPGRADED[name]], name).toContain(await read(name));
      expect((await stat(path(name))).mode & 0o777, name).toBe(mode);
    }
    expect((await run(await script())).code).toBe(0);
    for (const { name, text } of files) expect(await read(name), name).toBe(UPGRADED[name] ?? text);
    expect(await readdir(path('.'), { recursive: true })).not.toContainEqual(expect.stringMatching(/\.new$/));
    expect(await script()).toBe('');
    if (stdout === 'done\n') break;
  }
  expect(kills).toBe(4);
});

test('a symlinked .env stays a symlink, and its target becomes private', async () => {
  const { path, read, run, script } = await createProject(1);
  await rename(path('.env'), path('secrets'));
  await chmod(path('secrets'), 0o644);
  await symlink('secrets', path('.env'));
  await run(await script());
  expect((await lstat(path('.env'))).isSymbolicLink()).toBe(true);
  expect(await read('secrets')).toBe(UPGRADED['.env']);
  expect((await stat(path('secrets'))).mode & 0o777).toBe(0o600);
});

test('the restart policy of an unfinished demotion is restored only once the host is a server again', async () => {
  const { path, script } = await createProject(1);
  await writeFile(path('fleet-role.d/restart-policy'), 'unless-stopped\n');
  for (const role of ['', 'agent']) expect(await script(role)).not.toContain('docker update');
  expect(await script('server')).toContain("docker update --restart='unless-stopped' c1");
});

test('a .env in the layout of format 1 gives the agent its join URL as K3S_URL', () => {
  const env = ['K3S_JOIN_SERVER_URL', 'K3S_URL', 'K3S_DATASTORE'].map((name, index) => ({
    line: index + 1,
    name,
    value: '',
  }));
  const agentUrl = { line: 2, text: `K3S_URL=${HOST.joinUrl}` };
  expect(editsForJoinUrl(env, 'agent', HOST.joinUrl)).toEqual([agentUrl]);
  const node = { joinUrl: HOST.joinUrl, nodeName: null, tlsSans: [], agentContainer: 'agent' };
  expect(editsForRole(env, 'agent', node, [])).toEqual([
    agentUrl,
    { line: 1, text: `K3S_JOIN_SERVER_URL=${HOST.joinUrl}` },
  ]);
});

test.each(FORMATS)('controller off keeps a join URL that format %s wrote only to join-url', async (format) => {
  const { path, read, run } = await createProject(format);
  await writeFile(path('.env'), 'K3S_JOIN_SERVER_URL=https://gone:6443\n');
  const hosts = { node2: {}, node1: { dir: path('.'), node_role: 'server' }, node3: {} };
  const host = sketchFleet('commit', { groupVars: { tailnet_domain: 'example.ts.net' }, hosts }).clusters[0].hosts[1];
  const { stdout } = await run(`docker() { exit 9; }\n${inspectScript(host)}`);
  await run(removeManagedFilesScript(host, parseProject({ kind: 'done', stdout })));
  expect(await readdir(path('fleet-role.d'))).not.toContain('join-url');
  expect(await read('.env')).toBe(`K3S_JOIN_SERVER_URL=${HOST.joinUrl}\n`);
});
