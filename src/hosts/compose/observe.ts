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
import type { Peer } from '../runtime.js';
import { failureOf } from '../scripts.js';
import type { Connection, Result } from '../ssh/connection.js';
import { upgradeScript } from '../upgrade/compose.js';
import { joinUrlIn } from './env.js';
import { keepsRoleFile, managedFilesOf } from './files.js';
import type { Inside } from './probe.js';
import { insideScript, readInside, TRACES } from './probe.js';
import {
  type Container,
  DATA,
  inspectScript,
  isMounted,
  type Project,
  parseProject,
  projectPreamble,
} from './project.js';

const LOOK_SECONDS = 60;

export const otherRole = (role: Role): Role => (role === 'server' ? 'agent' : 'server');

/** What Docker and Compose say of a host. */
export async function inspectProject({ connection, host }: Peer): Promise<Project | Unreachable> {
  const result = await connection.run(inspectScript(host), '', LOOK_SECONDS);
  return result.kind === 'done' ? parseProject(result) : unreachable(host, result);
}

function unreachable(host: Host, result: Exclude<Result, { kind: 'done' }>): Unreachable {
  if (result.kind === 'unreachable') return result;
  return { kind: 'unreachable', message: `${host.name} could not be looked at: ${failureOf(result)}.` };
}

/**
 * Looks at a Compose host in two commands: what Docker and Compose say, then what is in the containers. `entrypoint` is
 * given when installing the guards replaces the services' own.
 */
export async function observe(connection: Connection, host: Host, entrypoint?: string): Promise<HostObservation> {
  const seen = await inspectProject({ connection, host });
  if ('kind' in seen) return seen;
  const containers = Object.values(seen.containers).filter((each) => each !== null);
  const result = await connection.run(`${projectPreamble(host, ':')}${insideScript(containers)}`, '', LOOK_SECONDS);
  if (result.kind !== 'done') return unreachable(host, result);
  const observed = toObservation(host, seen, result.stdout, entrypoint !== undefined);
  const isPending =
    entrypoint !== undefined && Object.values(seen.definitions).some((each) => each && each.entrypoint !== entrypoint);
  return isPending ? { ...observed, hasGuards: false } : observed;
}

export function isUp(container: Container): boolean {
  return ['running', 'restarting', 'paused'].includes(container.state);
}

/** Another one after each start. */
export function instanceOf(container: Container): string {
  return `${container.id} ${container.startedAt}`;
}

/** The container whose settings describe the node: that of the role file's role, else one that is up. */
export function currentContainer({ containers, files }: Project): Container | undefined {
  const all = [containers.server, containers.agent].filter((each) => each !== null);
  return all.find(({ role }) => role === files.get('role')) ?? all.find(isUp) ?? all[0];
}

/** Every entrypoint gives a server the join-url file. The collection's gives an agent only K3S_URL, which comes from .env. */
function joinUrlOf(
  { files, env }: Project,
  container: Container,
  { isOwnEntrypoint }: Inside,
): Pick<ReachedHost, 'joinUrl' | 'hasStaleJoinUrl'> {
  const fromFile = container.role === 'server' || isOwnEntrypoint ? files.get('join-url') : undefined;
  if (fromFile) return { joinUrl: fromFile };
  const fromEnv = joinUrlIn(env, container.role)?.value;
  // Only Compose can resolve a value that has a variable or a comment in it.
  const joinUrl = fromEnv === undefined || /[$#]/.test(fromEnv) ? container.joinUrl : fromEnv;
  return { joinUrl, hasStaleJoinUrl: container.role === 'agent' && isUp(container) && joinUrl !== container.joinUrl };
}

function toObservation(host: Host, seen: Project, text: string, replacesEntrypoint: boolean): ReachedHost {
  const { containers, definitions, files, dockerError, composeError } = seen;
  const inside = { server: readInside('server', text), agent: readInside('agent', text) };
  const service = (role: Role): ServiceObservation => {
    const container = containers[role];
    const definition = definitions[role];
    return {
      state: container === null ? (definition === null ? 'absent' : 'stopped') : stateOf(container, inside[role]),
      name: container?.name ?? '',
      guarded: obeys(seen, inside, role) && isMounted(container, definition),
      restarts: container?.restarts ?? 0,
      instance: container === null ? '' : instanceOf(container),
      splitFlag: inside[role].splitFlag,
    };
  };
  const services = { server: service('server'), agent: service('agent') };
  const role = files.get('role');
  const roleFile = role === undefined ? null : role === 'server' || role === 'agent' ? role : 'nobody';
  const all = [containers.server, containers.agent].filter((each) => each !== null);
  const current = currentContainer(seen);
  const data = dataOf(seen, inside);
  return {
    kind: 'reached',
    services: dockerError === null ? known(services) : unknown(`docker: ${dockerError}`),
    roleFile,
    // Whatever Compose makes next is mounted: what runs may need a restart for it.
    hasGuards:
      upgradeScript(seen) === '' && Object.values(definitions).every((each) => each === null || isMounted(null, each)),
    appliedRole: files.get('applied-role'),
    managedFiles: managedFilesOf(host, seen),
    keepsRoleFile: keepsRoleFile(host),
    hostsHeadscale: containers.server?.hostsHeadscale === true,
    ...(current === undefined
      ? { joinUrl: files.get('join-url') ?? '' }
      : joinUrlOf(seen, current, inside[current.role])),
    cluster: files.get('cluster') || null,
    nodeName: current?.nodeName ?? null,
    datastore: data.datastore,
    tombstone: data.tombstone,
    token: all.length === 0 ? unknown('no container shows it') : known(all.some((each) => each.token)),
    dataDir: DATA,
    obstacle:
      composeError !== null
        ? `Its Compose project cannot be used: ${composeError}.`
        : obstacleOf(seen, inside, replacesEntrypoint),
  };
}

function stateOf(container: Container, inside: Inside): ServiceState {
  if (container.state === 'paused' || inside.k3s) return 'running';
  if (container.state === 'restarting' || inside.onItsWay) return 'starting';
  return container.state === 'running' ? 'held' : 'stopped';
}

/** The entrypoint of `role` obeys the role directory. One without a container is known by the other, which has the same. */
function obeys({ containers, definitions }: Project, inside: { readonly [R in Role]: Inside }, role: Role): boolean {
  if (containers[role] !== null) return inside[role].obeys;
  return inside[otherRole(role)].obeys && definitions[role]?.entrypoint === containers[otherRole(role)]?.entrypoint;
}

function obstacleOf(
  { containers, definitions }: Project,
  inside: { readonly [R in Role]: Inside },
  replacesEntrypoint: boolean,
): string | null {
  const all = [containers.server, containers.agent].filter((each) => each !== null);
  const stranger = all.find((each) => !inside[each.role].obeys);
  if (!replacesEntrypoint && stranger !== undefined) {
    return `The entrypoint ${stranger.entrypoint} of ${stranger.name} starts k3s whatever the role directory says. Update the collection exadev.github_runner to 2.34 or newer and run its playbook, or use the entrypoint of fleet-role's examples/node.`;
  }
  const service = (definitions.server ?? definitions.agent)?.service;
  if (service === undefined) return 'Its Compose files have no service that runs k3s server or k3s agent.';
  return all.length > 0 ? null : `It has no container that shows what k3s starts by: ${makeOne(service)}.`;
}

const makeOne = (service: string): string =>
  `make one, which starts nothing, with "docker compose up --no-start ${service}" in its project directory`;

/** What a server would start from, in its own container or in the volume that it shares with the agent's. */
function dataOf(
  seen: Project,
  inside: { readonly [R in Role]: Inside },
): { readonly datastore: Known<DatastoreObservation>; readonly tombstone: Known<boolean> } {
  const { containers, definitions, volumes } = seen;
  const volume = (role: Role) => definitions[role]?.volumes.find(({ target }) => target === DATA)?.source;
  const source = volume('server');
  const where = containers.server ?? (source === volume('agent') ? containers.agent : null);
  if (where === null) {
    if (source === undefined || (!source.includes('/') && !volumes.has(source))) {
      return { datastore: known('none'), tombstone: known(false) };
    }
    const why = unknown(`no container shows what is in ${source}: ${makeOne(definitions.server?.service ?? 'k3s')}`);
    return { datastore: why, tombstone: why };
  }
  const { has } = inside[where.role];
  const [etcd, sqlite] = [has(TRACES.etcd), has(TRACES.sqlite)];
  const datastore = (): Known<DatastoreObservation> => {
    if (etcd.kind === 'unknown') return etcd;
    if (etcd.value) return known('etcd');
    return sqlite.kind === 'unknown' ? sqlite : known(sqlite.value ? 'sqlite' : 'none');
  };
  return { datastore: datastore(), tombstone: has(TRACES.tombstone) };
}
