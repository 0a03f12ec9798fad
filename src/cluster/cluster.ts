import type { Host } from '../fleet/fleet.js';
import type { ServerObservation } from '../plan/observation.js';
import type { Kubectl } from './kubectl.js';
import { type Acquired, acquireLock } from './lock.js';
import { observeServer } from './observe.js';
import type { ClusterOptions, ClusterStep } from './options.js';
import { record } from './record.js';
import { Servers } from './servers.js';
import { type SnapshotResult, saveSnapshot } from './snapshot.js';
import { executeStep } from './steps.js';
import { list } from './table.js';

export type { Acquired, ClusterLock } from './lock.js';

/** What a run can do through the API of one cluster, by kubectl on its server hosts. Never throws for their faults. */
export interface ClusterApi {
  /** What one server says: identity, members, readiness, Nodes and record, by one remote command. */
  observe(server: Host): Promise<ServerObservation>;
  /**
   * Does one step through the first of `through` that can be connected to. `node` is the node name of its host, null while
   * nobody knows it; `voters` are the hosts whose members vote. Null when it is done, else why not and the way out.
   */
  executeStep(
    through: readonly Host[],
    step: ClusterStep,
    node: string | null,
    voters: readonly Host[],
  ): Promise<string | null>;
  /** Saves an etcd snapshot on this server, and on no other. */
  snapshot(server: Host, node: string): Promise<SnapshotResult>;
  /** Writes down that this apply is complete, or, without `isSteered`, forgets the last one. Null when it is done, else why not. */
  record(through: readonly Host[], isManaged: boolean): Promise<string | null>;
  /** Takes the lock of the cluster; waits while another run holds it. `through` is asked again each time. */
  acquire(through: () => readonly Host[]): Promise<Acquired>;
  /** The node that this run's own pod sits on; null when it is on none. */
  ownNode(through: readonly Host[]): Promise<string | null>;
  /** What the collection exadev.github_runner publishes of its nodes' fitness, as text; null where nothing does. */
  publishedFitness(through: readonly Host[]): Promise<string | null>;
}

/** The API of one cluster. `kubectlOf` gives kubectl on a server host; nothing is contacted before the first call. */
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
      const question = { args: ['get', ...status, '--output=jsonpath={.data.status\\.json}'] };
      const [answer] = await new Servers(() => through.map(kubectlOf)).run([question]);
      return answer?.kind === 'answered' && answer.text.trim() !== '' ? answer.text : null;
    },
  };
}
