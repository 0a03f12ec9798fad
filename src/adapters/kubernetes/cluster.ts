import type { Host } from '#core/fleet/fleet.js';
import { takesPartInController } from '#core/fleet/tools/collection-override.js';
import type { MaintenanceRecord } from '#core/operations/restart-record.js';
import type { Turn } from '#core/operations/step.js';
import { OK, type StepResult } from '#core/operations/step-result.js';
import type { ServerObservation } from '#core/state/observed/cluster.js';
import type { Known } from '#core/state/observed/known.js';
import type { PendingWork } from '#core/state/observed/last-applied-record.js';
import type { ClusterEvidence } from '#core/state/observed/preflight-evidence.js';
import type { Damage } from '#core/state/pods/comparison.js';
import { WorkloadWatch } from '#core/state/pods/workload-watch.js';
import type { Workloads } from '#core/state/pods/workloads.js';
import { verifyCertificateName } from './certificate.js';
import { type SnapshotResult, saveSnapshot } from './etcd/snapshot.js';
import { executeStep } from './execute-step.js';
import { Servers } from './kubectl/failover.js';
import type { Kubectl } from './kubectl/kubectl.js';
import { record, recordMaintenance, recordPending, type UpgradeHistory } from './last-applied-record.js';
import {
  type AcquireResult,
  acquireLock,
  type ClusterLock,
  type LockState,
  readLockState,
} from './lock/cluster-lock.js';
import { guardWrites } from './lock/guarded-kubectl.js';
import { reachKubelet } from './nodes/readiness.js';
import { Watches } from './nodes/restart-watch.js';
import { observeServer, type Topic } from './observe.js';
import type { ClusterOptions, ClusterStep } from './options.js';
import { awaitBaseline } from './pods/await-workloads.js';
import { storeUpgradeBaseline } from './pods/baseline.js';
import { observeDamage } from './pods/compare-workloads.js';
import { recordBaseline } from './pods/record-baseline.js';
import { findOwnNodes, observeWorkloads } from './pods/workloads.js';
import { probeCluster } from './preflight.js';
import { markPlannedRestart, readRoleController } from './role-controller.js';

/** One cluster's API, accessed with kubectl on its servers. Remote failures are returned, never thrown. */
export interface ClusterApi {
  /** Reads the cluster identity, etcd members, readiness, Nodes and last-applied record, or only `topics`. */
  observe(server: Host, topics?: readonly Topic[]): Promise<ServerObservation>;
  /**
   * Executes a step on the first reachable server in `through`. `node` is the node name of the step's host, or null if
   * it is unknown. `voters` are the servers whose own API a wait step checks.
   */
  executeStep(
    through: readonly Host[],
    step: ClusterStep,
    node: string | null,
    voters: readonly Host[],
  ): Promise<StepResult>;
  /** Begins to gather the evidence for the wait steps of `host`, whose k3s has just been restarted. */
  beginWatch(through: readonly Host[], host: string, node: string, voters: readonly Host[]): Promise<void>;
  /** Saves an etcd snapshot on this server, and on no other. Unless it `keepsAll`, it deletes our oldest ones there. */
  snapshot(server: Host, node: string, keepsAll?: boolean): Promise<SnapshotResult>;
  /** Writes the last-applied record, or deletes it if the cluster is no longer managed. */
  record(through: readonly Host[], isManaged: boolean, pending?: PendingWork): Promise<StepResult>;
  /** Replaces the record's pending work, and keeps its commit. */
  recordPending(through: readonly Host[], pending: PendingWork): Promise<StepResult>;
  /** Stores the progress of a restart or an upgrade. Null ends it. */
  recordMaintenance(
    through: readonly Host[],
    maintenance: MaintenanceRecord | null,
    history?: UpgradeHistory,
  ): Promise<StepResult>;
  /** Stores how ready the workloads are, for a restart of this node without a drain. A drain does that itself. */
  recordBaseline(through: readonly Host[], node: string, turn?: Turn): Promise<StepResult>;
  /** Waits, at the end of a run, until all workloads have reached their baseline. */
  awaitBaseline(through: readonly Host[], turn?: Turn): Promise<StepResult>;
  /** Deletes the baseline of an upgrade that has ended. */
  discardBaseline(through: readonly Host[]): Promise<StepResult>;
  /** Compares the workloads with the baseline of an unfinished upgrade, whose wait may have `stalled` at a node. */
  observeDamage(through: readonly Host[], stalled: string): Promise<Damage | null>;
  reachesKubelet(through: readonly Host[], node: string): Promise<boolean>;
  /** Aborted when another client takes or releases the lock. */
  readonly lockLoss: AbortSignal;
  /**
   * Acquires the cluster lock, waiting while another run holds it. `through` is called for every request. For `resetAt`,
   * see `LockOptions`.
   */
  acquire(through: () => readonly Host[], resetAt?: number): Promise<AcquireResult>;
  /** Reads the cluster lock without acquiring it. */
  lockState(through: readonly Host[]): Promise<Known<LockState>>;
  /** The nodes that run this job's runner pod and workflow pods. Empty if no such pod is found. */
  ownNodes(through: readonly Host[]): Promise<Known<readonly string[]>>;
  /** Reads the evidence for the workload checks. */
  observeWorkloads(through: readonly Host[]): Promise<Workloads>;
  /** Reads the evidence for the other preflight checks. The Nodes are not listed if their `addresses` are given. */
  probe(through: readonly Host[], addresses?: ReadonlyMap<string, string>): Promise<ClusterEvidence>;
  /** Whether this server's certificate is valid for a name or an IP address. */
  verifyCertificateName(server: Host, name: string): Promise<Known<boolean>>;
  /** The fitness JSON that the exadev.github_runner collection publishes, or null if there is none. */
  publishedFitness(through: readonly Host[]): Promise<string | null>;
}

/** No server is contacted until a method is called. In every method, `through` lists the servers that may be asked. */
export function createClusterApi(connect: (host: Host) => Kubectl, options: ClusterOptions): ClusterApi {
  const lockLoss = new AbortController();
  const watches = new Watches(options);
  let lock: ClusterLock | null = null;
  const kubectlOf = (host: Host): Kubectl => guardWrites(connect(host), async () => lock?.confirmAfterSleep() ?? OK);
  const stepOptions = { ...options, workloads: new WorkloadWatch() };
  const serversOf = (hosts: readonly Host[]): Servers => new Servers(() => hosts.map(kubectlOf));
  return {
    observe: (server, topics) => observeServer(kubectlOf(server), topics),
    snapshot: (server, node, keepsAll) => saveSnapshot(kubectlOf(server), node, options.stepTimeoutSeconds, keepsAll),
    async executeStep(through, step, node, voters) {
      const servers = { through: through.map(kubectlOf), voters: voters.map(kubectlOf) };
      const context = { ...servers, step, node, watch: watches.takeFor(step), lockLoss: lockLoss.signal };
      const result = await executeStep(context, stepOptions);
      if (step.marksRestart && node !== null) await markPlannedRestart(serversOf(through), node, options);
      return result;
    },
    beginWatch: (through, host, node, voters) => watches.begin(host, serversOf(through), node, voters.map(kubectlOf)),
    record: (through, isManaged, pending) => record(serversOf(through), isManaged, options, pending),
    recordPending: (through, pending) => recordPending(serversOf(through), pending, options),
    recordMaintenance: (through, maintenance, history) =>
      recordMaintenance(serversOf(through), maintenance, options, history),
    recordBaseline: (through, node, turn) => recordBaseline(serversOf(through), node, stepOptions, turn),
    awaitBaseline: (through, turn) => awaitBaseline(serversOf(through), stepOptions, turn),
    discardBaseline: (through) => storeUpgradeBaseline(serversOf(through), null),
    observeDamage: (through, stalled) => observeDamage(serversOf(through), stalled, options.clock()),
    reachesKubelet: async (through, node) => (await reachKubelet(serversOf(through), node)).ok,
    lockLoss: lockLoss.signal,
    async acquire(through, resetAt) {
      const acquired = await acquireLock(new Servers(() => through().map(connect)), {
        ...options,
        resetAt,
        onLost: (reason) => lockLoss.abort(reason),
      });
      if (acquired.kind === 'held') lock = acquired.lock;
      return acquired;
    },
    lockState: (through) => readLockState(serversOf(through), options.clock()),
    probe: (through, addresses) => probeCluster(serversOf(through), addresses),
    verifyCertificateName: (server, name) => verifyCertificateName(kubectlOf(server), name),
    ownNodes: (through) => findOwnNodes(serversOf(through), options.runner),
    async observeWorkloads(through) {
      const [workloads, roleController] = await Promise.all([
        observeWorkloads(serversOf(through), options.runnerSelector),
        through.some(takesPartInController) ? readRoleController(serversOf(through)) : null,
      ]);
      return roleController?.setsVoteOnly ? { ...workloads, voteOnlyStatus: roleController.status } : workloads;
    },
    publishedFitness: async (through) => (await readRoleController(serversOf(through)))?.status ?? null,
  };
}
