import { expect, test, vi } from 'vitest';
import { planPreparation } from '#adapters/hosts/systemd/role-change/plan-preparation.js';
import { machineOf, stepTo } from '../machine.js';

test.each([
  ['its server unit', 'server', { flags: '--token-file /private' }],
  ['a flag that it keeps', 'agent', { flags: '--kubelet-arg=config=/private' }],
  ['its copy of a file that both name', 'agent', { files: { '/resolver': 'path: /private\n' } }],
  ['its copy of a file that the server lacks', 'agent', { files: { '/policy': 'path: /private\n' } }],
] as const)('a server is not asked for a file that the candidate names in %s', async (_, role, own) => {
  const flags = '--resolv-conf /resolver --kube-apiserver-arg=audit-policy-file=/policy';
  const peer = await machineOf(2, 'server', { flags, files: { '/private': 'hush', '/resolver': '' } });
  const run = vi.spyOn(peer.connection, 'run');
  const { problems } = await planPreparation(await machineOf(4, role, own), stepTo('server'), peer, true);
  expect(run.mock.calls.map(([, input]) => input).join()).not.toContain('/private');
  expect(JSON.stringify(problems)).toContain('names /private, which does not exist on n4.');
});
