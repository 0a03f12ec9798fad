import { execFileSync } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { UserError } from '../../src/errors.js';
import { command } from '../helpers/command.js';
import { GitRepository } from '../helpers/git-server.js';
import { type RunHere, runHere } from '../helpers/run-here.js';
import { temporaryFolder } from '../helpers/temporary.js';

// One run from its inputs to its plan, without GitHub and without hosts.

let folder: string;
let repository: GitRepository;
beforeAll(async () => {
  folder = await temporaryFolder('main');
  repository = await GitRepository.create(folder);
});
afterAll(() => command('rm', ['-rf', folder]));

const inventory = (controller: boolean, hosts = '{ n1: , n2: , n3: }'): Record<string, string> => ({
  'inventory.yml': `github_runner_cluster:\n  vars: { github_runner_cluster_role_controller: ${controller} }\n  hosts: ${hosts}\n`,
});

async function run(trees: readonly Record<string, string>[], inputs: Record<string, string> = {}): Promise<RunHere> {
  const shas: string[] = [];
  for (const tree of trees) shas.push(await repository.commit(tree, { from: shas.at(-1) ?? null }));
  const [before, after] = [shas.at(-2) ?? '', shas.at(-1) ?? ''];
  return runHere({ mode: 'plan', repository: folder, ref: after, 'base-ref': before, ...inputs });
}

describe('a plan', () => {
  it('compares two commits', async () => {
    const { json, verdict } = await run([inventory(false), inventory(true)]);
    expect(verdict).toMatchObject({ result: 'planned', changed: true, exitCode: 0 });
    expect(json).toMatchObject({ mode: 'plan', inventory: 'inventory.yml', observed: false });
    expect(json.clusters).toMatchObject([{ valid: true, controller: true, servers: ['n1', 'n2', 'n3'] }]);
    expect(json.clusters[0]?.steps.length).toBeGreaterThan(0);
  });

  it('takes a base that cannot be had as none, and says so', async () => {
    const { json } = await run([inventory(true)], { 'base-ref': 'f'.repeat(40) });
    expect(json.clusters[0]?.notes.map(({ code }) => code)).toEqual(['base-unreadable']);
    expect(json.clusters[0]?.changes.every(({ kind }) => kind === 'added')).toBe(true);
  });

  it.each<[string, Record<string, string>, Record<string, string>]>([
    ['another file', { 'fleet/hosts': '[server]\na\nd\nc\n[agent]\nb\n' }, { inventory: 'fleet/hosts' }],
    ['other groups', { hosts: '[one]\na\nd\nc\n[two]\nb\n' }, { 'server-groups': 'one', 'agent-groups': 'two' }],
  ])('knows the fleet again where the inputs name %s than the base has', async (_what, after, inputs) => {
    const { json } = await run([{ hosts: '[server]\na\nb\nc\n[agent]\nd\n' }, after], inputs);
    expect(json.clusters[0]?.changes.map(({ host, kind }) => `${host} ${kind}`)).toEqual(['d promotion', 'b demotion']);
  });

  it('never takes a file for empty that is encrypted now', async () => {
    const hosts = '[k3s]\na k3s_control_node=true\nb\nc\n';
    const trees = ['k3s_control_node: true\n', '$ANSIBLE_VAULT;1.1;AES256\n6162\n'].map((text) => ({
      hosts,
      'host_vars/b.yml': text,
      'host_vars/c.yml': 'k3s_control_node: true\n',
    }));
    const { json } = await run(trees);
    expect(json.clusters[0]?.problems).toMatchObject([{ code: 'vault-locked', file: 'host_vars/b.yml' }]);
  });

  it('of an inventory that is invalid is refused', async () => {
    const { json, verdict } = await run([
      inventory(true),
      inventory(true, '{ n1: { github_runner_cluster_node_role: boss } }'),
    ]);
    expect(verdict).toMatchObject({ result: 'refused', exitCode: 1 });
    expect(json.clusters[0]?.problems).toMatchObject([{ code: 'unknown-role', file: 'inventory.yml', line: 3 }]);
  });
});

describe('what a run needs of its inputs', () => {
  it.each<[string, Record<string, string>, RegExp]>([
    [
      'a private key that is one',
      { mode: 'apply', 'ssh-private-key': 'hello', 'ssh-known-hosts': 'n1 ssh-ed25519 AAAA' },
      /ssh-private-key/,
    ],
    ['known hosts for ssh', { mode: 'apply' }, /ssh-known-hosts is empty, and n1 is reached by ssh/],
    ['a commit that is there', { ref: 'e'.repeat(40) }, /e{40}/],
    ['a host that a cluster has', { mode: 'explain', host: 'n9' }, /"n9", which no cluster of the inventory has; give/],
  ])('is %s', async (_what, inputs, expected) => {
    const running = run([inventory(true)], inputs);
    await expect(running).rejects.toThrow(UserError);
    await expect(running).rejects.toThrow(expected);
  });
});

it('explains one host', async () => {
  const { report, verdict } = await run([inventory(true)], { mode: 'explain', host: 'n2' });
  expect(verdict).toMatchObject({ result: 'unchanged', exitCode: 0 });
  expect(report.explanation).toMatchObject({ host: { name: 'n2', role: 'server' } });
});

it('what was decrypted is masked', async () => {
  const script =
    'import sys; from ansible.parsing.vault import VaultLib, VaultSecret; ' +
    'v = VaultLib([("default", VaultSecret(b"open sesame"))]); sys.stdout.write(v.encrypt(b"secret-node-9").decode())';
  const vaulted = execFileSync('/usr/bin/python3', ['-c', script], { encoding: 'utf8' });
  const lines = vaulted.trim().replace(/^/gm, '        ');
  const hosts = `\n    n1:\n      github_runner_cluster_node_name: !vault |\n${lines}\n      ansible_user: '{{ github_runner_cluster_node_name | upper }}'`;
  const { json, masked } = await run([inventory(false, hosts)], { 'vault-password': 'open sesame' });
  expect(json.clusters[0]?.hosts[0]?.nodeName).toBe('secret-node-9');
  expect(masked).toContain('secret-node-9');
  expect(masked).toContain('SECRET-NODE-9');
});
