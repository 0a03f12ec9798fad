// The entry point for everything that fleet-role does on a host. It keeps one connection per host, detects whether k3s
// runs under systemd or Docker Compose, and passes each operation to that runtime (systemd/ or compose/).

import { type Host, ROLES, type Role } from '../fleet/fleet.js';
import type { StepResult } from '../operations/step-result.js';
import type { HostObservation, ReachedHost, ServiceObservation } from '../state/observed/host.js';
import { type Known, valueOr } from '../state/observed/known.js';
import type { UrlProbe } from '../state/observed/observation.js';
import type { HostEvidence, StartEvidence } from '../state/observed/preflight-evidence.js';
import type { DatastoreEvidence } from '../state/observed/status-evidence.js';
import type { LeftoverKeys } from '../state/purge-keys.js';
import type { SourceEvidence } from '../state/recovery/request.js';
import type { ConfigProblem } from '../state/role-change/config-problem.js';
import type { LeftoverVolumes, StorageEvidence, StorageRequest } from '../state/volumes.js';
import { composeWithEntrypoint } from './compose/entrypoint.js';
import { compose } from './compose/runtime.js';
import { Inspections } from './inspections.js';
import { readEtcdStatus } from './probes/etcd-status.js';
import { reachUrl } from './probes/join-urls.js';
import { readLog } from './probes/logs.js';
import { readMetrics } from './probes/metrics.js';
import { isOwnMachine } from './probes/own-machine.js';
import { type ProbeRequest, probeHost } from './probes/preflight.js';
import { listSnapshotFiles } from './probes/snapshot-files.js';
import { type DatastoreQuery, readAuthority } from './recovery/datastore.js';
import type { ConnectedHost, HostStep, PrepareStep, Runtime, StartRequest } from './runtime.js';
import type { Connection, Connector } from './ssh/connection.js';
import { systemd } from './systemd/runtime.js';
import { openReleases, type Releases } from './upgrade/releases.js';

/** Operations on hosts. Connections open on first use. Remote failures are returned, never thrown. */
export interface Hosts {
  observe(host: Host): Promise<HostObservation>;
  /**
   * `observed` is the state that the step was planned from: a service that was started since then is left alone.
   * `template` is the peer from which the host derives its configuration.
   */
  executeStep(host: Host, step: HostStep, observed: ReachedHost, template: Host | null): Promise<StepResult>;
  /** What would go wrong in this step. Writes nothing. */
  checkConfig(host: Host, step: PrepareStep, template: Host | null): Promise<Known<readonly ConfigProblem[]>>;
  /** The image or binary, and the token, that a service will start with. */
  inspectStart(
    host: Host,
    request: Omit<StartRequest, 'releases'>,
    template: Host | null,
  ): Promise<Known<StartEvidence>>;
  /** Measures a host for the preflight checks. Writes nothing. */
  probe(host: Host, request: ProbeRequest): Promise<Known<HostEvidence>>;
  /** Reads the etcd state and the snapshots of an observed server, without the API. Writes nothing. */
  probeDatastore(host: Host): Promise<DatastoreEvidence>;
  /** Connects to a join URL from a host that runs k3s in `role`. Absent for hosts that have no network. */
  reach?(host: Host, url: string, role: Role): Promise<UrlProbe>;
  connection(host: Host): Connection;
  /** How to run kubectl and k3s on a server, according to its last observation. */
  commands(host: Host): K3sCommands;
  /** Raw metrics for `fitness/`. `role` is the host's current role. `runDiskTest` allows a one-second write test. */
  metrics(host: Host, role: Role, runDiskTest: boolean): Promise<Known<string>>;
  /** The relevant recent log lines of a unit or container, with secrets masked. */
  log(host: Host, service: string): Promise<readonly string[]>;
  /** Checks the data that a recovery would start from. Writes nothing. */
  inspectDatastore(host: Host, query: DatastoreQuery): Promise<Known<SourceEvidence>>;
  /** Lists what a former server has left on an observed agent. Writes nothing. */
  listKeys(host: Host): Promise<Known<LeftoverKeys>>;
  /** What a new container does to the local-path volumes, the requested paths and the images. Writes nothing. */
  inspectStorage(host: Host, request: StorageRequest): Promise<Known<StorageEvidence>>;
  /** Lists the local-path volumes that the other role has kept, on a host that runs `role`. Writes nothing. */
  listLeftoverVolumes(host: Host, role: Role): Promise<Known<readonly LeftoverVolumes[]>>;
  /** The hash of the cluster CA that a running agent trusts; null if it cannot be read. */
  authority(host: Host): Promise<string | null>;
  close(): Promise<void>;
}

export interface K3sCommands {
  /** The first words of both commands if they run in a container. */
  readonly execPrefix?: readonly string[];
  readonly kubectl: readonly string[];
  readonly k3s: readonly string[];
  readonly dataDir: string;
}

export interface HostsOptions {
  /** For `install-guards: always`: a Compose service whose entrypoint has no guards gets fleet-role's entrypoint. */
  readonly replaceEntrypoint?: boolean;
  /** The run changes nothing, so its checks may reuse what it has observed. See `Inspections`. */
  readonly isStatus?: boolean;
  /** Where an upgrade gets its binaries. The default is GitHub. */
  readonly releases?: Releases;
  /** Each observation says whether fleet-role itself runs on the host. */
  readonly findsOwnMachine?: boolean;
}

type Contact = Required<Omit<ConnectedHost, 'host'>>;

/** Keeps one connection per host. Closing the result also closes `connector`. */
export function createHosts(
  connector: Connector,
  {
    replaceEntrypoint = false,
    isStatus = false,
    releases = openReleases(),
    findsOwnMachine = false,
  }: HostsOptions = {},
): Hosts {
  const runtimes = {
    compose: replaceEntrypoint ? composeWithEntrypoint : compose,
    native: systemd,
  };
  const contacts = new Map<string, Contact>();
  // The inventory is read several times, so different Host objects can describe the same machine.
  const keyOf = (host: Host): string => JSON.stringify([host.name, host.connection]);
  const contactOf = (host: Host): Contact => {
    const contact = contacts.get(keyOf(host)) ?? {
      connection: connector.connect(host.name, host.connection),
      inspections: new Inspections({ isStatus }),
    };
    contacts.set(keyOf(host), contact);
    return contact;
  };
  const connection = (host: Host): Connection => contactOf(host).connection;
  // The runtime and the data directory are detected, because the inventory may omit them.
  const detected = new Map<string, { readonly runtime: Host['runtime']; readonly observed: HostObservation }>();
  const withDetected = (host: Host): Host => {
    const { runtime, observed } = detected.get(keyOf(host)) ?? { runtime: host.runtime, observed: null };
    return { ...host, runtime, dataDir: observed?.kind === 'reached' ? observed.dataDir : host.dataDir };
  };
  const runtimeOf = (host: Host): Runtime => runtimes[withDetected(host).runtime];
  const serviceOf = (host: Host, role: Role): ServiceObservation | undefined => {
    const observed = detected.get(keyOf(host))?.observed;
    return observed?.kind === 'reached' ? valueOr(observed.services, null)?.[role] : undefined;
  };
  const execPrefixOf = (host: Host, role: Role): readonly string[] =>
    runtimeOf(host).execPrefix(host, serviceOf(host, role)?.name ?? '');
  const peerOf = (host: Host): ConnectedHost => ({ host: withDetected(host), ...contactOf(host) });
  const ownMachines = new Map<string, Known<boolean>>();
  const locate = async (host: Host): Promise<Pick<ReachedHost, 'isOwnMachine'>> => {
    if (!findsOwnMachine) return {};
    const answer = ownMachines.get(keyOf(host)) ?? (await isOwnMachine(connection(host)));
    if (answer.kind === 'known') ownMachines.set(keyOf(host), answer);
    return { isOwnMachine: answer };
  };
  return {
    connection,
    async observe(host) {
      const { connectionProblem } = host;
      // The inventory's connection settings are unusable, or could reach the wrong machine.
      if (connectionProblem !== null) return { kind: 'unreachable', message: connectionProblem.message };
      const { inspections } = contactOf(host);
      const sent = Date.now();
      let { runtime } = withDetected(host);
      let observed = await runtimes[runtime].observe(connection(host), withDetected(host), inspections);
      // A host without a k3s unit may run k3s in Docker, although the inventory does not say so.
      if (runtime === 'native' && runsK3s(observed) === false) {
        const other = await runtimes.compose.observe(connection(host), host, inspections);
        // A project with fleet-role's files has had a node, even if Docker shows none now.
        const wasAdopted = other.kind === 'reached' && other.managedFiles !== 'none';
        if (runsK3s(other) === true || wasAdopted) [runtime, observed] = ['compose', other];
      }
      if (runsK3s(observed) !== null) detected.set(keyOf(host), { runtime, observed });
      if (observed.kind !== 'reached') return observed;
      const { time } = observed;
      if (time === undefined) return { ...observed, ...(await locate(host)) };
      // The host read its clock at some moment since `sent`, and rounded it down to a second.
      const clockOffset = { min: time - Date.now(), max: time + 1000 - sent };
      return { ...observed, clockOffset, ...(await locate(host)) };
    },
    executeStep(host, step, observed, template) {
      return runtimeOf(host).executeStep(
        connection(host),
        withDetected(host),
        step,
        observed,
        template && peerOf(template),
        contactOf(host).inspections,
      );
    },
    checkConfig: (host, step, template) =>
      runtimeOf(host).checkConfig(peerOf(host), step, template && peerOf(template)),
    inspectStart: (host, request, template) =>
      runtimeOf(host).inspectStart(peerOf(host), { ...request, releases }, template && peerOf(template)),
    probe(host, request) {
      // The probe runs in the role whose service is most likely to be up.
      const [role = 'server'] = ['running', 'held', 'starting', 'stopped'].flatMap((state) =>
        ROLES.filter((each) => serviceOf(host, each)?.state === state),
      );
      const { dataDir } = withDetected(host);
      const program = serviceOf(host, role)?.program ?? 'k3s';
      return probeHost(
        { connection: connection(host), execPrefix: execPrefixOf(host, role), program, dataDir },
        request,
      );
    },
    async probeDatastore(host) {
      const { dataDir } = withDetected(host);
      const [etcd, { snapshots, missingSnapshotDir }] = await Promise.all([
        readEtcdStatus({ connection: connection(host), execPrefix: execPrefixOf(host, 'server'), dataDir }),
        listSnapshotFiles(connection(host), withDetected(host), serviceOf(host, 'server')),
      ]);
      return { ...etcd, snapshots, missingSnapshotDir };
    },
    reach: (host, url, role) => reachUrl({ connection: connection(host), execPrefix: execPrefixOf(host, role) }, url),
    commands(host) {
      const { runtime, dataDir } = withDetected(host);
      const prefix = execPrefixOf(host, 'server');
      const k3s = [...prefix, serviceOf(host, 'server')?.program ?? 'k3s'];
      // `k3s kubectl` fails in the rancher/k3s image (k3s issue 8696). On a host, a plain `kubectl` may not be k3s's.
      return { execPrefix: prefix, kubectl: [...(runtime === 'compose' ? prefix : k3s), 'kubectl'], k3s, dataDir };
    },
    metrics: (host, role, runDiskTest) =>
      readMetrics(connection(host), withDetected(host), execPrefixOf(host, role), runDiskTest),
    log: (host, service) => readLog(connection(host), withDetected(host), service),
    inspectDatastore: (host, query) => runtimeOf(host).inspectDatastore(connection(host), withDetected(host), query),
    listKeys: (host) => runtimeOf(host).listKeys(peerOf(host)),
    inspectStorage: (host, request) => runtimeOf(host).inspectStorage(peerOf(host), request),
    listLeftoverVolumes: (host, role) => runtimeOf(host).listLeftoverVolumes(peerOf(host), role),
    authority: (host) => readAuthority(connection(host), execPrefixOf(host, 'agent'), withDetected(host).dataDir),
    close: () => connector.close(),
  };
}

/** Whether the host has a k3s service, or null if that is unknown. */
function runsK3s(observed: HostObservation): boolean | null {
  if (observed.kind !== 'reached' || observed.services.kind === 'unknown') return null;
  const { server, agent } = observed.services.value;
  return server.state !== 'absent' || agent.state !== 'absent';
}
