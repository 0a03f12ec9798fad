import { join } from 'node:path';
import { expect } from 'vitest';
import { root } from '../markdown.js';
import { terminalSvg } from '../terminal-svg.js';
import { adopted, MACS, omit, testSamples, unadopted } from './samples.js';

async function underSystemd() {
  const session = await unadopted();
  const init = omit(await session.run('init --no-workflow'), 'Found 3 servers', 'Create group_vars');
  session.commit();
  const adoption = await session.run('apply');
  const plan = await session.run('move node3 node4');
  expect(plan).toMatch(/^ {2}fleet-role apply$/m);
  session.commit();
  const moved = await session.run('apply');
  await expect(terminalSvg(omit(moved, 'Notes', 'Applied'))).toMatchFileSnapshot(join(root, 'docs/terminal.svg'));
  const status = omit(await session.run('status'), 'Database');
  session.revert();
  expect(await session.run('apply')).toContain('Applied: Promote node3 to server and demote node4 to agent.');
  return { init, adoption, plan, move: omit(moved, '✔ Observed', 'Apply this'), status };
}

async function onMacs() {
  const session = await adopted(MACS);
  const move = omit(await session.run('move mini3 mini4'), 'Promote');
  session.commit();
  expect(await session.run('apply')).toMatch(/Applied: Promote mini4 .* mini3 to agent/);
  return { 'mac-move': move };
}

testSamples('docs/tutorial.md', async () => ({ ...(await underSystemd()), ...(await onMacs()) }));
