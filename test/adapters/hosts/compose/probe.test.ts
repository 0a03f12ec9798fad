import { expect, test } from 'vitest';
import { remoteScript } from '#adapters/hosts/remote/script.js';
import { command } from '../../../helpers/command.js';

const FUNCTIONS = remoteScript('adapters/hosts/compose/probe.sh', { ROLE_MOUNT: '/role' });
const LONG = 'x'.repeat(500);

test.each([
  ['the start of an archive', '', LONG.slice(0, 300)],
  ['a whole error, because a cut could split a secret', '>&2', LONG],
])('`copied` prints %s', async (_, redirect, expected) => {
  const script = `docker() { echo ${LONG} ${redirect}; }\n${FUNCTIONS}\ncopied server db k3s:/db`;
  expect((await command('sh', ['-c', script])).trim()).toBe(`server copy db ${expected}`);
});
