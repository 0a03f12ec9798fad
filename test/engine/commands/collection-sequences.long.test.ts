import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { propertyRuns } from '../../helpers/property-runs.js';
import {
  acceptSwap,
  asksToAcceptSwap,
  readWait,
  speaksOfUnfinishedSwap,
  turnVoteOnlyOff,
  VOTE_ONLY_VARIABLE,
} from '../../model/collection/advice.js';
import { EPOCH, HOUR, MINUTE } from '../../model/collection/cluster.js';
import { Macs, type Run } from '../../model/collection/macs.js';
import { Oracles } from '../../model/collection/oracles.js';
import { loseDatastore } from '../../model/events.js';

// Random sequences in which fleet-role shares three or five Macs with the collection's role controller, its host
// agents and its playbook. The owner follows each report's advice until the run is green, and the rules of
// model/collection/oracles.ts hold throughout.
//
// FLEET_ROLE_RUNS=N plays the seeds 1 to N, and `-t 'seed 7$'` selects one of them.

const TURNS = 10;
const ATTEMPTS = 8;
const APPLY = { mode: 'apply' };
const SWAP_STEPS = ['snapshot', 'drain', 'promote', 'evict', 'step-down', 'remove', 'cleanup'] as const;

const turns = fc.record({
  action: fc.constantFrom(
    ...['upgrade', 'upgrade', 'move', 'move', 'move and upgrade', 'restart', 'restart all', 'drain', 'rejoin'],
    ...[
      'status',
      'nightly',
      'crash',
      'host agent',
      'host agent fails',
      'playbook fails',
      'swap',
      'swap stops',
      'swap stops',
    ],
  ),
  /** The minutes that pass before the turn. */
  pause: fc.constantFrom(1, 1, 10, 20, 40, 60, 180, 300, 420),
  pick: fc.nat(419),
});

class Sequence {
  readonly #macs: Macs;
  readonly #oracles: Oracles;
  readonly #history: string[] = [];
  #patch = 10;

  constructor(macs: Macs) {
    this.#macs = macs;
    this.#oracles = new Oracles(macs);
  }

  async play({ action, pause, pick }): Promise<void> {
    const macs = this.#macs;
    const { cluster, controller, agents } = macs;
    cluster.pass(pause * MINUTE);
    const choose = (names: readonly string[]) => names[pick % names.length];
    const [node, server] = [choose(cluster.nodes), choose(cluster.voters)];
    const agent = choose(cluster.nodes.filter((name) => !cluster.voters.includes(name)));
    this.#note(`${action} (node ${node}, server ${server}, agent ${agent}, pick ${pick})`);
    const version = `v1.34.${++this.#patch}+k3s1`;
    switch (action) {
      case 'upgrade':
        return this.#follow(await macs.upgrade(version), APPLY, pick);
      case 'move':
      case 'move and upgrade':
        return this.#move(pick, action === 'move' ? undefined : version);
      case 'restart':
        return this.#runManually({ mode: 'restart', host: node }, pick);
      case 'restart all':
        return this.#runManually({ mode: 'restart' }, pick);
      case 'drain':
        return this.#service(node, pick);
      case 'rejoin':
        return this.#rejoin(server, pick);
      case 'status':
        return this.#judge(await macs.manual({ mode: 'status' }));
      case 'nightly':
        return this.#judge(await macs.nightly());
      case 'crash':
        macs.reboot(server);
        return this.#oracles.noteFault(server);
      case 'host agent':
      case 'host agent fails':
        return agents[node].changeSettings({ fails: action !== 'host agent' });
      case 'playbook fails':
        macs.failPlaybook(server);
        return this.#oracles.noteFault(server);
      case 'swap':
        if (agent !== undefined && !controller.swap) controller.request(server, agent);
        return;
      default:
        if (agent !== undefined && !controller.swap) macs.interruptSwap(server, agent, choose(SWAP_STEPS) as never);
    }
  }

  /** The owner repairs the controller, and accepts what it has done. */
  async finish(): Promise<void> {
    const macs = this.#macs;
    this.#note('the end');
    macs.finishSwap();
    macs.cluster.pass(2 * HOUR);
    await this.#runManually(APPLY, 0);
    // A swap that the last restarts cause begins within the hour.
    macs.cluster.pass(HOUR);
    this.#require(this.#oracles.checkCluster());
  }

  /** The owner knows the roles from the inventory, which a swap may have made stale. */
  async #move(pick: number, version: string | undefined): Promise<void> {
    const { declaredServers, cluster } = this.#macs;
    const agents = cluster.nodes.filter((name) => !declaredServers.includes(name));
    if (agents.length === 0) return version && this.#follow(await this.#macs.upgrade(version), APPLY, pick);
    const [from, to] = [declaredServers[pick % declaredServers.length], agents[pick % agents.length]];
    this.#note(`  move ${from} ${to}`);
    await this.#follow(await this.#macs.move(from, to, version), APPLY, pick);
  }

  /** The Mac is drained, rebooted a few minutes later, and returned to service. */
  async #service(host: string, pick: number): Promise<void> {
    await this.#runManually({ mode: 'drain', host }, pick);
    this.#macs.cluster.pass((1 + (pick % 10)) * MINUTE);
    this.#macs.reboot(host);
    this.#macs.cluster.pass(2 * MINUTE);
    await this.#runManually({ mode: 'uncordon', host }, pick);
  }

  /** A broken server during a swap needs the collection's own procedures, so the swap ends and is accepted first. */
  async #rejoin(server: string, pick: number): Promise<void> {
    const { cluster, controller } = this.#macs;
    if (controller.swap || String(cluster.voters) !== String(this.#macs.declaredServers)) return;
    cluster.state = loseDatastore(cluster.state, server);
    cluster.pass(10 * MINUTE);
    await this.#runManually({ mode: 'rejoin', host: server }, pick);
  }

  async #runManually(form, pick: number): Promise<void> {
    await this.#follow(await this.#macs.manual(form), form, pick);
  }

  /** Follows the advice of each report, and runs `form`, until that is green. */
  async #follow(first: Run, form, pick: number, attempts = ATTEMPTS): Promise<void> {
    const macs = this.#macs;
    const { text, isGreen } = first;
    this.#judge(first);
    if (isGreen) return this.#require(macs.controller.swap ? [] : this.#oracles.checkCluster(), first);
    this.#require(attempts > 0 ? [] : ['The advice does not lead to a green run.'], first);
    const failedAgents = Object.values(macs.agents).filter(({ state }) => state === 'failed');
    if (speaksOfUnfinishedSwap(text) || text.includes('The swap is not finished')) {
      macs.finishSwap();
    } else if (asksToAcceptSwap(text)) {
      await this.#follow(await acceptSwap(macs, text), APPLY, pick, attempts - 1);
    } else if (readWait(text) !== undefined && pick % 3 !== 0) {
      macs.cluster.pass(readWait(text));
    } else if (text.includes(VOTE_ONLY_VARIABLE)) {
      turnVoteOnlyOff(macs);
    } else if (/cordon/.test(text) && failedAgents.length > 0) {
      for (const agent of failedAgents) agent.tidyAfterPlaybook();
    } else if (text.includes('Retry when the lock is released')) {
      macs.cluster.pass(MINUTE);
    } else {
      this.#require(['The owner finds no advice to follow.'], first);
    }
    await this.#follow(await macs.manual(form), form, pick, attempts - 1);
  }

  #judge(run: Run): void {
    this.#note(`  ${run.check.conclusion} [${run.restarted}] ${run.check.title}`);
    this.#require(this.#oracles.checkRun(run), run);
  }

  #note(text: string): void {
    const { cluster, controller, lease } = this.#macs;
    const state = `voters ${cluster.voters}; closed ${controller.closedNodes}; Lease ${lease.holder}; swap ${controller.swap?.step}`;
    this.#history.push(`${Math.round((cluster.now - EPOCH) / MINUTE)} min: ${text} {${state}}`);
  }

  #require(violations: readonly string[], run?: Run): void {
    expect(violations, `${this.#history.join('\n')}\n\n${run?.text ?? ''}`).toEqual([]);
  }
}

const seeds = Array.from({ length: propertyRuns(6) }, (_, index) => index + 1);

test.each(seeds)("fleet-role and the collection's programs take turns: seed %i", { timeout: 600_000 }, async (seed) => {
  const macs = await Macs.start({ hosts: seed % 3 === 0 ? 3 : 5, dryRun: seed % 4 === 0 });
  if (seed % 5 === 0) macs.scheduler.pinPodTo('mini2');
  const sequence = new Sequence(macs);
  for (const turn of await fc.sample(turns, { seed, numRuns: TURNS, plugins: [fc.unbiased()] }))
    await sequence.play(turn);
  await sequence.finish();
});
