import type { NoteCode } from '#core/operations/code-properties.js';
import type { Note } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { rolloutScope } from '#core/state/restart/rollout.js';
import { listsWholeCluster } from '../cluster/unlisted.js';
import {
  type ClusterRow,
  detectAllInCluster,
  detectFirstOnHost,
  type HostRow,
  listRows,
  type PartialClusterView,
  type PartialHostView,
} from '../conditions.js';
import { findingToNotice } from '../finding.js';

// The conditions that a run neither repairs nor fails on, and that the operator should still act on. Each becomes a
// note in the run's report. Other conditions are not listed, because a run is refused for those that matter to it.

const HOST_NOTES: PartialHostView<HostRow & { readonly code: NoteCode }> = {
  'offline-for-maintenance': { code: 'taken-out' },
  // A server without k3s is refused instead.
  'not-installed': { code: 'not-provisioned', applies: (_, { desiredRole }) => desiredRole === 'agent' },
  'missing-services': { code: 'missing-services' },
};

export function buildHostConditionNotes(facts: Facts, host: HostFacts): readonly Note[] {
  const found = detectFirstOnHost(listRows(HOST_NOTES), facts, host);
  return found === null ? [] : [findingToNotice(found.row.code, { ...found, hosts: [host.name] })];
}

const isEnabled = ({ state }: Facts): boolean => state.desired.cluster.isEnabled === true;

const CLUSTER_NOTES: PartialClusterView<ClusterRow & { readonly code: NoteCode }> = {
  'inactive-guards': {
    code: 'guards-not-in-force',
    applies: (facts) => isEnabled(facts) && facts.members.isApiUp,
  },
  // A run with a rollout lists these restarts as steps, so it needs no note.
  'pending-rollout': {
    code: 'restart-pending',
    applies: (facts) => !(isEnabled(facts) && rolloutScope(facts.state) !== 'none'),
  },
  'ghost-member': { code: 'ghost-member' },
  'unlisted-node': { code: 'unlisted-node', applies: (facts) => isEnabled(facts) && listsWholeCluster(facts) },
  'taken-out': { code: 'taken-out' },
  'node-pressure': { code: 'node-pressure' },
  'wrong-clock': { code: 'wrong-clock' },
  // A restart or an upgrade renews the certificates.
  'certificates-expiring': { code: 'certificate-expiring', applies: ({ state }) => !state.intent.maintenance },
};

export function buildClusterConditionNotes(facts: Facts): readonly Note[] {
  return detectAllInCluster(listRows(CLUSTER_NOTES), facts).map(({ row, ...found }) =>
    findingToNotice(row.code, found),
  );
}
