import type { Inventory } from '../../inventory/inventory.js';
import type { Problem, ProblemCode, SourceLocation } from '../../problem.js';
import type { Role } from '../fleet.js';

/** One host of a cluster. */
export interface Member {
  readonly name: string;
  readonly place: SourceLocation;
  /** The role that its group, or `k3s_control_node`, gives it; null: the collection's rule of order gives one. */
  readonly role: Role | null;
  /** What gave it that role, for people. */
  readonly by: string | null;
}

/** The hosts of one cluster, before anything else is read of them. */
export interface DiscoveredCluster {
  /** The group that is the cluster. */
  readonly name: string;
  readonly place: SourceLocation;
  readonly members: readonly Member[];
  /** What was taken for servers and agents, in one line; "" where the cluster is not found. */
  readonly how: string;
  /** False: the names alone say so, and another inventory that is surer is taken instead. */
  readonly isSure: boolean;
  readonly problems: readonly Problem[];
}

/** What a cluster is called whose role groups have no group above them. */
export const NAMELESS = 'k3s_cluster';

export const NOWHERE: SourceLocation = { file: null, line: null };

/** Where a group is named first. */
export function locationOf({ groups }: Inventory, name: string): SourceLocation {
  return groups.get(name)?.place ?? NOWHERE;
}

/** A cluster of which only is known what is wrong with it. */
export function notFound(name: string, code: ProblemCode, message: string, place: SourceLocation): DiscoveredCluster {
  return { name, place, members: [], how: '', isSure: true, problems: [{ code, message, ...place, hosts: [] }] };
}
