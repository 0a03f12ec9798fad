// Gathers what `status` needs beyond an ordinary observation, and has `evaluateStatus` judge it. Nothing is written,
// and nothing waits for the lock.

import { asPlainApply } from '#core/plan/next-apply/plan-next-apply.js';
import { listPossibleRestarts } from '#core/plan/next-apply/possible-restarts.js';
import { canProbe } from '#core/preflight/scope.js';
import { Facts } from '#core/state/facts.js';
import type { FailedCheck } from '#core/state/observed/forecast.js';
import { valueOr } from '#core/state/observed/known.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { evaluateStatus } from '#core/status/evaluate.js';
import { chooseReplacements } from '#core/status/lost-hosts/replacements.js';
import { isOnlyAgent } from '#core/status/purge-keys/leftover-keys.js';
import type { ClusterStatus } from '#core/status/status-json.js';
import type { Assessment } from '../assess/assess.js';
import { type Clients, hostLimit } from '../clients.js';
import { readDamage } from '../observe/damage.js';
import { readExitLines } from '../observe/exit-lines.js';
import { assessWithDatastores } from '../observe/leaderless.js';
import { withForecast } from '../preflight/forecast.js';
import { type CandidateChecks, startCandidateChecks } from './candidates.js';
import { inspectDatabases } from './inspect-databases.js';
import { withSharedQueries } from './shared-queries.js';

export interface Health {
  readonly facts: Facts;
  readonly evidence: StatusEvidence;
  readonly status: ClusterStatus;
  /** The nodes that an apply may restart, if the status advises one. */
  readonly mayRestart: readonly string[];
  readonly failedChecks: readonly FailedCheck[];
}

/**
 * Observes one cluster through `assess`, and evaluates its health. With `checksCandidates`, the agents are also checked
 * as candidates for promotion, and the status has a forecast.
 */
export async function readHealth(
  assess: (clients: Clients) => Promise<Assessment>,
  clients: Clients,
  { checksCandidates = false } = {},
): Promise<Health> {
  // 1. Observe the hosts, the API and each server's etcd member.
  const { assessment, datastores: probed } = await assessWithDatastores(assess, clients);
  const { input, intent, observed } = assessment;
  const facts = new Facts(asPlainApply({ desired: input.desired, intent, observed }));

  // 2. Read the other evidence in parallel.
  const shared = withSharedQueries(clients, facts);
  const checks = checksCandidates ? startCandidateChecks(facts, shared) : null;
  const [common, keys, volumes, candidates, exitLines, forecasted] = await Promise.all([
    readClusterEvidence(facts, shared),
    readLeftoverKeys(facts, clients),
    readLeftoverVolumes(facts, clients, checks),
    checks?.candidates,
    readExitLines(facts, clients),
    checksCandidates ? withForecast(facts.state, shared) : facts.state,
  ]);
  clients.onObserved?.(forecasted);
  const { forecast } = forecasted.observed;
  const databases = await inspectDatabases(facts, probed, clients);
  const evidence = { ...databases, ...common, keys, volumes, runsOn: intent.runsOn };

  // 3. Evaluate. The advice for a dead server names the agent that could replace it.
  const replacements = candidates && chooseReplacements(facts, candidates);
  const state = asPlainApply({
    desired: input.desired,
    intent,
    observed: { ...observed, replacements, exitLines, forecast },
  });
  const { status, apply } = evaluateStatus(input, state, evidence, candidates ?? []);
  const mayRestart = input.preview ? [] : listPossibleRestarts({ ...state, intent }, apply.simulated);
  return { facts, evidence, status, mayRestart, failedChecks: forecast?.failedChecks ?? [] };
}

/** The evidence that a drift check reads too, besides the datastores. */
export async function readClusterEvidence(facts: Facts, clients: Clients): Promise<Omit<StatusEvidence, 'datastores'>> {
  const { isApiUp, apiServers } = facts.members;
  const [lock, versions, workloads, damage] = await Promise.all([
    // The Lease's expiry is judged at the time of reading, however long the other probes take.
    clients.cluster.lockState(apiServers).then((lock) => ({ lock, now: clients.clock() })),
    readVersionsWithoutNode(facts, clients),
    isApiUp && apiServers.length > 0 ? clients.cluster.observeWorkloads(apiServers) : null,
    readDamage(facts, clients),
  ]);
  return { ...lock, versions, workloads, damage };
}

/** A Node reports its k3s version, so only the hosts without one are asked. */
async function readVersionsWithoutNode({ hosts }: Facts, clients: Clients): Promise<StatusEvidence['versions']> {
  const withoutNode = hosts.filter((host) => host.node === null && canProbe(host));
  const entries = await hostLimit(clients).map(withoutNode, async ({ host }) => {
    const probe = await clients.hosts.probe(host, { endpoints: [], etcd: false, clock: clients.clock });
    const version = probe.kind === 'known' ? valueOr(probe.value.version, null) : null;
    return [host.name, version] as const;
  });
  return new Map(entries);
}

/** Lists the files of a former server on each agent. */
async function readLeftoverKeys({ hosts }: Facts, clients: Clients): Promise<StatusEvidence['keys']> {
  const entries = await hostLimit(clients).map(
    hosts.filter(isOnlyAgent),
    async ({ host }) => [host.name, await clients.hosts.listKeys(host)] as const,
  );
  return new Map(entries);
}

/** Lists the local-path volumes that each host has in the storage of the role that it does not run. */
async function readLeftoverVolumes(
  { hosts }: Facts,
  clients: Clients,
  checks: CandidateChecks | null,
): Promise<StatusEvidence['volumes']> {
  // The checks of a candidate list these volumes too, so they answer for the hosts that they have covered.
  const source = checks ?? clients.hosts;
  const entries = await hostLimit(clients).map(hosts, async ({ host, current, hasFenceFile }) => {
    const storage = current?.storage;
    if (!storage?.isSeparate || storage.holder === null) return [];
    // A fenced host is left out, because the apply that finishes its change also copies its volumes.
    if (hasFenceFile) return [];
    return [[host.name, await source.listLeftoverVolumes(host, storage.holder)] as const];
  });
  return new Map(entries.flat());
}
