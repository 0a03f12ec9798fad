import type { Host } from '../../fleet/fleet.js';
import type { ReachedHost } from '../../state/observation.js';
import { upgradeScript } from '../format-migration/compose.js';
import { editsForPeerAddress, variableIn } from './env.js';
import { isMounted, type Project } from './project.js';

/** Describes newly created containers. A running one may need a restart to get the mount. */
export function guardsOf(project: Project): Pick<ReachedHost, 'hasGuards' | 'hasEarlierGuards' | 'guardDifferences'> {
  const guardDifferences = [
    ...Object.values(project.definitions).flatMap((each) =>
      each === null || isMounted(null, each) ? [] : `the service ${each.service} does not mount fleet-role.d`,
    ),
    ...(project.engine !== undefined && !project.mentionsRoleDirectory ? ['no Compose file mounts fleet-role.d'] : []),
    ...project.format1.modifiedScripts.map((name) => `fleet-role.d/${name} was modified`),
  ];
  const [isIntact, isCurrent] = [guardDifferences.length === 0, upgradeScript(project) === ''];
  return { hasGuards: isIntact && isCurrent, hasEarlierGuards: isIntact && !isCurrent, guardDifferences };
}

/**
 * With the server's profile, `docker compose up` leaves the agent out, and with a peer address the collection's playbook
 * fails. On a standby, the role file alone decides.
 */
export function serverLeftovers(host: Host, { env, files }: Project): readonly string[] {
  const profiles = variableIn(env, 'COMPOSE_PROFILES')?.value.split(/\s*,\s*/) ?? [];
  const isAgent = files.get('role') === 'agent' && host.eligible !== true;
  if (!isAgent) return [];
  return [
    ...(profiles.includes('server') && !profiles.includes('agent') ? ['COMPOSE_PROFILES=server in .env'] : []),
    ...(host.role === 'agent' && editsForPeerAddress(env, 'agent', host).length > 0
      ? ['K3S_ETCD_PEER_ADDRESS in .env']
      : []),
  ];
}
