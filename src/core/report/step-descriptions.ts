// The description and the typical duration of each step, for plans, prompts and the progress display.

import type { Action, Step } from '#core/operations/step.js';
import { formatList } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';

interface StepInfo<A extends Action> {
  readonly describe: (step: Step & { readonly action: A }) => string;
  /** The typical duration, excluding any wait for running jobs. */
  readonly seconds: number;
}

const STEPS: { readonly [A in Action]: StepInfo<A> } = {
  'install-guards': { describe: ({ host }) => `Install the start-up guards on ${host}`, seconds: 2 },
  'write-role': {
    describe: ({ host, role }) =>
      role === 'server' || role === 'agent'
        ? `Set the role file on ${host} to ${role}`
        : `Fence ${host} so that k3s cannot start`,
    seconds: 1,
  },
  'write-join-url': {
    describe: ({ host, url }) =>
      url === '' ? `Clear the join URL on ${host}` : `Set the join URL on ${host} to ${url}`,
    seconds: 1,
  },
  'write-tls-sans': { describe: ({ host }) => `Update the TLS SANs on ${host}`, seconds: 1 },
  'write-identity': { describe: ({ host }) => `Record the cluster identity on ${host}`, seconds: 1 },
  'prepare-service': {
    describe: ({ host, role, like }) =>
      `Configure the k3s ${role} on ${host}${like === null ? '' : `, based on ${like}`}`,
    seconds: 5,
  },
  'purge-keys': { describe: ({ host }) => `Delete the former server's keys and data on ${host}`, seconds: 5 },
  'clean-agent': { describe: ({ host }) => `Remove the server configuration from the agent ${host}`, seconds: 2 },
  'protect-secrets': {
    describe: ({ host, paths }) => `Make ${paths.join(', ')} on ${host} readable only by the owner`,
    seconds: 1,
  },
  'start-service': { describe: ({ host, role }) => `Start the k3s ${role} on ${host}`, seconds: 15 },
  'stop-service': {
    describe: ({ host, role, stopsPods, isIdle, backsUp }) => {
      if (isIdle) return `Stop the idle ${role} container on ${host}`;
      if (backsUp) return `Stop the k3s ${role} on ${host} and back up its SQLite datastore`;
      return `Stop the k3s ${role}${stopsPods ? ' and its pods' : ''} on ${host}`;
    },
    seconds: 10,
  },
  'restart-service': {
    describe: ({ host, role, version, backsUp }) => {
      const restart = `Restart the k3s ${role} on ${host}${version ? ` with ${version}` : ''}`;
      return backsUp ? `${restart}, after a backup of its SQLite datastore` : restart;
    },
    seconds: 30,
  },
  'run-command': { describe: ({ host }) => `Run the command for ${host}`, seconds: 60 },
  'await-deadline': {
    describe: ({ deadline }) => `Wait for the interrupted step's time limit, ${new Date(deadline).toISOString()}`,
    seconds: 300,
  },
  'record-node': { describe: ({ host }) => `Record the version and address of ${host}`, seconds: 1 },
  'record-maintenance': {
    describe: ({ record: { mode, pending } }) => `Record that the ${mode} has ${count(pending.length, 'node')} to go`,
    seconds: 1,
  },
  'end-maintenance': { describe: () => 'Record the end of the maintenance', seconds: 1 },
  'set-datastore-aside': { describe: ({ host }) => `Move the datastore on ${host} to server/db.demoted`, seconds: 2 },
  'carry-volumes': {
    describe: ({ host, role }) => `Copy the local-path volumes on ${host} to the ${role}`,
    seconds: 5,
  },
  'remove-guards': { describe: ({ host }) => `Remove fleet-role's files from ${host}`, seconds: 2 },
  'mark-recovery': { describe: ({ host }) => `Mark the recovery as in progress on ${host}`, seconds: 1 },
  'unmark-recovery': { describe: ({ host }) => `Remove the recovery marker from ${host}`, seconds: 1 },
  'record-recovery': {
    describe: ({ host, record }) =>
      record === null ? `Remove the record of the recovery from ${host}` : `Record the recovery on ${host}`,
    seconds: 1,
  },
  'back-up-datastore': { describe: ({ host }) => `Copy the datastore on ${host}`, seconds: 10 },
  'reset-cluster': {
    describe: ({ host, snapshot }) =>
      snapshot === null ? `Reset etcd on ${host} to a single member` : `Restore etcd on ${host} from ${snapshot}`,
    seconds: 30,
  },
  'undo-reset': { describe: ({ host }) => `Put back the datastore that ${host} had before the reset`, seconds: 10 },
  drain: {
    describe: ({ host, waits, onlyCordons }) => {
      if (onlyCordons) return waits ? `Cordon ${host} and wait for its runner jobs` : `Cordon ${host}`;
      return waits ? `Cordon ${host}, wait for its runner jobs and drain it` : `Cordon and drain ${host}`;
    },
    seconds: 5,
  },
  'take-out': { describe: ({ host }) => `Mark ${host} as taken out`, seconds: 1 },
  'take-back': { describe: ({ host }) => `Remove the mark that keeps ${host} out`, seconds: 1 },
  uncordon: { describe: ({ host }) => `Uncordon ${host}`, seconds: 1 },
  'await-workloads': {
    describe: ({ host, ifUnready }) =>
      ifUnready === 'skips'
        ? `Stop waiting for the workloads of ${host}`
        : `Wait for the workloads of ${host} to be as ready as before`,
    seconds: 5,
  },
  snapshot: { describe: ({ host }) => `Save an etcd snapshot on ${host}`, seconds: 10 },
  settle: {
    describe: ({ host, seconds }) =>
      `Verify that all servers stay healthy for ${seconds} seconds after changing ${host}`,
    seconds: 10,
  },
  'remove-member': { describe: ({ host }) => `Remove ${host} from etcd`, seconds: 2 },
  'confirm-removed': { describe: ({ host }) => `Verify that ${host} is no longer an etcd member`, seconds: 45 },
  'cancel-removal': { describe: ({ host }) => `Cancel the removal of ${host} from etcd`, seconds: 2 },
  'await-voter': { describe: ({ host }) => `Wait for ${host} to become a voting etcd member`, seconds: 25 },
  'await-ready': { describe: ({ host, role }) => `Wait for the k3s ${role} on ${host} to be ready`, seconds: 20 },
  'clean-node': {
    describe: ({ host, of }) =>
      `Remove the ${of === 'server' ? 'control-plane labels and' : 'stale etcd removal'} annotations from ${host}`,
    seconds: 2,
  },
  'sync-labels': {
    describe: ({ host, add, remove }) =>
      add.length > 0
        ? `Label ${host} with ${formatList(add)}${formatReplaced(remove)}`
        : `Remove ${formatList(remove)} from the labels of ${host}`,
    seconds: 1,
  },
  'sync-taints': {
    describe: ({ host, add, remove }) =>
      add.length > 0
        ? `Taint ${host} with ${formatList(add)}${formatReplaced(remove)}`
        : `Remove ${formatList(remove)} from the taints of ${host}`,
    seconds: 1,
  },
  'reset-node-password': { describe: ({ host }) => `Reset the node password of ${host}`, seconds: 1 },
  'delete-node': { describe: ({ host }) => `Delete the Node object of ${host}`, seconds: 2 },
};

/** An imperative description without a full stop, such as `Start the k3s server on mini-4`. */
export function describeStep(step: Step): string {
  return (STEPS[step.action] as StepInfo<Action>).describe(step);
}

export function typicalSecondsOf({ action }: Step): number {
  return STEPS[action].seconds;
}

/** The end of the description of a step that adds some labels or taints, and may remove others. */
function formatReplaced(removed: readonly string[]): string {
  return removed.length === 0 ? '' : ` instead of ${formatList(removed)}`;
}
