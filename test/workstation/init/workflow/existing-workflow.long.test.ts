import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { commandNamed } from '#core/operations/command-properties.js';
import { readSettings } from '#core/settings/settings.js';
import { choicesIn, formDigest, isGenerated } from '#workstation/init/workflow/existing-workflow.js';
import { renderWorkflow, WORKFLOW_PATH, type WorkflowSpec } from '#workstation/init/workflow/render-workflow.js';
import { DEFAULT_NAMES, namesFor } from '#workstation/init/workflow/workflow-names.js';
import { RELEASES } from '../../../compatibility/contract/releases.js';
import { exampleHosts, INVENTORY } from '../../../docs/samples/samples.js';
import { Session } from '../../../docs/session.js';
import { type Form, fieldsOf, inputsOf } from './workflow-inputs.js';

// Each file in this folder was written by that release's own `init --network tailscale`, for the inventory hosts.ini.
const FOLDER = new URL('released-workflows/', import.meta.url);

describe.each(readdirSync(FOLDER))('the released workflow %s', (file) => {
  const released = readFileSync(new URL(file, FOLDER), 'utf8');
  const { paths } = parse(released).on.push;
  const spec = { ...choicesIn(released), paths, inputs: { inventory: 'hosts.ini' } } as WorkflowSpec;
  const current = renderWorkflow(spec);

  test("gives the Action the same settings as today's workflow, which accepts all its fields", () => {
    const settingsFor = (workflow: string, form: Form | null) => {
      const inputs = { ...inputsOf(workflow)(form), 'drift-issue': 'true' };
      return readSettings((name) => inputs[name] ?? '');
    };
    const modes = fieldsOf(released).mode.options;
    const forms = modes.map((mode) => ({ mode, host: commandNamed(mode)?.host === 'required' ? 'n3' : '' }));
    for (const form of [null, {}, ...forms, { mode: 'apply', force: true }, { mode: 'restart', abandon: true }])
      expect(settingsFor(released, form)).toEqual(settingsFor(current, form));
    expect(Object.keys(fieldsOf(current))).toEqual(expect.arrayContaining(Object.keys(fieldsOf(released))));
    expect(fieldsOf(current).mode.options).toEqual(expect.arrayContaining(modes));
  });

  // A repeated init keeps the version in `uses:`. A release that ignored dry-run would change the hosts. One that
  // ignores only-outdated restarts the other nodes too, each after its drain, as the changelog says.
  test("names a release that knows every input of today's workflow but only-outdated", () => {
    const { inputs } = RELEASES.find(({ release }) => file === `${release}.yml`);
    expect(Object.keys(inputsOf(current)(null)).filter((name) => !(name in inputs))).toEqual(['only-outdated']);
  });

  test('counts as unedited, also under the names of a second inventory', () => {
    expect(isGenerated(released, spec, DEFAULT_NAMES), formDigest(released, DEFAULT_NAMES)).toBe(true);
    const renamed = released.replace(/(?<=: |')fleet-role/g, '$&-lab').replace(/FLEET_\w+/g, '$&_LAB');
    expect(isGenerated(renamed, spec, namesFor('lab'))).toBe(true);
  });

  test.each([
    ['default: status', 'default: apply'],
    ['      host:\n', '      drain:\n$&'],
    ['inputs.force || false', 'inputs.force || true'],
    ['          host:', `          drain: \${{ inputs.drain }}\n$&`],
    ['          host:', '          drain: evict\n$&'],
    // Later releases have the schedule in a file of its own.
    released.includes('cron') ? ['17 4', '17 5'] : ['  workflow_call:\n', ''],
  ])('counts as edited if %j becomes %j', (from, to) => {
    expect(isGenerated(released.replace(from, to), spec, DEFAULT_NAMES)).toBe(false);
  });

  test('gets the new form from a repeated init, which keeps the version of fleet-role', async () => {
    const session = await Session.start(INVENTORY, exampleHosts());
    onTestFinished(() => session.close());
    mkdirSync(session.pathOf('.github/workflows'), { recursive: true });
    writeFileSync(session.pathOf(WORKFLOW_PATH), released.replaceAll('hosts.ini', 'inventory.yml'));
    const screen = await session.run('init --yes --no-observe');
    const written = (): string => readFileSync(session.pathOf(WORKFLOW_PATH), 'utf8');
    expect(fieldsOf(written())).toEqual(fieldsOf(current));
    expect(choicesIn(written())).toEqual(choicesIn(released));
    expect(written()).not.toContain('cron');
    expect(readFileSync(session.pathOf(DEFAULT_NAMES.nightlyPath), 'utf8')).toContain('cron');
    if (spec.requiresReview) return;

    // That version would reject the value `merges`, so the input comes with the next version.
    expect(written()).not.toContain('require-reviewed-plan');
    const [advice] = /--action\s+\S+(?=\.$)/m.exec(screen) ?? [];
    await session.run(`init --yes --no-observe ${advice.replace(/\s+/, ' ')}`);
    expect(parse(written()).jobs.hosts.permissions).toHaveProperty('pull-requests', 'read');
    expect(inputsOf(written())(null)).toHaveProperty('require-reviewed-plan', 'merges');
  });
});

test("a bot's update of the actions leaves the workflow init's own, and stays in it", async () => {
  const session = await Session.start(INVENTORY, exampleHosts());
  onTestFinished(() => session.close());
  await session.run('init --yes --no-observe --network tailscale');
  const path = session.pathOf(WORKFLOW_PATH);
  const updated = readFileSync(path, 'utf8')
    .replace(/(?<=tailscale\/github-action@).*/, `${'b'.repeat(40)} # v4.9.0`)
    .replace(/(?<=\/fleet-role@).*/g, `${'c'.repeat(40)} # v1.1.0`);
  writeFileSync(path, updated);
  expect(await session.run('init --yes --no-observe')).toContain('No file needs to be written');
  await session.run('init --yes --no-observe --comment');
  expect(readFileSync(path, 'utf8').match(/uses: .*/g)).toEqual(updated.match(/uses: .*/g));
  expect(readFileSync(path, 'utf8')).toContain('comment: true');
});
