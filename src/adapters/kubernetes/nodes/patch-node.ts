import { parseLabel } from '#core/fleet/node-flags.js';
import type { StepResult } from '#core/operations/step-result.js';
import type { Servers } from '../kubectl/failover.js';
import { mergePatch } from '../kubectl/kubectl.js';

/** The name under which Kubernetes records fleet-role's changes in an object's `managedFields`. */
export const FIELD_MANAGER = 'fleet-role';

export function patchNode(servers: Servers, node: string, patch: object, manager = FIELD_MANAGER): Promise<StepResult> {
  return servers.execute([...mergePatch(['node', node], patch), `--field-manager=${manager}`]);
}

/** Sets annotations of a Node. The value null deletes one. */
export function annotateNode(servers: Servers, node: string, annotations: object): Promise<StepResult> {
  return patchNode(servers, node, { metadata: { annotations } });
}

/** Deletes these labels and annotations of a Node, whether or not it has them. */
export function deleteNodeMetadata(
  servers: Servers,
  node: string,
  names: { readonly labels: readonly string[]; readonly annotations: readonly string[] },
): Promise<StepResult> {
  const nulls = (keys: readonly string[]): object => Object.fromEntries(keys.map((key) => [key, null]));
  return patchNode(servers, node, { metadata: { labels: nulls(names.labels), annotations: nulls(names.annotations) } });
}

/** Labels are written as for `--node-label`, and are removed by their key. */
export function syncLabels(
  servers: Servers,
  node: string,
  { add, remove }: { readonly add: readonly string[]; readonly remove: readonly string[] },
): Promise<StepResult> {
  const deletions = remove.map((label) => [parseLabel(label)[0], null]);
  const labels = Object.fromEntries([...deletions, ...add.map(parseLabel)]);
  return patchNode(servers, node, { metadata: { labels } });
}
