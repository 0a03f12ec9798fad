import { expect, test } from 'vitest';
import { readFailure } from '#workstation/init/pull-request/workflow-runs.js';
import { upgradingOwner } from '../../../engine/commands/upgrading-owner.js';
import { powerOff } from '../../../model/events.js';

async function quoted({ check: { name, conclusion, title, summary } }) {
  const github = { list: async () => [{ name, conclusion, started_at: '2', output: { title, summary } }] };
  return (await readFailure(github, { head_sha: 'a', run_started_at: '1' })).join(' ');
}

test('init quotes the cause of a failed plan or access test, and not only its fix', async () => {
  const { operator, on, propose } = await upgradingOwner();
  operator.happen(powerOff, 'mini2');
  expect(await quoted(await on.manual({ mode: 'dry-run' }))).toContain('mini2 does not answer SSH');
  expect(await quoted(await propose(() => operator.declare('sever', 'mini4')))).toMatch(/sever.*server or agent/);
});
