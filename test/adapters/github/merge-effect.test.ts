import { expect, test } from 'vitest';
import { findMergeEffect } from '#adapters/github/merge-effect.js';
import { renderNightly, renderWorkflow } from '#workstation/init/workflow/render-workflow.js';
import { DEFAULT_NAMES } from '#workstation/init/workflow/workflow-names.js';
import { commitOf } from '../../helpers/commit-files.js';
import { readmeWorkflows } from '../../helpers/readme-workflows.js';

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

const own = (push: string, step = 'uses: octo/fleet-role@v1') =>
  `{on: {push: ${push}}, jobs: {all: {steps: [{${step}}]}}}`;

test.each([
  ['main', 'applies', 'on: [push, pull_request]'],
  ['main', 'applies', 'on: {push: '],
  ['main', 'applies', ''],
  ['main', 'none', own('{paths: [other.ini]}')],
  ['main', 'none', own('{branches: [master]}')],
  ['main', 'none', own('{branches-ignore: ma*}')],
  ['main', 'none', own('{tags: [v*]}')],
  ['develop', 'other-branch', generated('public')],
  ['develop', 'other-branch', generated('terminal')],
  ['develop', 'other-branch', own('{branches: [main, develop]}')],
  ['fleet/prod', 'applies', own('null', 'uses: octo/fleet-role@v1, with: {branch: fleet/prod}')],
  ['main', 'other-branch', own('null', 'uses: octo/fleet-role@v1, with: {branch: fleet/prod}')],
  ['fleet/prod', 'applies', own('{branches: [fleet/*]}', 'run: make apply')],
])('the effect of a merge into %s is %s: workflow %#', async (branch, effect, text) => {
  const workflow = '.github/workflows/hosts.yml';
  const merge = { branch, fleetBranch: 'main', changedPaths: ['hosts.ini'], workflow };
  expect(await findMergeEffect(commitOf({ [workflow]: text }), 'hosts.ini', merge)).toBe(effect);
});
