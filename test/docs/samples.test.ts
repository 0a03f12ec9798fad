import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { VERSION } from '../model/clients.js';
import { beforeAdoption, hangEngine, powerOff } from '../model/events.js';
import { type State, withMachine } from '../model/fleet.js';
import { fleetOf } from '../model/run.js';
import { blocks, read, root } from './markdown.js';
import { Session } from './session.js';
import { terminalSvg } from './terminal-svg.js';

// Follows the tutorial, with its own inventories, on simulated hosts. The output goes into the code block
// after each `<!-- sample: NAME -->` of the manual. `npm run docs` rewrites the samples that are stale.

const PAGES = ['docs/tutorial.md', 'docs/troubleshooting.md'];
const SAMPLE = /(<!-- sample: (\S+) -->\n```text\n)[\s\S]*?^```/gm;

const tutorial = read('docs/tutorial.md');
const [inventory = '', macInventory = ''] = blocks('yaml', tutorial);

/** Three servers and two agents that fleet-role has not adopted, named PREFIX1 to PREFIX5. */
function unadopted(prefix: string, systemd: boolean): State {
  const model = fleetOf(['SS', 'SS', 'SS', 'AA', 'AA'], { systemd });
  let state: State = JSON.parse(JSON.stringify(model).replace(/"n(\d)"/g, `"${prefix}$1"`));
  const names = Object.keys(state.machines);
  for (const name of names)
    state = withMachine(state, name, { k3s: { installed: VERSION, running: VERSION, starts: 1 } });
  return beforeAdoption(state, { servers: names.slice(0, 3), agents: names.slice(3) });
}

/** Replaces the lines from the one that starts with `from` up to the one that starts with `until` by an ellipsis. */
function omit(screen: string, from: string, until?: string): string {
  const lines = screen.split('\n');
  const start = lines.findIndex((line) => line.startsWith(from));
  const end = until === undefined ? lines.length : lines.findIndex((line, i) => i > start && line.startsWith(until));
  if (start < 0 || end < 0) throw new Error(`No lines from "${from}" to "${until}" in:\n${screen}`);
  return lines.toSpliced(start, end - start, '…').join('\n');
}

async function underSystemd(session: Session): Promise<Record<string, string>> {
  const init = omit(await session.run('init --no-workflow'), 'Found 3 servers', 'Create group_vars');
  session.commit();
  const adoption = await session.run('apply');
  const adopted = session.state;
  const plan = await session.run('move node3 node4');
  expect(plan).toMatch(/^ {2}fleet-role apply$/m);
  session.commit();

  session.state = powerOff(adopted, 'node2');
  const refusal = await session.run('apply', { exitCode: 1 });
  expect(refusal.match(/Wake or reconnect/g)).toHaveLength(1);

  session.state = adopted;
  const moved = await session.run('apply');
  const status = omit(await session.run('status'), 'Database');
  session.revert();

  session.state = withMachine(session.state, 'node3', { crashes: 'server' });
  const failure = omit(await session.run('apply', { exitCode: 1 }), '✔ Observed', '✔ Stopped the k3s agent');
  session.state = withMachine(session.state, 'node3', { crashes: null });
  expect(await session.run('apply')).toContain('Applied: Promote node3 to server and demote node4 to agent.');
  const picture = omit(moved, 'Notes', 'Applied');
  return { init, adoption, plan, move: omit(moved, '✔ Observed', 'Apply this'), status, refusal, failure, picture };
}

async function onMacs(session: Session): Promise<Record<string, string>> {
  await session.run('init --no-workflow --no-observe');
  session.commit();
  await session.run('apply');
  const move = omit(await session.run('move mini3 mini4'), 'Demote');
  session.commit();
  expect(await session.run('apply')).toMatch(/Applied: Demote mini3 .* mini4 to server/);
  session.state = hangEngine(session.state, 'mini2');
  return { 'mac-move': move, 'hung-docker': omit(await session.run('status', { exitCode: 1 }), 'HOST') };
}

const samples: Record<string, string> = {};

beforeAll(async () => {
  for (const [play, text, state] of [
    [underSystemd, inventory, unadopted('node', true)],
    [onMacs, macInventory, unadopted('mini', false)],
  ] as const) {
    const session = await Session.start(text, state);
    Object.assign(samples, await play(session).finally(() => session.close()));
  }
}, 120_000);

test.each(PAGES)('%s has the current output, or else needs "npm run docs"', async (page) => {
  const current = read(page).replace(SAMPLE, (_, opening: string, name: string) => {
    expect(Object.keys(samples)).toContain(name);
    return `${opening}${samples[name]}\n\`\`\``;
  });
  await expect(current).toMatchFileSnapshot(join(root, page));
});

test('docs/terminal.svg has the current output, or else needs "npm run docs"', async () => {
  await expect(terminalSvg(samples.picture ?? '')).toMatchFileSnapshot(join(root, 'docs/terminal.svg'));
});

test('every sample is shown', () => {
  const shown = PAGES.flatMap((page) => [...read(page).matchAll(SAMPLE)].map(([, , name]) => name));
  expect([...shown, 'picture'].sort()).toEqual(Object.keys(samples).sort());
});
