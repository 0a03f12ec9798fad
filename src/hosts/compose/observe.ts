import type { Host, Role } from '../../fleet/fleet.js';
import {
  type DatastoreObservation,
  type HostObservation,
  type Known,
  known,
  type ReachedHost,
  regradeLevelOf,
  type ServiceObservation,
  type ServiceState,
  type Unreachable,
  unknown,
  valueOr,
} from '../../state/observation.js';
import { stabilityOf } from '../crash-loop.js';
import type { Inspections } from '../inspections.js';
import { DATASTORE_PATHS } from '../paths.js';
import { parseRecoveryFiles } from '../recovery/files.js';
import { maskTrailingText } from '../redact.js';
import { confirmingTimeouts, describeFailure } from '../remote-command.js';
import type { Peer } from '../runtime.js';
import type { Connection, Result } from '../ssh/connection.js';
import { composeCommand, misplacedLookup, missingServices, recreateCommands, restoreCommands } from './advice.js';
import { guardsOf, serverLeftovers } from './differences.js';
import { isLiteral, joinUrlIn } from './env.js';
import { keepsRoleFile, managedFilesOf, needsJoinUrlFile } from './files.js';
import { type Probe, parseProbe, probeScript, volumeProbeScript } from './probe.js';
import {
  type Container,
  DATA,
  inspectScript,
  isMounted,
  otherRole,
  type Project,
  parseProject,
  projectPreamble,
} from './project.js';
import { missingPeerAddress, staleServerSettings } from './server-settings.js';
import { storageOf } from './storage-holder.js';

const PROJECT_SECONDS = 60;
/** A container in a crash loop can exit between its inspection and its probe. */
const ATTEMPTS = 3;

export async function inspectProject(peer: Peer): Promise<Project | Unreachable> {
  return peer.inspections?.project ?? readProject(peer);
}

async function readProject({ connection, host, inspections }: Peer): Promise<Project | Unreachable> {
  const lists = inspections?.memory.lists ?? null;
  const script = inspectScript(host, lists?.fingerprint);
  const result = await confirmingTimeouts(connection).run(script, '', PROJECT_SECONDS);
  if (result.kind !== 'done') return unreachable(host, result);
  if (lists !== null && result.stdout.endsWith(`fingerprint ${lists.fingerprint}\n`))
    return parseProject({ ...result, stdout: result.stdout + lists.text });
  inspections?.memory.rememberLists(result.stdout);
  return parseProject(result);
}

function unreachable(host: Host, result: Exclude<Result, { kind: 'done' }>): Unreachable {
  if (result.kind === 'unreachable') return result;
  return {
    kind: 'unreachable',
    message: `${host.name} could not be inspected: ${describeFailure(result)}.`,
    answersSsh: true,
  };
}

/**
 * Observes a Compose host in two commands: one inspects the project, and one probes its containers. `entrypoint` is set
 * if installing the guards replaces the services' entrypoint.
 */
export async function observe(
  connection: Connection,
  host: Host,
  inspections?: Inspections,
  entrypoint?: string,
  attempts = ATTEMPTS,
): Promise<HostObservation> {
  const project = await readProject({ connection, host, inspections });
  if ('kind' in project) return project;
  inspections?.recordProject(project);
  if (project.dockerError !== null) return toObservation(host, project, '', entrypoint !== undefined);
  const containers = Object.values(project.containers).filter((each) => each !== null);
  const location = datastoreLocation(project);
  const volumeProbe =
    location.kind === 'volume'
      ? volumeProbeScript(location.source, location.image, project.definitions.server?.service ?? '')
      : '';
  const remembered = containers.map((each) => inspections?.memory.definitionOf(each) ?? '');
  const probes = containers.map((container, index) => ({
    container,
    readsDefinition: remembered[index] === '',
    readsDatastore: container.role === location.kind,
  }));
  const result = await confirmingTimeouts(connection).run(
    `${projectPreamble(host, ':')}${probeScript(probes)}${volumeProbe}`,
    '',
    PROJECT_SECONDS,
  );
  if (result.kind !== 'done') return unreachable(host, result);
  const hasExited = containers.some((each) => isUnprobed(each, parseProbe(each.role, result.stdout)));
  if (hasExited && attempts > 1) return observe(connection, host, inspections, entrypoint, attempts - 1);
  for (const each of containers) inspections?.memory.rememberDefinition(each, result.stdout);
  const observed = toObservation(host, project, [result.stdout, ...remembered].join('\n'), entrypoint !== undefined);
  if (entrypoint === undefined) return observed;
  // An entrypoint that has guards of its own also has settings that ours lacks, so it is never replaced.
  const isReplaced = !observed.hasForeignGuards;
  const isPending = Object.values(project.definitions).some(
    (each) => each !== null && (each.entrypoint === entrypoint) !== isReplaced,
  );
  const difference = `a service ${isReplaced ? 'does not start' : 'would restart'} through ${entrypoint}`;
  const guardDifferences = [...(observed.guardDifferences ?? []), difference];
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
): Pick<ReachedHost, 'joinUrl' | 'hasStaleJoinUrl' | 'containerJoinUrl'> {
  const fromFile = container.role === 'server' || isOwnEntrypoint ? files.get('join-url') : undefined;
  const variable = joinUrlIn(env, container.role);
  const followsEnv = variable !== undefined && isLiteral(variable) && (container.role === 'server' || !isOwnEntrypoint);
  const created = followsEnv && { containerJoinUrl: container.joinUrl };
  if (fromFile) return { joinUrl: fromFile, ...created };
  const joinUrl = maskTrailingText(variable !== undefined && isLiteral(variable) ? variable.value : container.joinUrl);
  return {
    joinUrl,
    ...created,
    hasStaleJoinUrl: container.role === 'agent' && isUp(container) && joinUrl !== container.joinUrl,
  };
}

function toObservation(host: Host, project: Project, text: string, replacesEntrypoint: boolean): ReachedHost {
  const { containers, definitions, files, composeError } = project;
  const probe = { server: parseProbe('server', text), agent: parseProbe('agent', text) };
  const service = (role: Role): ServiceObservation => {
    const container = containers[role];
    const definition = definitions[role];
    const state = container === null ? (definition === null ? 'absent' : 'stopped') : stateOf(container, probe[role]);
    const restarts = container?.restarts ?? 0;
    const awaitsRestart = container?.state === 'restarting';
    const regradeLevel = role === 'server' && probe.server.k3s ? regradeLevelOf(probe.server.regradeLevel) : undefined;
    return {
      state,
      ...stabilityOf({ state, awaitsRestart, restarts, ageSeconds: probe[role].ageSeconds }),
      name: container?.name ?? '',
      guarded: enforcesRole(project, probe, role) && isMounted(container, definition),
      restarts,
      instance: container === null ? '' : instanceOf(container),
      taints: probe[role].taints,
      splitFlag: probe[role].splitFlag ?? (regradeLevel === 'etcd-only' ? 'disable-apiserver' : undefined),
      regradeLevel,
    };
  };
  const services = { server: service('server'), agent: service('agent') };
  const role = files.get('role');
  const roleFile = role === undefined ? null : role === 'server' || role === 'agent' ? role : 'nobody';
  const all = [containers.server, containers.agent].filter((each) => each !== null);
  const current = currentContainer(project);
  const passwords = all.flatMap(({ role }) => probe[role].nodePassword ?? []);
  const silent = all.find((each) => each.restarts === 0 && isUnprobed(each, probe[each.role]));
  const whyUnknown =
    misplacedLookup(host, project) ?? (silent ? `"docker exec" does not work in the container ${silent.name}` : null);
  const data = whyUnknown === null ? dataOf(host, project, text) : unknownData(whyUnknown);
  return {
    kind: 'reached',
    services: whyUnknown === null ? known(services) : unknown(whyUnknown),
    engine: whyUnknown === project.dockerError ? project.engine : undefined,
    missingServices: missingServices(host, project),
    roleFile,
    ...guardsOf(project),
    hasForeignGuards:
      all.length > 0 && all.every(({ role }) => probe[role].enforcesRole && !probe[role].isOwnEntrypoint),
    serverLeftovers: serverLeftovers(host, project),
    trustedCa: current && probe[current.role].trustedCa,
    serverCa: probe.server.serverCa,
    trustedBundle: current && probe[current.role].trustedBundle,
    serverBundle: probe.server.serverBundle,
    firstExpiry: current && probe[current.role].firstExpiry,
    time: probe.server.time ?? probe.agent.time,
    apiPort: probe.server.apiPort,
    containerAllowsServer: services.server.guarded && probe.server.allowsServer,
    takenDown: restoreCommands(host, project),
    recreateCommands: recreateCommands(host, project),
    staleSettings: services.server.state === 'running' ? staleServerSettings(host, project) : [],
    needsJoinUrlFile: needsJoinUrlFile(host, project),
    appliedRole: files.get('applied-role'),
    managedFiles: managedFilesOf(host, project),
    keepsRoleFile: keepsRoleFile(host),
    hostsHeadscale: containers.server?.hostsHeadscale === true,
    ...(current === undefined
      ? { joinUrl: files.get('join-url') ?? '' }
      : joinUrlOf(project, current, probe[current.role])),
    clusterId: files.get('cluster') || null,
    recovery: parseRecoveryFiles('fleet-role.d', (name) => files.get(name)),
    nodeName: current?.nodeName ?? null,
    datastore: data.datastore,
    tombstone: data.tombstone,
    token:
      all.length === 0 ? unknown('the host has no k3s container to inspect') : known(all.some((each) => each.token)),
    nodePasswords: all.length > 0 && passwords.length === all.length ? passwords.filter(Boolean) : undefined,
    storage: whyUnknown === null && all.length > 0 ? storageOf(project, services) : undefined,
    dataDir: DATA,
    obstacle:
      composeError !== null
        ? `The Compose project cannot be used: ${composeError}.`
        : (obstacleOf(host, project, probe, replacesEntrypoint) ??
          (valueOr(data.datastore, null) === 'none' ? missingPeerAddress(host, project) : null)),
  };
}

/**
 * The probe failed in a running container, so its process list says nothing. A crash loop does that, and so does a
 * fault.
 */
function isUnprobed(container: Container, probe: Probe): boolean {
  return container.state === 'running' && !probe.isComplete;
}

function stateOf(container: Container, probe: Probe): ServiceState {
  if (container.state === 'paused' || probe.k3s) return 'running';
  if (container.state === 'restarting' || probe.isStarting || isUnprobed(container, probe)) return 'starting';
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
  host: Host,
  project: Project,
  probe: { readonly [R in Role]: Probe },
  replacesEntrypoint: boolean,
): string | null {
  // That unknown state has its own advice.
  if (misplacedLookup(host, project) !== null) return null;
  const { containers, definitions } = project;
  const all = [containers.server, containers.agent].filter((each) => each !== null);
  const unguarded = all.find((each) => !probe[each.role].enforcesRole);
  if (!replacesEntrypoint && unguarded !== undefined) {
    return `The entrypoint ${unguarded.entrypoint} of ${unguarded.name} ignores the role file. Update the collection exadev.github_runner to 2.34 or newer and run its playbook, or use the entrypoint of fleet-role's examples/node.`;
  }
  const service = (definitions.server ?? definitions.agent)?.service;
  if (service === undefined) return 'The Compose files define no service that runs k3s server or k3s agent.';
  if (all.length > 0) return null;
  const command = composeCommand(host, project, 'up', '--no-start', service);
  return `The host has no k3s container. Run "${command}" there.`;
}

type DatastoreLocation =
  | { readonly kind: Role | 'none' }
  | { readonly kind: 'volume'; readonly source: string; readonly image: string | null }
  | { readonly kind: 'unreadable'; readonly source: string };

/** Where the datastore can be read: in the server container, in an agent that shares its volume, or in the volume. */
export function datastoreLocation({ containers, definitions, volumes }: Project): DatastoreLocation {
  if (containers.server !== null) return { kind: 'server' };
  const volume = (role: Role) => definitions[role]?.volumes.find(({ target }) => target === DATA)?.source;
  const declared = volume('server');
  if (declared === volume('agent') && containers.agent !== null) return { kind: 'agent' };
  const source = declared === undefined || /[/$]/.test(declared) ? declared : volumes.get(declared);
  if (source === undefined) return { kind: 'none' };
  return source.includes('$')
    ? { kind: 'unreadable', source }
    : { kind: 'volume', source, image: containers.agent?.image ?? null };
}

type Data = Pick<ReachedHost, 'datastore' | 'tombstone'>;

const unknownData = (why: string): Data => ({ datastore: unknown(why), tombstone: unknown(why) });

function dataOf(host: Host, project: Project, probeOutput: string): Data {
  const location = datastoreLocation(project);
  if (location.kind === 'none') return { datastore: known('none'), tombstone: known(false) };
  const unreadable = (source: string): Data => {
    const create = composeCommand(host, project, 'up', '--no-start', project.definitions.server?.service ?? 'k3s');
    return unknownData(`the volume ${source} cannot be inspected without a container. Run "${create}" there`);
  };
  if (location.kind === 'unreadable') return unreadable(location.source);
  const { has, isComplete } = parseProbe(location.kind, probeOutput);
  if (location.kind === 'volume' && !isComplete) return unreadable(location.source);
  const [etcd, sqlite] = [has(DATASTORE_PATHS.etcd), has(DATASTORE_PATHS.sqlite)];
  const datastore = (): Known<DatastoreObservation> => {
    if (etcd.kind === 'unknown') return etcd;
    if (etcd.value) return known('etcd');
    return sqlite.kind === 'unknown' ? sqlite : known(sqlite.value ? 'sqlite' : 'none');
  };
  return { datastore: datastore(), tombstone: has(DATASTORE_PATHS.tombstone) };
}
