// What fleet-role reads from the role controller of exadev.github_runner, and what it tells that controller.

import type { WaitOptions } from '#adapters/os/wait.js';
import { PLATFORM_NAMESPACE, RESTARTED, ROLE_CONTROLLER } from '#core/fleet/tools/collection.js';
import { type Known, known } from '#core/state/observed/known.js';
import { despiteOutage } from './kubectl/api-outage.js';
import type { Servers } from './kubectl/failover.js';
import { query, runQuery } from './kubectl/query.js';
import { annotateNode } from './nodes/patch-node.js';

const STATUS_AND_DEPLOYMENT = query(
  [
    `configmaps/${ROLE_CONTROLLER.status}`,
    `deployments.apps/${ROLE_CONTROLLER.name}`,
    `--namespace=${PLATFORM_NAMESPACE}`,
    '--ignore-not-found',
  ],
  {
    name: '.metadata.name',
    status: '.data.status\\.json',
    voteOnly: `.spec.template.spec.containers[*].env[?(@.name=="${ROLE_CONTROLLER.voteOnlyVariable}")].value`,
  },
  (cells) => cells,
);

/** `status` is the JSON that the controller has last published. It is empty if the controller is not installed. */
export async function readRoleController(
  servers: Servers,
): Promise<Known<{ readonly status: string; readonly setsVoteOnly: boolean }>> {
  const rows = await runQuery(servers, STATUS_AND_DEPLOYMENT);
  if (rows.kind === 'unknown') return rows;
  const status = rows.value.map((row) => row.status).join('');
  return known({ status, setsVoteOnly: rows.value.every(({ voteOnly }) => voteOnly !== 'false') });
}

/** A failure is not returned. An API that rejects this write fails the run's next step too, and the restart has worked. */
export async function markPlannedRestart(servers: Servers, node: string, options: WaitOptions): Promise<void> {
  const time = new Date(options.clock()).toISOString().replace(/\.\d+/, '');
  await despiteOutage(options, () => annotateNode(servers, node, { [RESTARTED]: time }));
}
