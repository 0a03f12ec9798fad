import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { TOOLS } from '#core/fleet/tools/tools.js';
import { readSettings } from '#core/settings/settings.js';
import { withoutDigestLine } from '#workstation/init/workflow/digest-line.js';
import { choicesIn, isReplaceable } from '#workstation/init/workflow/existing-workflow.js';
import { renderWorkflow } from '#workstation/init/workflow/render-workflow.js';
import { DEFAULT_NAMES } from '#workstation/init/workflow/workflow-names.js';
import { withPlaybookLines } from '../../../helpers/playbook-lines.js';
import { workflowProblems } from '../../../helpers/workflow-schema.js';
import { draftFor } from './draft-for.js';
import { SPEC } from './spec.js';
import { fieldsOf, inputsOf } from './workflow-inputs.js';

const PLAIN = { ...SPEC, inputs: { inventory: 'hosts.yml' }, passwords: [], sopsJobs: [], sshUser: null };
const WITH_SECRETS = {
  ...PLAIN,
  passwords: ['become-password', 'vault-password'],
  sopsJobs: ['hosts'],
  sshUser: 'ops',
};
const edited = (spec, tool?) => withPlaybookLines(renderWorkflow(spec), tool);
const stepsOf = (workflow: string) => parse(workflow).jobs.hosts.steps;

test.each(['k3s-ansible', 'collection'])(
  'the lines for %s run the advised command only if a box asks for it',
  (tool) => {
    const workflow = edited(WITH_SECRETS, tool);
    expect(workflowProblems(workflow)).toEqual([]);
    expect(Object.keys(fieldsOf(workflow))).toHaveLength(10);
    const settingsFor = (form) => readSettings((name) => inputsOf(workflow)(form)[name] ?? '');
    const { limitedPlaybook, restartOptions = '' } = TOOLS[tool];
    const command = expect.stringMatching(
      `&& ansible-playbook ${limitedPlaybook} -i hosts.yml --limit .*${restartOptions}`,
    );
    expect(settingsFor({ mode: 'restart', playbook: true })).toMatchObject({ command, allowUnchanged: true });
    expect(settingsFor({ mode: 'restart', 'only-outdated': true })).toMatchObject({ command, allowUnchanged: false });
    for (const form of [null, { mode: 'restart' }, { mode: 'upgrade' }])
      expect(settingsFor(form)).toMatchObject({ command: null, allowUnchanged: false });
    expect(() => settingsFor({ mode: 'upgrade', playbook: true })).toThrow('Only a restart');
  },
);

test.each([PLAIN, WITH_SECRETS])(
  'the lines read no secret that the workflow lacks, and are no edit to init',
  (spec) => {
    const secretsOf = (text: string) => new Set(text.match(/\b(?:secrets|vars)\.\w+/g));
    expect(secretsOf(edited(spec))).toEqual(secretsOf(renderWorkflow(spec)));
    expect(isReplaceable(edited(spec), spec, DEFAULT_NAMES)).toBe(true);
  },
);

test.each([{ network: 'headscale' }, { environment: 'fleet' }, { sopsJobs: ['hosts'] }, { comment: true }])(
  'a workflow with the new choice %j keeps the lines',
  (choice) => {
    const rewritten = renderWorkflow({ ...PLAIN, ...choice, earlierText: edited(PLAIN) });
    expect(withoutDigestLine(rewritten)).toBe(withoutDigestLine(edited({ ...PLAIN, ...choice })));
  },
);

test('a SOPS key that only the playbook needs stays, and gets the step that installs sops', async () => {
  const workflow = `${withPlaybookLines(await draftFor(null))}          SOPS_AGE_KEY: \${{ secrets.FLEET_SOPS_AGE_KEY }}\n`;
  const steps = stepsOf(
    await draftFor(null, { files: { [DEFAULT_NAMES.path]: workflow }, options: { overwrite: true } }),
  );
  expect(steps.map(({ name }) => name)).toEqual(['Install sops', 'Install Ansible', undefined]);
  expect(steps.at(-1).env).toEqual(stepsOf(workflow).at(-1).env);
});

test("an owner's further steps stay on their side of fleet-role's, whose choices are still read", () => {
  const python = `      - uses: actions/setup-python@${'a'.repeat(40)} # v7.1.0\n`;
  const own = `${edited(PLAIN).replace(/(?= {6}- name: Install Ansible)/, python)}      - run: rm key\n`;
  expect(choicesIn(own)).toEqual(choicesIn(renderWorkflow(PLAIN)));
  const rewritten = renderWorkflow({ ...PLAIN, comment: true, earlierText: own });
  expect(stepsOf(rewritten)).toEqual(stepsOf(own));
  expect(rewritten).toContain(python);
});
