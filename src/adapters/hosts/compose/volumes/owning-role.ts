// Tracks the holder: the role whose data directory has a node's current local-path volumes.
//
// That is the role which the node runs. A fenced and stopped host no longer shows which role that was, so the fence
// records it in the holder file. That file counts only for as long as the fence stands. See copy-to-new-role.ts.

import { ROLES, type Role } from '#core/fleet/fleet.js';
import type { ReachedHost, ServiceObservation } from '#core/state/observed/host.js';
import type { NodeStorage } from '#core/state/volumes.js';
import { HOLDER_FILE, isFence, otherRole, type Project } from '../project.js';
import { writeRoleFilesScript } from '../role-files.js';
import { mountChange, storagePlaces } from './mounts.js';

export function observeStorage(project: Project, services: Readonly<Record<Role, ServiceObservation>>): NodeStorage {
  const { files, containers } = project;
  const [recorded, phase] = isFence(files.get('role')) ? (files.get(HOLDER_FILE)?.split(' ') ?? []) : [];
  // The role that passes a test, unless both or neither do.
  const only = (test: (role: Role) => boolean) => ROLES.find((role) => test(role) && !test(otherRole(role)));
  const mayHaveData = (role: Role): boolean =>
    containers[role] !== null || storagePlaces(mountChange(project, role))?.to.state !== 'missing';
  // The evidence goes from the most reliable to the least.
  const holder =
    only((role) => role === recorded) ??
    only((role) => services[role].state === 'running') ??
    only((role) => role === files.get('role')) ??
    only(mayHaveData) ??
    null;
  return {
    holder,
    isSeparate: storagePlaces(mountChange(project, otherRole(holder ?? 'server'))) !== null,
    phase: holder === recorded && (phase === 'copying' || phase === 'copied') ? phase : null,
  };
}

/** Writes the holder file. The next change of the volumes depends on it, so it is synced to survive a power cut. */
export function writeHolderScript(project: Project, holder: Role, phase: NodeStorage['phase']): string {
  const text = phase === null ? holder : `${holder} ${phase}`;
  return writeRoleFilesScript(project, { [HOLDER_FILE]: text }, { syncs: true });
}

/**
 * Records the observed holder. It runs before a fence is written, and before a stop on a host that an earlier release
 * or the operator has fenced.
 */
export function recordHolderScript(project: Project, { storage, roleFile, engine }: ReachedHost): string {
  // Without Docker, only the role file that the fence replaces shows where the data is.
  if (engine !== undefined && roleFile === 'server') return writeHolderScript(project, roleFile, null);
  if (storage?.isSeparate && storage.holder !== null) return writeHolderScript(project, storage.holder, storage.phase);
  // There is nothing to record. A file from an earlier fence would count again under a new one, so it is removed.
  return roleFile === 'nobody' ? '' : writeRoleFilesScript(project, { [HOLDER_FILE]: null });
}
