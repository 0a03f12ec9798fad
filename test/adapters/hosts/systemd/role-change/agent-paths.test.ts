import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { sha256 } from '#adapters/hosts/sha256.js';
import type { Connection } from '#adapters/hosts/ssh/connection.js';
import { DIGEST_SCRIPT, digestOfFile } from '#adapters/hosts/systemd/files.js';
import { checkPreparation, prepare } from '#adapters/hosts/systemd/role-change/prepare.js';
import { isLinux } from '../../../../helpers/platform.js';
import { DATA, machineOf, type Setup, stepTo, UNITS } from '../machine.js';

const KEY = `${DATA}/server/tls/server-ca.key`;
const KEYS_FLAG = '--kube-apiserver-arg=encryption-provider-config=/keys';
const SERVER = {
  flags: `${KEYS_FLAG} --token-file /token`,
  files: { [KEY]: 'own', '/keys': 'own', '/token': 'own', '/etc/resolv.conf': 'own', '/same': 'A=b\n' },
};
const flag = (name: string, path: string, text = 'theirs'): Setup => ({
  flags: `--${name} ${path}`,
  files: { [path]: text },
});
const environment = (path: string, text = 'theirs'): Setup => ({
  files: { 'unit k3s-agent.service': `FragmentPath=${UNITS.agent}\nEnvironmentFiles=${path}`, [path]: text },
});

/** Checks and applies a demotion. `inputs` has the paths that were fetched from the server or written to it. */
async function demote(agent: Setup) {
  const [machine, peer] = [await machineOf(4, 'server', SERVER), await machineOf(2, 'agent', agent)];
  const run = vi.spyOn(machine.connection, 'run');
  const problems = await checkPreparation(machine, stepTo('agent'), peer);
  const [{ status }] = await Promise.allSettled([prepare(machine, stepTo('agent'), peer)]);
  const inputs = run.mock.calls.flatMap(([script, input]) => (script === DIGEST_SCRIPT ? [] : input)).join('');
  return { problems: problems.map(({ reason, severity }) => `${reason} ${severity}`), status, inputs };
}

test.each([
  [KEY, flag('token-file', KEY)],
  [KEY, { flags: `--resolv-conf ${KEY}` }],
  [KEY, environment(KEY)],
  ['/keys', flag('token-file', '/keys')],
  [
    '/keys',
    { files: { 'unit k3s-agent.service': 'FragmentPath=/keys', '/keys': 'ExecStart=/usr/local/bin/k3s agent' } },
  ],
])("a demotion is refused if the agent names the server's %s: %j", async (path, agent) => {
  expect(await demote(agent)).toEqual({
    problems: ['agent-path failure'],
    status: 'rejected',
    inputs: expect.not.stringContaining(path),
  });
});

test.each([
  ['/keys', { flags: KEYS_FLAG, files: { '/keys': 'theirs' } }],
  ['/keys', { flags: '--token-file /token', files: { '/token': 'path: /keys', '/keys': 'theirs' } }],
  ['/etc/resolv.conf', flag('resolv-conf', '/etc/resolv.conf')],
  ['/same', flag('token-file', '/same', 'A=b\n')],
  ['/same', environment('/same', 'A=b\n')],
])("a demotion neither fetches nor writes the server's %s: %j", async (path, agent) => {
  expect(await demote(agent)).toEqual({ problems: [], status: 'fulfilled', inputs: expect.not.stringContaining(path) });
});

test.each([
  ['/etc/rancher/k3s/token', [], flag('token-file', '/etc/rancher/k3s/token')],
  ['/etc/default/k3s-agent', [], environment('/etc/default/k3s-agent')],
  ['/etc/new', ['agent-path warning'], flag('token-file', '/etc/new')],
  ['/etc/new', ['agent-path warning'], environment('/etc/new')],
])('a demotion creates %s with the problems %j', async (path, problems, agent) => {
  expect(await demote(agent)).toEqual({ problems, status: 'fulfilled', inputs: expect.stringContaining(` ${path}\n`) });
});

test.runIf(isLinux)('a path is free only if a write would replace nothing', async () => {
  const connection: Connection = {
    run: async (script, input) => ({
      kind: 'done',
      stdout: execFileSync('sh', ['-c', script], { input, encoding: 'utf8' }),
    }),
  };
  const directory = `${import.meta.dirname}/..`;
  const digest = sha256(readFileSync(`${directory}/machine.ts`, 'utf8'));
  const names = ['missing', '.', 'machine.ts', 'machine.ts ', 'missing/../machine.ts'];
  const found = await Promise.all(names.map((name) => digestOfFile(connection, `${directory}/${name}`)));
  expect(found).toEqual([null, '', digest, digest, digest]);
});
