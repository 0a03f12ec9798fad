// Compares what the two services mount, to find out which of a node's files survive a role change.
//
// For example, if the server mounts the volume k3s-server at /var/lib/rancher/k3s and the agent mounts k3s-agent there,
// a promotion must copy the local-path volumes, and loses the agent's imported images.
//
// The old role's data is where its container has it. The new role's container is created anew, so the Compose files
// decide for that one.

import { posix } from 'node:path';
import type { Role } from '#core/fleet/fleet.js';
import { isWithin, STORAGE } from '#core/state/volumes.js';
import { type Definition, otherRole, type Project } from '../project.js';

export interface Mount {
  readonly target: string;
  /** A Docker volume or a directory of the host. Unless it is `known`, the text of the Compose files. */
  readonly source: string;
  readonly subpath: string;
  /**
   * - `known`: `source` is Docker's name for the volume or directory.
   * - `missing`: the volume does not exist yet, and is created with the container.
   * - `variable`: the source depends on a variable, whose value only a container would show.
   * - `temporary`: a tmpfs.
   */
  readonly state: 'known' | 'missing' | 'variable' | 'temporary';
}

export type MountChange = Readonly<Record<'from' | 'to', readonly Mount[]>>;

/** A directory, by the mount that contains it and its path in that mount's source. */
export interface Place extends Mount {
  readonly path: string;
}

export type StoragePlaces = Readonly<Record<'from' | 'to', Place>>;

export function mountChange(project: Project, role: Role): MountChange {
  const old = otherRole(role);
  return {
    from: project.containers[old] === null ? declaredMounts(project, old) : containerMounts(project, old),
    to: declaredMounts(project, role),
  };
}

/** A container that is recreated for the same role loses what was in none of its mounts. */
export function unchangedMounts(project: Project, role: Role): MountChange {
  const { from } = mountChange(project, otherRole(role));
  return { from, to: from };
}

const findDeclaration = ({ definitions }: Project, role: Role, target: string) =>
  definitions[role]?.volumes.find((each) => each.target !== undefined && posix.resolve('/', each.target) === target);

function containerMounts(project: Project, role: Role): readonly Mount[] {
  return (project.containers[role]?.mounts ?? []).map(({ Type, Name, Source, Destination }) => ({
    target: Destination,
    // Docker Desktop reports a Mac's directory by its path in the virtual machine.
    source: Name ?? Source.replace(/^\/host_mnt(?=\/)/, ''),
    subpath: findDeclaration(project, role, Destination)?.volume?.subpath ?? '',
    state: Type === 'tmpfs' ? 'temporary' : 'known',
  }));
}

/** The mounts that a new container of `role` would get. */
function declaredMounts(project: Project, role: Role): readonly Mount[] {
  const volumes = project.definitions[role]?.volumes ?? [];
  const declared = volumes.flatMap((declaration) => resolveMount(project, role, declaration) ?? []);
  // Compose hands the anonymous volumes of the image on to the next container of the service.
  const anonymous = containerMounts(project, role).filter(
    ({ source, target }) => /^[0-9a-f]{64}$/.test(source) && !declared.some((each) => each.target === target),
  );
  return [...declared, ...anonymous];
}

/** Finds the volume or directory behind an entry of a service's `volumes`. Null if the entry has no target. */
function resolveMount(project: Project, role: Role, declaration: Definition['volumes'][number]): Mount | null {
  if (declaration.target === undefined) return null;
  const { type, source, volume } = declaration;
  const target = posix.resolve('/', declaration.target);
  const mount = { target, source: source ?? role, subpath: volume?.subpath ?? '' };
  const inContainer = (of: Role): Mount | undefined =>
    containerMounts(project, of).find((other) => other.target === target);
  if (type === 'tmpfs') return { ...mount, state: 'temporary' };
  // An anonymous volume is handed on from the service's previous container.
  if (source === undefined) return inContainer(role) ?? { ...mount, state: 'missing' };
  const isPathOrVariable = /[/$]/.test(source);
  const name = isPathOrVariable ? source : project.volumes.get(source);
  if (name !== undefined && !name.includes('$')) return { ...mount, source: name, state: 'known' };
  // Only a container can show the source: that of the other service if it declares the same one, or else this one's.
  const isSameInBoth = findDeclaration(project, otherRole(role), target)?.source === source;
  const resolved = (isSameInBoth ? inContainer(otherRole(role)) : undefined) ?? inContainer(role);
  if (resolved !== undefined) return { ...resolved, subpath: mount.subpath };
  return { ...mount, state: name === undefined ? 'missing' : 'variable' };
}

/**
 * Finds the innermost mount that contains `path`. Null if the path is on no lasting mount, and ends with its container.
 */
function locatePath(mounts: readonly Mount[], path: string): Place | null {
  const [mount] = mounts
    .filter(({ target }) => isWithin(path, target))
    .toSorted((a, b) => b.target.length - a.target.length);
  if (mount === undefined || mount.state === 'temporary') return null;
  return { ...mount, path: posix.join(mount.subpath, posix.relative(mount.target, path)) };
}

/** Whether both roles see the same directory at `path`. */
function isShared(change: MountChange, path: string): boolean {
  const [from, to] = [locatePath(change.from, path), locatePath(change.to, path)];
  return (
    from !== null && to !== null && posix.join(from.source, from.path, '/') === posix.join(to.source, to.path, '/')
  );
}

/**
 * The two data directories between which `storage` is copied. Null if both roles have the same one, or if it cannot be
 * replaced by a rename, because it is a mount point or part of a container.
 */
export function storagePlaces(change: MountChange): StoragePlaces | null {
  const [from, to] = [change.from, change.to].map((mounts) =>
    mounts.some(({ target }) => target === STORAGE) ? null : locatePath(mounts, posix.dirname(STORAGE)),
  );
  return from && to && !isShared(change, STORAGE) ? { from, to } : null;
}

/** Whether the new role finds all files under `path` that the old role had there. */
export function survives(change: MountChange, path: string): boolean {
  const targets = [...change.from, ...change.to].map(({ target }) => target);
  // copy-to-new-role.ts copies `STORAGE`, except for what is mounted inside it.
  const isCopied = (each: string): boolean =>
    isWithin(each, STORAGE) &&
    storagePlaces(change) !== null &&
    !targets.some((target) => isWithin(target, STORAGE) && isWithin(each, target));
  const root = posix.resolve('/', path);
  const parts = [root, ...targets.filter((target) => isWithin(target, root))];
  return parts.every((each) => isShared(change, each) || isCopied(each));
}
