import { expect, test, vi } from 'vitest';
import { Progress } from '#engine/commands/progress/progress.js';
import * as assessModule from '#engine/reconcile/assess/assess.js';
import { adopted } from '../../../engine/commands/five-hosts.js';

test('init observes once, and shows that it does', async () => {
  const session = await adopted();
  const assess = vi.spyOn(assessModule, 'assess');
  const during = vi.spyOn(Progress.prototype, 'during');
  expect(await session.run('init --no-workflow --observe')).toContain('SSH and any required sudo work');
  expect(assess).toHaveBeenCalledOnce();
  expect(during.mock.calls.map(([text]) => text)).toEqual(['Observing k3s_cluster']);
});
