import { oldestOf, parseK3sVersion } from '#core/fleet/k3s-version.js';
import { decideOutcomes } from '#core/preflight/evaluate.js';
import { checkRecord } from '#core/preflight/forecast.js';
import { checkNodeOperation } from '#core/preflight/restart/node-operations.js';
import { Scope } from '#core/preflight/scope.js';
import { checkUpgradeOffline } from '#core/preflight/upgrade/offline.js';
import type { ClusterState, Intent } from '#core/state/cluster-state.js';
import { desiredState } from '#core/state/desired.js';
import { Facts } from '#core/state/facts.js';
import { assumedNodeName } from '#core/state/node-names/host-to-node-mapping.js';
import type { ServerObservation } from '#core/state/observed/cluster.js';
import { known } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import { workAfterSuccess } from './apply/pending-work.js';
import type { PlanInput } from './inputs/plan-inputs.js';
import { makePlan, startingState } from './make-plan.js';
import { joinPlans } from './outline/join-plans.js';
import { type ClusterPlan, unguardedServers, withPreflight } from './plan.js';
import { changeApiResponses } from './prediction/api.js';
import { asUpgradeAfterApply, isUpgradeDue } from './restart/maintenance/after-apply.js';
import { planSteps } from './simulate-run.js';

// With `fleet_role_upgrade`, an apply is two runs: the apply itself, and then an upgrade. This file plans the second
// from the state that the first is predicted to leave.
//
// For example, a commit moves a server from n3 to n4 and raises the version. Its plan has the steps of the move, and
// then those that upgrade the servers n1, n2 and n4, and the agents n3 and n5.

/** The offline plan of an apply, followed by the upgrade that would end it. */
export function planApplyAndUpgrade(input: PlanInput, intent: Intent): ClusterPlan {
  let apply = makePlan(input, intent, null);
  if (input.recorded !== undefined && !input.preview && apply.steps.length > 0) {
    const scope = new Scope(startingState(input, intent, null), apply);
    const results = [...apply.preflight.results, ...decideOutcomes(scope, checkRecord(scope, input.recorded))];
    apply = withPreflight(apply, { ran: false, results, waivedFor: scope.hostsAllowedToRepair });
  }
  return joinPlans(apply, forecastUpgrade(input, intent, null, apply));
}

/** The upgrade after `apply`, with the results of the checks that need no host. Null if none would follow. */
export function forecastUpgrade(
  input: PlanInput,
  intent: Intent,
  observed: Observation | null,
  apply: ClusterPlan,
): ClusterPlan | null {
  const { cluster, base } = input.desired;
  const isOffline = observed === null;
  if (!cluster.valid || !cluster.settings?.upgradesOnApply || input.preview || intent.rollout === 'none') return null;
  if (apply.refusals.length > 0 || (isOffline && base === null)) return null;

  const state = settle(planSteps(startingState(input, intent, observed)).end, input);
  if (!isUpgradeDue(new Facts(state))) return null;
  const plan = makePlan({ ...input, desired: state.desired, changes: [], notes: [] }, state.intent, state.observed);
  const scope = new Scope(state, plan);
  const results = isOffline ? checkUpgradeOffline(scope, input.desired, input.recorded) : checkNodeOperation(scope);
  return withPreflight(plan, { ran: false, results: decideOutcomes(scope, results) });
}

/** The state in which the upgrade finds the cluster: the apply has ended, and has recorded its commit. */
function settle(end: ClusterState, input: PlanInput): ClusterState {
  const facts = new Facts(end);
  const { cluster } = end.desired;
  const { record } = facts.members;
  const { head: commit, repository } = end.intent;
  const isRecorded = unguardedServers(end).length === 0;
  const recorded = isRecorded
    ? { ...record, commit, repository, pending: workAfterSuccess(facts, input.baseCommit) }
    : record;
  const servers = changeApiResponses(facts, { record: known(recorded), ...assumeVersions(facts, input) });
  const pairs = new Map(cluster.hosts.map((host) => [host.name, host]));
  return {
    desired: desiredState(cluster, cluster, pairs, [], () => null),
    observed: { ...end.observed, servers, done: [] },
    intent: asUpgradeAfterApply(end.intent, [cluster.name]),
  };
}

/**
 * A Node that was not observed may have no version. Without a state record, it is assumed to run the one of the base
 * commit, and a host that is new to have been installed with the declared one. An edit that lowers the version may take
 * back one that has never run, so only a record shows a downgrade.
 */
function assumeVersions({ hosts, members, state }: Facts, { recorded }: PlanInput): Partial<ServerObservation> {
  if (members.nodes === null) return {};
  const nodes = new Map(members.nodes);
  for (const { host, node, entry } of hosts) {
    if (node === null || node.version !== null) continue;
    const declared = oldestOf([entry.before?.k3sVersion?.text ?? '', host.k3sVersion?.text ?? '']);
    const before = state.observed.isLive ? null : parseK3sVersion(recorded?.nodes.get(host.name)?.release ?? declared);
    nodes.set(assumedNodeName(host), { ...node, version: before?.text ?? host.k3sVersion?.text ?? null });
  }
  return { nodes: known(nodes) };
}
