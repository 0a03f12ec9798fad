// Node.js loads this file without a build, so the imports name the TypeScript files.
import { COMMAND_MUTATIONS } from './command-mutations.ts';
import { GUARD_MUTATIONS } from './guard-mutations.ts';

export const MUTATIONS = [...GUARD_MUTATIONS, ...COMMAND_MUTATIONS];
