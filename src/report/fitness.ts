import { exchangeOf, type Fitness } from '../fitness/fitness.js';
import { roleEdit } from '../fleet/topology/role-edit.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { Warning } from '../problem.js';
import type { Block } from './document.js';
import { locationOf } from './text.js';

/** The plan with a warning for each host that is declared a server and unfit to be one. */
export function withFitness(plan: ClusterPlan, all: readonly Fitness[]): ClusterPlan {
  const { cluster } = plan;
  const better = exchangeOf(cluster, all);
  const warnings = all.flatMap((fitness): readonly Warning[] => {
    const host = cluster.hosts.find(({ name }) => name === fitness.host);
    if (host?.role !== 'server' || fitness.verdict !== 'unfit') return [];
    const instead =
      better?.leaves === fitness && better.joins !== null ? ` ${better.joins.host} would be a better one.` : '';
    const message = `${host.name} is unfit as a server: ${fitness.reasons.join('; ')}.${instead}`;
    return [{ code: 'unfit-server', message, ...host.place, hosts: [host.name] }];
  });
  return { ...plan, cluster: { ...cluster, warnings: [...cluster.warnings, ...warnings] } };
}

/** What was measured of each host, and the edit of the inventory that would mend what is wrong. */
export function fitnessBlocks({ cluster }: ClusterPlan, all: readonly Fitness[]): readonly Block[] {
  if (all.length === 0) return [];
  const items = all.map(({ host, isServer, verdict, reasons, metrics }) => {
    const why = reasons.length === 0 ? '' : ` because ${reasons.join('; ')}`;
    const measured = metrics.length === 0 ? '' : ` (${metrics.join(', ')})`;
    return { code: null, text: `${host}, ${isServer ? 'a server' : 'an agent'}: ${verdict}${why}${measured}` };
  });
  return [{ kind: 'list', title: 'Fitness to be a server', items }, ...editBlocks(cluster, all)];
}

function editBlocks(cluster: ClusterPlan['cluster'], all: readonly Fitness[]): readonly Block[] {
  const exchange = exchangeOf(cluster, all);
  if (exchange === null) return [];
  const { leaves, joins } = exchange;
  if (joins === null) {
    const isUnknown = all.some(({ isServer, verdict }) => !isServer && verdict === 'unknown');
    const way = isUnknown ? ' Run this with measure: true to find out whether an agent is.' : '';
    return [{ kind: 'text', lines: [`No agent is known to be a better server than ${leaves.host}.${way}`] }];
  }
  const edits = (
    [
      [leaves, 'agent'],
      [joins, 'server'],
    ] as const
  ).flatMap(([{ host: name }, role]) => {
    const host = cluster.hosts.find((each) => each.name === name);
    return host === undefined ? [] : roleEdit(cluster, host, role);
  });
  const lines = edits.map((edit) => `${locationOf(edit) ?? ''}  ${edit.host}  ${edit.text}`);
  return [
    { kind: 'text', lines: [`This edit makes ${joins.host} a server instead of ${leaves.host}:`] },
    { kind: 'picture', lines },
  ];
}
