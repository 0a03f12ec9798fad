import type { Repository } from '../git/repository.js';
import { Facts } from '../plan/facts.js';
import type { LastAppliedRecord, Observation } from '../plan/observation.js';
import { type PlanInput, planInputs } from '../plan/plan-inputs.js';
import { SAFETY_RULES } from '../plan/rules/membership.js';
import type { Intent, Relation } from '../plan/state.js';
import { type Clients, observe, readLastApplied } from './observe.js';
import type { Fleets } from './read-fleets.js';

/** An observed cluster, with the base commit adjusted to its last-applied record. */
export interface Assessment {
  readonly input: PlanInput;
  readonly intent: Intent;
  readonly observed: Observation;
}

export interface AssessOptions extends Clients {
  readonly repository: Pick<Repository, 'isAncestor'>;
  readonly fleets: Fleets;
  /** Use the last applied commit as the base, instead of the commit from the event. */
  readonly usesLastAppliedBase: boolean;
  readonly intent: Intent;
}

/**
 * Observes a cluster and compares the head with the last applied commit, which picks up the changes of skipped or
 * interrupted runs. Drift mode compares the hosts with the last applied commit instead.
 */
export async function assess(declared: PlanInput, options: AssessOptions): Promise<Assessment> {
  const { repository, intent } = options;
  const first = await observe(declared.desired, options);
  const factsOf = ({ desired }: PlanInput, observed: Observation): Facts =>
    new Facts({ desired, observed, intent }, SAFETY_RULES);
  const { members } = factsOf(declared, first);
  const record =
    members.record ??
    (first.hosts.size === 0 && options.usesLastAppliedBase ? await readLastApplied(declared.desired, options) : null);
  const input = record === null ? declared : await withRecordedBase(declared, record, options);
  const observed = input === declared ? first : await observe(input.desired, options, [], first.hosts);
  const { apiServers } = factsOf(input, observed).members;
  const isRecordKnown =
    record !== null || !apiServers.some(({ name }) => observed.servers.get(name)?.record.kind === 'unknown');
  const head = intent.mode === 'drift' && record !== null ? record.commit : intent.head;
  const relation = isRecordKnown ? await compareWithLastApplied(repository, head, record) : 'unknown';
  return { input, observed, intent: { ...intent, relation, runsOn: await options.cluster.ownNodes(apiServers) } };
}

/** Uses the recorded commit as the base if it is an ancestor of the head. */
async function withRecordedBase(
  declared: PlanInput,
  { commit }: LastAppliedRecord,
  { repository, fleets, usesLastAppliedBase, intent }: AssessOptions,
): Promise<PlanInput> {
  const { name } = declared.desired.cluster;
  const selectCluster = (inputs: readonly PlanInput[]): PlanInput =>
    inputs.find(({ desired }) => desired.cluster.name === name) ?? declared;
  if (intent.mode === 'drift') {
    const applied = await fleets.at(commit);
    if (applied.fleet !== null) return selectCluster(planInputs(applied.fleet, applied));
    const message = `${applied.unreadable ?? ''} The hosts are compared with the newest commit instead.`;
    return { ...declared, notes: [...declared.notes, { code: 'base-unreadable', message, hosts: [] }] };
  }
  if (
    !usesLastAppliedBase ||
    commit === declared.baseCommit ||
    (await repository.isAncestor(commit, intent.head)) !== 'yes'
  ) {
    return declared;
  }
  const applied = await fleets.at(commit);
  // All clusters are compared, so that a host that moves between clusters is still detected.
  return selectCluster(planInputs(fleets.head, (other) => (other === name ? applied : fleets.base)));
}

/** The head's position in git history relative to the last applied commit. */
async function compareWithLastApplied(
  repository: Pick<Repository, 'isAncestor'>,
  head: string,
  record: LastAppliedRecord | null,
): Promise<Relation> {
  if (record === null) return 'none';
  if (record.commit === head) return 'same';
  const [behind, forward] = [
    await repository.isAncestor(head, record.commit),
    await repository.isAncestor(record.commit, head),
  ];
  if (behind === 'yes') return 'behind';
  if (forward === 'yes') return 'forward';
  return behind === 'unknown' || forward === 'unknown' ? 'unknown' : 'diverged';
}
