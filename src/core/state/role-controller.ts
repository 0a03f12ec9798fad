// What reports say about the role controller of exadev.github_runner, where it stands in the way of a run.

import { PLATFORM_NAMESPACE, ROLE_CONTROLLER } from '#core/fleet/tools/collection.js';
import { manualLink } from '#core/messages/manual.js';
import { quoteWords } from '#core/text/quoting.js';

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
