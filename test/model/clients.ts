import type { Hosts } from '#adapters/hosts/hosts.js';
import { type ClusterApi, createClusterApi } from '#adapters/kubernetes/cluster.js';
import { queryServer, type Topic } from '#adapters/kubernetes/observe.js';
import type { Host } from '#core/fleet/fleet.js';
import { parseJoinUrl } from '#core/fleet/join-urls.js';
import type { Action, DatastoreAction, Step } from '#core/operations/step.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { ServerObservation } from '#core/state/observed/cluster.js';
import { known, notRunning, unknown, valueOr } from '#core/state/observed/known.js';
import type { LastAppliedRecord } from '#core/state/observed/last-applied-record.js';
import type { Observation } from '#core/state/observed/observation.js';
import { type Endpoint, formatEndpoint, type PortState } from '#core/state/observed/preflight-evidence.js';
import { NO_WORKLOADS, type Workloads } from '#core/state/pods/workloads.js';
import { NO_LEFTOVER_KEYS } from '#core/state/purge-keys.js';
import { UNAFFECTED_STORAGE } from '#core/state/volumes.js';
import type { Clients } from '#engine/reconcile/clients.js';
import type { RunFailure } from '#engine/reconcile/executor/ending.js';
import { describeImage, observeContainer, recreateContainer } from './containers.js';
import {
  hasQuorum,
  identityOf,
  isHealthy,
  machineAt,
  machineNamed,
  machineOf,
  nodeNameOf,
  ownerOf,
  type State,
  servedBy,
  start,
  transitions,
  votersOf,
  withMachine,
} from './fleet.js';
import { type Backend, k3sMemberName, modelKubectl } from './kubectl.js';
import { Violation } from './oracles.js';
import { applyStep, authorityOf, observeFleet, observeHost, observeServer, UNRESPONSIVE } from './run.js';
import { findSnapshot, peerUrlsOf, type Snapshot, type Snapshots, snapshotOf } from './snapshots.js';

/** The ways in which a test interferes with a run. */
export interface Hooks {
  /** The model has no pods of its own. */
  readonly workloads?: (state: State) => Promise<Workloads>;
  /** Changes the fleet each time that the run waits between steps. */
  readonly onWait?: (state: State) => State;
  /** Changes what the run observes, given the number of steps done. Wait steps see the true state. */
  readonly distort?: (observed: Observation, steps: number) => Observation;
  /** This machine's API server works, but its readiness probe times out for so many milliseconds of the run. */
  readonly slow?: { readonly machine: string; readonly lasts: number } | undefined;
  /** Every query to any API server times out, although etcd works. */
  readonly isApiSilent?: boolean;
  /** The machines whose etcd database fails its check. */
  readonly damaged?: readonly string[];
  /** The action that fails. */
  readonly failing?: Action;
  /**
   * Called with the number of each attempted step, from 0. `lost` executes the step but reports a failure, and so does
   * `disconnected`, which also tells the run why.
   */
  readonly inject?: (step: Step, index: number) => 'fail' | 'lost' | 'disconnected' | undefined;
  /** Changes the fleet between the observation and a step. */
  readonly beforeStep?: (state: State, step: Step) => State;
  readonly beforeStaging?: (host: string) => 'fail' | undefined;
  /** The answer when the run verifies its lock, given the log so far. By default, it holds the lock. */
  readonly verifyLock?: (log: readonly string[], options: { readonly trustsRenewal?: boolean }) => StepResult;
  /** How long each step takes, apart from its waits. */
  readonly stepSeconds?: number;
  /** The relevant lines of a host's k3s log. */
  readonly readLog?: (host: string) => readonly string[];
  readonly onObserve?: (host: string) => void;
  readonly signal?: AbortSignal;
}

export const DATASTORE = {
  path: '/data',
  source: 'intact',
  hasDamagedDatabase: false,
  modified: 1_772_366_400,
  token: 'matches',
  isForeign: false,
  member: null,
  authority: 'ca',
  neededBytes: 2 ** 28,
  freeBytes: 2 ** 30,
} as const;

/** The k3s release that a probe finds on a machine that has no version of its own. */
export const VERSION = 'v1.33.6+k3s1';

/** These steps run their production code against the model's kubectl. */
const WAITS: readonly Action[] = ['settle', 'await-voter', 'await-ready', 'confirm-removed'];

/** Lets k3s take its next background action, such as promoting a learner. */
export const advance = (state: State): State => transitions(state)[0]?.[1] ?? state;

/** The model's fleet behind the interfaces that a run uses for SSH, the Kubernetes API and the clock. */
export class Simulation implements Backend {
  state: State;
  now = 0;
  configMap: Backend['configMap'] = null;
  /** A restore of any other file brings back nothing older than the present. */
  snapshots: Snapshots = new Map();
  readonly signal: AbortSignal;
  /** Each finished step, plus `lock` and `record`. */
  readonly log: string[] = [];
  /** `machine` is the one that the step has affected, which need not be the one that it names. */
  readonly trace: { step: Step; machine: string; before: State; after: State }[] = [];
  /** The machine of each request that has gone to the API of a removed server. */
  readonly hungRequests: string[] = [];
  readonly #hooks: Hooks;
  #attempts = 0;
  #messages = 0;
  #firstQueryAt: number | undefined;

  constructor(state: State, hooks: Hooks = {}) {
    this.state = state;
    this.#hooks = hooks;
    this.signal = hooks.signal ?? new AbortController().signal;
  }

  /** With `target`, the commit that the run applies, the last-applied record is read from `configMap`. */
  clients(target?: LastAppliedRecord): Clients {
    return {
      hosts: this.#hosts(),
      cluster: this.#cluster(target),
      signal: this.signal,
      clock: () => this.now,
      sleep: async (milliseconds) => {
        this.now += milliseconds;
        this.state = this.#hooks.onWait?.(this.state) ?? this.state;
      },
    };
  }

  hangsOn(machine: string): boolean {
    const { at, server, tombstone } = machineOf(this.state, machine);
    if (at !== 'up' || server !== 'runs' || !tombstone) return false;
    this.hungRequests.push(machine);
    this.now += 20_000;
    return true;
  }

  #distorted(): Observation | undefined {
    return this.#hooks.distort?.(observeFleet(this.state), this.trace.length);
  }

  #at({ name }: Host): string {
    return machineAt(this.state, name);
  }

  async #execute(step: Step, machine: string, wait?: () => Promise<StepResult>): Promise<StepResult> {
    const { beforeStep, inject, failing } = this.#hooks;
    this.state = beforeStep?.(this.state, step) ?? this.state;
    this.now += (this.#hooks.stepSeconds ?? 0) * 1000;
    const fault = inject?.(step, this.#attempts++);
    if (step.action === failing || fault === 'fail') return failed('injected failure');
    const waited = wait === undefined ? OK : await wait();
    if (!waited.ok) return waited;
    const after = wait === undefined ? applyStep(this.state, { ...step, host: machine }) : this.state;
    if (after === 'waits') throw new Error(`${step.action} is missing from WAITS.`);
    if ('failed' in after) return failed(after.failed);
    const before = this.state;
    this.state = after;
    if (step.action === 'reset-cluster' || step.action === 'undo-reset') this.#replaceContent(step, before, machine);
    this.trace.push({ step, machine, before, after: this.state });
    this.log.push(`${step.action} ${step.host}`);
    if (fault === 'disconnected') return { ok: false, reason: 'connection lost', wasDisconnected: true };
    return fault === 'lost' ? failed('connection lost') : OK;
  }

  /** A restore replaces the content of etcd with that of the snapshot, and its undoing with that of the copy. */
  #replaceContent({ action, id, snapshot }: DatastoreAction, before: State, machine: string): void {
    const copy = `db.before-recovery-${id}`;
    const wasReset = machineOf(before, machine).backup?.isReset === true;
    if (wasReset === (action === 'reset-cluster')) return;
    if (!wasReset) this.snapshots.set(copy, snapshotOf(before, this.configMap));
    const content = findSnapshot(this.snapshots, wasReset ? copy : (snapshot ?? ''));
    if (content === undefined) return;
    this.configMap = content.configMap;
    this.state = { ...this.state, ...content.objects };
  }

  /** Returns the path of the new snapshot, which no earlier one has. */
  #saveSnapshot(directory: string, state: State): string {
    const name = String(this.snapshots.size + 1);
    this.snapshots.set(name, snapshotOf(state, this.configMap));
    return `${directory}/${name}`;
  }

  #peerUrlsIn(snapshot: string | null): Snapshot['peerUrls'] {
    if (snapshot === null) return {};
    return findSnapshot(this.snapshots, snapshot)?.peerUrls ?? peerUrlsOf(this.state, 0);
  }

  /** Machines with enough space and no firewall. */
  #hosts(): Hosts {
    return {
      observe: async (host) => {
        this.#hooks.onObserve?.(host.name);
        return (
          this.#distorted()?.hosts.get(host.name) ??
          observeContainer(
            observeHost(this.state, this.#at(host), host.role),
            machineOf(this.state, this.#at(host)),
            host,
          )
        );
      },
      executeStep: async (host, step) => {
        const { death } = machineOf(this.state, this.#at(host));
        if (death === 'stranger' || typeof death === 'object')
          throw new Violation('harm', `${step.action} ${host.name} is sent to another machine`);
        const result = await this.#execute(step, this.#at(host));
        if (result.ok) this.state = recreateContainer(this.state, this.#at(host), host, step);
        const effect = this.trace.at(-1);
        const isCopied = step.backsUp && effect?.step === step;
        return isCopied ? { ...result, backup: this.#saveSnapshot('/backups', effect.before) } : result;
      },
      inspectStart: async (host, { step, builds }) => {
        const name = this.#at(host);
        const { systemd, k3s } = machineOf(this.state, name);
        if (k3s === undefined || (systemd && step.action === 'prepare-service'))
          return known({ image: null, token: null });
        const stages = builds && step.version !== undefined && ![k3s.installed, k3s.staged].includes(step.version);
        if (stages && this.#hooks.beforeStaging?.(name) === 'fail') return unknown('injected failure');
        if (stages) this.state = withMachine(this.state, name, { k3s: { ...k3s, staged: step.version } });
        if (!systemd) return known({ image: describeImage(machineOf(this.state, name), step.version), token: null });
        const binary = { path: 'k3s', installed: known(k3s.installed), obstacle: null, staleArchives: [] };
        return known({ image: null, token: null, binary });
      },
      reach: async (_host, url) => {
        const endpoint = parseJoinUrl(url);
        return { answers: known(endpoint !== null && portState(this.state, endpoint) === 'open'), addresses: [] };
      },
      reachesApi: async (host, role, url) => {
        const { state } = this;
        const { at, agent, trusts = 0 } = machineOf(state, this.#at(host));
        if (at !== 'up') return unknown('the host is unreachable');
        // A test can simulate an outage by distorting the responses of all servers.
        const servers = this.#distorted()?.servers;
        if (servers && [...servers.values()].every(({ identity }) => identity.kind !== 'known')) return known(false);
        if (url === null) return known(role === 'agent' && agent === 'runs' && hasQuorum(state, trusts));
        const target = ownerOf(parseJoinUrl(url)?.host ?? '');
        return known(target in state.machines ? servedBy(state, target) === 0 : hasQuorum(state, 0));
      },
      checkConfig: async () => known([]),
      probe: async (host, { endpoints }) =>
        known({
          ports: new Map(
            endpoints.map((each) => {
              // Another machine may have taken the address of a dead one.
              const at = this.state.machines[each.host]?.at === 'dead' ? machineAt(this.state, each.host) : each.host;
              return [formatEndpoint(each), known(portState(this.state, { ...each, host: at }))];
            }),
          ),
          disk: known({
            path: '/var/lib/rancher/k3s',
            freeBytes: machineOf(this.state, this.#at(host)).isShortOfSpace ? 2 ** 26 : 20 * 2 ** 30,
          }),
          datastoreBytes: 32 * 2 ** 20,
          version: known(machineOf(this.state, this.#at(host)).k3s?.installed ?? VERSION),
          clockOffset: known({ min: -500, max: 500 }),
          tokens: { server: unknown('not simulated'), agent: unknown('not simulated') },
          etcd:
            machineOf(this.state, this.#at(host)).server === 'loops'
              ? notRunning('the connection was refused')
              : known(this.#hasLeader(this.#at(host)) ? 'healthy' : 'unhealthy'),
        }),
      inspectStorage: async () => known(UNAFFECTED_STORAGE),
      listLeftoverVolumes: async () => known([]),
      listKeys: async (host) => {
        const names =
          machineOf(this.state, this.#at(host)).demoted === true
            ? ['token', 'db.demoted', 'cred.demoted', 'tls.demoted']
            : [];
        return known({ ...NO_LEFTOVER_KEYS, paths: names.map((name) => `/var/lib/rancher/k3s/server/${name}`) });
      },
      probeDatastore: async (host) => {
        const name = this.#at(host);
        const { server, data, death } = machineOf(this.state, name);
        const files = { bytes: data && 32 * 2 ** 20, snapshots: known([]) };
        const closed = unknown('the connection was refused');
        if (server !== 'runs' || death !== undefined || data === null || data.sqlite)
          return { ...files, metrics: closed, health: closed };
        const hasLeader = this.#hasLeader(name);
        const leader = votersOf(this.state, data.cluster).find((each) => isHealthy(this.state, data.cluster, each));
        const metrics = {
          hasLeader,
          isLeader: hasLeader && leader?.host === name,
          commitIndex: 1,
          quotaBytes: 2 ** 31,
          // Raft messages pass only between the leader and each other member.
          receivedBytes: new Map(
            this.state.clusters[data.cluster]
              ?.filter((peer) => peer.host !== name && [name, peer.host].includes(leader?.host ?? ''))
              .map((peer) => [peer.id, isHealthy(this.state, data.cluster, peer) ? ++this.#messages : 0]),
          ),
        };
        return { ...files, metrics: known(metrics), health: known(hasLeader ? 'healthy' : 'unhealthy') };
      },
      inspectDatastore: async (host, query) => {
        const name = this.#at(host);
        const { data } = machineOf(this.state, name);
        const identity = identityOf(this.state, data?.cluster ?? 0);
        return known({
          ...DATASTORE,
          // k3s ends a snapshot's name with its time.
          modified: Number(/-(\d{10})$/.exec(query.snapshot ?? '')?.[1] ?? DATASTORE.modified),
          hasDamagedDatabase: this.#hooks.damaged?.includes(name) === true,
          member: data && `${nodeNameOf(this.state, name)}-${data.member}`,
          members: data
            ? this.state.clusters[data.cluster]?.map((each) =>
                k3sMemberName(`${nodeNameOf(this.state, each.host)}-${each.id}`),
              )
            : undefined,
          peerUrls: data ? peerUrlsOf(this.state, data.cluster) : this.#peerUrlsIn(query.snapshot),
          authority: authorityOf(identity),
          isForeign: query.snapshot === null && query.identity !== null && query.identity !== `cluster ${identity}`,
        });
      },
      authority: async (host) => authorityOf(machineOf(this.state, this.#at(host)).trusts),
      log: async ({ name }) => this.#hooks.readLog?.(name) ?? ['no space left on device'],
      connection: () => notSimulated('SSH'),
      commands: () => notSimulated('The k3s binary'),
      metrics: () => notSimulated('Disk latency'),
      close: async () => {},
    };
  }

  #observeServer(machine: string): ServerObservation {
    const server = observeServer(this.state, machine);
    const { slow, isApiSilent } = this.#hooks;
    const late = unknown(`${machine}: kubectl timed out after 90 seconds`);
    if (isApiSilent || this.hangsOn(machine))
      return { identity: late, members: late, ready: late, nodes: late, record: late };
    this.#firstQueryAt ??= this.now;
    const isLate = slow?.machine === machine && this.now - this.#firstQueryAt < slow.lasts;
    return isLate && valueOr(server.ready, false) ? { ...server, ready: late } : server;
  }

  #hasLeader(name: string): boolean {
    const servers = this.#distorted()?.servers;
    return servers ? servers.get(name)?.identity.kind === 'known' : servedBy(this.state, name) !== null;
  }

  #cluster(target: LastAppliedRecord | undefined): ClusterApi {
    const real = createClusterApi(({ name }) => modelKubectl(this, name), {
      clock: () => this.now,
      sleep: async (milliseconds) => {
        this.now += milliseconds;
        this.state = advance(this.state);
      },
      signal: this.signal,
      progress() {},
      run: 'a run',
      record: target ?? { commit: 'head', repository: 'fleet' },
      runner: [],
      runnerSelector: '',
      lockTimeoutSeconds: 60,
      drainTimeoutSeconds: 60,
      stepTimeoutSeconds: 60,
    });
    // A run that takes another cluster for the managed one holds its lock there.
    const isApiUp = (through: readonly Host[]) =>
      [0, ...(this.state.former ?? [])].some((cluster) => hasQuorum(this.state, cluster)) ||
      through.some((host) => servedBy(this.state, this.#at(host)) !== null);
    return {
      ...real,
      observe: async (host, topics) => {
        const { name } = host;
        const distorted = this.#distorted();
        const whole = distorted ? (distorted.servers.get(name) ?? UNRESPONSIVE) : this.#observeServer(this.#at(host));
        if (target === undefined) {
          const { pending } = this.state;
          const record = valueOr(whole.record, null);
          return limitTo(topics, record && pending ? { ...whole, record: known({ ...record, pending }) } : whole);
        }
        return limitTo(topics, { ...whole, record: (await queryServer(modelKubectl(this, name), ['objects'])).record });
      },
      executeStep: (through, step, node, voters) => {
        // The API knows only the name of the Node.
        const machine = machineNamed(this.state, node ?? '') ?? machineAt(this.state, step.host);
        if (!WAITS.includes(step.action)) return this.#execute(step, machine);
        const named = 'member' in step ? { ...step, member: k3sMemberName(step.member) } : step;
        return this.#execute(step, machine, () => real.executeStep(through, named, node, voters));
      },
      beginWatch: real.beginWatch,
      snapshot: async (host) => {
        // A snapshot is slow, so any step that runs concurrently finishes first.
        await new Promise((resolve) => setImmediate(resolve));
        const result = await this.#execute({ action: 'snapshot', host: host.name, why: '' }, this.#at(host));
        return result.ok
          ? { kind: 'saved', location: this.#saveSnapshot('/snapshots', this.state), pruneError: null }
          : { kind: 'failed', reason: result.reason };
      },
      record: (through, isManaged, pending) => {
        this.log.push('record');
        this.state = { ...this.state, pending };
        return real.record(through, isManaged, pending);
      },
      recordPending: (through, pending) => {
        this.state = { ...this.state, pending };
        return real.recordPending(through, pending);
      },
      acquire: async (through) => {
        this.log.push('lock');
        const resets = this.state.former?.length;
        const verify = async (_nodes, options = {}) => {
          if (this.state.former?.length !== resets) return failed('the Lease is that of another time');
          // Any of these servers may get the request, because one that has failed to answer is tried last.
          for (const host of through()) this.hangsOn(this.#at(host));
          // The real check waits for longer than the automatic restart after a single exit takes.
          for (const [name, { singleExit, server }] of Object.entries(this.state.machines))
            if (singleExit === 'happened' && server === 'loops' && !isApiUp(through()))
              this.state = start(this.state, name, 'server');
          if (!isApiUp(through())) return { ok: false, reason: 'the API is down', hasTimedOut: true };
          return this.#hooks.verifyLock?.(this.log, options) ?? OK;
        };
        const release = async () => (this.state.former?.length === resets ? OK : failed('the Lease is gone'));
        const succeed = async () => OK;
        const lock = { verify, release, confirmAfterSleep: succeed, lend: succeed, reclaim: async () => null };
        return { kind: 'held', lock };
      },
      lockState: async (through) =>
        through.length > 0
          ? known({ version: '', holder: null, seconds: 0, expiresAt: 0 })
          : unknown('no server responds'),
      observeWorkloads: async () => this.#hooks.workloads?.(this.state) ?? NO_WORKLOADS,
      recordBaseline: async () => OK,
      awaitBaseline: async () => OK,
      discardBaseline: async () => OK,
      observeDamage: async () => null,
      reachesKubelet: async () => false,
      ownNodes: async () => known([]),
      publishedFitness: async () => null,
    };
  }
}

export const stepOf = (failure: RunFailure): Step | undefined => (failure.kind === 'step' ? failure.step : undefined);

/** An address that belongs to no machine is a working load balancer. */
function portState(state: State, { host, port }: Endpoint): PortState {
  const machine = state.machines[ownerOf(host)];
  if (machine === undefined) return 'open';
  if (machine.at !== 'up') return 'filtered';
  return machine.server === 'runs' && (port === 6443 || !machine.data?.sqlite) ? 'open' : 'refused';
}

function notSimulated(what: string): never {
  throw new Error(`${what} is not simulated.`);
}

/** What a server reports if it is asked for less than everything. */
export function limitTo(topics: readonly Topic[] | undefined, server: ServerObservation): ServerObservation {
  if (topics === undefined) return server;
  const answer = (topic: Topic, value) => (topics.includes(topic) ? value : unknown('the query was not sent'));
  const withoutPassword = ([name, node]) => [name, { ...node, acceptsPassword: undefined }] as const;
  const keepsNodes = topics.includes('passwords') || server.nodes.kind === 'unknown';
  return {
    identity: answer('objects', server.identity),
    record: answer('objects', server.record),
    members: answer('members', server.members),
    ready: answer('ready', server.ready),
    nodes: answer('nodes', keepsNodes ? server.nodes : known(new Map([...server.nodes.value].map(withoutPassword)))),
    ...(topics.includes('objects') && server.kubectlError !== undefined && { kubectlError: server.kubectlError }),
  };
}
