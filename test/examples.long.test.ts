import { readdirSync, readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { command } from './helpers/command.js';
import { GitRepository } from './helpers/git-server.js';
import type { ClusterJson } from './helpers/plan-schema.js';
import { type RunHere, runHere } from './helpers/run-here.js';
import { temporaryFolder } from './helpers/temporary.js';

// Plans each example, both unchanged and after a typical edit.

const EXAMPLES = fileURLToPath(new URL('../examples', import.meta.url));
type Files = Readonly<Record<string, string>>;

function filesOf(example: string): Files {
  const folder = join(EXAMPLES, example);
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(paths.map((path) => [path.slice(folder.length + 1), readFileSync(path, 'utf8')]));
}

let folder: string;
let repository: GitRepository;
beforeAll(async () => {
  folder = await temporaryFolder('examples');
  repository = await GitRepository.create(folder);
});
afterAll(() => rm(folder, { recursive: true, force: true }));

/** Plans an example after replacing `from` with `to` in each edited file. */
async function planOf(
  example: string,
  edits: readonly (readonly [file: string, from: string, to: string])[],
  inputs: Readonly<Record<string, string>> = {},
): Promise<RunHere & { cluster: ClusterJson }> {
  const files = { ...filesOf(example) };
  const base = await repository.commit(files, { from: null });
  for (const [file, from, to] of edits) {
    expect(files[file]).toContain(from);
    files[file] = (files[file] ?? '').replace(from, to);
  }
  const head = edits.length === 0 ? base : await repository.commit(files);
  const done = await runHere({ mode: 'plan', repository: folder, ref: head, 'base-ref': base, ...inputs });
  return { ...done, cluster: done.json.clusters[0] as ClusterJson };
}

const rolesOf = ({ hosts }: ClusterJson) => hosts.map(({ name, role }) => `${name} ${role}`);
const kindsOf = ({ changes }: ClusterJson) => changes.map(({ host, kind }) => `${kind} ${host}`);
const GROUPS = { 'cluster-groups': 'berlin, lisbon' };
const inputsOf = (example: string): Record<string, string> => (example === 'two-clusters' ? GROUPS : {});

const fleets = readdirSync(EXAMPLES).filter((name) => !['node', 'playbooks', 'renovate', 'workflow'].includes(name));

describe('every example', () => {
  test('is covered by this file', () => {
    expect(fleets.sort()).toEqual(['headscale', 'k3s-ansible', 'native', 'sqlite', 'tailscale', 'two-clusters']);
  });

  test.each(fleets)('is valid and plans no changes or warnings: %s', async (example) => {
    const { verdict, json } = await planOf(example, [], inputsOf(example));
    expect(verdict).toMatchObject({ exitCode: 0, result: 'unchanged' });
    expect(json.clusters.length).toBeGreaterThan(0);
    for (const cluster of json.clusters) {
      expect(cluster).toMatchObject({ valid: true, problems: [], warnings: [], changes: [], steps: [], refusals: [] });
    }
  });

  test.each(fleets)('has a README: %s', (example) => {
    expect(filesOf(example)['README.md']).toMatch(/^# \S/);
  });
});

test('the npm package has every file of the examples', { timeout: 60_000 }, async () => {
  const cwd = join(EXAMPLES, '..');
  const [{ files }] = JSON.parse(await command('npm', ['pack', '--dry-run', '--json', '--offline'], { cwd }));
  const packed = files.map(({ path }: { path: string }) => join(cwd, path));
  const present = readdirSync(EXAMPLES, { recursive: true, withFileTypes: true })
    .filter((entry) => !entry.isDirectory())
    .map((entry) => join(entry.parentPath, entry.name));
  expect(present).toContain(join(EXAMPLES, 'node/node-entrypoint.sh'));
  expect(present.filter((path) => !packed.includes(path))).toEqual([]);
});

test('examples/node has the bundled entrypoint, or else needs "npm run bundle"', () => {
  const bundled = readFileSync(join(EXAMPLES, '../dist/node/node-entrypoint.sh'), 'utf8');
  expect(filesOf('node')['node-entrypoint.sh']).toBe(bundled);
});

describe('tailscale', () => {
  test('has its first three hosts as servers, by their names on the tailnet', async () => {
    const { cluster } = await planOf('tailscale', []);
    expect(cluster).toMatchObject({ bootstrap: 'mini-1', servers: ['mini-1', 'mini-2', 'mini-3'] });
    expect(cluster.hosts.at(-1)).toMatchObject({
      name: 'laptop-1',
      role: 'agent',
      joinUrl: 'https://mini-1.example.ts.net:6443',
      connection: { host: 'laptop-1.example.ts.net', user: 'fleet' },
    });
  });

  test('moves a server as its README describes, with 3, then 4, then 3 voters', async () => {
    const readme = filesOf('tailscale')['README.md'] ?? '';
    const lines = [...readme.matchAll(/^ {4}(mini-\d): (\{.*\})$/gm)].map(([, host, vars]) => [host, vars] as const);
    expect(lines).toHaveLength(2);
    const edits = lines.map(([host, vars]) => ['inventory.yml', `    ${host}:\n`, `    ${host}: ${vars}\n`] as const);
    const { verdict, cluster } = await planOf('tailscale', edits);
    expect(verdict).toMatchObject({ exitCode: 0, result: 'planned' });
    expect(kindsOf(cluster)).toEqual(expect.arrayContaining(['promotion mini-4', 'demotion mini-2']));
    expect(cluster.refusals).toEqual([]);
    const votes = cluster.steps.flatMap(({ voters }) => (voters === null ? [] : [voters.after.length]));
    expect(Math.max(...votes)).toBe(4);
    expect(votes.at(-1)).toBe(3);
    for (const { voters } of cluster.steps) expect(voters?.healthy).toBeGreaterThanOrEqual(voters?.quorum ?? 0);
  });
});

describe('headscale', () => {
  test('is reached by addresses that work without the mesh, and joins over it', async () => {
    const { cluster } = await planOf('headscale', []);
    expect(cluster.hosts.map(({ connection }) => connection.host)).toEqual(
      ['11', '12', '13', '21', '22'].map((last) => `203.0.113.${last}`),
    );
    expect(cluster.hosts.map(({ joinUrl }) => joinUrl)).toEqual([
      null,
      ...Array(4).fill('https://head-1.mesh.example.net:6443'),
    ]);
  });

  test('adds an agent', async () => {
    const last = '    work-2: {';
    const { cluster } = await planOf('headscale', [
      [
        'inventory.yml',
        last,
        `    work-3: { ansible_host: 203.0.113.23, github_runner_cluster_node_role: agent }\n${last}`,
      ],
    ]);
    expect(kindsOf(cluster)).toEqual(['added work-3']);
    const hosts = cluster.steps.map(({ host }) => host);
    expect(new Set(hosts)).toEqual(new Set(['work-3']));
  });
});

describe('native', () => {
  test('uses sudo on every host, and IP addresses in join URLs', async () => {
    const { cluster } = await planOf('native', []);
    for (const host of cluster.hosts) {
      expect(host).toMatchObject({ runtime: 'native', connection: { user: 'fleet', become: true } });
    }
    expect(rolesOf(cluster)).toEqual(['rack-1 server', 'rack-2 server', 'rack-3 server', 'rack-4 agent']);
    expect(cluster.hosts[3]?.joinUrl).toBe('https://192.0.2.11:6443');
  });
});

describe('two-clusters', () => {
  test('plans each cluster independently', async () => {
    const edit = ['inventory.yml', '        berlin-4:\n', '        berlin-4:\n        berlin-5:\n'] as const;
    const { verdict, json } = await planOf('two-clusters', [edit], GROUPS);
    expect(verdict).toMatchObject({ exitCode: 0, result: 'planned' });
    expect(json.clusters.map(({ name, controller, servers }) => [name, controller, servers])).toEqual([
      ['berlin', true, ['berlin-1', 'berlin-2', 'berlin-3']],
      ['lisbon', false, ['lisbon-1']],
    ]);
    expect(json.clusters.map(kindsOf)).toEqual([['added berlin-5'], []]);
    expect(json.clusters[1]?.hosts[1]?.joinUrl).toBe('https://lisbon-1.example.ts.net:16443');
  });
});

describe('sqlite', () => {
  test('adds and removes agents while keeping its single server', async () => {
    const { verdict, cluster } = await planOf('sqlite', [['inventory.yml', '    nuc-3:\n', '    nuc-4:\n']]);
    expect(verdict).toMatchObject({ exitCode: 0, result: 'planned' });
    expect(cluster).toMatchObject({ datastore: 'sqlite', servers: ['nuc-1'] });
    expect(kindsOf(cluster)).toEqual(expect.arrayContaining(['added nuc-4', 'removed nuc-3']));
  });

  test('grows to three servers when the datastore changes to etcd', async () => {
    const { cluster } = await planOf('sqlite', [['inventory.yml', 'datastore: sqlite', 'datastore: etcd']]);
    expect(cluster).toMatchObject({ valid: true, refusals: [], servers: ['nuc-1', 'nuc-2', 'nuc-3'] });
  });

  test('refuses to move its server', async () => {
    const { verdict, cluster } = await planOf('sqlite', [
      ['inventory.yml', 'nuc-1: { github_runner_cluster_node_role: server }', 'nuc-1:'],
      ['inventory.yml', '    nuc-2:\n', '    nuc-2: { github_runner_cluster_node_role: server }\n'],
    ]);
    expect(verdict).toMatchObject({ exitCode: 1, result: 'refused' });
    expect(cluster.refusals.map(({ code }) => code)).toContain('sqlite-moves');
  });
});
