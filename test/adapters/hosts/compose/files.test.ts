import { execFileSync } from 'node:child_process';
import { chmodSync, chownSync, existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import {
  classifyManagedFiles,
  installOverrideScript,
  removeManagedFilesScript,
} from '#adapters/hosts/compose/files.js';
import { inspectScript, parseProject } from '#adapters/hosts/compose/inspect-project.js';
import { writeRoleFilesScript } from '#adapters/hosts/compose/role-files.js';
import { OVERRIDE } from '#core/fleet/tools/collection-override.js';
import { sketchFleet } from '../../../helpers/inventory.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

const ENV = 'K3S_TOKEN=secret\nCOMPOSE_FILE=/project/docker-compose.yml:/project/extra.yml\n';

/** A project directory after adoption. The scripts run in a real shell, where any call of docker fails. */
async function adoptedProject(variables = {}, env = ENV, volume = null) {
  const dir = await temporaryFolder('compose-files');
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const host = sketchFleet('commit', { hosts: { n1: { dir, ...variables } } }).clusters[0]?.hosts[0];
  assert(host);
  const sh = (script: string) =>
    execFileSync('sh', ['-c', `docker() { exit 9; }\n${script}`], { cwd: dir, encoding: 'utf8' });
  const inspect = () => parseProject({ kind: 'done', stdout: sh(inspectScript(host)) });
  const read = (name: string) => readFileSync(join(dir, name), 'utf8');
  writeFileSync(join(dir, '.env'), env, { mode: 0o600 });
  const service = (name: string) => ({ service: name, entrypoint: '', volumes: [] });
  const definitions = { server: service('k3s'), agent: service('k3s-agent') };
  const roleDirectory = { ...inspect().roleDirectory, volume };
  sh(`compose() { cat ${OVERRIDE}; }\n${installOverrideScript({ ...inspect(), definitions, roleDirectory })}`);
  sh(
    writeRoleFilesScript(inspect(), {
      role: 'server',
      'join-url': 'https://n2:6443',
      servers: 'n1',
      cluster: 'uid',
      'applied-role': 'server',
    }),
  );
  return { dir, host, sh, inspect, read };
}

test('the override is listed, and mounts the role directory read-only in both services', async () => {
  const { read } = await adoptedProject();
  expect(read('.env')).toBe(`${ENV.trim()}:/project/${OVERRIDE}\n`);
  const volumes = [{ source: './fleet-role.d', target: '/etc/github-runner', read_only: true }];
  expect(parse(read(OVERRIDE)).services).toMatchObject({ k3s: { volumes }, 'k3s-agent': { volumes } });
});

test.each([
  { variables: {}, keepsOverride: false, files: [] },
  { variables: { voter_pinned: true }, keepsOverride: true, files: [] },
  { variables: { compose_files: [OVERRIDE] }, keepsOverride: true, files: [] },
  { variables: { voter_eligible: true }, keepsOverride: true, files: ['join-url', 'role'] },
  { variables: { role_controller: true, fleet_role_enabled: false }, keepsOverride: true, files: ['join-url', 'role'] },
])(
  'controller off with $variables keeps the override: $keepsOverride, and the files $files',
  async ({ variables, keepsOverride, files }) => {
    const { dir, host, sh, inspect, read } = await adoptedProject(variables);
    const listed = read('.env');
    expect(classifyManagedFiles(host, inspect())).toBe('own');
    sh(removeManagedFilesScript(host, inspect()));
    expect(read('.env')).toBe(keepsOverride ? listed : ENV);
    expect(statSync(join(dir, '.env')).mode & 0o777).toBe(0o600);
    expect(existsSync(join(dir, OVERRIDE))).toBe(keepsOverride);
    expect(readdirSync(join(dir, 'fleet-role.d')).sort()).toEqual(files);
    expect(classifyManagedFiles(host, inspect())).toBe('none');
  },
);

test('an edit makes a readable .env private, and keeps its owner', async () => {
  const { dir, host, sh, inspect, read } = await adoptedProject();
  const path = join(dir, '.env');
  chmodSync(path, 0o644);
  if (process.getuid?.() === 0) chownSync(path, 1234, 5678);
  const { uid, gid } = statSync(path);
  sh(removeManagedFilesScript(host, inspect()));
  expect(read('.env')).toBe(ENV);
  expect(statSync(path)).toMatchObject({ mode: 0o100600, uid, gid });
});

test('an exported COMPOSE_FILE with another separator is edited in place', async () => {
  const env = 'COMPOSE_PATH_SEPARATOR=,\nexport COMPOSE_FILE=docker-compose.yml,extra.yml\n';
  const { host, sh, inspect, read } = await adoptedProject({}, env);
  expect(read('.env')).toBe(`${env.trim()},${OVERRIDE}\n`);
  sh(removeManagedFilesScript(host, inspect()));
  expect(read('.env')).toBe(env);
});

test.each([
  { inContainer: 'https://retired:6443', kept: ['join-url'] },
  { inContainer: 'https://n2:6443', kept: [] },
  { inContainer: '', kept: [] },
])('controller off keeps $kept for a server container with the URL $inContainer', async ({ inContainer, kept }) => {
  const { dir, host, sh, inspect } = await adoptedProject();
  const server = {
    joinUrl: inContainer,
    mounts: [{ Source: `${dir}/fleet-role.d`, Destination: '/etc/github-runner' }],
  };
  const project = () => ({ ...inspect(), containers: { server, agent: null } });
  sh(removeManagedFilesScript(host, project()));
  expect(readdirSync(join(dir, 'fleet-role.d'))).toEqual(kept);
  expect(classifyManagedFiles(host, project())).toBe('none');
});

test.each([
  { folder: 'collection', volume: { key: 'fleet-role', name: 'github-runner_fleet-role' } },
  { folder: 'collection/release-2', volume: null },
])(
  "in the collection's project, the mount is written as the playbook in $folder will write it",
  async ({ folder, volume }) => {
    const { read } = await adoptedProject({}, `${ENV}K3S_CONTAINER_NAME=github-runner-k3s\n`, volume);
    const shipped = parse(
      readFileSync(new URL(`../../../test-fleet/tools/${folder}/${OVERRIDE}`, import.meta.url), 'utf8'),
    );
    const { regrade, ...nodes } = shipped.services;
    const written = parse(read(OVERRIDE));
    expect(written.services).toEqual(nodes);
    expect(Object.keys(written.volumes ?? {})).toEqual(Object.keys(shipped.volumes ?? {}));
  },
);
