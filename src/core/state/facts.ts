import { memoize } from '#core/cache/memoize.js';
import { type Host, ROLES } from '#core/fleet/fleet.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { ClusterState } from './cluster-state.js';
import { type DesiredHost, hostsNamed } from './desired.js';
import { Members } from './etcd/members.js';
import { HostFacts } from './host-facts.js';
import { JoinUrls } from './join-urls/current-urls.js';
import { withoutUnusableHosts } from './lost-hosts/unusable-hosts.js';
import {
  assumeMapping,
  listUncheckedNames,
  mapHostsToNodes,
  withNodeNames,
} from './node-names/host-to-node-mapping.js';
import type { NodeMapping } from './observed/observation.js';
import { outOfTurnEntry } from './upgrade/out-of-turn.js';

// `Facts` combines the inventory with what was observed, and is what the planner, the diagnosis and the reports read.
// It answers two questions first, because all others depend on them: which node each host is, and which servers form
// the managed cluster. That is the cluster which the inventory describes, as opposed to one that a server has started
// by accident.
//
// For example, the inventory declares n4 as a server. The host reports the node name "mini-4" and runs an agent, and
// the cluster has a Node of that name but no etcd member. `facts.host('n4')` then has that Node, and `needsJoin` is
// true.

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
  /** The constructor's argument, with the corrections of `resolveState`. Each host has its final node name here. */
  readonly state: ClusterState;
  /** The managed cluster as a whole: its etcd members, and also its Nodes and its record of the last apply. */
  readonly members: Members;
  /** Which node each host is, and the hosts whose reported name cannot be believed. */
  readonly nodeMapping: NodeMapping;
  /** Undefined selects the standard rules. */
  readonly rules: SafetyRules | undefined;
  readonly #byName = new Map<string, HostFacts>();
  #hosts: readonly HostFacts[] | undefined;
  #joinUrls: JoinUrls | undefined;

  constructor(state: ClusterState, rules?: SafetyRules) {
    this.rules = rules;
    const resolved = resolveOnce(state);
    this.nodeMapping = resolved.mapping;
    this.state = resolved.state;
    this.members = resolved.members;
  }

  get hosts(): readonly HostFacts[] {
    this.#hosts ??= this.state.desired.hosts.map((entry) => this.#factsOf(entry));
    return this.#hosts;
  }

  host(name: string): HostFacts | undefined {
    const built = this.#byName.get(name);
    if (built !== undefined) return built;
    const [entry] = hostsNamed(this.state.desired.hosts, [name]);
    return entry === undefined ? undefined : this.#factsOf(entry);
  }

  #factsOf(entry: DesiredHost): HostFacts {
    const facts = this.#byName.get(entry.host.name) ?? this.#build(entry);
    this.#byName.set(entry.host.name, facts);
    return facts;
  }

  #build(entry: DesiredHost): HostFacts {
    const declared = new HostFacts(this.state, this.members, entry);
    const outOfTurn = outOfTurnEntry(this, declared);
    return outOfTurn === null ? declared : new HostFacts(this.state, this.members, outOfTurn);
  }

  get joinUrls(): JoinUrls {
    this.#joinUrls ??= new JoinUrls(this.hosts, this.members, this.state);
    return this.#joinUrls;
  }

  /** The running server with a SQLite datastore, if any. */
  get sqliteServer(): HostFacts | undefined {
    return findSqliteServer(this.hosts);
  }

  /** Another inventory host that leads to the same machine: the same running k3s process was observed on both. */
  sameMachineAs(host: Host): HostFacts | undefined {
    const byInstance = indexInstances(this.hosts);
    if (byInstance.size === 0) return undefined;
    for (const role of ROLES) {
      const service = this.host(host.name)?.service(role);
      if (service?.state !== 'running') continue;
      const other = byInstance.get(service.instance)?.find(({ name }) => name !== host.name);
      if (other !== undefined) return other;
    }
    return undefined;
  }

  /** Whether a complete apply is on record. Membership changes require one. */
  get isAdopted(): boolean {
    return this.members.record !== null;
  }

  /** A server has answered that no apply is on record. A record that could not be read may well exist. */
  get isKnownUnadopted(): boolean {
    return !this.isAdopted && this.members.isRecordKnown;
  }
}

/** A state in which every host has its final node name, and the managed cluster as found with those names. */
interface ResolvedState {
  readonly mapping: NodeMapping;
  readonly state: ClusterState;
  readonly members: Members;
}

/** Planning a step and predicting its effect each ask about the same state, so the result is kept. */
const resolveOnce = memoize(resolveState);

/**
 * Gives every host its node name. A fresh observation of the hosts takes two steps:
 *
 * 1. Decide which hosts to treat as unreachable, although they answered.
 * 2. Map the hosts to their nodes, and find the managed cluster.
 */
function resolveState(state: ClusterState): ResolvedState {
  // An offline plan has nothing to infer names from.
  if (!state.observed.isLive) return applyMapping(state, assumeMapping(state.desired));
  // A plan simulates the state after each of its steps. Those states reuse the mapping of the real observation.
  if (state.observed.nodeMapping !== undefined) return applyMapping(state, state.observed.nodeMapping);

  return inferOnce(state.observed)(state.desired)(state.intent);
}

/** A run wraps one observation in many state objects, so the result is kept for the parts. */
const inferOnce = memoize((observed: ClusterState['observed']) =>
  memoize((desired: ClusterState['desired']) =>
    memoize((intent: ClusterState['intent']) =>
      inferMapping(markUnusableLostHostsUnreachable({ desired, intent, observed })),
    ),
  ),
);

/**
 * The operator can declare a failed host lost, so that a run continues without it. Its address may still answer SSH.
 * If the host cannot be changed, or another machine answers, it counts as unreachable, so that it blocks nothing.
 *
 * For example, the server n3 is declared lost, and the agent n5 has taken over its address. The login to n3 reports the
 * node name n5, which would be a name conflict. With n3 marked as unreachable, that report is ignored.
 */
function markUnusableLostHostsUnreachable(state: ClusterState): ClusterState {
  // To notice that n5 has answered, the check must know which node n3 really is. It finds out by calling `inferMapping`
  // on a copy of the state that lacks the answer from n3. That mapping serves only this check.
  return withoutUnusableHosts(state, inferMapping);
}

/**
 * Maps the hosts to their nodes, and finds the managed cluster. Each needs the other: names are checked against the
 * managed cluster's Nodes and members, and that cluster is recognized with the help of the names.
 */
function inferMapping(state: ClusterState): ResolvedState {
  // 1. Find the cluster with the names that the hosts declare or report.
  const uncheckedNames = listUncheckedNames(state);
  const uncheckedState = withNodeNames(state, uncheckedNames);
  const members = new Members(uncheckedState);
  // 2. Check those names against that cluster, and infer the missing ones.
  const mapping = mapHostsToNodes(state, members);
  // 3. If that has changed a name, find the cluster once more with the final names.
  const hasChangedName = [...mapping.names].some(([host, name]) => uncheckedNames.get(host) !== name);
  return hasChangedName ? applyMapping(state, mapping) : { mapping, state: uncheckedState, members };
}

function applyMapping(state: ClusterState, mapping: NodeMapping): ResolvedState {
  const namedState = withNodeNames(state, mapping.names);
  return { mapping, state: namedState, members: new Members(namedState) };
}

const findSqliteServer = memoize((hosts: readonly HostFacts[]) =>
  hosts.find((host) => host.isOnSqlite && host.isUp('server')),
);

/** The hosts by `ServiceObservation.instance`, which identifies one start of k3s. */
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
