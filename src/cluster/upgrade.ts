// Upgrades the cluster objects of stored format 1. The Lease and the cordon annotation need no conversion.

/** A merge patch for the ConfigMap's `data`: it deletes the keys of format 1, which would otherwise go stale. */
export const WITHOUT_FORMAT_1_KEYS = { started: null, begun: null, group: null, identity: null } as const;
