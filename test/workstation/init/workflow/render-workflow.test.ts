import { readFileSync } from 'node:fs';
import { matchesGlob } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { workflowUrls } from '#adapters/github/urls.js';
import { readWorkflowAccess } from '#adapters/github/workflow-access.js';
import { declaredInputs } from '#cli/action-inputs.js';
import { readChoices, withEarlierChoices } from '#workstation/init/workflow/choices.js';
import { choicesIn } from '#workstation/init/workflow/existing-workflow.js';
import { NETWORKS, suggestNetwork } from '#workstation/init/workflow/network.js';
import { renderNightly, renderWorkflow } from '#workstation/init/workflow/render-workflow.js';
import { triggerPaths } from '#workstation/init/workflow/trigger-paths.js';
import { namesFor } from '#workstation/init/workflow/workflow-names.js';
import { sectionOf } from '../../../docs/markdown.js';
import { workflowProblems } from '../../../helpers/workflow-schema.js';
import { INI, projectOf } from '../layouts.js';
import { SPEC } from './spec.js';

const WITH_HOSTS = Object.keys(NETWORKS).filter((network) => network !== 'terminal');

test('the terminal workflow only plans, reads no secret, and remembers its choices', () => {
  const text = renderWorkflow({ ...SPEC, network: 'terminal', sopsJobs: ['hosts'] });
  expect(workflowProblems(text)).toEqual([]);
  expect(Object.keys({ ...parse(text).on, ...parse(text).jobs })).toEqual(['pull_request', 'merge_group', 'plan']);
  expect(text).not.toMatch(/secrets|vars\./);
  expect(choicesIn(text)).toMatchObject({ network: 'terminal', action: SPEC.action, comment: true });
});

test.each([null, 'nightly.ini'])('the schedule for %s is in a file that only calls the workflow', (inventory) => {
  const names = namesFor(inventory);
  const [called, caller] = [parse(renderWorkflow(SPEC, names)), parse(renderNightly(names))];
  expect(workflowProblems(renderNightly(names))).toEqual([]);
  expect([called.on.schedule, called.on.workflow_call, Object.keys(caller.on)]).toEqual([
    undefined,
    null,
    ['schedule'],
  ]);
  // GitHub rejects the call if any job, even a skipped one, asks for more than the caller has.
  const permissions = { ...called.jobs.hosts.permissions, ...called.jobs.plan.permissions };
  expect(caller.jobs).toEqual({ drift: { uses: `./${names.path}`, secrets: 'inherit', permissions } });

  const env = {
    GITHUB_SERVER_URL: 'https://github.com',
    GITHUB_WORKFLOW: caller.name,
    GITHUB_WORKFLOW_REF: `octo/fleet/${names.nightlyPath}@refs/heads/main`,
  };
  expect(workflowUrls(env).formUrl).toBe(`https://github.com/octo/fleet/actions/workflows/${names.name}.yml`);
  expect(readWorkflowAccess(env, {}).keySecret).toBe(`FLEET_SSH_KEY${names.suffix}`);
});

test.each(WITH_HOSTS)('the %s workflow plans every pull request without secrets', (network) => {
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

test('only the job hosts gets the environment, in the line that the manual shows, and a later init keeps it', () => {
  const text = renderWorkflow({ ...SPEC, environment: 'fleet' });
  const { jobs } = parse(text);
  const [documented] = /^environment: .*/m.exec(page('docs/reference/workflow.md'));
  expect([workflowProblems(text), jobs.plan.environment]).toEqual([[], undefined]);
  expect(jobs.hosts).toMatchObject(parse(documented));
  expect(choicesIn(text).environment).toBe('fleet');
  expect(choicesIn(text.replace(/environment: .*/, 'environment: production')).environment).toBe('production');
});

const page = (path: string): string => readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8');

test.each(WITH_HOSTS)('the %s workflow follows the security advice', (network) => {
  const action = `octo/fleet-role@${'a'.repeat(40)}`;
  const text = renderWorkflow({ ...SPEC, action, network, plansWithVault: true, sopsJobs: ['hosts'] });
  for (const other of text.match(/(?<=uses: ).*/g).filter((each) => each !== action)) {
    expect(other).toMatch(/@[0-9a-f]{40} # v\d+\.\d+\.\d+$/);
    expect(page('examples/tailscale/README.md')).toContain(other);
  }
  const section = sectionOf('docs/guide/github.md', 'Protect the SSH key');
  for (const secret of text.match(/(?<=secrets\.)\w+/g)) expect(section).toContain(secret);
});

test.each(WITH_HOSTS)('the %s workflow remembers its runners and its use of sops', (network) => {
  const runsOn = network === 'public' ? ['ubuntu-24.04-arm'] : ['self-hosted', '1.10'];
  const chosen = { network, runsOn, planRunsOn: ['pods'], sopsJobs: ['plan', 'hosts'] as const };
  const text = renderWorkflow({ ...SPEC, ...chosen });
  expect(workflowProblems(text)).toEqual([]);
  expect(parse(text).jobs.plan['runs-on']).toBe('pods');
  expect(choicesIn(text)).toMatchObject({ ...chosen, action: SPEC.action, comment: true });
});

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
  const patterns = triggerPaths(await projectOf('.', files, inventory), namesFor(null).path);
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
  expect(suggestNetwork(addresses, { isHeadscale: false, domain: null })).toBe(network);
});
