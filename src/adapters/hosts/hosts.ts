// The entry point for everything that fleet-role does on a host. It keeps one connection per host, and detects whether
// k3s runs under systemd or Docker Compose. Steps, and the checks that differ between the two, go to that runtime
// (systemd/ or compose/). The other operations, such as probes and logs, call code that both runtimes share.
//
// `observeHost` detects the runtime, and `HostCache` remembers it. An operation on a host that has not been observed
// uses the runtime that the inventory declares.

import { type Host, ROLES, type Role } from '#core/fleet/fleet.js';
import type { StepResult } from '#core/operations/step-result.js';
import type { HostObservation, ReachedHost, ServiceState } from '#core/state/observed/host.js';
import { type Known, unknown } from '#core/state/observed/known.js';
import type { UrlProbe } from '#core/state/observed/observation.js';
import type { HostEvidence, StartEvidence } from '#core/state/observed/preflight-evidence.js';
import type { DatastoreEvidence } from '#core/state/observed/status-evidence.js';
import type { LeftoverKeys } from '#core/state/purge-keys.js';
import type { SourceEvidence } from '#core/state/recovery/request.js';
import type { ConfigProblem } from '#core/state/role-change/config-problem.js';
import type { LeftoverVolumes, StorageEvidence, StorageRequest } from '#core/state/volumes.js';
import { compose } from './compose/runtime.js';
import { HostCache } from './host-cache.js';
import { observeHost, type Runtimes } from './observe-host.js';
import { readEtcdStatus } from './probes/etcd-status.js';
import { reachesApi, reachUrl } from './probes/join-urls.js';
import { readLog } from './probes/logs.js';
import { readMetrics } from './probes/metrics.js';
import { type ProbeRequest, probeHost } from './probes/preflight.js';
import { listSnapshotFiles } from './probes/snapshot-files.js';
import { type DatastoreQuery, readAuthority } from './recovery/datastore.js';
import { asFailure, asUnknown, onHostError } from './remote/command.js';
import type { ConnectedHost, HostStep, PrepareStep, Runtime, StartRequest } from './runtime.js';
import type { Connection, Connector } from './ssh/connection.js';
import { systemd } from './systemd/runtime.js';
import { openReleases, type Releases } from './upgrade/verified-releases.js';

/** Operations on hosts. Connections open on first use. Remote failures are returned, never thrown. */
export interface Hosts {
  observe(host: Host): Promise<HostObservation>;
  /**
   * `observed` is the state that the step was planned from: a service that was started since then is left alone.
   * `template` is another host, from whose configuration this host derives its own for the new role.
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
  /** Connects to a join URL from a host that runs k3s in `role`. The simulated hosts of tests may lack it. */
  reach?(host: Host, url: string, role: Role): Promise<UrlProbe>;
  /** Whether a ready API server accepts the node's own credentials, at `url` or else through its load balancer. */
  reachesApi(host: Host, role: Role, url: string | null): Promise<Known<boolean>>;
  connection(host: Host): Connection;
  /** How to run kubectl and k3s on a server, according to its last observation. */
  commands(host: Host): K3sCommands;
  /**
   * Raw metrics, from which `core/etcd-fitness` rates the machine as a server. `role` is the host's current role.
   * `runDiskTest` allows a one-second write test.
   */
  metrics(host: Host, role: Role, runDiskTest: boolean): Promise<Known<string>>;
  /** The relevant recent log lines of a unit or container, with secrets masked. */
  log(host: Host, service: string): Promise<readonly string[]>;
  /** Checks the data that a recovery would start from. Writes nothing. */
  inspectDatastore(host: Host, query: DatastoreQuery): Promise<Known<SourceEvidence>>;
  /** Lists the keys and other files that an observed agent has kept from its time as a server. Writes nothing. */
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

interface HostsOptions {
  /** Set for `status`. It changes nothing, so its checks may reuse what it has observed. See `Inspections`. */
  readonly isStatus?: boolean;
  /** Where an upgrade gets its binaries. The default is GitHub. */
  readonly releases?: Releases;
  /** Each observation says whether fleet-role itself runs on the host. */
  readonly findsOwnMachine?: boolean;
}

/** Keeps one connection per host. Closing the result also closes `connector`. */
export function createHosts(
  connector: Connector,
  { isStatus = false, releases = openReleases(), findsOwnMachine = false }: HostsOptions = {},
): Hosts {
  // `native` is the name of the runtime in which k3s runs directly on the machine, as a systemd unit.
  const runtimes: Runtimes = { compose, native: systemd };
  const cache = new HostCache(connector, { isStatus });

  const runtimeOf = (host: Host): Runtime => runtimes[cache.withDetectedSettings(host).runtime];
  const asUnknownSentence = onHostError(({ message }) => unknown(message));
  const connect = (template: Host | null): ConnectedHost | null => template && cache.connect(template);
  /** The words that run a command where k3s runs in this role: `docker exec …` under Compose, and none otherwise. */
  const execPrefixOf = (host: Host, role: Role): readonly string[] =>
    runtimeOf(host).execPrefix(host, cache.observedService(host, role)?.name ?? '');
  const commandsOf = (host: Host, role: Role): K3sCommands => {
    const { runtime, dataDir } = cache.withDetectedSettings(host);
    const execPrefix = execPrefixOf(host, role);
    const k3s = [...execPrefix, cache.observedService(host, role)?.program ?? 'k3s'];
    // `k3s kubectl` fails in the rancher/k3s image (k3s issue 8696). On a host, a plain `kubectl` may not be k3s's.
    const kubectl = runtime === 'compose' ? [...execPrefix, 'kubectl'] : [...k3s, 'kubectl'];
    return { execPrefix, kubectl, k3s, dataDir };
  };

  return {
    connection: (host) => cache.connection(host),
    observe: (host) => observeHost(host, { cache, runtimes, findsOwnMachine }),
    executeStep: (host, step, observed, template) =>
      runtimeOf(host).executeStep(cache.connect(host), step, observed, connect(template)).catch(asFailure),
    checkConfig: (host, step, template) =>
      runtimeOf(host).checkConfig(cache.connect(host), step, connect(template)).catch(asUnknownSentence),
    inspectStart: (host, request, template) =>
      runtimeOf(host)
        .inspectStart(cache.connect(host), { ...request, releases }, connect(template))
        .catch(asUnknown),
    probe(host, request) {
      const role = chooseProbeRole(cache, host);
      const { dataDir } = cache.withDetectedSettings(host);
      const program = cache.observedService(host, role)?.program ?? 'k3s';
      const connection = cache.connection(host);
      return probeHost({ connection, execPrefix: execPrefixOf(host, role), program, dataDir }, request);
    },
    async probeDatastore(host) {
      const { connection, host: detected } = cache.connect(host);
      const [etcd, { snapshots, missingSnapshotDir }] = await Promise.all([
        readEtcdStatus({ connection, execPrefix: execPrefixOf(host, 'server'), dataDir: detected.dataDir }),
        listSnapshotFiles(connection, detected, cache.observedService(host, 'server')),
      ]);
      return { ...etcd, snapshots, missingSnapshotDir };
    },
    reach(host, url, role) {
      return reachUrl({ connection: cache.connection(host), execPrefix: execPrefixOf(host, role) }, url);
    },
    reachesApi: (host, role, url) => reachesApi(cache.connection(host), commandsOf(host, role), url),
    commands: (host) => commandsOf(host, 'server'),
    metrics(host, role, runDiskTest) {
      const { connection, host: detected } = cache.connect(host);
      return readMetrics(connection, detected, execPrefixOf(host, role), runDiskTest);
    },
    log: (host, service) => readLog(cache.connection(host), cache.withDetectedSettings(host), service),
    inspectDatastore: (host, query) => runtimeOf(host).inspectDatastore(cache.connect(host), query).catch(asUnknown),
    listKeys: (host) => runtimeOf(host).listKeys(cache.connect(host)).catch(asUnknown),
    inspectStorage: (host, request) => runtimeOf(host).inspectStorage(cache.connect(host), request).catch(asUnknown),
    listLeftoverVolumes: (host, role) =>
      runtimeOf(host).listLeftoverVolumes(cache.connect(host), role).catch(asUnknown),
    authority(host) {
      const { dataDir } = cache.withDetectedSettings(host);
      return readAuthority(cache.connection(host), execPrefixOf(host, 'agent'), dataDir);
    },
    close: () => connector.close(),
  };
}

/**
 * Under Compose, a probe runs in the container of one role, so it takes the one that is most likely to be up. A `held`
 * container is up, although its guards keep k3s from starting.
 */
function chooseProbeRole(cache: HostCache, host: Host): Role {
  const statesByPreference: readonly ServiceState[] = ['running', 'held', 'starting', 'stopped'];
  for (const state of statesByPreference) {
    const role = ROLES.find((each) => cache.observedService(host, each)?.state === state);
    if (role !== undefined) return role;
  }
  return 'server';
}
