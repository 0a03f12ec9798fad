import type { Fleet } from '#core/fleet/fleet.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { type Base, NO_BASE, planInputs } from '#core/plan/inputs/plan-inputs.js';
import type { CommitPlace } from '#core/state/cluster-state.js';
import { commitOf, NO_INPUTS } from '../helpers/commit-files.js';
import type { Inventory } from './events.js';
import type { Settings } from './fleet.js';

const parsed = new Map<string, Fleet>();

/** k3s-ansible needs a version, for which a channel stands in. */
const settingLines = (settings: Settings, version: string | undefined): readonly string[] => [
  "api_endpoint={{ groups['server'][0] }}",
  ...(version === undefined ? ['k3s_version=stable'] : []),
  ...Object.entries(settings).map(([role, words]) => `extra_${role}_args=${words.join(' ')}`),
];

async function parse({
  servers,
  agents,
  nodeNames = {},
  lost = [],
  version,
  versions = {},
  settings,
}: Inventory): Promise<Fleet> {
  const line = (name: string) =>
    [
      name,
      nodeNames[name] && `github_runner_cluster_node_name=${nodeNames[name]}`,
      versions[name] && `k3s_version=${versions[name]}`,
    ].join(' ');
  const groups = [
    '[server]',
    ...servers.map(line),
    '[agent]',
    ...agents.map(line),
    '[k3s_cluster:children]',
    'server',
    'agent',
  ];
  const text = [
    ...groups,
    '[all:vars]',
    'fleet_role_enabled=true',
    `fleet_role_lost_hosts=${JSON.stringify(lost)}`,
    ...(version === undefined ? [] : ['fleet_role_upgrade=true', `k3s_version=${version}`]),
    ...(settings === undefined ? [] : settingLines(settings, version)),
  ].join('\n');
  const fleet = parsed.get(text) ?? (await readFleet(commitOf({ 'hosts.ini': text }), NO_INPUTS, null)).fleet;
  parsed.set(text, fleet);
  return fleet;
}

/** Both the order and the 12-character abbreviation of an ID follow the position. */
const idOf = (index: number): string => String(index).padStart(12, '0').padEnd(40, '0');
const indexOf = (commit: string): number => Number(commit.slice(0, 12));

interface Commit {
  readonly inventory: Inventory;
  readonly parents: readonly string[];
}

/** The fleet repository, and the operator's clone of it. A commit's ID is its position in the order of creation. */
export class History {
  readonly name = 'fleet';
  readonly #commits: Commit[];
  /** Set while the clone is on an older commit than the fleet branch. `hasFetched`: it is on an old branch. */
  #behind: { readonly head: string; readonly hasFetched: boolean } | null = null;

  constructor(first: Inventory) {
    this.#commits = [{ inventory: first, parents: [] }];
  }

  /** The newest commit of the fleet branch. */
  get tip(): string {
    return idOf(this.#commits.length - 1);
  }

  /** What the operator's clone has checked out. */
  get head(): string {
    return this.#behind?.head ?? this.tip;
  }

  get parent(): string {
    return this.parentOf(this.tip) ?? this.tip;
  }

  parentOf(commit: string): string | undefined {
    return this.#commits[indexOf(commit)]?.parents[0];
  }

  inventory(commit = this.head): Inventory {
    return (this.#commits[indexOf(commit)] as Commit).inventory;
  }

  descends(commit: string, ancestor: string): boolean {
    if (commit <= ancestor) return commit === ancestor;
    return (this.#commits[indexOf(commit)] as Commit).parents.some((parent) => this.descends(parent, ancestor));
  }

  #isInClone(commit: string): boolean {
    return this.#behind === null || this.#behind.hasFetched || commit <= this.#behind.head;
  }

  readonly at = async (commit: string): Promise<Base> =>
    this.#isInClone(commit)
      ? { commit, fleet: { ...(await parse(this.inventory(commit))), commit }, unreadable: null }
      : { ...NO_BASE, unreadable: `Commit ${commit} cannot be read.` };

  readonly isAncestor = async (one: string, other: string) => {
    if (!this.#isInClone(one) || !this.#isInClone(other)) return 'unknown';
    return this.descends(other, one) ? 'yes' : 'no';
  };

  readonly parents = async (commit: string) => (this.#commits[indexOf(commit)] as Commit).parents;

  readonly firstParents = async (): Promise<never> => {
    throw new Error('The model has no reviews, so nothing should search its history.');
  };

  readonly placeOf = async (commit: string): Promise<CommitPlace> => {
    if (!this.#isInClone(commit)) return { kind: 'missing', canPull: true };
    return this.descends(this.tip, commit) ? { kind: 'branch', name: 'main' } : { kind: 'unreferenced' };
  };

  /** The tip of the fleet branch, if the clone has it and has not checked it out. */
  newerThan(head: string): readonly string[] {
    return head !== this.tip && this.#isInClone(this.tip) && this.descends(this.tip, head) ? [this.tip] : [];
  }

  /** Commits the inventory to the fleet branch, unless a plan from `base` would reject it. */
  async merge(inventory: Inventory, base = this.tip): Promise<boolean> {
    const fleet = { ...(await parse(this.inventory(base))), commit: base };
    const [input] = planInputs(await parse(inventory), { commit: base, fleet, unreadable: null });
    const isValid = input?.desired.cluster.valid === true;
    if (isValid) this.#commits.push({ inventory, parents: [this.tip] });
    return isValid;
  }

  /** Replaces the newest commit with one that has the same inventory. */
  amend(): void {
    this.#commits.push(this.#commits.at(-1) as Commit);
  }

  fallBehind(head: string, hasFetched: boolean): void {
    this.#behind = { head, hasFetched };
  }

  /** Runs `work` as a workflow does, on the fleet branch. */
  async onTip<T>(work: () => Promise<T>): Promise<T> {
    const behind = this.#behind;
    this.#behind = null;
    try {
      return await work();
    } finally {
      this.#behind = behind;
    }
  }

  /** Runs a git command in the clone. One that does not suit its state changes nothing, as in git. */
  git([command, ...args]: readonly string[]): void {
    const isOnOldBranch = this.#behind?.hasFetched === true;
    if (command === (isOnOldBranch ? 'switch' : 'pull')) this.#behind = null;
    if (command !== 'merge' || (this.#behind !== null && !isOnOldBranch)) return;
    // A merge on an old branch reaches the fleet branch through a pull request.
    this.#behind = null;
    this.#commits.push({ inventory: this.inventory(), parents: [this.tip, idOf(indexOf(args.at(-1) ?? ''))] });
  }
}

export type Roles = Readonly<Record<string, 'server' | 'agent' | 'nobody'>>;

/** Moves hosts to the end of their new groups. A host that becomes a server is no longer declared lost. */
export function withRoles({ servers, agents, ...rest }: Inventory, roles: Roles): Inventory {
  const group = (names: readonly string[], role: string) =>
    [...new Set([...names, ...Object.keys(roles)])].filter((name) => (roles[name] ?? role) === role);
  const lost = rest.lost?.filter((name) => roles[name] !== 'server');
  return { servers: group(servers, 'server'), agents: group(agents, 'agent'), ...rest, ...(lost && { lost }) };
}

export function withLost(inventory: Inventory, name: string): Inventory {
  return { ...inventory, lost: [...new Set([...(inventory.lost ?? []), name])] };
}
