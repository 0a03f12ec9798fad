import type { ClusterPlan } from '../plan/plan.js';
import { secondsOf } from './text.js';

/** Characters of a bar. */
const WIDTH = 24;

/**
 * Who is a server when, a line for each host, for places that show nothing but text; empty where the servers stay the
 * same. Time runs from left to right.
 */
export function timelineOf({ steps }: ClusterPlan): readonly string[] {
  const times: { readonly servers: readonly string[]; seconds: number }[] = [];
  for (const step of steps) {
    const { voters } = step;
    if (voters === null) continue;
    for (const servers of [voters.before, voters.after]) {
      if (times.at(-1)?.servers.join() !== servers.join()) times.push({ servers, seconds: 0 });
    }
    const last = times.at(-1);
    if (last !== undefined) last.seconds += secondsOf(step);
  }
  if (times.length < 2) return [];
  const all = times.reduce((seconds, time) => seconds + time.seconds, 0);
  const widths = times.map(({ seconds }) => Math.max(2, Math.round((WIDTH * seconds) / all)));
  const names = [...new Set(times.flatMap(({ servers }) => servers))];
  const longest = Math.max(...names.map((name) => name.length));
  return names.map((name) => {
    const bar = times
      .map(({ servers }, index) => (servers.includes(name) ? '█' : '░').repeat(widths[index] ?? 0))
      .join('');
    return `${name.padEnd(longest)}  ${bar}${noteOf(name, times)}`;
  });
}

function noteOf(name: string, times: readonly { readonly servers: readonly string[] }[]): string {
  const is = times.map(({ servers }) => servers.includes(name));
  const [first, last] = [is[0] === true, is.at(-1) === true];
  if (first && last) return is.includes(false) ? '   leaves, and comes back' : '';
  if (last) return '   joins';
  const at = is.lastIndexOf(true) + 1;
  const [earlier = [], before = []] = times.slice(Math.max(0, at - 2), at).map(({ servers }) => servers);
  const joined = at < 2 ? undefined : before.find((other) => !earlier.includes(other));
  return joined === undefined ? '   leaves' : `   leaves once ${joined} is a server`;
}
