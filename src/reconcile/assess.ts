import { isStale } from '../diagnosis/cluster/stale-commit.js';
import type { Host } from '../fleet/fleet.js';
import type { Repository } from '../git/repository.js';
import type { Fleets } from '../loading/read-fleets.js';
import { COMMANDS } from '../operations/command-properties.js';
import { withFormerHosts, withoutStrangers } from '../plan/former-hosts.js';
import { type PlanInput, planInputs } from '../plan/plan-inputs.js';
import { Facts } from '../state/facts.js';
import { isDeclaredLost } from '../state/lost-hosts.js';
import { known, type LastAppliedRecord, type Observation, valueOr } from '../state/observation.js';
import { type Desired, type DesiredHost, hostsToContact, type Intent, type Relation } from '../state/state.js';
import { observeEndpoints } from './endpoints.js';
import { type Clients, observe, readLastApplied } from './observe.js';
import { findWithdrawal } from './withdrawal.js';

/** An observed cluster, with the base commit adjusted to its last-applied record. */
export interface Assessment {
  readonly input: PlanInput;
  readonly intent: Intent;
  readonly observed: Observation;
}

export function factsOf({ input, intent, observed }: Assessment): Facts {
  return new Facts({ desired: input.desired, intent, observed });
}

export interface AssessOptions extends Clients {
  readonly repository: Pick<Repository, 'isAncestor' | 'placeOf'>;
  readonly fleets: Fleets;
  /** Use the last applied commit as the base, instead of the commit from the event. */
  readonly usesLastAppliedBase: boolean;
  readonly intent: Intent;
}

/**
 * Observes a cluster and compares the head with the last applied commit, which picks up the changes of skipped or
 * interrupted runs. Drift mode compares the hosts with that commit, or with a later one that has changed a role.
 */
export async function assess(
  declared: PlanInput,
  options: AssessOptions,
  knownHosts?: Observation['hosts'],
): Promise<Assessment> {
  const { intent } = options;
  const first = await observe(declared.desired, options, { done: [] }, knownHosts);
  const factsFor = (input: PlanInput, observed: Observation): Facts => factsOf({ input, intent, observed });
  const { members } = factsFor(declared, first);
  const record =
    members.record ??
    (first.hosts.size === 0 && options.usesLastAppliedBase ? await readLastApplied(declared.desired, options) : null);
  const widest =
    record === null
      ? declared
      : await withEarlierCommits(await withRecordedBase(declared, record, options), record, options);
  const second = await observeIfOther(widest, declared, first, options);
  const input = withoutStrangers(widest, factsFor(widest, second));
  const observed = await observeIfOther(input, widest, second, options);
  const { apiServers } = factsFor(input, observed).members;
  const isRecordKnown =
    record !== null || !apiServers.some(({ name }) => observed.servers.get(name)?.record.kind === 'unknown');
  const ancestry = isRecordKnown ? await ancestryOf(record, options) : ({ relation: 'unknown' } as const);
  const ordersServers = intent.maintenance?.host === null && record?.maintenance === undefined && apiServers.length > 1;
  const [own, leader] = await Promise.all([
    // Without the API, a run only restores it, and is assessed again afterwards.
    apiServers.length === 0 ? known([]) : options.cluster.ownNodes(apiServers),
    ordersServers ? findLeader(apiServers, options) : undefined,
  ]);
  const runner = { runsOn: valueOr(own, []), runnerUnknown: own.kind === 'unknown' ? own.why : undefined };
  const withdrawal = await findWithdrawal(input.desired, options.fleets, options.repository);
  return { input, observed: { ...observed, leader }, intent: { ...intent, ...ancestry, ...runner, withdrawal } };
}

/** Another base commit usually lists the same hosts, which have only just been observed. */
async function observeIfOther(
  input: PlanInput,
  earlier: PlanInput,
  observed: Observation,
  clients: Clients,
): Promise<Observation> {
  const differsIn = (fields: (entry: DesiredHost, desired: Desired) => readonly unknown[]): boolean => {
    const keyOf = ({ desired }: PlanInput): string =>
      JSON.stringify(hostsToContact(desired).map((entry) => fields(entry, desired)));
    return input !== earlier && keyOf(input) !== keyOf(earlier);
  };
  if (differsIn((entry, desired) => [entry.host.name, entry.host.role, entry.listedAt, isDeclaredLost(desired, entry)]))
    return observe(input.desired, clients, { done: [] }, observed.hosts);
  // A host's former address decides only whether a join URL names that host, and so which URLs are probed.
  if (!differsIn(({ before }) => [before?.address])) return observed;
  return { ...observed, endpoints: await observeEndpoints(input.desired, observed, clients.hosts, clients.sleep) };
}

async function findLeader(servers: readonly Host[], { hosts }: Clients): Promise<string | undefined> {
  const probes = await Promise.all(servers.map((host) => hosts.probeDatastore(host)));
  return servers[probes.findIndex(({ metrics }) => valueOr(metrics, null)?.isLeader)]?.name;
}

/** Uses the recorded commit as the base if it is an ancestor of the head. */
async function withRecordedBase(
  declared: PlanInput,
  { commit, pending }: LastAppliedRecord,
  { repository, fleets, usesLastAppliedBase, intent }: AssessOptions,
): Promise<PlanInput> {
  const { inventory } = COMMANDS[intent.mode];
  if (inventory === 'applied') {
    const applied = await fleets.at(pending?.latest ?? commit);
    if (applied.fleet !== null) return sameCluster(declared, planInputs(applied.fleet, applied));
    const message = `${applied.unreadable ?? ''} The hosts are compared with this commit instead.`;
    return { ...declared, notes: [...declared.notes, { code: 'base-unreadable', message, hosts: [] }] };
  }
  if (!usesLastAppliedBase || (await repository.isAncestor(commit, intent.head)) !== 'yes') return declared;
  if (inventory !== 'present') return commit === declared.baseCommit ? declared : editSince(commit, declared, fleets);
  // A status observes a cluster even if no apply would.
  if (declared.preview) return declared;
  const edit = await editSince(commit, declared, fleets);
  const [editProblem] = edit.desired.cluster.problems;
  if (editProblem !== undefined) return { ...declared, editProblem };
  return { ...edit, isUncommitted: await hasUncommittedEdit(declared, fleets) };
}

/** Compares the head with an earlier commit. */
async function editSince(commit: string, declared: PlanInput, fleets: Fleets): Promise<PlanInput> {
  const { name } = declared.desired.cluster;
  const applied = await fleets.at(commit);
  // The edit since that commit may include one that was refused, or that no plan has seen.
  const since = applied.fleet === null ? fleets.head : await fleets.headSince(commit);
  const checked = since.clusters.find((each) => each.name === name);
  // All clusters are compared, so that a host that moves between clusters is still detected.
  const clusters = fleets.head.clusters.map((each) => (each.name === name ? (checked ?? each) : each));
  const inputs = planInputs({ ...fleets.head, clusters }, (other) => (other === name ? applied : fleets.base));
  return sameCluster(declared, inputs);
}

function sameCluster(declared: PlanInput, inputs: readonly PlanInput[]): PlanInput {
  return inputs.find(({ desired }) => desired.cluster.name === declared.desired.cluster.name) ?? declared;
}

/** Whether the working tree declares the cluster's hosts differently than its commit does. */
export async function hasUncommittedEdit(declared: PlanInput, fleets: Fleets): Promise<boolean> {
  const committed = await fleets.at(fleets.head.commit);
  const { changes, desired } = sameCluster(declared, planInputs(fleets.head, committed));
  return !desired.cluster.valid || changes.some(({ kind }) => kind !== 'connection');
}

/** Adds the hosts that only the record's pending work, or the commit before a push, still lists. */
async function withEarlierCommits(
  input: PlanInput,
  { commit: applied, pending }: LastAppliedRecord,
  { repository, fleets, usesLastAppliedBase, intent }: AssessOptions,
): Promise<PlanInput> {
  const usesApplied = COMMANDS[intent.mode].inventory === 'applied';
  const { includesFormerHosts, inventory } = COMMANDS[intent.mode];
  if (!includesFormerHosts || (inventory === 'edit' && !usesLastAppliedBase)) return input;
  const target = usesApplied ? (pending?.latest ?? applied) : intent.head;
  const sources: { readonly commit: string; readonly host?: string }[] = [];
  // The newest commit has the current connection settings.
  for (const commit of new Set([
    ...(pending?.commits ?? []).toReversed(),
    usesApplied ? applied : fleets.base.commit,
  ])) {
    if (commit === null || commit === target || commit === input.baseCommit) continue;
    if ((await repository.isAncestor(commit, target)) === 'yes') sources.push({ commit });
  }
  let result = input;
  for (const source of [...sources, ...(pending?.removed ?? [])]) {
    const { fleet, unreadable } = await fleets.at(source.commit);
    if (fleet !== null) result = withFormerHosts(result, fleets.head, { ...source, fleet });
    else {
      const message = `${unreadable ?? ''} If k3s still runs on ${source.host ?? 'a host that only that commit lists'}, stop it by hand.`;
      result = { ...result, notes: [...result.notes, { code: 'base-unreadable', message, hosts: [] }] };
    }
  }
  return result;
}

/** The head must also follow an unfinished commit that has changed a role. */
async function ancestryOf(
  record: LastAppliedRecord | null,
  { repository, intent: { head } }: AssessOptions,
): Promise<Pick<Intent, 'relation' | 'appliedCommit'>> {
  if (record === null) return { relation: 'none' };
  for (const commit of [record.pending?.latest ?? head, record.commit]) {
    const relation = await compare(repository, head, commit);
    if (!isStale({ relation })) continue;
    const applied = { commit, repository: record.repository, place: await repository.placeOf(commit, head) };
    if (commit === record.commit) return { relation, appliedCommit: applied };
    const relationToCompleted = await compare(repository, head, record.commit);
    return { relation, appliedCommit: { ...applied, relationToCompleted } };
  }
  return { relation: head === record.commit ? 'same' : 'forward' };
}

/** The head's position in git history relative to a commit. */
async function compare(repository: Pick<Repository, 'isAncestor'>, head: string, commit: string): Promise<Relation> {
  if (commit === head) return 'same';
  const [behind, forward] = [await repository.isAncestor(head, commit), await repository.isAncestor(commit, head)];
  if (behind === 'yes') return 'behind';
  if (forward === 'yes') return 'forward';
  return behind === 'unknown' || forward === 'unknown' ? 'unknown' : 'diverged';
}
