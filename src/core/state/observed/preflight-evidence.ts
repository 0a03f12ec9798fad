import type { Role } from '#core/fleet/fleet.js';
import type { ClockOffset } from './host.js';
import { type Known, unknown } from './known.js';

// What is measured on the hosts and in the cluster for the preflight checks, in addition to the observation.

export interface Endpoint {
  /** A name or an IP address, without brackets. */
  readonly host: string;
  readonly port: number;
}

/** `HOST:PORT`, with brackets around an IPv6 address. */
export function formatEndpoint({ host, port }: Endpoint): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/**
 * The outcome of a TCP connection attempt.
 *
 * - `refused`: the peer sent a reset, so the path works but nothing listens.
 * - `filtered`: there was no response.
 * - `rejected`: a firewall or router returned an error.
 * - `unresolved`: the name has no address.
 */
export type PortState = 'open' | 'refused' | 'filtered' | 'rejected' | 'unresolved';

/** `unhealthy` is a failed health check that does not name an alarm. */
export type EtcdHealth = 'healthy' | 'NOSPACE' | 'CORRUPT' | 'unhealthy';

/** Measured where k3s runs: on a systemd host, or in its container. */
export interface HostEvidence {
  /** By `formatEndpoint`. */
  readonly ports: ReadonlyMap<string, Known<PortState>>;
  /** The file system that holds, or will hold, the datastore. */
  readonly disk: Known<{ readonly path: string; readonly freeBytes: number }>;
  /** Zero if the host has no datastore. */
  readonly datastoreBytes: number;
  /** The version of the installed binary, which may differ from the running one. */
  readonly version: Known<string>;
  /** The kernel's cgroup hierarchy is not the unified one of cgroup v2. */
  readonly usesCgroupV1?: boolean;
  readonly clockOffset: Known<ClockOffset>;
  readonly etcd: Known<EtcdHealth>;
  /** The tokens with which each role can join this server. */
  readonly tokens: { readonly [R in Role]: Known<TokenDigest> };
}

/** Identifies a join token. It is never reported, because a weak password can be guessed from its hash. */
export interface TokenDigest {
  readonly password: string;
  /** The hash of the cluster CA that the token pins. */
  readonly authority: string | null;
  /** The token has the form of `k3s token create`, so no file on a server holds it. */
  readonly isBootstrap: boolean;
}

export interface ImageEvidence {
  readonly name: string;
  readonly source: 'build' | 'pull';
  /**
   * A `stale` image belongs to a role that the host does not run, and has another k3s version than the servers. In an
   * upgrade, it has another version than the target, which has not been staged either.
   */
  readonly state: 'ready' | 'missing' | 'stale';
  readonly version: Known<string>;
  /** The shell command that builds or pulls the image. */
  readonly command: string;
  /** Why this run could not build or pull the image. */
  readonly error: string | null;
}

/** Why fleet-role cannot install a release. `why` is a clause. */
export interface BinaryObstacle {
  readonly kind: 'layout' | 'read-only' | 'release' | 'pin' | 'download' | 'outage' | 'space' | 'staging';
  readonly why: string;
}

/** The program of a systemd unit that is about to restart. */
export interface BinaryEvidence {
  readonly path: string;
  /** What the unit would start now, which need not be what it runs. */
  readonly installed: Known<string>;
  /** Why the target release of an upgrade cannot be installed; null if it can. */
  readonly obstacle: BinaryObstacle | null;
  /** The host's air-gap image archives, if none of them is of the target release. */
  readonly staleArchives: readonly string[];
  /** The mirror's URL, if the target crosses a network without TLS. */
  readonly insecureMirror?: string | undefined;
}

/** What a service will start with. */
export interface StartEvidence {
  /** Null under systemd. */
  readonly image: ImageEvidence | null;
  /** Set under systemd, for a unit that is about to restart. */
  readonly binary?: BinaryEvidence;
  /** Null if there is nothing to check, as when fleet-role takes the token from a server. */
  readonly token: Known<TokenDigest> | null;
  /** The file that has this token under systemd. For a new role, it is the peer's. */
  readonly tokenSource?: { readonly host: string; readonly path: string };
}

/** A Plan of system-upgrade-controller. */
export interface UpgradePlan {
  /** `NAMESPACE/NAME`. */
  readonly name: string;
  /** The image that carries out the upgrade, such as `rancher/k3s-upgrade`. */
  readonly image: string;
  /** The nodes that it is upgrading now. */
  readonly applying: readonly string[];
}

export interface ClusterEvidence {
  /** The first InternalIP of each Node, by node name. */
  readonly addresses: Known<ReadonlyMap<string, string>>;
  /** The port on which the servers listen. A load balancer may use another. */
  readonly apiPort: Known<number>;
  readonly upgrades: Known<readonly UpgradePlan[]>;
}

/** By inventory name. */
export type HostProbes = ReadonlyMap<string, Known<HostEvidence>>;

/** One measurement of a host. It is unknown if the whole probe failed. */
export function measured<T>(probes: HostProbes, host: string, select: (evidence: HostEvidence) => Known<T>): Known<T> {
  const probe = probes.get(host) ?? unknown('the host was not probed');
  return probe.kind === 'known' ? select(probe.value) : probe;
}
