import { existsSync } from 'node:fs';
import { mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { execute, Process } from '#adapters/hosts/ssh/process.js';
import { frame, frameSession, frameToFinish } from '#adapters/hosts/ssh/script-frame.js';
import { until } from '../../../helpers/command.js';
import { findProcess, listProcesses } from '../../../helpers/processes.js';
import { temporaryFolder } from '../../../helpers/temporary.js';
import { onPath, shells } from '../../../node/shells.js';
import { OLD_BASH } from '../../../test-fleet/programs.js';

const hasOldBash = process.env.FLEET_ROLE_ALL_SHELLS === '1' || existsSync(OLD_BASH);
const LINUX_HOSTS = [
  ...shells().map(({ name, command }) => ({ name, sh: onPath(command[0]), tools: ['setsid', 'timeout'] })),
  { name: 'bash with the tools of macOS', sh: onPath('bash'), tools: [] },
  ...(hasOldBash ? [{ name: 'bash 4.4 with the tools of macOS', sh: OLD_BASH, tools: [] }] : []),
];
const HOSTS = process.platform === 'darwin' ? [{ name: 'macOS', sh: '/bin/sh', tools: [] }] : LINUX_HOSTS;

async function untilTimerEnds(seconds: number): Promise<void> {
  const hasTimer = async () => listProcesses().some(({ command }) => command === `sleep ${seconds}`);
  await until('the timer ends', async () => !(await hasTimer()), 15_000);
}

describe.each(HOSTS)('a framed script under $name', ({ sh, tools }) => {
  let directory: string;
  beforeEach(async () => {
    directory = await temporaryFolder('frame');
    await symlink(sh, join(directory, 'sh'));
    for (const tool of ['cat', 'sleep', ...tools]) await symlink(onPath(tool), join(directory, tool));
  });
  afterEach(() => rm(directory, { recursive: true }));

  /** `seconds` is the host's limit. The client waits longer, as if the host could not detect a disconnect. */
  function run(
    script: string,
    { stdin = '', seconds = 600, signal = new AbortController().signal, wrap = frame } = {},
  ) {
    const input = wrap(script, stdin, seconds, 'MARK').replace(/^PATH=.*/m, `PATH='${directory}'`);
    return execute([join(directory, 'sh'), '-s', '/Users/a b'], { input, seconds: 600, signal, cwd: directory });
  }

  /** A child that ignores SIGTERM, like a client that waits for a stalled engine. */
  const STALLED = `sh -c 'trap "" TERM; echo $$ >pid; exec sleep 120' >/dev/null 2>&1; : >continued`;
  const childId = async () => (await readFile(join(directory, 'pid'), 'utf8').catch(() => '')).trim();

  async function expectChildToEnd(): Promise<void> {
    const pid = await childId();
    expect(pid).toMatch(/^\d+$/);
    await until('the child ends', async () => findProcess(pid) === undefined, 15_000);
    expect(existsSync(join(directory, 'continued'))).toBe(false);
  }

  it('gets its input and home directory, and returns only its own output and status', async () => {
    const stdin = '$HOME `id` \\n \'"\n'.repeat(8000);
    expect(await run('cat; echo "$1" >&2; exit 3', { stdin })).toMatchObject({
      code: 3,
      stdout: `\nMARK\n${stdin}`,
      stderr: '\nMARK\n/Users/a b\n',
    });
  });

  it('never exits with the status that ssh reserves', async () => {
    expect(await run('exit 255')).toMatchObject({ code: 254 });
  });

  it('ends with its children when the client disconnects', async () => {
    const client = new AbortController();
    const running = run(STALLED, { signal: client.signal });
    await until('the child runs', async () => (await childId()) !== '');
    client.abort();
    await running;
    await expectChildToEnd();
  });

  it('ends with its children at its time limit, although the connection stays open', async () => {
    expect(await run(STALLED, { seconds: 2 })).toMatchObject({ code: 143, timedOut: false });
    await expectChildToEnd();
  });

  describe('that outlives its connection', () => {
    const wrap = frameToFinish;

    it('gets its input, returns its output and status, and leaves no timer', async () => {
      const seconds = 2000 + process.pid;
      expect(await run('cat; echo "$1" >&2; exit 255', { stdin: '$HOME `id` )\n', seconds, wrap })).toMatchObject({
        code: 254,
        stdout: '\nMARK\n$HOME `id` )\n',
        stderr: '\nMARK\n/Users/a b\n',
      });
      await untilTimerEnds(seconds);
    });

    it('finishes after a disconnect and a hangup, although its commands keep printing', async () => {
      const [client, seconds] = [new AbortController(), 3000 + process.pid];
      const script = `echo $$ >pid; until [ -e disconnected ]; do sleep 0.1; done
        sleep 1.5; echo progress | cat && echo progress | cat >&2 && : >continued`;
      const running = run(script, { signal: client.signal, seconds, wrap });
      await until('the script runs', async () => (await childId()) !== '');
      const { group } = findProcess(await childId());
      client.abort();
      await running;
      process.kill(-group, 'SIGHUP');
      await writeFile(join(directory, 'disconnected'), '');
      await until('the script finishes', async () => existsSync(join(directory, 'continued')), 15_000);
      await untilTimerEnds(seconds);
    });

    it('ends with its children at its time limit, although the client has gone', async () => {
      const client = new AbortController();
      const running = run(STALLED, { signal: client.signal, seconds: 2, wrap });
      await until('the child runs', async () => (await childId()) !== '');
      client.abort();
      await running;
      await expectChildToEnd();
    });
  });

  describe('in a session', () => {
    /** Starts a script that evaluates each line. */
    async function open(seconds = 600) {
      const { signal } = new AbortController();
      const shell = new Process([join(directory, 'sh'), '-s', '/Users/a b'], { signal, cwd: directory });
      onTestFinished(() => shell.kill());
      const input = frameSession('while IFS= read -r line; do eval "$line"; done', seconds, 'MARK');
      await shell.exchange(input.replace(/^PATH=.*/m, `PATH='${directory}'`), 600, (text) => text === '\nMARK\n');
      return shell;
    }

    it.each(['exits', 'is disconnected'])('answers each line, and leaves no timer when it %s', async (ending) => {
      const lifetime = 1000 + process.pid;
      const shell = await open(lifetime);
      for (const line of ['echo "$1"', 'printf "%s\\n" "$1"'])
        expect(await shell.exchange(`${line}\n`, 600, (text) => text.endsWith('\n'))).toMatchObject({
          stdout: '/Users/a b\n',
        });
      if (ending === 'exits') await shell.exchange('break\n', 600);
      else shell.kill();
      await untilTimerEnds(lifetime);
    });

    it('ends with its children when the client disconnects', async () => {
      const shell = await open();
      const running = shell.exchange(`${STALLED}\n`, 600);
      await until('the child runs', async () => (await childId()) !== '');
      shell.kill();
      await running;
      await expectChildToEnd();
    });

    it('ends with its children at its time limit, although the connection stays open', async () => {
      const shell = await open(3);
      expect(await shell.exchange(`${STALLED}\n`, 600)).toMatchObject({ code: 143, timedOut: false });
      await expectChildToEnd();
    });
  });
});

it.each(['.docker/bin', '.orbstack/bin'])('finds programs in ~/%s, which cannot hide system tools', async (folder) => {
  const directory = await temporaryFolder('frame');
  onTestFinished(() => rm(directory, { recursive: true }));
  const home = join(directory, 'a b');
  await mkdir(join(home, folder), { recursive: true });
  for (const name of ['docker-credential-test', 'cat']) {
    await writeFile(join(home, folder, name), `#!/bin/sh\necho ${name}\n`, { mode: 0o755 });
  }
  const input = frame('docker-credential-test | cat', '', 60, 'MARK');
  const { signal } = new AbortController();
  const result = await execute(['sh', '-s', home], { input, seconds: 60, signal, cwd: undefined });
  expect(result).toMatchObject({ code: 0, stdout: '\nMARK\ndocker-credential-test\n' });
});

it.each(['', '>&2'])(
  'a process that prints without end is killed, and its output discarded (yes %s)',
  async (redirection) => {
    const options = { input: '', seconds: 20, signal: new AbortController().signal, cwd: undefined };
    const { stdout, stderr, ...result } = await execute(['sh', '-c', `exec yes ${redirection}`], options);
    expect({ ...result, length: stdout.length + stderr.length }).toEqual({
      code: null,
      timedOut: false,
      overflowed: true,
      length: 0,
    });
  },
);
