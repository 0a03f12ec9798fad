// Moves fleet-role's files from fleet-role.d into the volume that has replaced it as a Compose host's role directory.
// See docs/development/stored-formats.md.
//
// For example, the collection is updated. Its playbook copies `role` and `join-url` into the new volume, and leaves the
// cluster's identity behind. Such a file is *stranded*: fleet-role still believes it, but no container reads it.

import type { Host } from '#core/fleet/fleet.js';
import { HOST_DIRECTORY, isFence, type Project, SHARED_FILES } from '../compose/project.js';
import { isHostDirectoryMounted } from '../compose/role-directory.js';
import { fenceText, writeOnHostScript, writeRoleFilesScript } from '../compose/role-files.js';

/** The stranded files that only fleet-role writes. They are moved before any write, so the volume has none that is newer. */
export function listStranded({ hostFiles }: Pick<Project, 'hostFiles'>): readonly (readonly [string, string])[] {
  return [...hostFiles].filter(([name]) => !SHARED_FILES.includes(name));
}

/** Empty if no file is stranded. It restarts nothing, and is safe to interrupt. */
export function moveToVolumeScript(host: Host, project: Project): string {
  const { files, hostFiles } = project;
  const stranded = listStranded(project);
  if (stranded.length === 0 || project.unreadFiles !== null) return '';
  // The collection's role controller records a swap only in the volume, so a role file there stays, unless the host was
  // fenced: an unfinished role change may have moved its data to the other role.
  const moved = Object.fromEntries([...[...hostFiles].filter(([name]) => !files.has(name)), ...stranded]);
  if (isFence(hostFiles.get('role'))) moved.role = fenceText(host);
  const isStillMounted = isHostDirectoryMounted(project);
  const removed = (isStillMounted ? stranded : [...hostFiles]).map(([name]) => [name, null]);
  const removeDirectory = isStillMounted ? '' : `rmdir ${HOST_DIRECTORY} 2>/dev/null || :\n`;
  return (
    writeRoleFilesScript(project, moved, { syncs: true }) +
    writeOnHostScript(Object.fromEntries(removed)) +
    removeDirectory
  );
}
