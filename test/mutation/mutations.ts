// Node.js loads this file without a build, so the imports name the TypeScript files.
import { COLLECTION_MUTATIONS } from './collection-mutations.ts';
import { EXECUTOR_MUTATIONS } from './executor-mutations.ts';
import { GITHUB_MUTATIONS } from './github-mutations.ts';
import { GUARD_MUTATIONS } from './guard-mutations.ts';
import { INVENTORY_MUTATIONS } from './inventory-mutations.ts';
import type { Mutation } from './mutate.ts';
import { RECOVERY_MUTATIONS } from './recovery-mutations.ts';
import { RESTART_MUTATIONS } from './restart-mutations.ts';
import { ROLE_CHANGE_MUTATIONS } from './role-change-mutations.ts';

/** Each breaks a safety rule of a command. */
const COMMAND_MUTATIONS = [
  ...RECOVERY_MUTATIONS,
  ...EXECUTOR_MUTATIONS,
  ...ROLE_CHANGE_MUTATIONS,
  ...RESTART_MUTATIONS,
  ...GITHUB_MUTATIONS,
  ...COLLECTION_MUTATIONS,
  ...INVENTORY_MUTATIONS,
];

export const MUTATIONS = [...GUARD_MUTATIONS, ...COMMAND_MUTATIONS];

/** For example, `guards: row 2: the tombstone is ignored`. */
export function labelOf(mutation: Mutation): string {
  const group = GUARD_MUTATIONS.includes(mutation) ? 'guards' : 'commands';
  const row = mutation.row === undefined ? '' : `row ${mutation.row}: `;
  return `${group}: ${row}${mutation.name}`;
}

export const selectMutations = (text: string): readonly Mutation[] =>
  MUTATIONS.filter((mutation) => labelOf(mutation).includes(text));
