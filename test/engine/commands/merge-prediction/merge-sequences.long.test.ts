import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Job, type JobOptions, OnGitHub } from '../../../docs/on-github.js';
import { adopted, INVENTORY, MACS } from '../../../docs/samples/samples.js';
import { markdownOf } from '../../../helpers/check-text.js';
import { pushEvent } from '../../../helpers/events.js';
import { MERGE_METHODS } from '../../../helpers/merges.js';
import { propertyRuns } from '../../../helpers/property-runs.js';
import { powerOff, reconnect } from '../../../model/events.js';

// Random sequences of pull requests, merges, direct pushes and failed applies. The role changes that a merge makes are
// those of its last check, or it stops before any change. The check is read as a reviewer reads it, from its text.
// A demotion deletes an archive only if the check of a merged pull request has said so.
// `upgrade-sequences.long.test.ts` does the same for restarts and versions.
//
// FLEET_ROLE_RUNS=N plays the seeds 1 to N, and `-t 'seed 7$'` selects one of them.

const HOSTS = ['mini1', 'mini2', 'mini3', 'mini4', 'mini5'];
const TYPO = 'group_vars/all.yml';

const turns = fc.record({
  action: fc.constantFrom('propose', 'merge', 'merge', 'merge', 'propose and merge', 'check again', 'push'),
  edit: fc.constantFrom('move', 'move', 'move', 'revert', 'comment', 'typo'),
  fault: fc.constantFrom('none', 'none', 'none', 'asleep', 'failed step', 'cancelled'),
  method: fc.constantFrom(...MERGE_METHODS),
  indexLag: fc.constantFrom(0, 2, Infinity),
  pick: fc.nat(29),
});

/** Such as `server mini4`, from the diff of roles and from the sentences above it. */
function listShown({ check }: Job): string[] {
  // A check that is red for lack of a host collapses its plan.
  const [text] = markdownOf(check).replace(/^\|.*/gm, '').split('<summary>Background');
  const inDiff = [...text.matchAll(/^! (\w+) +\w+ → (\w+)/gm)].map(([, host, role]) => `${role} ${host}`);
  const inWords = [...text.matchAll(/(?:promote|demote) (.*?) to (server|agent)/gi)].flatMap(([, hosts, role]) =>
    hosts.match(/mini\d/g).map((host) => `${role} ${host}`),
  );
  return [...inDiff, ...inWords];
}

class RoleSequence {
  readonly on: OnGitHub;
  readonly history: string[] = [];
  /** The last check of each open pull request, and the commit of `main` at that time. */
  readonly #open = new Map<string, { job: Job; base: string }>();
  /** The role in which each host has last run. */
  readonly #roles = new Map<string, string>();

  /** The hosts whose deletion the check of a merge has shown, or that a direct push may have demoted. */
  readonly #mayPurge = new Set<string>();

  constructor(on: OnGitHub) {
    this.on = on;
    this.#readRoleChanges();
  }

  async play(turn, index: number): Promise<void> {
    const { on } = this;
    this.history.push(JSON.stringify(turn));
    on.github.indexLag = turn.indexLag;
    // A check cannot see a token that is newer than its state record.
    if (turn.pick % 3 === 0) on.session.state = { ...on.session.state, hasAgentToken: true };
    if (turn.action === 'push') {
      for (const host of HOSTS) this.#mayPurge.add(host);
      const before = on.sha('main');
      await this.#edit(turn, index);
      on.session.commit();
      await this.#apply(turn, (options) => on.start(pushEvent({ before, after: on.sha('main') }), options));
      return;
    }
    let branch = [...this.#open.keys()][turn.pick % this.#open.size];
    if (branch === undefined || turn.action.startsWith('propose')) {
      branch = `edit-${index}`;
      this.#checked(branch, await on.propose(branch, () => this.#edit(turn, index)));
    }
    if (this.#hasConflict(branch)) this.#open.delete(branch);
    else if (turn.action === 'check again') this.#checked(branch, await on.pullRequest(branch));
    else if (turn.action.endsWith('merge')) await this.#merge(branch, turn);
  }

  #checked(branch: string, job: Job): void {
    this.#open.set(branch, { job, base: this.on.sha('main') });
    this.history.push(`  check of ${branch}: ${job.check.title}`);
  }

  #hasConflict(branch: string): boolean {
    return this.on.session.shell(`git merge-tree --write-tree main ${branch} || true`).includes('CONFLICT');
  }

  /** Any edit also repairs a typo. A second commit follows, so that a rebase has the edit in an earlier one. */
  async #edit({ edit, pick }, index: number): Promise<void> {
    const { session } = this.on;
    session.shell(`text=$(grep -v '^packages' ${TYPO}); echo "$text" >${TYPO}`);
    if (edit === 'typo') session.shell(`echo 'packages: [git' >>${TYPO}`);
    if (edit === 'comment') session.shell(`echo '# Note ${index}' >>${TYPO}`);
    if (edit === 'revert')
      session.shell('git checkout -q "$(git rev-list --first-parent -2 HEAD inventory.yml | tail -1)" inventory.yml');
    if (edit === 'move') {
      const plan = await session.run('plan --json', { exitCode: 'any' });
      const { servers } = JSON.parse(plan.slice(plan.indexOf('{'), plan.lastIndexOf('}') + 1)).clusters[0];
      const agents = HOSTS.filter((host) => !servers.includes(host));
      await session.run(`move ${servers[pick % 3]} ${agents[pick % 2]}`, { exitCode: 'any' });
    }
    session.shell(`git commit -qa --allow-empty -m '${edit} ${index}'; echo text >note-${index}.md`);
  }

  async #merge(branch: string, turn): Promise<void> {
    const { on } = this;
    const { job: last, base } = this.#open.get(branch);
    this.#open.delete(branch);
    this.history.push(`  merge of ${branch}`);
    const isCurrent = base === on.sha('main');
    for (const [sentence] of markdownOf(last.check).matchAll(/[^.\n]*permanently deletes[^.]*/g))
      for (const host of sentence.match(/mini\d/g)) this.#mayPurge.add(host);
    const { check, changes, steps } = await this.#apply(turn, (options) => on.merge(branch, turn.method, options));
    const story = `${this.history.join('\n')}\n\n${last.check.summary.split('<details')[0]}\n${check.summary.split('<details')[0]}`;
    const shown = listShown(last);
    expect(
      changes.filter((change) => !shown.includes(change)),
      story,
    ).toEqual([]);
    if (isCurrent && last.check.title.startsWith('Merging does not apply')) expect(changes, story).toEqual([]);
    if (check.summary.includes('plan-differs')) {
      expect(steps, story).toBe(0);
      // Stopping every merge would satisfy the rule too. A current, green check is stopped only for an earlier change.
      if (isCurrent && last.check.conclusion === 'success') expect(last.check.title, story).toMatch(/^Merging/);
    }
    if (isCurrent && check.conclusion === 'success') {
      const roles = [...this.#roles].map(([host, role]) => `${role} ${host}`);
      expect(roles, story).toEqual(expect.arrayContaining(shown));
      // A host that slept through the last run has woken since its state record.
      if (last.check.conclusion !== 'success')
        expect(last.check.title, story).toMatch(/was unreachable at .* would be refused/);
    }
  }

  async #apply({ fault, pick }, start: (options: JobOptions) => Promise<Job>) {
    const { session } = this.on;
    const sleeper = HOSTS[pick % HOSTS.length];
    let steps = 0;
    if (fault === 'asleep') session.state = powerOff(session.state, sleeper);
    const purged: string[] = [];
    const { check } = await start({
      inject({ action, host }, index) {
        steps++;
        if (action === 'purge-keys') purged.push(host);
        if (index === pick && fault === 'cancelled') process.listeners('SIGINT').at(-1)('SIGINT');
        return index === pick && fault === 'failed step' ? 'fail' : undefined;
      },
    });
    if (fault === 'asleep') session.state = reconnect(session.state, sleeper);
    const changes = this.#readRoleChanges();
    this.history.push(`  apply: ${check.conclusion} [${changes}] ${check.title}`);
    expect(
      purged.filter((host) => !this.#mayPurge.has(host)),
      this.history.join('\n'),
    ).toEqual([]);
    if (check.conclusion === 'success') this.#mayPurge.clear();
    return { check, changes, steps };
  }

  #readRoleChanges(): string[] {
    return Object.entries(this.on.session.state.machines).flatMap(([host, machine]) => {
      const role = ['server', 'agent'].find((each) => machine[each] === 'runs');
      if (role === undefined || role === this.#roles.get(host)) return [];
      this.#roles.set(host, role);
      return `${role} ${host}`;
    });
  }
}

// In seed 8, a pull request with an old check is merged after a cancelled apply.
const seeds = [...new Set([8, ...Array.from({ length: propertyRuns(3) }, (_, index) => index + 1)])];

const FLEETS = { Macs: MACS, systemd: { inventory: INVENTORY.replaceAll(/node(?=\d)/g, 'mini'), prefix: 'mini' } };

test.each(Object.keys(FLEETS).flatMap((fleet) => seeds.map((seed) => [fleet, seed])))(
  'a merge makes the role changes of its last check, or none: %s, seed %i',
  { timeout: 240_000 },
  async (fleet, seed) => {
    const sequence = new RoleSequence(await OnGitHub.of(await adopted(FLEETS[fleet])));
    await sequence.on.push();
    const sample = await fc.sample(turns, { seed, numRuns: 8, plugins: [fc.unbiased()] });
    // The checks of the first two pull requests grow old.
    for (const [index, turn] of sample.entries())
      await sequence.play(index < 2 ? { ...turn, action: 'propose' } : turn, index);
    await sequence.play({ ...sample[0], action: 'propose and merge', fault: 'none' }, sample.length);
  },
);
