import { expect, test } from 'vitest';
import { generatedWithLines } from '../../helpers/playbook-lines.js';
import { settingsOwner } from './settings-owner.js';
import { isGreen, textOf } from './upgrading-owner.js';

test('a setting is reported from its pull request until the form has brought it', { timeout: 60_000 }, async () => {
  const { on, session, set, standIn } = await settingsOwner();
  const { plan, apply } = await set('agent', '--kubelet-arg max-pods=200');
  for (const job of [plan, apply]) {
    expect(job.check.title).toBe('No role changes. The edited k3s settings may need a step after the apply.');
    expect(textOf(job)).toMatch(/extra_agent_args .* of mini4 and mini5.*mode: restart, only-outdated: true/);
  }

  const night = await on.nightly();
  expect([isGreen(night), on.github.issues]).toMatchObject([true, [{ state: 'open' }]]);
  for (const text of [textOf(night), await session.run('status')]) {
    expect(text).toMatch(/mini4 and mini5 differs from the inventory in\s+--kubelet-arg/);
    expect(text).not.toMatch(/max-pods|every host matches/);
  }

  const form = { mode: 'restart', 'only-outdated': true };
  const refused = await on.manual(form);
  expect([isGreen(refused), textOf(refused)]).toEqual([false, expect.stringContaining('needs-command')]);
  expect(refused.check.summary).toMatch(
    /\[`examples\/workflow\/README\.md`\]\(https:\S+\/examples\/workflow\/README\.md\)/,
  );
  const hosts: string[] = [];
  const run = await on.dispatch(generatedWithLines('k3s-ansible'), form, { prepare: standIn(hosts) });
  expect([isGreen(run), hosts, on.github.issues]).toMatchObject([true, ['mini4', 'mini5'], [{ state: 'closed' }]]);
  expect(textOf(run)).not.toContain('setting-change');
  expect((await on.nightly()).check.title).toMatch(/every host matches .* release and the k3s settings that could/);
});
