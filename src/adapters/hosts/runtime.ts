import type { Host, Role } from '#core/fleet/fleet.js';
import type { HostAction, Step } from '#core/operations/step.js';
import type { StepResult } from '#core/operations/step-result.js';
import type { HostObservation, ReachedHost } from '#core/state/observed/host.js';
import type { Known } from '#core/state/observed/known.js';
import type { StartEvidence } from '#core/state/observed/preflight-evidence.js';
import type { LeftoverKeys } from '#core/state/purge-keys.js';
import type { SourceEvidence } from '#core/state/recovery/request.js';
import type { ConfigProblem } from '#core/state/role-change/config-problem.js';
import type { LeftoverVolumes, StorageEvidence, StorageRequest } from '#core/state/volumes.js';
import type { Inspections } from './inspections.js';
import type { DatastoreQuery } from './recovery/datastore.js';
import type { Connection } from './ssh/connection.js';
import type { Releases } from './upgrade/verified-releases.js';

export type HostStep = Step & HostAction;
export type PrepareStep = Extract<Step, { readonly action: 'prepare-service' }>;

export interface StartRequest {
  readonly step: Extract<Step, { readonly action: 'prepare-service' | 'restart-service' | 'run-command' }>;
  /** The k3s versions of the servers, or the target of an upgrade. */
  readonly versions: readonly string[];
  /** Allows building or pulling an image that is missing or stale, and staging a binary. */
  readonly builds: boolean;
  readonly releases: Releases;
  readonly progress: (text: string) => void;
}

/** A host and the means to work on it: either the host of a step, or the peer that serves as its template. */
export interface ConnectedHost {
  readonly host: Host;
  readonly connection: Connection;
  /** Without them, every operation inspects the host. */
  readonly inspections?: Inspections | undefined;
}

/** A way of running k3s: systemd or Docker Compose. Every method but `observe` may throw a HostError. */
export interface Runtime {
  /** Always inspects the host, and records the result in `inspections`. */
  observe(own: ConnectedHost): Promise<HostObservation>;
  executeStep(
    own: ConnectedHost,
    step: HostStep,
    observed: ReachedHost,
    template: ConnectedHost | null,
  ): Promise<StepResult>;
  /** Finds what would go wrong in a `prepare-service` step. Changes nothing, and works while the old role runs. */
  checkConfig(
    own: ConnectedHost,
    step: PrepareStep,
    template: ConnectedHost | null,
  ): Promise<Known<readonly ConfigProblem[]>>;
  /** Reads what the service will start with after the step. Works while the old role runs. */
  inspectStart(
    own: ConnectedHost,
    request: StartRequest,
    template: ConnectedHost | null,
  ): Promise<Known<StartEvidence>>;
  /** Checks the data that a recovery would start from. Changes nothing, and works while the server is stopped. */
  inspectDatastore(own: ConnectedHost, query: DatastoreQuery): Promise<Known<SourceEvidence>>;
  /** Lists what a former server has left on an agent. Changes nothing. */
  listKeys(own: ConnectedHost): Promise<Known<LeftoverKeys>>;
  /** What a new container does to the node's files. Changes nothing, and works while the old role runs. */
  inspectStorage(own: ConnectedHost, request: StorageRequest): Promise<Known<StorageEvidence>>;
  /** Lists the local-path volumes that the other role has kept, on a host that runs `role`. Changes nothing. */
  listLeftoverVolumes(own: ConnectedHost, role: Role): Promise<Known<readonly LeftoverVolumes[]>>;
  /** The arguments that run a command in the service's container. Empty if the service runs directly on the host. */
  execPrefix(host: Host, service: string): readonly string[];
}
