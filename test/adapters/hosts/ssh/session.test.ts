import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createConnector } from '#adapters/hosts/ssh/connection.js';
import { kubectlOn } from '#adapters/kubernetes/kubectl/kubectl.js';
import { until } from '../../../helpers/command.js';
import { listProcesses } from '../../../helpers/processes.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

/** Evaluates each line, and ends each answer with the ID of the session's shell. */
const SCRIPT = 'while IFS= read -r line; do eval "$line"; echo "$$"; done';

let asleep = 0;
let temp: string;
let connector: ReturnType<typeof createConnector>;
let connection: ReturnType<typeof connector.connect>;
beforeEach(async () => {
  temp = await temporaryFolder('session');
  connector = createConnector({ temp, privateKeys: [], knownHosts: '', sshUser: null, timeAsleep: () => asleep });
  connection = connector.connect('n1', { type: 'local' });
});
afterEach(async () => {
  vi.useRealTimers();
  await connector.close();
  await rm(temp, { recursive: true });
});

const ask = (line = ':', seconds = 30, script = SCRIPT) =>
  connection.ask(script, { input: `${line}\n`, seconds, isAnswered: (stdout) => /\d\n$/.test(stdout) });

async function shellOf(...args) {
  const result = await ask(...args);
  expect(result).toEqual({ kind: 'done', stdout: expect.stringMatching(/^\d+\n$/) });
  return result.stdout.trim();
}

async function untilGroupEnds(id: string) {
  const hasEnded = async () => !listProcesses().some(({ group }) => group === Number(id));
  await until('the processes of the session end', hasEnded, 15_000);
}

test('one shell answers every question, and ends with the run', async () => {
  const first = await shellOf();
  expect(await ask('printf "%s" "a \\\\ b "')).toEqual({ kind: 'done', stdout: `a \\ b ${first}\n` });
  await connector.close();
  await untilGroupEnds(first);
});

test('a question does not wait for a slow one', async () => {
  const first = await shellOf();
  const slow = shellOf(`until [ -e ${temp}/done ]; do sleep 1; done`);
  expect(await shellOf(`: >${temp}/done`)).not.toBe(first);
  expect(await slow).toBe(first);
});

test('a question that times out ends its session, and its late answer reaches no other question', async () => {
  const first = await shellOf();
  expect(await ask('sleep 120', 0.2)).toEqual({ kind: 'timed-out', seconds: 0.2 });
  expect(await shellOf()).not.toBe(first);
  await untilGroupEnds(first);
});

test('a session that ends during a question is replaced', async () => {
  const first = await shellOf();
  expect(await shellOf(`[ $$ != ${first} ] || exit 1`)).not.toBe(first);
});

test('a script that fails at its start reports its error', async () => {
  const result = await ask(':', 30, 'echo "container is not running" >&2; return 1');
  expect(result).toMatchObject({ kind: 'exited', stderr: 'container is not running\n' });
});

test('a question during which this machine sleeps is asked again, in a new session', async () => {
  const first = await shellOf();
  const answer = shellOf();
  asleep += 60_000;
  expect(await answer).not.toBe(first);
});

test('a session is replaced before the host would end it, and for another script', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const first = await shellOf();
  vi.setSystemTime(Date.now() + 580_000);
  const second = await shellOf();
  const third = await shellOf(':', 30, `:\n${SCRIPT}`);
  expect(new Set([first, second, third]).size).toBe(3);
  await untilGroupEnds(first);
  await untilGroupEnds(second);
});

test("kubectl's queries enter a container once in a run, and each write enters it anew", async () => {
  const entries = join(temp, 'entries');
  const execPrefix = ['sh', '-c', `echo >>${entries}; exec "$@"`, 'exec'];
  const commands = { execPrefix, kubectl: [...execPrefix, 'sh', '-c', 'printf "$1"', 'kubectl'], k3s: [], dataDir: '' };
  const entriesAfter = async (...verbs: string[]) => {
    const results = await kubectlOn('n1', connection, commands).run(verbs.map((verb) => ({ args: [verb] })));
    expect(results).toEqual(verbs.map((text) => ({ kind: 'ok', text })));
    return existsSync(entries) && (await readFile(entries, 'utf8')).length;
  };
  expect(await entriesAfter('get', 'get')).toBe(1);
  expect(await entriesAfter('patch')).toBe(2);
  expect(await entriesAfter('get')).toBe(2);
});
