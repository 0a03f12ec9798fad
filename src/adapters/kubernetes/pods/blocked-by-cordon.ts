import { valueOr } from '#core/state/observed/known.js';
import { tolerates } from '#core/state/pods/scheduling.js';
import type { Pod } from '#core/state/pods/workloads.js';
import type { Servers } from '../kubectl/failover.js';
import { type KubectlCall, mergePatch } from '../kubectl/kubectl.js';
import { query, runQuery } from '../kubectl/query.js';
import { NAME_FIELDS, podQuery } from './workloads.js';

const CORDON_TAINT = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };
const UNSCHEDULED = podQuery('--field-selector=spec.nodeName=');
const CORDONED = query(['nodes', '--field-selector=spec.unschedulable=true'], NAME_FIELDS, ({ name }) => name);

/** The pods that the scheduler has rejected, at least partly because of a cordon. */
export async function findPodsBlockedByCordon(servers: Servers): Promise<readonly Pod[]> {
  return valueOr(await runQuery(servers, UNSCHEDULED), []).filter(
    ({ schedulingError, tolerations }) =>
      schedulingError.includes('unschedulable') && !tolerates(tolerations, CORDON_TAINT),
  );
}

/**
 * Lets pods start on the cordoned node, for when the cordon and the pods would otherwise wait for each other. A
 * toleration applies to all nodes, so none is added while another node is cordoned.
 */
export async function admitPods(servers: Servers, node: string, pods: readonly Pod[]): Promise<void> {
  if (pods.length === 0) return;
  const cordoned = await runQuery(servers, CORDONED);
  if (cordoned.kind === 'unknown' || cordoned.value.some((name) => name !== node)) return;
  const calls = pods.map(({ namespace, name, tolerations }): KubectlCall => {
    const patch = { spec: { tolerations: [...tolerations, { ...CORDON_TAINT, operator: 'Exists' }] } };
    return { args: mergePatch(['pod', name, `--namespace=${namespace}`], patch) };
  });
  await servers.run(calls);
}
