// How a Compose project differs from what its guards and its role require.

import type { Host } from '../../fleet/fleet.js';
import type { ReachedHost } from '../../state/observed/host.js';
import { upgradeScript } from '../format-migration/compose.js';
import { editsForPeerAddress, variableIn } from './env.js';
import { isMounted, type Project } from './project.js';

/** Describes the guards that a new container would get. A running one may need a restart to get the mount. */
export function observeGuards(
  project: Project,
): Pick<ReachedHost, 'hasGuards' | 'hasEarlierGuards' | 'guardDifferences'> {
  const guardDifferences: string[] = [];
  for (const definition of Object.values(project.definitions)) {
    if (definition !== null && !isMounted(null, definition))
      guardDifferences.push(`the service ${definition.service} does not mount fleet-role.d`);
  }
  // While the Docker engine is down, the services are unknown, and only the text of the Compose files can be searched.
  if (project.engine !== undefined && !project.mentionsRoleDirectory)
    guardDifferences.push('no Compose file mounts fleet-role.d');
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
