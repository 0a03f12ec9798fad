import { expect, test } from 'vitest';
import { planPreparation } from '#adapters/hosts/systemd/role-change/plan-preparation.js';
import { preparedToken } from '#adapters/hosts/systemd/role-change/prepare.js';
import { CONFIG, DATA, machineOf, type Setup, stepTo } from '../machine.js';

const AGENT_TOKEN = 'K10ab::node:limited';
const TOKENS = { [`${DATA}/server/token`]: 'K10ab::server:hush\n', [`${DATA}/server/agent-token`]: `${AGENT_TOKEN}\n` };
const withFile = (token: string, files = {}): Setup => ({
  flags: '--token-file /token',
  files: { '/token': token, ...files },
});

test.each<Setup>([
  { flags: '--token hush' },
  { env: 'K3S_TOKEN=K10ab::server:hush\n' },
  { lines: 'Environment=K3S_TOKEN=hush\n' },
  { files: { [CONFIG]: 'token: hush\n' } },
  { flags: '--token-file /token' },
  withFile('hush'),
])('a demoted server gets the agent token, although its peer has %j', async (peer) => {
  const machine = await machineOf(4, 'server', withFile('hush', TOKENS));
  const { files, configuredToken } = await planPreparation(
    machine,
    stepTo('agent'),
    await machineOf(2, 'agent', peer),
    false,
  );
  expect(configuredToken?.trim()).toBe(AGENT_TOKEN);
  expect(JSON.stringify(files)).toContain(AGENT_TOKEN);
  expect(JSON.stringify(files)).not.toContain('hush');
});

test.each([
  ['has just been promoted', { [`${DATA}/server/tls/server-ca.crt`]: 'CA' }, `${AGENT_TOKEN}\n`],
  ['was a server long ago', {}, 'hush'],
])('the token of an agent whose peer %s', async (_, files, expected) => {
  const peer = await machineOf(2, 'agent', withFile('hush', { ...TOKENS, ...files }));
  expect(await preparedToken(await machineOf(4, 'agent', withFile('old')), stepTo('agent'), peer)).toBe(expected);
});

test('without a separate agent token, the token keeps the spelling of the provisioning tool', async () => {
  const machine = await machineOf(4, 'server', {
    files: { ...TOKENS, [`${DATA}/server/agent-token`]: 'K10ab::server:hush' },
  });
  expect(await preparedToken(machine, stepTo('agent'), await machineOf(2, 'agent', { flags: '-t hush' }))).toBe('hush');
});
