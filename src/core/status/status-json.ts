// The result of the command `status`. These types are its JSON output, which docs/status.schema.json describes. Null
// means unknown unless stated otherwise.

import type { Situation } from '#core/diagnosis/situation.js';
import type { Datastore, Role } from '#core/fleet/fleet.js';
import type { WordedDiagnostic } from '#core/messages/diagnostic.js';
import type { ProblemCode } from '#core/messages/problem.js';
import type { NoteCode } from '#core/operations/code-properties.js';
import type { RefusalCode } from '#core/operations/refusal.js';
import type { FixCommand, Remedy } from '#core/operations/remedy.js';
import type { Relation } from '#core/state/cluster-state.js';
import type { MemberState } from '#core/state/etcd/members.js';

export interface FleetStatus {
  readonly version: 1;
  readonly healthy: boolean;
  readonly observedAt: string;
  readonly inventory: string | null;
  readonly head: string;
  readonly clusters: readonly ClusterStatus[];
}

export interface ClusterStatus extends ClusterReadings {
  readonly name: string;
  /** No problem is an error. */
  readonly healthy: boolean;
  /** Set if one circumstance explains other problems. It is also listed as the first problem of its severity. */
  readonly situation?: Situation['kind'];
  readonly hosts: readonly HostStatus[];
  readonly candidates: readonly Candidate[];
  /** Errors first. */
  readonly problems: readonly StatusProblem[];
}

/** The values that describe the whole cluster. */
export interface ClusterReadings {
  /** The value of `fleet_role_enabled`. */
  readonly enabled: boolean;
  readonly datastore: Datastore | null;
  /** For SQLite, whether the server is ready. */
  readonly quorum: boolean | null;
  readonly voters: { readonly total: number; readonly healthy: number } | null;
  readonly faultTolerance: number | null;
  readonly databaseBytes: number | null;
  readonly quotaBytes: number | null;
  readonly alarms: readonly ('NOSPACE' | 'CORRUPT')[] | null;
  readonly snapshot:
    | { readonly state: 'none' | 'unknown' }
    | {
        readonly state: 'found';
        readonly host: string;
        readonly path: string;
        readonly createdAt: string;
        readonly ageSeconds: number;
      };
  readonly lastApplied:
    | { readonly state: 'none' | 'unknown' }
    | { readonly state: 'found'; readonly commit: string; readonly repository: string; readonly relation: Relation };
  readonly lock:
    | { readonly state: 'free' | 'unknown' }
    | { readonly state: 'held' | 'expired'; readonly holder: string };
}

export interface HostStatus {
  readonly name: string;
  readonly node: string | null;
  readonly declaredRole: Role;
  /** Null unless k3s is known to be running or starting. */
  readonly runningRole: Role | null;
  readonly service: 'running' | 'starting' | 'held' | 'stopped' | 'absent' | 'unreachable' | 'unknown';
  readonly ready: boolean | null;
  readonly cordoned: boolean | null;
  /** Set while the node is taken out. In ISO 8601, or null if the time is unreadable. */
  readonly takenOutSince?: string | null;
  readonly etcd: MemberState | 'leader' | 'unhealthy' | 'no-leader' | 'stopped' | 'removed' | 'foreign';
  readonly k3sVersion: string | null;
  readonly guards: 'active' | 'inactive' | 'none' | 'unknown';
}

/** The outcome of the preflight checks for promoting one agent. */
export interface Candidate {
  readonly host: string;
  readonly verdict: 'pass' | 'fail' | 'unknown';
  /** `code` is that of a preflight check or a refusal. */
  readonly findings: readonly { readonly code: string; readonly blocks: boolean; readonly message: string }[];
}

export interface StatusProblem extends WordedDiagnostic<RefusalCode | NoteCode | ProblemCode> {
  /** An error makes the cluster unhealthy. */
  readonly severity: 'error' | 'warning';
  /** If there are any, the message ends with their introduction instead of a fix. */
  readonly commands: readonly FixCommand[];
  readonly remedy: Remedy;
  /** Another problem explains this one. The message then has only the cause, and the remedy is that of the other. */
  readonly symptom?: true;
}
