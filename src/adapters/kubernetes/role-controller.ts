// What fleet-role reads from the role controller of exadev.github_runner, and what it tells that controller.

import type { WaitOptions } from '#adapters/os/wait.js';
import { namesSwap } from '#core/etcd-fitness/published.js';
import { PLATFORM_NAMESPACE, RESTARTED, ROLE_CONTROLLER, SWAP_MARKS } from '#core/fleet/tools/collection.js';
import { type Known, known, valueOr } from '#core/state/observed/known.js';
import { despiteOutage } from './kubectl/api-outage.js';
import type { Servers } from './kubectl/failover.js';
import { query, runQuery } from './kubectl/query.js';
import { annotationField } from './kubectl/table.js';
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

/** `status` is the JSON that the controller has last published. Null if there is none, or if it could not be read. */
export async function readRoleController(
  servers: Servers,
): Promise<{ readonly status: string; readonly setsVoteOnly: boolean } | null> {
  const rows = valueOr(await runQuery(servers, STATUS_AND_DEPLOYMENT), []);
  const status = rows.find((row) => row.status !== '')?.status;
  return status === undefined ? null : { status, setsVoteOnly: rows.every(({ voteOnly }) => voteOnly !== 'false') };
}

const MARKED_NODES = query(
  ['nodes'],
  { name: '.metadata.name', role: annotationField(SWAP_MARKS.role), snapshot: annotationField(SWAP_MARKS.snapshot) },
  ({ role, snapshot }) => role + snapshot !== '',
);

/** Whether the controller would resume a swap that its Lease does not name. It does so from its status or the Nodes. */
export async function hasSwapToResume(servers: Servers): Promise<Known<boolean>> {
  const results = await servers.run([STATUS_AND_DEPLOYMENT, MARKED_NODES]);
  const [rows, nodes] = [STATUS_AND_DEPLOYMENT.parse(results[0]), MARKED_NODES.parse(results[1])];
  if (rows.kind === 'unknown') return rows;
  if (nodes.kind === 'unknown') return nodes;
  return known(rows.value.some(({ status }) => namesSwap(status)) || nodes.value.includes(true));
}

/** A failure is not returned. An API that rejects this write fails the run's next step too, and the restart has worked. */
export async function markPlannedRestart(servers: Servers, node: string, options: WaitOptions): Promise<void> {
  const time = new Date(options.clock()).toISOString().replace(/\.\d+/, '');
  await despiteOutage(options, () => annotateNode(servers, node, { [RESTARTED]: time }));
}
