// Scripts that write and remove fleet-role's files in a Compose project directory. None of them touches a container.
//
// Those files are those of the role directory, and the override: a Compose file that mounts the role directory into
// both services, and that COMPOSE_FILE in `.env` lists.

import type { Host } from '#core/fleet/fleet.js';
import { isOverride, isOverrideListedByPlaybook, OVERRIDE } from '#core/fleet/tools/collection-override.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { quote } from '#core/text/quoting.js';
import { remoteScript } from '../remote/script.js';
import { type EnvEdit, editsForJoinUrl, isCollectionEnv, variableIn } from './env.js';
import { HOST_DIRECTORY, type Project, ROLE_FILES, ROLE_MOUNT, SHARED_FILES } from './project.js';
import { areServicesMounted, isContainerMounted } from './role-directory.js';
import { writeRoleFilesScript } from './role-files.js';

export const FILE_FUNCTIONS =
  remoteScript('adapters/hosts/compose/private-file.sh') +
  remoteScript('adapters/hosts/compose/files.sh', { OVERRIDE, ROLE_MOUNT });

/**
 * Edits `.env` on the host, because it holds secrets. Makes it private, and preserves its owner and all other lines.
 */
export function editEnvScript(edits: readonly EnvEdit[]): string {
  if (edits.length === 0) return '';
  const changes = edits.filter(({ line }) => line !== null).map(sedCommand);
  const added = edits.filter(({ line }) => line === null).map(({ text }) => text ?? '');
  return `${FILE_FUNCTIONS}edit_env ${[changes.join('\n'), ...added].map(quote).join(' ')}\n`;
}

/** A replacement starts at the variable's name, so that a leading `export` stays. */
function sedCommand({ line, text }: EnvEdit): string {
  if (text === null) return `${line}d`;
  const escaped = text.replace(/[\\|&]/g, '\\$&');
  return `${line}s|[A-Z].*|${escaped}|`;
}

export function separatorIn(env: Project['env']): string {
  return variableIn(env, 'COMPOSE_PATH_SEPARATOR')?.value || ':';
}

/**
 * The content of the override.
 *
 * `create_host_path: false` keeps Docker from replacing a lost role directory with an empty one. The collection's
 * projects do without it, because its playbook overwrites the file without that option, and Compose would recreate the
 * containers for the difference.
 */
function overrideText({ definitions, env, roleDirectory: { volume } }: Project): string {
  const mount =
    volume !== null || isCollectionEnv(env)
      ? `"${volume?.key ?? `./${HOST_DIRECTORY}`}:${ROLE_MOUNT}:ro"`
      : `{ type: bind, source: ./${HOST_DIRECTORY}, target: ${ROLE_MOUNT}, read_only: true, bind: { create_host_path: false } }`;
  const services = Object.values(definitions).map((each) =>
    each === null ? '' : `  ${each.service}:\n    volumes: [${mount}]\n`,
  );
  const volumes = volume === null ? '' : `volumes:\n  ${volume.key}: {}\n`;
  return `# Written by fleet-role: k3s starts only in the role that the role file names.\nservices:\n${services.join('')}${volumes}`;
}

/** The value of COMPOSE_FILE that lists the override, and whether the project uses that file already. */
export function composeFilesWithOverride({ containers, env }: Project): { value: string; isListed: boolean } {
  const listed = variableIn(env, 'COMPOSE_FILE')?.value.split(separatorIn(env));
  // Without COMPOSE_FILE, a container's label shows which files are in use.
  const inUse = listed ?? (containers.server ?? containers.agent)?.files ?? [];
  const [first = 'docker-compose.yml', ...others] = inUse;
  const files = inUse.some(isOverride) ? inUse : [first, ...others, first.replace(/[^/]*$/, OVERRIDE)];
  return { value: files.join(separatorIn(env)), isListed: listed?.some(isOverride) === true };
}

/**
 * Adds the override that mounts the role directory to COMPOSE_FILE, as the collection does. An existing one is reused,
 * unless it is ours and predates the project's volume.
 */
export function installOverrideScript(project: Project): string {
  const { env, override, roleDirectory } = project;
  const createDirectory = roleDirectory.volume === null ? `mkdir -p ${HOST_DIRECTORY} || exit 1\n` : '';
  if (areServicesMounted(project)) return `${createDirectory}:`;
  const isReplaced = override === null || (override === 'own' && roleDirectory.volume !== null);
  const write = isReplaced ? `replace_file 644 ${OVERRIDE} ${quote(overrideText(project))}\n` : '';
  const { value } = composeFilesWithOverride(project);
  const list = editEnvScript([{ line: variableIn(env, 'COMPOSE_FILE')?.line ?? null, text: `COMPOSE_FILE=${value}` }]);
  return `${FILE_FUNCTIONS}${createDirectory}${write}check_override ${quote(value)}\n${list}`;
}

/** Whether the collection still needs `SHARED_FILES` once fleet-role no longer manages the host. */
export function keepsRoleFile(host: Host): boolean {
  return host.collectionController || host.eligible === true;
}

/** Without the join-url file, the server container would restart with the outdated URL in its environment. */
export function needsJoinUrlFile(host: Host, project: Project): boolean {
  const { server } = project.containers;
  const url = project.files.get('join-url');
  if (!url || server === null || host.role !== 'server') return false;
  return isContainerMounted(project, server) && ![url, ''].includes(server.joinUrl);
}

function removableRoleFiles(host: Host, project: Project): readonly string[] {
  const existing = ROLE_FILES.filter((name) => project.files.has(name));
  if (keepsRoleFile(host)) return existing.filter((name) => !SHARED_FILES.includes(name));
  if (needsJoinUrlFile(host, project)) return existing.filter((name) => name !== 'join-url');
  return existing;
}

function editsToUnlistOverride({ env }: Project): readonly EnvEdit[] {
  return env.flatMap(({ name, value, line }) => {
    const files = name === 'COMPOSE_FILE' ? value.split(separatorIn(env)) : [];
    if (!files.some(isOverride)) return [];
    const others = files.filter((path) => !isOverride(path));
    return { line, text: others.length === 0 ? null : `COMPOSE_FILE=${others.join(separatorIn(env))}` };
  });
}

/** Earlier releases wrote a changed join URL to the join-url file only, so .env may still name a former server. */
function editsToKeepJoinUrl(host: Host, { env, files }: Project): readonly EnvEdit[] {
  const url = files.get('join-url') ?? '';
  const isLost = /^https:\/\/[\w.:[\]-]+$/.test(url) && !keepsRoleFile(host) && !host.bootstrap;
  return isLost ? editsForJoinUrl(env, host.role, url) : [];
}

/** What `removeManagedFilesScript` would remove from this host. */
export function classifyManagedFiles(host: Host, project: Project): ReachedHost['managedFiles'] {
  const files = removableRoleFiles(host, project);
  const hasOverride =
    !isOverrideListedByPlaybook(host) && (project.override !== null || editsToUnlistOverride(project).length > 0);
  if (files.some((name) => !SHARED_FILES.includes(name)) || (hasOverride && project.override === 'own')) return 'own';
  // The playbook always leaves its override on the host. If that is missing and the volume has files, fleet-role was
  // turned off by a release that did not know the volume.
  if (files.length > 0 && project.roleDirectory.volume !== null && project.belongsToCollection && !project.override)
    return 'own';
  return hasOverride || files.length > 0 ? 'shared' : 'none';
}

/**
 * Removes the role files and the override, except what the collection keeps. The override goes last, because it says
 * where the files are, and is unlisted first, because Compose fails on a missing file. The role directory stays: running
 * containers mount it and cannot restart without it.
 */
export function removeManagedFilesScript(host: Host, project: Project): string {
  const override = isOverrideListedByPlaybook(host)
    ? ''
    : `${editEnvScript(editsToUnlistOverride(project))}rm -f ${OVERRIDE} || exit 1\n`;
  const files = removableRoleFiles(host, project).map((name) => [name, null]);
  const removeFiles = writeRoleFilesScript(project, Object.fromEntries(files));
  return editEnvScript(editsToKeepJoinUrl(host, project)) + removeFiles + override;
}
