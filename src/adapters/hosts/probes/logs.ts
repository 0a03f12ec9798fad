// Picks the lines of a k3s log that explain why a node does not start or join.
//
// The level alone does not find them. k3s logs why it keeps waiting at the level info, and a setting that differs
// between servers as a warning, while its components log the consequences as errors:
//
//   level=info msg="Failed to test etcd connection: this server is not a member of the etcd cluster. …"
//   E0301 12:00:10.248667 1102 server.go:666] "Failed to retrieve node info" err="apiserver not ready"
//
// The lines are therefore sorted into kinds, which take turns, so that no kind can crowd out another.

import { dockerCommand, type Host } from '#core/fleet/fleet.js';
import { quote } from '#core/text/quoting.js';
import { shortenLine } from '#core/text/shorten.js';
import { redactSecrets, rememberSecret } from '../remote/redact-secrets.js';
import type { Connection } from '../ssh/connection.js';

const MAX_LINES = 5;

/** k3s compares the members' names and peer URLs with its own, and tries again for ever if none matches. */
export const NO_MEMBERSHIP = /this server is (?:a )?not a member of the etcd cluster/;

/** The kinds of lines that may hold the cause, with the likeliest first. A line has the first kind that matches. */
const KINDS: readonly RegExp[] = [
  // A guard has kept k3s from starting, or k3s has exited. Current releases log most exits as a shutdown request at the
  // level error. A request without a cause, and so without the colon, is an ordinary stop.
  /fleet-role: |Shutdown request received: |level"?[=:]"?(?:fatal|panic)|^(?:Error|FATA|panic|fatal error|flag|Incorrect|F\d{4} )/,
  // A container's entrypoint, ours or the collection's, has refused to start k3s.
  /^(?:node-entrypoint|github-runner-node): (?!k3s exited|\S+ is a peer)/,
  NO_MEMBERSHIP,
  // Every server that starts answers its own agent with the error "runtime core not ready", which explains nothing.
  /(?:level=error|^ERRO)(?!.*runtime core not ready)/,
  // k3s tries something again and again.
  /^(?:level=info msg="|INFO\S* )(?:Failed|Unable) /,
  // An error of a Kubernetes component or of etcd.
  /^E\d{4} |"level":"error"/,
  // k3s waits, and gives the reason after a colon.
  /^(?:level=info msg="|INFO\S* )(?:Waiting|Polling|Retrying) [^:"]*: /,
  /^(?:level=warn|WARN)/,
  // etcd logs a peer that it cannot reach as a warning.
  /^\{"level":"warn".*"error":/,
];

/** A line of k3s, of a Go program's stack trace or of systemd. */
const PROGRAM_LINE =
  /^(?:level=|[A-Z]{4}\[|[IWEF]\d{4} |[{\s]|Trace\[|Start|Stop|Failed to start)|\.service\b|k3s exited/;
const TAILSCALED_LINE = /^\d{4}\/\d\d\/\d\d /;

interface LogOptions {
  /** Set for the log of a unit or a container, as opposed to the output of a script. */
  readonly isK3sLog?: boolean;
  readonly maxLines?: number;
}

/** The distinct lines that may hold the cause, in the log's order, or else its last lines. Secrets are masked. */
export function relevantLines(log: string, options: LogOptions = {}): readonly string[] {
  const { isK3sLog = false, maxLines = MAX_LINES } = options;
  const lines = withoutRepetitions(
    redactSecrets(log, { isK3sLog })
      .split('\n')
      .map((line) => line.replace(/^time="[^"]*" /, '').trimEnd())
      .filter((line) => line !== ''),
  );
  const ranked = takeTurns(lines);
  // Some refusals of the collection's entrypoint have no prefix. Only the tailscaled that it has started logs after them.
  const last = lines.findLast((line) => !TAILSCALED_LINE.test(line)) ?? '';
  const mayBeRefusal = isK3sLog && ranked.length > 0 && !ranked.includes(last) && !PROGRAM_LINE.test(last);
  const chosen = (mayBeRefusal ? ranked.toSpliced(1, 0, last) : ranked).slice(0, maxLines);
  const relevant = chosen.length > 0 ? lines.filter((line) => chosen.includes(line)) : lines.slice(-maxLines);
  return relevant.map(shortenLine);
}

/** The one of the `relevantLines` that most likely holds the cause. */
export function findLikeliestLine(lines: readonly string[]): string | undefined {
  return takeTurns(lines)[0] ?? lines.at(-1);
}

/** Keeps the last of the lines that differ only in their numbers, such as a time, a process ID or a port. */
function withoutRepetitions(lines: readonly string[]): readonly string[] {
  const shapes = lines.map((line) => line.replace(/ *\d+/g, '0'));
  const lastIndexes = new Set(new Map(shapes.map((shape, index) => [shape, index])).values());
  return lines.filter((_, index) => lastIndexes.has(index));
}

/** The latest line of each kind, then the line before that of each kind, and so on. */
function takeTurns(lines: readonly string[]): readonly string[] {
  const byKind = Map.groupBy(lines.toReversed(), (line) => KINDS.find((kind) => kind.test(line)));
  return KINDS.flatMap((kind) => (byKind.get(kind) ?? []).map((line, turn) => ({ line, turn })))
    .toSorted((a, b) => a.turn - b.turn)
    .map(({ line }) => line);
}

/** Reads the recent log of a unit or container. The result is empty if the log cannot be read. */
export async function readLog(
  connection: Connection,
  host: Host,
  service: string,
  maxLines: number = MAX_LINES,
): Promise<readonly string[]> {
  if (host.runtime === 'compose') await rememberContainerSecrets(connection, host, service);
  const command =
    host.runtime === 'compose'
      ? [...dockerCommand(host), 'logs', '--since=15m', '--tail=200', service]
      : ['journalctl', '--quiet', '--no-pager', '--output=cat', '--since=-15min', '--lines=200', `--unit=${service}`];
  const result = await connection.run(`${command.map(quote).join(' ')} 2>&1`, '', 15);
  return result.kind === 'done' ? relevantLines(result.stdout, { isK3sLog: true, maxLines }) : [];
}

/** An observation leaves a container's secrets on the host, but its log may quote them. */
async function rememberContainerSecrets(connection: Connection, host: Host, container: string): Promise<void> {
  const command = [...dockerCommand(host), 'inspect', '--format={{range .Config.Env}}{{println .}}{{end}}', container];
  const result = await connection.run(command.map(quote).join(' '), '', 15);
  if (result.kind !== 'done') return;
  for (const [, name = '', value = ''] of result.stdout.matchAll(/^(\w+)=(.*)$/gm)) rememberSecret(name, value);
}
