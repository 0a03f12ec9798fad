// Where Longhorn keeps the data of its volumes. Kubernetes does not show that, because any node can attach such a volume.

export interface LonghornVolume {
  /** Its claim as `namespace/name`, or its own name if it has none. */
  readonly name: string;
  /** The nodes that have a complete replica. */
  readonly healthyOn: readonly string[];
  /** Empty while the volume is detached. */
  readonly attachedTo: string;
  /** It is `strict-local`, so Longhorn never moves its replica. */
  readonly isPinned: boolean;
  /** Longhorn is building a replica, or lacks one and has not said that it cannot build it. */
  readonly isRebuilding: boolean;
}

export interface Longhorn {
  readonly volumes: readonly LonghornVolume[];
  /** The setting `node-drain-policy`. */
  readonly policy: string;
}

/** The volumes that would lack a second replica if this node stopped before their rebuilds have ended. */
export function listRebuilds({ volumes }: Longhorn, node: string): readonly string[] {
  return volumes.flatMap(({ name, healthyOn, isRebuilding }) => (isRebuilding && healthyOn.includes(node) ? name : []));
}
