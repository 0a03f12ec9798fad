// Writes the state records of a run into the `text` of its check run, and reads them. Later versions read that text, so
// its format is fixed: see docs/development/stored-formats.md.

import { createHostBlockerCheck } from '#core/diagnosis/views/blockers.js';
import { MAINTENANCE_MODES } from '#core/operations/restart-record.js';
import { LIMITS } from '#core/report/formats/markdown.js';
import type { RunReport } from '#core/report/run-report.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import { isCommit } from '#core/state/observed/last-applied-record.js';
import { type NodeRecord, recordState, type StateRecord } from '#core/state/state-record.js';
import { shortHash } from './hashes.js';

const RECORDS = /^<!-- fleet-role state v1 (\[.*\]) -->$/;
const findBlocker = createHostBlockerCheck('access', 'installation', 'machine', 'node', 'files', 'datastore');

export interface StoredRecord extends Omit<StateRecord, 'nodes'> {
  readonly cluster: string;
  /** The run was refused for lack of a reviewed plan. */
  readonly isStopped: boolean;
  /** Nodes in the same state share an entry. */
  readonly nodes: readonly (NodeRecord & { readonly hosts: string })[];
}

/** A name may come from an encrypted file, and may be long. */
const idOf = (name: string): string => shortHash(name).slice(0, 10);

/** `states` has the last observation of each cluster. */
export function formatStateRecords(states: Iterable<ClusterState>, report?: RunReport): string {
  const stored = [...states].flatMap((state): readonly StoredRecord[] => {
    const facts = new Facts(state);
    const record = recordState(facts, (host) => findBlocker(facts, host) !== null);
    if (record === null) return [];
    const { name } = state.desired.cluster;
    const { refusals = [] } = report?.plan.clusters.find(({ cluster }) => cluster.name === name) ?? {};
    const nodes = [...Map.groupBy(record.nodes, ([, node]) => JSON.stringify(node))].map(([node, group]) => ({
      ...JSON.parse(node),
      hosts: group.map(([host]) => idOf(host)).join(),
    }));
    return [{ cluster: idOf(name), ...record, isStopped: refusals.some(({ code }) => code === 'plan-differs'), nodes }];
  });
  // A version is text from a Node or the inventory, and must not end the comment.
  const json = JSON.stringify(stored).replaceAll('>', '\\u003e');
  // GitHub would reject the whole report.
  return `<!-- fleet-role state v1 ${json.length > LIMITS.checkRun ? '[]' : json} -->`;
}

/** Null if the text has no state records, as that of an earlier release, or if they are malformed. */
export function parseStateRecords(text: string): readonly StoredRecord[] | null {
  try {
    const stored: readonly StoredRecord[] = JSON.parse(RECORDS.exec(text)?.[1] ?? '');
    return stored.every(isWellFormed) ? stored : null;
  } catch {
    return null;
  }
}

/** Any workflow can write a check run. This may throw for a value of the wrong type. */
function isWellFormed({ applied, begun, halted, maintenance, wayBack, nodes }: StoredRecord): boolean {
  const ofNodes = nodes.flatMap(({ release, tried, installed, marks }) => [
    release,
    tried,
    installed,
    ...marks.values(),
  ]);
  return (
    begun.concat(applied ?? []).every(isCommit) &&
    [halted, maintenance?.target, wayBack?.release, ...ofNodes].every((each) => typeof (each ?? '') === 'string') &&
    nodes.every(({ hosts }) => typeof hosts === 'string') &&
    (maintenance === undefined || MAINTENANCE_MODES.includes(maintenance.mode)) &&
    !Number.isNaN(new Date(wayBack?.savedAt ?? 0).getTime())
  );
}

/** `names` has the cluster's name in each commit of an edit. */
export function isRecordOf({ cluster }: StoredRecord, names: readonly string[]): boolean {
  return names.some((name) => idOf(name) === cluster);
}

/** The record with those of its nodes that are among `hosts`. */
export function withHostNames(stored: StoredRecord, hosts: readonly string[]): StateRecord {
  const byId = new Map(stored.nodes.flatMap((node) => node.hosts.split(',').map((id) => [id, node])));
  const nodes = new Map<string, NodeRecord>();
  for (const name of hosts) {
    const node = byId.get(idOf(name));
    if (node !== undefined) nodes.set(name, node);
  }
  return { ...stored, nodes };
}
