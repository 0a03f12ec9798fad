import type { Repository } from '../git/repository.js';
import { Facts } from '../plan/facts.js';
import type { Observation, RecordObservation } from '../plan/observation.js';
import { type PlanInput, planInputs } from '../plan/plan-inputs.js';
import { SAFETY_RULES } from '../plan/rules/membership.js';
import type { Intent, Relation } from '../plan/state.js';
import { type Clients, observe, readLastApplied } from './observe.js';
import type { Fleets } from './read-fleets.js';

/** What is known of one cluster once its hosts were looked at: head and base in the light of its record. */
export interface Assessment {
  readonly input: PlanInput;
  readonly intent: Intent;
  readonly observed: Observation;
}

export interface AssessOptions extends Clients {
  readonly repository: Pick<Repository, 'isAncestor'>;
  readonly fleets: Fleets;
  /** The base is the commit that was applied last, and not one that the event names. */
  readonly followsRecord: boolean;
  readonly intent: Intent;
}

/**
 * Looks at one cluster, and compares its head with what was applied last: a run that was skipped or died in between is
 * caught up with. Drift compares the hosts with that commit itself.
 */
export async function assess(declared: PlanInput, options: AssessOptions): Promise<Assessment> {
  const { repository, intent } = options;
  const first = await observe(declared.desired, options);
  const factsOf = ({ desired }: PlanInput, observed: Observation): Facts =>
    new Facts({ desired, observed, intent }, SAFETY_RULES);
  const { members } = factsOf(declared, first);
  const record =
    members.record ??
    (first.hosts.size === 0 && options.followsRecord ? await readLastApplied(declared.desired, options) : null);
  const input = record === null ? declared : await besideRecord(declared, record, options);
  const observed = input === declared ? first : await observe(input.desired, options, [], first.hosts);
  const { apiServers } = factsOf(input, observed).members;
  const isTold =
    record !== null || !apiServers.some(({ name }) => observed.servers.get(name)?.record.kind === 'unknown');
  // Drift compares with the record itself.
  const head = intent.mode === 'drift' && record !== null ? record.commit : intent.head;
  const relation = isTold ? await relationOf(repository, head, record) : 'unknown';
  return { input, observed, intent: { ...intent, relation, runsOn: await options.cluster.ownNode(apiServers) } };
}

/** The cluster with the commit of its record as its base, where the head comes after that. */
async function besideRecord(
  declared: PlanInput,
  { commit }: RecordObservation,
  { repository, fleets, followsRecord, intent }: AssessOptions,
): Promise<PlanInput> {
  const { name } = declared.desired.cluster;
  const of = (inputs: readonly PlanInput[]): PlanInput =>
    inputs.find(({ desired }) => desired.cluster.name === name) ?? declared;
  if (intent.mode === 'drift') {
    const applied = await fleets.at(commit);
    if (applied.fleet !== null) return of(planInputs(applied.fleet, applied));
    const message = `${applied.unreadable ?? ''} The hosts are compared with the newest commit instead.`;
    return { ...declared, notes: [...declared.notes, { code: 'base-unreadable', message, hosts: [] }] };
  }
  if (
    !followsRecord ||
    commit === declared.baseCommit ||
    (await repository.isAncestor(commit, intent.head)) !== 'yes'
  ) {
    return declared;
  }
  const applied = await fleets.at(commit);
  // Whole clusters are compared, so that a host that goes from one to another is still seen to move.
  return of(planInputs(fleets.head, (other) => (other === name ? applied : fleets.base)));
}

/** How the head stands to what was applied last. */
async function relationOf(
  repository: Pick<Repository, 'isAncestor'>,
  head: string,
  record: RecordObservation | null,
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
