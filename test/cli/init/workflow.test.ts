import { readFileSync } from 'node:fs';
import { matchesGlob } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { declaredInputs } from '../../../src/cli/action-inputs.js';
import { readChoices, withEarlierChoices } from '../../../src/cli/init/choices.js';
import { choicesIn } from '../../../src/cli/init/existing-workflow.js';
import { NETWORKS, type Network, suggestNetwork } from '../../../src/cli/init/network.js';
import { triggerPaths } from '../../../src/cli/init/trigger-paths.js';
import { renderWorkflow, type WorkflowSpec } from '../../../src/cli/init/workflow.js';
import { workflowProblems } from '../../helpers/workflow-schema.js';
import { INI, projectOf } from './layouts.js';

const SPEC: WorkflowSpec = {
  action: 'octo/fleet-role@v1',
  network: 'public',
  branch: '1.10',
  paths: ['hosts.ini'],
  inputs: { inventory: 'a: b #c' },
  sshUser: 'ops',
  comment: true,
  passwords: ['become-password', 'vault-password'],
  plansWithVault: false,
  sopsJobs: [],
  requiresReview: true,
};

test.each(Object.keys(NETWORKS) as Network[])('the %s workflow plans every pull request without secrets', (network) => {
  const text = renderWorkflow({ ...SPEC, network });
  const { jobs, ...shared } = parse(text);
  expect(workflowProblems(text)).toEqual([]);
  expect(shared.on).toMatchObject({ pull_request: null, push: { branches: ['1.10'], paths: SPEC.paths } });
  expect(JSON.stringify([shared, jobs.plan])).not.toMatch(/secrets|self-hosted/);
  expect(jobs.plan.steps[0].with).toEqual({ ...SPEC.inputs, comment: true });
  expect(jobs.hosts).not.toHaveProperty('environment');
  expect(Object.keys(declaredInputs())).toEqual(expect.arrayContaining(Object.keys(jobs.hosts.steps.at(-1).with)));
  const { paths, inputs, plansWithVault } = SPEC;
  expect({ paths, inputs, plansWithVault, ...choicesIn(text) }).toEqual({ ...SPEC, network });
});

const page = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

test.each(Object.keys(NETWORKS) as Network[])('the %s workflow follows the security advice', (network) => {
  const action = `octo/fleet-role@${'a'.repeat(40)}`;
  const text = renderWorkflow({ ...SPEC, action, network, plansWithVault: true, sopsJobs: ['hosts'] });
  for (const other of text.match(/(?<=uses: ).*/g).filter((each) => each !== action)) {
    expect(other).toMatch(/@[0-9a-f]{40} # v\d+\.\d+\.\d+$/);
    expect(page('examples/tailscale/README.md')).toContain(other);
  }
  const section = page('docs/github.md')
    .split('\n## ')
    .find((each) => each.startsWith('Protect the SSH key'));
  for (const secret of text.match(/(?<=secrets\.)\w+/g)) expect(section).toContain(secret);
});

test.each(Object.keys(NETWORKS) as Network[])(
  'the %s workflow remembers its runners and its use of sops',
  (network) => {
    const runsOn = network === 'public' ? ['ubuntu-24.04-arm'] : ['self-hosted', '1.10'];
    const chosen = { network, runsOn, planRunsOn: ['pods'], sopsJobs: ['plan', 'hosts'] as const };
    const text = renderWorkflow({ ...SPEC, ...chosen });
    expect(workflowProblems(text)).toEqual([]);
    expect(parse(text).jobs.plan['runs-on']).toBe('pods');
    expect(choicesIn(text)).toMatchObject({ ...chosen, action: SPEC.action, comment: true });
  },
);

const given = (options) => readChoices(options, { branch: null, sshUser: null });
const ON_MAC = { network: 'self-hosted', runsOn: ['mac'] };

test.each([
  [{ network: 'tailscale' }, { 'runs-on': 'mac' }, ON_MAC],
  [{ network: 'tailscale' }, { 'runs-on': 'ubuntu-24.04' }, { network: 'tailscale', runsOn: ['ubuntu-24.04'] }],
  [{}, { 'runs-on': 'a, b', network: 'headscale' }, { network: 'headscale', runsOn: ['a', 'b'] }],
  [ON_MAC, { 'plan-runs-on': 'pods' }, { ...ON_MAC, planRunsOn: ['pods'] }],
  [ON_MAC, { network: 'tailscale' }, { network: 'tailscale' }],
  [ON_MAC, { 'runs-on': 'ubuntu-latest' }, { runsOn: ['ubuntu-latest'] }],
])('after %j, the options %j choose %j', (earlier, options, chosen) => {
  expect(withEarlierChoices(given(options), earlier)).toEqual(chosen);
});

test.each(['', 'a,,b', '[a, b]', `\${{ vars.A }}`, 'a\nb'])('rejects the labels %j', (labels) => {
  expect(() => given({ 'plan-runs-on': labels })).toThrow('--plan-runs-on');
});

test('a path cannot become an expression', () => {
  expect(() => renderWorkflow({ ...SPEC, inputs: { inventory: `\${{ 1 }}/hosts` } })).toThrow('expression');
});

test.each([
  [
    'a file',
    { 'ops/lab/hosts.ini': INI },
    null,
    ['ops/lab/hosts.ini', 'ops/lab/host_vars/n1/a.yml', 'ops/playbooks/group_vars/all'],
  ],
  ['a directory', { 'ops/lab/hosts': INI }, 'ops/lab', ['ops/lab/new.yml', 'group_vars/all']],
  [
    'merged sources',
    { 'ansible.cfg': '[defaults]\ninventory = a.ini,b.ini\n', 'a.ini': INI, 'b.ini': '[k3s_workers]\nn4\n' },
    null,
    ['a.ini', 'b.ini', 'ansible.cfg'],
  ],
])('with %s, only related pushes start the workflow', async (_, files, inventory, related) => {
  const patterns = triggerPaths(await projectOf('.', files, inventory));
  const pushed = [...related, 'README.md', 'ops/site.yml', 'ops/other/group_vars/all'];
  expect(pushed.filter((path) => patterns.some((pattern) => matchesGlob(path, pattern)))).toEqual(related);
});

test.each([
  ['tailscale', ['n1.example.ts.net']],
  ['tailscale', ['100.100.1.2']],
  ['self-hosted', ['203.0.113.1', '172.20.0.1']],
  ['self-hosted', ['n1']],
  ['public', ['203.0.113.1', '2001:db8::1']],
])('suggests %s for %j', (network, addresses) => {
  expect(suggestNetwork(addresses)).toBe(network);
});
