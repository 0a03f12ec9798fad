import { votersOf } from '../fleet.js';
import { type Cluster, DOMAIN, ETCD_LABEL, formatTime, PLATFORM, parseTime } from './cluster.js';
import { Lease, SWAP_HOLDER } from './lease.js';
import type { Scheduler } from './scheduler.js';
import { carryOutSwap, type Swap } from './swap.js';
import { judgeVoteOnly, type VoteOnly, WINDOW_SECONDS } from './vote-only.js';

// The role controller of exadev.github_runner 4.29.5, after fleet-role.sh, fleet-role.jq and fleet-role.yaml.j2. It is
// written from those files and not from fleet-role's idea of them, so that the tests can find where the two differ.
//
// Every host is eligible, and has a perfect disk and network. So only a restart makes one unfit. The real controller
// also wants a candidate that ranks above the unfit voter. Here any fit one does, which is the worst case.

export const VOTE_ONLY = `${DOMAIN}vote-only`;
const VOTERS = 3;
const LEASE_SECONDS = 900;
/** k3s's limit for a stalled learner, and a window. */
const COOLDOWN_SECONDS = 300 + WINDOW_SECONDS;
const APP = 'fleet-role';

export interface ControllerSettings {
  readonly dryRun?: boolean;
  readonly voteOnly?: boolean;
}

export class RoleController {
  /** The controller makes no pass although it has a pod, as in a crash loop. */
  isDown = false;
  /** Each swap that has begun, with the time. */
  readonly swaps: (Swap & { readonly at: number })[] = [];
  readonly #cluster: Cluster;
  readonly #scheduler: Scheduler;
  readonly #lease: Lease;
  #settings = { dryRun: true, voteOnly: true };
  #voteOnly: Record<string, VoteOnly> = {};
  #members: string | undefined;
  #changedAt: number | null = null;
  #request: Pick<Swap, 'out' | 'in'> | undefined;
  #script: Iterator<void> | undefined;

  constructor(cluster: Cluster, scheduler: Scheduler, settings: ControllerSettings) {
    this.#cluster = cluster;
    this.#scheduler = scheduler;
    this.#lease = new Lease(cluster);
    this.deploy(settings);
    this.#pass();
    cluster.actors.push(() => {
      if (!this.isDown && scheduler.runs(APP)) this.#pass();
    });
  }

  /** The swap in progress. */
  get swap(): Swap | undefined {
    return this.#script && this.swaps.at(-1);
  }

  /** The nodes that have the taint `vote-only`. */
  get closedNodes(): string[] {
    return this.#cluster.nodes.filter((node) => this.#cluster.taintsOf(node).some(({ key }) => key === VOTE_ONLY));
  }

  /** What a run of arc.yml does with changed variables. */
  deploy(settings: ControllerSettings): void {
    this.#settings = { ...this.#settings, ...settings };
    const env = [
      { name: 'FLEET_ROLE_DRY_RUN', value: String(this.#settings.dryRun) },
      { name: 'FLEET_ROLE_VOTE_ONLY', value: String(this.#settings.voteOnly) },
      { name: 'FLEET_ROLE_VOTERS', value: String(VOTERS) },
      { name: 'FLEET_ROLE_SAMPLE_SECONDS', value: '15' },
    ];
    const labels = { 'app.kubernetes.io/name': APP, 'app.kubernetes.io/part-of': 'github-runner' };
    const template = { spec: { containers: [{ name: APP, env }] } };
    this.#scheduler.deploy({ name: APP, namespace: PLATFORM, on: this.#cluster.nodes.slice(-1), labels, template });
  }

  /** The next pass begins this swap, even in a dry run, or refuses it. */
  request(out: string, candidate: string): void {
    this.#request = { out, in: candidate };
  }

  #pass(): void {
    this.#lease.renew(SWAP_HOLDER);
    // A rejoin takes seconds in the model, but minutes in reality. The member's ID stands for the passes in between.
    const members = String(votersOf(this.#cluster.state, 0).map(({ id }) => id));
    if (members !== (this.#members ?? members)) this.#changedAt = this.#cluster.now;
    this.#members = members;
    if (this.swap === undefined) this.#considerSwap();
    else this.#continueSwap(this.swap);
    this.#request = undefined;
    this.#holdUnsteadyServers();
    this.#publish();
  }

  #considerSwap(): void {
    const cluster = this.#cluster;
    const { now, voters, nodes } = cluster;
    const pair = this.#request ?? (this.#settings.dryRun ? undefined : this.#decide());
    if (pair === undefined) return;
    const labelled = nodes.filter((node) => ETCD_LABEL in cluster.labelsOf(node));
    const isHealthy = voters.length === VOTERS && labelled.length === VOTERS && voters.every(cluster.isReady);
    const isCandidateBusy =
      !cluster.isReady(pair.in) || `${DOMAIN}host-agent-restart` in cluster.annotationsOf(pair.in);
    if (!isHealthy || (this.#request && isCandidateBusy)) return;
    const id = `${formatTime(now).replace(/[-:]/g, '')}-${pair.out}-${pair.in}`;
    const swap = { ...pair, id, at: now, manual: this.#request !== undefined, step: 'snapshot' as const };
    if (!this.#takeLease(swap)) return;
    this.swaps.push(swap);
    this.#script = carryOutSwap(cluster, this.#scheduler, swap);
  }

  #decide(): Pick<Swap, 'out' | 'in'> | undefined {
    const { now, voters, nodes, isReady, isCordoned, transitionOf, annotationsOf } = this.#cluster;
    if (this.#changedAt !== null && now < this.#changedAt + COOLDOWN_SECONDS) return undefined;
    const restartedAt = (node: string) => parseTime(annotationsOf(node)[`${DOMAIN}host-agent-restarted`]);
    if (voters.some((node) => now < restartedAt(node) + WINDOW_SECONDS)) return undefined;
    const isFit = (node: string) => isReady(node) && transitionOf(node) < now - WINDOW_SECONDS;
    const out = voters.findLast((node) => !isFit(node));
    const candidate = nodes.find((node) => !voters.includes(node) && isFit(node) && !isCordoned(node));
    return out && candidate ? { out, in: candidate } : undefined;
  }

  /** The controller knows its swap from its own status, so it goes on even if the Lease has had other holders since. */
  #continueSwap(swap: Swap): void {
    if (this.#lease.stateFor(SWAP_HOLDER) !== 'mine') {
      this.#takeLease(swap);
    } else if (this.#script.next().done) {
      this.#script = undefined;
      this.#lease.release(SWAP_HOLDER);
    }
  }

  #takeLease(swap: Swap): boolean {
    const annotations = { [`${DOMAIN}swap-id`]: swap.id, [`${DOMAIN}swap-nodes`]: `${swap.out},${swap.in}` };
    return this.#lease.acquire(SWAP_HOLDER, LEASE_SECONDS, annotations);
  }

  /** This takes no Lease, and happens in a dry run too. */
  #holdUnsteadyServers(): void {
    const cluster = this.#cluster;
    const { closedNodes } = this;
    for (const node of cluster.nodes) {
      const isTainted = closedNodes.includes(node);
      const isServer = ETCD_LABEL in cluster.labelsOf(node);
      const reading = { isServer, isTainted, ready: cluster.isReady(node), transition: cluster.transitionOf(node) };
      this.#voteOnly[node] = judgeVoteOnly(reading, this.#voteOnly[node], cluster.now, this.#settings.voteOnly);
      const { held, since, spells } = this.#voteOnly[node];
      if (held === isTainted) continue;
      const reasons = [`the node stopped being Ready ${spells.length} times in the last 21600 s`];
      cluster.taint(node, VOTE_ONLY, held ? APP : null);
      cluster.annotate(node, { 'vote-only': held ? JSON.stringify({ by: APP, since, reasons }) : null });
    }
  }

  #publish(): void {
    const { now, voters } = this.#cluster;
    const status = {
      config: {
        target: VOTERS,
        sample_seconds: 15,
        window_seconds: WINDOW_SECONDS,
        cooldown_seconds: COOLDOWN_SECONDS,
      },
      membership: { voters, changed_at: this.#changedAt },
      last_run: formatTime(now),
      dry_run: this.#settings.dryRun,
      swap: this.swap ?? null,
      vote_only: this.#voteOnly,
    };
    const metadata = { name: 'fleet-role-status', namespace: PLATFORM };
    this.#cluster.put('configmaps', { metadata, data: { 'status.json': JSON.stringify(status) } });
  }
}
