// What the demo prints.

import { styleText } from 'node:util';
import { wrap } from '#core/report/formats/paragraph.js';
import type { CheckRun } from '../helpers/github-server.js';
import { isHealthy, k3sOf, machineOf, type State, votersOf } from '../model/fleet.js';

const COLUMNS = 80;

export function say(text: string): void {
  console.log(wrap(text, COLUMNS, '').join('\n'));
}

export function announce(scene: string): void {
  console.log(`\n${styleText('bold', scene)}`);
}

/** Shows the title of a check run and the first `paragraphs` of its summary, without their Markdown. */
export function showCheckRun({ name, conclusion, title, summary }: CheckRun, paragraphs: number): void {
  const [uncollapsed] = summary.split('<details');
  const lines = [title, ...uncollapsed.split('\n\n').filter(Boolean).slice(0, paragraphs)].flatMap((paragraph) => {
    if (paragraph.startsWith('```')) return paragraph.split('\n').slice(1, -1);
    const plain = paragraph.replace(/\[([^\]]*)\]\(\S*?\)/g, '$1').replace(/\*\*|`/g, '');
    return plain.split('\n').flatMap((line) => wrap(line.trim(), COLUMNS - 4, '  '));
  });
  const mark = conclusion === 'success' ? styleText('green', '✔') : styleText('red', '✖');
  console.log([`  ${mark} Check run "${name}"`, ...lines.map((line) => `  │ ${line}`)].join('\n'));
}

/** Shows the simulation's own state, which does not depend on what the Action has reported. Restarts count from `start`. */
export function showHosts(state: State, start: State): void {
  const startsOf = (at: State, name: string): number => k3sOf(machineOf(at, name)).starts;
  const rows: Readonly<Record<string, (name: string) => string>> = {
    'On the hosts': (name) => name,
    'k3s runs as': (name) => describeRole(state, name),
    'Restarts so far': (name) => String(startsOf(state, name) - startsOf(start, name)),
    'etcd member ID': (name) => describeVoter(state, name),
    // On a Compose host, the override is what installs the guards.
    'Compose override': (name) => (machineOf(state, name).lacksGuards ? 'no' : 'yes'),
  };
  console.log();
  for (const [title, cellOf] of Object.entries(rows)) {
    const cells = Object.keys(state.machines).map((name) => cellOf(name).padEnd(10));
    console.log(`  ${title.padEnd(19)}${cells.join(' ')}`.trimEnd());
  }
}

function describeRole(state: State, name: string): string {
  const running = ['server', 'agent'].filter((role) => machineOf(state, name)[role] === 'runs');
  return `${running.join('+') || '-'}${state.nodes[name]?.cordoned ? ' (cordoned)' : ''}`;
}

function describeVoter(state: State, name: string): string {
  const voter = votersOf(state, 0).find(({ host }) => host === name);
  if (voter === undefined) return '-';
  return `#${voter.id + 1}${isHealthy(state, 0, voter) ? '' : ' (down)'}`;
}
