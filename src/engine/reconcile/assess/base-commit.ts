// A request names a base commit, such as the commit before a push. But applies can be skipped or interrupted, so only
// the cluster's last-applied record says what the hosts really have. These functions adjust the planner's input to it.
//
// For example, the cluster has applied commit A, the apply of B failed, and C is pushed. The edit is then A to C, and
// not B to C. A host that only B lists is added too, because the apply of B may have started k3s on it.

import type { Repository } from '#adapters/git/repository.js';
import { ENABLED } from '#core/fleet/variables.js';
import { UserError } from '#core/messages/errors.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import { withFormerHosts } from '#core/plan/inputs/former-hosts.js';
import { type PlanInput, planInputs } from '#core/plan/inputs/plan-inputs.js';
import type { Intent } from '#core/state/cluster-state.js';
import type { LastAppliedRecord } from '#core/state/observed/last-applied-record.js';
import type { Fleets } from '#engine/revisions/read-fleets.js';

export interface HistoryOptions {
  readonly repository: Pick<Repository, 'isAncestor' | 'placeOf' | 'firstParents' | 'parents'>;
  readonly fleets: Fleets;
  /** Use the last applied commit as the base, instead of the commit from the event. */
  readonly usesLastAppliedBase: boolean;
  readonly intent: Intent;
}

/** A commit whose hosts may still run k3s. */
interface EarlierCommit {
  readonly commit: string;
  /** Set if only this host matters: it was unreachable when an apply removed it. */
  readonly host?: string;
}

/** Returns the input with the base commit and the former hosts that the record calls for. */
export async function applyRecordedHistory(
  declared: PlanInput,
  record: LastAppliedRecord,
  options: HistoryOptions,
): Promise<PlanInput> {
  const rebased = await withRecordedBase(declared, record, options);
  return withHostsOfEarlierCommits(rebased, record, options);
}

/** Uses the recorded commit as the base if it is an ancestor of the head. */
async function withRecordedBase(
  declared: PlanInput,
  { commit, pending }: LastAppliedRecord,
  { repository, fleets, usesLastAppliedBase, intent }: HistoryOptions,
): Promise<PlanInput> {
  const { inventory } = COMMANDS[intent.mode];
  if (inventory === 'applied') return inputForDrift(declared, pending?.latest ?? commit, fleets);
  if (!usesLastAppliedBase || (await repository.isAncestor(commit, intent.head)) !== 'yes') return declared;
  if (inventory === 'present') return inputForStatus(declared, commit, fleets);
  if (commit === declared.baseCommit) return declared;
  // Without a base that enables fleet-role, the apply would have nothing to do, and would leave the guards on the hosts.
  const { removedName } = await fleets.at(commit);
  if (removedName !== undefined && !declared.desired.cluster.isEnabled)
    throw new UserError(
      `fleet-role cannot be turned off yet, because the last applied commit has ${removedName}. First apply a commit with ${ENABLED}: true.`,
    );
  return readEditSince(commit, declared, fleets);
}

/** A drift check takes the applied commit as both its base and its desired state. */
async function inputForDrift(declared: PlanInput, commit: string, fleets: Fleets): Promise<PlanInput> {
  const applied = await fleets.at(commit);
  if (applied.fleet !== null) return selectSameCluster(declared, planInputs(applied.fleet, applied));
  return withUnreadableNote(declared, `${applied.unreadable ?? ''} The hosts are compared with this commit instead.`);
}

/** A status observes a cluster even if no apply would, because fleet-role is disabled or the edit is invalid. */
async function inputForStatus(declared: PlanInput, commit: string, fleets: Fleets): Promise<PlanInput> {
  const edit = await readEditSince(commit, declared, fleets);
  const [editProblem] = edit.desired.cluster.problems;
  if (editProblem !== undefined) return { ...declared, editProblem };
  if (declared.preview) return declared;
  return { ...edit, isUncommitted: await hasUncommittedEdit(declared, fleets) };
}

/** Compares the head with an earlier commit. */
export async function readEditSince(
  commit: string,
  declared: PlanInput,
  fleets: Fleets,
  options: { readonly preview?: boolean } = {},
): Promise<PlanInput> {
  const { name } = declared.desired.cluster;
  const applied = await fleets.at(commit);
  // The edit since that commit may include one that was refused, or that no plan has seen, so it is validated again.
  const validatedHead = applied.fleet === null ? fleets.head : await fleets.headSince(commit);
  const validated = validatedHead.clusters.find((cluster) => cluster.name === name);
  // All clusters are compared, so that a host that moves between clusters is still detected.
  const clusters = fleets.head.clusters.map((cluster) => (cluster.name === name ? (validated ?? cluster) : cluster));
  const inputs = planInputs(
    { ...fleets.head, clusters },
    (cluster) => (cluster === name ? applied : fleets.base),
    options,
  );
  return selectSameCluster(declared, inputs);
}

/** Whether the working tree declares the cluster's hosts differently than its commit does. */
export async function hasUncommittedEdit(declared: PlanInput, fleets: Fleets): Promise<boolean> {
  const committed = await fleets.at(fleets.head.commit);
  const { changes, desired } = selectSameCluster(declared, planInputs(fleets.head, committed));
  return !desired.cluster.valid || changes.some(({ kind }) => kind !== 'connection');
}

/** Adds the hosts that only the record's pending work, or the commit before a push, still lists. */
async function withHostsOfEarlierCommits(
  input: PlanInput,
  record: LastAppliedRecord,
  options: HistoryOptions,
): Promise<PlanInput> {
  const { fleets, usesLastAppliedBase, intent } = options;
  const { includesFormerHosts, inventory } = COMMANDS[intent.mode];
  if (!includesFormerHosts || (inventory === 'edit' && !usesLastAppliedBase)) return input;

  let result = input;
  for (const earlier of await listEarlierCommits(input, record, options)) {
    const { fleet, unreadable } = await fleets.at(earlier.commit);
    if (fleet === null) {
      const hosts = earlier.host ?? 'a host that only that commit lists';
      result = withUnreadableNote(result, `${unreadable ?? ''} If k3s still runs on ${hosts}, stop it by hand.`);
    } else {
      result = withFormerHosts(result, fleets.head, { ...earlier, fleet });
    }
  }
  return result;
}

async function listEarlierCommits(
  input: PlanInput,
  { commit: applied, pending }: LastAppliedRecord,
  { repository, fleets, intent }: HistoryOptions,
): Promise<readonly EarlierCommit[]> {
  const isDriftCheck = COMMANDS[intent.mode].inventory === 'applied';
  const desiredCommit = isDriftCheck ? (pending?.latest ?? applied) : intent.head;
  const previousCommit = isDriftCheck ? applied : fleets.base.commit;
  // The newest commit comes first, because it has the current connection settings.
  const unfinishedCommits = (pending?.commits ?? []).toReversed();

  const ancestors: EarlierCommit[] = [];
  for (const commit of new Set([...unfinishedCommits, previousCommit])) {
    if (commit === null || commit === desiredCommit || commit === input.baseCommit) continue;
    if ((await repository.isAncestor(commit, desiredCommit)) === 'yes') ancestors.push({ commit });
  }
  return [...ancestors, ...(pending?.removed ?? [])];
}

function selectSameCluster(declared: PlanInput, inputs: readonly PlanInput[]): PlanInput {
  return inputs.find(({ desired }) => desired.cluster.name === declared.desired.cluster.name) ?? declared;
}

function withUnreadableNote(input: PlanInput, message: string): PlanInput {
  return { ...input, notes: [...input.notes, { code: 'base-unreadable', message, hosts: [] }] };
}
