// Finds what an agent's unit runs besides k3s. A demoted server copies that unit, and would run it as root next to the
// cluster's keys. Directives that open a path, such as `StandardOutput=file:PATH`, count as commands too.

import type { ConfigProblem } from '#core/state/role-change/config-problem.js';
import { redactSecrets } from '../../remote/redact-secrets.js';
import { sha256 } from '../../sha256.js';
import { type K3sService, textOf } from '../config/settings-files.js';
import type { Machine } from '../machine.js';

/** What the k3s installer and the provisioning tools write. Hosts installed at different times differ in these. */
const STOCK_COMMANDS: readonly RegExp[] = [
  /^ExecStart=\/usr\/(?:local\/)?bin\/k3s(?: --debug)?$/,
  /^ExecStartPre=-?(?:\/usr)?\/sbin\/modprobe (?:br_netfilter|overlay)$/,
  /^ExecStartPre=\/bin\/sh -xc '! \/usr\/bin\/systemctl is-enabled --quiet nm-cloud-setup\.service(?: 2>\/dev\/null)?'$/,
];
/** These open nothing, or are checked as settings. */
const OTHER_DIRECTIVE = /^\s*(?:Description|Documentation|Environment|EnvironmentFile|RequiresMountsFor|Condition\w+)=/;

interface Command {
  readonly path: string;
  /** `DIRECTIVE=VALUE`, without the role and the flags of k3s. It may hold a secret. */
  readonly line: string;
}

/** As systemd does, drops comments before it joins continued lines. */
function splitUnitLines(text: string): readonly string[] {
  const lines = text.split(/\r\n|[\r\n\0]/).filter((line) => !/^[ \t]*[#;]/.test(line));
  return lines
    .join('\n')
    .replace(/\\./gs, (pair) => (pair === '\\\n' ? ' ' : pair))
    .split('\n');
}

/** The line in the form of `Command.line`. Null if it runs and opens nothing, or is one of `STOCK_COMMANDS`. */
function parseCommand(text: string): string | null {
  const [, directive, value = ''] = /^(\w+) ?= ?(.+)$/.exec(text.replace(/\s+/g, ' ').trim()) ?? [];
  if (directive === undefined || OTHER_DIRECTIVE.test(text)) return null;
  if (!directive.startsWith('Exec') && !value.includes('/')) return null;
  // A semicolon starts another command.
  const isSingleStart = directive === 'ExecStart' && !value.includes(' ; ');
  const roleAndFlags = / (["']?)(?:server|agent)\1(?: .*)?$/;
  const line = `${directive}=${isSingleStart ? value.replace(roleAndFlags, '') : value}`;
  return STOCK_COMMANDS.some((stock) => stock.test(line)) ? null : line;
}

function listCommands({ files, others }: K3sService): readonly Command[] {
  const units = files.flatMap((file) => (file.kind === 'command' ? { path: file.path, text: textOf(file) } : []));
  return [...units, ...others].flatMap(({ path, text }) =>
    splitUnitLines(text ?? '')
      .flatMap((each) => parseCommand(each) ?? [])
      .map((line) => ({ path, line })),
  );
}

/** Digests of the commands in the host's agent units, to compare with other agents. Undefined without such a unit. */
export function agentCommands({ units }: Machine): readonly string[] | undefined {
  const agents = units.filter(({ role }) => role === 'agent');
  return agents.length === 0 ? undefined : [...new Set(agents.flatMap(listCommands).map(({ line }) => sha256(line)))];
}

/** Warns of each command that is new to the host in a service that was derived from `agent`. */
export function checkCommands(service: K3sService, { units, host }: Machine, agent: Machine): readonly ConfigProblem[] {
  const own = new Set(units.flatMap(listCommands).map(({ line }) => line));
  return listCommands(service)
    .filter(({ line }) => !own.has(line))
    .map(({ path, line }) => ({
      reason: 'agent-command',
      severity: 'warning',
      // An argument may be a secret in a form that no pattern recognises.
      evidence: `${host.name} would get ${redactSecrets(line.replace(/ .*/, ' …'))} from ${path} on ${agent.host.name}. That line would have root access to any cluster keys on ${host.name}.`,
      fix: `Unless your provisioning wrote it, remove it from ${agent.host.name} first.`,
      command: sha256(line),
    }));
}
