import { rm } from 'node:fs/promises';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { createConnector } from '#adapters/hosts/ssh/connection.js';
import type { ConnectorOptions } from '#adapters/hosts/ssh/options.js';
import { readPrivateKeys } from '#adapters/hosts/ssh/private-key.js';
import type { HostConnection } from '#core/fleet/fleet.js';
import { RecordingLogger } from '../helpers/recording-logger.js';
import { freePort, Sshd, silentHost } from '../helpers/sshd.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { TestUser } from '../helpers/test-user.js';

// Which failures show that a host is up. The evidence is the log of the real ssh.

const ADDRESS = '127.0.8.1';
const JUMP = '127.0.8.2';

let user: TestUser;
let sshd: Sshd;
beforeAll(async () => {
  user = await TestUser.create({ root: false, sudo: 'password' });
  sshd = await Sshd.start({ users: [user], addresses: [ADDRESS, JUMP] });
});
afterAll(async () => {
  await sshd?.close();
  await user?.remove();
});

async function answersSsh(host: Partial<HostConnection>, options: Partial<ConnectorOptions> = {}) {
  const temp = await temporaryFolder('answers');
  const connector = createConnector({
    temp,
    privateKeys: readPrivateKeys(sshd.privateKey),
    knownHosts: sshd.knownHosts,
    sshUser: user.name,
    useInventoryKeyFiles: false,
    logger: new RecordingLogger(),
    ...options,
  });
  onTestFinished(() => connector.close().then(() => rm(temp, { recursive: true })));
  const usual = { type: 'ssh', host: ADDRESS, port: sshd.port, user: null, become: false, keyFile: null, options: [] };
  const result = await connector.connect('mini-1', { ...usual, ...host }).run(':', '', 20);
  expect(result.kind).toBe('unreachable');
  return result.answersSsh === true;
}

const through = (name: string) => [{ keyword: 'ProxyJump', value: `${name}@${JUMP}:${sshd.port}` }];

test('a rejected key, an unknown host key and a sudo failure are answers', async () => {
  expect(await answersSsh({ user: 'stranger' })).toBe(true);
  expect(await answersSsh({ user: 'stranger', options: through(user.name) })).toBe(true);
  expect(await answersSsh({}, { knownHosts: null })).toBe(true);
  expect(await answersSsh({ become: true })).toBe(true);
  expect(await answersSsh({ become: true }, { becomePassword: 'mistyped' })).toBe(true);
});

test('a closed port and a silent host are not', async () => {
  const silent = await silentHost(ADDRESS);
  onTestFinished(() => silent.close());
  expect(await answersSsh({ port: await freePort([ADDRESS]) })).toBe(false);
  expect(await answersSsh({ port: silent.port, options: [{ keyword: 'ConnectTimeout', value: '1' }] })).toBe(false);
});

test("a jump host's answer says nothing about the host behind it", async () => {
  expect(await answersSsh({ options: through('stranger') })).toBe(false);
  expect(await answersSsh({ port: await freePort([ADDRESS]), options: through(user.name) })).toBe(false);
});
