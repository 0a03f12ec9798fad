// Runs the preflight checks of a plan. The checks themselves are pure functions. This file decides which of them apply,
// has their evidence gathered from the hosts and the cluster, and lists the results in the order of the report.

import { forecastUpgrade } from '#core/plan/apply-and-upgrade.js';
import { type ClusterPlan, withPreflight } from '#core/plan/plan.js';
import { asUpgradeAfterApply } from '#core/plan/restart/maintenance/after-apply.js';
import { checkRelease, spreadsRelease } from '#core/plan/restart/maintenance/bad-release.js';
import { type CheckCode, type CheckResult, isBlocked, NOT_RUN, type Preflight } from '#core/preflight/check.js';
import { checkClientEndpoints } from '#core/preflight/client-endpoints.js';
import { checkEtcdAlarms, checkMembership, checkUpgradeController } from '#core/preflight/cluster.js';
import { decideOutcomes } from '#core/preflight/evaluate.js';
import { checkClockSkew, checkConfiguration, checkDiskSpace, checkVersionSkew } from '#core/preflight/hosts.js';
import { checkWorkloads } from '#core/preflight/pods/workloads.js';
import { checkPorts, listRoutes } from '#core/preflight/ports.js';
import { checkNodeOperation } from '#core/preflight/restart/node-operations.js';
import { Scope } from '#core/preflight/scope.js';
import { checkImages, checkInspections } from '#core/preflight/starts.js';
import { checkTokens } from '#core/preflight/tokens.js';
import { checkBinaries } from '#core/preflight/upgrade/binary.js';
import { checkCgroups } from '#core/preflight/upgrade/known-issues.js';
import { checkNewAgents } from '#core/preflight/upgrade/new-agents.js';
import { listContainerChanges } from '#core/preflight/volumes.js';
import { valueOr } from '#core/state/observed/known.js';
import { NO_WORKLOADS } from '#core/state/pods/workloads.js';
import { type Assessment, planAssessed } from '../assess/assess.js';
import type { Clients } from '../clients.js';
import { checkJoinNames } from '../join-urls/certificate-names.js';
import { checkNewJoinUrls } from '../join-urls/reachability.js';
import { readDamage } from '../observe/damage.js';
import { inspectStarts, probeHosts, readConfigs } from './probes.js';
import { checkStorage } from './volumes.js';

/** Plans an observed cluster and checks the plan, without the lock. */
export async function planWithPreflight(assessment: Assessment, clients: Clients): Promise<ClusterPlan> {
  const plan = planAssessed(assessment);
  if (!plan.cluster.valid) return plan;
  const { input, intent, observed } = assessment;
  const scope = new Scope({ desired: input.desired, intent, observed }, plan);
  return withPreflight(plan, await runPreflight(scope, clients));
}

/** The upgrade that would end `apply`, if any. The hosts can be checked for it only if that apply leaves them as they are. */
export async function planUpgradeWithPreflight(
  assessment: Assessment,
  apply: ClusterPlan,
  clients: Clients,
): Promise<ClusterPlan | null> {
  const { input, intent, observed } = assessment;
  const forecast = forecastUpgrade(input, intent, observed, apply);
  if (forecast === null || apply.steps.length > 0) return forecast;
  return planWithPreflight({ ...assessment, intent: asUpgradeAfterApply(intent, [apply.cluster.name]) }, clients);
}

/** Whether a check blocks the plan, and the plan has no repair that would run regardless. */
export function isFullyBlocked({ preflight }: ClusterPlan): boolean {
  return isBlocked(preflight) && !preflight.waivedFor?.length;
}

/**
 * Gathers the evidence for a plan and runs every check that applies to it. Nothing is written, except that `builds`
 * allows building or pulling the images, and staging the binaries, that the plan needs.
 */
export async function runPreflight(scope: Scope, clients: Clients, { builds = false } = {}): Promise<Preflight> {
  // While the API is down, the plan only has steps that restore it.
  if (!scope.facts.members.isApiUp) return NOT_RUN;
  const damage = spreadsRelease(scope.facts, scope.changing) ? await readDamage(scope.facts, clients) : null;
  const maintenanceResults = [...checkNodeOperation(scope), ...checkRelease(scope.facts, scope.changing, damage)];
  // An upgrade that is blocked already stages no release, unless it goes on to repair the node that has failed.
  const isRefused = isBlocked({ ran: true, results: decideOutcomes(scope, maintenanceResults) });
  const mayBuild = builds && (!isRefused || scope.hostsAllowedToRepair.length > 0);
  const [nodeResults, nameResults] = await Promise.all([
    scope.changing.length === 0 ? [] : checkHostsAndPods(scope, clients, mayBuild),
    checkJoinNames(scope, clients),
  ]);
  const results = decideOutcomes(scope, [
    ...checkMembership(scope),
    ...maintenanceResults,
    ...nodeResults,
    ...(await checkNewJoinUrls(scope, clients)),
    ...nameResults,
    ...checkClientEndpoints(scope),
  ]);
  const preflight = { ran: results.length > 0, results };
  if (!isBlocked(preflight)) return preflight;
  return { ...preflight, waivedFor: scope.hostsAllowedToRepair, command: scope.command };
}

/** Checks the tokens of the remaining nodes again, and replaces the earlier results for them. */
export async function recheckTokens(scope: Scope, clients: Clients, earlier: Preflight): Promise<Preflight> {
  if (scope.changing.length === 0 || !earlier.results.some(({ code }) => code === 'token')) return earlier;
  const [starts, probes] = await Promise.all([
    inspectStarts(scope, clients, { builds: false }),
    probeHosts(scope, [], clients),
  ]);
  const fresh = decideOutcomes(scope, [...checkInspections(starts), ...checkTokens(scope, starts, probes)]);
  const recheckedHosts = new Set(fresh.map(({ hosts }) => hosts[0]));
  const kept = earlier.results.filter(({ code, hosts }) => code !== 'token' || !recheckedHosts.has(hosts[0]));
  return { ...earlier, results: [...kept, ...fresh] };
}

/** The checks whose failure means a loss that cannot be undone, and that no step repeats by itself. */
const LOSS_CHECKS: readonly CheckCode[] = ['local-volumes', 'upgrade-path'];

export async function recheckLosses(scope: Scope, clients: Clients): Promise<Preflight> {
  const endsPods = scope.disruptedNodes.some(
    (node) => node.isRemoved || (node.isDrained && node.pods !== 'keep-running'),
  );
  const mayLoseData = endsPods || listContainerChanges(scope).length > 0;
  const all = [...checkNodeOperation(scope), ...(mayLoseData ? await checkPods(scope, clients, null) : [])];
  const losses = all.filter(({ code }) => LOSS_CHECKS.includes(code));
  return { ran: true, results: decideOutcomes(scope, losses), command: scope.command };
}

async function checkHostsAndPods(scope: Scope, clients: Clients, builds: boolean): Promise<readonly CheckResult[]> {
  const checkingHosts = checkHosts(scope, clients, builds);
  // A build takes disk space, so only a run without builds measures the storage beside the other checks.
  return (await Promise.all([checkingHosts, checkPods(scope, clients, builds ? checkingHosts : null)])).flat();
}

/** The hosts' storage is measured only once `building` has ended. */
async function checkPods(
  scope: Scope,
  clients: Clients,
  building: Promise<unknown> | null,
): Promise<readonly CheckResult[]> {
  const { disruptedNodes, facts } = scope;
  const containerChanges = listContainerChanges(scope);
  const affectsPods = disruptedNodes.length + containerChanges.length > 0;
  const reading = affectsPods ? clients.cluster.observeWorkloads(facts.members.apiServers) : NO_WORKLOADS;
  const [workloads] = await Promise.all([reading, building]);
  const storageResults = await checkStorage(containerChanges, workloads, clients);
  const settings = { ...facts.state.intent, now: clients.clock() };
  return checkWorkloads(workloads, disruptedNodes, settings, scope.nodeChanges, storageResults);
}

async function checkHosts(scope: Scope, clients: Clients, builds: boolean): Promise<readonly CheckResult[]> {
  // A build takes time and disk space, so everything else is measured after it.
  const builtStarts = builds ? await inspectStarts(scope, clients, { builds: true }) : null;
  const probingCluster = clients.cluster.probe(scope.facts.members.apiServers);
  const [starts, cluster, configs, probes] = await Promise.all([
    builtStarts ?? inspectStarts(scope, clients, { builds: false }),
    probingCluster,
    readConfigs(scope, clients),
    probingCluster.then((evidence) => probeHosts(scope, listRoutes(scope, evidence), clients)),
  ]);
  // For a host that starts from an image, `checkImages` compares the version.
  const withImage = starts.filter(({ evidence }) => valueOr(evidence, null)?.image !== null).map(({ host }) => host);
  const joiningWithoutImage = scope.joining.filter((host) => !withImage.includes(host));
  const agentResults = checkNewAgents(scope, starts, probes);
  // For a container, the check of its image finds the same skew.
  const imageResults = checkImages(scope, starts, probes).filter(
    ({ code, hosts }) => code !== 'version-skew' || !agentResults.some((each) => each.hosts[0] === hosts[0]),
  );
  return [
    ...checkEtcdAlarms(scope, probes),
    ...checkUpgradeController(scope, cluster),
    ...checkPorts(scope, cluster, probes),
    ...checkDiskSpace(scope, probes),
    ...checkInspections(starts),
    ...imageResults,
    ...checkBinaries(scope, starts, probes),
    ...checkCgroups(scope, probes),
    ...checkTokens(scope, starts, probes),
    ...checkVersionSkew(scope, probes, joiningWithoutImage),
    ...agentResults,
    ...checkClockSkew(scope, probes),
    ...checkConfiguration(scope, configs),
  ];
}
