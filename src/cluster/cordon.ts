import { failed, OK, type StepResult } from '../operations/step-result.js';
import { hasServerLabel } from '../state/node-changes.js';
import type { TakenOut } from '../state/observation.js';
import { BEFORE_RESTART } from './before-restart.js';
import { DNS_PODS, endHandover } from './dns.js';
import { BASELINE, CORDON } from './observe.js';
import { json, type Query, query, runQuery } from './query.js';
import type { Servers } from './servers.js';
import { parseTakenOut, TAKEN_OUT } from './taken-out.js';
import { READY_FIELD } from './workloads.js';

const FIELD_MANAGER = 'fleet-role';
const TAKEOVER_MANAGER = `${FIELD_MANAGER}-takeover`;

/** Deletes the annotations that keep a node's turn open. */
export const END_OF_TURN = { [BASELINE]: null, [BEFORE_RESTART]: null, [TAKEN_OUT]: null };

export interface NodeState {
  readonly ready: boolean;
  readonly cordon: 'none' | 'ours' | 'foreign';
  readonly isAnnotated: boolean;
  readonly isServer: boolean;
  readonly takenOut: TakenOut | undefined;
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
  takenOut: `.metadata.annotations.${TAKEN_OUT}`,
  managers: '.metadata.managedFields',
};

/** The result is empty if the Node does not exist. */
export function nodeQuery(node: string): Query<NodeState> {
  return query(['nodes', `--field-selector=metadata.name=${node}`], FIELDS, (cells): NodeState => {
    const isAnnotated = cells.run !== '';
    const managers = json<readonly ManagedFields[]>(cells.managers, []);
    const mark = cells.unschedulable === 'true' ? parseTakenOut(cells.takenOut) : undefined;
    const owner = isAnnotated && !isAnnotationStale(managers, CORDON) ? 'ours' : 'foreign';
    return {
      ready: cells.ready === 'True',
      cordon: cells.unschedulable === 'true' ? owner : 'none',
      isAnnotated,
      takenOut: mark && { ...mark, keepsCordon: mark.keepsCordon || isAnnotationStale(managers, TAKEN_OUT) },
      isServer: hasServerLabel(json(cells.labels, {})),
    };
  });
}

/** `kubectl uncordon` leaves the annotation behind, but ends fleet-role's ownership of `spec.unschedulable`. */
function isAnnotationStale(managers: readonly ManagedFields[], annotation: string): boolean {
  const owned = managers.find(({ manager }) => manager === FIELD_MANAGER)?.fieldsV1;
  return (
    owned?.['f:metadata']?.['f:annotations']?.[`f:${annotation}`] !== undefined && !owned['f:spec']?.['f:unschedulable']
  );
}

/** Sets the cordon and its annotation atomically, because fleet-role never removes a cordon without the annotation. */
export function cordon(servers: Servers, node: string, run: string): Promise<StepResult> {
  // A mark that has outlived a `kubectl uncordon` would count again under this cordon.
  const annotations = { [CORDON]: run, [TAKEN_OUT]: null };
  return patchNode(servers, node, { metadata: { annotations }, spec: { unschedulable: true } });
}

/**
 * Claims another client's cordon. A patch that changes no value does not become its owner, so the annotation gets a
 * field manager of its own, for which it never counts as stale.
 */
export function takeCordon(servers: Servers, node: string, run: string): Promise<StepResult> {
  return patchNode(servers, node, { metadata: { annotations: { [CORDON]: run } } }, TAKEOVER_MANAGER);
}

/** The mark replaces the cordon's annotation, so that a release which does not know the mark leaves the cordon too. */
export function takeOut(servers: Servers, node: string, now: number): Promise<StepResult> {
  return withNodeState(servers, node, ({ cordon, takenOut }) => {
    const mark = takenOut ?? { since: new Date(now).toISOString(), keepsCordon: cordon === 'foreign' };
    const annotations = { [TAKEN_OUT]: JSON.stringify(mark), [CORDON]: null };
    return patchNode(servers, node, { metadata: { annotations }, spec: { unschedulable: true } });
  });
}

/** Gives the cordon back to the owner that it had before `takeOut`. */
export function takeBack(servers: Servers, node: string, run: string): Promise<StepResult> {
  return withNodeState(servers, node, ({ takenOut }) => {
    const annotations = { [TAKEN_OUT]: null, ...(takenOut?.keepsCordon === false && { [CORDON]: run }) };
    return patchNode(servers, node, { metadata: { annotations } }, TAKEOVER_MANAGER);
  });
}

async function withNodeState(
  servers: Servers,
  node: string,
  change: (state: NodeState) => Promise<StepResult>,
): Promise<StepResult> {
  const observed = await runQuery(servers, nodeQuery(node));
  if (observed.kind === 'unknown') return failed(observed.why);
  const [state] = observed.value;
  return state === undefined ? failed(`The Node ${node} has been deleted.`) : change(state);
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
