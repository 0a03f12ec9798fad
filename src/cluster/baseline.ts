import { failed, OK, type StepResult } from '../operations/step-result.js';
import {
  type Baseline,
  baselineOf,
  type Census,
  describeShortfall,
  isSystemDeployment,
  type Recovery,
  type ReplicaSet,
  shortfallsOf,
} from '../state/baseline.js';
import { hasServerLabel } from '../state/node-changes.js';
import { type Known, known, valueOr } from '../state/observation.js';
import { abbreviate } from '../state/workloads.js';
import { BEFORE_RESTART } from './before-restart.js';
import { END_OF_TURN, patchNode } from './cordon.js';
import { readDemands } from './demand.js';
import type { KubectlResult } from './kubectl.js';
import { BASELINE } from './observe.js';
import type { ClusterStep, StepOptions } from './options.js';
import { despiteOutage } from './outage.js';
import { poll } from './poll.js';
import { combine, type Query, query, runQuery } from './query.js';
import type { Servers } from './servers.js';
import { controllerOf, NAME_FIELDS, NODES, podQuery, runnerQuery } from './workloads.js';

// The baseline is an annotation of the Node, so that a run that resumes an interrupted one still waits for it.

const PODS = podQuery();
const REPLICA_SETS = query(
  ['replicasets.apps', '--all-namespaces'],
  { ...NAME_FIELDS, owners: '.metadata.ownerReferences', replicas: '.spec.replicas' },
  ({ owners, replicas, ...name }): ReplicaSet => ({
    ...name,
    controller: controllerOf(owners),
    replicas: Number(replicas),
  }),
);
const CENSUS = combine({ Pod: PODS, ReplicaSet: REPLICA_SETS, Node: NODES });

function parseCensus(result: KubectlResult | undefined): Known<Census> {
  const pods = PODS.parse(CENSUS.resultFor('Pod', result));
  const replicaSets = REPLICA_SETS.parse(CENSUS.resultFor('ReplicaSet', result));
  const nodes = NODES.parse(CENSUS.resultFor('Node', result));
  if (pods.kind === 'unknown') return pods;
  if (replicaSets.kind === 'unknown') return replicaSets;
  if (nodes.kind === 'unknown') return nodes;
  return known({ pods: pods.value, replicaSets: replicaSets.value, nodes: nodes.value });
}

/** Null unless the node's turn is open. A node without workloads has an empty baseline then. */
function baselineQuery(node: string): Query<Baseline | null> {
  const fields = {
    name: '.metadata.name',
    baseline: `.metadata.annotations.${BASELINE}`,
    before: `.metadata.annotations.${BEFORE_RESTART}`,
  };
  return query(
    ['nodes', `--field-selector=metadata.name=${node}`],
    fields,
    ({ baseline, before }) => parseBaseline(baseline) ?? (before === '' ? null : {}),
  );
}

/** An annotation that was edited into something else counts as empty, so that the wait removes it. */
function parseBaseline(text: string): Baseline | null {
  if (text === '') return null;
  try {
    const counts = Object.entries<unknown>(JSON.parse(text));
    return Object.fromEntries(counts.filter((entry): entry is [string, number] => Number.isInteger(entry[1])));
  } catch {
    return {};
  }
}

function store(servers: Servers, node: string, baseline: Baseline | null): Promise<StepResult> {
  const annotations = baseline === null ? END_OF_TURN : { [BASELINE]: JSON.stringify(baseline) };
  return patchNode(servers, node, { metadata: { annotations } });
}

/** Stores how ready the node's workloads are, unless it has none. */
export async function recordBaseline(
  servers: Servers,
  node: string,
  options: StepOptions,
  becomesServer = false,
): Promise<StepResult> {
  const [stored, selected] = [baselineQuery(node), runnerQuery(options.runnerSelector)];
  const result = await despiteOutage(options, async () => {
    const results = await servers.run([stored, CENSUS, selected]);
    const [earlier, census] = [stored.parse(results[0]), parseCensus(results[1])];
    if (earlier.kind === 'unknown') return failed(earlier.why);
    if (census.kind === 'unknown') return failed(census.why);
    const startsServer =
      becomesServer || census.value.nodes.some(({ name, labels }) => name === node && hasServerLabel(labels));
    // Only a drain that waits for runners requires a valid selector.
    const runners = valueOr(selected.parse(results[2]), []);
    const floor = { ...Object.fromEntries(options.recovered), ...earlier.value[0] };
    const baseline = baselineOf(census.value, { node, startsServer, runners }, floor);
    return Object.keys(baseline).length === 0 ? OK : store(servers, node, baseline);
  });
  return result.ok ? OK : failed(`Could not record which workloads of ${node} are ready: ${result.reason}.`);
}

/** After a failure, and while the node is taken out, the baseline stays so that a later run waits for the same workloads. */
export async function awaitWorkloads(
  servers: Servers,
  node: string,
  { ifUnready, acceptsStranded, takenOut }: ClusterStep & { readonly action: 'await-workloads' },
  options: StepOptions,
): Promise<StepResult> {
  const skips = { skipsShutOut: acceptsStranded ?? ifUnready === 'warns', skipsRejected: takenOut !== undefined };
  let baseline: Baseline | null | undefined;
  const result = await poll(options.stepTimeoutSeconds, options, async () => {
    if (baseline === undefined) {
      const stored = await runQuery(servers, baselineQuery(node));
      if (stored.kind === 'unknown') return failed(`Could not read the Node ${node}: ${stored.why}`);
      baseline = stored.value[0] ?? null;
    }
    if (baseline === null || ifUnready === 'skips') return OK;
    const unready = await readUnready(servers, node, baseline, skips);
    if (unready.kind === 'unknown') return failed(`Could not list the pods: ${unready.why}`);
    if (unready.value.length === 0) return OK;
    options.progress(`Waiting for ${abbreviate(unready.value)}.`);
    return failed(`These workloads are less ready than before ${node} was changed: ${abbreviate(unready.value)}`);
  });
  options.recovered.clear();
  if (result.ok && ifUnready === 'fails') {
    for (const [key, count] of Object.entries(baseline ?? {}))
      if (isSystemDeployment(key)) options.recovered.set(key, count);
  }
  const isOver = result.ok || (ifUnready === 'warns' && result.hasTimedOut);
  if (!baseline || !isOver || takenOut === 'this') return result;
  const removed = await despiteOutage(options, () => store(servers, node, null));
  return removed.ok ? result : removed;
}

async function readUnready(
  servers: Servers,
  node: string,
  baseline: Baseline,
  skips: Pick<Recovery, 'skipsShutOut' | 'skipsRejected'>,
): Promise<Known<readonly string[]>> {
  const census = parseCensus((await servers.run([CENSUS]))[0]);
  if (census.kind === 'unknown') return census;
  const recovery = { ...census.value, node, ...skips };
  const demands = await readDemands(servers, shortfallsOf(baseline, node, census.value));
  return known(
    demands.flatMap(([shortfall, demand]) =>
      demand.kind === 'unknown'
        ? `${shortfall.key} (it could not be read: ${demand.why})`
        : (describeShortfall(shortfall, demand.value, recovery) ?? []),
    ),
  );
}
