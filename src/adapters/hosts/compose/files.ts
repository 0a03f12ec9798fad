// Scripts that write and remove fleet-role's files in a Compose project directory. None of them touches a container.
//
// Those files are the role directory, fleet-role.d, and the override: a Compose file that mounts the role directory
// into both services, and that COMPOSE_FILE in `.env` lists.

import type { Host } from '#core/fleet/fleet.js';
import { isOverride, isOverrideListedByPlaybook, OVERRIDE } from '#core/fleet/tools/collection-override.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { quote } from '#core/text/quoting.js';
import { remoteScript } from '../remote/script.js';
import { type EnvEdit, editsForJoinUrl, isCollectionEnv, variableIn } from './env.js';
import { isMounted, type Project, ROLE_FILES, ROLE_MOUNT } from './project.js';

export const FILE_FUNCTIONS =
  remoteScript('adapters/hosts/compose/private-file.sh') +
  remoteScript('adapters/hosts/compose/files.sh', { OVERRIDE, ROLE_MOUNT });

/** Replaces each file in the role directory atomically. Null removes the file. */
export function writeRoleFilesScript(files: Readonly<Record<string, string | null>>): string {
  const commands = Object.entries(files).map(([name, text]) => {
    if (text === null) return `rm -f ${name}`;
    const content = text === '' ? '' : `${text}\n`;
    return `printf '%s' ${quote(content)} >.${name}.new && mv -f .${name}.new ${name}`;
  });
  return `(mkdir -p fleet-role.d && cd fleet-role.d && ${commands.join(' && ')}) || exit 1\n`;
}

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
function overrideText({ definitions, env }: Project): string {
  const mount = isCollectionEnv(env)
    ? `"./fleet-role.d:${ROLE_MOUNT}:ro"`
    : `{ type: bind, source: ./fleet-role.d, target: ${ROLE_MOUNT}, read_only: true, bind: { create_host_path: false } }`;
  const services = Object.values(definitions).map((each) =>
    each === null ? '' : `  ${each.service}:\n    volumes: [${mount}]\n`,
  );
  return `# Written by fleet-role: k3s starts only in the role that fleet-role.d names.\nservices:\n${services.join('')}`;
}

/**
 * Adds the override that mounts the role directory to COMPOSE_FILE, as the collection does. An existing one is reused.
 */
export function installOverrideScript(project: Project): string {
  const { containers, definitions, env } = project;
  if (Object.values(definitions).every((each) => each === null || isMounted(null, each)))
    return 'mkdir -p fleet-role.d';
  const list = variableIn(env, 'COMPOSE_FILE');
  // Without COMPOSE_FILE, a container's label shows which files are in use.
  const files = list?.value.split(separatorIn(env)) ?? (containers.server ?? containers.agent)?.files ?? [];
  const first = files[0] ?? 'docker-compose.yml';
  const baseFiles = files.length === 0 ? [first] : files;
  const overridePath = first.replace(/[^/]*$/, OVERRIDE);
  const value = [...baseFiles, overridePath].join(separatorIn(env));
  return `${FILE_FUNCTIONS}write_override ${quote(overrideText(project))} ${quote(value)}
${editEnvScript([{ line: list?.line ?? null, text: `COMPOSE_FILE=${value}` }])}`;
}

/** The files of the role directory that the collection exadev.github_runner writes and reads as well. */
const SHARED_FILES: readonly string[] = ['role', 'join-url'];

/** Whether the collection still needs `SHARED_FILES` once fleet-role no longer manages the host. */
export function keepsRoleFile(host: Host): boolean {
  return host.collectionController || host.eligible === true;
}

/** Without the join-url file, the server container would restart with the outdated URL in its environment. */
export function needsJoinUrlFile(host: Host, { files, containers: { server } }: Project): boolean {
  const url = files.get('join-url');
  if (!url || server === null || host.role !== 'server') return false;
  return isMounted(server, null) && ![url, ''].includes(server.joinUrl);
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
  return hasOverride || files.length > 0 ? 'shared' : 'none';
}

/**
 * Removes the override and the role files, except what the collection keeps. The override is unlisted first, because
 * Compose fails on a missing file. The role directory stays: running containers mount it and cannot restart without it.
 */
export function removeManagedFilesScript(host: Host, project: Project): string {
  const override = isOverrideListedByPlaybook(host)
    ? ''
    : `${editEnvScript(editsToUnlistOverride(project))}rm -f ${OVERRIDE} || exit 1\n`;
  const files = removableRoleFiles(host, project).map((name) => [name, null]);
  return (
    editEnvScript(editsToKeepJoinUrl(host, project)) +
    override +
    (files.length === 0 ? '' : writeRoleFilesScript(Object.fromEntries(files)))
  );
}
