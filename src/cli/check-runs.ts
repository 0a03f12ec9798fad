// On a terminal, an offline plan reads the same check runs as the job of a pull request, through the user's gh login.

import { dirname } from 'node:path';
import type { Operator } from '../commands/shared/io.js';
import { locate } from '../git/location.js';
import { type ListedCheckRun, readApplyOutcome } from '../github/apply-outcome.js';
import { messageOf } from '../messages/errors.js';
import type { Logger } from '../messages/logger.js';
import { api, locateOrigin } from './init/github-cli.js';
import { Checkout } from './inventory-editor/checkout.js';

/** For all requests together. A plan has to work without a network too. */
const LIMIT_SECONDS = 5;

export function readOutcomesWithGh(
  repository: string | null,
  logger: Logger,
): NonNullable<Operator['findApplyOutcome']> {
  let deadline: AbortSignal | undefined;
  return async (commit, { inventory = null } = {}) => {
    deadline ??= AbortSignal.timeout(LIMIT_SECONDS * 1000);
    try {
      const { server, name } = locateOrigin(new Checkout(dirname(locate(repository, process.env).at)));
      const path = `repos/${name}/commits/${commit}/check-runs?filter=all&per_page=100`;
      const runs = await api<ListedCheckRun>(server, path, ['--paginate'], '.check_runs[]', '', deadline);
      // The workflow may name the inventory, or leave it to discovery.
      return readApplyOutcome(runs, [inventory, null]);
    } catch (error) {
      logger.debug(`Cannot read the check runs of ${commit}: ${messageOf(error)}`);
      return null;
    }
  };
}
