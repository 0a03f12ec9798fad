// The job `plan` has no Vault password, because every writer could read it there.

import { describe, expect, test } from 'vitest';
import { OWN_ADDRESS, TLS_SANS } from '#core/fleet/tools/collection-settings.js';
import { runAction } from '../../helpers/action.js';
import { withEdit } from '../../helpers/edits.js';
import { pullRequestEvent } from '../../helpers/events.js';
import { validPlan } from '../../helpers/plan-schema.js';
import { encrypted, inlineVault } from '../../helpers/playbooks.js';

const macs = (order: string) => ({ 'hosts.ini': `[github_runner_cluster]\n${order.replaceAll(' ', '\n')}\n` });
const SETTINGS = { github_runner_cluster_role_controller: true, fleet_role_rollout: true, [TLS_SANS]: [OWN_ADDRESS] };
const BASE = { ...macs('n1 n2 n3 n4'), 'group_vars/all/enabled.yml': JSON.stringify(SETTINGS) };
const ADDRESS = 'github_runner_cluster_node_address';
const hidden = (name: string) => ({
  'host_vars/n1/main.yml': `${name}: "{{ hidden }}"\n`,
  'host_vars/n1/vault.yml': encrypted('hidden: 192.0.2.1\n'),
});

/** Runs the bundle for a pull request, or else as a plan outside a workflow. */
async function plan(base, head, isPullRequest = true) {
  const { exitCode, summary, outputs } = await withEdit({ base: { ...BASE, ...base }, head }, (inputs) =>
    runAction({
      inputs: { ...inputs, 'check-run': 'false' },
      event: isPullRequest ? pullRequestEvent({ headSha: inputs.ref, baseSha: inputs['base-ref'] }) : undefined,
    }),
  );
  const [{ servers, warnings, steps }] = validPlan(outputs.plan).clusters;
  const codes = warnings.map(({ code }) => code).filter((code) => code.startsWith('encrypted'));
  return {
    exitCode,
    servers,
    codes,
    warnings: warnings.map(({ code }) => code),
    steps: steps.map(({ action, host }) => `${action} ${host}`),
    summary: summary.replace(/[\\`]/g, ''),
  };
}

const plainMove = plan({}, macs('n1 n2 n4 n3'));

test.each([
  ['a sudo password', hidden('ansible_become_password')],
  ['an SSH address', hidden('ansible_host')],
  ['a node address', hidden(ADDRESS)],
  ['an inline node address', { 'host_vars/n1.yml': inlineVault(ADDRESS) }],
  ['an inline SSH address', { 'host_vars/n1.yml': inlineVault('ansible_host') }],
  ['a node address under SOPS', { 'host_vars/n1.sops.yml': `${ADDRESS}: ENC[AES256_GCM,data:x]\nsops: {}\n` }],
])('a move is planned without a word about %s that stays encrypted', async (_, base) => {
  const result = await plan(base, macs('n1 n2 n4 n3'));
  expect(result, result.summary).toMatchObject({ exitCode: 0, servers: ['n1', 'n2', 'n4'], codes: [] });
  expect(result.summary).not.toMatch(/password|encrypted/);
  expect(result.steps).toEqual((await plainMove).steps);
});

const NATIVE = { github_runner_cluster_node_mode: 'native' };
const NUMBERED = { [ADDRESS]: "192.0.2.{{ inventory_hostname | replace('n', '') }}" };

test.each([
  ['tls_sans', ['n1', 'n2', 'n3', 'n4', '192.0.2.1', '192.0.2.2', '192.0.2.3', '192.0.2.4'], NUMBERED],
  ['tailnet_domain', 'tail1.ts.net', {}],
  ['tailnet_domain', 'tail1.ts.net', NATIVE],
  ['api_port', 6444, {}],
])(
  'a move has the steps and warnings of a plain inventory if %s is encrypted as %j, with %j',
  async (short, value, more) => {
    const settings = { ...SETTINGS, ...more, [`github_runner_cluster_${short}`]: '{{ hidden }}' };
    const planWith = async (text) => {
      const files = { 'group_vars/all/enabled.yml': JSON.stringify(settings), 'group_vars/all/vault.yml': text };
      const { exitCode, steps, warnings } = await plan(files, macs('n1 n2 n4 n3'));
      return { exitCode, steps, warnings };
    };
    const text = JSON.stringify({ hidden: value });
    expect(await planWith(encrypted(text))).toEqual(await planWith(text));
  },
);

test('an encrypted join URL is not said to be missing', async () => {
  const base = { 'group_vars/all/url.yml': inlineVault('github_runner_cluster_server_url') };
  expect((await plan(base, macs('n1 n2 n4 n3'))).summary).toContain('server_url cannot be read');
});

test('any other run still needs an encrypted node address, and still warns of an unread file', async () => {
  expect((await plan(hidden(ADDRESS), { 'README.md': 'a' }, false)).exitCode).toBe(1);
  expect((await plan(hidden('ansible_user'), { 'README.md': 'a' }, false)).codes).toEqual(['encrypted-file']);
});

test.each([
  ['a Vault file', () => hidden(ADDRESS)],
  ['an inline address', () => ({ 'host_vars/n1.yml': inlineVault(ADDRESS) })],
])('an edit of %s is said to be unknown, with a command for a terminal', async (_, encrypt) => {
  const { exitCode, codes, summary } = await plan(encrypt(), encrypt());
  expect([exitCode, codes]).toEqual([0, ['encrypted-edit']]);
  expect(summary).toMatch(/changes are unknown.*fleet-role plan"? \(in a terminal/s);
});

describe.each([ADDRESS, 'ansible_host'])('%s', (name) => {
  const [FILE, VAULT, SOPS] = ['n1/main.yml', 'n1/vault.yml', 'n1/a.sops.yml'].map((path) => `host_vars/${path}`);
  const plain = { [FILE]: `${name}: 192.0.2.1\n`, [VAULT]: '', [SOPS]: '' };

  test.each([
    ['a Vault file', { [VAULT]: encrypted(plain[FILE]) }],
    ['a template', hidden(name)],
    ['an inline value', { [FILE]: inlineVault(name) }],
    ['SOPS', { [SOPS]: `${name}: ENC[AES256_GCM,data:x]\nsops: {}\n` }],
  ])('can move to %s and back without a refusal or an invented step', async (_, files) => {
    const secret = { ...plain, [FILE]: '', ...files };
    for (const result of [await plan(plain, secret), await plan(secret, plain)])
      expect(result, result.summary).toMatchObject({ exitCode: 0, codes: ['encrypted-edit'], steps: [] });
    const withMove = await plan(plain, { ...secret, ...macs('n1 n2 n4 n3') });
    expect([withMove.exitCode, withMove.steps]).toEqual([0, (await plainMove).steps]);
  });
});

test.each([
  ['an inline role', { 'host_vars/n4.yml': inlineVault('github_runner_cluster_node_role') }],
  ['a role in a template', hidden('github_runner_cluster_node_role')],
])('%s is refused with the advice to run init, and not to add an input', async (_, head) => {
  const { exitCode, summary } = await plan({}, head);
  expect([exitCode, summary]).toEqual([1, expect.stringContaining('fleet-role init -J')]);
  expect(summary).not.toContain('vault-password');
});
