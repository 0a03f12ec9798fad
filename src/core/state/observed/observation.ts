import type { Action } from '#core/operations/step.js';
import type { Workloads } from '../pods/workloads.js';
import type { MemberActivity, ServerObservation } from './cluster.js';
import type { Forecast } from './forecast.js';
import type { HostObservation } from './host.js';
import type { Known } from './known.js';

/** The state of the hosts and the cluster at one moment. */
export interface Observation {
  /** False for an offline plan, whose state is assumed from the base commit. */
  readonly isLive: boolean;
  /** When a live observation began, in milliseconds since 1970. */
  readonly time?: number;
  /** By inventory name, including hosts that are leaving. */
  readonly hosts: ReadonlyMap<string, HostObservation>;
  /** By inventory name, for every host that runs a k3s server and has no tombstone. */
  readonly servers: ReadonlyMap<string, ServerObservation>;
  /** By URL, for the hosts' join URLs that the inventory does not account for. */
  readonly endpoints?: ReadonlyMap<string, UrlProbe> | undefined;
  /** By name, whether the servers' certificate has it. Only for names on which the choice of a join URL depends. */
  readonly certificateNames?: ReadonlyMap<string, Known<boolean>> | undefined;
  /** By member name. Measured only while a host that is declared lost may be a member. */
  readonly activity?: ReadonlyMap<string, MemberActivity> | undefined;
  /** By inventory name, why a step of this run has failed on a lost host. The run then continues without that host. */
  readonly stepFailures?: ReadonlyMap<string, string> | undefined;
  /**
   * By the inventory name of each dead voter, the agent that advice proposes in its place. It is kept from a run's
   * first observation.
   */
  readonly replacements?: ReadonlyMap<string, Replacement> | undefined;
  /** By inventory name, the log line that best explains why k3s keeps exiting. Only status and drift read it. */
  readonly exitLines?: ReadonlyMap<string, string | undefined>;
  /** Set at the end of a run that has listed the pods after its last step, so that the forecast need not. */
  readonly workloads?: Workloads | undefined;
  /** Read by a status, by a drift check and for a state record. */
  readonly forecast?: Forecast | undefined;
  /**
   * The inventory name of the etcd leader, which affects the order of the servers. Only a restart or an upgrade that
   * has not begun looks it up.
   */
  readonly leader?: string | undefined;
  /** Set only in a simulated state, which reuses the host-to-Node mapping of the observation that it began with. */
  readonly nodeMapping?: NodeMapping;
  /** The steps that this run has completed, in order. This list keeps the planner stateless. */
  readonly done: readonly DoneStep[];
}

/** A step that this run has completed. */
export interface DoneStep {
  readonly action: Action;
  readonly host: string;
  readonly restoresApi?: true;
}

/** The agent that can take a dead voter's place. */
export type Replacement =
  { readonly kind: 'found'; readonly host: string } | { readonly kind: 'none'; readonly why: string };

/** The outcome of connecting to a join URL. */
export interface UrlProbe {
  readonly answers: Known<boolean>;
  /** The IP addresses that the URL's host name resolves to; empty if they are not known. */
  readonly addresses: readonly string[];
}

/** Why the node name that a host reports cannot be used. */
export interface NameConflict {
  /**
   * - `declared`: the inventory declares another name for the host, and the reported one is in use.
   * - `duplicate`: `other` reports the name too, and is its owner.
   * - `undecided`: `other` reports the name too, and nothing shows which of the two is its owner.
   * - `taken`: `other` does not report the name, but the cluster or the inventory has it for that host.
   * - `exchanged`: this host and `other` each lead to a machine with the other's role, and nothing explains that.
   * - `renamed`: the cluster has the host under the name `expected`.
   * - `borrowed`: the host's k3s runs as the node of `other`, which is stopped.
   * - `unconfirmed`: no second source agrees, and the name may be another machine's.
   */
  readonly kind:
    | 'declared'
    | 'duplicate'
    | 'undecided'
    | 'taken'
    | 'exchanged'
    | 'renamed'
    | 'borrowed'
    | 'unconfirmed';
  readonly reported: string;
  /** An inventory name. */
  readonly other: string | null;
  /** The node name that the inventory or the cluster has for the host; null if neither has one. */
  readonly expected: string | null;
}

/** Which Node and member each host is. Both maps are by inventory name. */
export interface NodeMapping {
  /** Null if the name is unknown or cannot be believed. */
  readonly names: ReadonlyMap<string, string | null>;
  readonly conflicts: ReadonlyMap<string, NameConflict>;
}
