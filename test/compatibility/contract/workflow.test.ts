import { expect, test } from 'vitest';
import { commandNamed } from '#core/operations/command-properties.js';
import { checkInputNames } from '#core/settings/input-names.js';
import { readSettings } from '#core/settings/settings.js';
import { read } from '../../docs/markdown.js';
import { type Form, fieldsOf, inputsOf } from '../../workstation/init/workflow/workflow-inputs.js';
import { RELEASE } from './release.js';

const template = read('src/workstation/init/workflow/workflow.yml');
const modes = fieldsOf(RELEASE.workflow).mode.options;

function settingsFor(workflow: string, form: Form | null) {
  const inputs = { ...inputsOf(workflow)(form), inventory: 'hosts.ini', branch: 'main', 'ssh-user': 'root' };
  const readInput = (name: string) => inputs[name] ?? '';
  checkInputNames(Object.keys(inputs), readInput);
  return readSettings(readInput);
}

test.each([
  null,
  {},
  ...modes.map((mode) => ({ mode, host: commandNamed(mode)?.host === 'required' ? 'n3' : '' })),
  { mode: 'apply', force: true },
  { mode: 'restart', abandon: true },
])("the release's workflow gives the Action the same settings as today's, with the form %j", (form) => {
  expect(settingsFor(RELEASE.workflow, form)).toEqual(settingsFor(template, form));
});

test("today's form has every field and mode of the release's", () => {
  expect(Object.keys(fieldsOf(template))).toEqual(expect.arrayContaining(Object.keys(fieldsOf(RELEASE.workflow))));
  expect(fieldsOf(template).mode.options).toEqual(expect.arrayContaining(modes));
});
