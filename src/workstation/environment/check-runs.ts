// On a terminal, an offline plan reads the same check runs as the job of a pull request, through the user's gh login.

import { dirname } from 'node:path';
import { locate } from '#adapters/git/location.js';
import { type ListEarlierRuns, type ListedCheckRun, readEarlierRuns } from '#adapters/github/earlier-runs.js';
import { memoizeByValue } from '#core/cache/memoize.js';
import { messageOf } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';
import { Checkout } from '#workstation/inventory-editor/checkout.js';
import { api, locateOrigin } from './github-cli.js';

/** For all requests together. A plan has to work without a network too. */
const LIMIT_SECONDS = 5;

export function listRunsWithGh(repository: string | null, logger: Logger): ListEarlierRuns {
  let deadline: AbortSignal | undefined;
  let origin: ReturnType<typeof locateOrigin> | undefined;
  const listCheckRuns = memoizeByValue(async (commit) => {
    deadline ??= AbortSignal.timeout(LIMIT_SECONDS * 1000);
    origin ??= locateOrigin(new Checkout(dirname(locate(repository, process.env).at)));
    const path = `repos/${origin.name}/commits/${commit}/check-runs?filter=all&per_page=100`;
    return api<ListedCheckRun>(origin.server, path, ['--paginate'], '.check_runs[]', '', deadline);
  });
  return async (commit, inventory = null) => {
    try {
      // The workflow may name the inventory, or leave it to discovery.
      return readEarlierRuns(await listCheckRuns(commit), [inventory, null]);
    } catch (error) {
      logger.debug(`Cannot read the check runs of ${commit}: ${messageOf(error)}`);
      return null;
    }
  };
}
