import { HostFacts } from './host-facts.js';
import { JoinUrls } from './join-urls.js';
import { Members } from './members.js';
import { withNodeNames } from './node-names.js';
import type { Refusal } from './refusal.js';

import type { ClusterState } from './state.js';

/** Returns the reason why a membership change is unsafe now, or null if the rule allows it. */
export type SafetyRule = (facts: Facts, host: HostFacts) => Refusal | null;

/** The rules are a parameter so that the model tests can omit one and show the failure that it prevents. */
export interface SafetyRules {
  /** Checked immediately before a host joins etcd. */
  readonly join: readonly SafetyRule[];
  /** Checked immediately before an etcd member is removed. */
  readonly leave: readonly SafetyRule[];
}

/** The planner's view of one cluster. */
export class Facts {
  readonly state: ClusterState;
  readonly members: Members;
  readonly hosts: readonly HostFacts[];
  readonly joinUrls: JoinUrls;
  readonly rules: SafetyRules;

  constructor(state: ClusterState, rules: SafetyRules) {
    this.rules = rules;
    this.state = withNodeNames(state);
    this.members = new Members(this.state);
    this.hosts = this.state.desired.hosts.map((entry) => new HostFacts(this.state, this.members, entry));
    this.joinUrls = new JoinUrls(this.hosts, this.members, state.desired.cluster.settings?.apiPort ?? 6443);
  }

  /** Whether a complete apply is on record. Membership changes require one. */
  get isAdopted(): boolean {
    return this.members.record !== null;
  }
}
