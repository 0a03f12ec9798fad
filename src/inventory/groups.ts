import type { Problem, SourceLocation } from '../problem.js';
import { ReadingError, type Variables } from './value.js';

/** A group as the inventory's files list it. */
export interface Group {
  readonly name: string;
  /** Where it is first named. */
  readonly place: SourceLocation;
  /** Hosts listed in it directly, in order, with where. */
  readonly hosts: Map<string, SourceLocation>;
  /** Groups listed in it directly. */
  readonly children: Map<string, SourceLocation>;
  readonly variables: Variables;
}

// Far more than any fleet has; each costs some time for every other.
const MOST_GROUPS = 2000;
const MOST_LINKS = 10_000;
const MOST_HOSTS = 10_000;
const MOST_LEVELS = 50;

/** The groups and hosts that inventory files name, put together as Ansible does. */
export class Groups {
  readonly #groups = new Map<string, Group>();
  readonly #parents = new Map<string, Set<string>>();
  readonly #listed = new Map<string, Set<string>>();
  readonly #names = new Map<string, readonly string[]>();
  #links = 0;
  /** How many groups lie above each; without those that lie within themselves. Known once all files are read. */
  #depths: ReadonlyMap<string, number> = new Map();
  /** By name of a host: the variables that are set for it directly. Every host has an entry. */
  readonly hosts = new Map<string, Variables>();

  constructor() {
    // Every inventory has these.
    for (const name of ['all', 'ungrouped']) this.add(name, { file: null, line: null });
  }

  /** Like the other two that add something, it throws a ReadingError (`too-big`) for far more than any fleet has. */
  add(name: string, place: SourceLocation): Group {
    const known = this.#groups.get(name);
    if (known !== undefined) return known;
    atMost(MOST_GROUPS, this.#groups.size, 'groups', place);
    const group: Group = { name, place, hosts: new Map(), children: new Map(), variables: new Map() };
    this.#groups.set(name, group);
    return group;
  }

  addChild(group: Group, child: string, place: SourceLocation): void {
    if (child === 'all') throw new ReadingError('group-loop', 'all holds every group and lies in none', place.line);
    atMost(MOST_LINKS, this.#links++, 'groups within groups', place);
    if (!group.children.has(child)) group.children.set(child, place);
    // Every group is below `all` anyway.
    if (group.name !== 'all') addTo(this.#parents, child, group.name);
  }

  /** Lists a host in a group, and gives the variables that are set for it directly. */
  addHost(group: Group, name: string, place: SourceLocation): Variables {
    if (!group.hosts.has(name)) group.hosts.set(name, place);
    addTo(this.#listed, name, group.name);
    const known = this.hosts.get(name);
    if (known !== undefined) return known;
    atMost(MOST_HOSTS, this.hosts.size, 'hosts', place);
    const variables: Variables = new Map();
    this.hosts.set(name, variables);
    return variables;
  }

  get(name: string): Group | undefined {
    return this.#groups.get(name);
  }

  /** The groups of the inventory's files, in the order in which they are first named, without `all` and `ungrouped`. */
  get named(): readonly Group[] {
    return [...this.#groups.values()].slice(2);
  }

  /** The names of the groups that list a host themselves. */
  listing(host: string): readonly string[] {
    return [...(this.#listed.get(host) ?? [])];
  }

  /** The hosts of a group and of all groups below it in Ansible's order: its own first, then level by level. */
  hostsOf(name: string): ReadonlyMap<string, SourceLocation> {
    const hosts = new Map<string, SourceLocation>();
    for (const member of this.#within(name, (each) => this.#childrenOf(each))) {
      for (const [host, place] of this.#groups.get(member)?.hosts ?? []) if (!hosts.has(host)) hosts.set(host, place);
    }
    return hosts;
  }

  /** The names of these hosts, for templates, which ask again and again. */
  namesOf(name: string): readonly string[] {
    const names = this.#names.get(name) ?? [...this.hostsOf(name).keys()];
    this.#names.set(name, names);
    return names;
  }

  /** The groups above a group, the nearest first; `all` is not among them. */
  above(name: string): ReadonlySet<string> {
    return new Set(this.#within(name, (each) => this.#parents.get(each) ?? []).slice(1));
  }

  /**
   * The groups whose variables a host gets beside those of `all`, the weakest first: a deeper group beats those above
   * it, and of two at one depth the later name wins, unless `ansible_group_priority` says otherwise.
   */
  chainOf(host: string): readonly Group[] {
    const names = new Set(this.listing(host).flatMap((direct) => [direct, ...this.above(direct)]));
    names.delete('all');
    const ranked = [...names].map((name) => {
      const group = this.#groups.get(name) as Group;
      const priority = Number(group.variables.get('ansible_group_priority')?.value ?? 1);
      return { group, depth: this.#depths.get(name) ?? 0, priority };
    });
    ranked.sort((a, b) => a.depth - b.depth || a.priority - b.priority || (a.group.name < b.group.name ? -1 : 1));
    return ranked.map(({ group }) => group);
  }

  /** Works out how deep each group lies, once all files are read, and finds those that lie within each other. */
  finish(): readonly Problem[] {
    const depths = new Map<string, number>();
    const open = new Map([...this.#parents].map(([name, parents]) => [name, parents.size]));
    const isFree = (name: string): boolean => {
      open.set(name, (open.get(name) ?? 0) - 1);
      return open.get(name) === 0;
    };
    // From the top down: a group comes when all those above it have come.
    let level = [...this.#groups.keys()].filter((name) => !open.has(name));
    for (let depth = 0; level.length > 0 && depth <= MOST_LEVELS; depth++) {
      for (const name of level) depths.set(name, depth);
      level = level.flatMap((name) => [...(this.#groups.get(name)?.children.keys() ?? [])].filter(isFree));
    }
    this.#depths = depths;
    const [deep] = level;
    if (deep !== undefined) {
      const message = `The group ${deep} lies below more than ${MOST_LEVELS} others; leave some of them out.`;
      return [{ code: 'too-big', message, ...(this.#groups.get(deep) as Group).place, hosts: [] }];
    }
    return depths.size === this.#groups.size ? [] : [this.#loop(depths)];
  }

  /** Of groups that have no depth every one lies below another: who goes up for long enough comes round. */
  #loop(depths: ReadonlyMap<string, number>): Problem {
    const above = (name: string): string =>
      [...(this.#parents.get(name) ?? [])].find((parent) => !depths.has(parent)) as string;
    let child = [...this.#groups.keys()].find((name) => !depths.has(name)) as string;
    for (const _ of this.#groups) child = above(child);
    const parent = above(child);
    const place = this.#groups.get(parent)?.children.get(child) as SourceLocation;
    const message =
      child === parent
        ? `The group ${child} is its own child; remove it from its children.`
        : `The groups ${parent} and ${child} lie within each other; remove one of the two links.`;
    return { code: 'group-loop', message, ...place, hosts: [] };
  }

  #childrenOf(name: string): Iterable<string> {
    const own = this.#groups.get(name)?.children.keys() ?? [];
    if (name !== 'all') return own;
    // Every group without another one above it is a child of `all`.
    return ['ungrouped', ...own, ...[...this.#groups.keys()].filter((each) => !this.#parents.has(each))];
  }

  /** The group itself, then level by level what `next` gives, each group where it is met first. */
  #within(name: string, next: (group: string) => Iterable<string>): readonly string[] {
    const found = new Set([name]);
    // A set is walked through to its end, with what is added on the way.
    for (const group of found) for (const each of next(group)) found.add(each);
    return [...found];
  }
}

function atMost(most: number, count: number, what: string, { line }: SourceLocation): void {
  if (count < most) return;
  throw new ReadingError('too-big', `the inventory has more than ${most.toLocaleString('en')} ${what}`, line);
}

function addTo(map: Map<string, Set<string>>, key: string, value: string): void {
  const values = map.get(key);
  if (values === undefined) map.set(key, new Set([value]));
  else values.add(value);
}
