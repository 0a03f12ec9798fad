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
  /** One of those pods is in a crash loop. */
  readonly isCrashing: boolean;
  /** When the first of them failed, in milliseconds. Infinite if they are all still being created. */
  readonly failedAt: number;
  /** They run, but may be unready only because another workload waits for a node. */
  readonly mayDependOnAbsentNode: boolean;
}
