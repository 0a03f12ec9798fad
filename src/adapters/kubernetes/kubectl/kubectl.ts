// Runs kubectl on a server over SSH, so that the runner needs neither a kubeconfig nor a route to the API.
//
// Several calls share one remote command. kubectl.sh reads each call from its input, as a random mark, the number of
// words, the words and the call's own input, one per line. After the call's output, it prints the mark again with the
// exit status and any error, as in `MARK 1 Error from server (NotFound)`.

import { randomUUID } from 'node:crypto';
import type { K3sCommands } from '#adapters/hosts/hosts.js';
import { oneLine } from '#adapters/hosts/remote/output.js';
import { remoteScript } from '#adapters/hosts/remote/script.js';
import type { Connection, Result } from '#adapters/hosts/ssh/connection.js';
import { isLoopback, parseJoinUrl } from '#core/fleet/join-urls.js';
import { type Known, known, unknown, valueOr } from '#core/state/observed/known.js';
import { quote } from '#core/text/quoting.js';

/** One kubectl invocation. No argument may contain a line break. */
export interface KubectlCall {
  /** Arguments that start with `etcd-snapshot` are passed to k3s instead of kubectl. */
  readonly args: readonly string[];
  /** One line of standard input, as for `create -f -`. */
  readonly input?: string;
  /** k3s serves this path to the administrator only on a loopback address. */
  readonly needsLoopback?: boolean;
}

/**
 * - `refused`: kubectl failed, possibly because the API server is down.
 * - `unreachable`: no server could be reached.
 * - `timed-out`: the call may still have taken effect.
 */
export type KubectlResult =
  | { readonly kind: 'ok'; readonly text: string }
  | { readonly kind: 'refused' | 'unreachable' | 'timed-out'; readonly why: string };

/** kubectl on one server, connected to that server's own API. */
export interface Kubectl {
  /** The host's inventory name. */
  readonly host: string;
  /** Runs the calls in order, in one remote command that takes at most `seconds`. */
  run(calls: readonly KubectlCall[], seconds?: number): Promise<readonly KubectlResult[]>;
}

/** Part of kubectl's error for a custom resource that is not installed. */
export const UNKNOWN_TYPE = "doesn't have a resource type";

export const DEFAULT_TIMEOUT_SECONDS = 45;
/** Limits each request as well, so that a hung request leaves time to try another server. */
const REQUEST_TIMEOUT = '--request-timeout=10s';

const SCRIPT = remoteScript('adapters/kubernetes/kubectl/kubectl.sh');

export function isRead({ args }: KubectlCall): boolean {
  return args[0] === 'get' || args.slice(0, 2).join(' ') === 'config view';
}

/** Runs kubectl, and k3s's snapshot command, on a server. */
export function kubectlOn(host: string, connection: Connection, commands: K3sCommands): Kubectl {
  const { execPrefix = [], k3s, dataDir } = commands;
  return withLoopbackRetry({
    host,
    async run(calls, seconds = DEFAULT_TIMEOUT_SECONDS) {
      const mark = randomUUID();
      // A new shell and a container entry cost more than a query, so queries share a script that keeps running. Writes
      // do not: a process in the container outlives a timeout on the host, and would go on to the remaining calls.
      const onlyReads = calls.every(isRead);
      const entersOnce = onlyReads && execPrefix.length > 0;
      const script = entersOnce ? [...execPrefix, 'sh', '-c', SCRIPT].map(quote).join(' ') : SCRIPT;
      // A script that runs inside the container calls kubectl without `docker exec`.
      const kubectl = commands.kubectl.slice(entersOnce ? execPrefix.length : 0);
      const lines = calls.flatMap(({ args, input = '' }) => {
        // k3s stops parsing flags at the first positional argument.
        const command =
          args[0] === 'etcd-snapshot'
            ? [...k3s, ...args.toSpliced(2, 0, `--data-dir=${dataDir}`)]
            : [...kubectl, ...args, REQUEST_TIMEOUT];
        return [mark, String(command.length), ...command, input];
      });
      if (lines.some((line) => /[\n\0]/.test(line))) throw new Error(`A kubectl call contains a line break: ${lines}`);
      const input = lines.map((line) => `${line}\n`).join('');
      const isAnswered = (stdout: string): boolean => stdout.endsWith('\n') && stdout.split(mark).length > calls.length;
      const result =
        onlyReads && connection.ask !== undefined
          ? await connection.ask(script, { input, isAnswered, seconds })
          : await connection.run(script, input, seconds);
      const results = result.kind === 'done' ? parseResults(result.stdout, mark, host) : [];
      return calls.map((_, index) => results[index] ?? scriptFailure(host, result));
    },
  });
}

/**
 * With `bind-address`, the admin kubeconfig names that address. k3s listens on loopback as well, so a refused
 * request that needs loopback is repeated there.
 */
function withLoopbackRetry(server: Kubectl): Kubectl {
  const retry = async ({ args }: KubectlCall): Promise<KubectlResult | undefined> => {
    const target = parseJoinUrl(valueOr(await readApiUrl(server), ''));
    if (target === null || isLoopback(target.host)) return undefined;
    return (await server.run([{ args: [...args, `--server=https://127.0.0.1:${target.port}`] }]))[0];
  };
  return {
    host: server.host,
    async run(calls, seconds) {
      const results = await server.run(calls, seconds);
      return Promise.all(
        results.map(async (result, index) => {
          const call = calls[index];
          return result.kind === 'refused' && call?.needsLoopback ? ((await retry(call)) ?? result) : result;
        }),
      );
    },
  };
}

/** Prints the API URL in the server's admin kubeconfig. No request is sent, so a refusal shows an unusable kubectl. */
export const PRINT_API_URL: KubectlCall = {
  args: ['config', 'view', '--minify', '--output=jsonpath={.clusters[0].cluster.server}'],
};

export async function readApiUrl(server: Kubectl): Promise<Known<string>> {
  const [result] = await server.run([PRINT_API_URL]);
  return parseApiUrl(server, result);
}

export function parseApiUrl(server: Kubectl, result: KubectlResult | undefined): Known<string> {
  if (result?.kind !== 'ok') return unknown(result?.why ?? `${server.host}: kubectl did not run`);
  const url = result.text.trim();
  return parseJoinUrl(url) === null ? unknown(`${server.host}: the kubeconfig names no https server`) : known(url);
}

/** Returns fewer results than calls if the output is incomplete. */
function parseResults(stdout: string, mark: string, host: string): readonly KubectlResult[] {
  // Captures a call's output, its exit status and its error. Only a line feed ends the error. `.` would also stop at a
  // carriage return, and the call would then get the status of the next one.
  const each = new RegExp(`([^]*?)\\n${mark} (\\d+) ([^\\n]*)\\n`, 'g');
  return [...stdout.matchAll(each)].map(([, text = '', status, stderr = '']) =>
    status === '0' ? { kind: 'ok', text } : refusal(host, stderr.trim() || `exit status ${status}`),
  );
}

/** The result of a call for which the script printed nothing. */
function scriptFailure(host: string, result: Result): KubectlResult {
  if (result.kind === 'unreachable') return { kind: 'unreachable', why: result.message };
  if (result.kind === 'timed-out') {
    return { kind: 'timed-out', why: `${host}: kubectl timed out after ${result.seconds} seconds` };
  }
  const error = result.kind === 'exited' ? result.stderr.trim() : '';
  return refusal(host, error || 'kubectl did not run');
}

function refusal(host: string, error: string): KubectlResult {
  return { kind: 'refused', why: `${host}: ${oneLine(error)}` };
}

/** `object` must include `apiVersion` and `kind`. */
export function create(object: object): KubectlCall {
  // With validation, kubectl would download the whole API schema first.
  return { args: ['create', '--filename=-', '--validate=false'], input: JSON.stringify(object) };
}

/** The arguments that apply a JSON merge patch, in which null deletes a field. */
export function mergePatch(object: readonly string[], patch: object): readonly string[] {
  return ['patch', ...object, '--type=merge', `--patch=${JSON.stringify(patch)}`];
}
