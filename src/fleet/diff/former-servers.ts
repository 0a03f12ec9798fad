// A playbook may find its server through a variable that fleet-role does not read, such as
// `k3s_server_url: https://192.0.2.13:6443`. Once that host is demoted or removed, the playbook's next run points nodes
// at a machine without an API. What a variable means is unknown, so this is a warning. It never quotes a value.

import { type Inventory, isOwn, type Variable } from '../../inventory/inventory.js';
import { isValueMap, type Value, Vaulted } from '../../inventory/value.js';
import type { Warning } from '../../problem.js';
import { listNames } from '../../text/lists.js';
import { isCredentialName } from '../../text/secret-names.js';
import { roleName } from '../discovery/role-groups.js';
import type { Host } from '../fleet.js';
import { aliasesOf, mentions } from '../host-aliases.js';
import { parseJoinUrl } from '../join-url.js';
import { PREFIX } from '../variables.js';
import { type Edit, findSurvivingServer } from './edit.js';

/** One assignment, and a host for which it takes effect. */
interface Use {
  readonly variable: Variable;
  readonly host: string;
}

/** These may name a machine of any role. Editing the collection's TLS SANs would also recreate the servers. */
const MAY_NAME_ANY_ROLE = new RegExp(
  `^(?:fleet_role_|ansible_(?!ssh_\\w+_args)|${PREFIX}(?:headscale_|tls_sans$|node_))`,
);
const EXPECTS_HOST =
  /(?:host(?:name)?|server|master|node|first|bootstrap|primary|leader|init|delegate|endpoint|url|ip|addr(?:ess)?|backend|peer)(?:e?s|_name)?$/i;
const URL_HOST = /(?<=:\/\/|@)[\w.-]+(?=:\d|\/|\s)/g;

export function formerServerReferences(edit: Edit): readonly Warning[] {
  const { inventory, baseInventory, before, after, kept, removed } = edit;
  const former = [...kept, ...removed.map((old) => ({ old, host: null }))].filter(
    ({ old, host }) => old.role === 'server' && host?.role !== 'server',
  );
  if (former.length === 0) return [];
  const servers = after.hosts.filter(({ role }) => role === 'server');
  const successor = findSurvivingServer(edit);
  const agents = before.hosts.filter(({ role }) => role === 'agent');
  const agentAliases = agents.flatMap((agent) => aliasesOf(baseInventory, agent));
  const uses = listUses(inventory);
  return former.flatMap(({ old, host }) => {
    const server = host ?? old;
    const aliases = [...aliasesOf(baseInventory, old, servers), ...aliasesOf(inventory, server, servers)];
    const isStale = ({ variable, host: user }: Use): boolean => {
      if ((user === server.name && isOwn(variable)) || isJoinAddress(edit, server, variable)) return false;
      // A group's `node_ip: "{{ ansible_host }}"` names each host to itself, so it is resolved for one that stays.
      const reader = user === server.name ? successor : user;
      if (findPartsNaming(inventory, reader, variable, aliases).length === 0) return false;
      if (host === null) return true;
      // A demoted host is still a node. It remains a jump host, and belongs in a list that has had the agents.
      const earlier = baseInventory.valuesOf(user, variable.name).find(({ source }) => source === variable.source);
      const parts = findPartsNaming(baseInventory, reader, earlier ?? variable, aliases);
      return !variable.name.startsWith('ansible_') && parts.some((text) => !mentions(text, agentAliases));
    };
    const stale = uses.filter(isStale).map(({ variable }) => variable);
    return [...Map.groupBy(stale, ({ name }) => name).values()].flatMap(([first, ...others]): Warning | [] => {
      if (first === undefined) return [];
      const places = others.map(({ file, line }) => `${file}:${line ?? 1}`);
      const also = places.length === 0 ? '' : ` It is also set in ${listNames(places, 3)}.`;
      const message = `${first.name} still names ${server.name}, which ${host === null ? 'leaves the cluster' : 'becomes an agent'}. If it must name a server, change it before your playbook runs, for example to ${successor}.${also}`;
      return { code: 'former-server', message, file: first.file, line: first.line, hosts: [server.name] };
    });
  });
}

/** The text of each part of a variable that has one of the aliases. A part is a list, or an entry or the keys of a mapping. */
function findPartsNaming(
  inventory: Inventory,
  host: string,
  variable: Variable,
  aliases: readonly string[],
): readonly string[] {
  const visit = (key: string, written: Value): readonly string[] => {
    if (isCredentialName(key)) return [];
    const expectsHost = EXPECTS_HOST.test(key);
    if (isValueMap(written)) {
      const entries = Object.entries(written).flatMap(([name, item]) => visit(name, item));
      return expectsHost ? [...visit(key, Object.keys(written)), ...entries] : entries;
    }
    const resolved = expectsHost ? inventory.render(host, written) : inventory.renderPublic(host, written);
    const whole = flattenToText([written, resolved ?? null]);
    // Reporting that a secret equals a host's name would give it away, so it is searched only where a host is expected.
    const text = variable.isConfidential && !expectsHost ? (whole.match(URL_HOST)?.join() ?? '') : whole;
    // Likewise, a host named `master` is not meant by `branch: master`.
    const searched = aliases.filter((alias) => expectsHost || /\d/.test(alias) || roleName(alias) === null);
    return mentions(text, searched) ? [text] : [];
  };
  return visit(variable.name, variable.written);
}

/** The keys and values at any depth, without credentials. Lists that include each other through templates are read once. */
function flattenToText(value: Value, seen = new Set<Value>()): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Vaulted || seen.has(value)) return '';
  seen.add(value);
  const entries = Object.entries(value).filter(([key]) => !isCredentialName(key));
  return entries.map(([key, item]) => `${key} ${flattenToText(item, seen)}`).join(' ');
}

/** The warning `endpoint` or the refusal `joins-leaving` reports that already. */
function isJoinAddress({ after }: Edit, { address }: Host, { name }: Variable): boolean {
  return after.hosts.some(
    ({ joinAddressVariable, joinUrl }) =>
      joinAddressVariable === name && parseJoinUrl(joinUrl ?? '')?.host === address.toLowerCase(),
  );
}

/** Each assignment that takes effect, with the first host for which it does. */
function listUses(inventory: Inventory): readonly Use[] {
  const uses = new Map<string, Use>();
  for (const host of inventory.groups.hosts.keys()) {
    for (const name of inventory.namesOf(host)) {
      const [variable] = MAY_NAME_ANY_ROLE.test(name) ? [] : inventory.valuesOf(host, name);
      const key = `${variable?.source} ${name}`;
      if (variable !== undefined && !uses.has(key)) uses.set(key, { variable, host });
    }
  }
  return [...uses.values()];
}
