// Finds the inventory line that caused a host's change, so that a report can point to it.
//
// Usually one of the host's own variables changed. But where host order assigns the roles, the cause may be any line.
// For example, listing a new host n0 above n1, n2 and n3 makes n3 an agent. To find such a cause, `CauseFinder` reverts
// each difference between the commits on its own and assigns the roles again. The first one that gives n3 its old role
// is the cause: "n0 was added".

import type { Cluster, Host } from '../fleet.js';
import { formatJoinUrl } from '../join-urls.js';
import { assignRoles, type Roles } from '../topology/assign-roles.js';
import { ENDPOINT_VARIABLES, FLAG_VARIABLES, HOST_ROLE_VARIABLES, PREFIX, ROLE_SOURCE } from '../variables.js';
import type { Cause } from './change.js';
import type { HostPairs } from './host-pairs.js';
import { findVariableEdit } from './variable-edits.js';

/** One difference between base and head. */
interface RevertibleEdit {
  readonly cause: Cause;
  /** Assigns the roles as if this difference had not been made. */
  readonly revert: () => Roles<Host>;
}

interface RevertedEdit {
  readonly cause: Cause;
  /** The roles that would be assigned without this difference. */
  readonly without: Roles<Host>;
}

// Each edit costs one role assignment for the whole cluster. Above this limit, no single edit is named as the cause.
const MAX_EDITS = 200;

const ROLE_VARIABLES = [...HOST_ROLE_VARIABLES, 'node_role', 'bootstrap', 'node_mode'];
const BOOTSTRAP_VARIABLES = ['bootstrap', 'node_role', 'server_url', 'node_mode'];
const ADDRESS_VARIABLES = ['node_address', 'node_name', 'tailnet_domain'];

/** The cluster-wide variables that affect role assignment, each with its field in `ClusterSettings`. */
const RULE_SETTINGS = { max_servers: 'maxServers', datastore: 'datastore' } as const;

/** Explains the changes of one cluster. The role assignments that it needs are computed once, on first use. */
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

  /** Why a host's role changed: its own variables, or else one other edit, or else the host order. */
  ofRole(before: Host, after: Host): Cause {
    return (
      this.ownRoleEdit(before, after) ??
      this.#findEdit(({ roles }) => roles.get(after.name) === before.role) ??
      causeAtHost(after, `host order assigns the ${after.role} role to ${after.name}`)
    );
  }

  /** Why a host's join URL changed: its own `server_url`, the shared endpoint or the bootstrap host. */
  ofJoinUrl(before: Host, after: Host): Cause {
    const ownEdit = findVariableEdit(before, after, ['server_url']);
    if (ownEdit !== null) return ownEdit;
    // The endpoint is often a template for the bootstrap host's address. In that case the bootstrap host is the cause.
    const usesBootstrapUrl = (cluster: Cluster, url: string | null): boolean =>
      url === null || url === bootstrapUrl(cluster);
    if (usesBootstrapUrl(this.#base, before.joinUrl) && usesBootstrapUrl(this.#head, after.joinUrl))
      return this.ofBootstrap(after);
    return findVariableEdit(before, after, ENDPOINT_VARIABLES) ?? this.ofBootstrap(after);
  }

  /** Why the default join URL changed: a new bootstrap host, or a new address or port. */
  ofBootstrap(affected: Host): Cause {
    const current = this.#head.hosts.find((host) => host.name === this.#head.bootstrap);
    const previous = this.#base.hosts.find((host) => host.name === this.#base.bootstrap);
    const currentAtBase = current && this.#pairs.get(current.name);
    if (current !== undefined && currentAtBase !== undefined) {
      if (currentAtBase === previous) return findAddressEdit(previous, current, affected);
      const ownEdit = findVariableEdit(currentAtBase, current, BOOTSTRAP_VARIABLES);
      if (ownEdit !== null) return ownEdit;
    }
    const previousAtHead = this.#head.hosts.find((host) => this.#pairs.get(host.name) === previous);
    const previousName = previousAtHead?.name ?? (previous && nameRemovedHost(previous, this.#head));
    const otherEdit = this.#findEdit(({ bootstrap }) => bootstrap?.name === previousName);
    if (otherEdit !== null) return otherEdit;
    const reason = `${current?.name ?? 'no host'} is now the bootstrap server`;
    return causeAtHost(current ?? affected, reason, current?.name ?? null);
  }

  #assignRoles(hosts: readonly Host[], settings = this.#head.settings): Roles<Host> {
    if (settings === null) throw new Error('only readable clusters are compared');
    return assignRoles(hosts, settings);
  }

  /** The first edit without which the roles would pass the test. */
  #findEdit(isRestored: (without: Roles<Host>) => boolean): Cause | null {
    this.#edits ??= this.#revertEachEdit();
    return this.#edits.find((edit) => isRestored(edit.without))?.cause ?? null;
  }

  /** If several edits explain a change, the first in this order is reported. */
  #revertEachEdit(): readonly RevertedEdit[] {
    const edits = [...this.#settingEdits(), ...this.#hostEdits(), ...this.#removals(), ...this.#reordering()];
    if (edits.length > MAX_EDITS) return [];
    return edits.map(({ cause, revert }) => ({ cause, without: revert() }));
  }

  #settingEdits(): readonly RevertibleEdit[] {
    const { hosts, settings } = this.#head;
    const baseSettings = this.#base.settings;
    // These settings are the same on all hosts, so the first host stands for the cluster.
    const before = this.#base.hosts[0];
    const after = hosts[0];
    if (before === undefined || after === undefined || settings === null || baseSettings === null) return [];
    const edits: RevertibleEdit[] = [];
    for (const [variable, field] of Object.entries(RULE_SETTINGS)) {
      const cause = findVariableEdit(before, after, [variable]);
      if (cause === null) continue;
      edits.push({ cause, revert: () => this.#assignRoles(hosts, { ...settings, [field]: baseSettings[field] }) });
    }
    return edits;
  }

  /** The added hosts, and the hosts with an edited variable that affects role assignment. */
  #hostEdits(): readonly RevertibleEdit[] {
    const { hosts } = this.#head;
    const edits: RevertibleEdit[] = [];
    for (const [index, host] of hosts.entries()) {
      const before = this.#pairs.get(host.name);
      if (before === undefined) {
        const cause = causeAtHost(host, `${host.name} was added`);
        edits.push({ cause, revert: () => this.#assignRoles(hosts.toSpliced(index, 1)) });
        continue;
      }
      const cause = findVariableEdit(before, host, BOOTSTRAP_VARIABLES);
      if (cause === null) continue;
      edits.push({ cause, revert: () => this.#assignRoles(hosts.with(index, { ...before, name: host.name })) });
    }
    return edits;
  }

  #removals(): readonly RevertibleEdit[] {
    const kept = new Set(this.#pairs.values());
    return this.#base.hosts
      .filter((host) => !kept.has(host))
      .map((removed) => {
        const name = nameRemovedHost(removed, this.#head);
        const cause: Cause = { commit: 'base', ...removed.location, reason: `${name} was removed`, subject: name };
        return { cause, revert: () => this.#assignRoles(this.#reinsert(removed)) };
      });
  }

  /** Any change of order counts as one edit, which is attributed to the first host that is out of place. */
  #reordering(): readonly RevertibleEdit[] {
    const { hosts } = this.#head;
    const basePositions = new Map(this.#base.hosts.map((host, index) => [host, index]));
    // New hosts come last.
    const position = ({ name }: Host): number => basePositions.get(this.#pairs.get(name) as Host) ?? basePositions.size;
    const inBaseOrder = hosts.toSorted((a, b) => position(a) - position(b));
    const moved = hosts.filter(({ name }) => this.#pairs.has(name)).find((host, index) => inBaseOrder[index] !== host);
    if (moved === undefined) return [];
    const formerName = this.#pairs.get(moved.name)?.name;
    const reason =
      formerName === moved.name
        ? `${moved.name} changed position in the host list`
        : `${formerName} is renamed to ${moved.name}, which has another position in the host list`;
    return [{ cause: causeAtHost(moved, reason), revert: () => this.#assignRoles(inBaseOrder) }];
  }

  /** The head's hosts, with a removed host restored to its previous position. */
  #reinsert(removed: Host): readonly Host[] {
    const preceding = new Set(this.#base.hosts.slice(0, this.#base.hosts.indexOf(removed)));
    const at = this.#head.hosts.findLastIndex((host) => preceding.has(this.#pairs.get(host.name) as Host));
    return this.#head.hosts.toSpliced(at + 1, 0, { ...removed, name: nameRemovedHost(removed, this.#head) });
  }
}

/** Why the URL of the bootstrap host changed. `before` and `after` are that host in the two commits. */
function findAddressEdit(before: Host, after: Host, affected: Host): Cause {
  const portFlags = FLAG_VARIABLES.filter((name) => [before, after].some((host) => host.joinPortVariable === name));
  const edit = findVariableEdit(before, after, [...ADDRESS_VARIABLES, 'api_port', ...portFlags]);
  return edit ?? causeAtHost(affected, `the address of ${after.name} changed`, after.name);
}

/** The name of a removed host, with its address if another machine has that name in the head commit. */
export function nameRemovedHost({ name, connection }: Host, head: Cluster): string {
  return head.hosts.some((host) => host.name === name) ? `${name} at ${connection.host}` : name;
}

/** A cause located at the host's entry in the head commit. */
export function causeAtHost(host: Host, reason: string, subject: string | null = host.name): Cause {
  return { commit: 'head', file: host.location.file, line: host.location.line, reason, subject };
}

/** The variable that gives a host its role, or `ROLE_SOURCE` for a role group. Null if the host order does. */
export function findRoleVariable({ sources, declaredBootstrap, runtime }: Host): string | null {
  if (sources.has(`${PREFIX}node_role`)) return `${PREFIX}node_role`;
  if (sources.has(ROLE_SOURCE)) return ROLE_SOURCE;
  if (declaredBootstrap === true) return `${PREFIX}bootstrap`;
  return runtime === 'native' && !sources.has(`${PREFIX}runtime`) ? `${PREFIX}node_mode` : null;
}

/** What determines a host's role, as a noun phrase. */
export function describeRoleReason(host: Host): string {
  const variable = findRoleVariable(host);
  if (variable === null) return 'the order of hosts';
  return variable === ROLE_SOURCE ? (host.sources.get(ROLE_SOURCE)?.value ?? '') : `its ${variable}`;
}

/** The join URL of the bootstrap host; null if there is no such host. */
export function bootstrapUrl(cluster: Cluster): string | null {
  const host = cluster.hosts.find((candidate) => candidate.name === cluster.bootstrap);
  return host === undefined || cluster.settings === null ? null : formatJoinUrl(host.address, cluster.settings.apiPort);
}
