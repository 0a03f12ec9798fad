import { inlineCommands } from '#core/operations/advice.js';
import { propertiesOf } from '#core/operations/code-properties.js';
import { type Note, noticeAsAdvice, type Refusal } from '#core/operations/refusal.js';
import { APPLY } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import { listTakenOutHosts } from '#core/state/drain.js';
import { estimateMembership, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import { isDeferred } from '#core/state/lost-hosts/absence.js';
import { formatList, listOf, namesOf } from '#core/text/lists.js';
import { firstSentence } from '#core/text/sentences.js';
import { listHostsWithoutLogin } from '../cluster/no-login.js';
import { describeTakenOut } from '../drain.js';
import { finding, findingToNotice } from '../finding.js';
import { type FailedVoterSummary, summarizeFailedVoters } from '../lost-hosts/failed-voters.js';
import { listsNoServer } from '../outage/former-servers.js';
import { asSymptom, causeOnly, dependsOnCommit, type Situation } from '../situation.js';

// Rates the result of a drift check. Such a check runs unattended, so its first line has to state the severity. The
// plan's steps, refusals and notes have the causes and fixes, and this view picks the worst of them.
//
// For example, one of three servers is down and a rollout is pending. The severity is `degraded`, and the headline
// names only the server.

/** In ascending order. docs/reference/status.md#drift defines them. */
const SEVERITIES = ['none', 'warning', 'pending', 'unknown', 'error', 'degraded', 'outage'] as const;

export type Severity = (typeof SEVERITIES)[number];

export function isWorse(one: Severity, other: Severity): boolean {
  return SEVERITIES.indexOf(one) > SEVERITIES.indexOf(other);
}

export interface DriftRating {
  readonly severity: Severity;
  /** Null if the plan's own summary names the problem. */
  readonly headline: string | null;
  /** The servers that are not known to work. */
  readonly servers: readonly string[];
}

interface Findings {
  readonly steps: readonly Step[];
  readonly refusals: readonly Refusal[];
  readonly notes: readonly Note[];
  /** Set if one circumstance, such as an interrupted apply, explains several of the findings. */
  readonly situation?: Situation;
}

/** The findings with the situation as a note, and with what it explains reduced to symptoms. */
export function withSituation(
  { refusals, notes }: Findings,
  situation: Situation,
): Pick<Findings, 'refusals' | 'notes'> {
  // A stale commit or a slow API has refused the drift check itself, so a refusal states the situation already.
  if (refusals.some((refusal) => refusal.situation !== undefined)) return { refusals, notes };
  // The situation replaces the note about an unapplied commit, and takes over its code and its hosts.
  const unapplied = notes.find(isUnapplied);
  const situationNote: Note = {
    code: situation.kind === 'stale-commit' ? 'rollback' : (unapplied?.code ?? 'pending-change'),
    hosts: unapplied?.hosts ?? situation.hosts,
    ...inlineCommands(situation.advice),
    isSituation: true,
  };
  const otherNotes = notes.filter((note) => note !== unapplied);
  return {
    refusals: refusals.map((refusal) => deferToSituation(refusal, situation)),
    notes: [situationNote, ...otherNotes.map((note) => deferToSituation(note, situation))],
  };
}

/** Removes the fix from a refusal or a note, if the situation's fix has to come first. */
function deferToSituation<T extends Refusal | Note>(notice: T, situation: Situation): T {
  if (situation.kind !== 'stale-commit') {
    // An apply ends with its rollout, so an apply that has not finished explains that too.
    const isExplained =
      notice.hosts.some((name) => situation.hosts.includes(name)) || propertiesOf(notice).fixedBy === 'rollout';
    return isExplained ? asSymptom(notice, situation) : notice;
  }
  if (notice.code === 'base-unreadable') return asSymptom(notice, situation);
  // The hosts were compared with the applied commit, so the fault is real. Only its fix has to wait.
  const advice = noticeAsAdvice(notice);
  return dependsOnCommit(advice) ? { ...notice, ...inlineCommands(causeOnly(advice, situation)) } : notice;
}

/** First rules out the cases in which nothing can be compared, and then goes from the worst severity to the mildest. */
export function rateDrift(facts: Facts, findings: Findings): DriftRating {
  const { steps, refusals, notes, situation } = findings;
  const { cluster } = facts.state.desired;
  const differs = steps.length + refusals.length > 0;
  if (!cluster.valid) return rating('unknown');
  if (cluster.isEnabled !== true) return rating(differs ? 'error' : 'none');
  const failedVoters = summarizeFailedVoters(facts);
  // A stale commit or a slow API hides any drift, but not a server that is down.
  const isCheckRefused = refusals.some((refusal) => refusal.situation !== undefined);
  if (isCheckRefused && !failedVoters?.down) return rating('unknown');

  if (differs && !facts.members.isApiUp) return rateWithoutApi(facts, findings);
  if (differs && failedVoters !== null) return rateFailedVoters(failedVoters);
  if (notes.some(isUnapplied)) return rating('error', situation ? null : 'A committed change has not been applied.');
  if (differs) return rating('error');
  const fault = notes.find(failsDriftCheck);
  if (fault !== undefined) return rating('error', firstSentence(fault.message));
  if (situation?.kind === 'interrupted') return rating('pending');
  // A clone may merely be out of date, but a workflow has the newest commit of its branch.
  const { appliedCommit } = facts.state.intent;
  if (situation?.kind === 'stale-commit' && appliedCommit?.place.kind === 'no-checkout')
    return rating('pending', `This branch lacks the last applied commit, ${appliedCommit.commit.slice(0, 12)}.`);
  const pendingWork = describePendingWork(facts, notes);
  if (pendingWork.length > 0) return rating('pending', pendingWork.join(' '));
  return rating(facts.hosts.some((host) => isDeferred(facts, host)) ? 'warning' : 'none');
}

function rating(severity: Severity, headline: string | null = null, servers: readonly string[] = []): DriftRating {
  return { severity, headline, servers };
}

function rateFailedVoters({ hasQuorum, down, text, names }: FailedVoterSummary): DriftRating {
  if (!hasQuorum) return rating('outage', text, names);
  return rating(down > 0 ? 'degraded' : 'error', text, names);
}

/** One sentence for each node that is taken out, and one for each other kind of pending work. */
function describePendingWork(facts: Facts, notes: readonly Note[]): readonly string[] {
  const sentences = listTakenOutHosts(facts).map((host) => `${describeTakenOut(facts, host)}.`);
  for (const [work, group] of Map.groupBy(notes, describeWork)) {
    if (work === undefined) continue;
    // An upgrade can be unfinished although every node has had its turn.
    const names = [...new Set(group.flatMap(({ hosts }) => hosts))];
    sentences.push(names.length === 0 ? `${work}.` : `${work} on ${formatList(names)}.`);
  }
  return sentences;
}

function describeWork(note: Note): string | undefined {
  const { nightly } = propertiesOf(note);
  return typeof nightly === 'object' ? nightly?.pending : undefined;
}

function rateWithoutApi(facts: Facts, { steps, refusals }: Findings): DriftRating {
  const { expected, datastore } = estimateMembership(facts);
  const servers = namesOf(expected.filter((host) => !host.isSteady));
  const has = (wanted: Refusal['code']): boolean => refusals.some(({ code }) => code === wanted);
  if (has('unfinished-migration')) return rating('outage', 'The migration to etcd did not finish.', servers);
  if (has('no-majority') || has('certificate-expired') || steps.some((step) => 'restoresApi' in step)) {
    const cause = datastore === 'sqlite' || has('certificate-expired') ? '' : ': no server responds with etcd quorum';
    return rating('outage', `The Kubernetes API is down${cause}.`, servers);
  }
  if (listsNoServer(facts))
    return rating('unknown', 'fleet-role could not check for drift: no host in the inventory runs a server.');
  const withoutLogin = namesOf(listHostsWithoutLogin(facts));
  if (withoutLogin.length > 0)
    return rating('unknown', `fleet-role could not check for drift: it cannot log in to ${formatList(withoutLogin)}.`);
  const unobserved = expected.filter((host) => !isObserved(host));
  if (unobserved.length === 0) return rating(has('kubectl-failed') ? 'unknown' : 'error');
  return rating('unknown', `fleet-role could not check for drift: it cannot inspect ${listOf(unobserved)}.`);
}

export function isUnapplied({ code }: Note): boolean {
  return code === 'not-applied';
}

/** Such a note fails a drift check although no step is due. */
export function failsDriftCheck(note: Note): boolean {
  return isUnapplied(note) || note.isError === true;
}

/**
 * The notes on a commit that may not have been applied yet. `latest` is the cluster as `commit` declares it, and
 * `changed` has the hosts that differ from the last applied commit.
 */
export function buildDriftNotes(latest: Facts, commit: string, changed: readonly string[]): readonly Note[] {
  const { valid, problems } = latest.state.desired.cluster;
  const inventory = `The inventory at ${commit.slice(0, 12)}`;
  if (!valid) {
    const invalid = finding(`${inventory} cannot be applied.`, problems[0]?.message ?? '');
    return [findingToNotice('not-applied', { ...invalid, hosts: [] })];
  }
  if (changed.length === 0) return [];
  const unapplied = finding(
    `${inventory} changes ${changed.toSorted().join(', ')}.`,
    'Apply the change before you run your playbook. If no apply is about to start, run:',
    APPLY,
  );
  return [findingToNotice('not-applied', { ...unapplied, hosts: changed })];
}
