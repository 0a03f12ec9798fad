import { failed, OK, type StepResult } from '../operations/step-result.js';
import { hasServerLabel } from '../state/node-changes.js';
import { BEFORE_RESTART } from './before-restart.js';
import { DNS_PODS, endHandover } from './dns.js';
import { BASELINE, CORDON } from './observe.js';
import { json, type Query, query } from './query.js';
import type { Servers } from './servers.js';
import { READY_FIELD } from './workloads.js';

const FIELD_MANAGER = 'fleet-role';

/** Deletes the annotations that keep a node's turn open. */
export const END_OF_TURN = { [BASELINE]: null, [BEFORE_RESTART]: null };

export interface NodeState {
  readonly ready: boolean;
  readonly cordon: 'none' | 'ours' | 'foreign';
  readonly isAnnotated: boolean;
  readonly isServer: boolean;
}

interface ManagedFields {
  readonly manager?: string;
  readonly fieldsV1?: {
    readonly 'f:metadata'?: { readonly 'f:annotations'?: Readonly<Record<string, object>> };
    readonly 'f:spec'?: { readonly 'f:unschedulable'?: object };
  };
}

const FIELDS = {
  name: '.metadata.name',
  labels: '.metadata.labels',
  ready: READY_FIELD,
  unschedulable: '.spec.unschedulable',
  run: `.metadata.annotations.${CORDON}`,
  managers: '.metadata.managedFields',
};

/** The result is empty if the Node does not exist. */
export function nodeQuery(node: string): Query<NodeState> {
  return query(['nodes', `--field-selector=metadata.name=${node}`], FIELDS, (cells): NodeState => {
    const isAnnotated = cells.run !== '';
    const owner = isAnnotated && !isAnnotationStale(json(cells.managers, [])) ? 'ours' : 'foreign';
    return {
      ready: cells.ready === 'True',
      cordon: cells.unschedulable === 'true' ? owner : 'none',
      isAnnotated,
      isServer: hasServerLabel(json(cells.labels, {})),
    };
  });
}

/** `kubectl uncordon` leaves the annotation behind, but ends fleet-role's ownership of `spec.unschedulable`. */
function isAnnotationStale(managers: readonly ManagedFields[]): boolean {
  const owned = managers.find(({ manager }) => manager === FIELD_MANAGER)?.fieldsV1;
  return (
    owned?.['f:metadata']?.['f:annotations']?.[`f:${CORDON}`] !== undefined && !owned['f:spec']?.['f:unschedulable']
  );
}

/** Sets the cordon and its annotation atomically, because fleet-role never removes a cordon without the annotation. */
export function cordon(servers: Servers, node: string, run: string): Promise<StepResult> {
  return patchNode(servers, node, { metadata: { annotations: { [CORDON]: run } }, spec: { unschedulable: true } });
}

/**
 * Claims another client's cordon. A patch that changes no value does not become its owner, so the annotation gets a
 * field manager of its own, for which it never counts as stale.
 */
export function takeCordon(servers: Servers, node: string, run: string): Promise<StepResult> {
  return patchNode(servers, node, { metadata: { annotations: { [CORDON]: run } } }, `${FIELD_MANAGER}-takeover`);
}

/** Undoes what a drain leaves: a released DNS pod, fleet-role's annotations, and the cordon if fleet-role set it. */
export async function uncordon(servers: Servers, node: string, keepsBaseline: boolean): Promise<StepResult> {
  const request = nodeQuery(node);
  const [response, dnsPods] = await servers.run([request, DNS_PODS]);
  const observed = request.parse(response);
  if (observed.kind === 'unknown') return failed(observed.why);
  await endHandover(servers, DNS_PODS.parse(dnsPods));
  const [state] = observed.value;
  if (!state?.isAnnotated) return OK;
  const spec = state.cordon === 'ours' ? { unschedulable: null } : {};
  const annotations = { [CORDON]: null, ...(!keepsBaseline && END_OF_TURN) };
  return patchNode(servers, node, { metadata: { annotations }, spec });
}

/** Applies a JSON merge patch, in which null deletes a field. */
export function patchNode(servers: Servers, node: string, patch: object, manager = FIELD_MANAGER): Promise<StepResult> {
  const options = ['--type=merge', `--patch=${JSON.stringify(patch)}`, `--field-manager=${manager}`];
  return servers.execute(['patch', 'node', node, ...options]);
}
