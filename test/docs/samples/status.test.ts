import { expect } from 'vitest';
import { powerOff, stop } from '../../model/events.js';
import { testPage } from './operator.js';

testPage('docs/reference/status.md', async (operator) => {
  await operator.adopt();
  operator.happen(stop, 'mini3');
  operator.show('stopped', await operator.run('status', { fails: true }), ['Errors', 'HOST']);
  const [json = ''] = /^\{.*\}$/ms.exec(await operator.session.run('status --json', { exitCode: 1 })) ?? [];
  expect(JSON.parse(json).clusters[0].problems[0].remedy.actions).toMatchObject([{ kind: 'apply' }]);
  await operator.run('apply');

  operator.happen(stop, 'mini5');
  const before = structuredClone(operator.session.state);
  operator.show('drift', await operator.run('drift', { fails: true }));
  expect(await operator.session.run('drift --json', { exitCode: 1 })).toMatch(/"severity": ?"error"/);
  expect(operator.session.state).toEqual(before);
  await operator.run('apply');
  await operator.run('drift');
  expect(await operator.expectRoles([1, 2, 3], [4, 5])).toContain('would pass preflight');

  operator.happen(powerOff, 'mini5');
  expect(await operator.run('status')).toContain('unreachable');
});
