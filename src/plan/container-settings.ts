import { isCollectionComposeHost } from '../fleet/collection-override.js';
import { urlForContainer } from '../fleet/collection-settings.js';
import type { Host, Role } from '../fleet/fleet.js';
import type { ReachedHost } from '../state/observation.js';

// A container keeps the variables that it was created with. A plan has to foresee when they become outdated, or it would
// not show the restarts that follow a move.

const SERVER_URL = 'K3S_JOIN_SERVER_URL';

type Settings = Pick<ReachedHost, 'joinUrl' | 'containerJoinUrl' | 'staleSettings' | 'hasStaleJoinUrl'>;

/** Compares the container's join URL with the one that is written, as an observation would. */
export function withStaleUrl(host: Host, role: Role | null, settings: Settings): Settings {
  const { joinUrl, containerJoinUrl, staleSettings = [] } = settings;
  if (containerJoinUrl === undefined || role === null) return { joinUrl };
  const isStale = containerJoinUrl !== urlForContainer(host, role, joinUrl);
  if (role === 'agent') return { joinUrl, containerJoinUrl, hasStaleJoinUrl: isStale };
  const others = staleSettings.filter((name) => name !== SERVER_URL);
  return { joinUrl, containerJoinUrl, staleSettings: isStale ? [...others, SERVER_URL] : others };
}

/** For an offline plan: the container is as the playbook of the base commit would have created it. */
export function assumedSettings(host: Host, before: Host, joinUrl: string): Settings {
  if (!isCollectionComposeHost(host)) return { joinUrl };
  const staleSettings = String(before.tlsSans) === String(host.tlsSans) ? [] : ['K3S_TLS_SAN_LIST'];
  return withStaleUrl(host, before.role, { joinUrl, containerJoinUrl: before.joinUrl ?? '', staleSettings });
}
