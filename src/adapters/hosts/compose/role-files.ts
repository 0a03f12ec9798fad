// Reads and writes the files of a Compose host's role directory, wherever role-directory.ts has found it. On a Mac,
// only a container can reach a volume, so a script for a volume runs in a temporary container of the node's image.

import type { Host } from '#core/fleet/fleet.js';
import { shellWords } from '#core/operations/remedy.js';
import { quote } from '#core/text/quoting.js';
import { valuesIn } from '../remote/output.js';
import { remoteScript } from '../remote/script.js';
import {
  HOST_DIRECTORY,
  isUp,
  listContainers,
  loadServiceScript,
  type Project,
  ROLE_FILES,
  ROLE_MOUNT,
  SHARED_FILES,
} from './project.js';
import { isContainerMounted, isHostDirectoryMounted } from './role-directory.js';
import { HELPER_OPTIONS } from './volumes/helper-container.js';

/** The new text of each file. Null removes the file. */
export type RoleFiles = Readonly<Record<string, string | null>>;

export const LIST_ROLE_FILES = remoteScript('adapters/hosts/compose/list-role-files.sh', {
  ROLE_FILES: ROLE_FILES.join(' '),
});

export const UNSEEN_FIX = 'Check that Docker can read the project directory, and restart the container';
const FUNCTIONS = remoteScript('adapters/hosts/compose/role-files.sh', { ROLE_MOUNT, UNSEEN_FIX });

/** Parses the lines of `LIST_ROLE_FILES`, without their prefix. */
export function parseRoleFiles(lines: readonly string[]): Project['files'] {
  return new Map(ROLE_FILES.flatMap((name) => valuesIn(lines, name).map((text) => [name, text.trim()] as const)));
}

/**
 * The role file of a fenced host. On an eligible host, the collection's playbook overwrites an empty one and starts
 * k3s, but stops at a word that is not a role.
 */
export const fenceText = ({ eligible }: Host): string => (eligible === true ? 'fenced' : '');

/** Defines the functions of role-files.sh. A host without a container has the image of one of its services. */
function defineFunctions(project: Project): string {
  const [container] = listContainers(project);
  const ofServices = Object.values(project.definitions).flatMap((each) =>
    each === null ? [] : `{\n${loadServiceScript(each.service)}id_of "$image" >/dev/null; }`,
  );
  const selectImage = container ? `image=${quote(container.image)}` : ofServices.join(' || ');
  const { volume } = project.roleDirectory;
  return `${FUNCTIONS}source=${volume === null ? `"$PWD"/${HOST_DIRECTORY}` : quote(volume.name)}
helper() (${selectImage}
mount=$1; shift; docker run --rm ${HELPER_OPTIONS} --volume "$mount" "$image" "$@")\n`;
}

/** Lists the role volume, for a host on which no container that mounts it is running. */
export function listVolumeScript(project: Project): string {
  return `${defineFunctions(project)}list_volume ${quote(LIST_ROLE_FILES)}`;
}

function editCommands(files: RoleFiles, syncs: boolean): string {
  const commands = Object.entries(files).map(([name, text]) => {
    if (text === null) return `rm -f ${name}`;
    const content = text === '' ? '' : `${text}\n`;
    return `printf '%s' ${quote(content)} >.${name}.new && mv -f .${name}.new ${name}`;
  });
  if (syncs) commands.push(shellWords(['sync', '.', ...Object.keys(files).filter((name) => files[name] !== null)]));
  return commands.join(' && ');
}

export function writeOnHostScript(files: RoleFiles, syncs = false): string {
  if (Object.keys(files).length === 0) return '';
  return `(mkdir -p ${HOST_DIRECTORY} && cd ${HOST_DIRECTORY} && ${editCommands(files, syncs)}) || exit 1\n`;
}

/**
 * Replaces each file in the role directory atomically, and waits until the node's containers read the new role file and
 * join URL. With `syncs`, the change survives a power cut.
 */
export function writeRoleFilesScript(project: Project, files: RoleFiles, { syncs = false } = {}): string {
  const { volume, obstacle } = project.roleDirectory;
  if (Object.keys(files).length === 0) return '';
  const refusal = obstacle ?? (volume === null ? null : project.dockerError);
  if (refusal !== null) return `printf '%s\\n' ${quote(refusal)} >&2\nexit 1\n`;
  const shared = Object.fromEntries(Object.entries(files).filter(([name]) => SHARED_FILES.includes(name)));
  const readBack = readBackScript(project, shared);
  if (volume === null) return writeOnHostScript(files, syncs) + (readBack && defineFunctions(project) + readBack);

  const write = `create_volume "$source" ${quote(volume.key)} &&
helper "$source:${ROLE_MOUNT}" -c ${quote(`cd ${ROLE_MOUNT} && ${editCommands(files, syncs)}`)} || exit 1\n`;
  // A container from before the volume still reads fleet-role.d, and the playbook copies from there what the volume
  // lacks. So the two files are kept up to date there until the playbook deletes that directory.
  const isHostDirectoryInUse = project.hostFiles.size > 0 || isHostDirectoryMounted(project);
  return defineFunctions(project) + write + (isHostDirectoryInUse ? writeOnHostScript(shared) : '') + readBack;
}

/** Without an engine, fleet-role.d can be written but not read back. Every container mounts it anew when it starts. */
function readBackScript(project: Project, files: RoleFiles): string {
  if (project.dockerError !== null) return '';
  const up = listContainers(project).filter((each) => isUp(each) && isContainerMounted(project, each));
  const readers = up.length === 0 ? [''] : up.map(({ name }) => name);
  return Object.entries(files)
    .flatMap(([name, text]) =>
      text === null ? [] : readers.map((reader) => `await_file ${[reader, name, text].map(quote).join(' ')}\n`),
    )
    .join('');
}
