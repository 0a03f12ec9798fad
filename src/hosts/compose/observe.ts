import type { Host, Role } from '../../fleet/fleet.js';
import {
  type DatastoreObservation,
  type HostObservation,
  type Known,
  known,
  type ReachedHost,
  type ServiceObservation,
  type ServiceState,
  type Unreachable,
  unknown,
} from '../../plan/observation.js';
import { isCrashLooping } from '../crash-loop.js';
import { parseRecoveryFiles } from '../recovery/files.js';
import type { Peer } from '../runtime.js';
import { describeFailure } from '../scripts.js';
import type { Connection, Result } from '../ssh/connection.js';
import { guardsOf, serverLeftovers } from './differences.js';
import { joinUrlIn } from './env.js';
import { keepsRoleFile, managedFilesOf } from './files.js';
import type { Probe } from './probe.js';
import { DATASTORE_PATHS, parseProbe, probeScript } from './probe.js';
import {
  type Container,
  DATA,
  inspectScript,
  isMounted,
  type Project,
  parseProject,
  projectPreamble,
} from './project.js';

const OBSERVE_SECONDS = 60;
/** A container in a crash loop can exit between its inspection and its probe. */
const ATTEMPTS = 3;

export const otherRole = (role: Role): Role => (role === 'server' ? 'agent' : 'server');

export async function inspectProject({ connection, host }: Peer): Promise<Project | Unreachable> {
  const result = await connection.run(inspectScript(host), '', OBSERVE_SECONDS);
  return result.kind === 'done' ? parseProject(result) : unreachable(host, result);
}

function unreachable(host: Host, result: Exclude<Result, { kind: 'done' }>): Unreachable {
  if (result.kind === 'unreachable') return result;
  return { kind: 'unreachable', message: `${host.name} could not be inspected: ${describeFailure(result)}.` };
}

/**
 * Observes a Compose host in two commands: one inspects the project, and one probes its containers. `entrypoint` is set
 * if installing the guards replaces the services' entrypoint.
 */
export async function observe(
  connection: Connection,
  host: Host,
  entrypoint?: string,
  attempts = ATTEMPTS,
): Promise<HostObservation> {
  const project = await inspectProject({ connection, host });
  if ('kind' in project) return project;
  const containers = Object.values(project.containers).filter((each) => each !== null);
  const result = await connection.run(`${projectPreamble(host, ':')}${probeScript(containers)}`, '', OBSERVE_SECONDS);
  if (result.kind !== 'done') return unreachable(host, result);
  const hasExited = containers.some(
    ({ state, role }) => state === 'running' && !parseProbe(role, result.stdout).isComplete,
  );
  if (hasExited && attempts > 1) return observe(connection, host, entrypoint, attempts - 1);
  const observed = toObservation(host, project, result.stdout, entrypoint !== undefined);
  const isPending =
    entrypoint !== undefined &&
    Object.values(project.definitions).some((each) => each && each.entrypoint !== entrypoint);
  const guardDifferences = [...(observed.guardDifferences ?? []), `a service does not start through ${entrypoint}`];
  return isPending ? { ...observed, hasGuards: false, hasEarlierGuards: false, guardDifferences } : observed;
}

export function isUp(container: Container): boolean {
  return ['running', 'restarting', 'paused'].includes(container.state);
}

/** An identifier that changes every time the container starts. */
export function instanceOf(container: Container): string {
  return `${container.id} ${container.startedAt}`;
}

/** The container that describes the node: the one that matches the role file, or else one that is up. */
export function currentContainer({ containers, files }: Project): Container | undefined {
  const all = [containers.server, containers.agent].filter((each) => each !== null);
  return all.find(({ role }) => role === files.get('role')) ?? all.find(isUp) ?? all[0];
}

/**
 * Servers read the join-url file. With the collection's entrypoint, agents read only K3S_URL, which comes from .env.
 */
function joinUrlOf(
  { files, env }: Project,
  container: Container,
  { isOwnEntrypoint }: Probe,
): Pick<ReachedHost, 'joinUrl' | 'hasStaleJoinUrl'> {
  const fromFile = container.role === 'server' || isOwnEntrypoint ? files.get('join-url') : undefined;
  if (fromFile) return { joinUrl: fromFile };
  const fromEnv = joinUrlIn(env, container.role)?.value;
  // Only Compose can resolve a value that has a variable or a comment in it.
  const joinUrl = fromEnv === undefined || /[$#]/.test(fromEnv) ? container.joinUrl : fromEnv;
  return { joinUrl, hasStaleJoinUrl: container.role === 'agent' && isUp(container) && joinUrl !== container.joinUrl };
}

function toObservation(host: Host, project: Project, text: string, replacesEntrypoint: boolean): ReachedHost {
  const { containers, definitions, files, dockerError, composeError } = project;
  const probe = { server: parseProbe('server', text), agent: parseProbe('agent', text) };
  const service = (role: Role): ServiceObservation => {
    const container = containers[role];
    const definition = definitions[role];
    const state = container === null ? (definition === null ? 'absent' : 'stopped') : stateOf(container, probe[role]);
    const restarts = container?.restarts ?? 0;
    const awaitsRestart = container?.state === 'restarting';
    return {
      state,
      isCrashLooping: isCrashLooping({ state, awaitsRestart, restarts, ageSeconds: probe[role].ageSeconds }),
      name: container?.name ?? '',
      guarded: enforcesRole(project, probe, role) && isMounted(container, definition),
      restarts,
      instance: container === null ? '' : instanceOf(container),
      taints: probe[role].taints,
      splitFlag: probe[role].splitFlag,
    };
  };
  const services = { server: service('server'), agent: service('agent') };
  const role = files.get('role');
  const roleFile = role === undefined ? null : role === 'server' || role === 'agent' ? role : 'nobody';
  const all = [containers.server, containers.agent].filter((each) => each !== null);
  const current = currentContainer(project);
  const passwords = all.flatMap(({ role }) => probe[role].nodePassword ?? []);
  const data = dataOf(project, probe);
  return {
    kind: 'reached',
    services: dockerError === null ? known(services) : unknown(`docker: ${dockerError}`),
    roleFile,
    ...guardsOf(project),
    serverLeftovers: serverLeftovers(host, project),
    trustedCa: current && probe[current.role].trustedCa,
    serverCa: probe.server.serverCa,
    apiPort: probe.server.apiPort,
    appliedRole: files.get('applied-role'),
    managedFiles: managedFilesOf(host, project),
    keepsRoleFile: keepsRoleFile(host),
    hostsHeadscale: containers.server?.hostsHeadscale === true,
    ...(current === undefined
      ? { joinUrl: files.get('join-url') ?? '' }
      : joinUrlOf(project, current, probe[current.role])),
    cluster: files.get('cluster') || null,
    recovery: parseRecoveryFiles('fleet-role.d', (name) => files.get(name)),
    nodeName: current?.nodeName ?? null,
    datastore: data.datastore,
    tombstone: data.tombstone,
    token:
      all.length === 0 ? unknown('the host has no k3s container to inspect') : known(all.some((each) => each.token)),
    nodePasswords: all.length > 0 && passwords.length === all.length ? passwords.filter(Boolean) : undefined,
    dataDir: DATA,
    obstacle:
      composeError !== null
        ? `The Compose project cannot be used: ${composeError}.`
        : obstacleOf(project, probe, replacesEntrypoint),
  };
}

function stateOf(container: Container, probe: Probe): ServiceState {
  if (container.state === 'paused' || probe.k3s) return 'running';
  if (container.state === 'restarting' || probe.isStarting) return 'starting';
  return container.state === 'running' ? 'held' : 'stopped';
}

/**
 * Whether the entrypoint enforces the role file. A role without a container is judged by the other role's container, if
 * both use the same entrypoint.
 */
function enforcesRole(
  { containers, definitions }: Project,
  probe: { readonly [R in Role]: Probe },
  role: Role,
): boolean {
  if (containers[role] !== null) return probe[role].enforcesRole;
  return (
    probe[otherRole(role)].enforcesRole && definitions[role]?.entrypoint === containers[otherRole(role)]?.entrypoint
  );
}

function obstacleOf(
  { containers, definitions }: Project,
  probe: { readonly [R in Role]: Probe },
  replacesEntrypoint: boolean,
): string | null {
  const all = [containers.server, containers.agent].filter((each) => each !== null);
  const unguarded = all.find((each) => !probe[each.role].enforcesRole);
  if (!replacesEntrypoint && unguarded !== undefined) {
    return `The entrypoint ${unguarded.entrypoint} of ${unguarded.name} ignores the role file. Update the collection exadev.github_runner to 2.34 or newer and run its playbook, or use the entrypoint of fleet-role's examples/node.`;
  }
  const service = (definitions.server ?? definitions.agent)?.service;
  if (service === undefined) return 'The Compose files define no service that runs k3s server or k3s agent.';
  return all.length > 0
    ? null
    : `The host has no k3s container whose entrypoint can be checked. ${createContainerAdvice(service)}.`;
}

const createContainerAdvice = (service: string): string =>
  `Run "docker compose up --no-start ${service}" in the project directory to create one without starting it`;

/** The state of the datastore, read from the server container or from an agent container that shares its volume. */
function dataOf(
  project: Project,
  probe: { readonly [R in Role]: Probe },
): { readonly datastore: Known<DatastoreObservation>; readonly tombstone: Known<boolean> } {
  const { containers, definitions, volumes } = project;
  const volume = (role: Role) => definitions[role]?.volumes.find(({ target }) => target === DATA)?.source;
  const source = volume('server');
  const container = containers.server ?? (source === volume('agent') ? containers.agent : null);
  if (container === null) {
    if (source === undefined || (!source.includes('/') && !volumes.has(source))) {
      return { datastore: known('none'), tombstone: known(false) };
    }
    const why = unknown(
      `the volume ${source} cannot be inspected without a container. ${createContainerAdvice(definitions.server?.service ?? 'k3s')}`,
    );
    return { datastore: why, tombstone: why };
  }
  const { has } = probe[container.role];
  const [etcd, sqlite] = [has(DATASTORE_PATHS.etcd), has(DATASTORE_PATHS.sqlite)];
  const datastore = (): Known<DatastoreObservation> => {
    if (etcd.kind === 'unknown') return etcd;
    if (etcd.value) return known('etcd');
    return sqlite.kind === 'unknown' ? sqlite : known(sqlite.value ? 'sqlite' : 'none');
  };
  return { datastore: datastore(), tombstone: has(DATASTORE_PATHS.tombstone) };
}
