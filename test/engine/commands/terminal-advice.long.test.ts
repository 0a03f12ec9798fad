import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { commitAsPrinted, expectRunning } from '../../docs/samples/operator.js';
import { adopted, INVENTORY, unadopted } from '../../docs/samples/samples.js';
import type { Session } from '../../docs/session.js';
import { powerOff } from '../../model/events.js';

vi.setConfig({ testTimeout: 60_000 });

const flat = (screen: string): string => screen.replace(/\s+/g, ' ');

function commitEdit(session: Session, file: string, before: string | RegExp, after: string): void {
  const path = session.pathOf(file);
  writeFileSync(path, readFileSync(path, 'utf8').replace(before, after));
  session.commit();
}

test.each([false, true])('an apply names the host that it forgets (with other steps: %s)', async (hasSteps) => {
  const session = await adopted();
  session.state = powerOff(session.state, 'node5');
  commitEdit(session, 'inventory.yml', / +node5:\n/, '');
  expect(await session.run('apply')).not.toMatch(/Forg[eo]t/);
  if (hasSteps) commitEdit(session, 'inventory.yml', / +node4:\n/, '');
  expect(await session.run('apply --force-unreachable --dry-run')).toContain('Forget node5,');

  const screen = flat(await session.run('apply --force-unreachable'));
  expect(screen).toMatch(/, and forget node5\? Type yes .* Forgot node5,/);
  expect(screen).not.toContain('Nothing to do');
  expect(await session.run('apply --force-unreachable')).not.toContain('node5');
});

test('the plan of a new node needs no branch or pull request', async () => {
  const session = await adopted();
  session.edit('         node5:\n+        node6:\n');
  const agent = flat(await session.run('plan'));
  expect(agent).toContain('Then commit and run "fleet-role apply"');
  session.edit('         node3:\n+        node7:\n+        node8:\n');
  const servers = flat(await session.run('plan'));
  expect(servers).toContain('in a separate commit');
  expect(agent + servers).not.toMatch(/branch|pull request/);
});

test('the apply of a version edit under systemd mentions neither a merge nor Compose', async () => {
  const session = await adopted();
  commitEdit(session, 'inventory.yml', /$/, '    k3s_version: v1.33.7+k3s3\n');
  const screen = flat(await session.run('apply'));
  expect(screen).toContain('After the apply, run "fleet-role upgrade" before your playbook.');
  expect(screen).not.toMatch(/merge|Compose/);
});

test('the apply that disables fleet-role does not claim to observe 0 hosts', async () => {
  const session = await adopted();
  commitEdit(session, 'group_vars/all.yml', 'fleet_role_enabled: true', 'fleet_role_enabled: false');
  expect(await session.run('apply')).toContain('✔ Observed k3s_cluster\n');
});

test('a first apply after move --lost needs no option', async () => {
  const session = await unadopted({ inventory: `${INVENTORY}    fleet_role_enabled: true\n` });
  session.state = powerOff(session.state, 'node2');
  const screen = await session.run('move node2 node4 --lost');
  commitAsPrinted(session, screen);
  expect(await session.run('apply')).toMatch(/remove the lost server\s+node2/);
  expectRunning(session.state, ['node1', 'node3', 'node4'], ['node5']);
  await session.run('status');
});
