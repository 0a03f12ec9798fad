import { dockerCommand, type Host } from '../fleet/fleet.js';
import { quote } from './scripts.js';
import type { Connection } from './ssh/connection.js';

const MAX_LINES = 5;
const MAX_LINE_LENGTH = 400;
const ERROR_LINE = /fleet-role: |level"?[=:]"?(?:fatal|error)|^(?:Error|FATA|ERRO|panic|flag|Incorrect|[EF]\d{4} )/;

/** Masks k3s and Tailscale tokens, credentials in URLs, and the values of settings that are named like secrets. */
export function redactSecrets(text: string): string {
  return text
    .replace(/K10\w+::\S+|\b[th]skey-[\w-]+|\b[a-z0-9]{6}\.[a-z0-9]{16}\b/g, '***')
    .replace(/(?<=:\/\/)[^\s/]+(?=@)/g, '***')
    .replace(
      /((?:token|password|secret|key)\\?"?(?:=|: ?)|--[\w-]*(?:token|password|secret|key) |\b(?:Bearer|Basic) )(?:\\?"[^"]*"|'[^']*'|\S+)/gi,
      '$1***',
    );
}

/** The latest distinct errors in a log, or its last lines if it has none. Secrets are masked. */
export function relevantLines(log: string): readonly string[] {
  const lines = log.split('\n').filter((line) => line.trim() !== '');
  const errors = lines.filter((line) => ERROR_LINE.test(line));
  const shown = (errors.length > 0 ? errors : lines).map((line) =>
    redactSecrets(line.replace(/^time="[^"]*" /, '')).slice(0, MAX_LINE_LENGTH),
  );
  return [...new Set(shown.toReversed())].slice(0, MAX_LINES).toReversed();
}

/** Reads the recent log of a unit or container. The result is empty if the log cannot be read. */
export async function readLog(connection: Connection, host: Host, service: string): Promise<readonly string[]> {
  const command =
    host.runtime === 'compose'
      ? [...dockerCommand(host), 'logs', '--since=15m', '--tail=200', service]
      : ['journalctl', '--quiet', '--no-pager', '--output=cat', '--since=-15min', '--lines=200', `--unit=${service}`];
  const result = await connection.run(`${command.map(quote).join(' ')} 2>&1`, '', 15);
  return result.kind === 'done' ? relevantLines(result.stdout) : [];
}
