import { readFileSync, symlinkSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { tryCommand } from '../../helpers/command.js';
import { PrivateNode, SOURCE } from '../../node/private-node.js';
import { shells } from '../../node/shells.js';
import { FORMATS, released } from './releases.js';

const JOIN_URL = 'https://node1:6443';
const SERVER_DIR = '/var/lib/rancher/k3s/server';
const ROLE_FILE = '/etc/github-runner/role';
const SERVER = ['server', ROLE_FILE, SERVER_DIR, '/etc/github-runner/join-url'];
const CONFIG = 'etc/rancher/k3s/config.yaml';
const JOINS = { K3S_URL: JOIN_URL };

const current = (name: string): string => readFileSync(`${SOURCE}/${name}`, 'utf8');

test.each(FORMATS)('the scripts read every environment variable that those of format %s read', (format) => {
  const variables = (text: string) => [...text.matchAll(/\$\{([A-Z][A-Z0-9_]+):-/g)].map(([, name]) => name);
  expect(variables(released(format, 'node-entrypoint.sh'))).toContain('K3S_JOIN_SERVER_URL');
  for (const name of ['node-entrypoint.sh', 'fleet-role-is.sh']) {
    expect(variables(current(name))).toEqual(expect.arrayContaining(variables(released(format, name))));
  }
});

describe.each(shells())('under $name', (shell) => {
  let node: PrivateNode;
  beforeEach(() => {
    node = new PrivateNode(shell);
    node.folder(SERVER_DIR);
    execStart('');
  });
  afterEach(() => node.dispose());

  const execStart = (flags: string) => node.stub('systemctl', `echo '{ argv[]=/bin/k3s server ${flags} ; pid=0 }'`);

  async function exitCode(script: string, args: readonly string[], env: Record<string, string>) {
    const relocated = script.replace(/^(config_dir|role_dir)=/gm, `$1='${node.root}'`);
    node.write('condition.sh', relocated);
    const variables = Object.entries({ PATH: `${node.path('bin')}:${process.env.PATH}`, ...env });
    const paths = args.map((arg) => (arg.startsWith('/') ? node.path(arg) : arg));
    const words = ['-i', ...variables.map((pair) => pair.join('=')), ...shell.command, 'condition.sh', ...paths];
    return (await tryCommand('env', words, { cwd: node.root })).code;
  }

  type Case = { args?: string[]; env?: Record<string, string>; given?: () => unknown };
  test.each<[string, number, Case]>([
    ['a first bootstrap', 0, {}],
    ['a padded role', 0, { given: () => node.role(' server\r\n') }],
    ['another role', 1, { given: () => node.role('agent\n') }],
    ['an empty role', 1, { given: () => node.role('') }],
    ['an unreadable role', 1, { given: () => node.folder(ROLE_FILE) }],
    ['a role file elsewhere', 1, { args: ['agent', '/role'], given: () => node.write('role', 'server') }],
    ['no role file argument', 1, { args: ['agent'] }],
    ['an agent with a tombstone', 0, { args: ['agent', ROLE_FILE, SERVER_DIR], given: () => node.tombstone() }],
    ['a server with a tombstone', 1, { args: SERVER.slice(0, 3), given: () => node.tombstone() }],
    ['no server directory argument', 1, { args: SERVER.slice(0, 2) }],
    ['a missing server directory', 1, { given: () => node.remove(SERVER_DIR) }],
    ['no join URL file argument', 0, { args: SERVER.slice(0, 3), given: () => node.setAside() }],
    ['an archived datastore', 1, { given: () => node.setAside('db.demoted.1') }],
    ['a recorded cluster', 1, { given: () => node.cluster('5c0ffee0\n') }],
    ['a member with its datastore', 0, { given: () => [node.setAside(), node.datastore('etcd')] }],
    ['an invalid join URL', 1, { given: () => [node.joinUrl('http://node1'), node.datastore('etcd')] }],
    ['an unreadable join URL', 1, { given: () => node.folder('etc/github-runner/join-url') }],
    ['a join URL and a token', 0, { env: { ...JOINS, K3S_TOKEN: 'secret' }, given: () => node.setAside() }],
    ['a blank token', 1, { env: { ...JOINS, K3S_TOKEN: ' ' } }],
    ['a token file', 0, { env: { ...JOINS, K3S_TOKEN_FILE: 'token' }, given: () => node.write('token', 'secret') }],
    ['a token in config.yaml.d', 0, { env: JOINS, given: () => node.write(`${CONFIG}.d/a.yaml`, 'token: secret') }],
    ['a null token in config.yaml', 1, { env: JOINS, given: () => node.write(CONFIG, 'token: null # later\n') }],
    ['a missing token-file', 1, { env: JOINS, given: () => node.write(CONFIG, 'token-file: token\n') }],
    ['a token in ExecStart', 0, { env: JOINS, given: () => execStart('--token secret') }],
    [
      'a join URL that the unit does not pass to k3s',
      1,
      { env: { FLEET_ROLE_UNIT: 'k3s.service', K3S_TOKEN: 'secret' }, given: () => node.joinUrl(JOIN_URL) },
    ],
  ])('fleet-role-is.sh agrees with format 1 on %s: exit %i', async (_, code, { args = SERVER, env = {}, given }) => {
    given?.();
    expect({
      released: await exitCode(released(1, 'fleet-role-is.sh'), args, env),
      current: await exitCode(current('fleet-role-is.sh'), args, env),
    }).toEqual({ released: code, current: code });
  });

  test('the entrypoint drops a role that the Compose command repeats', async () => {
    const { k3s } = await node.entrypoint('server', { args: ['server', '--disable=traefik'] });
    expect(k3s).toEqual([expect.stringMatching(/^server --disable=traefik /)]);
  });

  test.each([` ${JOIN_URL}\r`, `${JOIN_URL}/k3s`])('the entrypoint joins through %j', async (url) => {
    const { k3s } = await node.entrypoint('server', { env: { K3S_JOIN_SERVER_URL: url, K3S_TOKEN: 'secret' } });
    expect(k3s.map((call) => call.split(' --server ')[1])).toEqual([url.trim()]);
  });

  test.each<[Record<string, string>, string]>([
    [{ K3S_TOKEN: ' ' }, ''],
    [{ K3S_TOKEN_FILE: 'blank' }, ''],
    [{}, 'token-file: blank\n'],
    [{}, 'token: ~\n'],
  ])('the entrypoint refuses to join with the blank token of %j %j', async (env, config) => {
    node.write('blank', '\n');
    node.write(CONFIG, config);
    node.joinUrl(JOIN_URL);
    expect(await node.entrypoint('server', { env })).toMatchObject({ kind: 'refused', k3s: [] });
  });

  test.each(['role', 'join-url'])('the entrypoint idles if %s is a dangling link', async (name) => {
    node.folder('etc/github-runner');
    symlinkSync('missing', node.path(`etc/github-runner/${name}`));
    expect(await node.entrypoint('server')).toMatchObject({ kind: 'idle', k3s: [] });
  });
});
