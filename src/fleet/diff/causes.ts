import { DEPRECATED_NAMES } from '../deprecated.js';
import type { Cluster, Host } from '../fleet.js';
import { joinUrlOf } from '../join-url.js';
import { assignRoles, type Roles } from '../topology/assign-roles.js';
import { ROLE_SOURCE } from '../topology/declared-host.js';
import { ENDPOINT_VARIABLES, HOST_ROLE_VARIABLES, PREFIX } from '../variables.js';
import type { Cause } from './change.js';

/** Hosts of two commits that are one host: by head name, the host as the base has it. */
export type Pairs = ReadonlyMap<string, Host>;

/** One edit between base and head: who made it, and what the topology rule would say without it. */
interface Edit {
  readonly cause: Cause;
  readonly without: Roles<Host>;
}

// Each edit costs one run of the topology rule over the whole cluster; a commit with more edits names none of them.
const MOST_EDITS = 200;

const ROLE_VARIABLES = [
  ...HOST_ROLE_VARIABLES,
  'node_role',
  'bootstrap',
  'node_mode',
  'server_pinned',
  'server_eligible',
];
const BOOTSTRAP_VARIABLES = ['bootstrap', 'node_role', 'server_url', 'node_mode', 'server_pinned', 'server_eligible'];
const ADDRESS_VARIABLES = ['node_address', 'node_name', 'tailnet_domain'];

/** Settings that the topology rule goes by. */
const RULE_SETTINGS = { max_servers: 'maxServers', datastore: 'datastore' } as const;

/**
 * Finds which line of which commit made a host's outcome differ: its own variables first, then the single edit without
 * which the topology rule would still say what it said before.
 */
export class CauseFinder {
  readonly #base: Cluster;
  readonly #head: Cluster;
  readonly #pairs: Pairs;
  #edits: readonly Edit[] | undefined;
  #appended: Roles<Host> | undefined;

  constructor(base: Cluster, head: Cluster, pairs: Pairs) {
    this.#base = base;
    this.#head = head;
    this.#pairs = pairs;
  }

  /** What the rule would say if new hosts were listed behind the others. */
  get appended(): Roles<Host> {
    const isNew = (host: Host): boolean => !this.#pairs.has(host.name);
    const { hosts } = this.#head;
    this.#appended ??= this.#rolesOf([...hosts.filter((host) => !isNew(host)), ...hosts.filter(isNew)]);
    return this.#appended;
  }

  /** Whether the host's own role-deciding lines changed. */
  ownRoleEdit(before: Host, after: Host): Cause | null {
    return ownEdit(before, after, ROLE_VARIABLES);
  }

  ofRole(before: Host, after: Host): Cause {
    return (
      this.ownRoleEdit(before, after) ??
      this.#find(({ roles }) => roles.get(after.name) === before.role) ??
      causeAtHost(after, `${after.name} becomes ${after.role} by the order of hosts`)
    );
  }

  ofJoinUrl(before: Host, after: Host): Cause {
    const own = ownEdit(before, after, ['server_url']);
    if (own !== null) return own;
    // An endpoint that names the bootstrap host often follows it by a template: then the host is the cause.
    const isOf = (cluster: Cluster, url: string | null): boolean => url === null || url === bootstrapUrl(cluster);
    const follows = isOf(this.#base, before.joinUrl) && isOf(this.#head, after.joinUrl);
    return (follows ? null : ownEdit(before, after, ENDPOINT_VARIABLES)) ?? this.ofBootstrap(after);
  }

  /** Why the join URL of the bootstrap host differs: another host bootstraps, or its address or port changed. */
  ofBootstrap(affected: Host): Cause {
    const now = this.#head.hosts.find((host) => host.name === this.#head.bootstrap);
    const then = this.#base.hosts.find((host) => host.name === this.#base.bootstrap);
    const before = now && this.#pairs.get(now.name);
    if (now !== undefined && before !== undefined && before === then) {
      return (
        ownEdit(then, now, [...ADDRESS_VARIABLES, 'api_port']) ??
        causeAtHost(affected, `the address of ${now.name} changed`)
      );
    }
    const after = this.#head.hosts.find((host) => this.#pairs.get(host.name) === then);
    return (
      (now && before && ownEdit(before, now, BOOTSTRAP_VARIABLES)) ??
      this.#find(({ bootstrap }) => bootstrap?.name === (after ?? then)?.name) ??
      causeAtHost(now ?? affected, `${now?.name ?? 'no host'} bootstraps the cluster now`)
    );
  }

  #rolesOf(hosts: readonly Host[], settings = this.#head.settings): Roles<Host> {
    if (settings === null) throw new Error('only readable clusters are compared');
    return assignRoles(hosts, settings);
  }

  #find(explains: (without: Roles<Host>) => boolean): Cause | null {
    this.#edits ??= this.#listEdits();
    return this.#edits.find((edit) => explains(edit.without))?.cause ?? null;
  }

  #listEdits(): readonly Edit[] {
    const { hosts, settings } = this.#head;
    const edits: { cause: Cause; without: () => Roles<Host> }[] = [];
    for (const [short, key] of Object.entries(RULE_SETTINGS)) {
      const [before, after] = [this.#base.hosts[0], hosts[0]];
      const cause = before && after && ownEdit(before, after, [short]);
      if (!cause || settings === null || this.#base.settings === null) continue;
      const former = { ...settings, [key]: this.#base.settings[key] };
      edits.push({ cause, without: () => this.#rolesOf(hosts, former) });
    }
    for (const [index, host] of hosts.entries()) {
      const before = this.#pairs.get(host.name);
      const cause =
        before === undefined
          ? causeAtHost(host, `${host.name} was added here`)
          : ownEdit(before, host, BOOTSTRAP_VARIABLES);
      const others = before === undefined ? [] : [{ ...before, name: host.name }];
      if (cause !== null) edits.push({ cause, without: () => this.#rolesOf(hosts.toSpliced(index, 1, ...others)) });
    }
    const kept = new Set(this.#pairs.values());
    for (const removed of this.#base.hosts.filter((host) => !kept.has(host))) {
      const cause: Cause = { commit: 'base', ...removed.place, reason: `${removed.name} was removed` };
      edits.push({ cause, without: () => this.#rolesOf(this.#reinsert(removed)) });
    }
    // As the base has them, and new ones behind.
    const ranks = new Map(this.#base.hosts.map((host, index) => [host, index]));
    const rank = ({ name }: Host): number => ranks.get(this.#pairs.get(name) as Host) ?? ranks.size;
    const ordered = hosts.toSorted((a, b) => rank(a) - rank(b));
    const moved = hosts.filter(({ name }) => this.#pairs.has(name)).find((host, index) => ordered[index] !== host);
    if (moved !== undefined) {
      edits.push({ cause: causeAtHost(moved, `${moved.name} was moved here`), without: () => this.#rolesOf(ordered) });
    }
    return edits.length > MOST_EDITS ? [] : edits.map(({ cause, without }) => ({ cause, without: without() }));
  }

  /** The head's hosts with a removed one back behind the host it stood behind. */
  #reinsert(removed: Host): readonly Host[] {
    const behind = new Set(this.#base.hosts.slice(0, this.#base.hosts.indexOf(removed)));
    const at = this.#head.hosts.findLastIndex((host) => behind.has(this.#pairs.get(host.name) as Host));
    return this.#head.hosts.toSpliced(at + 1, 0, removed);
  }
}

/** The line of the first of these variables whose value differs between base and head for this host, or null. */
export function ownEdit(before: Host, after: Host, shorts: readonly string[]): Cause | null {
  for (const name of shorts.flatMap((short) => namesOf(short, before, after))) {
    const from = before.sources.get(name);
    const to = after.sources.get(name);
    if (from?.value === to?.value) continue;
    if (to !== undefined) {
      // Its own line needs no further word.
      const by = to.source === `host ${after.name}` || to.source === to.file ? '' : ` (${to.source})`;
      return {
        commit: 'head',
        file: to.file,
        line: to.line,
        reason:
          name === ROLE_SOURCE
            ? `${after.name} is now in ${to.value}`
            : `${name} of ${after.name} is now ${to.shown ?? 'another one'}${by}`,
      };
    }
    if (from !== undefined) {
      return {
        commit: 'base',
        file: from.file,
        line: from.line,
        reason: `${name} of ${after.name} was ${from.shown ?? 'set'} and is gone`,
      };
    }
  }
  return null;
}

/** What else sets the same thing in the layout of groups, while fleet-role's own variable is not set. */
const THEIRS: Readonly<Record<string, string>> = {
  node_role: ROLE_SOURCE,
  api_port: 'api_port',
  node_address: 'ansible_host',
};

function namesOf(short: string, before: Host, after: Host): readonly string[] {
  if (/^(?:ansible_|k3s_|fleet_role_)/.test(short) || ENDPOINT_VARIABLES.includes(short)) return [short];
  const own = PREFIX + short;
  const deprecated = DEPRECATED_NAMES.get(own);
  if (deprecated !== undefined) return [own, deprecated];
  const theirs = THEIRS[short];
  if (theirs === undefined || !after.sources.has(ROLE_SOURCE)) return [own];
  return before.sources.has(own) && after.sources.has(own) ? [own] : [own, theirs];
}

/** A cause on the host's own line of the head. */
export function causeAtHost(host: Host, reason: string): Cause {
  return { commit: 'head', file: host.place.file, line: host.place.line, reason };
}

/** Why a host without a role of its own is a server or an agent: the collection's rule. */
export const BY_ORDER = 'the order of hosts';

/** What gives a host its role, in words that follow "by". */
export function roleReason({ sources, declaredBootstrap, runtime }: Host): string {
  const variable = (short: string): string => `its ${PREFIX}${short}`;
  if (sources.has(`${PREFIX}node_role`)) return variable('node_role');
  const group = sources.get(ROLE_SOURCE);
  if (group !== undefined) return group.value;
  if (declaredBootstrap === true) return variable('bootstrap');
  return runtime === 'native' && !sources.has(`${PREFIX}runtime`) ? variable('node_mode') : BY_ORDER;
}

/** The join URL that the bootstrap host's address gives; null without one. */
export function bootstrapUrl(cluster: Cluster): string | null {
  const host = cluster.hosts.find((candidate) => candidate.name === cluster.bootstrap);
  return host === undefined || cluster.settings === null ? null : joinUrlOf(host.address, cluster.settings.apiPort);
}
