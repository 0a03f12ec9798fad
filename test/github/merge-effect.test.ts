import { expect, test } from 'vitest';
import { renderNightly, renderWorkflow } from '../../src/cli/init/workflow.js';
import { DEFAULT_NAMES } from '../../src/cli/init/workflow-names.js';
import { findMergeEffect } from '../../src/github/merge-effect.js';
import { commitOf } from '../helpers/commit-files.js';
import { readmeWorkflows } from '../helpers/readme-workflows.js';

const SPEC = { action: 'octo/fleet-role@v1', branch: 'main', paths: [], passwords: [], sopsJobs: [] };
const generated = (network, inventory = 'hosts.ini') => renderWorkflow({ ...SPEC, network, inputs: { inventory } });

test.each([
  [null, 'an unrelated workflow', ['on: push\njobs: {}']],
  ['applies', "init's workflow", [generated('public')]],
  ['none', 'the route terminal', [generated('terminal')]],
  ['none', 'a deleted job hosts', [generated('public').replace(/^ {2}hosts:.*/ms, '')]],
  [
    'none',
    "another inventory's apply",
    [generated('terminal'), generated('public', 'lab.ini'), renderNightly(DEFAULT_NAMES)],
  ],
  ['applies', 'an apply in a second file', [generated('terminal'), readmeWorkflows()[0]]],
  ['applies', 'an unreadable file', ['fleet-role: [']],
])('the effect of a merge is %s with %s', async (effect, _, texts) => {
  const files = commitOf(Object.fromEntries(texts.map((text, index) => [`.github/workflows/${index}.yml`, text])));
  expect(await findMergeEffect(files, 'hosts.ini')).toBe(effect);
});
