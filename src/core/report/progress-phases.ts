import type { Action } from '#core/operations/step.js';
import { leavesNodeOut } from '#core/operations/step.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import { formatList } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';

// A terminal shows a run's progress as a few phases instead of every step. For example, the steps that configure and
// start a new server are all part of the phase that ends with "n4 joined etcd: 4 members".

type DescribeEnd<A extends Action> = (step: PlannedStep & { readonly action: A }) => string | null;

/** The steps that can end a phase, with what has then been achieved. Null means that the phase goes on. */
const PHASE_ENDS: { readonly [A in Action]?: DescribeEnd<A> } = {
  snapshot: ({ host }) => `Saved an etcd snapshot on ${host}`,
  drain: ({ host, onlyCordons }) => `${onlyCordons ? 'Cordoned' : 'Drained'} ${host}`,
  'confirm-removed': (step) => `${step.host} left etcd${formatMemberCount(step)}`,
  'stop-service': ({ host, role, isIdle }) => (isIdle ? null : `Stopped the k3s ${role} on ${host}`),
  // The run may be refused once the API is back, so no later phase is certain to mention this start.
  'start-service': ({ host, restoresApi }) => (restoresApi ? `Started the k3s server on ${host}` : null),
  'back-up-datastore': ({ host }) => `Copied the datastore on ${host}`,
  'purge-keys': ({ host }) => `Deleted the former server's keys and data on ${host}`,
  'reset-cluster': ({ host }) => `Reset etcd on ${host}`,
  'undo-reset': ({ host }) => `Undid any reset on ${host}`,
  'run-command': ({ host }) => `Ran the command for ${host}`,
  'await-deadline': () => "Waited for the interrupted step's time limit",
  'await-voter': (step) => {
    const wasVoter = step.voters?.before.includes(step.host);
    return `${step.host} ${wasVoter ? 'votes in' : 'joined'} etcd${formatMemberCount(step)}`;
  },
  'await-ready': ({ host, role }) => `The k3s ${role} on ${host} is ready`,
  settle: () => 'The servers stayed healthy',
  'await-workloads': ({ host, nodeOutcome, gainedTaints }) => {
    if (leavesNodeOut({ nodeOutcome })) return `Waited for the pods that left ${host}`;
    if (gainedTaints !== undefined) return `${host} is ready, but is tainted with ${formatList(gainedTaints)}`;
    return `${host} is ${nodeOutcome === 'stays-cordoned' ? 'ready, and stays cordoned' : 'back in service'}`;
  },
  'delete-node': ({ host }) => `Removed ${host} from the cluster`,
};

/** What has been achieved once this step is done; null if its phase goes on. */
export function phaseEndedBy(step: PlannedStep): string | null {
  const describeEnd = PHASE_ENDS[step.action] as DescribeEnd<Action> | undefined;
  return describeEnd?.(step) ?? null;
}

function formatMemberCount({ voters }: PlannedStep): string {
  return voters === null ? '' : `: ${count(voters.after.length, 'member')}`;
}
