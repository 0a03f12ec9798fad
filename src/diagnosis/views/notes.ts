import type { Note, NoteCode } from '../../operations/refusal.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { rolloutOf } from '../../state/rollout.js';
import { listsWholeCluster } from '../cluster/unlisted.js';
import type { ClusterRow, ClusterView } from '../conditions.js';
import { allInCluster, firstOnHost, type HostRow, type HostView, rowsOf } from '../conditions.js';
import { reportOf } from '../finding.js';

// The conditions that a run neither repairs nor fails on, and that the operator should still act on.

const HOST_NOTES: HostView<HostRow & { readonly code: NoteCode }> = {
  'down-for-work': { code: 'taken-out' },
  // A server without k3s is refused instead.
  'not-installed': { code: 'not-provisioned', applies: (_, { desiredRole }) => desiredRole === 'agent' },
  'missing-services': { code: 'missing-services' },
  unreachable: null,
  'loss-unconfirmed': null,
  'engine-down': null,
  'taken-down': null,
  'services-unknown': null,
  'datastore-unknown': null,
  obstacle: null,
  'down-with-obstacle': null,
  'wrong-machine': null,
  'former-name': null,
  unregistered: null,
  'node-name-unknown': null,
  'foreign-datastore': null,
  'left-inventory': null,
  'runs-other-role': null,
  'still-member': null,
  'not-member': null,
  'datastore-lost': null,
  'server-leftovers': null,
  'server-labels': null,
  'foreign-ca': null,
  'other-node-password': null,
  'outdated-join-url': null,
  'no-token': null,
  'certificate-expired': null,
  'crash-looping': null,
  starting: null,
  stopped: null,
  learner: null,
  'not-voter': null,
  'api-not-ready': null,
  'node-not-ready': null,
  'role-file-differs': null,
  'removal-requested': null,
  'left-cordoned': null,
  'readable-secret': null,
};

export function hostNotes(facts: Facts, hosts: readonly HostFacts[]): readonly Note[] {
  const rows = rowsOf(HOST_NOTES);
  return hosts.flatMap((host) => {
    const found = firstOnHost(rows, facts, host);
    return found === null ? [] : reportOf(found.row.code, { ...found, hosts: [host.name] });
  });
}

const isEnabled = ({ state }: Facts): boolean => state.desired.cluster.isEnabled === true;

const CLUSTER_NOTES: ClusterView<ClusterRow & { readonly code: NoteCode }> = {
  'inactive-guards': {
    code: 'guards-not-in-force',
    applies: (facts) => isEnabled(facts) && facts.members.identity !== null,
  },
  // The plan of a rollout has the restarts themselves.
  'pending-rollout': {
    code: 'restart-pending',
    applies: (facts) => !(isEnabled(facts) && rolloutOf(facts.state) !== 'none'),
  },
  'ghost-member': { code: 'ghost-member' },
  'unlisted-node': { code: 'unlisted-node', applies: (facts) => isEnabled(facts) && listsWholeCluster(facts) },
  'taken-out': { code: 'taken-out' },
  'node-pressure': { code: 'node-pressure' },
  'wrong-clock': { code: 'wrong-clock' },
  'certificates-expiring': { code: 'certificate-expiring', applies: ({ state }) => !state.intent.maintenance },
  // A run is refused for these if they matter to it.
  'split-server': null,
  'server-certificates-expired': null,
  'kubectl-failed': null,
  'second-cluster': null,
  'slow-api': null,
  'stale-commit': null,
  'members-untrusted': null,
  'nodes-unknown': null,
  'unstarted-member': null,
};

export function clusterNotes(facts: Facts): readonly Note[] {
  return allInCluster(rowsOf(CLUSTER_NOTES), facts).map(({ row, ...found }) => reportOf(row.code, found));
}
