// A playbook may find its server through a variable that fleet-role does not read, such as
// `k3s_server_url: https://192.0.2.13:6443`. Once that host is demoted or removed, the playbook's next run points nodes
// at a machine without an API. What a variable means is unknown, so this is a warning. It never quotes a value.

import { type Inventory, isOwn, type Variable } from '#core/inventory/inventory.js';
import { isValueMap, type Value, Vaulted } from '#core/inventory/value.js';
import type { Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import { isCredentialName } from '#core/text/secret-names.js';
import { parseRoleGroupName } from '../discovery/group-names.js';
import type { Host } from '../fleet.js';
import { listHostAliases, mentions } from '../host-aliases.js';
import { parseJoinUrl } from '../join-urls.js';
import { PREFIX } from '../variables.js';
import { type Edit, findSurvivingServer } from './edit.js';

/** One assignment, and the first host for which it takes effect. */
interface Use {
  readonly variable: Variable;
  readonly host: string;
}

/** A server that the edit demotes or removes. */
interface FormerServer {
  /** The host in the head commit, or in the base if it is removed. */
  readonly host: Host;
  readonly isRemoved: boolean;
  /** Its names and addresses in both commits, except those that a server of the head commit has too. */
  readonly aliases: readonly string[];
}

/** What is the same for all former servers of an edit. */
interface Search {
  readonly edit: Edit;
  /** The name of a host that is a server after the edit. */
  readonly successor: string;
  /** The names and addresses of the agents in the base commit. */
  readonly agentAliases: readonly string[];
}

/**
 * These variables are not searched, because they may name a machine of any role. Editing the collection's TLS SANs
 * would also recreate the servers.
 */
const MAY_NAME_ANY_ROLE = new RegExp(
  `^(?:fleet_role_|ansible_(?!ssh_\\w+_args)|${PREFIX}(?:headscale_|tls_sans$|node_))`,
);
/** The name of a variable or key whose value is probably a host, such as `first_master` or `api_url`. */
const EXPECTS_HOST =
  /(?:host(?:name)?|server|master|node|first|bootstrap|primary|leader|init|delegate|endpoint|url|ip|addr(?:ess)?|backend|peer)(?:e?s|_name)?$/i;
const URL_HOST = /(?<=:\/\/|@)[\w.-]+(?=:\d|\/|\s)/g;

/** One warning for each former server and each variable that still names it. */
export function formerServerReferences(edit: Edit): readonly Warning[] {
  const { inventory, before, after, kept, removed } = edit;
  const former = [...kept, ...removed.map((old) => ({ old, host: null }))].filter(
    ({ old, host }) => old.role === 'server' && host?.role !== 'server',
  );
  if (former.length === 0) return [];
  const servers = after.hosts.filter(({ role }) => role === 'server');
  const agents = before.hosts.filter(({ role }) => role === 'agent');
  const search: Search = {
    edit,
    successor: findSurvivingServer(edit),
    agentAliases: agents.flatMap((agent) => listHostAliases(agent)),
  };
  const uses = listUses(inventory);
  return former.flatMap(({ old, host }) => {
    const server: FormerServer = {
      host: host ?? old,
      isRemoved: host === null,
      aliases: [...listHostAliases(old, servers), ...listHostAliases(host ?? old, servers)],
    };
    const stale = uses.filter((use) => isStale(use, server, search)).map(({ variable }) => variable);
    const byName = Map.groupBy(stale, ({ name }) => name);
    return [...byName.values()].flatMap((assignments) => buildWarning(assignments, server, search.successor));
  });
}

/** Whether an assignment names the former server in a place where a server is probably meant. */
function isStale({ variable, host }: Use, server: FormerServer, { edit, successor, agentAliases }: Search): boolean {
  const { inventory, baseInventory } = edit;
  const isForServerItself = host === server.host.name;
  if (isForServerItself && isOwn(variable)) return false;
  if (isJoinAddress(edit, server, variable)) return false;
  // A group's `node_ip: "{{ ansible_host }}"` gives each host its own address. For the former server, that would look
  // like a reference, so the template is resolved for a server that stays.
  const resolvedFor = isForServerItself ? successor : host;
  if (findPartsNaming(inventory, resolvedFor, variable, server.aliases).length === 0) return false;
  if (server.isRemoved) return true;

  // A demoted host is still a node. It can remain an SSH jump host, and it belongs in a list that named agents too
  // before the edit.
  const atBase = baseInventory.valuesOf(host, variable.name).find(({ source }) => source === variable.source);
  const partsAtBase = findPartsNaming(baseInventory, resolvedFor, atBase ?? variable, server.aliases);
  const isSshSetting = variable.name.startsWith('ansible_');
  return !isSshSetting && partsAtBase.some((text) => !mentions(text, agentAliases));
}

/** `assignments` are those of one variable. The warning is located at the first. */
function buildWarning(assignments: readonly Variable[], server: FormerServer, successor: string): readonly Warning[] {
  const [first, ...others] = assignments;
  if (first === undefined) return [];
  const { name } = server.host;
  const fate = server.isRemoved ? 'leaves the cluster' : 'becomes an agent';
  const places = others.map(({ file, line }) => `${file}:${line ?? 1}`);
  const also = places.length === 0 ? '' : ` It is also set in ${listNames(places, 3)}.`;
  const message = `${first.name} still names ${name}, which ${fate}. If it must name a server, change it before your playbook runs, for example to ${successor}.${also}`;
  return [{ code: 'former-server', message, file: first.file, line: first.line, hosts: [name] }];
}

/**
 * The text of each part of a variable that has one of the aliases. A scalar or a list is one part. A mapping has a part
 * for each entry, and one for its keys if they are probably hosts.
 */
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
    if (expectsHost) return mentions(whole, aliases) ? [whole] : [];
    // Reporting that a secret equals a host's name would give it away, so only the URLs in a secret are searched.
    const text = variable.isConfidential ? (whole.match(URL_HOST)?.join() ?? '') : whole;
    // A host that is named after a role is not meant by a value such as `branch: master`.
    const distinctive = aliases.filter((alias) => /\d/.test(alias) || parseRoleGroupName(alias) === null);
    return mentions(text, distinctive) ? [text] : [];
  };
  return visit(variable.name, variable.written);
}

/**
 * The keys and values at any depth, without credentials. Templates can include the same list many times, so each list
 * is read once.
 */
function flattenToText(value: Value, seen = new Set<Value>()): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Vaulted || seen.has(value)) return '';
  seen.add(value);
  const entries = Object.entries(value).filter(([key]) => !isCredentialName(key));
  return entries.map(([key, item]) => `${key} ${flattenToText(item, seen)}`).join(' ');
}

/**
 * Whether the variable makes this host the join address. The warning `endpoint` or the refusal `joins-leaving` reports
 * that already.
 */
function isJoinAddress({ after }: Edit, { aliases }: FormerServer, { name }: Variable): boolean {
  return after.hosts.some(
    ({ joinAddressVariable, joinUrl }) =>
      joinAddressVariable === name && aliases.includes(parseJoinUrl(joinUrl ?? '')?.host ?? ''),
  );
}

/** Each assignment that takes effect, with the first host for which it does. */
function listUses(inventory: Inventory): readonly Use[] {
  const uses = new Map<string, Use>();
  // Hosts in the same groups inherit the same assignments, so an inherited name is looked up for only one of them.
  const seenByGroups = new Map<string, Set<string>>();
  for (const host of inventory.groups.hosts.keys()) {
    const groups = JSON.stringify(inventory.groups.directGroupsOf(host));
    const seen = seenByGroups.get(groups) ?? new Set<string>();
    seenByGroups.set(groups, seen);
    const ownNames = inventory.ownNamesOf(host);
    for (const name of inventory.namesOf(host)) {
      if (!ownNames.has(name)) {
        if (seen.has(name)) continue;
        seen.add(name);
      }
      if (MAY_NAME_ANY_ROLE.test(name)) continue;
      const [variable] = inventory.valuesOf(host, name);
      if (variable === undefined) continue;
      const key = `${variable.source} ${name}`;
      if (!uses.has(key)) uses.set(key, { variable, host });
    }
  }
  return [...uses.values()];
}
