import { type Host, ROLES } from '../fleet/fleet.js';
import type { Refusal } from '../operations/refusal.js';
import { HostFacts } from './host-facts.js';
import { hostsNamed } from './host-index.js';
import { JoinUrls } from './join-urls.js';
import { Members } from './members.js';
import { memoize } from './memoize.js';
import { assumedTies, claimedNames, tieHosts, withNodeNames } from './node-names.js';
import type { NodeTies } from './observation.js';
import type { ClusterState, DesiredHost } from './state.js';
import { withoutUnusableHosts } from './unusable-hosts.js';

/** Returns the reason why a membership change is unsafe now, or null if the rule allows it. */
export type SafetyRule = (facts: Facts, host: HostFacts) => Refusal | null;

/** The rules are a parameter so that the model tests can omit one and show the failure that it prevents. */
export interface SafetyRules {
  /** Checked immediately before a host joins etcd. */
  readonly join: readonly SafetyRule[];
  /** Checked immediately before an etcd member is removed. */
  readonly leave: readonly SafetyRule[];
}

/** The planner's view of one cluster. Host facts are built on demand, because a step needs only its own host. */
export class Facts {
  readonly state: ClusterState;
  readonly members: Members;
  readonly ties: NodeTies;
  /** Undefined selects the standard rules. */
  readonly rules: SafetyRules | undefined;
  readonly #byName = new Map<string, HostFacts>();
  #hosts: readonly HostFacts[] | undefined;
  #joinUrls: JoinUrls | undefined;

  constructor(state: ClusterState, rules?: SafetyRules) {
    this.rules = rules;
    const cluster = clusterOf(state);
    this.ties = cluster.ties;
    this.state = cluster.state;
    this.members = cluster.members;
  }

  get hosts(): readonly HostFacts[] {
    this.#hosts ??= this.state.desired.hosts.map((entry) => this.#factsOf(entry));
    return this.#hosts;
  }

  host(name: string): HostFacts | undefined {
    return (
      this.#byName.get(name) ?? hostsNamed(this.state.desired.hosts, [name]).map((entry) => this.#factsOf(entry))[0]
    );
  }

  #factsOf(entry: DesiredHost): HostFacts {
    const facts = this.#byName.get(entry.host.name) ?? new HostFacts(this.state, this.members, entry);
    this.#byName.set(entry.host.name, facts);
    return facts;
  }

  get joinUrls(): JoinUrls {
    this.#joinUrls ??= new JoinUrls(this.hosts, this.members, this.state);
    return this.#joinUrls;
  }

  /** The running server with a SQLite datastore, if any. */
  get sqliteServer(): HostFacts | undefined {
    return findSqliteServer(this.hosts);
  }

  /** Another host on which this host's running k3s process was also observed. */
  sameMachineAs(host: Host): HostFacts | undefined {
    const byInstance = indexInstances(this.hosts);
    if (byInstance.size === 0) return undefined;
    return ROLES.flatMap((role) => {
      const service = this.host(host.name)?.service(role);
      return service?.state === 'running' ? (byInstance.get(service.instance) ?? []) : [];
    }).find(({ name }) => name !== host.name);
  }

  /** Whether a complete apply is on record. Membership changes require one. */
  get isAdopted(): boolean {
    return this.members.record !== null;
  }
}

/** Planning and predicting a step each ask about the same state, so the result is kept. */
const clusterOf = memoize((state: ClusterState): Pick<Facts, 'ties' | 'state' | 'members'> => {
  const settled = state.observed.isLive ? state.observed.ties : assumedTies(state.desired);
  if (settled !== undefined) return { ties: settled, ...underNames(state, settled.names) };
  return tieCluster(withoutUnusableHosts(state, tieCluster));
});

function tieCluster(state: ClusterState): Pick<Facts, 'ties' | 'state' | 'members'> {
  // Only the managed cluster's lists are evidence for a name, so that cluster is found first.
  const claimed = claimedNames(state);
  const found = underNames(state, claimed);
  const ties = tieHosts(state, found.members);
  const isAsClaimed = [...ties.names].every(([host, name]) => claimed.get(host) === name);
  return { ties, ...(isAsClaimed ? found : underNames(state, ties.names)) };
}

function underNames(state: ClusterState, names: NodeTies['names']): Pick<Facts, 'state' | 'members'> {
  const named = withNodeNames(state, names);
  return { state: named, members: new Members(named) };
}

const findSqliteServer = memoize((hosts: readonly HostFacts[]) =>
  hosts.find((host) => host.isOnSqlite && host.isUp('server')),
);

const indexInstances = memoize((hosts: readonly HostFacts[]) => {
  const index = new Map<string, readonly HostFacts[]>();
  for (const host of hosts) {
    for (const role of ROLES) {
      const instance = host.service(role)?.instance ?? '';
      if (instance !== '') index.set(instance, [...(index.get(instance) ?? []), host]);
    }
  }
  return index;
});
