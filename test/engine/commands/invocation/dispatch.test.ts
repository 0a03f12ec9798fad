import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { UserError } from '#core/messages/errors.js';
import { command } from '../../../helpers/command.js';
import { GitRepository } from '../../../helpers/git-server.js';
import { type RunHere, runHere } from '../../../helpers/run-here.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

// Runs commands in process, without GitHub or hosts.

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

  it('reports an unreadable base and treats every host as added', async () => {
    const { json } = await run([inventory(true)], { 'base-ref': 'f'.repeat(40) });
    expect(json.clusters[0]?.notes.map(({ code }) => code)).toEqual(['base-unreadable']);
    expect(json.clusters[0]?.changes.every(({ kind }) => kind === 'added')).toBe(true);
  });

  it.each<[string, Record<string, string>, Record<string, string>]>([
    ['another file', { 'fleet/hosts': '[server]\na\nd\nc\n[agent]\nb\n' }, { inventory: 'fleet/hosts' }],
    ['other groups', { hosts: '[one]\na\nd\nc\n[two]\nb\n' }, { 'server-groups': 'one', 'agent-groups': 'two' }],
  ])('matches the base cluster after it moves to %s', async (_what, after, inputs) => {
    const { json } = await run([{ hosts: '[server]\na\nb\nc\n[agent]\nd\n' }, after], inputs);
    expect(json.clusters[0]?.changes.map(({ host, kind }) => `${host} ${kind}`)).toEqual(['d promotion', 'b demotion']);
  });

  it('does not treat a newly encrypted file as empty', async () => {
    const hosts = '[k3s]\na k3s_control_node=true\nb\nc\n';
    const trees = ['k3s_control_node: true\n', '$ANSIBLE_VAULT;1.1;AES256\n6162\n'].map((text) => ({
      hosts,
      'host_vars/b.yml': text,
      'host_vars/c.yml': 'k3s_control_node: true\n',
    }));
    const { json } = await run(trees);
    expect(json.clusters[0]?.problems).toMatchObject([{ code: 'vault-locked', file: 'host_vars/b.yml' }]);
  });

  it('is refused if the inventory is invalid', async () => {
    const { json, verdict } = await run([
      inventory(true),
      inventory(true, '{ n1: { github_runner_cluster_node_role: boss } }'),
    ]);
    expect(verdict).toMatchObject({ result: 'refused', exitCode: 1 });
    expect(json.clusters[0]?.problems).toMatchObject([{ code: 'unknown-role', file: 'inventory.yml', line: 3 }]);
  });
});

describe('input validation', () => {
  it.each<[string, Record<string, string>, RegExp]>([
    [
      'a valid private key',
      { mode: 'apply', 'ssh-private-key': 'hello', 'ssh-known-hosts': 'n1 ssh-ed25519 AAAA' },
      /ssh-private-key/,
    ],
    ['known hosts for ssh', { mode: 'apply' }, /ssh-known-hosts is empty, but n1 uses SSH/],
    ['an existing commit', { ref: 'e'.repeat(40) }, /e{40}/],
    ['a host in a cluster', { mode: 'explain', host: 'n9' }, /"n9" is not in the inventory. Use/],
  ])('requires %s', async (_what, inputs, expected) => {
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

it('masks decrypted values', async () => {
  // Ansible has encrypted "secret-node-9" with the password "open sesame".
  const vaulted = `$ANSIBLE_VAULT;1.1;AES256
62336137373336396330313834326363333364323262386362373566663564323738623733613937
3833376631643037323064656336353531623738633435370a303133343537383236353038343831
61373036353930313434666165396362636136643437336363666534306563623865393434626137
6133383334386664370a316633393839653437626431353734333263646265343166376532313763
3938`;
  const lines = vaulted.replace(/^/gm, '        ');
  const hosts = `\n    n1:\n      github_runner_cluster_node_name: !vault |\n${lines}\n      ansible_user: '{{ github_runner_cluster_node_name | upper }}'`;
  const { json, masked } = await run([inventory(false, hosts)], { 'vault-password': 'open sesame' });
  expect(json.clusters[0]?.hosts[0]?.nodeName).toBe('secret-node-9');
  expect(masked).toContain('secret-node-9');
  expect(masked).toContain('SECRET-NODE-9');
});
