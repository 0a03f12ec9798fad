import { randomUUID } from 'node:crypto';
import { isLoopback, parseJoinUrl } from '../fleet/join-url.js';
import type { K3sCommands } from '../hosts/hosts.js';
import type { Connection, Result } from '../hosts/ssh/connection.js';
import { type Known, known, unknown, valueOr } from '../plan/observation.js';

/** One call of kubectl. No word may hold a line break. */
export interface KubectlCall {
  /** Its arguments. `etcd-snapshot …` is a command of k3s itself and goes there. */
  readonly args: readonly string[];
  /** One line for its standard input (`create -f -`); "" for nothing. */
  readonly input?: string;
  /** k3s serves this path to the administrator only on a loopback address. */
  readonly needsLoopback?: boolean;
}

/**
 * `refused`: kubectl said no, by itself or because its API does not answer; `unreachable`: nobody could be asked;
 * `timed-out`: it may be done all the same.
 */
export type KubectlResult =
  | { readonly kind: 'answered'; readonly text: string }
  | { readonly kind: 'refused' | 'unreachable' | 'timed-out'; readonly why: string };

/** kubectl on one server host: it asks the API of that server. */
export interface Kubectl {
  /** The host's inventory name. */
  readonly host: string;
  /** Asks one question after the other, by one remote command that takes at most `seconds`. */
  run(questions: readonly KubectlCall[], seconds?: number): Promise<readonly KubectlResult[]>;
}

/** Bounds a remote command of a few short questions. */
const ASK_SECONDS = 45;
/** Bounds each request by itself too, so that one that hangs leaves time for another server. */
const REQUEST_TIMEOUT = '--request-timeout=10s';

/**
 * Input: the line that ends each answer, and for each question the number of its words, the words, and what it reads.
 * Words are data here: no shell ever reads them as a command. Of what kubectl complains its log lines are left out.
 */
const SCRIPT = `
IFS= read -r mark
errors=$(mktemp) || exit 1
while IFS= read -r count; do
  set --
  while [ "$count" -gt 0 ]; do
    IFS= read -r word
    set -- "$@" "$word"
    count=$((count - 1))
  done
  IFS= read -r input
  printf '%s\\n' "$input" | "$@" 2>"$errors"
  printf '\\n%s %s %s\\n' "$mark" "$?" "$(grep -v '^[EIW][0-9]' "$errors" | tail -n 2 | tr '\\n' ' ')"
done
rm -f "$errors"
`;

/** Runs kubectl, and k3s's snapshot command, on a server. */
export function kubectlOn(host: string, connection: Connection, { kubectl, k3s, dataDir }: K3sCommands): Kubectl {
  return withLoopbackRetry({
    host,
    async run(questions, seconds = ASK_SECONDS) {
      const mark = randomUUID();
      const lines = questions.flatMap(({ args, input = '' }) => {
        // k3s stops parsing flags at the first positional argument.
        const command =
          args[0] === 'etcd-snapshot'
            ? [...k3s, ...args.toSpliced(2, 0, `--data-dir=${dataDir}`)]
            : [...kubectl, ...args, REQUEST_TIMEOUT];
        return [String(command.length), ...command, input];
      });
      if (lines.some((line) => /[\n\0]/.test(line))) throw new Error(`a line break in a call of kubectl: ${lines}`);
      const result = await connection.run(SCRIPT, `${[mark, ...lines].join('\n')}\n`, seconds);
      const answers = result.kind === 'done' ? answersIn(result.stdout, mark, host) : [];
      return questions.map((_, index) => answers[index] ?? withoutAnswer(host, result));
    },
  });
}

/**
 * With `bind-address`, the admin kubeconfig names that address. k3s listens on loopback as well, so a refused request that
 * needs loopback is repeated there.
 */
function withLoopbackRetry(server: Kubectl): Kubectl {
  const retry = async ({ args }: KubectlCall): Promise<KubectlResult | undefined> => {
    const target = parseJoinUrl(valueOr(await readApiUrl(server), ''));
    if (target === null || isLoopback(target.host)) return undefined;
    return (await server.run([{ args: [...args, `--server=https://127.0.0.1:${target.port}`] }]))[0];
  };
  return {
    host: server.host,
    async run(questions, seconds) {
      const answers = await server.run(questions, seconds);
      return Promise.all(
        answers.map(async (answer, index) => {
          const question = questions[index];
          return answer.kind === 'refused' && question?.needsLoopback ? ((await retry(question)) ?? answer) : answer;
        }),
      );
    },
  };
}

/** The API URL in the server's admin kubeconfig. No request is sent, so an unknown result means that kubectl is unusable. */
export async function readApiUrl(server: Kubectl): Promise<Known<string>> {
  const args = ['config', 'view', '--minify', '--output=jsonpath={.clusters[0].cluster.server}'];
  const [answer] = await server.run([{ args }]);
  if (answer?.kind !== 'answered') return unknown(answer?.why ?? `${server.host}: kubectl did not run`);
  const url = answer.text.trim();
  return parseJoinUrl(url) === null ? unknown(`${server.host}: the kubeconfig names no https server`) : known(url);
}

/** The answers in what the script printed, as far as they are there. */
function answersIn(stdout: string, mark: string, host: string): readonly KubectlResult[] {
  const each = new RegExp(`([^]*?)\\n${mark} (\\d+) (.*)\\n`, 'g');
  return [...stdout.matchAll(each)].map(([, text = '', status, said = '']) =>
    status === '0'
      ? { kind: 'answered', text }
      : failed('refused', `${host}: ${said.trim() || `exit status ${status}`}`),
  );
}

/** What the end of the whole script says about a question that has no answer. */
function withoutAnswer(host: string, result: Result): KubectlResult {
  if (result.kind === 'unreachable') return failed('unreachable', result.message);
  if (result.kind === 'timed-out') {
    return failed('timed-out', `${host}: kubectl gave no answer within ${result.seconds} seconds`);
  }
  return failed('refused', `${host}: ${(result.kind === 'exited' && result.stderr.trim()) || 'kubectl did not run'}`);
}

function failed(kind: 'refused' | 'unreachable' | 'timed-out', why: string): KubectlResult {
  // What a program says is data: one line, bounded, without control characters.
  return { kind, why: why.replace(/\p{Cc}+/gu, ' ').slice(0, 400) };
}

/** Makes an object; `apiVersion` and `kind` are in it. */
export function create(object: object): KubectlCall {
  // Unless told not to, kubectl fetches the API's whole schema first.
  return { args: ['create', '--filename=-', '--validate=false'], input: JSON.stringify(object) };
}
