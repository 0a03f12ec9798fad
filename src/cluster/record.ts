import type { StepResult } from '../plan/step-result.js';
import { create } from './kubectl.js';
import type { ClusterOptions } from './options.js';
import type { Servers } from './servers.js';
import { WITHOUT_FORMAT_1_KEYS } from './upgrade.js';

const RECORD = ['configmap', 'fleet-role', '--namespace=kube-system'];

/** Writes the last-applied record, or deletes it if the cluster is no longer managed. */
export async function record(
  servers: Servers,
  isManaged: boolean,
  { record: applied, run }: ClusterOptions,
): Promise<StepResult> {
  if (!isManaged) return servers.execute(['delete', ...RECORD, '--ignore-not-found']);
  const data = { ...WITHOUT_FORMAT_1_KEYS, ...applied, run };
  const metadata = { name: 'fleet-role', namespace: 'kube-system' };
  // This fails if the ConfigMap exists. The patch below reports any real error.
  await servers.run([create({ apiVersion: 'v1', kind: 'ConfigMap', metadata })]);
  return servers.execute(['patch', ...RECORD, '--type=merge', `--patch=${JSON.stringify({ data })}`]);
}
