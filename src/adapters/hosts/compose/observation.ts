// Builds the observation of a Compose host, which the planner reads: its services, role file, guards, join URL and
// datastore, and anything that keeps steps from changing it. The inputs are the inspected Compose project and the
// output of the probes that ran in its containers. observe.ts collects both, and this file contacts no host.

import { parseCriticalFlags } from '#core/fleet/critical-flags.js';
import type { Host, Role } from '#core/fleet/fleet.js';
import type { RoleFile } from '#core/operations/host-files.js';
import {
  parseRegradeLevel,
  type ReachedHost,
  type ServiceObservation,
  type ServiceState,
} from '#core/state/observed/host.js';
import { known, unknown, valueOr } from '#core/state/observed/known.js';
import { upgradeScript } from '../format-migration/compose.js';
import { listStranded } from '../format-migration/role-volume.js';
import { assessStability } from '../probes/crash-loop.js';
import { parseRecoveryFiles } from '../recovery/files.js';
import { maskTrailingText } from '../remote/redact-secrets.js';
import { composeCommand, explainMissedNode, missingServices, recreateCommands, restoreCommands } from './advice.js';
import { observeDatastore, unknownDatastore } from './datastore.js';
import { editsForPeerAddress, isLiteral, joinUrlIn, variableIn } from './env.js';
import { classifyManagedFiles, keepsRoleFile, needsJoinUrlFile } from './files.js';
import { type Probe, parseProbe } from './probe.js';
import {
  CONTAINER_DATA_DIR,
  type Container,
  currentContainer,
  type Definition,
  HOST_DIRECTORY,
  INSTALLED_ENTRYPOINT,
  instanceOf,
  isUp,
  listContainers,
  otherRole,
  type Project,
} from './project.js';
import { isContainerMounted, isServiceMounted } from './role-directory.js';
import { UNSEEN_FIX } from './role-files.js';
import { missingPeerAddress, staleServerSettings } from './server-settings.js';
import { observeStorage } from './volumes/owning-role.js';

type Probes = Readonly<Record<Role, Probe>>;

export function buildObservation(host: Host, project: Project, probeOutput: string): ReachedHost {
  const { containers, files } = project;
  const probe = { server: parseProbe('server', probeOutput), agent: parseProbe('agent', probeOutput) };
  const services = { server: observeService(project, probe, 'server'), agent: observeService(project, probe, 'agent') };
  const all = listContainers(project);
  const current = currentContainer(project);
  const currentProbe = current && probe[current.role];
  const whyUnknown = explainUnknownServices(host, project, probe);
  const {
    datastore,
    hasUnmigratedSqlite = false,
    tombstone,
  } = whyUnknown === null ? observeDatastore(host, project, probeOutput) : unknownDatastore(whyUnknown);
  // Only a server without a datastore is going to join as a new member, and so needs the right peer address.
  const hasNoDatastore = valueOr(datastore, null) === 'none';
  return {
    kind: 'reached',
    services: whyUnknown === null ? known(services) : unknown(whyUnknown),
    engine: whyUnknown === project.dockerError ? project.engine : undefined,
    missingServices: missingServices(host, project),
    roleFile: project.unreadFiles === null ? parseRoleFile(files.get('role')) : 'unknown',
    roleVolume: observeRoleVolume(host, project),
    ...observeGuards(project),
    serverLeftovers: serverLeftovers(host, project),
    trustedCa: currentProbe?.trustedCa,
    serverCa: probe.server.serverCa,
    trustedBundle: currentProbe?.trustedBundle,
    serverBundle: probe.server.serverBundle,
    firstExpiry: currentProbe?.firstExpiry,
    time: probe.server.time ?? probe.agent.time,
    apiPort: probe.server.apiPort,
    containerAllowsServer: services.server.guarded && probe.server.allowsServer,
    takenDown: restoreCommands(host, project),
    recreateCommands: recreateCommands(host, project),
    staleSettings: services.server.state === 'running' ? staleServerSettings(host, project) : [],
    needsJoinUrlFile: needsJoinUrlFile(host, project),
    appliedRole: files.get('applied-role'),
    managedFiles: classifyManagedFiles(host, project),
    keepsRoleFile: keepsRoleFile(host),
    hostsHeadscale: containers.server?.hostsHeadscale === true,
    ...observeJoinUrl(project, current, probe),
    clusterId: files.get('cluster') || null,
    wasOnSqlite: files.has('sqlite'),
    recovery: parseRecoveryFiles(nameRoleDirectory(project), (name) => files.get(name)),
    nodeName: current?.nodeName ?? null,
    datastore,
    hasUnmigratedSqlite,
    tombstone,
    token:
      all.length === 0 ? unknown('the host has no k3s container to inspect') : known(all.some((each) => each.token)),
    hasAgentToken: probe.server.hasAgentToken,
    nodePasswords: listNodePasswords(all, probe),
    storage: whyUnknown === null && all.length > 0 ? observeStorage(project, services) : undefined,
    dataDir: CONTAINER_DATA_DIR,
    obstacle: explainUnchangeable(host, project, probe) ?? (hasNoDatastore ? missingPeerAddress(host, project) : null),
  };
}

function observeService(project: Project, probe: Probes, role: Role): ServiceObservation {
  const container = project.containers[role];
  const definition = project.definitions[role];
  const state = isUninstalled(project, probe) ? 'absent' : classifyService(container, definition, probe[role]);
  const restarts = container?.restarts ?? 0;
  const awaitsRestart = container?.state === 'restarting';
  const regradeLevel = role === 'server' && probe.server.k3s ? parseRegradeLevel(probe.server.regradeLevel) : undefined;
  return {
    state,
    ...assessStability({ state, awaitsRestart, restarts, ageSeconds: probe[role].ageSeconds }),
    name: container?.name ?? '',
    guarded: enforcesRole(project, probe, role) && readsRoleDirectory(project, probe, role),
    restarts,
    instance: container === null ? '' : instanceOf(container),
    taints: probe[role].taints,
    splitFlag: probe[role].splitFlag ?? (regradeLevel === 'etcd-only' ? 'disable-apiserver' : undefined),
    regradeLevel,
    ...(role === 'server' ? observeCriticalFlags(project, probe) : {}),
  };
}

/**
 * The flags come from the service's arguments and from its entrypoint, which a host that has never been a server has in
 * its agent's container. They are unknown if k3s also reads a configuration file.
 */
function observeCriticalFlags(
  project: Project,
  probe: Probes,
): Pick<ServiceObservation, 'criticalFlags' | 'hasEstimatedFlags'> {
  const definition = project.definitions.server;
  if (definition === null || definition.hasConfigFile || probe.server.hasConfigFile) return {};
  // A variable such as `$EXTRA_ARGS` may stand for any flags.
  const { words } = definition;
  if (words.some((word) => word.startsWith('$'))) return {};
  const isFromImage = definition.entrypoint === '';
  const container = listContainers(project).find(
    ({ entrypoint }) => isFromImage || entrypoint === definition.entrypoint,
  );
  const script = container && probe[container.role];
  // fleet-role's entrypoint passes its arguments on, and adds no critical flag.
  if (definition.entrypoint === INSTALLED_ENTRYPOINT || script?.isOwnEntrypoint)
    return { criticalFlags: parseCriticalFlags(words) };
  if (!script?.enforcesRole) return {};
  return { criticalFlags: parseCriticalFlags([...script.entrypointWords, ...words]), hasEstimatedFlags: true };
}

/**
 * The collection keeps its entrypoint in a volume too. After `docker compose down --volumes` or a reset of the virtual
 * machine, only its playbook can make k3s start again, and that must wait for a fence like any other installation.
 */
function isUninstalled(project: Project, probe: Probes): boolean {
  const all = listContainers(project);
  const isLacking = ({ role }: Container): boolean => probe[role].lacksEntrypoint && !probe[role].k3s;
  return project.roleDirectory.volume !== null && all.length > 0 && all.every(isLacking);
}

/** A container that is up without running k3s is `held`: its guards keep it idle. */
function classifyService(container: Container | null, definition: Definition | null, probe: Probe): ServiceState {
  if (container === null) return definition === null ? 'absent' : 'stopped';
  if (container.state === 'paused' || probe.k3s) return 'running';
  if (container.state === 'restarting' || probe.isStarting || isUnprobed(container, probe)) return 'starting';
  return container.state === 'running' ? 'held' : 'stopped';
}

/**
 * The probe failed in a running container, so its process list says nothing. The cause is a crash loop, or a fault that
 * keeps `docker exec` from working.
 */
export function isUnprobed(container: Container, probe: Probe): boolean {
  return container.state === 'running' && !probe.isComplete;
}

/**
 * Whether the entrypoint enforces the role file. A role without a container is judged by the other role's container, if
 * both use the same entrypoint.
 */
function enforcesRole({ containers, definitions }: Project, probe: Probes, role: Role): boolean {
  if (containers[role] !== null) return probe[role].enforcesRole;
  const other = otherRole(role);
  return probe[other].enforcesRole && definitions[role]?.entrypoint === containers[other]?.entrypoint;
}

/** Whether the role's container reads the role directory, and its next one will. */
function readsRoleDirectory(project: Project, probe: Probes, role: Role): boolean {
  const [container, definition] = [project.containers[role], project.definitions[role]];
  if (definition !== null && !isServiceMounted(project, definition)) return false;
  return container === null || (isContainerMounted(project, container) && !missesRoleFile(project, probe, container));
}

/** A Mac may not share the project directory with Docker. A container also keeps a directory that has been replaced. */
function missesRoleFile(project: Project, probe: Probes, container: Container): boolean {
  return project.files.has('role') && probe[container.role].lacksRoleFile && isContainerMounted(project, container);
}

const nameRoleDirectory = ({ roleDirectory }: Project): string => roleDirectory.volume?.name ?? HOST_DIRECTORY;

function observeRoleVolume(host: Host, project: Project): ReachedHost['roleVolume'] {
  const name = project.roleDirectory.volume?.name;
  if (name === undefined) return undefined;
  // Without a container, this is the name that Compose gives to an image that it builds.
  const image =
    currentContainer(project)?.imageName ?? `${host.composeProject}-${project.definitions[host.role]?.service}`;
  return { name, image, hasStrandedFiles: listStranded(project).length > 0 };
}

/** Why the containers that were found say nothing reliable about the node. Null if they do. */
function explainUnknownServices(host: Host, project: Project, probe: Probes): string | null {
  // A container that has restarted may be in a crash loop, which explains a failed probe.
  const silent = listContainers(project).find((each) => each.restarts === 0 && isUnprobed(each, probe[each.role]));
  const execFailure = silent ? `"docker exec" does not work in the container ${silent.name}` : null;
  return explainMissedNode(host, project) ?? execFailure ?? project.unreadFiles;
}

/** Any content other than a role, such as the empty file of a fence, allows neither role. */
function parseRoleFile(text: string | undefined): RoleFile {
  if (text === undefined) return null;
  return text === 'server' || text === 'agent' ? text : 'nobody';
}

/** Describes the guards that a new container would get. A running one may need a restart to get the mount. */
export function observeGuards(
  project: Project,
): Pick<ReachedHost, 'hasGuards' | 'hasEarlierGuards' | 'guardDifferences'> {
  const guardDifferences: string[] = [];
  const directory = nameRoleDirectory(project);
  for (const definition of Object.values(project.definitions)) {
    if (definition !== null && !isServiceMounted(project, definition))
      guardDifferences.push(`the service ${definition.service} does not mount ${directory}`);
  }
  // While the Docker engine is down, an error in the Compose files is not reported, and leaves no service.
  if (project.engine !== undefined && Object.values(project.definitions).every((each) => each === null))
    guardDifferences.push(`no Compose file mounts ${directory}`);
  if (listStranded(project).length > 0)
    guardDifferences.push(`fleet-role's files are in ${HOST_DIRECTORY}, but k3s reads the volume ${directory}`);
  for (const name of project.format1.modifiedScripts) guardDifferences.push(`fleet-role.d/${name} was modified`);
  const isIntact = guardDifferences.length === 0;
  const isCurrent = upgradeScript(project) === '';
  return { hasGuards: isIntact && isCurrent, hasEarlierGuards: isIntact && !isCurrent, guardDifferences };
}

/** The server settings in the `.env` of an agent. An eligible host may have them, since its role file alone decides. */
export function serverLeftovers(host: Host, { env, files }: Project): readonly string[] {
  if (files.get('role') !== 'agent' || host.eligible === true) return [];
  const settings: string[] = [];
  // With only the server's profile, `docker compose up` leaves the agent out.
  const profiles = variableIn(env, 'COMPOSE_PROFILES')?.value.split(/\s*,\s*/) ?? [];
  if (profiles.includes('server') && !profiles.includes('agent')) settings.push('COMPOSE_PROFILES=server in .env');
  // The collection's playbook fails on an agent that has an etcd peer address.
  if (host.role === 'agent' && editsForPeerAddress(env, 'agent', host).length > 0)
    settings.push('K3S_ETCD_PEER_ADDRESS in .env');
  return settings;
}

/**
 * The URL that k3s would join at its next start. It comes from the join-url file, or else from `.env`, or else from the
 * container's environment. With the collection's entrypoint, an agent ignores the file and reads only K3S_URL.
 */
function observeJoinUrl(
  { files, env }: Project,
  container: Container | undefined,
  probe: Probes,
): Pick<ReachedHost, 'joinUrl' | 'hasStaleJoinUrl' | 'containerJoinUrl'> {
  if (container === undefined) return { joinUrl: files.get('join-url') ?? '' };
  const { role } = container;
  const { isOwnEntrypoint } = probe[role];
  const fromFile = role === 'server' || isOwnEntrypoint ? files.get('join-url') : undefined;
  const variable = joinUrlIn(env, role);
  const fromEnv = variable !== undefined && isLiteral(variable) ? variable.value : undefined;
  // A new URL in `.env` leaves such a container outdated until it is recreated.
  const followsEnv = fromEnv !== undefined && (role === 'server' || !isOwnEntrypoint);
  const atCreation = followsEnv ? { containerJoinUrl: container.joinUrl } : {};
  if (fromFile) return { joinUrl: fromFile, ...atCreation };
  const joinUrl = maskTrailingText(fromEnv ?? container.joinUrl);
  const hasStaleJoinUrl = role === 'agent' && isUp(container) && joinUrl !== container.joinUrl;
  return { joinUrl, ...atCreation, hasStaleJoinUrl };
}

/** Undefined unless every container could be read. A container without a password adds nothing. */
function listNodePasswords(containers: readonly Container[], probe: Probes): readonly string[] | undefined {
  const passwords = containers.flatMap(({ role }) => probe[role].nodePassword ?? []);
  const areAllRead = containers.length > 0 && passwords.length === containers.length;
  return areAllRead ? passwords.filter(Boolean) : undefined;
}

/** Why no step can change this host, and the fix. Null if steps can. */
function explainUnchangeable(host: Host, project: Project, probe: Probes): string | null {
  const { definitions, composeError } = project;
  if (composeError !== null) return `The Compose project cannot be used: ${composeError}.`;
  // The services are unknown in this case, and that reason already has its own advice.
  if (explainMissedNode(host, project) !== null) return null;
  if (project.roleDirectory.obstacle !== null) return project.roleDirectory.obstacle;
  if (isUninstalled(project, probe)) {
    const why = 'Its entrypoint is missing, and the playbook that restores it accepts no fence on an eligible host.';
    return host.eligible === true ? why : null;
  }
  const all = listContainers(project);
  const blind = all.find((each) => missesRoleFile(project, probe, each));
  if (blind !== undefined)
    return `The container ${blind.name} does not see ${nameRoleDirectory(project)}/role. ${UNSEEN_FIX}.`;
  const unguarded = all.find((each) => !probe[each.role].enforcesRole);
  if (unguarded !== undefined) {
    // The collection's entrypoint sets k3s flags that fleet-role's lacks.
    const fix = project.belongsToCollection
      ? 'Update the collection exadev.github_runner to 2.34 or newer and run its playbook.'
      : "If the collection exadev.github_runner installed it, update that to 2.34 or newer. Otherwise use the entrypoint of fleet-role's examples/node, and pass it the same k3s flags.";
    return `The entrypoint ${unguarded.entrypoint} of ${unguarded.name} ignores the role file. ${fix}`;
  }
  const service = (definitions.server ?? definitions.agent)?.service;
  if (service === undefined) return 'The Compose files define no service that runs k3s server or k3s agent.';
  if (all.length > 0) return null;
  const command = composeCommand(host, project, 'up', '--no-start', service);
  return `The host has no k3s container. Run "${command}" there.`;
}
