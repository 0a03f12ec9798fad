import { formatAge } from '../diagnosis/age.js';
import { withoutNames } from '../problem.js';
import type { Relation } from '../state/state.js';
import { MAX_CANDIDATES } from '../status/candidates.js';
import type { Candidate, ClusterStatus, FleetStatus, HostStatus, StatusProblem } from '../status/status.js';
import { formatList } from '../text/lists.js';
import { count } from '../text/sentences.js';
import type { Block, Item } from './block.js';

export function statusTitle({ clusters }: FleetStatus): string {
  const [only] = clusters;
  if (only === undefined) return 'No cluster was found.';
  if (clusters.length === 1) return headline(only);
  const unhealthy = clusters.filter(({ healthy }) => !healthy).map(({ name }) => name);
  return unhealthy.length === 0
    ? `All ${clusters.length} clusters are healthy.`
    : `${formatList(unhealthy)} ${unhealthy.length === 1 ? 'is' : 'are'} unhealthy.`;
}

/** The first error and its fix in one line; undefined if there is none. */
export function firstError({ clusters }: FleetStatus): string | undefined {
  const problem = clusters.flatMap(({ problems }) => problems).find(({ severity }) => severity === 'error');
  const commands = problem?.commands.map(({ host, command }) => (host === null ? command : `${command} (on ${host})`));
  return problem && `${problem.message} ${commands?.join('; ')}`.trim();
}

export function statusBlocks(status: FleetStatus, withSymptoms = true): readonly Block[] {
  const sections = status.clusters.flatMap((cluster) => sectionOf(cluster, withSymptoms));
  return status.clusters.length === 1 ? sections : [{ kind: 'text', lines: [statusTitle(status)] }, ...sections];
}

function headline(cluster: ClusterStatus): string {
  const problems = cluster.problems.filter(({ symptom }) => !symptom);
  const counts = [...Map.groupBy(problems, ({ severity }) => severity)].map(([kind, all]) => count(all.length, kind));
  return `${cluster.name || 'The cluster'} ${describeHealth(cluster)}${counts.length === 0 ? '' : ` (${counts.join(', ')})`}.`;
}

function describeHealth({ healthy, quorum, datastore, situation, problems }: ClusterStatus): string {
  if (healthy) return 'is healthy';
  if (quorum === false && datastore === 'etcd') return 'has lost quorum';
  const errors = problems.filter(({ severity, symptom }) => severity === 'error' && !symptom);
  const isExplained = errors.length === 1 && problems.some(({ severity, symptom }) => severity === 'error' && symptom);
  // A stale commit or a slow API says nothing about the cluster's health.
  if (situation === 'slow-api' && errors.length === 1) return 'could not be checked';
  if (situation === 'stale-commit' && isExplained) return 'cannot be checked against this commit';
  return 'is unhealthy';
}

function sectionOf(cluster: ClusterStatus, withSymptoms: boolean): readonly Block[] {
  const list = (title: string, items: readonly Item[]): readonly Block[] =>
    items.length === 0 ? [] : [{ kind: 'list', title, items }];
  const problems = (wanted: StatusProblem['severity'] | 'symptom'): readonly Item[] =>
    cluster.problems
      .filter(({ severity, symptom }) => (symptom ? 'symptom' : severity) === wanted)
      .map(({ code, message, commands, remedy }) => ({ code, text: message, commands, remedy }));
  const head = ['HOST', 'DECLARED', 'RUNNING', 'READY', 'ETCD', 'VERSION', 'GUARDS'];
  const details: readonly Block[] = [
    { kind: 'table', title: 'Hosts', isExpanded: true, head, rows: cluster.hosts.map(rowOf) },
    { kind: 'text', lines: readingsOf(cluster) },
  ];
  return [
    { kind: 'text', lines: [headline(cluster)] },
    ...list('Errors', problems('error')),
    ...list('Symptoms', withSymptoms ? problems('symptom') : []),
    ...(cluster.hosts.length === 0 ? [] : details),
    // In an unhealthy or changing cluster, the candidates would only repeat its problems.
    ...list(
      'Agents as servers',
      cluster.healthy && cluster.situation === undefined ? candidateItems(cluster.candidates) : [],
    ),
    ...list('Warnings', problems('warning')),
  ];
}

function rowOf(host: HostStatus): readonly string[] {
  const running = host.service === 'running' ? host.runningRole : host.service;
  const ready = host.ready === null ? null : !host.ready ? 'no' : host.cordoned ? 'cordoned' : 'yes';
  const cells = [running, ready, host.etcd === 'none' ? '-' : host.etcd, host.k3sVersion, host.guards];
  return [host.name, host.declaredRole, ...cells.map((cell) => (cell === null || cell === 'unknown' ? '?' : cell))];
}

const RELATIONS: Readonly<Record<Relation, string>> = {
  none: '',
  same: ' (the current commit)',
  forward: ' (older than the current commit)',
  behind: ' (newer than the current commit)',
  diverged: ' (on another branch)',
  unknown: ' (not found in this repository)',
};

function readingsOf(cluster: ClusterStatus): readonly string[] {
  const { snapshot, lastApplied: last, lock, enabled, datastore } = cluster;
  const applied = last.state === 'found' ? last.commit.slice(0, 12) + RELATIONS[last.relation] : last.state;
  const snapshotLines =
    snapshot.state === 'found'
      ? [`Newest snapshot: ${formatAge(snapshot.ageSeconds)} old, on ${snapshot.host}`, snapshot.path]
      : [`Newest snapshot: ${snapshot.state}`];
  const holder = 'holder' in lock ? `${lock.state === 'expired' ? ', last held' : ''} by ${lock.holder}` : '';
  return [
    `Fault tolerance: ${describeTolerance(cluster)}`,
    `Database: ${describeDatabase(cluster)}`,
    ...(datastore === 'sqlite' ? [] : snapshotLines),
    `Last applied commit: ${applied}${enabled ? '' : '; fleet_role_enabled is not true'}`,
    `Lock: ${lock.state}${holder}`,
  ];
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
  return `etcd, ${size}, ${alarms?.length === 0 ? 'no alarms' : `alarms ${alarms?.join(' and ') ?? 'unknown'}`}`;
}

function formatBytes(bytes: number): string {
  return bytes < 2 ** 30 ? `${(bytes / 2 ** 20).toFixed(1)} MiB` : `${(bytes / 2 ** 30).toFixed(1)} GiB`;
}

/** Agents that are blocked for the same reason share one item. */
function candidateItems(candidates: readonly Candidate[]): readonly Item[] {
  const reasonsOf = ({ findings }: Candidate): string =>
    findings.flatMap(({ blocks, message }) => (blocks ? message : [])).join(' ');
  const groups = Map.groupBy(candidates, (each) => each.verdict + withoutNames(reasonsOf(each), [each.host]));
  return [...groups.values()].map((group) => {
    const [first] = group as [Candidate, ...Candidate[]];
    const names = formatList(
      group.map(({ host }) => host),
      MAX_CANDIDATES,
    );
    const warnings = [...new Set(group.flatMap(({ findings }) => findings.map(({ code }) => code)))];
    const texts = {
      pass: `${names} would pass preflight${warnings.length === 0 ? '' : ` (warnings: ${warnings.join(', ')})`}.`,
      fail: `${names} would fail preflight. ${reasonsOf(first)}`,
      unknown:
        first.findings.length > 0
          ? `Preflight is inconclusive for ${names}. ${reasonsOf(first)}`
          : `Not checked: ${names}. The checks need the API and a running agent${candidates.length > MAX_CANDIDATES ? `, and cover ${MAX_CANDIDATES} agents at most` : ''}.`,
    };
    return { code: null, text: texts[first.verdict] };
  });
}
