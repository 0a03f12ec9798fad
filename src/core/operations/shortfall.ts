/** A workload that has fewer ready pods than its baseline says, and still wants them. */
export interface Shortfall {
  /** Such as `Deployment apps/web`. */
  readonly workload: string;
  /** Such as `Deployment apps/web (1 of 2 pods ready: web-1 is not scheduled)`. */
  readonly text: string;
  /** The counts of the baseline that it has not reached. */
  readonly counts: Readonly<Record<string, number>>;
  /** The nodes of its unready pods. */
  readonly nodes: readonly string[];
  /** One of those pods is in a crash loop, or may be. */
  readonly isCrashing: boolean;
  /** If they all run again after a crash: the seconds that they need to show that it was harmless. Otherwise 0. */
  readonly recoversIn: number;
  /** When the first of them failed, in milliseconds: 0 in a crash loop, and infinite if none is known to have failed. */
  readonly failedAt: number;
  /** They run, but may be unready only because another workload waits for a node. */
  readonly mayDependOnAbsentNode: boolean;
}
