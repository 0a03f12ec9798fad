// Where the role controller of exadev.github_runner stands in the way of a run, and what reports say about that.

import type { Role } from '#core/fleet/fleet.js';
import { PLATFORM_NAMESPACE, ROLE_CONTROLLER } from '#core/fleet/tools/collection.js';
import { manualLink } from '#core/messages/manual.js';
import { quoteWords } from '#core/text/quoting.js';
import type { HostFacts } from './host-facts.js';

export const THE_ROLE_CONTROLLER = 'the role controller of exadev.github_runner';

/** An imperative clause. The role controller then lifts its taint `VOTE_ONLY`, and sets it no more. */
export const END_VOTE_ONLY = 'set github_runner_arc_role_controller_vote_only: false and run the playbook arc.yml';

/** Why a swap keeps the cluster locked, and how it ends. `isStalled` says that its Lease has expired. */
export function describeSwap(isStalled: boolean): string {
  const { name, program } = ROLE_CONTROLLER;
  const kubectl = (...words: readonly string[]): string => quoteWords('kubectl', '-n', PLATFORM_NAMESPACE, ...words);
  const next = isStalled
    ? `The controller is not running, and finishes or undoes the swap once it runs again. To see why, run ${kubectl('describe', 'pod', '-l', `app.kubernetes.io/name=${name}`)}.`
    : `Let the controller finish or undo it. To see what it waits for, run ${kubectl('exec', `deployment/${name}`, '--', program, 'status')}.`;
  return `The cluster is locked, because ${THE_ROLE_CONTROLLER} has not finished a swap. ${next} If the swap cannot end, see ${manualLink('docs/reference/collection.md#give-up-a-swap')}.`;
}

/** The role that an eligible host runs although neither the inventory nor fleet-role assigned it; otherwise null. */
export function swappedRole({ host, entry, current, desiredRole, runningRole }: HostFacts): Role | null {
  if (host.eligible !== true || current === null || runningRole === desiredRole) return null;
  const isUnedited = (entry.before?.role ?? current.appliedRole) === desiredRole;
  const wasAssignedByOthers = current.roleFile === runningRole && current.appliedRole !== runningRole;
  return isUnedited && wasAssignedByOthers ? runningRole : null;
}
