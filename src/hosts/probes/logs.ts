import { dockerCommand, type Host } from '../../fleet/fleet.js';
import { quote } from '../../text/quoting.js';
import { redactSecrets, rememberSecret } from '../remote/redact-secrets.js';
import type { Connection } from '../ssh/connection.js';

const MAX_LINES = 5;
const MAX_LINE_LENGTH = 400;
const GUARD_MESSAGE = /fleet-role: /;
const ERROR_LEVEL = /level"?[=:]"?(?:fatal|error)/;
const ERROR_PREFIX = /^(?:Error|FATA|ERRO|panic|flag|Incorrect|[EF]\d{4} )/;

const isError = (line: string): boolean =>
  [GUARD_MESSAGE, ERROR_LEVEL, ERROR_PREFIX].some((pattern) => pattern.test(line));
const withoutTimestamp = (line: string): string => line.replace(/^time="[^"]*" /, '');

/** The latest distinct errors in a log, or its last lines if it has none. Secrets are masked. */
export function relevantLines(log: string, { isK3sLog = false } = {}): readonly string[] {
  const lines = redactSecrets(log, { isK3sLog })
    .split('\n')
    .filter((line) => line.trim() !== '');
  const errors = lines.filter(isError);
  const relevant = errors.length > 0 ? errors : lines;
  const shortened = relevant.map((line) => withoutTimestamp(line).slice(0, MAX_LINE_LENGTH));
  const distinct = shortened.filter((line, index) => shortened.lastIndexOf(line) === index);
  return distinct.slice(-MAX_LINES);
}

/** Reads the recent log of a unit or container. The result is empty if the log cannot be read. */
export async function readLog(connection: Connection, host: Host, service: string): Promise<readonly string[]> {
  if (host.runtime === 'compose') await rememberContainerSecrets(connection, host, service);
  const command =
    host.runtime === 'compose'
      ? [...dockerCommand(host), 'logs', '--since=15m', '--tail=200', service]
      : ['journalctl', '--quiet', '--no-pager', '--output=cat', '--since=-15min', '--lines=200', `--unit=${service}`];
  const result = await connection.run(`${command.map(quote).join(' ')} 2>&1`, '', 15);
  return result.kind === 'done' ? relevantLines(result.stdout, { isK3sLog: true }) : [];
}

/** An observation leaves a container's secrets on the host, but its log may quote them. */
async function rememberContainerSecrets(connection: Connection, host: Host, container: string): Promise<void> {
  const command = [...dockerCommand(host), 'inspect', '--format={{range .Config.Env}}{{println .}}{{end}}', container];
  const result = await connection.run(command.map(quote).join(' '), '', 15);
  if (result.kind !== 'done') return;
  for (const [, name = '', value = ''] of result.stdout.matchAll(/^(\w+)=(.*)$/gm)) rememberSecret(name, value);
}
