import type { Host } from '../fleet/fleet.js';
import type { ServerObservation } from '../plan/observation.js';
import type { StepResult } from '../plan/step-result.js';
import type { Kubectl } from './kubectl.js';
import { type AcquireResult, acquireLock } from './lock.js';
import { observeServer } from './observe.js';
import type { ClusterOptions, ClusterStep } from './options.js';
import { record } from './record.js';
import { Servers } from './servers.js';
import { type SnapshotResult, saveSnapshot } from './snapshot.js';
import { executeStep } from './steps.js';
import { list } from './table.js';

export type { AcquireResult, ClusterLock } from './lock.js';

/** One cluster's API, accessed with kubectl on its servers. Remote failures are returned, never thrown. */
export interface ClusterApi {
  /** Reads the cluster identity, etcd members, readiness, Nodes and last-applied record in one remote command. */
  observe(server: Host): Promise<ServerObservation>;
  /**
   * Executes a step on the first reachable server in `through`. `node` is the node name of the step's host, or null if
   * it is unknown. `voters` are the hosts with a voting etcd member.
   */
  executeStep(
    through: readonly Host[],
    step: ClusterStep,
    node: string | null,
    voters: readonly Host[],
  ): Promise<StepResult>;
  /** Saves an etcd snapshot on this server, and on no other. */
  snapshot(server: Host, node: string): Promise<SnapshotResult>;
  /** Writes the last-applied record, or deletes it if the cluster is no longer managed. */
  record(through: readonly Host[], isManaged: boolean): Promise<StepResult>;
  /** Acquires the cluster lock, waiting while another run holds it. `through` is called for every request. */
  acquire(through: () => readonly Host[]): Promise<AcquireResult>;
  /** The node that runs this runner's pod, or null if no such pod is found. */
  ownNode(through: readonly Host[]): Promise<string | null>;
  /** The fitness JSON that the exadev.github_runner collection publishes, or null if there is none. */
  publishedFitness(through: readonly Host[]): Promise<string | null>;
}

/** No server is contacted until a method is called. */
export function createClusterApi(kubectlOf: (host: Host) => Kubectl, options: ClusterOptions): ClusterApi {
  return {
    observe: (server) => observeServer(kubectlOf(server)),
    snapshot: (server, node) => saveSnapshot(kubectlOf(server), node, options.stepSeconds),
    executeStep: (through, step, node, voters) =>
      executeStep({ through: through.map(kubectlOf), step, node, voters: voters.map(kubectlOf) }, options),
    record: (through, isManaged) => record(new Servers(() => through.map(kubectlOf)), isManaged, options),
    acquire: (through) => acquireLock(new Servers(() => through().map(kubectlOf)), options),
    async ownNode(through) {
      const servers = new Servers(() => through.map(kubectlOf));
      for (const name of options.runner.filter((each) => /^[a-z0-9][-a-z0-9.]*$/.test(each))) {
        const pod = ['pods', '--all-namespaces', `--field-selector=metadata.name=${name}`];
        const pods = await list(servers, pod, ['.spec.nodeName']);
        const node = pods.kind === 'known' ? pods.value[0]?.get('.spec.nodeName') : undefined;
        if (node !== undefined) return node;
      }
      return null;
    },
    async publishedFitness(through) {
      const status = ['configmap', 'fleet-role-status', '--namespace=github-runner-platform', '--ignore-not-found'];
      const call = { args: ['get', ...status, '--output=jsonpath={.data.status\\.json}'] };
      const [result] = await new Servers(() => through.map(kubectlOf)).run([call]);
      return result?.kind === 'answered' && result.text.trim() !== '' ? result.text : null;
    },
  };
}
