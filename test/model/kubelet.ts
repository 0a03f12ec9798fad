// What the kubelet does with a container that exits. From Kubernetes 1.37's pkg/kubelet/kubelet.go and
// kuberuntime_manager.go: the first restart is immediate, and later ones wait for a back-off that doubles from ten
// seconds to five minutes. A run of ten minutes resets it. All times are the model's seconds.

export class Container {
  #startsAt: number;
  #backOff = 0;
  #last: { startedAt: number; finishedAt: number; reason: string } | undefined;
  restarts = 0;
  /** Since when each of its runs has ended in a crash within ten minutes. */
  loopsSince: number | undefined;

  constructor(startsAt: number) {
    this.#startsAt = startsAt;
  }

  /** `exitsAt` says when a run that began at the given time ends, if it does. */
  runUntil(now: number, exitsAt: (startedAt: number) => number | undefined): void {
    for (let end = exitsAt(this.#startsAt); end <= now; end = exitsAt(this.#startsAt)) this.#restart(end, 'Error');
    if (now - this.#startsAt >= 600) this.loopsSince = undefined;
  }

  /** The container runtime finds it dead after its node has restarted. */
  restartWithNode(now: number): void {
    this.#backOff = 0;
    this.#restart(now, 'Unknown');
  }

  #restart(finishedAt: number, reason: string): void {
    const isShort = finishedAt - this.#startsAt < 600;
    if (!isShort) this.#backOff = 0;
    this.loopsSince = isShort && reason === 'Error' ? (this.loopsSince ?? finishedAt) : undefined;
    this.#last = { startedAt: Math.min(this.#startsAt, finishedAt), finishedAt, reason };
    this.#startsAt = finishedAt + Math.max(this.#backOff, 1);
    this.#backOff = Math.min(300, this.#backOff * 2 || 10);
    this.restarts++;
  }

  isRunning = (now: number): boolean => now >= this.#startsAt;

  /** Its entry in `containerStatuses`. */
  status(now: number): object {
    const time = (at: number) => new Date(Date.now() - (now - at) * 1000).toISOString();
    const last = this.#last;
    const terminated = last && { ...last, startedAt: time(last.startedAt), finishedAt: time(last.finishedAt) };
    const down = this.#backOff > 10 ? { waiting: { reason: 'CrashLoopBackOff' } } : { terminated };
    const state = this.isRunning(now) ? { running: { startedAt: time(this.#startsAt) } } : down;
    return { state, lastState: { terminated }, restartCount: this.restarts };
  }
}
