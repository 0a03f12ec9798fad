import { vi } from 'vitest';
import { type ClusterApi, createClusterApi } from '#adapters/kubernetes/cluster.js';
import { DEFAULT_TIMEOUT_SECONDS, type Kubectl, type KubectlResult } from '#adapters/kubernetes/kubectl/kubectl.js';
import type { ClusterOptions } from '#adapters/kubernetes/options.js';
import { watchForSleep } from '#adapters/os/running-time.js';
import type { Host } from '#core/fleet/fleet.js';
import { MemoryCluster } from '../../helpers/kubectl.js';

export const IDENTITY = '5f0c7a3e-0000-4000-8000-c0ffee000001';
export const [N1, N2, N3] = ['n1', 'n2', 'n3'].map((name) => ({ name })) as [Host, Host, Host];

interface EtcdMember {
  readonly name?: string;
  readonly peerURLs: readonly string[];
  readonly isLearner?: boolean;
}

export function memberOf(number: number): EtcdMember {
  return { name: `n${number}-0a1b2c3${number}`, peerURLs: [`https://10.0.0.${number}:2380`] };
}

/** An in-memory cluster whose servers n1, n2 and so on each have an etcd member and a Ready Node. */
export class FakeCluster extends MemoryCluster {
  readonly abort = new AbortController();
  /** Every call as `HOST: ARGUMENTS`, and the number of remote commands that carried them. */
  readonly calls: string[] = [];
  commands = 0;
  readonly progress: string[] = [];
  readonly waitLimits: (number | undefined)[] = [];
  /** Hosts that refuse connections, whose API is down, and whose /readyz fails. */
  readonly unreachable = new Set<string>();
  readonly down = new Set<string>();
  readonly unhealthy = new Set<string>();
  /** Overrides a call's result, or returns null to keep it. `respond` performs the call. */
  intercept: (command: string, respond: () => KubectlResult, host: string) => KubectlResult | null = () => null;
  members: EtcdMember[] = [];

  constructor(servers: number) {
    super();
    this.put('namespaces', { metadata: { name: 'kube-system', uid: IDENTITY } });
    for (let number = 1; number <= servers; number++) {
      this.node(`n${number}`, { labels: { 'node-role.kubernetes.io/etcd': 'true' } });
      this.members.push(memberOf(number));
    }
  }

  node(name: string, metadata: object = {}, spec: object = {}, conditions: readonly object[] = []): void {
    const status = { conditions: [{ type: 'Ready', status: 'True' }, ...conditions] };
    this.put('nodes', { metadata: { name, ...metadata }, spec, status });
  }

  /** The kubelet of a node renews its Lease. */
  heartbeat(name: string): void {
    const metadata = { name, namespace: 'kube-node-lease' };
    this.put('leases.coordination.k8s.io', { metadata, spec: { renewTime: new Date().toISOString() } });
  }

  /** The response time of each remote command, in milliseconds. A command with a shorter limit times out. */
  latency = 0;

  readonly kubectlOn = ({ name: host }: Pick<Host, 'name'>): Kubectl => ({
    host,
    run: async (calls, seconds = DEFAULT_TIMEOUT_SECONDS) => {
      this.commands++;
      const results = calls.map(({ args, input = '' }) => this.#respond(host, args, input));
      const wait = Math.min(this.latency, seconds * 1000);
      if (wait > 0) await new Promise((resolve) => setTimeout(resolve, wait));
      return wait < this.latency
        ? calls.map(() => ({ kind: 'timed-out', why: `${host}: kubectl timed out` }))
        : results;
    },
  });

  #respond(host: string, args: readonly string[], input: string): KubectlResult {
    const command = args.join(' ');
    this.calls.push(`${host}: ${command}`);
    if (this.unreachable.has(host)) return { kind: 'unreachable', why: `${host}: Connection refused` };
    if (this.down.has(host)) return { kind: 'refused', why: `${host}: The connection to the server was refused` };
    const respond = (): KubectlResult => {
      try {
        return { kind: 'ok', text: args[1] === '--raw' ? this.#raw(host, args[2]) : this.kubectl(args, input) };
      } catch (error) {
        return { kind: 'refused', why: `${host}: ${(error as Error).message}` };
      }
    };
    return this.intercept(command, respond, host) ?? respond();
  }

  #raw(host: string, path: string | undefined): string {
    if (path === '/db/info') return JSON.stringify({ members: this.members.map((each) => ({ ID: 1, ...each })) });
    if (path === '/readyz' && this.unhealthy.has(host))
      throw new Error(
        'Error from server (InternalError): an error on the server ("[-]etcd failed") has prevented the request from succeeding',
      );
    return 'ok';
  }

  api(more: Partial<ClusterOptions> = {}): ClusterApi {
    return createClusterApi(this.kubectlOn, {
      run: 'https://github.example/o/fleet/actions/runs/1/attempts/1',
      record: { commit: 'a'.repeat(40), repository: 'o/fleet' },
      runner: [],
      runnerSelector: 'actions-ephemeral-runner=True',
      drainTimeoutSeconds: 3600,
      stepTimeoutSeconds: 600,
      lockTimeoutSeconds: 1800,
      clock: Date.now,
      timeAsleep: watchForSleep(more.clock ?? Date.now).timeAsleep,
      sleep: (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds)),
      signal: this.abort.signal,
      progress: (text, limit) => {
        this.progress.push(text);
        this.waitLimits.push(limit);
      },
      ...more,
    });
  }
}

/** Advances the fake timers until the promise settles. `each` runs before every simulated second. */
export async function until<T>(promise: Promise<T>, each: (second: number) => unknown = () => {}): Promise<T> {
  let isSettled = false;
  const done = promise.finally(() => {
    isSettled = true;
  });
  done.catch(() => {});
  for (let second = 0; ; second++) {
    await vi.advanceTimersByTimeAsync(0);
    if (isSettled) return done;
    if (second > 10_000) throw new Error('The promise did not settle within 10,000 simulated seconds.');
    await each(second);
    await vi.advanceTimersByTimeAsync(1000);
  }
}
