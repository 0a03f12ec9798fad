// The `docker compose` commands that reports suggest to the operator, and the findings that call for them.

import { join } from 'shlex';
import { dockerCommand, type Host } from '#core/fleet/fleet.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { enterDirectory } from '#core/text/quoting.js';
import { isLiteral, variableIn } from './env.js';
import { type Definition, isFence, type Project } from './project.js';

/** A Compose command for the operator to paste on the host. It selects the project that fleet-role works on. */
export function composeCommand(host: Host, project: Project, ...args: readonly string[]): string {
  return commandInProject(host, '', [...fileOptions(host, project), ...args]);
}

/** `prefix` is shell text that precedes the word `docker`, such as the start of a pipeline. */
export function commandInProject(host: Host, prefix: string, args: readonly string[]): string {
  const compose = join([...dockerCommand(host), 'compose', '-p', host.composeProject, ...args]);
  return `${enterDirectory(host.directory)} && ${prefix}${compose}`;
}

/** Names the Compose files that are listed only in the inventory. */
export function fileOptions(host: Host, { env }: Project): readonly string[] {
  const needsFiles = host.composeFiles.length > 0 && variableIn(env, 'COMPOSE_FILE') === undefined;
  return needsFiles ? ['docker-compose.yml', ...host.composeFiles].flatMap((file) => ['-f', file]) : [];
}

/** The service that should run: that of the role file, or else of the declared role. */
function definitionToRun(host: Host, { files, definitions }: Project): Definition | null {
  const recorded = files.get('role');
  return definitions[recorded === 'server' || recorded === 'agent' ? recorded : host.role];
}

const hasNoContainer = ({ containers }: Project): boolean => containers.server === null && containers.agent === null;

/** The commands that start, and that only create, a node whose containers were removed by `docker compose down`. */
export function restoreCommands(host: Host, project: Project): ReachedHost['takenDown'] {
  const service = definitionToRun(host, project)?.service;
  if (service === undefined || !hasNoContainer(project) || explainMissedNode(host, project) !== null) return undefined;
  return {
    role: service === project.definitions.server?.service ? 'server' : 'agent',
    start: composeCommand(host, project, 'up', '--detach', service),
    create: composeCommand(host, project, 'up', '--no-start', service),
  };
}

/**
 * The command that recreates each role's container. It needs no `--profile`, because naming a service activates that.
 */
export function recreateCommands(host: Host, project: Project): NonNullable<ReachedHost['recreateCommands']> {
  const up = (definition: Definition | null): string | undefined =>
    definition === null ? undefined : composeCommand(host, project, 'up', '--detach', definition.service);
  return { server: up(project.definitions.server), agent: up(project.definitions.agent) };
}

/**
 * The profiles with which the project is started; null if they cannot be known. The collection leaves COMPOSE_PROFILES
 * unset, and passes the profile of the host's k3s service on the command line.
 */
function activeProfiles({ env }: Project, node: Definition): readonly string[] | null {
  const variable = variableIn(env, 'COMPOSE_PROFILES');
  if (variable === undefined) return node.profiles.length > 1 ? null : node.profiles;
  return isLiteral(variable) ? variable.value.split(/\s*,\s*/).filter(Boolean) : null;
}

/**
 * The other services that Compose would start with the node, but that have no container. Undefined if there are none.
 */
export function missingServices(host: Host, project: Project): ReachedHost['missingServices'] {
  const node = definitionToRun(host, project);
  const isFenced = isFence(project.files.get('role'));
  if (node === null || isFenced || explainMissedNode(host, project) !== null) return undefined;
  // A k3s container is also found by its name. If it belongs to another project, the other containers were not listed.
  if (project.created.some((each) => each.project !== host.composeProject)) return undefined;
  const active = activeProfiles(project, node);
  if (active === null || active.some((profile) => profile.includes('$'))) return undefined;
  const isActive = (profile: string): boolean => active.includes(profile) || active.includes('*');
  const names = project.otherServices
    .filter(({ profiles, replicas }) => Number(replicas) > 0 && (profiles.length === 0 || profiles.some(isActive)))
    .map(({ service }) => service)
    .filter((service) => !project.created.some((each) => each.service === service));
  if (names.length === 0) return undefined;
  // Compose rejects a service that depends on one whose profile is not active, even with --no-deps.
  const profiles = [...new Set([...active, ...node.profiles])].flatMap((profile) => ['--profile', profile]);
  return { names, command: composeCommand(host, project, ...profiles, 'up', '--detach', '--no-deps', ...names) };
}

/**
 * Why the inspection may have missed the node, because Docker failed or because fleet-role looked in the wrong place.
 * Null if nothing suggests that.
 */
export function explainMissedNode(host: Host, project: Project): string | null {
  if (!project.hasDirectory && host.connection.type === 'local')
    return `the project directory ${host.directory} does not exist on this machine, which ansible_connection: local selects. Run fleet-role on ${host.name}, or connect to it over SSH`;
  if (project.dockerError !== null) return project.dockerError;
  const service = definitionToRun(host, project)?.service;
  if (service === undefined || !hasNoContainer(project) || project.hasOwnVolumes) return null;
  const create = composeCommand(host, project, 'up', '--no-start', service);
  return `the Docker context ${project.context} has no container or volume of the project ${host.composeProject}. If the node runs in another context ("docker context ls"), set github_runner_cluster_docker_context to it. If this is the right engine, create the container without starting it: "${create}"`;
}
