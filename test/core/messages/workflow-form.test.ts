import { expect, test } from 'vitest';
import { workflowUrls } from '#adapters/github/urls.js';
import { commandFor, OPTION_NAMES, optionToChange, optionValue } from '#core/messages/option-names.js';
import { MODES } from '#core/operations/command-properties.js';
import { APPLY, formatActionCommands, git, quoteCommands, type RemedyAction } from '#core/operations/remedy.js';
import { read } from '../../docs/markdown.js';
import { FORM_URL, useWorkflowWording } from '../../helpers/front-end.js';
import { readForm } from '../../helpers/read-advice.js';
import { fieldsOf, inputsOf } from '../../workstation/init/workflow/workflow-inputs.js';

const workflow = read('src/workstation/init/workflow/workflow.yml');
const fields = fieldsOf(workflow);
const inputsFor = inputsOf(workflow);

test.each<[RemedyAction, string]>([
  [APPLY, 'the workflow (`mode: apply`)'],
  [{ kind: 'rejoin', host: 'büro 2' }, 'the workflow (`mode: rejoin`, `host: büro 2`)'],
  [
    { ...APPLY, noRollout: true },
    'the workflow (`mode: apply`) with `rollout: none` under `with:` in the workflow file',
  ],
  [
    { ...APPLY, rollout: true, rolloutAgents: true, forceUnreachable: true, ignorePreflight: ['a', 'b'] },
    'the workflow (`mode: apply`, `rollout: true`, `force: true`, `ignore-preflight: a,b`)',
  ],
  [{ kind: 'maintenance', mode: 'upgrade', abandon: true }, 'the workflow (`mode: upgrade`, `abandon: true`)'],
  [
    { ...APPLY, allowRollback: true },
    '"fleet-role apply --allow-rollback" (in a terminal, in a clone of the fleet repository)',
  ],
  [{ kind: 'recover', host: 'n1' }, '"fleet-role recover n1" (in a terminal, in a clone of the fleet repository)'],
  [git('pull'), '"git pull" (in a terminal, in a clone of the fleet repository)'],
  [{ kind: 'start', host: 'n2', role: 'server', command: 'docker start k3s' }, '"docker start k3s" on n2'],
])('a workflow words %j as %s, and keeps its command', (action, words) => {
  const commands = formatActionCommands([action]);
  useWorkflowWording();
  expect(quoteCommands(action)).toBe(words);
  expect(formatActionCommands([action])).toEqual(commands);
});

test.each([...MODES, 'init', 'move'])('advice names the mode %s exactly if the real form has it', (mode) => {
  useWorkflowWording();
  const advice = commandFor(mode, 'n2');
  if (fields.mode.options?.includes(mode)) expect(inputsFor(readForm(advice))).toMatchObject({ mode, host: 'n2' });
  else expect(advice).toBe(`"fleet-role ${mode} n2" (in a terminal, in a clone of the fleet repository)`);
});

// The form sets `observe` and `check-name` too, but has no field for them.
const HAS_FIELD = [
  'only-outdated',
  'dry-run',
  'ignore-preflight',
  'confirm',
  'rollout',
  'force-unreachable',
  'abandon',
];
const FOR_ONE_RUN = ['allow-rollback', 'measure'];

test('the inputs with a field are all that the real form has', () => {
  expect(Object.keys(fields)).toHaveLength(['mode', 'host', ...HAS_FIELD].length);
});

test.each(OPTION_NAMES.filter((name) => name !== 'mode' && name !== 'host'))(
  'advice on the input %s names the field of the real form that sets it, a terminal for one run, or else the workflow file',
  (name) => {
    useWorkflowWording();
    for (const advice of [optionValue(name, 'true'), commandFor('apply', `--${name}`)]) {
      if (FOR_ONE_RUN.includes(name)) expect(advice).toMatch(new RegExp(`--${name}. \\(in a terminal`));
      else if (!HAS_FIELD.includes(name))
        expect(advice).toContain(`\`${name}: true\` under \`with:\` in the workflow file`);
      else
        expect(inputsFor(readForm(advice))).toMatchObject({
          mode: 'apply',
          [name]: name === 'rollout' ? 'all' : 'true',
        });
    }
  },
);

test.each([
  ['apply', '', { mode: 'apply' }],
  ['restart', 'n2', { mode: 'restart', host: 'n2' }],
])('advice to repeat a run of the mode %s with a field also names the mode', (mode, host, run) => {
  useWorkflowWording(mode, host);
  expect(readForm(optionValue('ignore-preflight', 'disk'))).toEqual({ ...run, 'ignore-preflight': 'disk' });
  expect(readForm(optionValue('rollout', true))).toEqual({ mode: 'apply', rollout: true });
  expect(optionToChange('lock-timeout')).toBe('`lock-timeout` under `with:` in the workflow file');
});

test("a recovery's confirmation is not to be written into its workflow file", () => {
  useWorkflowWording('recover', 'n2');
  expect(optionValue('confirm', 'fleet')).toBe('`confirm: fleet`, for one run only');
});

test.each([
  ['octo/fleet/.github/workflows/fleet-role.yml@refs/pull/7/merge', FORM_URL],
  ['octo/fleet/.github/workflows/fleet-role.yml@refs/heads/a.yml@b', FORM_URL],
  ['octo/fleet/.github/workflows/k3s (x).yaml@main', FORM_URL.replace('fleet-role.yml', 'k3s%20%28x%29.yaml')],
  [undefined, undefined],
])('the form of the workflow %s is at %s', (ref, url) => {
  expect(workflowUrls({ GITHUB_SERVER_URL: 'https://github.com', GITHUB_WORKFLOW_REF: ref })?.formUrl).toBe(url);
});

test("without the workflow's file name, the link leads to all workflows of the repository", () => {
  const env = { GITHUB_SERVER_URL: 'https://github.com', GITHUB_REPOSITORY: 'octo/fleet' };
  expect(workflowUrls(env)?.formUrl).toBe('https://github.com/octo/fleet/actions');
});
