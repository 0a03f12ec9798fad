// With `fleet_role_upgrade`, an apply goes through the fleet twice: once as it always does, and then as `upgrade` does.
// The operator sees one plan, confirms once, and gets one report.
//
// For example, a commit promotes a node in "staging" and raises the version of "staging" and "production". Both
// clusters are applied first. Then staging is upgraded, and production only if that has succeeded.

import { markAsUpgrading } from '#core/messages/option-names.js';
import { quoteCommands } from '#core/operations/remedy.js';
import { forecastUpgrade } from '#core/plan/apply-and-upgrade.js';
import { joinPlans } from '#core/plan/outline/join-plans.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { asUpgradeAfterApply, isUpgradeDue } from '#core/plan/restart/maintenance/after-apply.js';
import type { RunReport } from '#core/report/run-report.js';
import { isInterrupted } from '#core/report/summary/unfinished-run.js';
import { type Assessment, factsOf, planAssessed } from '#engine/reconcile/assess/assess.js';
import { isFullyBlocked, planUpgradeWithPreflight } from '#engine/reconcile/preflight/run-checks.js';
import type { FleetAccess } from '../execution/clients.js';
import { holdBack, reconcileFleet } from '../execution/reconcile-fleet.js';
import type { CommandContext } from '../invocation/context.js';

/** The plan of each cluster's upgrade, by the cluster's name. Null if a refusal of the apply leaves it unknown. */
type Upgrades = ReadonlyMap<string, ClusterPlan | null>;

export function upgradesAnyCluster({ inputs, intent }: CommandContext): boolean {
  return intent.rollout !== 'none' && inputs.some(({ desired }) => desired.cluster.settings?.upgradesOnApply);
}

export async function applyAndUpgrade(
  context: CommandContext,
  access: FleetAccess,
  assessments: readonly Assessment[],
): Promise<RunReport> {
  const forecasts = await forecastUpgrades(context, access, assessments);
  const applied = await reconcileFleet(context, access, assessments, {
    present: (plans) => join(plans, forecasts),
  });
  if (context.settings.dryRun) return applied;

  const applies = applied.plan.clusters.map((plan) => plan.parts?.apply ?? plan);
  const withUpgrades = (upgrades: Upgrades): RunReport => ({
    ...applied,
    plan: { ...applied.plan, clusters: join(applies, upgrades) },
  });
  if (isInterrupted(applied)) return withUpgrades(new Map());
  // The cause may be the very release that the other clusters are about to get.
  const refused = applies.find(({ cluster, refusals }) => cluster.settings?.upgradesOnApply && refusals.length > 0);
  if (refused !== undefined) {
    const held = [...forecasts].map(([name, plan]) => [name, plan && holdBack(plan, refused, 'upgrade')] as const);
    return withUpgrades(new Map(held));
  }
  return (await upgrade(context, access, applies, forecasts)) ?? withUpgrades(new Map());
}

/** A plan whose apply is refused is shown alone, because no upgrade follows it. */
function join(applies: readonly ClusterPlan[], upgrades: Upgrades): readonly ClusterPlan[] {
  return applies.map((apply) =>
    joinPlans(apply, apply.refusals.length > 0 ? null : (upgrades.get(apply.cluster.name) ?? null)),
  );
}

/** The executor runs the preflight checks under the lock. They are needed earlier only if the plans are shown first. */
async function forecastUpgrades(
  { settings, io }: CommandContext,
  access: FleetAccess,
  assessments: readonly Assessment[],
): Promise<Upgrades> {
  const isShownFirst = settings.dryRun || io.confirm !== undefined;
  const forecasts = new Map<string, ClusterPlan | null>();
  for (const assessment of assessments) {
    const { input, intent, observed } = assessment;
    const apply = planAssessed(assessment);
    const forecast = isShownFirst
      ? await io.during('Running the preflight checks', () =>
          planUpgradeWithPreflight(assessment, apply, access.clients()),
        )
      : forecastUpgrade(input, intent, observed, apply);
    if (forecast !== null || apply.refusals.length > 0) forecasts.set(apply.cluster.name, forecast);
  }
  return forecasts;
}

/** The second pass. It observes the clusters again, and returns null if none of them needs an upgrade. */
async function upgrade(
  request: CommandContext,
  applyAccess: FleetAccess,
  applies: readonly ClusterPlan[],
  forecasts: Upgrades,
): Promise<RunReport | null> {
  // An apply that has restored the API, or has waited for it, learns the running versions only afterwards.
  const mayBeDue = applies.filter(
    ({ cluster, steps }) => cluster.settings?.upgradesOnApply && (forecasts.has(cluster.name) || steps.length > 0),
  );
  const names = mayBeDue.map(({ cluster }) => cluster.name);
  const context: CommandContext = {
    ...request,
    inputs: request.inputs.filter(({ desired }) => names.includes(desired.cluster.name)),
    intent: asUpgradeAfterApply(request.intent, names),
    // A review concerns role changes, and the apply has made those.
    commitRules: { ...request.commitRules, reviewRequirement: undefined },
  };
  const access = applyAccess.forContext(context);
  const due: Assessment[] = [];
  for (const input of context.inputs) {
    const assessment = await context.io.during('Checking the cluster', () => access.assess(input, access.clients()));
    // An upgrade that the operator was shown must not be dropped silently, as it would be if the API had gone down.
    const facts = factsOf(assessment);
    if (isUpgradeDue(facts) || (forecasts.has(input.desired.cluster.name) && facts.members.nodes === null))
      due.push(assessment);
  }
  if (due.length === 0) return null;
  markAsUpgrading();

  const { ignorePreflight } = context.settings;
  const repeat = quoteCommands({
    kind: 'maintenance',
    mode: 'upgrade',
    ...(ignorePreflight.length > 0 && { ignorePreflight }),
  });
  const shown = due.map(({ input }) => forecasts.get(input.desired.cluster.name));
  const wasConfirmed = shown.every((plan) => plan != null && plan.steps.length > 0 && !isFullyBlocked(plan));
  return reconcileFleet(context, access, due, {
    repeat,
    isAllOrNothing: true,
    present: (plans) => join(applies, new Map(plans.map((plan) => [plan.cluster.name, plan]))),
    confirmedSteps: wasConfirmed ? shown.map((plan) => plan?.steps ?? []) : undefined,
  });
}
