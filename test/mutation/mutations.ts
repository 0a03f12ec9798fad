// Node.js loads this file without a build, so the imports name the TypeScript files.
import { COMMAND_MUTATIONS } from './command-mutations.ts';
import { GUARD_MUTATIONS } from './guard-mutations.ts';
import type { Mutation } from './mutate.ts';

export const MUTATIONS = [...GUARD_MUTATIONS, ...COMMAND_MUTATIONS];

/** For example, `guards: row 2: the tombstone is ignored`. */
export function labelOf(mutation: Mutation): string {
  const group = GUARD_MUTATIONS.includes(mutation) ? 'guards' : 'commands';
  const row = mutation.row === undefined ? '' : `row ${mutation.row}: `;
  return `${group}: ${row}${mutation.name}`;
}

export const selectMutations = (text: string): readonly Mutation[] =>
  MUTATIONS.filter((mutation) => labelOf(mutation).includes(text));
