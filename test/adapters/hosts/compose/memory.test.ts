import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { observe } from '#adapters/hosts/compose/observe.js';
import { Inspections } from '#adapters/hosts/inspections.js';
import { sketchFleet } from '../../../helpers/inventory.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

/** Logs each command, and answers with the file that has the command's name. */
const DOCKER = 'docker() { echo "$1" >>calls; [ "$1$2" = inspect--format ] || cat "$1.answer"; }';
const ALWAYS = ['ps', 'inspect', 'exec', 'cp'];
const LISTS = ['ps', 'inspect', 'image', 'volume', 'compose', 'exec', 'cp'];
const EVERYTHING = LISTS.toSpliced(-1, 0, 'inspect');

const container = (id: string, restarts = 0) =>
  `container ${JSON.stringify({ id, name: '/k3s', state: 'running', restarts, command: ['/entry', 'server'], environment: {} })}\n`;

/** A Compose host with one server container. Its scripts run in a real shell. */
async function composeHost(overrides = {}) {
  const dir = await temporaryFolder('compose-memory');
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const write = (files) => {
    for (const [name, text] of Object.entries(files)) {
      if (text === null) rmSync(join(dir, name), { force: true });
      else writeFileSync(join(dir, name), text);
    }
  };
  write({
    '.env': 'K3S_TOKEN=one\n',
    'docker-compose.yml': 'services: {}\n',
    'ps.answer': 'a1\n',
    'inspect.answer': container('a1'),
    'image.answer': 'image sha256:1\n',
    'volume.answer': 'volume data project_data\n',
    'compose.answer': JSON.stringify({ services: { k3s: { command: 'server' }, agent: { command: 'k3s agent' } } }),
    'exec.answer': 'runs k3s\nend\n',
    'cp.answer': '# fleet-role-guards 2\n',
    ...overrides,
  });
  const [host] = sketchFleet('commit', { hosts: { n1: { dir } } }).clusters[0].hosts;
  const run = async (script: string) => ({
    kind: 'done',
    stdout: spawnSync('sh', ['-c', `${DOCKER}\n${script}`], { encoding: 'utf8' }).stdout,
  });
  const inspections = new Inspections();
  const look = async () => {
    write({ calls: '' });
    const observed = await observe({ connection: { run }, host, inspections });
    // On a slow machine, the watchdog of `docker ps` also starts the CLI.
    return { observed, calls: readFileSync(join(dir, 'calls'), 'utf8').match(/^\w+/gm) };
  };
  return { write, look, inspections, first: await look() };
}

test('a second observation has the same result with fewer Docker commands, and sees a restart', async () => {
  const { first, look, write } = await composeHost();
  expect(first.calls).toEqual(EVERYTHING);
  expect(first.observed).toMatchObject({
    services: { value: { server: { taints: [] }, agent: { state: 'stopped' } } },
  });
  expect(await look()).toEqual({ observed: first.observed, calls: ALWAYS });
  write({ 'inspect.answer': container('a1', 2) });
  expect((await look()).observed).toMatchObject({ services: { value: { server: { restarts: 2 } } } });
});

test.each([
  ['.env', { '.env': 'K3S_TOKEN=two\n' }, LISTS],
  ['a Compose file', { 'docker-compose.yml': 'services: []\n' }, LISTS],
  ['the list of Compose files', { 'docker-compose.extra.yml': '' }, LISTS],
  ['the container', { 'ps.answer': 'b2\n', 'inspect.answer': container('b2') }, EVERYTHING],
])('Docker is asked again after a change of %s', async (_, files, calls) => {
  const { look, write } = await composeHost();
  write(files);
  expect((await look()).calls).toEqual(calls);
});

test.each([
  ['image', LISTS],
  ['volume', LISTS],
  ['compose', LISTS],
])('a failure of "docker %s" is not remembered', async (command, calls) => {
  const { look } = await composeHost({ [`${command}.answer`]: null });
  expect((await look()).calls).toEqual(calls);
});

test('nothing is remembered for more than two minutes, or across a change of the guards or an image', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const { look, inspections } = await composeHost();
  vi.setSystemTime(Date.now() + 120_000);
  expect((await look()).calls).toEqual(EVERYTHING);
  inspections.memory.forget();
  expect((await look()).calls).toEqual(EVERYTHING);
});
