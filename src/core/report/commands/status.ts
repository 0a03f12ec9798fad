// The report of the command `status`: for each cluster a headline, its errors, a table of its hosts, the state of its
// datastore, the agents that could become servers, and its warnings.

import { manualLink } from '#core/messages/manual.js';
import { withoutNames } from '#core/messages/problem.js';
import { FORECAST_TITLE } from '#core/preflight/forecast.js';
import type { Relation } from '#core/state/cluster-state.js';
import { MAX_CANDIDATES } from '#core/status/candidates.js';
import type { Candidate, ClusterStatus, FleetStatus, HostStatus, StatusProblem } from '#core/status/status-json.js';
import { formatList, namesOf } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import { formatBytes } from '#core/text/sizes.js';
import { formatAge } from '#core/text/time.js';
import { type Block, type Item, listBlocks, textBlocks } from '../block.js';
import type { RunReport } from '../run-report.js';
import { describeNextRestarts } from '../summary/next-restarts.js';

const HOST_COLUMNS = ['HOST', 'DECLARED', 'RUNNING', 'READY', 'ETCD', 'VERSION', 'GUARDS'];

export function statusTitle({ clusters }: FleetStatus): string {
  const [first] = clusters;
  if (first === undefined) return 'No cluster was found.';
  if (clusters.length === 1) return describeCluster(first);
  const unchecked = namesOf(clusters.filter(isUnobserved));
  const unhealthy = namesOf(clusters.filter((cluster) => !cluster.healthy && !isUnobserved(cluster)));
  const sentences: string[] = [];
  if (unhealthy.length > 0)
    sentences.push(`${formatList(unhealthy)} ${unhealthy.length === 1 ? 'is' : 'are'} unhealthy.`);
  if (unchecked.length > 0) sentences.push(`${formatList(unchecked)} could not be checked.`);
  return sentences.join(' ') || `All ${clusters.length} clusters are healthy.`;
}

/** No host could be inspected, so the cluster may well be healthy. */
function isUnobserved({ hosts }: ClusterStatus): boolean {
  return hosts.length > 0 && hosts.every(({ service }) => service === 'unreachable');
}

/** The first error and its fix in one line; undefined if there is none. */
export function describeFirstError({ clusters }: FleetStatus): string | undefined {
  const problem = clusters.flatMap(({ problems }) => problems).find(({ severity }) => severity === 'error');
  if (problem === undefined) return undefined;
  const commands = problem.commands.map(({ host, command }) => (host === null ? command : `${command} (on ${host})`));
  return `${problem.message} ${commands.join('; ')}`.trim();
}

/** A symptom is a problem that another one explains. A terminal shows symptoms only with `--verbose`. */
export function statusBlocks(
  status: FleetStatus,
  withSymptoms: boolean,
  mayRestart?: RunReport['mayRestart'],
): readonly Block[] {
  const sections = status.clusters.flatMap((cluster) =>
    buildSection(cluster, withSymptoms, mayRestart?.get(cluster.name) ?? []),
  );
  return status.clusters.length === 1 ? sections : [...textBlocks([statusTitle(status)]), ...sections];
}

/** The details behind the marks of a state record. The changes that fail for the same cause share a row. */
export function forecastBlocks({ failedChecks = [] }: RunReport): readonly Block[] {
  // A replacement fails only for a cause that its removal has too.
  const shown = failedChecks.filter(({ change }) => change !== 'replacement');
  const byCause = Map.groupBy(shown, ({ evidence, fix }) => `${evidence} ${fix}`);
  const rows = [...byCause].map(([text, group]) => [
    group[0]?.hosts.join(', ') ?? '',
    [...new Set(group.map(({ change }) => change))].join(', '),
    group[0]?.code ?? '',
    text,
  ]);
  return rows.length === 0
    ? []
    : [{ kind: 'table', title: FORECAST_TITLE, head: ['node', 'change', 'check', 'what the run would say'], rows }];
}

/** The result, the nodes that the next apply may restart, and the errors of all clusters. */
export function statusEnding(status: FleetStatus, mayRestart: RunReport['mayRestart']): readonly Block[] {
  const restarts = describeNextRestarts([...(mayRestart?.values() ?? [])].flat());
  return [...textBlocks([statusTitle(status), ...restarts]), ...status.clusters.flatMap(errorBlocks)];
}

function errorBlocks({ problems }: ClusterStatus): readonly Block[] {
  return listBlocks('Errors', problems.filter(({ severity, symptom }) => severity === 'error' && !symptom).map(toItem));
}

/** Such as `k3s_cluster is unhealthy (1 error, 2 warnings).` Symptoms are not counted. */
function describeCluster(cluster: ClusterStatus): string {
  const problems = cluster.problems.filter(({ symptom }) => !symptom);
  const bySeverity = Map.groupBy(problems, ({ severity }) => severity);
  const counts = [...bySeverity].map(([severity, group]) => count(group.length, severity));
  const health = `${cluster.name || 'The cluster'} ${describeHealth(cluster)}`;
  return counts.length === 0 ? `${health}.` : `${health} (${counts.join(', ')}).`;
}

function describeHealth(cluster: ClusterStatus): string {
  const { healthy, quorum, datastore, situation, problems } = cluster;
  if (healthy) return 'is healthy';
  if (isUnobserved(cluster)) return 'could not be checked';
  if (quorum === false && datastore === 'etcd') return 'has lost quorum';
  // A stale commit or a slow API says nothing about the cluster's health, unless there is an independent error too.
  const errors = problems.filter(({ severity }) => severity === 'error');
  const hasOneCause = errors.filter(({ symptom }) => !symptom).length === 1;
  const hasSymptoms = errors.some(({ symptom }) => symptom);
  if (situation === 'slow-api' && hasOneCause) return 'could not be checked';
  if (situation === 'stale-commit' && hasOneCause && hasSymptoms) return 'cannot be checked against this commit';
  return 'is unhealthy';
}

function buildSection(cluster: ClusterStatus, withSymptoms: boolean, mayRestart: readonly string[]): readonly Block[] {
  const warnings = cluster.problems.filter(({ severity, symptom }) => severity === 'warning' && !symptom);
  const symptoms = withSymptoms ? cluster.problems.filter(({ symptom }) => symptom) : [];
  // In an unhealthy or changing cluster, the candidates would only repeat its problems.
  const candidates = cluster.healthy && cluster.situation === undefined ? cluster.candidates : [];
  return [
    ...textBlocks([describeCluster(cluster)]),
    ...errorBlocks(cluster),
    ...textBlocks([...describeNextRestarts(mayRestart), ...describeLastResort(cluster)]),
    ...listBlocks('Symptoms', symptoms.map(toItem)),
    ...readingBlocks(cluster),
    ...listBlocks('Agents as servers', listCandidateItems(candidates)),
    ...listBlocks('Warnings', warnings.map(toItem)),
  ];
}

/**
 * A rare combination of faults can defeat every fix. The way out needs quorum, and no other run at work. A cluster
 * without an apply record may be a second one, while the only good datastore is on a host that seems broken.
 */
function describeLastResort(cluster: ClusterStatus): readonly string[] {
  const { quorum, enabled, lastApplied, situation } = cluster;
  const isPossible = quorum && enabled && lastApplied.state === 'found' && situation !== 'in-progress';
  if (!isPossible || describeHealth(cluster) !== 'is unhealthy') return [];
  return [`If no fix helps, see ${manualLink('docs/trouble/troubleshooting.md#keep-what-works')}.`];
}

function toItem({ code, message, commands, remedy }: StatusProblem): Item {
  return { code, text: message, commands, remedy };
}

function readingBlocks(cluster: ClusterStatus): readonly Block[] {
  if (cluster.hosts.length === 0 || isUnobserved(cluster)) return [];
  const rows = cluster.hosts.map(formatHostRow);
  return [
    { kind: 'table', title: 'Hosts', isExpanded: true, hidesTitle: true, head: HOST_COLUMNS, rows },
    { kind: 'text', lines: describeReadings(cluster) },
  ];
}

function formatHostRow(host: HostStatus): readonly string[] {
  const running = host.service === 'running' ? host.runningRole : host.service;
  const etcd = host.etcd === 'none' ? '-' : host.etcd;
  const observed = [running, formatReadiness(host), etcd, host.k3sVersion, host.guards];
  return [host.name, host.declaredRole, ...observed.map((cell) => (cell === null || cell === 'unknown' ? '?' : cell))];
}

function formatReadiness({ ready, cordoned }: HostStatus): string | null {
  if (ready === null) return null;
  if (!ready) return 'no';
  return cordoned ? 'cordoned' : 'yes';
}

/** How the last applied commit relates to the current one. */
const RELATIONS: Readonly<Record<Relation, string>> = {
  none: '',
  same: ' (the current commit)',
  forward: ' (older than the current commit)',
  behind: ' (newer than the current commit)',
  diverged: ' (on another branch)',
  unknown: ' (not found in this repository)',
};

function describeReadings(cluster: ClusterStatus): readonly string[] {
  return [
    `Fault tolerance: ${describeTolerance(cluster)}`,
    `Database: ${describeDatabase(cluster)}`,
    ...describeSnapshot(cluster),
    `Last applied commit: ${describeLastApplied(cluster)}`,
    `Lock: ${describeLock(cluster)}`,
  ];
}

function describeSnapshot({ datastore, snapshot }: ClusterStatus): readonly string[] {
  if (datastore === 'sqlite') return [];
  if (snapshot.state !== 'found') return [`Newest snapshot: ${snapshot.state}`];
  return [`Newest snapshot: ${formatAge(snapshot.ageSeconds)} old, on ${snapshot.host}`, snapshot.path];
}

function describeLastApplied({ lastApplied, enabled }: ClusterStatus): string {
  const commit =
    lastApplied.state === 'found'
      ? lastApplied.commit.slice(0, 12) + RELATIONS[lastApplied.relation]
      : lastApplied.state;
  return enabled ? commit : `${commit}; fleet_role_enabled is not true`;
}

function describeLock({ lock }: ClusterStatus): string {
  if (lock.state === 'held') return `held by ${lock.holder}`;
  if (lock.state === 'expired') return `expired, last held by ${lock.holder}`;
  return lock.state;
}

function describeTolerance({ faultTolerance, voters }: ClusterStatus): string {
  if (faultTolerance === null) return 'unknown';
  const tolerance = faultTolerance === 0 ? 'none' : count(faultTolerance, 'server failure');
  return voters === null ? tolerance : `${tolerance} (${voters.healthy} of ${count(voters.total, 'voter')} healthy)`;
}

function describeDatabase({ datastore, databaseBytes, quotaBytes, alarms }: ClusterStatus): string {
  if (datastore === null) return 'unknown';
  const quota = quotaBytes === null ? '' : ` of ${formatBytes(quotaBytes)}`;
  const size = databaseBytes === null ? 'size unknown' : formatBytes(databaseBytes) + quota;
  if (datastore === 'sqlite') return `SQLite, ${size}`;
  if (alarms?.length === 0) return `etcd, ${size}, no alarms`;
  return `etcd, ${size}, alarms ${alarms?.join(' and ') ?? 'unknown'}`;
}

/** Agents with the same verdict share one item, if their reasons differ only in their own names. */
function listCandidateItems(candidates: readonly Candidate[]): readonly Item[] {
  const groups = Map.groupBy(candidates, (each) => each.verdict + withoutNames(describeBlockers(each), [each.host]));
  const exceedsLimit = candidates.length > MAX_CANDIDATES;
  return [...groups.values()].map((group) => ({
    code: null,
    text: describeCandidates(group as [Candidate, ...Candidate[]], exceedsLimit),
  }));
}

function describeCandidates(group: readonly [Candidate, ...Candidate[]], exceedsLimit: boolean): string {
  const [first] = group;
  const hosts = group.map(({ host }) => host);
  const names = formatList(hosts, MAX_CANDIDATES);
  if (first.verdict === 'pass') {
    const warnings = [...new Set(group.flatMap(({ findings }) => findings.map(({ code }) => code)))];
    if (warnings.length === 0) return `${names} would pass preflight.`;
    return `${names} would pass preflight (warnings: ${warnings.join(', ')}).`;
  }
  if (first.verdict === 'fail') return `${names} would fail preflight. ${describeBlockers(first)}`;
  if (first.findings.length > 0) return `Preflight is inconclusive for ${names}. ${describeBlockers(first)}`;
  const limit = exceedsLimit ? `, and cover ${MAX_CANDIDATES} agents at most` : '';
  return `Not checked: ${names}. The checks need the API and a running agent${limit}.`;
}

function describeBlockers({ findings }: Candidate): string {
  return findings
    .filter(({ blocks }) => blocks)
    .map(({ message }) => message)
    .join(' ');
}
