// The report of the command `explain`: why a host has its role, and where its variables come from.

import type { ExplainedVariable, Explanation } from '#core/fleet/explain.js';
import type { Cluster } from '#core/fleet/fleet.js';
import { locationOf } from '#core/messages/problem.js';
import { type Block, type Item, listBlocks } from '../block.js';

/** Stands for a value that may be secret. */
const HIDDEN = '(set, not shown)';

export function explanationBlocks(explanation: Explanation): readonly Block[] {
  const { cluster, variables } = explanation;
  return [
    { kind: 'text', lines: describeHostRole(explanation) },
    ...listBlocks(`Errors and warnings in ${cluster.name}`, listErrorsAndWarnings(cluster)),
    ...variableTableBlocks(variables),
  ];
}

export function describeHostRole({ host, cluster, role }: Explanation): readonly string[] {
  const location = locationOf(host.location);
  const place = location === null ? '' : ` (${location})`;
  return [...role, `${host.name} is listed in ${cluster.name}${place}.`];
}

function listErrorsAndWarnings({ name, problems, warnings }: Cluster): readonly Item[] {
  return [...problems, ...warnings].map(({ code, message, ...location }) => ({
    code,
    text: `${locationOf(location) ?? name}: ${message}`,
    locations: [location],
  }));
}

function variableTableBlocks(variables: readonly ExplainedVariable[]): readonly Block[] {
  if (variables.length === 0) return [];
  // Most inventories set each variable once, so the last column would usually be empty.
  const showsOverrides = variables.some(({ overrides }) => overrides.length > 0);
  const head = ['variable', 'value', 'source'];
  if (showsOverrides) head.push('overrides');
  const rows = variables.map((variable) => {
    const cells = [variable.name, describeValue(variable), describeSource(variable)];
    if (showsOverrides) cells.push(describeOverriddenValues(variable));
    return cells;
  });
  return [{ kind: 'table', title: 'Relevant variables', head, rows }];
}

function describeValue({ shown, result }: ExplainedVariable): string {
  return result === null ? (shown ?? HIDDEN) : `${result}, from ${shown}`;
}

function describeSource(variable: ExplainedVariable): string {
  const source = variable.source === variable.file ? '' : variable.source;
  return [source, locationOf(variable)].filter((part) => part !== null && part !== '').join(', ');
}

function describeOverriddenValues({ overrides }: ExplainedVariable): string {
  return overrides.map((each) => `${each.shown ?? HIDDEN} from ${locationOf(each) ?? each.source}`).join('; ');
}
