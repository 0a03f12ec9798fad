// Keeps cluster DNS working while the node that runs it is drained.
//
// k3s runs one DNS pod, so its eviction would break name resolution on every node until the replacement is ready. A
// drain therefore first releases the pod from its ReplicaSet, by removing the label pod-template-hash. The ReplicaSet
// no longer counts the pod and starts another, which the cordon sends to another node. The Service does not select by
// that label, so the released pod serves until it is evicted.
//
// Scaling the Deployment would start a pod too, but a killed run would leave the user's object changed.

import { formatIgnoreOption } from '#core/messages/option-names.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { type Known, known, valueOr } from '#core/state/observed/known.js';
import { DNS_SELECTOR, isDnsPod, isReleased, RELEASED_LABEL, readyDnsPods } from '#core/state/pods/dns.js';
import { describeUnready, type Pod } from '#core/state/pods/workloads.js';
import type { Servers } from '../kubectl/failover.js';
import { mergePatch } from '../kubectl/kubectl.js';
import { poll } from '../kubectl/poll.js';
import type { ClusterOptions } from '../options.js';
import { NODES, podQuery } from './workloads.js';

const HASH_LABEL = 'pod-template-hash';
export const DNS_PODS = podQuery(`--selector=${DNS_SELECTOR}`);

interface Dns {
  readonly pods: readonly Pod[];
  readonly isReadyElsewhere: boolean;
}

/** Keeps cluster DNS available during the drain of one cordoned node. */
export class DnsHandover {
  readonly #servers: Servers;
  readonly #node: string;
  readonly #options: ClusterOptions;
  /** The DNS pod could not be released, so its replacement starts only after the eviction. */
  #awaitsReplacement = false;

  constructor(servers: Servers, node: string, options: ClusterOptions) {
    this.#servers = servers;
    this.#node = node;
    this.#options = options;
  }

  /** Returns once the DNS pods may be evicted. */
  async beforeEviction(): Promise<StepResult> {
    const result = await this.#untilReadyElsewhere((dns) => this.#startReplacement(dns));
    if (result.ok || !result.hasTimedOut) return result;
    return failed(
      `${result.reason} No pod was evicted. Fix the cause, or add ${formatIgnoreOption('cluster-dns')} to leave the DNS pod on ${this.#node}. That pod survives a restart of the systemd unit, but any other stop interrupts DNS for the jobs on all nodes.`,
    );
  }

  /**
   * Waits for the replacement of an evicted pod, which may need this node's API server to start. A timeout is ignored
   * here, because the later wait for workloads reports it.
   */
  async afterEviction(): Promise<void> {
    if (this.#awaitsReplacement) await this.#untilReadyElsewhere(async (dns) => this.#wait(dns));
  }

  async #startReplacement(dns: Dns): Promise<StepResult> {
    const local = dns.pods.filter(({ node, ready }) => node === this.#node && ready);
    const pod = local.find(isReleased) ?? local[0];
    if (pod === undefined) return OK;
    if (isReleased(pod) || this.#options.signal.aborted) return this.#wait(dns);
    const hash = pod.labels[HASH_LABEL];
    // Only a Deployment's pod can be released. Any other is replaced once it has gone.
    this.#awaitsReplacement = hash === undefined;
    if (hash === undefined) return OK;
    const released = await relabel(this.#servers, pod, { [HASH_LABEL]: null, [RELEASED_LABEL]: hash });
    return released.ok ? this.#wait(dns) : failed(`Could not relabel the DNS pod ${pod.name}: ${released.reason}`);
  }

  /** Reports what the handover is waiting for. The failure makes `poll` check again. */
  #wait({ pods }: Dns): StepResult {
    const starting = pods.find(({ ready }) => !ready);
    const cause = starting === undefined ? '' : `: ${describeUnready(starting)}`;
    this.#options.progress(`Waiting for a DNS pod on a node other than ${this.#node}${cause}.`);
    return failed(`${this.#node} has the only ready DNS pod, and none became ready on another node${cause}`);
  }

  #untilReadyElsewhere(otherwise: (dns: Dns) => Promise<StepResult>): Promise<StepResult> {
    return poll(this.#options.stepTimeoutSeconds, this.#options, async () => {
      const dns = await this.#observe();
      if (dns.kind === 'unknown') return failed(`Could not list the DNS pods: ${dns.why}`);
      return dns.value.isReadyElsewhere ? OK : otherwise(dns.value);
    });
  }

  async #observe(): Promise<Known<Dns>> {
    const results = await this.#servers.run([DNS_PODS, NODES]);
    const [pods, nodes] = [DNS_PODS.parse(results[0]), NODES.parse(results[1])];
    if (pods.kind === 'unknown') return pods;
    if (nodes.kind === 'unknown') return nodes;
    const otherNodes = nodes.value.filter(({ name }) => name !== this.#node);
    const isReadyElsewhere = readyDnsPods(pods.value, otherNodes).length > 0;
    return known({ pods: pods.value.filter(isDnsPod), isReadyElsewhere });
  }
}

/**
 * Ends a handover that was interrupted. `listed` is the result of `DNS_PODS`. A released pod that is still needed
 * returns to its ReplicaSet, which then deletes the replacement because it is the less ready one. After a failure here
 * the pod keeps serving, and the next uncordon of any node tries again.
 */
export async function endHandover(servers: Servers, listed: Known<readonly Pod[]>): Promise<void> {
  const pods = valueOr(listed, []).filter(isDnsPod);
  const isReplaced = pods.some((pod) => pod.ready && !isReleased(pod));
  for (const pod of pods.filter(isReleased)) {
    if (isReplaced) await servers.execute(['delete', ...podArguments(pod), '--wait=false', '--ignore-not-found']);
    else await relabel(servers, pod, { [HASH_LABEL]: pod.labels[RELEASED_LABEL], [RELEASED_LABEL]: null });
  }
}

const podArguments = ({ namespace, name }: Pod): readonly string[] => ['pod', name, `--namespace=${namespace}`];

function relabel(servers: Servers, pod: Pod, labels: object): Promise<StepResult> {
  return servers.execute(mergePatch(podArguments(pod), { metadata: { labels } }));
}
