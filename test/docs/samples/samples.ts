// The output in the manual is generated. Each test file in this folder follows a page on simulated hosts, and the
// output goes into the code block after each `<!-- sample: NAME -->`. `npm run docs` rewrites the stale samples.

import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { VERSION } from '../../model/clients.js';
import { beforeAdoption } from '../../model/events.js';
import { type State, withMachine } from '../../model/fleet.js';
import { fleetOf } from '../../model/run.js';
import { blocks, read, root } from '../markdown.js';
import { Session } from '../session.js';

/** A sample in a numbered step is indented. */
const SAMPLE = /^( *)(<!-- sample: (\S+) -->\n *```text\n)[\s\S]*?^ *```/gm;

/** The tutorial's inventories, which the other pages continue from. */
export const [MAC_INVENTORY = '', INVENTORY = ''] = blocks('yaml', read('docs/guide/tutorial.md'));

interface Example {
  readonly inventory?: string;
  /** The hosts are named PREFIX1, PREFIX2 and so on, with the servers first. */
  readonly prefix?: string;
  readonly servers?: number;
  readonly agents?: number;
  readonly systemd?: boolean;
}

export const MACS: Example = { inventory: MAC_INVENTORY, prefix: 'mini', systemd: false };

/** A healthy cluster that fleet-role has not adopted. */
export function exampleHosts({ prefix = 'node', servers = 3, agents = 2, systemd = true }: Example = {}): State {
  const model = fleetOf([...Array(servers).fill('SS'), ...Array(agents).fill('AA')], { systemd });
  let state: State = JSON.parse(JSON.stringify(model).replace(/"n(\d)"/g, `"${prefix}$1"`));
  const names = Object.keys(state.machines);
  for (const name of names)
    state = withMachine(state, name, { k3s: { installed: VERSION, running: VERSION, starts: 1 } });
  return beforeAdoption(state, { servers: names.slice(0, servers), agents: names.slice(servers) });
}

/** By default, the tutorial's systemd cluster at its start. The session ends with the current test. */
export async function unadopted(example: Example = {}): Promise<Session> {
  const session = await Session.start(example.inventory ?? INVENTORY, exampleHosts(example));
  onTestFinished(() => session.close());
  return session;
}

/** By default, the tutorial's systemd cluster after its step 3. */
export async function adopted(example: Example = {}): Promise<Session> {
  const session = await unadopted(example);
  await session.adopt();
  return session;
}

/** Replaces the lines from the one that starts with `from` up to the one that starts with `until` by an ellipsis. */
export function omit(screen: string, from: string, until?: string): string {
  const lines = screen.split('\n');
  const start = lines.findIndex((line) => line.startsWith(from));
  const end = until === undefined ? lines.length : lines.findIndex((line, i) => i > start && line.startsWith(until));
  if (start < 0 || end < 0) throw new Error(`No lines from "${from}" to "${until}" in:\n${screen}`);
  return lines.toSpliced(start, end - start, '…').join('\n');
}

/** Checks that the page shows exactly these samples, by name. */
export async function expectSamples(page: string, samples: Readonly<Record<string, string>>): Promise<void> {
  const shown = [...read(page).matchAll(SAMPLE)].map(([, , , name]) => name);
  expect(shown.toSorted()).toEqual(Object.keys(samples).sort());
  const current = read(page).replace(
    SAMPLE,
    (_, indent, opening, name) => indent + opening + `${samples[name]}\n\`\`\``.replace(/^(?=.)/gm, indent),
  );
  await expect(current, 'If the output has changed, run "npm run docs"').toMatchFileSnapshot(join(root, page));
}
