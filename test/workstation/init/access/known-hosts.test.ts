import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { updateKnownHosts } from '#workstation/init/access/known-hosts.js';
import { generateKey } from '#workstation/init/access/workflow-key.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

const [A, B] = [generateKey().publicKey, generateKey().publicKey];

test.each([
  ['one of several names', { known: `other ${B}\nnas,n1 ${A} comment` }, `n1 ${A}`],
  ['an alias', { config: 'HostName 192.0.2.1', known: `n1 ${B}\n192.0.2.1 ${A}` }, `n1 ${A}`],
  ['HostKeyAlias', { config: 'HostKeyAlias lab', known: `n1 ${B}\nlab ${A}` }, `n1 ${A}`],
  ['an entry without the port', { port: 2222, known: `n1 ${A}` }, `[n1]:2222 ${A}`],
  ['markers', { known: `@cert-authority n* ${A}\n@revoked * ${B}` }, `@cert-authority n1 ${A}\n@revoked n1 ${B}`],
  ['--ssh-known-hosts', { known: `n1 ${B}`, given: `n1 ${A}` }, `n1 ${A}`],
  ['a stored key that the user does not trust', { known: `n1 ${A}`, stored: `n1 ${B}\r\nn2 ${B}` }, `n2 ${B}\nn1 ${A}`],
  ['no entry', { known: `n2 ${A}` }, ''],
])('the workflow trusts what ssh trusts: %s', async (_, situation, expected) => {
  const { config = '', port = 22, known, given = null, stored = '' } = situation;
  const temp = await temporaryFolder('a home');
  onTestFinished(() => rmSync(temp, { recursive: true }));
  writeFileSync(join(temp, 'config'), config);
  writeFileSync(join(temp, 'known'), known);
  const workstation = { configFiles: [join(temp, 'config')], knownHostsFile: join(temp, 'known') };
  const connection = { host: 'n1', port, hasExplicitPort: true, user: 'fleet', options: [] };
  const logins = [{ name: 'n1', connection }];
  const session = { io: { temp, workstation }, settings: { sshKnownHosts: given } };
  expect(await updateKnownHosts(session, logins, stored)).toEqual({ text: expected, missing: expected ? [] : logins });
});
