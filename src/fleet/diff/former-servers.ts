// A playbook may find its server through a variable that fleet-role does not read, such as
// `k3s_server_url: https://192.0.2.13:6443`. Once that host is demoted or removed, the playbook's next run points nodes
// at a machine without an API. What a variable means is unknown, so this is a warning. It never quotes a value.

import type { Inventory, Variable } from '../../inventory/inventory.js';
import { listNames, type Warning } from '../../problem.js';
import type { Host } from '../fleet.js';
import { isLoopback, parseJoinUrl } from '../join-url.js';
import { PREFIX } from '../variables.js';
import type { Edit } from './edit.js';
import { isIpAddress, normalized, referencesIn } from './host-references.js';

interface FormerServer {
  /** The inventory name, after the edit if the host stays. */
  readonly name: string;
  readonly address: string;
  readonly isRemoved: boolean;
  readonly aliases: readonly string[];
}

/** One assignment, and a host for which it takes effect. */
interface Use {
  readonly variable: Variable;
  readonly host: string;
}

/** These may name a machine of any role. Editing the collection's TLS SANs would also recreate the servers. */
const ANY_ROLE = new RegExp(`^(?:fleet_role_|ansible_(?!ssh_\\w+_args)|${PREFIX}(?:headscale_|tls_sans$|node_))`);
const ADDRESS = /(?:^|_)(?:ip(?:v?[46])?|addr(?:ess)?)$|^ansible_host$/;
const FOREIGN_ADDRESS = /vip|virtual|floating|gateway|router|dns|ntp|nfs|peer|server|master|api|(?:^|_)(?:lb|gw)_/;

export function formerServerReferences(edit: Edit): readonly Warning[] {
  const servers = formerServers(edit);
  if (servers.length === 0) return [];
  const { inventory, after, kept } = edit;
  const names = new Set(servers.map(({ name }) => name));
  const stays = kept.find(({ old, host }) => old.role === 'server' && host.role === 'server');
  const successor = stays?.host.name ?? after.servers[0] ?? '';
  const hosts = [...inventory.groups.hosts.keys()].sort((a, b) => Number(names.has(a)) - Number(names.has(b)));
  const isHostName = (word: string): boolean => names.has(word) || inventory.groups.hosts.has(word);
  const found = usesIn(inventory, hosts).flatMap(({ variable, host: user }) => {
    // A group's `node_ip: "{{ ansible_host }}"` names each host to itself, so it is resolved for one that stays.
    const host = names.has(user) && !isOwn(variable) ? successor : user;
    const references = [...referencesIn(inventory, host, variable, isHostName)];
    return servers.flatMap((server) => {
      const isStale = ([path, words]: (typeof references)[number]): boolean =>
        isNamed(inventory, server.aliases, words) && !isIntended(edit, server, { variable, host }, path);
      return server.name !== host && references.some(isStale) ? { variable, server } : [];
    });
  });
  return [...Map.groupBy(found, ({ variable, server }) => `${variable.name} ${server.name}`).values()].flatMap(
    ([first, ...others]): Warning | [] => {
      if (first === undefined || isJoinAddress(edit, first.server, first.variable)) return [];
      const { name, file, line } = first.variable;
      const places = [...new Set(others.map(({ variable }) => `${variable.file}:${variable.line ?? 1}`))];
      const also = places.length === 0 ? '' : ` It is also set in ${listNames(places, 3)}.`;
      const message = `${name} still names ${first.server.name}, which ${first.server.isRemoved ? 'leaves the cluster' : 'becomes an agent'}. If it must name a server, change it before your playbook runs, for example to ${successor}.${also}`;
      return { code: 'former-server', message, file, line, hosts: [first.server.name] };
    },
  );
}

function formerServers({ kept, removed, after, baseInventory }: Edit): readonly FormerServer[] {
  const leaving = [...kept, ...removed.map((old) => ({ old, host: null }))].filter(
    ({ old, host }) => old.role === 'server' && host?.role !== 'server',
  );
  // A server may take over the name or the address, or share it behind a NAT gateway.
  const taken = new Set(after.hosts.filter(({ role }) => role === 'server').flatMap(aliasesOf));
  return leaving.map(({ old, host }) => {
    const current = host ?? old;
    const all = new Set([
      ...aliasesOf(old),
      ...aliasesOf(current),
      ...otherAddresses(baseInventory, old, after.servers),
    ]);
    const aliases = [...all].filter((alias) => !taken.has(alias) && !isLoopback(alias));
    return { name: current.name, address: current.address, isRemoved: host === null, aliases };
  });
}

function aliasesOf({ name, nodeName, address, connection }: Host): readonly string[] {
  const shortName = isIpAddress(name) ? name : name.replace(/\..*/, '');
  return [name, shortName, nodeName ?? name, address, connection.host].map(normalized);
}

/** Nodes may reach a server on another network than SSH does, at an address in a variable such as its `private_ip`. */
function otherAddresses(inventory: Inventory, { name: host }: Host, servers: readonly string[]): readonly string[] {
  return inventory.namesOf(host).flatMap((name) => {
    const [variable] = ADDRESS.test(name) && !FOREIGN_ADDRESS.test(name) ? inventory.valuesOf(host, name) : [];
    if (variable === undefined || !isOwn(variable) || typeof variable.written !== 'string') return [];
    const isShared = servers.some((other) => inventory.valuesOf(other, name)[0]?.written === variable.written);
    const address = variable.written.replace(/\/\d+$/, '');
    return isIpAddress(address) && address !== '0.0.0.0' && !isShared ? normalized(address) : [];
  });
}

/** A name may be followed by a domain, unless that makes it the name of another host. */
function isNamed({ groups }: Inventory, aliases: readonly string[], words: ReadonlySet<string>): boolean {
  if (aliases.some((alias) => words.has(alias))) return true;
  return [...words].some((word) => aliases.includes(word.replace(/\..*/, '')) && !groups.hosts.has(word));
}

/**
 * A demoted host is still a node. It remains a jump host, belongs in a list of all nodes, and enters a list of the
 * agents with this edit.
 */
function isIntended(
  { baseInventory, before }: Edit,
  server: FormerServer,
  { variable, host }: Use,
  path: string,
): boolean {
  if (server.isRemoved) return false;
  if (variable.name.startsWith('ansible_')) return true;
  const earlier = baseInventory.valuesOf(host, variable.name).find(({ source }) => source === variable.source);
  const isHostName = (word: string): boolean => baseInventory.groups.hosts.has(word);
  const words = referencesIn(baseInventory, host, earlier ?? variable, isHostName).get(path);
  if (words === undefined) return false;
  const wasNamed = (each: Host): boolean => isNamed(baseInventory, aliasesOf(each), words);
  const agents = before.hosts.filter(({ role }) => role === 'agent');
  return isNamed(baseInventory, server.aliases, words)
    ? agents.length > 0 && before.hosts.every(wasNamed)
    : agents.some(wasNamed);
}

/** The warning `endpoint` or the refusal `joins-leaving` reports that already. */
function isJoinAddress({ after }: Edit, { address }: FormerServer, { name }: Variable): boolean {
  return after.hosts.some(
    ({ joinAddressVariable, joinUrl }) =>
      joinAddressVariable === name && parseJoinUrl(joinUrl ?? '')?.host === address.toLowerCase(),
  );
}

function isOwn({ source }: Variable): boolean {
  return /^host |(?:^|\/)host_vars\//.test(source);
}

/**
 * Each assignment that takes effect, with the first such host. Hosts in the same groups inherit the same variables, so
 * a later host adds only its own, and those that all earlier ones override.
 */
function usesIn(inventory: Inventory, hosts: readonly string[]): readonly Use[] {
  const uses = new Map<string, Use>();
  const overridden = new Map<string, readonly string[]>();
  for (const host of hosts) {
    const collect = (name: string): 'own' | 'other' => {
      const [variable] = inventory.valuesOf(host, name);
      if (variable === undefined) return 'other';
      const key = `${variable.source} ${name}`;
      if (!uses.has(key)) uses.set(key, { variable, host });
      return isOwn(variable) ? 'own' : 'other';
    };
    // These are in order of precedence, so the host's own come first.
    const names = inventory.namesOf(host);
    for (const name of names) if (!ANY_ROLE.test(name) && collect(name) !== 'own') break;
    const groups = inventory.groups.directGroupsOf(host).join(' ');
    const unseen = overridden.get(groups) ?? names.filter((name) => !ANY_ROLE.test(name));
    overridden.set(
      groups,
      unseen.filter((name) => collect(name) === 'own'),
    );
  }
  return [...uses.values()];
}
