import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { ETCD_LABEL } from '#core/state/pods/node-changes.js';
import type { Servers } from '../kubectl/failover.js';
import { poll } from '../kubectl/poll.js';
import { json, query, runQuery } from '../kubectl/query.js';
import { selectNode } from '../kubectl/table.js';
import type { ClusterOptions } from '../options.js';
import { deleteNodeMetadata } from './patch-node.js';

const FIELDS = { name: '.metadata.name', finalizers: '.metadata.finalizers' };

/**
 * Deletes a Node, and waits until it is gone.
 *
 * When a Node with the etcd label is deleted, k3s removes whichever member its annotations name. That can be the member
 * of a healthy server which once started under this Node's name, so the label is removed first.
 */
export async function deleteNode(servers: Servers, node: string, options: ClusterOptions): Promise<StepResult> {
  const unlabelled = await deleteNodeMetadata(servers, node, { labels: [ETCD_LABEL], annotations: [] });
  if (!unlabelled.ok && !unlabelled.reason.includes('(NotFound)')) return unlabelled;
  const deleted = await servers.execute(['delete', 'node', node, '--wait=false', '--ignore-not-found']);
  if (!deleted.ok) return deleted;

  const request = query(selectNode(node), FIELDS, (cells) => json<readonly string[]>(cells.finalizers, []));
  let finalizers: readonly string[] = [];
  const gone = await poll(options.stepTimeoutSeconds, options, async () => {
    const rows = await runQuery(servers, request);
    if (rows.kind === 'unknown') return failed(rows.why);
    if (rows.value.length === 0) return OK;
    finalizers = rows.value.flat();
    return failed(`The Node ${node} still exists`);
  });
  if (gone.ok || !gone.hasTimedOut) return gone;
  // After a timeout, the executor looks for the cause on the host. This host is gone, so a plain failure is returned.
  if (finalizers.length === 0) return failed(gone.reason);
  return failed(
    `${gone.reason} These finalizers block the deletion: ${finalizers.join(', ')}. Repair the controller that owns each one, or remove the finalizers with "kubectl edit node ${node}".`,
  );
}
