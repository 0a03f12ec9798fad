/**
 * A change that a later run may make. The first five are changes of one node, of which a `replacement` is a removal in
 * a plan that also adds a node or changes a role. An `upgrade` is one that ends an apply, and `apply` is the next apply.
 * State records store these names.
 */
export type FutureChange = 'restart' | 'promotion' | 'demotion' | 'removal' | 'replacement' | 'upgrade' | 'apply';

/** A preflight check that would refuse a change. */
export interface FailedCheck {
  readonly change: FutureChange;
  readonly code: string;
  /** Empty if the cause lies in the cluster as a whole. */
  readonly hosts: readonly string[];
  readonly evidence: string;
  /** It offers no override, because that would belong to another command than the one that has found the cause. */
  readonly fix: string;
}

/** What stands in the way of later runs. Whatever could not be read is absent. */
export interface Forecast {
  readonly failedChecks: readonly FailedCheck[];
  /** The role controller of exadev.github_runner holds the cluster lock for a swap. */
  readonly isSwapping: boolean;
}
