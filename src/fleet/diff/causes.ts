import { DEPRECATED_NAMES } from '../deprecated.js';
import type { Cluster, Host } from '../fleet.js';
import { joinUrlOf } from '../join-url.js';
import { assignRoles, type Roles } from '../topology/assign-roles.js';
import { ENDPOINT_VARIABLES, FLAG_VARIABLES, HOST_ROLE_VARIABLES, PREFIX, ROLE_SOURCE } from '../variables.js';
import type { Cause } from './change.js';

/** Maps a host's name in the head commit to the same host in the base commit. */
export type HostPairs = ReadonlyMap<string, Host>;

/** One edit between base and head, with the roles that would be assigned without it. */
interface RevertedEdit {
  readonly cause: Cause;
  readonly without: Roles<Host>;
}

// Each edit costs one role assignment for the whole cluster. Above this limit, no single edit is named as the cause.
const MAX_EDITS = 200;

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

/** Settings that affect role assignment. */
const RULE_SETTINGS = { max_servers: 'maxServers', datastore: 'datastore' } as const;

/**
 * Finds the line that caused a host's change. Checks the host's own variables first, then searches for a single edit
 * that restores the previous result when reverted.
 */
export class CauseFinder {
  readonly #base: Cluster;
  readonly #head: Cluster;
  readonly #pairs: HostPairs;
  #edits: readonly RevertedEdit[] | undefined;
  #appended: Roles<Host> | undefined;

  constructor(base: Cluster, head: Cluster, pairs: HostPairs) {
    this.#base = base;
    this.#head = head;
    this.#pairs = pairs;
  }

  /** The roles that would be assigned if new hosts were listed last. */
  get appended(): Roles<Host> {
    const isNew = (host: Host): boolean => !this.#pairs.has(host.name);
    const { hosts } = this.#head;
    this.#appended ??= this.#assignRoles([...hosts.filter((host) => !isNew(host)), ...hosts.filter(isNew)]);
    return this.#appended;
  }

  /** The edit to the host's own role variables, if any. */
  ownRoleEdit(before: Host, after: Host): Cause | null {
    return findVariableEdit(before, after, ROLE_VARIABLES);
  }

  ofRole(before: Host, after: Host): Cause {
    return (
      this.ownRoleEdit(before, after) ??
      this.#findEdit(({ roles }) => roles.get(after.name) === before.role) ??
      causeAtHost(after, `host order assigns the ${after.role} role to ${after.name}`)
    );
  }

  ofJoinUrl(before: Host, after: Host): Cause {
    const own = findVariableEdit(before, after, ['server_url']);
    if (own !== null) return own;
    // The endpoint is often a template for the bootstrap host's address. In that case the bootstrap host is the cause.
    const usesBootstrapUrl = (cluster: Cluster, url: string | null): boolean =>
      url === null || url === bootstrapUrl(cluster);
    const follows = usesBootstrapUrl(this.#base, before.joinUrl) && usesBootstrapUrl(this.#head, after.joinUrl);
    return (follows ? null : findVariableEdit(before, after, ENDPOINT_VARIABLES)) ?? this.ofBootstrap(after);
  }

  /** Why the default join URL changed: a new bootstrap host, or a new address or port. */
  ofBootstrap(affected: Host): Cause {
    const now = this.#head.hosts.find((host) => host.name === this.#head.bootstrap);
    const previous = this.#base.hosts.find((host) => host.name === this.#base.bootstrap);
    const before = now && this.#pairs.get(now.name);
    if (now !== undefined && before !== undefined && before === previous) {
      return (
        findVariableEdit(previous, now, [
          ...ADDRESS_VARIABLES,
          'api_port',
          ...FLAG_VARIABLES.filter((name) => [previous, now].some((host) => host.joinPortVariable === name)),
        ]) ?? causeAtHost(affected, `the address of ${now.name} changed`, now.name)
      );
    }
    const after = this.#head.hosts.find((host) => this.#pairs.get(host.name) === previous);
    const name = after?.name ?? (previous && nameRemovedHost(previous, this.#head));
    return (
      (now && before && findVariableEdit(before, now, BOOTSTRAP_VARIABLES)) ??
      this.#findEdit(({ bootstrap }) => bootstrap?.name === name) ??
      causeAtHost(now ?? affected, `${now?.name ?? 'no host'} is now the bootstrap server`, now?.name ?? null)
    );
  }

  #assignRoles(hosts: readonly Host[], settings = this.#head.settings): Roles<Host> {
    if (settings === null) throw new Error('only readable clusters are compared');
    return assignRoles(hosts, settings);
  }

  #findEdit(explains: (without: Roles<Host>) => boolean): Cause | null {
    this.#edits ??= this.#listEdits();
    return this.#edits.find((edit) => explains(edit.without))?.cause ?? null;
  }

  #listEdits(): readonly RevertedEdit[] {
    const { hosts, settings } = this.#head;
    const edits: { cause: Cause; without: () => Roles<Host> }[] = [];
    for (const [short, key] of Object.entries(RULE_SETTINGS)) {
      const [before, after] = [this.#base.hosts[0], hosts[0]];
      const cause = before && after && findVariableEdit(before, after, [short]);
      if (!cause || settings === null || this.#base.settings === null) continue;
      const former = { ...settings, [key]: this.#base.settings[key] };
      edits.push({ cause, without: () => this.#assignRoles(hosts, former) });
    }
    for (const [index, host] of hosts.entries()) {
      const before = this.#pairs.get(host.name);
      const cause =
        before === undefined
          ? causeAtHost(host, `${host.name} was added`)
          : findVariableEdit(before, host, BOOTSTRAP_VARIABLES);
      const others = before === undefined ? [] : [{ ...before, name: host.name }];
      if (cause !== null) edits.push({ cause, without: () => this.#assignRoles(hosts.toSpliced(index, 1, ...others)) });
    }
    const kept = new Set(this.#pairs.values());
    for (const removed of this.#base.hosts.filter((host) => !kept.has(host))) {
      const cause: Cause = {
        commit: 'base',
        ...removed.location,
        reason: `${nameRemovedHost(removed, this.#head)} was removed`,
        subject: nameRemovedHost(removed, this.#head),
      };
      edits.push({ cause, without: () => this.#assignRoles(this.#reinsert(removed)) });
    }
    // Restore the base order, with new hosts last.
    const ranks = new Map(this.#base.hosts.map((host, index) => [host, index]));
    const rank = ({ name }: Host): number => ranks.get(this.#pairs.get(name) as Host) ?? ranks.size;
    const ordered = hosts.toSorted((a, b) => rank(a) - rank(b));
    const moved = hosts.filter(({ name }) => this.#pairs.has(name)).find((host, index) => ordered[index] !== host);
    if (moved !== undefined) {
      const former = this.#pairs.get(moved.name)?.name;
      const reason =
        former === moved.name
          ? `${moved.name} changed position in the host list`
          : `${former} is renamed to ${moved.name}, which has another position in the host list`;
      edits.push({
        cause: causeAtHost(moved, reason),
        without: () => this.#assignRoles(ordered),
      });
    }
    return edits.length > MAX_EDITS ? [] : edits.map(({ cause, without }) => ({ cause, without: without() }));
  }

  /** The head's hosts, with a removed host restored to its previous position. */
  #reinsert(removed: Host): readonly Host[] {
    const preceding = new Set(this.#base.hosts.slice(0, this.#base.hosts.indexOf(removed)));
    const at = this.#head.hosts.findLastIndex((host) => preceding.has(this.#pairs.get(host.name) as Host));
    return this.#head.hosts.toSpliced(at + 1, 0, { ...removed, name: nameRemovedHost(removed, this.#head) });
  }
}

/** The name of a removed host, with its address if another machine has that name now. */
export function nameRemovedHost({ name, connection }: Host, head: Cluster): string {
  return head.hosts.some((host) => host.name === name) ? `${name} at ${connection.host}` : name;
}

/** The edit to the first of these variables that differs between base and head for this host, or null. */
export function findVariableEdit(before: Host, after: Host, shortNames: readonly string[]): Cause | null {
  for (const name of shortNames.flatMap((short) => listSourceNames(short, before, after))) {
    const from = before.sources.get(name);
    const to = after.sources.get(name);
    if (from?.value === to?.value) continue;
    if (to !== undefined) {
      // Name the source only when the file and line do not make it obvious.
      const by = to.source === `host ${after.name}` || to.source === to.file ? '' : ` in ${to.source}`;
      return {
        commit: 'head',
        file: to.file,
        line: to.line,
        subject: after.name,
        reason:
          name === ROLE_SOURCE
            ? `${after.name} is now in ${to.value}`
            : `${name} of ${after.name} changed${to.shown === null ? '' : ` to ${to.shown}`}${by}`,
      };
    }
    if (from !== undefined) {
      return {
        commit: 'base',
        file: from.file,
        line: from.line,
        subject: after.name,
        reason: `${name} of ${after.name} is no longer set${from.shown === null ? '' : ` to ${from.shown}`}`,
      };
    }
  }
  return null;
}

/** In the groups layout, the source that applies when the prefixed variable is not set. */
const FALLBACK_VARIABLES: Readonly<Record<string, string>> = {
  node_role: ROLE_SOURCE,
  api_port: 'api_port',
  node_address: 'ansible_host',
};

function listSourceNames(short: string, before: Host, after: Host): readonly string[] {
  if (
    /^(?:ansible_|k3s_|fleet_role_)/.test(short) ||
    ENDPOINT_VARIABLES.includes(short) ||
    FLAG_VARIABLES.includes(short)
  )
    return [short];
  const own = PREFIX + short;
  const deprecated = DEPRECATED_NAMES.get(own);
  if (deprecated !== undefined) return [own, deprecated];
  const fallback = FALLBACK_VARIABLES[short];
  if (fallback === undefined || !after.sources.has(ROLE_SOURCE)) return [own];
  return before.sources.has(own) && after.sources.has(own) ? [own] : [own, fallback];
}

/** A cause located at the host's entry in the head commit. */
export function causeAtHost(host: Host, reason: string, subject: string | null = host.name): Cause {
  return { commit: 'head', file: host.location.file, line: host.location.line, reason, subject };
}

/** The variable of the host that gives it its role, or `ROLE_SOURCE` for a role group. Null if the order of hosts does. */
export function roleVariable({ sources, declaredBootstrap, runtime }: Host): string | null {
  if (sources.has(`${PREFIX}node_role`)) return `${PREFIX}node_role`;
  if (sources.has(ROLE_SOURCE)) return ROLE_SOURCE;
  if (declaredBootstrap === true) return `${PREFIX}bootstrap`;
  return runtime === 'native' && !sources.has(`${PREFIX}runtime`) ? `${PREFIX}node_mode` : null;
}

/** What determines a host's role, as a noun phrase. */
export function describeRoleReason(host: Host): string {
  const variable = roleVariable(host);
  if (variable === null) return 'the order of hosts';
  return variable === ROLE_SOURCE ? (host.sources.get(ROLE_SOURCE)?.value ?? '') : `its ${variable}`;
}

/** The join URL of the bootstrap host; null if there is no such host. */
export function bootstrapUrl(cluster: Cluster): string | null {
  const host = cluster.hosts.find((candidate) => candidate.name === cluster.bootstrap);
  return host === undefined || cluster.settings === null ? null : joinUrlOf(host.address, cluster.settings.apiPort);
}
