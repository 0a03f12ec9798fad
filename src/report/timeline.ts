import type { ClusterPlan } from '../plan/plan.js';
import { secondsOf } from './text.js';

const BAR_WIDTH = 24;
const LEGEND = '█ etcd member   ░ not a member   (time runs left to right)';

/** A text chart of etcd membership over time, with one bar per host; empty if the membership does not change. */
export function timelineOf({ steps }: ClusterPlan): readonly string[] {
  const phases: { readonly servers: readonly string[]; seconds: number }[] = [];
  for (const step of steps) {
    const { voters } = step;
    if (voters === null) continue;
    for (const servers of [voters.before, voters.after]) {
      if (phases.at(-1)?.servers.join() !== servers.join()) phases.push({ servers, seconds: 0 });
    }
    const last = phases.at(-1);
    if (last !== undefined) last.seconds += secondsOf(step);
  }
  if (phases.length < 2) return [];
  const total = phases.reduce((seconds, phase) => seconds + phase.seconds, 0);
  const widths = phases.map(({ seconds }) => Math.max(2, Math.round((BAR_WIDTH * seconds) / total)));
  const names = [...new Set(phases.flatMap(({ servers }) => servers))];
  const longest = Math.max(...names.map((name) => name.length));
  const bars = names.map((name) => {
    const bar = phases
      .map(({ servers }, index) => (servers.includes(name) ? '█' : '░').repeat(widths[index] ?? 0))
      .join('');
    return `${name.padEnd(longest)}  ${bar}${noteOf(name, phases)}`;
  });
  return [...bars, LEGEND];
}

function noteOf(name: string, phases: readonly { readonly servers: readonly string[] }[]): string {
  const membership = phases.map(({ servers }) => servers.includes(name));
  const [first, last] = [membership[0] === true, membership.at(-1) === true];
  if (first && last) return membership.includes(false) ? '   leaves etcd and rejoins' : '';
  if (last) return '   joins etcd';
  const at = membership.lastIndexOf(true) + 1;
  const [earlier = [], before = []] = phases.slice(Math.max(0, at - 2), at).map(({ servers }) => servers);
  const joined = at < 2 ? undefined : before.find((other) => !earlier.includes(other));
  return joined === undefined ? '   leaves etcd' : `   leaves etcd after ${joined} joins`;
}
