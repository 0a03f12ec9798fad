import { create } from './kubectl.js';
import type { ClusterOptions } from './options.js';
import type { Servers } from './servers.js';
import { WITHOUT_FORMAT_1_KEYS } from './upgrade.js';

const RECORD = ['configmap', 'fleet-role', '--namespace=kube-system'];

/** Writes down that this apply is complete, or forgets the last one. Null when it is done, else why not. */
export async function record(
  servers: Servers,
  isManaged: boolean,
  { record: applied, run }: ClusterOptions,
): Promise<string | null> {
  if (!isManaged) return servers.execute(['delete', ...RECORD, '--ignore-not-found']);
  const data = { ...WITHOUT_FORMAT_1_KEYS, ...applied, run };
  const metadata = { name: 'fleet-role', namespace: 'kube-system' };
  // It may be there; the patch tells.
  await servers.run([create({ apiVersion: 'v1', kind: 'ConfigMap', metadata })]);
  return servers.execute(['patch', ...RECORD, '--type=merge', `--patch=${JSON.stringify({ data })}`]);
}
