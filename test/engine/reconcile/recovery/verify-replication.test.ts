import { expect, test } from 'vitest';
import { known, unknown } from '#core/state/observed/known.js';
import { verifyReplication } from '#engine/reconcile/recovery/verify-replication.js';
import { applyToModel } from '../../../model/apply.js';
import { Simulation } from '../../../model/clients.js';
import { outage, recoverModel, revive, THREE } from '../../../model/recover.js';

test.each([
  { when: 'the revisions are equal', reads: ['7'], result: { ok: true } },
  { when: 'a write falls between two reads', reads: ['6', '7'], result: { ok: true } },
  {
    when: 'a server stays behind',
    reads: ['6'],
    result: { reason: expect.stringMatching(/different data.*n2: revision 6/) },
  },
  {
    when: 'a server does not answer',
    reads: [null],
    result: { reason: expect.stringMatching(/not be compared.*n2: timed out/) },
  },
])('replication is judged when $when', async ({ reads, result }) => {
  let attempt = 0;
  const lockState = async ([{ name }]) => {
    const version = name === 'n1' ? '7' : reads[Math.min(attempt, reads.length - 1)];
    return version === null ? unknown('timed out') : known({ version });
  };
  const clients = { cluster: { lockState }, sleep: async () => attempt++ };
  expect(await verifyReplication([{ name: 'n1' }, { name: 'n2' }] as never, clients as never)).toMatchObject(result);
});

test('every apply after a recovery fails while the servers hold different data', async () => {
  const { state: start } = await applyToModel(THREE, { start: revive((await recoverModel(outage())).state) });
  const cluster = {
    ...new Simulation(start, {}).clients().cluster,
    lockState: async ([{ name }]) => known({ version: name }),
  };
  expect((await applyToModel(THREE, { start })).failures).toEqual([]);
  expect((await applyToModel(THREE, { start, options: { cluster } })).failures).toMatchObject([{ kind: 'diverged' }]);
});
