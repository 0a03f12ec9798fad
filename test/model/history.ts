import type { Fleet } from '../../src/fleet/fleet.js';
import { readFleet } from '../../src/fleet/read-fleet.js';
import { type Base, planInputs } from '../../src/plan/plan-inputs.js';
import { commitOf, NO_INPUTS } from '../helpers/commit-files.js';
import type { Inventory } from './events.js';

const parsed = new Map<string, Fleet>();

async function parse({ servers, agents, nodeNames = {}, lost = [] }: Inventory): Promise<Fleet> {
  const line = (name: string) =>
    name in nodeNames ? `${name} github_runner_cluster_node_name=${nodeNames[name]}` : name;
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
  ].join('\n');
  const fleet = parsed.get(text) ?? (await readFleet(commitOf({ 'hosts.ini': text }), NO_INPUTS, null)).fleet;
  parsed.set(text, fleet);
  return fleet;
}

const idOf = (index: number): string => String(index).padStart(40, '0');

/** The fleet repository: a linear history of inventories. A commit's ID is its position. */
export class History {
  readonly #inventories: Inventory[];

  constructor(first: Inventory) {
    this.#inventories = [first];
  }

  get head(): string {
    return idOf(this.#inventories.length - 1);
  }

  get parent(): string {
    return idOf(Math.max(0, this.#inventories.length - 2));
  }

  inventory(commit = this.head): Inventory {
    return this.#inventories[Number(commit)] as Inventory;
  }

  readonly at = async (commit: string): Promise<Base & { readonly fleet: Fleet }> => ({
    commit,
    fleet: { ...(await parse(this.inventory(commit))), commit },
    unreadable: null,
  });

  readonly isAncestor = async (one: string, other: string) => (one <= other ? 'yes' : 'no');

  /** Commits the inventory, unless a plan from `base` would reject it. */
  async merge(inventory: Inventory, base = this.head): Promise<boolean> {
    const [input] = planInputs(await parse(inventory), await this.at(base));
    const isValid = input?.desired.cluster.valid === true;
    if (isValid) this.#inventories.push(inventory);
    return isValid;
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
