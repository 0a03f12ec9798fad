import type { Change, ChangeKind } from '../fleet/diff/change.js';
import type { ClusterPlan } from '../plan/plan.js';
import { count } from '../text/sentences.js';
import type { Block } from './block.js';
import { visible } from './escape.js';

interface Category {
  readonly kinds: readonly ChangeKind[];
  /** GitHub colours `-` red, `!` orange and `+` green. */
  readonly sign: string;
  readonly noun: string;
  readonly describe: (role: Change['role']) => string;
}

/** The most destructive come first, because a shortened report drops the last lines. */
const CATEGORIES: readonly Category[] = [
  { kinds: ['removed'], sign: '-', noun: 'removal', describe: ({ from }) => `${from} → removed from the cluster` },
  { kinds: ['promotion', 'demotion'], sign: '!', noun: 'role change', describe: ({ from, to }) => `${from} → ${to}` },
  { kinds: ['added'], sign: '+', noun: 'addition', describe: ({ to }) => `new ${to}` },
];

/** The nodes that leave, change role or join, as a diff that starts with their counts. */
export function nodeDiff({ changes, base, steps }: ClusterPlan, withCounts = true): readonly Block[] {
  // Without a base, every host counts as added.
  const known = changes.filter(({ kind }) => base !== null || kind !== 'added');
  const groups = CATEGORIES.map((each) => ({ ...each, own: known.filter(({ kind }) => each.kinds.includes(kind)) }));
  const names = groups.flatMap(({ own }) => own.map(({ host }) => visible(host)));
  if (names.length === 0 || steps.length === 0) return [];
  const width = Math.max(...names.map(({ length }) => length));
  const lines = groups.flatMap(({ sign, describe, own }) =>
    own.map(({ host, role }) => `${sign} ${visible(host).padEnd(width)}  ${describe(role)}`),
  );
  const counts = groups.flatMap(({ noun, own }) => (own.length === 0 ? [] : count(own.length, noun))).join(', ');
  return [{ kind: 'preformatted', isDiff: true, lines: withCounts ? [`@@ ${counts} @@`, ...lines] : lines }];
}
