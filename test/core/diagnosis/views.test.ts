import { expect, test } from 'vitest';
import { applyToModel } from '../../model/apply.js';
import { advance } from '../../model/clients.js';
import { loseDatastore } from '../../model/events.js';
import { fleetOf } from '../../model/run.js';
import { runOnModel, statusOnModel } from '../../model/support.js';

const THREE = ['SS', 'SS', 'SS'];

test('a refused apply reports an undeclared voter once, and does not advise itself', async () => {
  const { plan } = await applyToModel(THREE, { start: fleetOf([...THREE, 'SS']), onWait: advance });
  expect([...plan.refusals, ...plan.notes].filter(({ code }) => code === 'ghost-member')).toMatchObject([
    { message: expect.not.stringContaining('"fleet-role apply"') },
  ]);
});

test('an apply and a status say the same about a lost datastore', async () => {
  const start = loseDatastore(fleetOf(THREE), 'n2');
  const [{ plan }, { problems }] = [await runOnModel(THREE, { start }), await statusOnModel(THREE, start)];
  expect(problems[0]).toMatchObject({ code: 'needs-rejoin', commands: [{ command: 'fleet-role rejoin n2' }] });
  expect(plan.refusals).toMatchObject([
    { code: 'needs-rejoin', message: problems[0].message.replace(/:$/, ' "fleet-role rejoin n2".') },
  ]);
});

test('an apply and a status say the same about a Node that the inventory lacks', async () => {
  const start = fleetOf([...THREE, 'AA']);
  const [{ plan }, { problems }] = [await runOnModel(THREE, { start }), await statusOnModel(THREE, start)];
  expect(problems[0]).toMatchObject({ code: 'unlisted-node', message: expect.stringContaining('n4') });
  expect(plan.notes).toMatchObject([{ code: 'unlisted-node', message: problems[0].message }]);
});
