import { makePlan } from '../plan/make-plan.js';
import type { ClusterPlan } from '../plan/plan.js';
import { withPreflight } from '../plan/plan.js';
import { checkBinaries } from '../preflight/binary.js';
import { type CheckResult, isBlocked, NOT_RUN, type Preflight } from '../preflight/check.js';
import { checkClientEndpoints } from '../preflight/clients.js';
import { checkEtcdAlarms, checkMembership, checkUpgrades } from '../preflight/cluster.js';
import { evaluate } from '../preflight/evaluate.js';
import {
  type ConfigEvidence,
  checkClockSkew,
  checkConfiguration,
  checkDiskSpace,
  checkVersionSkew,
} from '../preflight/hosts.js';
import { checkCgroups, hostsLosingCgroupV1 } from '../preflight/known-issues.js';
import { checkMaintenance } from '../preflight/maintenance.js';
import { containerChanges } from '../preflight/node-storage.js';
import { checkPorts, type Route, routesOf } from '../preflight/ports.js';
import { canProbe, Scope } from '../preflight/scope.js';
import { checkImages, checkInspections, type Start } from '../preflight/starts.js';
import { checkTokens } from '../preflight/tokens.js';
import { checkWorkloads } from '../preflight/workloads.js';
import { valueOr } from '../state/observation.js';
import type { HostProbes } from '../state/preflight-evidence.js';
import { NO_WORKLOADS } from '../state/workloads.js';
import type { Assessment } from './assess.js';
import { checkNewJoinUrls } from './join-url-checks.js';
import { checkStorage } from './node-storage.js';
import { type Clients, hostLimit } from './observe.js';

/** Plans an observed cluster and checks the plan, without the lock. */
export async function planWithPreflight(
  { input, intent, observed }: Assessment,
  clients: Clients,
): Promise<ClusterPlan> {
  const plan = makePlan(input, intent, observed);
  if (!plan.cluster.valid) return plan;
  return withPreflight(
    plan,
    await runPreflight(new Scope({ desired: input.desired, intent, observed }, plan), clients),
  );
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
  if (scope.facts.members.identity === null) return NOT_RUN;
  const ofMaintenance = checkMaintenance(scope);
  // An upgrade's build replaces the image in use, which the next playbook run would start.
  const mayBuild = builds && !isBlocked({ ran: true, results: evaluate(scope, ofMaintenance) });
  const probed = scope.changing.length === 0 ? [] : await checkNodes(scope, clients, mayBuild);
  const results = evaluate(scope, [
    ...checkMembership(scope),
    ...ofMaintenance,
    ...probed,
    ...(await checkNewJoinUrls(scope, clients)),
    ...checkClientEndpoints(scope),
  ]);
  const preflight = { ran: results.length > 0, results };
  return isBlocked(preflight) ? { ...preflight, waivedFor: scope.repairedHosts, command: scope.command } : preflight;
}

/** Checks the tokens of the remaining nodes again, and replaces the earlier results for them. */
export async function recheckTokens(scope: Scope, clients: Clients, earlier: Preflight): Promise<Preflight> {
  if (scope.changing.length === 0 || !earlier.results.some(({ code }) => code === 'token')) return earlier;
  const [starts, probes] = await Promise.all([inspectStarts(scope, clients, false), probeHosts(scope, [], clients)]);
  const fresh = evaluate(scope, [...checkInspections(starts), ...checkTokens(scope, starts, probes)]);
  const checked = new Set(fresh.map(({ hosts }) => hosts[0]));
  const kept = earlier.results.filter(({ code, hosts }) => code !== 'token' || !checked.has(hosts[0]));
  return { ...earlier, results: [...kept, ...fresh] };
}

async function checkHosts(scope: Scope, clients: Clients, builds: boolean): Promise<readonly CheckResult[]> {
  // A build takes time and disk space, so everything else is measured after it.
  const built = builds ? await inspectStarts(scope, clients, true) : null;
  const [starts, cluster, configs] = await Promise.all([
    built ?? inspectStarts(scope, clients, false),
    clients.cluster.probe(scope.facts.members.apiServers),
    readConfigs(scope, clients),
  ]);
  const withImage = starts.filter(({ evidence }) => valueOr(evidence, null)?.image !== null).map(({ host }) => host);
  const probes = await probeHosts(scope, routesOf(scope, cluster), clients);
  return [
    ...checkEtcdAlarms(scope, probes),
    ...checkUpgrades(scope, cluster),
    ...checkPorts(scope, cluster, probes),
    ...checkDiskSpace(scope, probes),
    ...checkInspections(starts),
    ...checkImages(scope, starts, probes),
    ...checkBinaries(scope, starts, probes),
    ...checkCgroups(scope, probes),
    ...checkTokens(scope, starts, probes),
    ...checkVersionSkew(
      scope,
      probes,
      scope.joining.filter((host) => !withImage.includes(host)),
    ),
    ...checkClockSkew(scope, probes),
    ...checkConfiguration(scope, configs),
  ];
}

async function checkNodes(scope: Scope, clients: Clients, builds: boolean): Promise<readonly CheckResult[]> {
  const { disruptedNodes, facts } = scope;
  const affectsPods = disruptedNodes.length + containerChanges(scope).length > 0;
  const [ofHosts, workloads] = await Promise.all([
    checkHosts(scope, clients, builds),
    affectsPods ? clients.cluster.observeWorkloads(facts.members.apiServers) : NO_WORKLOADS,
  ]);
  const ofStorage = await checkStorage(scope, workloads, clients);
  return [
    ...ofHosts,
    ...checkWorkloads(workloads, disruptedNodes, facts.state.intent.drain, scope.nodeChanges, ofStorage),
  ];
}

async function probeHosts(scope: Scope, routes: readonly Route[], clients: Clients): Promise<HostProbes> {
  const configured = scope.facts.hosts.filter((host) => scope.has(host, 'prepare-service', 'snapshot'));
  const hosts = [...new Set([...scope.servers, ...scope.joining, ...configured, ...hostsLosingCgroupV1(scope)])].filter(
    canProbe,
  );
  const probes = await hostLimit(clients).map(hosts, async (each) => {
    const { name, host, isHealthyVoter, node } = each;
    const endpoints = routes.filter(({ from }) => from === name).map(({ endpoint }) => endpoint);
    // A server that stays is compared by the version that its Node reports.
    const skipsVersion = isHealthyVoter && Boolean(node?.version) && !scope.joining.includes(each);
    const request = { endpoints, etcd: isHealthyVoter, skipsVersion, clock: clients.clock };
    return [name, await clients.hosts.probe(host, request)] as const;
  });
  return new Map(probes);
}

async function readConfigs(scope: Scope, clients: Clients): Promise<ConfigEvidence> {
  const configs = await hostLimit(clients).map(scope.changing, async (host) => {
    const step = scope.stepsOf(host).find((each) => each.action === 'prepare-service');
    if (step === undefined) return [];
    return [[host.name, await clients.hosts.checkConfig(host.host, step, scope.templateOf(step))] as const];
  });
  return new Map(configs.flat());
}

async function inspectStarts(scope: Scope, clients: Clients, builds: boolean): Promise<readonly Start[]> {
  const versions = scope.servers.flatMap(({ node }) => node?.version ?? []);
  const progress = (text: string): void => clients.onWait?.(text);
  const starts = await hostLimit(clients).map(scope.changing, async (host) => {
    const steps = scope
      .stepsOf(host)
      .filter(
        (each) =>
          each.action === 'prepare-service' || each.action === 'restart-service' || each.action === 'run-command',
      )
      // An upgrade's command brings its own release, and a reboot starts a container with the image that it had.
      .filter((each) => each.action !== 'run-command' || (host.runsUnderSystemd && each.version === undefined));
    const found: Start[] = [];
    for (const step of steps.filter((each) => each === steps.find(({ role }) => role === each.role))) {
      const template = step.action === 'prepare-service' ? scope.templateOf(step) : null;
      const version = step.action === 'restart-service' ? step.version : undefined;
      const request = { step, versions: version === undefined ? versions : [version], builds, progress };
      const evidence = await clients.hosts.inspectStart(host.host, request, template);
      found.push({
        host,
        role: step.role,
        version,
        isBinary: host.runsUnderSystemd && step.action !== 'prepare-service',
        evidence,
      });
    }
    return found;
  });
  return starts.flat();
}
