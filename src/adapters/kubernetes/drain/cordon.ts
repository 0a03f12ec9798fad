// Sets and lifts cordons, and tells fleet-role's own cordon from that of another client.
//
// fleet-role lifts only a cordon that it has set, which it marks with the annotation `CORDON`. That annotation can
// outlive its cordon. For example, a run is killed during a drain, an operator runs `kubectl uncordon`, and later
// cordons the node again for a repair. The Node's `managedFields` then show that the cordon is not fleet-role's.

import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { TakenOut } from '#core/state/observed/cluster.js';
import { formatTaint } from '#core/state/role-change/taints.js';
import type { Servers } from '../kubectl/failover.js';
import { json, type Query, query, runQuery } from '../kubectl/query.js';
import { annotationField, selectNode } from '../kubectl/table.js';
import { CLEAR_RESTART_ANNOTATIONS, CORDON, parseTakenOut, TAKEN_OUT } from '../nodes/annotations.js';
import { FIELD_MANAGER, patchNode } from '../nodes/patch-node.js';
import { parseTaints, TAINTS } from '../nodes/taints.js';
import { DNS_PODS, endHandover } from '../pods/dns.js';
import { READY_FIELD } from '../pods/workloads.js';

/** The field manager of an annotation that fleet-role writes without setting the cordon. See `adoptCordon`. */
const TAKEOVER_MANAGER = `${FIELD_MANAGER}-takeover`;

/** What a drain and an uncordon need to know of a Node. */
export interface NodeState {
  readonly ready: boolean;
  /** `foreign`: another client has cordoned the node, or `takeOut` has. */
  readonly cordon: 'none' | 'ours' | 'foreign';
  /** The Node has the annotation `CORDON`, which may be stale. */
  readonly isAnnotated: boolean;
  readonly taints: readonly string[];
  /** Set while the node is both cordoned and marked as taken out. */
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
  ready: READY_FIELD,
  unschedulable: '.spec.unschedulable',
  run: annotationField(CORDON),
  takenOut: annotationField(TAKEN_OUT),
  managers: '.metadata.managedFields',
  taints: TAINTS,
};

/** The result is empty if the Node does not exist. */
export function nodeQuery(node: string): Query<NodeState> {
  return query(selectNode(node), FIELDS, (cells): NodeState => {
    const isAnnotated = cells.run !== '';
    const managers = json<readonly ManagedFields[]>(cells.managers, []);
    const isCordoned = cells.unschedulable === 'true';
    const owner = isAnnotated && !isAnnotationStale(managers, CORDON) ? 'ours' : 'foreign';
    const mark = isCordoned ? parseTakenOut(cells.takenOut) : undefined;
    return {
      ready: cells.ready === 'True',
      cordon: isCordoned ? owner : 'none',
      isAnnotated,
      // A stale mark means that another client has cordoned the node since, so that cordon must stay.
      takenOut: mark && { ...mark, keepsCordon: mark.keepsCordon || isAnnotationStale(managers, TAKEN_OUT) },
      taints: (parseTaints(cells.taints) ?? []).map(formatTaint),
    };
  });
}

/** `kubectl uncordon` leaves the annotation behind, but ends fleet-role's ownership of `spec.unschedulable`. */
function isAnnotationStale(managers: readonly ManagedFields[], annotation: string): boolean {
  const owned = managers.find(({ manager }) => manager === FIELD_MANAGER)?.fieldsV1;
  const ownsAnnotation = owned?.['f:metadata']?.['f:annotations']?.[`f:${annotation}`] !== undefined;
  const ownsCordon = Boolean(owned?.['f:spec']?.['f:unschedulable']);
  return ownsAnnotation && !ownsCordon;
}

/** Sets the cordon and its annotation atomically, because fleet-role never removes a cordon without the annotation. */
export function cordon(servers: Servers, node: string, run: string): Promise<StepResult> {
  // `kubectl uncordon` leaves a taken-out annotation behind. It would count again under this cordon, so it is removed.
  const annotations = { [CORDON]: run, [TAKEN_OUT]: null };
  return patchNode(servers, node, { metadata: { annotations }, spec: { unschedulable: true } });
}

/**
 * Makes another client's cordon fleet-role's. A patch that changes no value does not become the owner of
 * `spec.unschedulable`, so the annotation would look stale at once. It therefore gets a field manager of its own, which
 * `isAnnotationStale` ignores.
 */
export function adoptCordon(servers: Servers, node: string, run: string): Promise<StepResult> {
  return patchNode(servers, node, { metadata: { annotations: { [CORDON]: run } } }, TAKEOVER_MANAGER);
}

/**
 * Cordons the node and marks it as taken out. The mark replaces the annotation `CORDON`, which stands for a cordon
 * that a later run lifts.
 */
export function takeOut(servers: Servers, node: string, now: number): Promise<StepResult> {
  return withNodeState(servers, node, ({ cordon, takenOut }) => {
    const mark = takenOut ?? { since: new Date(now).toISOString(), keepsCordon: cordon === 'foreign' };
    const annotations = { [TAKEN_OUT]: JSON.stringify(mark), [CORDON]: null };
    return patchNode(servers, node, { metadata: { annotations }, spec: { unschedulable: true } });
  });
}

/** Removes the mark of `takeOut`. The node stays cordoned, and that cordon has the same owner as before `takeOut`. */
export function takeBack(servers: Servers, node: string, run: string): Promise<StepResult> {
  return withNodeState(servers, node, ({ takenOut }) => {
    const annotations: Record<string, string | null> = { [TAKEN_OUT]: null };
    if (takenOut?.keepsCordon === false) annotations[CORDON] = run;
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

/**
 * Undoes what a drain leaves: a released DNS pod, fleet-role's annotations, and the cordon if fleet-role set it. With
 * `keepsBaseline`, the annotations of the restart stay for the wait for workloads that follows.
 */
export async function uncordon(servers: Servers, node: string, keepsBaseline: boolean): Promise<StepResult> {
  const request = nodeQuery(node);
  const [response, dnsPods] = await servers.run([request, DNS_PODS]);
  const observed = request.parse(response);
  if (observed.kind === 'unknown') return failed(observed.why);
  await endHandover(servers, DNS_PODS.parse(dnsPods));
  const [state] = observed.value;
  if (!state?.isAnnotated) return OK;
  const spec = state.cordon === 'ours' ? { unschedulable: null } : {};
  const annotations = keepsBaseline ? { [CORDON]: null } : { [CORDON]: null, ...CLEAR_RESTART_ANNOTATIONS };
  return patchNode(servers, node, { metadata: { annotations }, spec });
}
