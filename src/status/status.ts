import type { Situation } from '../diagnosis/situation.js';
import type { Datastore, Role } from '../fleet/fleet.js';
import {
  adviceIn,
  type Note,
  type NoteCode,
  type Refusal,
  type RefusalCode,
  type StatusCode,
} from '../operations/refusal.js';
import {
  type Advice,
  advise,
  commandsOf,
  type FixCommand,
  type Remedy,
  type RemedyAction,
} from '../operations/remedy.js';
import { type ProblemCode, type Warning, withLocation } from '../problem.js';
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
  /** What the first problem of its severity reports, if that explains others. */
  readonly situation?: Situation['kind'];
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
  /** Another problem explains this one. The message then has only the cause, and the remedy is that of the other. */
  readonly symptom?: true;
}

export type { FixCommand };

type Code = StatusProblem['code'];

/** A problem of a status, before its advice is published as a message and commands. */
export interface Fault extends Pick<StatusProblem, 'code' | 'severity' | 'hosts' | 'symptom'> {
  readonly advice: Advice;
}

export function publishedProblem({ code, severity, hosts, advice, symptom }: Fault): StatusProblem {
  const { text: message, shown, remedy } = advice;
  return { code, severity, hosts, message, commands: commandsOf(shown), remedy, ...(symptom && { symptom }) };
}

export function errorOf(code: Code, hosts: readonly string[], advice: Advice): Fault {
  return { code, severity: 'error', hosts, advice };
}

export function refusalError(notice: Refusal | Note): Fault {
  return errorOf(notice.code, notice.hosts, adviceIn(notice));
}

export function error(
  code: Code,
  hosts: readonly string[],
  message: string,
  ...actions: readonly RemedyAction[]
): Fault {
  return errorOf(code, hosts, advise(message, ...actions));
}

export function warning(...problem: Parameters<typeof error>): Fault {
  return { ...error(...problem), severity: 'warning' };
}

export function inventoryError(problem: Warning & { readonly code: Code }): Fault {
  return error(problem.code, problem.hosts, withLocation(problem));
}
