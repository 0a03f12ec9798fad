import type { Host, Role } from '#core/fleet/fleet.js';
import { isCollectionComposeHost } from '#core/fleet/tools/collection-override.js';
import { urlForContainer } from '#core/fleet/tools/collection-settings.js';
import type { ReachedHost } from '#core/state/observed/host.js';

// A container keeps the variables that it was created with. A plan has to foresee when they become outdated, or it
// would not show the restarts that follow a move.
//
// For example, a move rewrites the join URL in a Compose host's files. Its running container still has the old URL, so
// the plan's rollout includes that host.

const SERVER_URL = 'K3S_JOIN_SERVER_URL';

type Settings = Pick<ReachedHost, 'joinUrl' | 'containerJoinUrl' | 'staleSettings' | 'hasStaleJoinUrl'>;

/**
 * Compares the join URL that the container was created with (`containerJoinUrl`) with the one in the host's files
 * (`joinUrl`), as an observation would. A difference sets `hasStaleJoinUrl` on an agent, and is listed among the
 * `staleSettings` of a server.
 */
export function withStaleUrl(host: Host, role: Role | null, settings: Settings): Settings {
  const { joinUrl, containerJoinUrl, staleSettings = [] } = settings;
  if (containerJoinUrl === undefined || role === null) return { joinUrl };
  const isStale = containerJoinUrl !== urlForContainer(host, role, joinUrl);
  if (role === 'agent') return { joinUrl, containerJoinUrl, hasStaleJoinUrl: isStale };
  const otherSettings = staleSettings.filter((name) => name !== SERVER_URL);
  return { joinUrl, containerJoinUrl, staleSettings: isStale ? [...otherSettings, SERVER_URL] : otherSettings };
}

/** For an offline plan: the container is as the playbook of the base commit would have created it. */
export function assumedSettings(host: Host, before: Host, joinUrl: string): Settings {
  if (!isCollectionComposeHost(host)) return { joinUrl };
  const staleSettings = String(before.tlsSans) === String(host.tlsSans) ? [] : ['K3S_TLS_SAN_LIST'];
  return withStaleUrl(host, before.role, { joinUrl, containerJoinUrl: before.joinUrl ?? '', staleSettings });
}
