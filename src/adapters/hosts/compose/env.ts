// Works out the edits of a Compose project's `.env`. That file holds secrets, so it never leaves its host: only the
// lines of `ENV_NAMES` are read, and each edit names a line by its number. files.ts turns the edits into a script.
//
// For example, a demotion can replace `K3S_JOIN_SERVER_URL=…` by `K3S_AGENT_SERVER_URL=…`, delete K3S_DATASTORE, and
// change `COMPOSE_PROFILES=server` to `agent`.

import type { Host, Role } from '#core/fleet/fleet.js';
import { changedValues, type FlagChange, inDeclaredOrder } from '#core/fleet/node-flags.js';
import { includesTaint } from '#core/state/role-change/taints.js';

/** A variable in a Compose project's `.env`. Secrets are never read: see `ENV_NAMES`. */
export interface EnvVariable {
  /** The line number, starting at 1. */
  readonly line: number;
  readonly name: EnvName;
  readonly value: string;
}

/** The assignment that Compose uses. Only the names in `ENV_NAMES` are read, so any other could never be found. */
export function variableIn(env: readonly EnvVariable[], name: EnvName): EnvVariable | undefined {
  return env.findLast((each) => each.name === name);
}

/** Only Compose can resolve a value that has a variable or a comment in it. */
export function isLiteral({ value }: EnvVariable): boolean {
  return !/[$#]/.test(value);
}

/** Replaces a line. A null `text` deletes the line, and a null `line` appends one. */
export interface EnvEdit {
  readonly line: number | null;
  readonly text: string | null;
}

/** Settings for which the exadev.github_runner collection has one variable per role. */
const ROLE_VARIABLES = {
  joinUrl: { server: 'K3S_JOIN_SERVER_URL', agent: 'K3S_AGENT_SERVER_URL' },
  nodeName: { server: 'K3S_NODE_NAME', agent: 'K3S_AGENT_NODE_NAME' },
} as const;

/** Whether the playbook of exadev.github_runner wrote this `.env`. */
export function isCollectionEnv(env: readonly EnvVariable[]): boolean {
  return variableIn(env, 'K3S_CONTAINER_NAME') !== undefined;
}

/** Stored format 1 names the agent's join URL K3S_URL. The collection never does. */
function chooseRoleVariables(env: readonly EnvVariable[]): Record<keyof typeof ROLE_VARIABLES, Record<Role, EnvName>> {
  const has = (name: EnvName): boolean => variableIn(env, name) !== undefined;
  const isFormat1 = has('K3S_URL') && !has(ROLE_VARIABLES.joinUrl.agent) && !isCollectionEnv(env);
  return isFormat1 ? { ...ROLE_VARIABLES, joinUrl: { ...ROLE_VARIABLES.joinUrl, agent: 'K3S_URL' } } : ROLE_VARIABLES;
}

/** Server-only settings that are the same on every server. */
const SERVER_SETTINGS = ['K3S_DATASTORE', 'K3S_ETCD_HEARTBEAT_INTERVAL', 'K3S_ETCD_ELECTION_TIMEOUT'] as const;

/** The only variables that are read from a host. */
export const ENV_NAMES = [
  ...Object.values(ROLE_VARIABLES).flatMap((pair) => [pair.server, pair.agent]),
  ...SERVER_SETTINGS,
  'K3S_URL',
  'K3S_VERSION',
  'K3S_NODE_TAINTS',
  'K3S_ETCD_LAN_ADDRESS',
  'K3S_ETCD_PEER_ADDRESS',
  'K3S_TLS_SAN_LIST',
  'K3S_CONTAINER_NAME',
  'K3S_AGENT_CONTAINER_NAME',
  'COMPOSE_PROFILES',
  'COMPOSE_FILE',
  'COMPOSE_PATH_SEPARATOR',
] as const;

type EnvName = (typeof ENV_NAMES)[number];

export function isEnvName(name: string): name is EnvName {
  return ENV_NAMES.some((each) => each === name);
}

/** The variable from which Compose gives this role its join URL; undefined if `.env` does not have it. */
export function joinUrlIn(env: readonly EnvVariable[], role: Role): EnvVariable | undefined {
  return variableIn(env, chooseRoleVariables(env).joinUrl[role]);
}

export function editsForJoinUrl(env: readonly EnvVariable[], role: Role, url: string): readonly EnvEdit[] {
  const variable = joinUrlIn(env, role);
  return variable === undefined || variable.value === url
    ? []
    : [{ line: variable.line, text: `${variable.name}=${url}` }];
}

export interface NodeSettings {
  readonly joinUrl: string;
  /** Null keeps the current name. */
  readonly nodeName: string | null;
  readonly tlsSans: readonly string[];
  readonly agentContainer: string;
  /** Makes a server migrate from SQLite to etcd at its next start. */
  readonly toEtcd?: true;
  /** The inventory's difference between the roles' flags. Only its taints have a variable. */
  readonly flags?: FlagChange;
}

/**
 * The edits that make `.env` match what the provisioning tool would write for `role`. Newer collection versions and
 * examples/node write the variables of both roles, and older versions only those of the current role. The file's style
 * is preserved. `peer` is the `.env` of a host in that role. A variable that neither role has is not added.
 */
export function editsForRole(
  env: readonly EnvVariable[],
  role: Role,
  node: NodeSettings,
  peer: readonly EnvVariable[],
): readonly EnvEdit[] {
  const find = (name: EnvName): EnvVariable | undefined => variableIn(env, name);
  const edits: EnvEdit[] = [];
  // Sets a variable on the line of `replaced`, or on a new line.
  const put = (name: EnvName, value: string, replaced = find(name)): void => {
    if (replaced?.name === name && replaced.value === value) return;
    edits.push({ line: replaced?.line ?? null, text: `${name}=${value}` });
  };
  const drop = (name: EnvName): void => {
    const line = find(name)?.line;
    if (line !== undefined) edits.push({ line, text: null });
  };
  const roleVariables = chooseRoleVariables(env);
  const hasBothRoles = Object.values(roleVariables).some((pair) => find(pair.server) && find(pair.agent));

  // The join URL and the node name. If only the other role's variable exists, this role's takes its line.
  for (const [setting, pair] of Object.entries(roleVariables)) {
    const own = find(pair[role]);
    const otherName = pair[role === 'server' ? 'agent' : 'server'];
    const other = find(otherName);
    const existing = own ?? other;
    if (existing === undefined) continue;
    const value = node[setting as keyof typeof ROLE_VARIABLES] ?? existing.value;
    put(pair[role], value, existing);
    // A bootstrap server has no join URL, but its agent service still needs one.
    if (own !== undefined && other !== undefined && value !== '') put(otherName, value);
  }

  // The variables that only one role has.
  if (role === 'server') {
    for (const name of SERVER_SETTINGS) {
      const fromPeer = variableIn(peer, name);
      if (fromPeer !== undefined) put(name, fromPeer.value);
    }
    if (node.toEtcd && find('K3S_DATASTORE')) put('K3S_DATASTORE', 'etcd');
    if (!hasBothRoles) drop('K3S_AGENT_CONTAINER_NAME');
  } else {
    if (!hasBothRoles) SERVER_SETTINGS.forEach(drop);
    if (find('K3S_CONTAINER_NAME') !== undefined) put('K3S_AGENT_CONTAINER_NAME', node.agentContainer);
  }

  // The variables that both roles share.
  if (node.tlsSans.length > 0 && find('K3S_TLS_SAN_LIST')) put('K3S_TLS_SAN_LIST', node.tlsSans.join(' '));
  const taints = node.flags && isCollectionEnv(env) ? changedTaints(env, node.flags) : null;
  if (taints === '') drop('K3S_NODE_TAINTS');
  else if (taints !== null) put('K3S_NODE_TAINTS', taints);
  const profiles = find('COMPOSE_PROFILES');
  if (profiles !== undefined) {
    const names = profiles.value.split(',').map((name) => (/^\s*(?:server|agent)\s*$/.test(name) ? role : name));
    put('COMPOSE_PROFILES', [...new Set(names)].join(','));
  }
  return edits;
}

/** Both of the collection's services read this list. Another order would make the playbook recreate the container. */
function changedTaints(env: readonly EnvVariable[], change: FlagChange): string {
  const { add, remove } = changedValues(change, 'node-taint');
  const current = variableIn(env, 'K3S_NODE_TAINTS')?.value.match(/\S+/g) ?? [];
  const kept = current.filter((taint) => !includesTaint([...add, ...remove], taint));
  return inDeclaredOrder('node-taint', [...kept, ...add], change).join(' ');
}

/**
 * With etcd over the LAN, only servers and eligible hosts have an address in the inventory, and the collection's
 * playbook fails on any other host whose `.env` has a peer address. A demotion therefore empties it, and a promotion
 * restores it from K3S_ETCD_LAN_ADDRESS, which the playbook wrote and Compose still requires.
 */
export function editsForPeerAddress(env: readonly EnvVariable[], role: Role, host: Host): readonly EnvEdit[] {
  const variable = variableIn(env, 'K3S_ETCD_PEER_ADDRESS');
  if (variable === undefined) return [];
  const isEligibleWithAddress = host.eligible === true && host.etcdLan?.isDeclared === true;
  if (role === 'agent' && isEligibleWithAddress) return [];
  const value = role === 'server' ? findPeerAddress(env, host) : '';
  return value === variable.value ? [] : [{ line: variable.line, text: `${variable.name}=${value}` }];
}

/** The LAN address on which this host would join etcd; empty if it would use its mesh address. */
export function findPeerAddress(env: readonly EnvVariable[], { etcdLan }: Host): string {
  const current = variableIn(env, 'K3S_ETCD_PEER_ADDRESS')?.value;
  if (current !== '' || !etcdLan?.isDeclared) return current ?? '';
  // A demotion has emptied the variable. The playbook's copy is used unless the inventory declares another address.
  const address = variableIn(env, 'K3S_ETCD_LAN_ADDRESS')?.value ?? '';
  const declared = etcdLan.address ?? address;
  return address === declared ? address : '';
}
