// An assessment is what every command that contacts hosts begins with: an observation, plus the commits to compare it
// with. The two depend on each other. The cluster's record names the base commit, and that commit may list hosts that
// the head does not, which then have to be observed too.
//
// For example, one commit deleted n5, and its apply was skipped. The next commit's apply observes n1 to n4, reads that
// the last applied commit is older than its own base, finds n5 in that commit, and observes n5 in order to remove it.

import type { Host } from '#core/fleet/fleet.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import { withoutUnrelatedFormerHosts } from '#core/plan/inputs/former-hosts.js';
import type { PlanInput } from '#core/plan/inputs/plan-inputs.js';
import { makePlan } from '#core/plan/make-plan.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { isUpgradeDue } from '#core/plan/restart/maintenance/after-apply.js';
import { renewsRecord, retargetsRecord } from '#core/plan/restart/maintenance/match-record.js';
import type { Intent } from '#core/state/cluster-state.js';
import { type Desired, hostsToContact } from '#core/state/desired.js';
import { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDeclaredLost } from '#core/state/lost-hosts/declared-lost.js';
import { known, valueOr } from '#core/state/observed/known.js';
import type { LastAppliedRecord } from '#core/state/observed/last-applied-record.js';
import type { Observation } from '#core/state/observed/observation.js';
import { losesServerToken } from '#core/state/purge-keys.js';
import { namesOf } from '#core/text/lists.js';
import type { Clients } from '../clients.js';
import { withJoinUrlProbes } from '../join-urls/endpoints.js';
import { findWithdrawal } from '../lost-hosts/reverted-edit.js';
import { observe, readLastApplied } from '../observe/observe-cluster.js';
import { applyRecordedHistory, type HistoryOptions } from './base-commit.js';
import { type Ancestry, findAncestry } from './read-git-history.js';
import {
  type FindPullRequest,
  findAnnouncedDeletions,
  findReviewedChanges,
  type ReviewRequirement,
  reviewNoChange,
} from './review.js';
import { findSupersession } from './supersession.js';

/** An observed cluster, with the base commit adjusted to its last-applied record. */
export interface Assessment {
  readonly input: PlanInput;
  readonly intent: Intent;
  readonly observed: Observation;
}

export interface AssessOptions extends Clients, HistoryOptions {
  /** Set if the role changes must have been reviewed. */
  readonly reviewRequirement?: ReviewRequirement | undefined;
  /** Set in a workflow of the fleet repository. */
  readonly findPullRequest?: FindPullRequest | undefined;
  /** The head is the commit of a workflow's event, and the fleet branch must still have its inventory. */
  readonly mayBeSuperseded?: boolean;
  /** A push has started the run, so it is unattended. */
  readonly isPush?: boolean;
}

export function factsOf({ input, intent, observed }: Assessment): Facts {
  return new Facts({ desired: input.desired, intent, observed });
}

export function planAssessed({ input, intent, observed }: Assessment): ClusterPlan {
  return makePlan(input, intent, observed);
}

/**
 * Observes a cluster and compares the head with the last applied commit, which picks up the changes of skipped or
 * interrupted runs. Drift mode compares the hosts with that commit, or with a later one that has changed a role.
 * The hosts in `knownHosts` are not observed again.
 */
export async function assess(
  declared: PlanInput,
  options: AssessOptions,
  knownHosts?: Observation['hosts'],
): Promise<Assessment> {
  const { intent } = options;

  // 1. Observe the hosts that the request lists, and read the cluster's record.
  const first = await observe(declared.desired, options, { done: [] }, knownHosts);
  const { members, isKnownUnadopted } = factsOf({ input: declared, intent, observed: first });
  let { record } = members;
  // No host is contacted if both commits disable fleet-role, but the apply that disabled it may not have finished.
  // Nor is any contacted for a rejected edit, but it may only revert a commit whose apply has failed.
  if (record === null && first.hosts.size === 0 && options.usesLastAppliedBase)
    record = await readLastApplied(listServersWithRecord(declared.desired, options), options);

  // 2. Add the hosts of the commits that the record names, and observe them. A snapshot's record names commits that
  //    the hosts have left behind.
  const history = members.recoveries.isRestoreUnfinished ? null : record;
  // A first apply takes every agent in `fleet_role_lost_hosts` for newly lost. With `force-unreachable`, it would then
  // give up such a host even if it is still on. No host has guards yet, so that one could start as a server again. A
  // forced run is therefore not treated as a first apply.
  const requested = withFirstApply(declared, isKnownUnadopted && !intent.forceUnreachable);
  const extended = history === null ? requested : await applyRecordedHistory(requested, history, options);
  const second = await updateObservation(first, declared, extended, options);

  // 3. Drop those former hosts that turn out not to be part of this cluster.
  const input = withoutUnrelatedFormerHosts(extended, factsOf({ input: extended, intent, observed: second }));
  const observed = await updateObservation(second, extended, input, options);

  // 4. Look up where this run stands: in git history, and on the cluster's nodes.
  const facts = factsOf({ input, intent, observed });
  options.onObserved?.(facts.state);
  const { apiServers } = facts.members;
  const isRecordUnreadable =
    record === null && apiServers.some(({ name }) => observed.servers.get(name)?.record.kind === 'unknown');
  const ancestry: Ancestry = isRecordUnreadable
    ? { relation: 'unknown' }
    : await findAncestry(record, intent.head, options.repository);
  const [ownNodes, leader] = await Promise.all([
    // Without the API, a run only restores it, and is assessed again afterwards.
    apiServers.length === 0 ? known([]) : options.cluster.ownNodes(apiServers),
    needsLeader(facts, record) ? findLeader(apiServers, options) : undefined,
  ]);
  const runsOn = valueOr(ownNodes, []);
  const runnerUnknown = ownNodes.kind === 'unknown' ? ownNodes.why : undefined;
  const withdrawal = await findWithdrawal(input.desired, options.fleets, options.repository);
  const supersession = options.mayBeSuperseded ? await findSupersession(options.fleets) : undefined;
  const { reviewRequirement } = options;
  const isPushedEdit = options.isPush && ancestry.relation === 'forward';
  const applied = isPushedEdit && record !== null ? await options.fleets.at(record.commit) : null;
  let { review } = intent;
  if (applied?.removedName) review = reviewNoChange(applied.removedName, reviewRequirement);
  else if (reviewRequirement) review = await findReviewedChanges(input, record, reviewRequirement, options);
  const { findPullRequest } = options;
  const announcedDeletions =
    findPullRequest &&
    (await findAnnouncedDeletions(input, record, listDemoted(facts), { ...options, findPullRequest }));
  return {
    input,
    observed: { ...observed, leader },
    intent: {
      ...intent,
      ...ancestry,
      baseCommit: input.baseCommit,
      runsOn,
      runnerUnknown,
      withdrawal,
      supersession,
      review,
      announcedDeletions,
    },
  };
}

/** The hosts on which a demotion could delete an archive. Looking up the review of each costs requests. */
function listDemoted(facts: Facts): readonly string[] {
  const wasServer = (host: HostFacts): boolean => host.isMember || host.node?.hasServerMetadata === true;
  return namesOf(
    facts.hosts.filter((host) => host.desiredRole === 'agent' && wasServer(host) && losesServerToken(facts, host)),
  );
}

/** Empty if the inventory is invalid by itself, because no other base commit would change that. */
function listServersWithRecord({ cluster, hosts }: Desired, { fleets }: HistoryOptions): readonly Host[] {
  const atHead = fleets.head.clusters.find(({ name, valid }) => valid && name === cluster.name);
  const candidates = cluster.valid ? hosts.map(({ host }) => host) : (atHead?.hosts ?? []);
  return candidates.filter(({ role }) => role === 'server');
}

/** A run is assessed again under the lock, by when another run may have adopted the cluster. */
function withFirstApply(input: PlanInput, isFirstApply: boolean): PlanInput {
  if (isFirstApply === Boolean(input.desired.isFirstApply)) return input;
  return { ...input, desired: { ...input.desired, isFirstApply } };
}

/**
 * Makes an observation for the input `from` fit the input `to`. Another base commit usually lists the same hosts, which
 * have only just been observed, so nothing is asked again unless the difference matters.
 */
async function updateObservation(
  observed: Observation,
  from: PlanInput,
  to: PlanInput,
  clients: Clients,
): Promise<Observation> {
  if (to === from) return observed;
  if (describeHosts(to.desired) !== describeHosts(from.desired))
    return observe(to.desired, clients, { done: [] }, observed.hosts);
  // A host's former address decides only whether a join URL names that host, and so which URLs are probed.
  if (describeFormerAddresses(to.desired) === describeFormerAddresses(from.desired)) return observed;
  return withJoinUrlProbes(to.desired, observed, clients);
}

/** A key for comparison, with all that decides which hosts and servers are asked. */
function describeHosts(desired: Desired): string {
  const hosts = hostsToContact(desired);
  return JSON.stringify(
    hosts.map((entry) => [entry.host.name, entry.host.role, entry.listedAt, isDeclaredLost(desired, entry)]),
  );
}

function describeFormerAddresses(desired: Desired): string {
  return JSON.stringify(hostsToContact(desired).map(({ before }) => before?.address));
}

/** A restart or an upgrade of the whole cluster orders the servers by the etcd leader whenever it selects them. */
function needsLeader(facts: Facts, record: LastAppliedRecord | null): boolean {
  const { intent } = facts.state;
  const endsWithUpgrade = ['proposal', 'change'].includes(COMMANDS[intent.mode].report) && isUpgradeDue(facts);
  const coversAllHosts = intent.maintenance?.host === null || endsWithUpgrade;
  const stored = record?.maintenance;
  const hasBegun = stored !== undefined && !retargetsRecord(facts, stored, stored) && !renewsRecord(facts);
  return coversAllHosts && !hasBegun && facts.members.apiServers.length > 1;
}

async function findLeader(servers: readonly Host[], { hosts }: Clients): Promise<string | undefined> {
  const probes = await Promise.all(servers.map((host) => hosts.probeDatastore(host)));
  const index = probes.findIndex(({ metrics }) => valueOr(metrics, null)?.isLeader);
  return servers[index]?.name;
}
