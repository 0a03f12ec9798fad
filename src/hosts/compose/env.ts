import type { Role } from '../../fleet/fleet.js';

/** One variable of a Compose project's `.env`. Those that hold secrets are never read: see `ENV_NAMES`. */
export interface EnvVariable {
  /** Its line, from 1. */
  readonly line: number;
  readonly name: string;
  readonly value: string;
}

/** What a line becomes; `text` null: it goes; `line` null: it is a new one at the end. */
export interface EnvEdit {
  readonly line: number | null;
  readonly text: string | null;
}

/** The names by which the collection exadev.github_runner gives one thing to its server and to its agent. */
const PAIRS = {
  joinUrl: { server: 'K3S_JOIN_SERVER_URL', agent: 'K3S_AGENT_SERVER_URL' },
  nodeName: { server: 'K3S_NODE_NAME', agent: 'K3S_AGENT_NODE_NAME' },
} as const;

/** Projects of stored format 1 call the agent's join URL K3S_URL. The collection, known by K3S_CONTAINER_NAME, never does. */
function pairsOf(env: readonly EnvVariable[]): Record<keyof typeof PAIRS, Record<Role, string>> {
  const has = (wanted: string): boolean => env.some(({ name }) => name === wanted);
  const isFormat1 = has('K3S_URL') && !has(PAIRS.joinUrl.agent) && !has('K3S_CONTAINER_NAME');
  return isFormat1 ? { ...PAIRS, joinUrl: { ...PAIRS.joinUrl, agent: 'K3S_URL' } } : PAIRS;
}

/** What only servers have and all of them have alike. */
const SERVER_SETTINGS = ['K3S_DATASTORE', 'K3S_ETCD_HEARTBEAT_INTERVAL', 'K3S_ETCD_ELECTION_TIMEOUT'];

/** The only variables that are read from a host. */
export const ENV_NAMES: readonly string[] = [
  ...Object.values(PAIRS).flatMap((pair) => [pair.server, pair.agent]),
  ...SERVER_SETTINGS,
  'K3S_URL',
  'K3S_TLS_SAN_LIST',
  'K3S_CONTAINER_NAME',
  'K3S_AGENT_CONTAINER_NAME',
  'COMPOSE_PROFILES',
  'COMPOSE_FILE',
];

/** The variable from which Compose gives this role its join URL; undefined if `.env` does not have it. */
export function joinUrlIn(env: readonly EnvVariable[], role: Role): EnvVariable | undefined {
  return env.findLast(({ name }) => name === pairsOf(env).joinUrl[role]);
}

export function editsForJoinUrl(env: readonly EnvVariable[], role: Role, url: string): readonly EnvEdit[] {
  const variable = joinUrlIn(env, role);
  return variable === undefined || variable.value === url
    ? []
    : [{ line: variable.line, text: `${variable.name}=${url}` }];
}

export interface NodeSettings {
  readonly joinUrl: string;
  /** Null: as it is. */
  readonly nodeName: string | null;
  readonly tlsSans: readonly string[];
  readonly agentContainer: string;
  readonly toEtcd?: true;
}

/**
 * The edits that make `.env` what the host's own provisioning would write for it in `role`. Newer versions of the
 * collection (and examples/node) write the variables of both roles on every host, older ones only those of its role: the
 * file itself shows which. `peer` is the `.env` of a host in that role. A variable that neither role has is not added.
 */
export function editsForRole(
  env: readonly EnvVariable[],
  role: Role,
  node: NodeSettings,
  peer: readonly EnvVariable[],
): readonly EnvEdit[] {
  const find = (name: string) => env.findLast((each) => each.name === name);
  const edits: EnvEdit[] = [];
  const put = (name: string, value: string, instead = find(name)): void => {
    if (instead?.name === name && instead.value === value) return;
    edits.push({ line: instead?.line ?? null, text: `${name}=${value}` });
  };
  const drop = (name: string): void => {
    const line = find(name)?.line;
    if (line !== undefined) edits.push({ line, text: null });
  };
  const hasBoth = Object.values(pairsOf(env)).some((pair) => find(pair.server) && find(pair.agent));

  for (const [setting, pair] of Object.entries(pairsOf(env))) {
    const own = find(pair[role]);
    const other = find(pair[role === 'server' ? 'agent' : 'server']);
    const there = own ?? other;
    if (there === undefined) continue;
    const value = node[setting as keyof typeof PAIRS] ?? there.value;
    put(pair[role], value, there);
    // A bootstrap server joins nothing, and its agent would still need somebody to join.
    if (own !== undefined && other !== undefined && value !== '') put(other.name, value);
  }
  if (role === 'server') {
    for (const name of SERVER_SETTINGS) {
      const theirs = peer.findLast((each) => each.name === name);
      if (theirs !== undefined) put(name, theirs.value);
    }
    if (node.toEtcd && find('K3S_DATASTORE')) put('K3S_DATASTORE', 'etcd');
    if (!hasBoth) drop('K3S_AGENT_CONTAINER_NAME');
  } else {
    if (!hasBoth) SERVER_SETTINGS.forEach(drop);
    if (find('K3S_CONTAINER_NAME') !== undefined) put('K3S_AGENT_CONTAINER_NAME', node.agentContainer);
  }
  if (node.tlsSans.length > 0 && find('K3S_TLS_SAN_LIST')) put('K3S_TLS_SAN_LIST', node.tlsSans.join(' '));
  const profiles = find('COMPOSE_PROFILES');
  if (profiles !== undefined) {
    const names = profiles.value.split(',').map((name) => (/^\s*(?:server|agent)\s*$/.test(name) ? role : name));
    put(profiles.name, [...new Set(names)].join(','));
  }
  return edits;
}
