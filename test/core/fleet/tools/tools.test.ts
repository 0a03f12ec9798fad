import { describe, expect, test } from 'vitest';
import type { Cluster } from '#core/fleet/fleet.js';
import {
  adviseAgainstPlaybook,
  declareVersion,
  reinstallServer,
  supplyPlaybook,
  upgradeOneHost,
} from '#core/fleet/tools/advice.js';
import { TOOLS } from '#core/fleet/tools/tools.js';
import { joinVariablesOf } from '#core/fleet/variables.js';
import { read, sectionOf } from '../../../docs/markdown.js';
import type { Files } from '../../../helpers/edits.js';
import { useCliWording } from '../../../helpers/front-end.js';
import { encrypted, guideRecipe, guideSection, inlineVault } from '../../../helpers/playbooks.js';
import { collectionCompose } from '../../../test-fleet/tools/collection-compose.js';
import { collectionNative } from '../../../test-fleet/tools/collection-native.js';
import { installScript } from '../../../test-fleet/tools/install-script.js';
import { k3sAnsible } from '../../../test-fleet/tools/k3s-ansible.js';
import { pyratLabs } from '../../../test-fleet/tools/pyratlabs.js';
import { technoTim } from '../../../test-fleet/tools/techno-tim.js';
import type { Tool } from '../../../test-fleet/tools/tool.js';
import { planEdit } from '../plan-edit.js';

/** An INI inventory from one line. Only `k3s_control_node` is a host variable. */
const ini = (words: string): Files => ({ 'hosts.ini': `${words.replace(/ (?!k3s_control_node)/g, '\n')}\n` });

const K3S_ANSIBLE = '[server] a b c [agent] d [all:vars] k3s_version=v1.33.6+k3s1 api_endpoint=a';
const PYRATLABS = '[k3s_cluster] a k3s_control_node=true b k3s_control_node=true c k3s_control_node=true d';
const TECHNO_TIM = '[master] a b c [node] d [all:vars] apiserver_endpoint=10.0.0.9';
const UNKNOWN = '[server] a b c [agent] d';

async function firstHost(inventory: Files | string, inputs = {}) {
  const files = typeof inventory === 'string' ? ini(inventory) : inventory;
  const { cluster, error } = await planEdit(files, files, inputs);
  expect(error).toBeUndefined();
  return cluster.hosts[0];
}

describe('recognition', () => {
  test.each<[string, Tool]>([
    ['k3s-ansible', k3sAnsible],
    ['techno-tim', technoTim],
    ['pyratlabs', pyratLabs],
    ['collection', collectionCompose],
    ['collection', collectionNative],
    ['unknown', installScript],
  ])("of %s in the test fleet's inventory", async (name, tool) => {
    const nodes = (['server', 'server', 'server', 'agent'] as const).map((role, index) => {
      return { name: `n${index}`, address: `10.0.0.${index + 1}`, role };
    });
    const text = tool.inventory({ nodes, token: 'abc', virtual: '10.0.0.200' });
    expect((await firstHost({ [text.startsWith('[') ? 'hosts.ini' : 'hosts.yml']: text })).tool).toBe(name);
  });

  test.each([
    ['k3s-ansible', `${K3S_ANSIBLE} github_runner_cluster_max_servers=3`],
    ['pyratlabs', PYRATLABS],
    ['collection', '[github_runner_cluster] a b c d'],
    // Each of these would get harmful advice from a guess.
    ['unknown', `${K3S_ANSIBLE} k3s_release_version=v1.33.6+k3s1`],
    ['unknown', `${TECHNO_TIM} k3s_version=v1.33.6+k3s1 api_endpoint=a`],
    ['unknown', `${PYRATLABS} [all:vars] apiserver_endpoint=a`],
    ['unknown', '[server] a b c [agent] d [all:vars] api_endpoint=a'],
    ['unknown', '[master] a b c [node] d [all:vars] api_endpoint=a k3s_version=v1.33.6+k3s1'],
    ['unknown', '[github_runner_cluster] a b c d [all:vars] k3s_become=true'],
  ])('of %s in %s', async (name, inventory) => {
    expect((await firstHost(inventory)).tool).toBe(name);
  });

  test('host order alone is not taken for the collection', async () => {
    const pin = 'fleet_role_clusters: { pis: { roles: order, hosts: [pis] } }\n';
    expect((await firstHost({ ...ini('[pis] a b c'), 'group_vars/all/pin.yml': pin })).tool).toBe('unknown');
  });

  test("another cluster's variables do not count", async () => {
    const other = '[lab] x k3s_control_node=true y';
    const inventory = `${other} [prod:children] server agent ${K3S_ANSIBLE.replace('all:', 'prod:')}`;
    expect((await firstHost(inventory, { 'cluster-groups': 'prod' })).tool).toBe('k3s-ansible');
  });
});

describe('advice', () => {
  test('for an unknown tool, it names no run that is harmful with a known one', async () => {
    const host = await firstHost(UNKNOWN);
    const advice = [
      TOOLS.unknown.addAgent('d'),
      reinstallServer(host),
      upgradeOneHost(host),
      adviseAgainstPlaybook(host),
    ];
    for (const text of advice) {
      expect(text).not.toMatch(/--limit|site\.yml|whole cluster|until/);
      expect(text).toContain('docs/reference/playbooks.md');
    }
  });

  test("techno-tim's playbook is not allowed once a live server is first", async () => {
    expect(adviseAgainstPlaybook(await firstHost(TECHNO_TIM))).not.toContain('until');
    expect(adviseAgainstPlaybook(await firstHost(K3S_ANSIBLE))).toContain('until a live server is listed first');
  });

  test.each([
    [K3S_ANSIBLE, K3S_ANSIBLE.replace('a b c', 'b a c').replace('endpoint=a', 'endpoint=b')],
    [PYRATLABS, PYRATLABS.replace(/\ba\b(.*?)\bb\b/, 'b$1a')],
  ])('bootstrap-moved names no variable that the tool ignores: %s', async (before, after) => {
    expect((await planEdit(ini(before), ini(after))).warning('bootstrap-moved')?.message).toMatch(
      /To keep a, list it first among the servers\.$/,
    );
  });

  test('following the advice on a missing version declares one', async () => {
    const advice = declareVersion(await firstHost(PYRATLABS), 'v1.33.6+k3s1');
    expect(advice).toContain("play's vars");
    const [, variable, version] = /^Set (\w+) in the inventory.*such as (\S+),/.exec(advice) ?? [];
    expect(await firstHost(`${PYRATLABS} [all:vars] ${variable}=${version}`)).toMatchObject({
      tool: 'pyratlabs',
      k3sVersion: { variable: 'k3s_release_version', text: 'v1.33.6+k3s1' },
    });
  });

  test('the variable for a join address is one that the tool reads', async () => {
    expect(joinVariablesOf(await firstHost(PYRATLABS)).address).toBe('k3s_registration_address');
  });

  test("the token is repaired before k3s-ansible's site.yml reinstalls a server", async () => {
    const advice = async (text: string) =>
      reinstallServer(await firstHost({ ...ini(K3S_ANSIBLE), 'group_vars/all/token.yml': text }));
    expect(await advice(inlineVault('token'))).toMatch(/inline !vault.*wholly encrypted file.*--limit a\.$/);
    expect(await advice('other: 1\n')).toMatch(/^Set token.*wholly encrypted file.*--limit a\.$/);
    expect(await advice(encrypted('token: abc\n'))).toBe("Run k3s-ansible's site.yml with --limit a.");
  });
});

describe('an inline token', () => {
  const FILE = 'group_vars/all/token.yml';
  const withToken = (inventory: string, text = inlineVault('token')): Files => ({ ...ini(inventory), [FILE]: text });
  const warningOf = async (base: Files, head: Files, inputs = {}) =>
    (await planEdit(base, head, inputs)).warning('inline-vault-token');

  // Each row was run through `to_nice_yaml` under ansible-core 2.20.3.
  test.each([
    ['{{ secret }}', true],
    ['{{ secret | string }}', true],
    ["{{ secret | default('x') }}", true],
    ['{{ unset | default(secret) }}', true],
    ["{{ hostvars['a'].secret }}", true],
    ['{{ secret | trim }}', false],
    ['{{ secret | lower }}', false],
    ['x{{ secret }}', false],
  ])('%s stays encrypted: %s', async (template, isInline) => {
    const head = withToken(K3S_ANSIBLE, `token: "${template}"\n${inlineVault('secret')}`);
    const wanted = { file: FILE, line: 2, hosts: ['a', 'b', 'c'], message: expect.stringMatching(/^secret is/) };
    for (const inputs of [{}, { 'vault-password': 'pw' }]) {
      const warning = await warningOf(ini(K3S_ANSIBLE), head, inputs);
      expect(warning).toEqual(isInline ? expect.objectContaining(wanted) : undefined);
    }
  });

  test('a token that refers to itself is not followed for ever', async () => {
    expect(await warningOf(ini(K3S_ANSIBLE), withToken(K3S_ANSIBLE, 'token: "{{ token }}"\n'))).toBeUndefined();
  });

  test.each([
    ['an added agent', K3S_ANSIBLE.replace(' d ', ' d e '), true],
    ['a move', K3S_ANSIBLE.replace('c [agent] d', 'd [agent] c'), true],
    ['a new version', K3S_ANSIBLE.replace('k3s1', 'k3s2'), true],
    ['an unrelated variable', `${K3S_ANSIBLE} ntp=pool`, false],
    ['a removed agent', K3S_ANSIBLE.replace(' d ', ' '), false],
  ])('with %s, the plan warns: %s', async (_, head, warns) => {
    expect((await warningOf(withToken(K3S_ANSIBLE), withToken(head))) !== undefined).toBe(warns);
  });

  test('adoption warns', async () => {
    const base = { ...withToken(K3S_ANSIBLE), 'group_vars/all/enabled.yml': 'fleet_role_enabled: false\n' };
    expect(await warningOf(base, withToken(K3S_ANSIBLE))).toBeDefined();
  });

  test('a first plan warns', async () => {
    expect(await warningOf({}, withToken(K3S_ANSIBLE))).toBeDefined();
  });

  test('other tools decrypt it', async () => {
    expect(await warningOf(ini(TECHNO_TIM), withToken(TECHNO_TIM))).toBeUndefined();
  });
});

describe.each(Object.values(TOOLS))('docs/reference/playbooks.md follows the table for $title', (tool) => {
  const plain = (text = ''): string => text.replaceAll('`', '');
  const section = plain(guideSection(tool.title));

  test('at the address that messages give', () => {
    expect(`docs/reference/playbooks.md#${tool.title.toLowerCase().replace('.', '').replace(' ', '-')}`).toBe(
      tool.guide,
    );
    const signs = sectionOf('docs/development/discovery.md', 'The provisioning tool');
    for (const variable of tool.signs) expect(signs).toContain(variable);
  });

  test('in its instructions', () => {
    const inGuide = (text: string): string =>
      text.replace(' from docs/reference/playbooks.md', '').replace(/ Not every.*/, '');
    expect(section).toContain(`| Add an agent | ${inGuide(tool.addAgent('HOST'))}`);
    expect(section).toContain(`| Reinstall a fenced server | ${inGuide(tool.reinstallServer('HOST'))}`);
    expect(/\| Upgrade with --command \| (ansible-playbook.*?) \|/.exec(section)?.[1] ?? null).toBe(
      tool.upgradeCommand,
    );
  });

  test('and so does the procedure for a server that is down', () => {
    const detour = { url: 'https://ADDRESS:6443', address: 'ADDRESS', server: 'LIVE', hasDeclaredBootstrap: false };
    const [, options = detour.url] = /"(.*)"/.exec(tool.addAgentThrough('NEW', detour)) ?? [];
    expect(read('docs/trouble/repair-server.md')).toContain(`\`${options}\``);
  });

  test('in its recipe for one node at a time', () => {
    expect(section.includes('| Change a setting |')).toBe(tool.limitedPlaybook !== null);
    if (tool.limitedPlaybook !== null)
      expect(guideRecipe(tool.limitedPlaybook, 'hosts')).toContain('--allow-unchanged');
  });

  test.runIf(tool.limitedPlaybook)('in the command that it advises', () => {
    useCliWording();
    const command = guideRecipe(tool.limitedPlaybook ?? '', 'INVENTORY').at(-1);
    const cluster = { hosts: [{ tool: Object.keys(TOOLS).find((each) => TOOLS[each] === tool) }] } as Cluster;
    expect(supplyPlaybook(cluster)).toContain(`--command '${command}'`);
    expect(command?.endsWith(' -e github_runner_cluster_server_stability_window=1')).toBe(tool === TOOLS.collection);
  });

  test('in its harmful runs', () => {
    const listed = section.toLowerCase().match(/(?<=^\* ).*/gm) ?? [];
    expect(listed).toEqual(
      tool.harmfulRuns.map(({ run, effect }) => `the ${run} ${effect}.`.toLowerCase().replace(/^the (?=\w+\.yml)/, '')),
    );
  });
});
