import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { type Kubectl, type KubectlCall, type KubectlResult, UNKNOWN_TYPE } from './kubectl.js';

const NO_SERVER = 'no server in the cluster is responding';

export class Servers implements Kubectl {
  readonly host = 'any server';
  readonly #all: () => readonly Kubectl[];
  /** Hosts whose last call got no response. They are tried last. */
  readonly #unresponsive = new Set<string>();

  /** `all` lists the servers in order of preference. It is called for each request, since servers change in a run. */
  constructor(all: () => readonly Kubectl[]) {
    this.#all = all;
  }

  /**
   * Uses the first server whose API is reachable. An error from a live API and a timeout are both final. Any other
   * failure is retried on the next server, so every call must be idempotent.
   */
  async run(calls: readonly KubectlCall[], seconds?: number): Promise<readonly KubectlResult[]> {
    const failures: ServerFailure[] = [];
    const isUnresponsive = (server: Kubectl): boolean => this.#unresponsive.has(server.host);
    const all = this.#all();
    for (const server of [...all.filter((each) => !isUnresponsive(each)), ...all.filter(isUnresponsive)]) {
      const results = await server.run(calls, seconds);
      const failure = results.find((result) => result.kind !== 'ok');
      this.#unresponsive.delete(server.host);
      if (failure === undefined) return results;
      if (failure.kind === 'refused' && (await isLive(server, failure.why, results))) return results;
      this.#unresponsive.add(server.host);
      if (failure.kind === 'timed-out') return results;
      failures.push({ ...failure, host: server.host });
    }
    const why = failures.length === 0 ? NO_SERVER : describeFailures(failures);
    return calls.map(() => ({ kind: 'unreachable', why }));
  }

  /** Runs idempotent `work` on all servers at once, and returns as soon as it succeeds on one. */
  race(work: (server: Servers) => Promise<StepResult>): Promise<StepResult> {
    const attempts = this.#all().map((server) => work(new Servers(() => [server])));
    return new Promise((resolve, reject) => {
      for (const attempt of attempts) attempt.then((result) => result.ok && resolve(result), reject);
      Promise.all(attempts).then(([first]) => resolve(first ?? failed(NO_SERVER)), reject);
    });
  }

  /** Runs one call and discards its output. */
  async execute(args: readonly string[], input = ''): Promise<StepResult> {
    const [result] = await this.run([{ args, input }]);
    return result === undefined || result.kind === 'ok' ? OK : failed(result.why);
  }
}

type ServerFailure = Exclude<KubectlResult, { readonly kind: 'ok' }> & { readonly host: string };

/** If this machine has lost its network, every server fails with the same long SSH error, so only the first is quoted. */
function describeFailures(failures: readonly ServerFailure[]): string {
  const [first, ...others] = failures.filter(({ kind }) => kind === 'unreachable');
  const quoted = failures.filter((failure) => !others.includes(failure)).map(({ why }) => why.replace(/\.$/, ''));
  const hosts = others.filter(({ why }) => why !== first?.why).map(({ host }) => host);
  if (hosts.length > 0) quoted.push(`${hosts.join(', ')} could not be reached either`);
  return quoted.join('; ');
}

/**
 * Whether a server that has refused a call has a running API. Only a running API server reports that an object does not
 * exist. Other errors can also come from k3s or from kubectl, so the API is then asked whether it runs.
 */
async function isLive(server: Kubectl, error: string, results: readonly KubectlResult[]): Promise<boolean> {
  if (error.includes('Error from server (NotFound)')) return true;
  // kubectl also fails to find a resource type if the API is down, but then the call after it fails too.
  if (error.includes(UNKNOWN_TYPE) && results.at(-1)?.kind === 'ok') return true;
  const [result] = await server.run([{ args: ['get', '--raw', '/livez'] }]);
  return result?.kind === 'ok';
}
