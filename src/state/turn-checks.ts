import { optionValue } from '../options.js';
import type { Intent } from './state.js';

/** The checks around each node's turn that `ignore-preflight` lifts, although they do not run before the first step. */
export const TURN_CHECKS = ['cordoned-server', 'node-address', 'workloads'] as const;

export type TurnCheck = (typeof TURN_CHECKS)[number];

/** Some preflight checks apply again at each node's turn. */
type Check = TurnCheck | 'version-skew' | 'cluster-dns' | 'pod-placement';

export function ignores({ ignorePreflight }: Intent, check: Check): boolean {
  return ignorePreflight?.includes(check) === true;
}

/** What the user adds to lift the check. */
export function overrideOf(check: Check): string {
  return optionValue('ignore-preflight', check);
}
