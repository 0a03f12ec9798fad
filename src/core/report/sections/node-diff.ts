// Shows the nodes that leave, change role or join as a diff, which GitHub and the terminal colour:
//
//   @@ 1 removal, 1 role change @@
//   - n3  server → removed from the cluster
//   ! n4  agent → server

import type { Change, ChangeKind } from '#core/fleet/diff/change.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { count } from '#core/text/sentences.js';
import type { Block } from '../block.js';
import { escapeInvisible } from '../formats/escape.js';

interface Category {
  readonly kinds: readonly ChangeKind[];
  /** GitHub colours `-` red, `!` orange and `+` green. */
  readonly sign: string;
  /** What the line of counts calls one such change. */
  readonly noun: string;
  readonly describe: (role: Change['role']) => string;
}

/** The most destructive come first, because a shortened report drops the last lines. */
const CATEGORIES: readonly Category[] = [
  { kinds: ['removed'], sign: '-', noun: 'removal', describe: ({ from }) => `${from} → removed from the cluster` },
  { kinds: ['promotion', 'demotion'], sign: '!', noun: 'role change', describe: ({ from, to }) => `${from} → ${to}` },
  { kinds: ['added'], sign: '+', noun: 'addition', describe: ({ to }) => `new ${to}` },
];

/** Empty if the plan has no steps or no such nodes. `withCounts` adds the first line of the example. */
export function nodeDiffBlocks(plan: ClusterPlan, { withCounts }: { readonly withCounts: boolean }): readonly Block[] {
  // Without a base commit, every host counts as added, so additions say nothing.
  const known = plan.changes.filter(({ kind }) => plan.base !== null || kind !== 'added');
  const groups = CATEGORIES.map((category) => ({
    ...category,
    changes: known.filter(({ kind }) => category.kinds.includes(kind)),
  })).filter(({ changes }) => changes.length > 0);
  if (groups.length === 0 || plan.steps.length === 0) return [];

  const nameWidth = Math.max(
    ...groups.flatMap(({ changes }) => changes.map(({ host }) => escapeInvisible(host).length)),
  );
  const lines = groups.flatMap(({ sign, describe, changes }) =>
    changes.map(({ host, role }) => `${sign} ${escapeInvisible(host).padEnd(nameWidth)}  ${describe(role)}`),
  );
  if (withCounts) lines.unshift(`@@ ${groups.map(({ noun, changes }) => count(changes.length, noun)).join(', ')} @@`);
  return [{ kind: 'preformatted', isDiff: true, lines }];
}
