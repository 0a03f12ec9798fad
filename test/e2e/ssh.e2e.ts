import { existsSync } from 'node:fs';
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { type Connection, type Connector, createConnector } from '#adapters/hosts/ssh/connection.js';
import type { ConnectorOptions } from '#adapters/hosts/ssh/options.js';
import { readPrivateKeys } from '#adapters/hosts/ssh/private-key.js';
import { frame } from '#adapters/hosts/ssh/script-frame.js';
import type { HostConnection, SshOption } from '#core/fleet/fleet.js';
import { command, tryCommand, until } from '../helpers/command.js';
import { freePort, Sshd, silentHost } from '../helpers/sshd.js';
import { TestUser } from '../helpers/test-user.js';

const ADDRESS = '127.0.7.1';
const JUMP = '127.0.7.2';

let root: TestUser;
let sudoer: TestUser;
let asked: TestUser;
let sshd: Sshd;
let temp: string;
let banner: string;
let connectors: Connector[];

beforeAll(async () => {
  root = await TestUser.create();
  sudoer = await TestUser.create({ root: false });
  asked = await TestUser.create({ root: false, sudo: 'password' });
  banner = join(await mkdtemp(join(tmpdir(), 'fleet-banner-')), 'banner');
  sshd = await Sshd.start({ users: [root, sudoer, asked], addresses: [ADDRESS, JUMP], config: [`Banner ${banner}`] });
});

afterAll(async () => {
  await sshd?.close();
  for (const user of [root, sudoer, asked]) await user?.remove();
  await rm(join(banner, '..'), { recursive: true });
});

beforeEach(async () => {
  // Too long for the address of a socket, and full of what ssh's config takes for something else.
  temp = await mkdtemp(join(tmpdir(), `fleet's "100%h" ${'x'.repeat(100)}`));
  connectors = [];
  await sshd.forget();
});

afterEach(async () => {
  for (const connector of connectors) await connector.close();
  expect(await readdir(temp)).toEqual([]);
  await rm(temp, { recursive: true });
});

function connect(overrides: Partial<HostConnection> = {}, options: Partial<ConnectorOptions> = {}): Connection {
  const connector = createConnector({
    temp,
    privateKeys: readPrivateKeys(sshd.privateKey),
    knownHosts: sshd.knownHosts,
    sshUser: root.name,
    useInventoryKeyFiles: false,
    logger: { warning: (text: string) => expect.fail(text) } as never,
    ...options,
  });
  connectors.push(connector);
  const host = { type: 'ssh', host: ADDRESS, port: sshd.port, user: null, become: false, keyFile: null, options: [] };
  return connector.connect('mini-4', { ...host, ...overrides } as HostConnection);
}

/** Why a host is not reached. */
async function refusal(connection: Connection): Promise<string> {
  const result = await connection.run('echo reached', '', 20);
  if (result.kind !== 'unreachable') throw new Error(JSON.stringify(result));
  return result.message;
}

const isRunning = async (pattern: string) => (await tryCommand('pgrep', ['-f', pattern])).code === 0;
const hasEnded = (pattern: string) => until(`${pattern} has ended`, async () => !(await isRunning(pattern)));

describe('a host that answers', () => {
  it('is logged in to once, however many commands there are', async () => {
    const host = connect();
    const ask = async (number: number): Promise<void> =>
      expect(await host.run('cat', `${number}\n`, 20)).toEqual({ kind: 'done', stdout: `${number}\n` });
    await Promise.all([1, 2, 3, 4, 5].map(ask));
    for (const number of [6, 7, 8, 9, 10]) await ask(number);
    const connections = await sshd.connections();
    expect(connections.map(({ commands }) => new Set(commands))).toEqual([new Set(['exec sh -s "$HOME"'])]);
  });

  it('gets hostile data byte for byte, and gives all that the script printed', async () => {
    const data = `'"\`id\`$(id)$HOME \\ \\n %s ä 漢 \u0001\u001b[31m\r\nEOF\n\n${'x'.repeat(100_000)}\n`;
    const result = await connect().run(`cat; printf " it's \\$HOME\\n\\n" >&2; exit 5`, data, 20);
    expect(result).toEqual({ kind: 'exited', code: 5, stdout: data, stderr: " it's $HOME\n\n" });
  });

  const shells = ['bash', 'dash', 'zsh', 'fish', 'csh'].filter((shell) => existsSync(`/bin/${shell}`));
  it.each(shells)('may have the login shell %s, which says things of its own', async (shell) => {
    await root.enter(`umask 077; echo 'Welcome, 100% of you!'; printf 'no terminal' >&2; exec ${shell} "$@"`);
    const result = await connect().run('echo "$1 $(umask)"; echo bad >&2; exit 1', '', 20);
    expect(result).toEqual({ kind: 'exited', code: 1, stdout: `${root.home} 0022\n`, stderr: 'bad\n' });
    await root.enter('');
  });

  it('lets a user become root, whose home is not that of the user', async () => {
    const result = await connect({ user: sudoer.name, become: true }).run('id -un; echo "$1 $HOME"', '', 20);
    expect(result).toEqual({ kind: 'done', stdout: `root\n${sudoer.home} /root\n` });
  });

  it.each(['root', 'sudo', 'sudo with a password'])('answers questions in one command, as %s', async (access) => {
    const user = { root, sudo: sudoer }[access] ?? asked;
    if (user === asked) await command('chpasswd', [], { input: `${asked.name}:open sesame\n` });
    await user.enter(`printf 'Welcome'; exec sh "$@"`);
    const host = connect({ user: user.name, become: true }, { becomePassword: 'open sesame' });
    const script = 'while read -r line; do echo "$(id -un) $line $$"; done';
    const ask = (line: string) =>
      host.ask(script, { input: `${line}\n`, seconds: 20, isAnswered: (text) => text.endsWith('\n') });
    const first = await ask('one');
    expect(first).toEqual({ kind: 'done', stdout: expect.stringMatching(/^root one \d+\n$/) });
    expect(await ask('two')).toEqual({ kind: 'done', stdout: first.stdout.replace('one', 'two') });
    await user.enter('');
  });

  it('may stand behind a jump host, which is held to the same', async () => {
    const options: SshOption[] = [{ keyword: 'ProxyJump', value: `${JUMP}:${sshd.port}` }];
    expect(await connect({ options }).run('echo reached', '', 20)).toEqual({ kind: 'done', stdout: 'reached\n' });
    expect((await sshd.connections()).map(({ address }) => address)).toEqual([JUMP, ADDRESS]);
    const knownHosts = sshd.knownHosts.replace(/.*127\.0\.7\.2.*\n/, '');
    expect(await refusal(connect({ options }, { knownHosts }))).toMatch(/^mini-4: .*jump host.*127\.0\.7\.2/);
  });
});

describe('a host that does not answer', () => {
  it('shows a host key that is not known: the message has the line that makes it known', async () => {
    const unknown = await refusal(connect({}, { knownHosts: null }));
    expect(unknown).toMatch(/^mini-4: The host key SHA256:\S+ is not in ssh-known-hosts/);
    expect(unknown).toContain(sshd.fingerprint);
    const line = /put the line "(.*)" into/.exec(unknown)[1];
    expect((await connect({}, { knownHosts: line }).run('true', '', 20)).kind).toBe('done');
    const other = `[${ADDRESS}]:${sshd.port} ${(await command('ssh-keygen', ['-yf', sshd.privateKeyFile])).trim()}`;
    expect(await refusal(connect({}, { knownHosts: other }))).toMatch(/does not match ssh-known-hosts/);
    expect(await sshd.commands()).toHaveLength(1);
  });

  it('takes no key', async () => {
    const message = await refusal(connect({}, { privateKeys: [await newKey('other')] }));
    expect(message).toMatch(/^mini-4: SSH authentication failed\. Keys tried: 1\. .*Permission denied \(publickey\)/);
  });

  it('takes the key file that the inventory names, where the inventory is trusted', async () => {
    const keyFile = sshd.privateKeyFile;
    const trusted = connect({ keyFile }, { privateKeys: [], useInventoryKeyFiles: true });
    expect((await trusted.run('true', '', 20)).kind).toBe('done');
    expect(await refusal(connect({ keyFile }, { privateKeys: [] }))).toMatch(/^mini-4: SSH authentication failed/);
  });

  it('takes a key that names it in its comment, however many there are, and else says what to do', async () => {
    const others = await Promise.all(Array.from({ length: 6 }, (_, index) => newKey(`key for mini-${index + 40}`)));
    const privateKeys = [...others, ...readPrivateKeys(sshd.privateKey)];
    const message = await refusal(connect({}, { privateKeys }));
    expect(message).toMatch(/^mini-4: .*MaxAuthTries.* tried: 6\..*Too many authentication failures/);
    const file = join(temp, 'named');
    await writeFile(file, sshd.privateKey, { mode: 0o600 });
    await command('ssh-keygen', ['-q', '-c', '-C', 'admin@mini-4.local', '-f', file]);
    const named = readPrivateKeys(await readFile(file, 'utf8'));
    await Promise.all([rm(file), rm(`${file}.pub`)]);
    expect((await connect({}, { privateKeys: [...others, ...named] }).run('true', '', 20)).kind).toBe('done');
  });

  it.each([
    [
      '# Tailscale SSH requires an additional check.\n# To authenticate, visit: https://login.example/a/1f',
      /requires approval/,
    ],
    ['tailscale: tailnet policy does not permit you to SSH to this node', /tailnet policy denies/],
  ])('says why in a banner: %s', async (words, expected) => {
    await writeFile(banner, `${words}\n`);
    const message = await refusal(connect({}, { privateKeys: [await newKey('other')] }));
    await rm(banner);
    expect(message).toMatch(expected);
    expect(message).toContain(words.replace('\n', ' '));
  });

  it('has a sudo that wants a password', async () => {
    expect(await refusal(connect({ user: asked.name, become: true }))).toMatch(/^mini-4: .*a password is required/);
  });

  it('refuses, is silent or has no address', async () => {
    const silent = await silentHost(ADDRESS);
    const options: SshOption[] = [{ keyword: 'ConnectTimeout', value: '1' }];
    const messages = await Promise.all([
      refusal(connect({ port: await freePort([ADDRESS]) })),
      refusal(connect({ port: silent.port, options })),
      refusal(connect({ host: 'nobody.invalid' })),
    ]);
    await silent.close();
    expect(messages[0]).toMatch(/^mini-4: .*Connection refused/);
    expect(messages[1]).toMatch(/^mini-4: .*timed out/);
    expect(messages[2]).toMatch(/^mini-4: .*nobody\.invalid/);
  });
});

describe('a script', () => {
  it('that hangs is ended there with what it started, and the next one runs', async () => {
    const host = connect();
    expect(await host.run('sleep 987654; echo never', '', 1)).toEqual({ kind: 'timed-out', seconds: 1 });
    await hasEnded('^sleep 987654');
    expect(await host.run('echo next', '', 20)).toEqual({ kind: 'done', stdout: 'next\n' });
    expect(await sshd.connections()).toHaveLength(1);
  });

  it('is ended there when the run is, and nothing is left of the run', async () => {
    const told: boolean[] = [];
    const host = connect({}, { onSecretFiles: (paths) => told.push(...paths.map(existsSync)) });
    const running = host.run('sleep 876543', '', 600);
    await until('the script runs', () => isRunning('^sleep 876543'));
    const [folder = ''] = await readdir(temp);
    const modes = await Promise.all(
      ['', 'key1'].map(async (name) => (await stat(join(temp, folder, name))).mode & 0o777),
    );
    expect({ told, modes }).toEqual({ told: [false], modes: [0o700, 0o600] });
    await connectors[0]?.close();
    expect(await running).toMatchObject({
      kind: 'unreachable',
      message: expect.stringContaining('the run is shutting down'),
    });
    await Promise.all(['^sleep 876543', `^ssh -vfNM .* -p ${sshd.port} `].map(hasEnded));
    expect(await refusal(host)).toContain('the run is shutting down');
  });

  it('whose connection is lost has not succeeded, and the next one logs in again', async () => {
    const host = connect();
    const running = host.run('sleep 765432', '', 60);
    await until('the script runs', () => isRunning('^sleep 765432'));
    await sshd.pause();
    expect(await running).toMatchObject({ kind: 'unreachable' });
    await sshd.resume();
    expect((await host.run('true', '', 20)).kind).toBe('done');
    await hasEnded('^sleep 765432');
  });

  it.each([['dash'], ['bash'], ['busybox', 'sh']])(
    'of which half arrived does nothing: %s',
    async (shell, ...words) => {
      const lines = frame('cat', 'one\ntwo\n', 20, 'MARK').trimEnd().split('\n');
      const halves = lines.map((_, kept) => lines.slice(0, kept).join('\n'));
      const results = await Promise.all(halves.map((input) => tryCommand(shell, [...words, '-s'], { input })));
      expect(results.map(({ stdout }) => stdout).join('')).toBe('');
    },
  );
});

describe('this machine', () => {
  it('runs scripts like a host, without the secrets of the job, and ends them', async () => {
    const host = connect({ type: 'local' });
    process.env.INPUT_TOKEN = 'hunter2';
    const result = await host.run('env; printf "%s\\n" "$1"; cat; exit 255', 'data', 20);
    delete process.env.INPUT_TOKEN;
    expect(result).toMatchObject({
      kind: 'exited',
      code: 254,
      stdout: expect.stringMatching(`\n${process.env.HOME}\ndata\n$`),
    });
    expect(JSON.stringify(result)).toMatch(/PATH=[^ ]*:\/opt\/homebrew\/bin/);
    expect(JSON.stringify(result)).not.toContain('hunter2');
    expect(await host.run('sleep 654321', '', 1)).toEqual({ kind: 'timed-out', seconds: 1 });
    await hasEnded('^sleep 654321');
  });
});

async function newKey(comment: string): Promise<string> {
  const file = join(await mkdtemp(join(tmpdir(), 'fleet-key-')), 'key');
  await command('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', comment, '-f', file]);
  const key = await readFile(file, 'utf8');
  await rm(join(file, '..'), { recursive: true });
  return key;
}
