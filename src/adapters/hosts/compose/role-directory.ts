// Finds a Compose host's role directory, which is whatever the k3s services mount at /etc/github-runner. That is either
// fleet-role.d in the project directory, or one named volume. A file anywhere else would guard nothing, so every other
// layout is an obstacle.
//
// For example, the collection's override mounts fleet-role.d until its release 3.22.3, and the volume `fleet-role` since.

import { posix } from 'node:path';
import { COLLECTION_VOLUMES } from '#core/fleet/tools/collection.js';
import { OVERRIDE } from '#core/fleet/tools/collection-override.js';
import { isWithin } from '#core/state/volumes.js';
import {
  type Container,
  type Definition,
  HOST_DIRECTORY,
  listContainers,
  type Project,
  ROLE_MOUNT,
  type RoleDirectory,
} from './project.js';

const MOUNT_FIX = `Mount ./${HOST_DIRECTORY} or one plain named volume there, in both services. If your playbook wrote this layout, update fleet-role.`;

export interface DeclaredVolume {
  readonly name?: string;
  readonly external?: unknown;
  readonly driver?: string;
  readonly driver_opts?: object;
}

export interface Layout extends Pick<Project, 'containers' | 'override' | 'volumes' | 'belongsToCollection'> {
  readonly projectName: string;
  /** The k3s services as they are once COMPOSE_FILE lists the override, if that exists. */
  readonly definitions: readonly Definition[];
  readonly declaredVolumes: Readonly<Record<string, DeclaredVolume | null>>;
  /** The absolute paths of the project directory, with and without its symbolic links. */
  readonly projectPaths: readonly string[];
}

type Mount = Definition['volumes'][number];

export function locateRoleDirectory(layout: Layout): RoleDirectory {
  const mounts = layout.definitions
    .flatMap(({ volumes }) => volumes)
    .filter(({ target = '/' }) => isWithin(target, ROLE_MOUNT));
  const [first] = mounts;
  // The playbook replaces our override with its own, so ours must not mount anything else in the meantime.
  const isOverrideOutdated = layout.override === 'own' && hasCollectionVolumes(layout);
  let key = first?.type === 'volume' ? first.source : undefined;
  if (first === undefined || isOverrideOutdated) key = findSuitableVolume(layout);
  return {
    volume: key === undefined ? null : { key, name: nameOf(layout, key) },
    hostPaths: listHostPaths(layout),
    obstacle: explainMounts(layout, mounts) ?? explainRedirection(layout),
  };
}

const listHostPaths = ({ projectPaths }: Layout): readonly string[] =>
  projectPaths.map((path) => posix.join(path, HOST_DIRECTORY));

/** Why these mounts, which are at or below `ROLE_MOUNT`, are not one role directory; null if they are. */
function explainMounts(layout: Layout, mounts: readonly Mount[]): string | null {
  const seen = [...new Set(mounts.map(({ source, type, target }) => `${source ?? type} at ${target}`))];
  if (seen.length > 1 || !mounts.every((mount) => isSupported(layout, mount)))
    return `The Compose files mount ${seen.join(' and ')}, so fleet-role cannot write what k3s reads in ${ROLE_MOUNT}. ${MOUNT_FIX}`;
  // Without an override, fleet-role writes one that adds the mount.
  const unmounted = layout.definitions.find(({ volumes }) => !volumes.some(({ target }) => target === ROLE_MOUNT));
  if (layout.override === null || unmounted === undefined) return null;
  return `With ${OVERRIDE}, the service ${unmounted.service} mounts nothing at ${ROLE_MOUNT}, so k3s would not read the role file. ${MOUNT_FIX}`;
}

/** A volume with a driver or its options may be a tmpfs or a share, and fleet-role would create it without them. */
function isSupported(layout: Layout, { type, source = '', target, volume }: Mount): boolean {
  if (target !== ROLE_MOUNT || source === '' || volume?.subpath) return false;
  if (type !== 'volume') return listHostPaths(layout).includes(posix.resolve(layout.projectPaths[0] ?? '/', source));
  const { driver = 'local', driver_opts } = layout.declaredVolumes[source] ?? {};
  return !nameOf(layout, source).includes('$') && driver === 'local' && driver_opts === undefined;
}

function hasCollectionVolumes({ belongsToCollection, declaredVolumes }: Layout): boolean {
  return belongsToCollection && COLLECTION_VOLUMES.entrypoint in declaredVolumes;
}

/**
 * The volume that a new override mounts; undefined for fleet-role.d. Turning fleet-role off deletes the override, and
 * the containers keep their mount. With any other source, Compose would recreate them.
 */
function findSuitableVolume(layout: Layout): string | undefined {
  if (hasCollectionVolumes(layout)) return COLLECTION_VOLUMES.roles;
  const mounted = listContainers(layout).map((each) => roleMountOf(each)?.Name);
  return [...layout.volumes].find(([, name]) => mounted.includes(name))?.[0];
}

function nameOf({ declaredVolumes, volumes, projectName }: Layout, key: string): string {
  return declaredVolumes[key]?.name ?? volumes.get(key) ?? `${projectName}_${key}`;
}

/** Why the entrypoint would not read the directory that is mounted at `ROLE_MOUNT`; null if it would. */
function explainRedirection(layout: Layout): string | null {
  const service = layout.definitions.find(({ redirection }) => redirection !== null);
  const container = listContainers(layout).find(({ redirection }) => redirection !== null);
  const found = service ?? container;
  if (found === undefined) return null;
  const owner = service ? `service ${service.service}` : `container ${container?.name}`;
  return `The ${owner} has ${found.redirection}, so k3s would not read fleet-role's files in ${ROLE_MOUNT}. Remove that from the Compose project, and recreate the container.`;
}

const roleMountOf = ({ mounts }: Container): Container['mounts'][number] | undefined =>
  mounts.find(({ Destination }) => Destination === ROLE_MOUNT);

/** Docker Desktop reports a source under a prefix of its own, such as /host_mnt. */
function mountsHostDirectory({ roleDirectory }: Project, container: Container): boolean {
  const source = roleMountOf(container)?.Source ?? '';
  return roleDirectory.hostPaths.some((path) => source.endsWith(path));
}

export function isHostDirectoryMounted(project: Project): boolean {
  return listContainers(project).some((each) => mountsHostDirectory(project, each));
}

/** Whether the container reads the role directory. It keeps the mounts with which it was created. */
export function isContainerMounted(project: Project, container: Container): boolean {
  const { volume, obstacle } = project.roleDirectory;
  if (obstacle !== null) return false;
  return volume === null ? mountsHostDirectory(project, container) : roleMountOf(container)?.Name === volume.name;
}

/** Whether the service's next container will read the role directory. */
export function isServiceMounted({ roleDirectory: { volume, obstacle } }: Project, { volumes }: Definition): boolean {
  const mount = volumes.find(({ target }) => target === ROLE_MOUNT);
  return obstacle === null && mount !== undefined && (volume === null || mount.source === volume.key);
}

export function areServicesMounted(project: Project): boolean {
  return Object.values(project.definitions).every((each) => each === null || isServiceMounted(project, each));
}
