import type { Action } from '../operations/step.js';
import type { PlannedStep } from '../plan/plan.js';
import { count } from '../text/sentences.js';

// A terminal shows a few phases instead of every step. Each phase ends with one of these steps.

const members = ({ voters }: PlannedStep): string =>
  voters === null ? '' : `: ${count(voters.after.length, 'member')}`;

const PHASE_ENDS: { readonly [A in Action]?: (step: PlannedStep & { readonly action: A }) => string | null } = {
  snapshot: ({ host }) => `Saved an etcd snapshot on ${host}`,
  drain: ({ host, keepsPods }) => `${keepsPods ? 'Cordoned' : 'Drained'} ${host}`,
  'confirm-removed': (step) => `${step.host} left etcd${members(step)}`,
  'stop-service': ({ host, role, isIdle }) => (isIdle ? null : `Stopped the k3s ${role} on ${host}`),
  // The run may be refused once the API is back, so no later phase is certain to mention this start.
  'start-service': ({ host, restoresApi }) => (restoresApi ? `Started the k3s server on ${host}` : null),
  'back-up-datastore': ({ host }) => `Copied the datastore on ${host}`,
  'reset-cluster': ({ host }) => `Reset etcd on ${host}`,
  'undo-reset': ({ host }) => `Undid any reset on ${host}`,
  'run-command': ({ host }) => `Ran the command for ${host}`,
  'await-deadline': () => "Waited for the interrupted step's time limit",
  'await-voter': (step) =>
    `${step.host} ${step.voters?.before.includes(step.host) ? 'votes in' : 'joined'} etcd${members(step)}`,
  'await-ready': ({ host, role }) => `The k3s ${role} on ${host} is ready`,
  settle: () => 'The servers stayed healthy',
  'await-workloads': ({ host, staysCordoned, takenOut }) =>
    takenOut === 'this'
      ? `Waited for the pods that left ${host}`
      : `${host} is ${staysCordoned ? 'ready, and stays cordoned' : 'back in service'}`,
  'delete-node': ({ host }) => `Removed ${host} from the cluster`,
};

/** What has been achieved once this step is done; null if its phase goes on. */
export function phaseEndedBy(step: PlannedStep): string | null {
  return (PHASE_ENDS[step.action] as ((step: PlannedStep) => string | null) | undefined)?.(step) ?? null;
}

/** Such as `48s`, `1m12s` or `60m`. */
export function formatDuration(seconds: number): string {
  const [minutes, rest] = [Math.floor(Math.round(seconds) / 60), Math.round(seconds) % 60];
  return minutes === 0 ? `${rest}s` : `${minutes}m${rest === 0 ? '' : `${String(rest).padStart(2, '0')}s`}`;
}
