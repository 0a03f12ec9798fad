// A workflow's job works on the commit of its event, however long it has waited for a runner or for the lock. For
// example, a move is merged while the runner is offline, and is reverted an hour later. The job of the move must not
// carry it out when the runner returns.

import { UserError } from '#core/messages/errors.js';
import type { Supersession } from '#core/state/cluster-state.js';
import type { Fleets } from '#engine/revisions/read-fleets.js';

/** Undefined if the fleet branch still has the head's inventory. */
export async function findSupersession(fleets: Fleets): Promise<Supersession | undefined> {
  try {
    for (const commit of await fleets.newerCommits()) {
      if ((await fleets.changedFilesAt(commit)).length > 0) return { commit };
    }
    return undefined;
  } catch (error) {
    // The run may hold the lock by now, and should end with a report.
    if (error instanceof UserError) return { why: error.message };
    throw error;
  }
}
