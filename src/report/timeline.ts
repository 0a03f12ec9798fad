import type { ClusterPlan } from '../plan/plan.js';

const TITLE = 'etcd members';

type Members = readonly string[];

/**
 * A text chart with a column for each successive member list; empty if the membership does not change.
 *
 *     etcd members  1 → 2 → 1
 *     node1         ●───●      leaves etcd after node2 joins
 *     node2             ●───●  joins etcd
 */
export function timelineOf({ steps }: ClusterPlan): readonly string[] {
  const phases = steps
    .flatMap(({ voters }) => (voters === null ? [] : [voters.before, voters.after]))
    .filter((members, index, all) => members.join() !== all[index - 1]?.join());
  if (phases.length < 2) return [];
  const names = [...new Set(phases.flat())];
  const width = Math.max(...[TITLE, ...names].map(({ length }) => length));
  const columns = phases.map(({ length }, index) => (index === 0 ? `${length}` : ` → ${length}`));
  const rows = names.map((name) => {
    const cells = columns.map(({ length }, index) =>
      phases[index]?.includes(name)
        ? '●'.padStart(length, phases[index - 1]?.includes(name) ? '─' : ' ')
        : ' '.repeat(length),
    );
    return `${name.padEnd(width)}  ${cells.join('')}  ${noteOf(name, phases)}`.trimEnd();
  });
  return [`${TITLE.padEnd(width)}  ${columns.join('')}`, ...rows];
}

function noteOf(name: string, phases: readonly Members[]): string {
  const membership = phases.map((members) => members.includes(name));
  const [first, last] = [membership[0] === true, membership.at(-1) === true];
  if (first && last) return membership.includes(false) ? 'leaves etcd and rejoins' : '';
  if (last) return 'joins etcd';
  const at = membership.lastIndexOf(true) + 1;
  const [earlier = [], before = []] = phases.slice(Math.max(0, at - 2), at);
  const joined = at < 2 ? undefined : before.find((other) => !earlier.includes(other));
  return joined === undefined ? 'leaves etcd' : `leaves etcd after ${joined} joins`;
}
