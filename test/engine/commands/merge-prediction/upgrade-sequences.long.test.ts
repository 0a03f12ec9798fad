import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findContradiction } from '../../../core/report/contradictions.js';
import type { Job, JobOptions } from '../../../docs/on-github.js';
import { plainTextOf } from '../../../helpers/check-text.js';
import { propertyRuns } from '../../../helpers/property-runs.js';
import { powerOff, reconnect, stopEngine } from '../../../model/events.js';
import { hasKubelet } from '../../../model/fleet.js';
import {
  failing,
  isGreen,
  listAnnounced,
  NO_IMAGE,
  NO_ROLLBACK,
  OLD,
  textOf,
  type UpgradingOwner,
  upgradingOwner,
} from '../upgrading-owner.js';

// Random sequences of version bumps that stall or crash, among nightly checks, manual runs and other edits. A merge
// restarts only the nodes that its check has named, and the merge of a green check is not refused. An apply restarts
// only the nodes that the nightly check or the status before it has named. No check contradicts itself.
//
// FLEET_ROLE_RUNS=N plays the seeds 1 to N, and `-t 'seed 7$'` selects one of them.

const MANUAL_RUNS = [
  { mode: 'status' },
  { mode: 'dry-run' },
  { mode: 'apply' },
  { mode: 'upgrade' },
  { mode: 'upgrade' },
  { mode: 'upgrade', abandon: true },
  { mode: 'upgrade', host: 'mini2' },
  { mode: 'upgrade', 'ignore-preflight': 'upgrade-path' },
  { mode: 'restart' },
  { mode: 'drain', host: 'mini3' },
  { mode: 'drain', host: 'mini5' },
  { mode: 'uncordon', host: 'mini3' },
];

/** Mostly a laptop sleeps. The last one needs Docker. */
const OUTAGES = [
  [powerOff, 'mini5'],
  [powerOff, 'mini5'],
  [powerOff, 'mini5'],
  [powerOff, 'mini3'],
  [stopEngine, 'mini4'],
] as const;

const MOVES = ['mini3 mini4', 'mini4 mini3', 'mini2 mini5'];

const turns = fc.record({
  action: fc.constantFrom(
    'merge',
    'merge',
    'merge',
    'merge',
    'merge',
    'push',
    'no job',
    'nightly',
    'manual',
    'manual',
    'outage',
  ),
  edit: fc.constantFrom(
    'patch',
    'patch',
    'minor',
    'minor',
    'revert',
    'revert',
    'unrelated',
    'workflow',
    'pin',
    'add',
    'switch',
    'move',
  ),
  fault: fc.constantFrom(
    'none',
    'none',
    'none',
    'none',
    'no image',
    'drain',
    'workloads',
    'crash',
    'agents crash',
    'no rollback',
    'cancelled',
  ),
  pick: fc.nat(59),
});

class UpgradeSequence {
  readonly #owner: UpgradingOwner;
  readonly #history: string[] = [];
  /** The releases that `main` has declared and not reverted, oldest first. */
  readonly #declared = [OLD];
  #patch = 10;
  #isEnabled = true;
  #away: string | undefined;
  /** A host has changed after the last state record. */
  #isStale = false;

  constructor(owner: UpgradingOwner) {
    this.#owner = owner;
  }

  async play(turn): Promise<void> {
    const { on, operator } = this.#owner;
    this.#history.push(JSON.stringify(turn));
    if (turn.action === 'outage') {
      const [event, host] = OUTAGES[turn.pick % (operator.isOnMacs ? OUTAGES.length : OUTAGES.length - 1)];
      if (this.#away === undefined) operator.happen(event, host);
      else operator.happen(reconnect, this.#away);
      this.#away = this.#away === undefined ? host : undefined;
      this.#isStale = true;
    } else if (turn.action === 'nightly') {
      await this.#observe(turn, () => on.nightly());
    } else if (turn.action === 'manual') {
      const form = MANUAL_RUNS[turn.pick % MANUAL_RUNS.length];
      this.#history.push(`  ${JSON.stringify(form)}`);
      if (form.mode === 'status') await this.#observe(turn, () => on.manual(form));
      else await this.#run(turn, (options) => on.manual(form, options));
    } else if (turn.action === 'push') {
      await this.#edit(turn);
      await this.#run(turn, (options) => this.#owner.push(() => {}, options));
    } else {
      await this.#merge(turn);
    }
  }

  /** Every other time, the owner answers the report with an apply. */
  async #observe(turn, start: () => Promise<Job>): Promise<void> {
    const { on, session } = this.#owner;
    const advice = await this.#run(turn, start);
    if (turn.pick % 2 === 1) return;
    const working = Object.keys(session.state.machines).filter((name) => hasKubelet(session.state, name));
    const apply = await this.#run({ ...turn, fault: 'none' }, (options) => on.manual({ mode: 'apply' }, options));
    const unnamed = apply.restarted.filter((name) => working.includes(name) && !listAnnounced(advice).includes(name));
    expect(unnamed, `${this.#history.join('\n')}\n\n${textOf(advice)}\n${textOf(apply)}`).toEqual([]);
  }

  async #edit({ edit, pick }): Promise<void> {
    const owner = this.#owner;
    const current = this.#declared.at(-1);
    const minor = Number(current.split('.')[1]);
    // Every edit changes a file, also where it has nothing else to do.
    owner.session.shell(`echo text >note-${this.#history.length}.md`);
    if (edit === 'patch' || edit === 'minor')
      this.#declared.push(`v1.${Math.min(minor + Number(edit === 'minor'), 37)}.${++this.#patch}+k3s1`);
    if (edit === 'revert' && this.#declared.length > 1) this.#declared.pop();
    owner.declare(this.#declared.at(-1))();
    if (edit === 'unrelated' || edit === 'revert') owner.unrelated();
    if (edit === 'workflow') owner.updateWorkflow();
    if (edit === 'pin' && pick % 3 === 0) owner.session.shell('rm -rf host_vars');
    else if (edit === 'pin') owner.pin(this.#declared.at(-2) ?? OLD, 'mini4', 'mini5')();
    if (edit === 'add' && owner.session.state.machines.mini6 === undefined) owner.addAgent(current)();
    if (edit === 'switch') {
      this.#isEnabled = !this.#isEnabled;
      owner.enable(this.#isEnabled)();
    }
    if (edit === 'move') await owner.session.run(`move ${MOVES[pick % MOVES.length]}`, { exitCode: 'any' });
  }

  async #merge(turn): Promise<void> {
    const { on } = this.#owner;
    const branch = `turn-${this.#history.length}`;
    const plan = await on.propose(branch, () => this.#edit(turn));
    this.#history.push(`  check of ${this.#declared.at(-1)}: ${plan.check.conclusion} ${plan.check.title}`);
    this.#checkWording(plan);
    if (turn.action === 'no job') return void on.mergeWithoutJob(branch, 'squash');
    const wasStale = this.#isStale;
    const apply = await this.#run(turn, (options) => on.merge(branch, 'squash', options));
    const story = `${this.#history.join('\n')}\n\n${textOf(plan)}\n${textOf(apply)}`;
    const announced = listAnnounced(plan);
    // A refused plan has no steps to show.
    if (!/Refused|so this merge would be refused/.test(textOf(plan)) || !wasStale) {
      expect(
        apply.restarted.filter((name) => !announced.includes(name)),
        story,
      ).toEqual([]);
    }
    if (/Nothing to do|Nothing restarts/i.test(textOf(plan))) expect(apply.restarted, story).toEqual([]);
    if (wasStale) return;
    // These checks are green because their edit may be needed, and they say that the merge is not enough.
    const mayBeRepair = /the repair may need its edit|this merge would be refused|^Already on the base/.test(
      textOf(plan),
    );
    // A preflight check refuses a missing image, which no record can foresee.
    if (isGreen(plan) && !mayBeRepair && turn.fault !== 'no image') expect(apply.result, story).not.toBe('refused');
    // Calling every merge refused would satisfy the rule too.
    if (!isGreen(plan) || mayBeRepair) expect(isGreen(apply), story).toBe(false);
  }

  async #run(turn, start: (options: JobOptions) => Promise<Job>) {
    const job = await this.#owner.watch(start, this.#inject(turn));
    this.#history.push(`  run: ${job.result} [${job.restarted}] ${job.check?.title}`);
    if (job.check !== undefined) this.#checkWording(job);
    if (job.check?.history.at(-1).output.text?.includes('"cluster"')) this.#isStale = false;
    else if (turn.fault === 'cancelled' || job.restarted.length > 0) this.#isStale = true;
    return job;
  }

  #checkWording({ check }: Job): void {
    const story = `${this.#history.join('\n')}\n\n${plainTextOf(check)}`;
    const withoutTables = plainTextOf(check).replace(/^\|.*/gm, '');
    expect(findContradiction(withoutTables), story).toBeNull();
    const [, firstLine] = plainTextOf(check).replaceAll('**', '').split('\n');
    expect(firstLine, story).not.toContain(check.title);
  }

  #inject({ fault, pick }): JobOptions {
    const host = `mini${(pick % 4) + 1}`;
    const owner = this.#owner;
    // A release does not begin to crash once a node runs it.
    const isNew = !owner.running().includes(this.#declared.at(-1));
    if (/crash|rollback/.test(fault) && isNew) owner.breakRelease(this.#declared.at(-1), fault === 'agents crash');
    if (fault === 'no image') return NO_IMAGE;
    if (fault === 'no rollback') return NO_ROLLBACK;
    if (fault === 'drain') return failing('drain', host);
    if (fault === 'workloads') return failing('await-workloads', host);
    if (fault !== 'cancelled') return {};
    return { inject: (_step, index) => void (index === pick % 20 && process.listeners('SIGINT').at(-1)('SIGINT')) };
  }
}

const seeds = Array.from({ length: propertyRuns(4) }, (_, index) => index + 1);

test.each(seeds)(
  'a merge restarts only what its check names, and is as green: seed %i',
  { timeout: 600_000 },
  async (seed) => {
    const owner = await upgradingOwner({ macs: seed % 3 !== 0 });
    const sequence = new UpgradeSequence(owner);
    await owner.on.nightly();
    const sample = await fc.sample(turns, { seed, numRuns: 10, plugins: [fc.unbiased()] });
    for (const turn of sample) await sequence.play(turn);
    await sequence.play({ ...sample[0], action: 'merge', edit: 'unrelated', fault: 'none' });
  },
);
