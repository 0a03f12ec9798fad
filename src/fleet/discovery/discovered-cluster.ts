import type { Role } from '../fleet.js';
import type { Inventory } from '../../inventory/inventory.js';
import type { Place, Problem, ProblemCode } from '../../problem.js';

/** One host of a cluster. */
export interface Member {
  readonly name: string;
  readonly place: Place;
  /** The role that its group, or `k3s_control_node`, gives it; null: the collection's rule of order gives one. */
  readonly role: Role | null;
  /** What gave it that role, for people. */
  readonly by: string | null;
}

/** The hosts of one cluster, before anything else is read of them. */
export interface FoundCluster {
  /** The group that is the cluster. */
  readonly name: string;
  readonly place: Place;
  readonly members: readonly Member[];
  /** What was taken for servers and agents, in one line; "" where the cluster is not found. */
  readonly how: string;
  /** False: the names alone say so, and another inventory that is surer is taken instead. */
  readonly isSure: boolean;
  readonly problems: readonly Problem[];
}

/** What a cluster is called whose role groups have no group above them. */
export const NAMELESS = 'k3s_cluster';

export const NOWHERE: Place = { file: null, line: null };

/** Where a group is named first. */
export function placeOf({ groups }: Inventory, name: string): Place {
  return groups.get(name)?.place ?? NOWHERE;
}

/** A cluster of which only is known what is wrong with it. */
export function notFound(name: string, code: ProblemCode, message: string, place: Place): FoundCluster {
  return { name, place, members: [], how: '', isSure: true, problems: [{ code, message, ...place, hosts: [] }] };
}
