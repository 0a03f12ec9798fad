import type { Problem, SourceLocation } from '#core/messages/problem.js';
import { ownWords } from './quoting.js';
import { InventoryParseError, type Variables } from './value.js';

export interface Group {
  readonly name: string;
  /** Where the group first appears. */
  readonly location: SourceLocation;
  /** Direct hosts and their locations, in inventory order. */
  readonly hosts: Map<string, SourceLocation>;
  /** Direct child groups. */
  readonly children: Map<string, SourceLocation>;
  readonly variables: Variables;
}

// These limits are far above real fleet sizes. They bound operations that take quadratic time.
const MAX_GROUPS = 2000;
const MAX_LINKS = 10_000;
const MAX_HOSTS = 10_000;
const MAX_DEPTH = 50;
/** Bounds memory when many groups each contain every host. */
const MAX_CACHED_GROUPS = 16;

/** The groups and hosts of all inventory files, merged as Ansible merges them. */
export class Groups {
  readonly #groups = new Map<string, Group>();
  /** The direct parents of each group, except `all`. */
  readonly #parents = new Map<string, Set<string>>();
  readonly #groupsByHost = new Map<string, Set<string>>();
  readonly #namesCache = new Map<string, readonly string[]>();
  readonly #hostsCache = new Map<string, ReadonlyMap<string, SourceLocation>>();
  #links = 0;
  /** Each group's depth, set by `finish`. Groups in a cycle have no entry. */
  #depths: ReadonlyMap<string, number> = new Map();
  /** Inline host variables by host name. Every host has an entry. */
  readonly hosts = new Map<string, Variables>();

  constructor() {
    // Every inventory has these.
    for (const name of ['all', 'ungrouped']) this.add(name, { file: null, line: null });
  }

  /** Throws an InventoryParseError (`too-big`) above the size limit, as do `addChild` and `addHost`. */
  add(name: string, location: SourceLocation): Group {
    const known = this.#groups.get(name);
    if (known !== undefined) return known;
    checkLimit(MAX_GROUPS, this.#groups.size, 'groups', location);
    const group: Group = { name, location, hosts: new Map(), children: new Map(), variables: new Map() };
    this.#groups.set(name, group);
    return group;
  }

  addChild(group: Group, child: string, location: SourceLocation): void {
    if (child === 'all')
      throw new InventoryParseError(
        'group-loop',
        'the group "all" cannot be a child group. Remove this entry',
        location.line,
      );
    checkLimit(MAX_LINKS, this.#links++, 'child group entries', location);
    if (!group.children.has(child)) group.children.set(child, location);
    // Every group is below `all` anyway.
    if (group.name !== 'all') addTo(this.#parents, child, group.name);
  }

  addHost(group: Group, name: string, location: SourceLocation): Variables {
    if (!group.hosts.has(name)) group.hosts.set(name, location);
    addTo(this.#groupsByHost, name, group.name);
    const known = this.hosts.get(name);
    if (known !== undefined) return known;
    checkLimit(MAX_HOSTS, this.hosts.size, 'hosts', location);
    const variables: Variables = new Map();
    this.hosts.set(name, variables);
    return variables;
  }

  get(name: string): Group | undefined {
    return this.#groups.get(name);
  }

  /** All groups except `all` and `ungrouped`, in order of first appearance. */
  get named(): readonly Group[] {
    return [...this.#groups.values()].slice(2);
  }

  /** The names of the groups that contain the host directly. */
  directGroupsOf(host: string): readonly string[] {
    return [...(this.#groupsByHost.get(host) ?? [])];
  }

  /** The hosts of a group and its descendants, in Ansible's breadth-first order. Call it after all files are read. */
  hostsOf(name: string): ReadonlyMap<string, SourceLocation> {
    const known = this.#hostsCache.get(name);
    if (known !== undefined) return known;
    const hosts = new Map<string, SourceLocation>();
    for (const member of this.#traverse(name, (each) => this.#childrenOf(each))) {
      for (const [host, location] of this.#groups.get(member)?.hosts ?? [])
        if (!hosts.has(host)) hosts.set(host, location);
    }
    if (this.#hostsCache.size >= MAX_CACHED_GROUPS) this.#hostsCache.clear();
    this.#hostsCache.set(name, hosts);
    return hosts;
  }

  /** The names from `hostsOf`, cached because templates request them repeatedly. */
  namesOf(name: string): readonly string[] {
    const names = this.#namesCache.get(name) ?? [...this.hostsOf(name).keys()];
    this.#namesCache.set(name, names);
    return names;
  }

  /** A group's ancestors, nearest first, excluding `all`. */
  ancestorsOf(name: string): ReadonlySet<string> {
    return new Set(this.#traverse(name, (each) => this.#parents.get(each) ?? []).slice(1));
  }

  /** A host's groups except `all`, lowest precedence first: sorted by depth, `ansible_group_priority`, then name. */
  chainOf(host: string): readonly Group[] {
    const names = new Set(this.directGroupsOf(host).flatMap((direct) => [direct, ...this.ancestorsOf(direct)]));
    names.delete('all');
    const ranked = [...names].map((name) => {
      const group = this.#groups.get(name) as Group;
      const priority = Number(group.variables.get('ansible_group_priority')?.value ?? 1);
      return { group, depth: this.#depths.get(name) ?? 0, priority };
    });
    ranked.sort((a, b) => a.depth - b.depth || a.priority - b.priority || (a.group.name < b.group.name ? -1 : 1));
    return ranked.map(({ group }) => group);
  }

  /** Computes group depths and detects cycles. Call it after all files are read. */
  finish(): readonly Problem[] {
    const depths = new Map<string, number>();
    const pendingParents = new Map([...this.#parents].map(([name, parents]) => [name, parents.size]));
    const releaseChild = (name: string): boolean => {
      pendingParents.set(name, (pendingParents.get(name) ?? 0) - 1);
      return pendingParents.get(name) === 0;
    };
    // Topological order: a group is visited after all of its parents.
    let level = [...this.#groups.keys()].filter((name) => !pendingParents.has(name));
    for (let depth = 0; level.length > 0 && depth <= MAX_DEPTH; depth++) {
      for (const name of level) depths.set(name, depth);
      level = level.flatMap((name) => [...(this.#groups.get(name)?.children.keys() ?? [])].filter(releaseChild));
    }
    this.#depths = depths;
    const [deep] = level;
    if (deep !== undefined) {
      const message = `The group ${deep} is nested more than ${MAX_DEPTH} levels deep. Reduce the nesting.`;
      return [{ code: 'too-big', message, ...(this.#groups.get(deep) as Group).location, hosts: [] }];
    }
    return depths.size === this.#groups.size ? [] : [this.#cycleProblem(depths)];
  }

  /** Every group without a depth has a parent without a depth, so following those parents ends in a cycle. */
  #cycleProblem(depths: ReadonlyMap<string, number>): Problem {
    const above = (name: string): string =>
      [...(this.#parents.get(name) ?? [])].find((parent) => !depths.has(parent)) as string;
    let child = [...this.#groups.keys()].find((name) => !depths.has(name)) as string;
    for (const _ of this.#groups) child = above(child);
    const parent = above(child);
    const location = this.#groups.get(parent)?.children.get(child) as SourceLocation;
    const message =
      child === parent
        ? `The group ${child} is its own child. Remove it from its children.`
        : `The groups ${parent} and ${child} contain each other. Remove one of the two links.`;
    return { code: 'group-loop', message, ...location, hosts: [] };
  }

  #childrenOf(name: string): Iterable<string> {
    const own = this.#groups.get(name)?.children.keys() ?? [];
    if (name !== 'all') return own;
    // Every group without a parent is a child of `all`.
    return ['ungrouped', ...own, ...[...this.#groups.keys()].filter((each) => !this.#parents.has(each))];
  }

  /** Breadth-first traversal from `name`, visiting each group once. */
  #traverse(name: string, next: (group: string) => Iterable<string>): readonly string[] {
    const found = new Set([name]);
    // Set iteration includes items that are added during the loop.
    for (const group of found) for (const each of next(group)) found.add(each);
    return [...found];
  }
}

function checkLimit(limit: number, count: number, what: string, { line }: SourceLocation): void {
  if (count < limit) return;
  throw new InventoryParseError(
    'too-big',
    ownWords(`the inventory has more than ${limit.toLocaleString('en')} ${what}. Split it into smaller inventories`),
    line,
  );
}

function addTo(map: Map<string, Set<string>>, key: string, value: string): void {
  const values = map.get(key);
  if (values === undefined) map.set(key, new Set([value]));
  else values.add(value);
}
