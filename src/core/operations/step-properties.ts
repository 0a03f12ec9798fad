// A table of what each kind of step does, and the tests that are derived from it. For example, `isDisruptive` selects
// every step that takes something out of service, so a new kind of step only needs its row to be covered.

import { type Action, type HostAction, type RunnerAction, type Step, stopsIdleService } from './step.js';

/** What a step does. Confirmation, review, preflight, the runner check and rollbacks are all derived from this. */
interface StepProperties<A extends Action = Action> {
  readonly runsOn: A extends HostAction['action'] ? 'host' : A extends RunnerAction['action'] ? 'runner' : 'cluster';
  /**
   * Its place in a change.
   * - `files`: keeps fleet-role's own files current, on any host and before any change.
   * - `cleanup`: repairs a host's configuration before any change, or completes it after the host has joined.
   * - `records`: saves or records something on behalf of the whole cluster.
   * - `drain`: empties the node, which an uncordon undoes.
   * - `change`: anything else.
   *
   * The first three also exempt a step from fresh evidence (`reused-answers.ts`): it may run on the servers' earlier
   * health and on the lock's last renewal. So a step that could harm a working node belongs in `change`.
   */
  readonly phase: 'files' | 'cleanup' | 'records' | 'drain' | 'change';
  /** What it takes out of service: the node's `pods`, the k3s `service`, the etcd `member` or the `node` object. */
  readonly disrupts?: 'pods' | 'service' | 'member' | 'node';
  /**
   * Its part in a change of role or membership. It `prepares` a role, waits while a member `joins`, `removes` a member
   * or a Node, `confirms` a removal, `discards` a member's datastore or `resets` the member list.
   */
  readonly membership?: 'prepares' | 'joins' | 'removes' | 'confirms' | 'discards' | 'resets';
  /** What it does to the k3s service. */
  readonly service?: 'starts' | 'stops' | 'restarts' | 'awaits';
}

const STEP_PROPERTIES: { readonly [A in Action]: StepProperties<A> } = {
  'install-guards': { runsOn: 'host', phase: 'files' },
  'write-join-url': { runsOn: 'host', phase: 'files' },
  'write-tls-sans': { runsOn: 'host', phase: 'cleanup' },
  'protect-secrets': { runsOn: 'host', phase: 'files' },
  'clean-agent': { runsOn: 'host', phase: 'cleanup' },
  'write-role': { runsOn: 'host', phase: 'change' },
  'write-identity': { runsOn: 'host', phase: 'cleanup' },
  'prepare-service': { runsOn: 'host', phase: 'change', membership: 'prepares' },
  'start-service': { runsOn: 'host', phase: 'change', service: 'starts' },
  'stop-service': { runsOn: 'host', phase: 'change', disrupts: 'service', service: 'stops' },
  'restart-service': { runsOn: 'host', phase: 'change', disrupts: 'service', service: 'restarts' },
  'set-datastore-aside': { runsOn: 'host', phase: 'change', membership: 'discards' },
  'carry-volumes': { runsOn: 'host', phase: 'change' },
  'purge-keys': { runsOn: 'host', phase: 'change' },
  'remove-guards': { runsOn: 'host', phase: 'change' },
  'mark-recovery': { runsOn: 'host', phase: 'change' },
  'unmark-recovery': { runsOn: 'host', phase: 'records' },
  'record-recovery': { runsOn: 'host', phase: 'records' },
  'back-up-datastore': { runsOn: 'host', phase: 'change' },
  'reset-cluster': { runsOn: 'host', phase: 'change', membership: 'resets' },
  'undo-reset': { runsOn: 'host', phase: 'change' },
  snapshot: { runsOn: 'cluster', phase: 'records' },
  drain: { runsOn: 'cluster', phase: 'drain', disrupts: 'pods' },
  'record-node': { runsOn: 'cluster', phase: 'drain' },
  'take-out': { runsOn: 'cluster', phase: 'change', disrupts: 'pods' },
  'take-back': { runsOn: 'cluster', phase: 'change' },
  uncordon: { runsOn: 'cluster', phase: 'change' },
  'await-workloads': { runsOn: 'cluster', phase: 'change' },
  'remove-member': { runsOn: 'cluster', phase: 'change', disrupts: 'member', membership: 'removes' },
  'confirm-removed': { runsOn: 'cluster', phase: 'change', membership: 'confirms' },
  'cancel-removal': { runsOn: 'cluster', phase: 'change' },
  'delete-node': { runsOn: 'cluster', phase: 'change', disrupts: 'node', membership: 'removes' },
  'await-voter': { runsOn: 'cluster', phase: 'change', membership: 'joins', service: 'awaits' },
  'await-ready': { runsOn: 'cluster', phase: 'change', service: 'awaits' },
  settle: { runsOn: 'cluster', phase: 'change' },
  'sync-labels': { runsOn: 'cluster', phase: 'change' },
  'sync-taints': { runsOn: 'cluster', phase: 'change' },
  'reset-node-password': { runsOn: 'cluster', phase: 'change' },
  'clean-node': { runsOn: 'cluster', phase: 'change' },
  'run-command': { runsOn: 'runner', phase: 'change', disrupts: 'service', service: 'restarts' },
  'await-deadline': { runsOn: 'runner', phase: 'change' },
  'record-maintenance': { runsOn: 'runner', phase: 'records' },
  'end-maintenance': { runsOn: 'runner', phase: 'records' },
};

function where<K extends keyof StepProperties>(key: K, ...values: readonly StepProperties[K][]): StepTest {
  return ({ action }) => values.includes((STEP_PROPERTIES[action] as StepProperties)[key]);
}

export type StepTest = (step: Pick<Step, 'action'>) => boolean;

export function isHostStep(step: Step): step is Step & HostAction {
  return STEP_PROPERTIES[step.action].runsOn === 'host';
}

export function isRunnerStep(step: Step): step is Step & RunnerAction {
  return STEP_PROPERTIES[step.action].runsOn === 'runner';
}

/**
 * These steps keep files and records, and change nothing that runs. Most come before a change, so a repair depends on
 * them. `end-maintenance` and `unmark-recovery` end a run.
 */
export const isPrerequisite: StepTest = where('phase', 'files', 'cleanup', 'records');
/** A host can need these steps after its own change is complete. */
export const isRoutine: StepTest = where('phase', 'files', 'records');
/** A host that has taken only these steps has nothing to roll back, even if one of them has failed. */
export const isPreparatory: StepTest = where('phase', 'files', 'cleanup', 'drain');

export const isDisruptive: StepTest = where('disrupts', 'pods', 'service', 'member', 'node');
/**
 * The step affects the node's pods, so the preflight checks cover them. The removal of a member does not count, because
 * a stop follows it unless the host is lost.
 */
export const displacesPods: StepTest = where('disrupts', 'pods', 'service', 'node');
/** k3s stops working on the host. After its member's removal, it exits or runs on without a datastore. */
export const endsK3s: StepTest = where('disrupts', 'service', 'member');

/** The step would end a job on the host, such as the one that runs fleet-role. */
export function interruptsJobs(step: Step): boolean {
  return where('disrupts', 'pods', 'service', 'member')(step) && !stopsIdleService(step);
}

/** The step is part of a role change. An operator who has confirmed only a restart has not confirmed it. */
export const changesRole: StepTest = where('membership', 'prepares', 'removes', 'discards');
/** A pull request's plan with one of these steps counts as the review of that host's role. */
export const showsRoleChange: StepTest = where('membership', 'prepares', 'joins', 'removes');
export const joinsOrLeaves: StepTest = where('membership', 'joins', 'removes');
/** The etcd member list changes, or is seen to have changed. */
export const changesMemberList: StepTest = (step) =>
  where('membership', 'joins', 'confirms', 'resets')(step) || where('disrupts', 'member')(step);

export const startsService: StepTest = where('service', 'starts', 'restarts');
export const stopsService: StepTest = where('service', 'stops', 'restarts');
export const restartsService: StepTest = where('service', 'restarts');
export const startsOrStopsService: StepTest = where('service', 'starts', 'stops');
/** If the step fails, the service's log may say why. */
export const expectsRunningService: StepTest = where('service', 'starts', 'restarts', 'awaits');

/** The keys of all members of a union. A plain `keyof` gives only those that they share. */
type FieldOf<T> = T extends unknown ? keyof T : never;

/** The fields that a plan shows. The others, such as a member's name, may be predicted at first and observed later. */
const SHOWN_FIELDS: readonly FieldOf<Step>[] = [
  'host',
  'action',
  'role',
  'url',
  'like',
  'paths',
  'version',
  'snapshot',
  'waits',
  'pods',
  'onlyCordons',
  'stopsPods',
  'isIdle',
  'ifUnready',
  'of',
  'add',
  'remove',
];

/** An operator who has confirmed a step has confirmed every step with the same key. */
export function confirmationKey(step: Step): string {
  const fields: Readonly<Partial<Record<FieldOf<Step>, unknown>>> = step;
  return JSON.stringify(SHOWN_FIELDS.map((field) => fields[field] ?? null));
}

/** The time that `restart-service` may take on a host, including the stop of k3s and any copy of its datastore. */
export function restartSeconds({ backsUp }: { readonly backsUp?: true }): number {
  return backsUp ? 900 : 180;
}

/** Selects steps by their action or by a property. */
export type StepSelector = Action | StepTest;

export function matchesAny(step: Step, selectors: readonly StepSelector[]): boolean {
  return selectors.some((each) => (typeof each === 'string' ? each === step.action : each(step)));
}

/** The hosts that have a selected step. Stopping an idle service does not count, because it interrupts nothing. */
export function listHostsOfSelectedSteps(
  steps: readonly Step[],
  selectors: readonly StepSelector[],
): readonly string[] {
  const selected = steps.filter((step) => matchesAny(step, selectors) && !stopsIdleService(step));
  return [...new Set(selected.map(({ host }) => host))];
}
