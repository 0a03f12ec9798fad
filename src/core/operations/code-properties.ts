// The codes of notes and of a status's problems, each with what it means to the reports. A new code needs one row here.

interface CodeProperties {
  /**
   * What a drift check does where a status would report this code.
   *
   * - `fails`: it reports the fault, and fails.
   * - `compared`: its comparison of the hosts has a step or a refusal instead. Without one, an error still fails it.
   * - `pending`: it reports work for the operator under this headline, and succeeds.
   * - null: nothing, either because no status has this code, or because the finding needs no issue.
   */
  readonly nightly: 'fails' | 'compared' | { readonly pending: string } | null;
  /** Where a report puts the note. `hosts` is a warning about a host that does not match the inventory. */
  readonly group?: 'hosts' | 'warnings' | 'risks' | 'leftoverKeys' | 'nodeStates';
  /** The run that its fix advises. */
  readonly fixedBy?: 'rollout' | 'restart' | 'upgrade';
  /** A change causes this warning by itself until it is complete. */
  readonly isTransient?: true;
  /** No change of roles causes this error, whichever host has it. */
  readonly isIndependent?: true;
  /** It is found by comparing the whole cluster with the inventory. */
  readonly comparesInventory?: true;
}

const ROLLOUT = { nightly: { pending: 'A rollout is pending' }, fixedBy: 'rollout', isTransient: true } as const;

const CODES = {
  // Faults of the cluster
  'api-unavailable': { nightly: 'compared' },
  'no-majority': { nightly: 'compared' },
  'recovery-pending': { nightly: 'compared' },
  superseded: { nightly: 'compared' },
  'unfinished-migration': { nightly: 'compared' },
  'ghost-member': { nightly: 'compared', comparesInventory: true },
  'etcd-alarm': { nightly: 'fails', isIndependent: true },
  'dns-down': { nightly: 'fails' },
  'bad-release': { nightly: 'fails' },
  'version-skew': { nightly: 'fails' },
  locked: { nightly: 'compared' },
  // The comparison refuses a host that it cannot read. An unread measurement, such as etcd's metrics, shows no fault.
  'unknown-state': { nightly: null },

  // Faults of a host
  unreachable: { nightly: 'compared', group: 'hosts', isTransient: true },
  'not-provisioned': { nightly: 'compared', group: 'hosts' },
  'not-ready': { nightly: 'compared', group: 'hosts' },
  'pending-change': { nightly: 'compared', group: 'hosts' },
  'taken-out': { nightly: 'compared', group: 'hosts' },
  'not-running': { nightly: 'compared' },
  'role-differs': { nightly: 'compared' },
  'needs-rejoin': { nightly: 'compared' },
  'unhealthy-voter': { nightly: 'compared' },
  'unknown-node': { nightly: 'compared' },
  'two-identities': { nightly: 'compared', isIndependent: true },
  'certificate-expired': { nightly: 'compared', isIndependent: true },
  obstacle: { nightly: 'compared', isTransient: true },
  'left-cordoned': { nightly: 'compared', isTransient: true },
  'readable-secret': { nightly: 'compared', group: 'warnings' },

  // Work that the operator may have postponed on purpose
  preflight: { nightly: { pending: 'The next restart or upgrade would be refused' } },
  'maintenance-pending': { nightly: { pending: 'A restart or upgrade is unfinished' }, fixedBy: 'upgrade' },
  'version-differs': {
    nightly: { pending: 'k3s is not at the declared version' },
    fixedBy: 'upgrade',
    comparesInventory: true,
  },
  'settings-outdated': {
    nightly: { pending: 'A declared k3s setting is not in effect' },
    fixedBy: 'restart',
    comparesInventory: true,
  },
  'restart-pending': { ...ROLLOUT, comparesInventory: true },
  'guards-not-in-force': ROLLOUT,
  'hosts-headscale': { nightly: { pending: 'A restart by hand is pending' }, group: 'warnings' },
  'certificate-expiring': { nightly: { pending: "k3s's certificates expire soon" } },
  'database-size': { nightly: { pending: 'The etcd database is almost full' } },
  'no-recent-snapshot': { nightly: { pending: 'There is no recent etcd snapshot' } },
  'snapshot-directory': { nightly: { pending: 'Snapshots cannot be saved' } },

  // Warnings of a status
  'unlisted-node': { nightly: null, isTransient: true, comparesInventory: true },
  'leftover-keys': { nightly: null, group: 'leftoverKeys', isTransient: true },
  'leftover-volumes': { nightly: null, isTransient: true },
  'no-token': { nightly: null, isTransient: true },
  'pods-stranded': { nightly: null, group: 'warnings' },
  'runs-on-node': { nightly: null, group: 'warnings' },
  'not-adopted': { nightly: null },
  'playbook-drops-guards': { nightly: null },
  'missing-services': { nightly: null },
  'node-pressure': { nightly: null },
  'wrong-clock': { nightly: null },
  'lost-host': { nightly: null },
  rollback: { nightly: null },

  // Notes of a run
  'not-applied': { nightly: null },
  'base-unreadable': { nightly: null },
  'no-cluster': { nightly: null },
  'sqlite-moves': { nightly: null },
  'snapshot-saved': { nightly: null },
  'key-rotation': { nightly: null },
  'replace-server': { nightly: null },
  'k3s-log': { nightly: null },
  'datastore-copy': { nightly: null },
  'guards-outdated': { nightly: null },
  'join-url': { nightly: null },
  'pods-stayed': { nightly: null },
  'stale-watches': { nightly: null },
  'trial-rejected': { nightly: null },
  'node-state': { nightly: null, group: 'nodeStates' },
  'role-flags': { nightly: null, group: 'warnings' },
  'playbook-restarts': { nightly: null, group: 'warnings' },
  'workloads-not-ready': { nightly: null, group: 'warnings' },
  'node-tainted': { nightly: null, group: 'warnings' },
  'pods-deleted': { nightly: null, group: 'warnings' },
  'secrets-remain': { nightly: null, group: 'warnings' },
  'data-loss': { nightly: null, group: 'risks' },
  unfenced: { nightly: null, group: 'risks' },
  'setting-differs': { nightly: null, group: 'risks' },
} as const satisfies Record<string, CodeProperties>;

export type NoteCode = keyof typeof CODES;

export const NOTE_CODES = Object.keys(CODES) as readonly NoteCode[];

/** Any other code is that of a refusal or of an inventory error, which a drift check's own plan has too. */
export function propertiesOf({ code }: { readonly code: string }): CodeProperties {
  return CODES[code as NoteCode] ?? { nightly: null };
}
