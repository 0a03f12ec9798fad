import { expect, test } from 'vitest';
import { EDITS } from '../core/fleet/cases/edits.js';
import { runAction } from '../helpers/action.js';
import { expectPlan, withEdit } from '../helpers/edits.js';
import { mergeGroupEvent, pullRequestEvent } from '../helpers/events.js';
import { validPlan } from '../helpers/plan-schema.js';

// Runs of the bundle that contact no host.

test.each(EDITS)('$name', async (edit) => {
  const { exitCode, outputs, log } = await withEdit(edit, (inputs) => runAction({ inputs }));
  expectPlan(edit, exitCode, validPlan(outputs.plan), log);
});

test.each([
  ['pull request', 'README.md', 0],
  ['merge group', 'README.md', 0],
  ['pull request', 'a/hosts', 1],
  ['pull request', 'b/group_vars/all.yml', 1],
])('with ambiguous inventories, a %s that edits %s exits with %i', async (kind, path, expected) => {
  const base: Record<string, string> = { 'a/hosts': '[master]\na\n', 'b/hosts': '[master]\nb\n' };
  const { exitCode, log } = await withEdit({ base, head: { [path]: `${base[path] ?? ''}# edited\n` } }, (inputs) => {
    const [headSha, baseSha] = [inputs.ref, inputs['base-ref']];
    const event = kind === 'merge group' ? mergeGroupEvent(headSha, baseSha) : pullRequestEvent({ headSha, baseSha });
    return runAction({ inputs: { ...inputs, 'check-run': 'false' }, event });
  });
  expect(log).toContain('2 inventories');
  expect(exitCode).toBe(expected);
});

test.each([{ mode: 'apply' }, { observe: 'true' }])('%j says that fleet-role is disabled', async (mode) => {
  const edit = { base: { hosts: '[master]\na ansible_connection=local\n' }, head: { 'README.md': 'Lab\n' } };
  const { exitCode, log } = await withEdit(edit, (inputs) => runAction({ inputs: { ...inputs, ...mode } }));
  expect(log).toContain('fleet_role_enabled is not true');
  expect(exitCode).toBe(0);
});
