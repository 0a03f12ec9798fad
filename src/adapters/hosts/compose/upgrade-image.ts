// Upgrades the k3s image of a Compose host, through the functions of image.sh.
//
// An upgrade has two halves. Before the first drain, the new image is staged on every host under a name that Compose
// does not use, and `.env` stays as it is. A playbook run or a reboot therefore still starts the old release. Each
// node's restart then writes K3S_VERSION in `.env`, and gives the staged image the service's name. The old image
// is kept under a third name, so that a rollback needs neither a build nor a registry.
//
// For example, n1 builds fleet-role-staged:github-runner-server, which its restart renames to github-runner-k3s.

import { join } from 'shlex';
import { asset } from '#assets.js';
import { type Host, ROLES, type Role } from '#core/fleet/fleet.js';
import { parseK3sVersion, releaseOf, versionsDiffer } from '#core/fleet/k3s-version.js';
import type { ImageEvidence } from '#core/state/observed/preflight-evidence.js';
import { quote } from '#core/text/quoting.js';
import { commandInProject, fileOptions } from './advice.js';
import { type EnvEdit, type EnvVariable, isLiteral, variableIn } from './env.js';
import { editEnvScript, separatorIn } from './files.js';
import { currentContainer, type Project } from './project.js';

export interface ImageUpgrade {
  readonly host: Host;
  readonly project: Project;
  readonly role: Role;
  readonly version: string;
}

/** The name does not depend on the version, so the image of an abandoned upgrade is replaced by the next one. */
function stagedName(host: Host, role: Role): string {
  return `fleet-role-staged:${host.composeProject}-${role}`;
}

const serviceOf = ({ project, role }: ImageUpgrade): string => project.definitions[role]?.service ?? '';

/**
 * The value of K3S_VERSION for a release. The collection writes a tag of rancher/k3s, such as `v1.33.7-k3s1`. Another
 * project may spell its current version with `+`, or without the `v`, and keeps that spelling.
 */
function spellVersion(env: readonly EnvVariable[], version: string): string {
  const current = variableIn(env, 'K3S_VERSION')?.value ?? '';
  if (parseK3sVersion(current) !== null && !versionsDiffer(current, version)) return current;
  const release = current.includes('+k3s') ? releaseOf(version) : releaseOf(version).replace('+', '-');
  return /^\d/.test(current) ? release.replace(/^v/, '') : release;
}

/** From here on, Compose reads the project as if `.env` had the new version. Sets the variables of `select_image`. */
export function selectImageScript(upgrade: ImageUpgrade): string {
  const { host, project, role, version } = upgrade;
  const previous = `fleet-role-previous:${host.composeProject}-${role}`;
  const args = [host.composeProject, serviceOf(upgrade), stagedName(host, role), previous, version]
    .map(quote)
    .join(' ');
  const override = `export K3S_VERSION=${quote(spellVersion(project.env, version))}\n`;
  return `${override}${asset('adapters/hosts/compose/image.sh')}select_image ${args}\n`;
}

/** Builds or pulls the new image. The image that has the service's name keeps it. */
export function stageImageScript(upgrade: ImageUpgrade, source: ImageEvidence['source']): string {
  const service = quote(serviceOf(upgrade));
  if (source === 'pull') return `${selectImageScript(upgrade)}pull_staged ${service} >&2`;
  const { override, files } = describeStagedBuild(upgrade);
  return `export K3S_VERSION=${quote(spellVersion(upgrade.project.env, upgrade.version))} COMPOSE_FILE=${quote(files)}
echo ${quote(override)} | compose build ${service} >&2`;
}

/** The same for the operator, who may have to run it in a terminal in which the keychain is unlocked. */
export function stageImageCommand(upgrade: ImageUpgrade, source: ImageEvidence['source']): string {
  const { host, project, version } = upgrade;
  const variable = `K3S_VERSION=${spellVersion(project.env, version)}`;
  const args = [source, serviceOf(upgrade)];
  if (source === 'pull')
    return commandInProject(host, `${join(['env', variable])} `, [...fileOptions(host, project), ...args]);
  const { override, files } = describeStagedBuild(upgrade);
  const prefix = `${join(['echo', override])} | ${join(['env', variable, `COMPOSE_FILE=${files}`])} `;
  return commandInProject(host, prefix, args);
}

/**
 * The project's Compose files, followed by one on standard input that renames the image. The project's name stays,
 * because Compose writes it into the image's labels.
 */
function describeStagedBuild(upgrade: ImageUpgrade): { readonly override: string; readonly files: string } {
  const { host, project, role } = upgrade;
  return {
    override: `services: {${serviceOf(upgrade)}: {image: ${stagedName(host, role)} }}`,
    files: [...listComposeFiles(host, project), '-'].join(separatorIn(project.env)),
  };
}

/** If Compose finds its files by itself, or through other variables, the container's label shows which they are. */
function listComposeFiles(host: Host, project: Project): readonly string[] {
  const list = variableIn(project.env, 'COMPOSE_FILE');
  if (list !== undefined && isLiteral(list)) return [list.value];
  const labelled = currentContainer(project)?.files ?? [];
  const isDeclared = list === undefined && host.composeFiles.length > 0;
  return isDeclared || labelled.length === 0 ? ['docker-compose.yml', ...host.composeFiles] : labelled;
}

/**
 * Exits unless the host has the new image, and keeps the old one. It must precede `installImageScript`. `verified` is
 * the release of the way back.
 */
export function requireImageScript(upgrade: ImageUpgrade, isCrashing: boolean, verified = ''): string {
  const image = upgrade.project.containers[upgrade.role]?.image;
  const keep = image ? `keep_previous ${quote(image)} ${isCrashing ? 'crashing' : 'other'} ${quote(verified)}\n` : '';
  return `${selectImageScript(upgrade)}require_version\n${keep}`;
}

/**
 * Writes the version and renames the staged image, unless that has been done. The running container keeps its image.
 * `edits` are the other changes of `.env`, which is replaced only once.
 */
export function installImageScript(upgrade: ImageUpgrade, edits: readonly EnvEdit[]): string {
  const staged = ROLES.map((role) => quote(stagedName(upgrade.host, role))).join(' ');
  return `${editEnvScript([...edits, ...editsForVersion(upgrade)])}install_image ${staged}\n`;
}

/** The collection's `.env` always has the line. Another gets it only if the service reads the variable. */
function editsForVersion({ project: { env, definitions }, role, version }: ImageUpgrade): readonly EnvEdit[] {
  const variable = variableIn(env, 'K3S_VERSION');
  const value = spellVersion(env, version);
  const isNeeded = variable === undefined ? definitions[role]?.readsVersion : variable.value !== value;
  return isNeeded ? [{ line: variable?.line ?? null, text: `K3S_VERSION=${value}` }] : [];
}
