import { adviceIn, type Note, type NoteCode, type Refusal } from '../../operations/refusal.js';
import { APPLY, inline } from '../../operations/remedy.js';
import type { Step } from '../../operations/step.js';
import { isDeferred } from '../../state/absence.js';
import type { Facts } from '../../state/facts.js';
import { takenOutHosts } from '../../state/taken-out.js';
import { isObserved, membershipOf } from '../../state/voters.js';
import { listOf, namesOf } from '../../text/lists.js';
import { lostVoters } from '../cluster/lost-voters.js';
import { versionDifferences } from '../cluster/versions.js';
import { finding, reportOf } from '../finding.js';
import { asSymptom, causeOnly, dependsOnCommit, type Situation } from '../situation.js';
import { describeTakenOut } from '../taken-out.js';

// Nobody watches a drift check, so its first line has to say how bad things are. The plan's steps, refusals and notes
// have the causes and fixes. This view picks the worst of them.

/** In ascending order. docs/github.md defines them. */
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
  readonly situation?: Situation;
}

/** The findings with the situation as a note, and with what it explains reduced to symptoms. */
export function withSituation(
  { refusals, notes }: Findings,
  situation: Situation,
): Pick<Findings, 'refusals' | 'notes'> {
  // The same blocker has refused the drift check itself.
  if (refusals.some((refusal) => refusal.situation !== undefined)) return { refusals, notes };
  const isStaleCommit = situation.kind === 'stale-commit';
  const reduce = <T extends Refusal | Note>(notice: T): T => {
    const isOnInvolved = notice.hosts.some((name) => situation.hosts.includes(name));
    if (!isStaleCommit)
      return isOnInvolved || ROLLOUT_NOTES.includes(notice.code) ? asSymptom(notice, situation) : notice;
    if (notice.code === 'base-unreadable') return asSymptom(notice, situation);
    // The hosts were compared with the applied commit, so the fault is real. Only its fix has to wait.
    const advice = adviceIn(notice);
    return dependsOnCommit(advice) ? { ...notice, ...inline(causeOnly(advice, situation)) } : notice;
  };
  const unapplied = notes.find(isUnapplied);
  const code = isStaleCommit ? 'rollback' : (unapplied?.code ?? 'pending-change');
  const note = {
    code,
    hosts: unapplied?.hosts ?? situation.hosts,
    ...inline(situation.advice),
    isSituation: true,
  } as const;
  return {
    refusals: refusals.map(reduce),
    notes: [note, ...notes.filter((each) => each !== unapplied).map(reduce)],
  };
}

/** The apply of a change ends with its rollout. */
const ROLLOUT_NOTES: readonly string[] = ['restart-pending', 'guards-not-in-force'];

export function rateDrift(facts: Facts, findings: Findings): DriftRating {
  const { steps, refusals, notes, situation } = findings;
  const { desired, intent } = facts.state;
  const rating = (severity: Severity, headline: string | null = null): DriftRating => ({
    severity,
    headline,
    servers: [],
  });
  const differs = steps.length + refusals.length > 0;
  if (!desired.cluster.valid) return rating('unknown');
  if (desired.cluster.isEnabled !== true) return rating(differs ? 'error' : 'none');
  const lost = lostVoters(facts);
  // A stale commit or a slow API hides any drift, but not a server that is down.
  if (refusals.some((refusal) => refusal.situation !== undefined) && !lost?.down) return rating('unknown');
  if (facts.members.identity === null && differs) return rateWithoutApi(facts, findings);
  if (lost !== null && differs) {
    const severity = !lost.hasQuorum ? 'outage' : lost.down > 0 ? 'degraded' : 'error';
    return { severity, headline: lost.text, servers: lost.names };
  }
  if (notes.some(isUnapplied)) return rating('error', situation ? null : 'A committed change has not been applied.');
  if (differs) return rating('error');
  if (situation?.kind === 'interrupted') return rating('pending');
  const pending = notes.filter(({ code }) => !(code === 'guards-not-in-force' && intent.skipGuards));
  const headlines = [...Map.groupBy(pending, ({ code }) => PENDING[code])].flatMap(([text, group]) =>
    text === undefined ? [] : `${text} on ${[...new Set(group.flatMap(({ hosts }) => hosts))].join(', ')}.`,
  );
  headlines.unshift(...takenOutHosts(facts).map((host) => `${describeTakenOut(facts, host)}.`));
  if (headlines.length > 0) return rating('pending', headlines.join(' '));
  return rating(facts.hosts.some((host) => isDeferred(facts, host)) ? 'warning' : 'none');
}

/** Work that the operator may have postponed on purpose. */
const PENDING: Readonly<Partial<Record<NoteCode, string>>> = {
  'version-differs': 'k3s is not at the declared version',
  'restart-pending': 'A rollout is pending',
  'guards-not-in-force': 'A rollout is pending',
  'maintenance-pending': 'A restart or upgrade is unfinished',
  'certificate-expiring': "k3s's certificates expire soon",
};

function rateWithoutApi(facts: Facts, { steps, refusals }: Findings): DriftRating {
  const { expected, datastore } = membershipOf(facts);
  const servers = namesOf(expected.filter((host) => !host.isSteady));
  const has = (wanted: Refusal['code']): boolean => refusals.some(({ code }) => code === wanted);
  if (has('no-majority') || has('certificate-expired') || steps.some((step) => 'restoresApi' in step)) {
    const cause = datastore === 'sqlite' || has('certificate-expired') ? '' : ': no server responds with etcd quorum';
    return { severity: 'outage', headline: `The Kubernetes API is down${cause}.`, servers };
  }
  // The fault may be in the runner's own network or key.
  const unseen = expected.filter((host) => !isObserved(host));
  if (unseen.length === 0)
    return { severity: has('kubectl-failed') ? 'unknown' : 'error', headline: null, servers: [] };
  const headline = `fleet-role could not check for drift: it cannot inspect ${listOf(unseen)}.`;
  return { severity: 'unknown', headline, servers: [] };
}

export function isUnapplied({ code }: Note): boolean {
  return code === 'not-applied';
}

/** `latest` is the cluster under `commit`, which changes the `changed` hosts since the last applied commit. */
export function driftNotes(latest: Facts, commit: string, changed: readonly string[]): readonly Note[] {
  const { valid, problems } = latest.state.desired.cluster;
  const subject = `The inventory at ${commit.slice(0, 12)}`;
  if (!valid) {
    const found = finding(`${subject} cannot be applied.`, problems[0]?.message ?? '');
    return [reportOf('not-applied', { ...found, hosts: [] })];
  }
  const found = finding(
    `${subject} changes ${changed.toSorted().join(', ')}.`,
    'Your playbook must wait for its apply. Unless that is about to start, run:',
    APPLY,
  );
  return [
    ...(changed.length === 0 ? [] : [reportOf('not-applied' as const, { ...found, hosts: changed })]),
    ...versionDifferences(latest).map((each) => reportOf('version-differs' as const, each)),
  ];
}
