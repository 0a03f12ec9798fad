import type { Diagnosis } from '../diagnosis/views/status.js';
import type { Datastore, Role } from '../fleet/fleet.js';
import type { Note, NoteCode, Refusal, RefusalCode, StatusCode } from '../operations/refusal.js';
import {
  type Advice,
  advise,
  commandsOf,
  type FixCommand,
  MANUAL,
  type Remedy,
  type RemedyAction,
} from '../operations/remedy.js';
import type { ProblemCode, Warning } from '../problem.js';
import type { MemberState } from '../state/members.js';
import type { Relation } from '../state/state.js';

// These types are the JSON output, which docs/status.schema.json describes. Null means unknown unless stated otherwise.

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
  readonly hosts: readonly HostStatus[];
  readonly candidates: readonly Candidate[];
  /** Errors first. */
  readonly problems: readonly StatusProblem[];
}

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

export interface StatusProblem {
  readonly code: StatusCode | RefusalCode | NoteCode | ProblemCode;
  /** An error makes the cluster unhealthy. */
  readonly severity: 'error' | 'warning';
  readonly hosts: readonly string[];
  /** The cause, and then the fix or the introduction to `commands`. */
  readonly message: string;
  readonly commands: readonly FixCommand[];
  readonly remedy: Remedy;
}

export type { FixCommand };

type Code = StatusProblem['code'];

export function errorOf(code: Code, hosts: readonly string[], { text, remedy, shown }: Advice): StatusProblem {
  return { code, severity: 'error', hosts, message: text, commands: commandsOf(shown), remedy };
}

export function problemOf({ code, severity, hosts, advice }: Diagnosis): StatusProblem {
  return { ...errorOf(code, hosts, advice), severity };
}

/** The message of a refusal or note has its commands already. */
export function refusalError({ code, hosts, message, remedy = MANUAL }: Refusal | Note): StatusProblem {
  return errorOf(code, hosts, { text: message, remedy, shown: [] });
}

export function error(
  code: Code,
  hosts: readonly string[],
  message: string,
  ...actions: readonly RemedyAction[]
): StatusProblem {
  return errorOf(code, hosts, advise(message, ...actions));
}

export function warning(...problem: Parameters<typeof error>): StatusProblem {
  return { ...error(...problem), severity: 'warning' };
}

export function inventoryError({ code, hosts, message, file, line }: Warning & { readonly code: Code }): StatusProblem {
  const place = file === null || message.includes(file) ? '' : `${file}${line === null ? '' : `:${line}`}: `;
  return error(code, hosts, place + message);
}
