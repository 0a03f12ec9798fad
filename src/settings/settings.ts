import { UserError } from '../errors.js';
import { isUserName } from '../fleet/topology/connection.js';
import { hasControlCharacter } from '../fleet/variable-reader.js';
import { COMMAND_INPUTS, commandNamed, MODES, type Mode, modesWhere } from '../operations/command-properties.js';
import { bareOption, byFrontEnd, type OptionName, option, optionNamed } from '../options.js';
import { IGNORABLE_CHECKS } from '../preflight/check.js';
import { formatList } from '../text/lists.js';
import { translateInputs } from './deprecated-inputs.js';

export const DRAIN_MODES = ['wait', 'evict', 'none'] as const;

/** The validated inputs of the Action or CLI. Empty inputs take their defaults. */
export interface Settings {
  readonly mode: 'auto' | Mode;
  readonly host: string | null;
  /** These two apply only to recover. */
  readonly snapshot: string | null;
  readonly confirm: string | null;
  readonly abandon: boolean;
  /** The shell command that restarts or upgrades one host. */
  readonly command: string | null;
  readonly allowUnchanged: boolean;
  /** Replaces the base URL of k3s's release downloads. It has no trailing slash. */
  readonly k3sMirror: string | null;
  /** `owner/name`, a git URL or a path. Null selects the workflow's repository. */
  readonly repository: string | null;
  readonly ref: string | null;
  readonly baseRef: string | null;
  readonly branch: string | null;
  readonly token: string | null;
  readonly inventory: string | null;
  readonly playbookDir: string | null;
  readonly layout: 'auto' | 'ordered' | 'groups';
  /** The three group lists override discovery by group name, unless they are empty. */
  readonly clusterGroups: readonly string[];
  readonly serverGroups: readonly string[];
  readonly agentGroups: readonly string[];
  readonly vaultPassword: string | null;
  readonly observe: boolean;
  readonly measure: boolean;
  /** Unparsed PEM text. */
  readonly sshPrivateKey: string | null;
  readonly sshKnownHosts: string | null;
  readonly sshUser: string | null;
  readonly becomePassword: string | null;
  readonly checkRun: boolean;
  readonly checkName: string | null;
  readonly comment: boolean;
  /** `declared` leaves it to the inventory. */
  readonly rollout: 'declared' | 'none' | 'servers' | 'all';
  readonly installGuards: 'auto' | 'always' | 'never';
  readonly drain: (typeof DRAIN_MODES)[number];
  readonly runnerSelector: string;
  /** All timeouts are in seconds. */
  readonly drainTimeout: number;
  readonly stepTimeout: number;
  readonly lockTimeout: number;
  readonly parallelism: number;
  readonly requireReviewedPlan: boolean;
  readonly forceUnreachable: boolean;
  readonly allowRollback: boolean;
  readonly ignorePreflight: readonly string[];
  readonly driftIssue: boolean;
  readonly dryRun: boolean;
}

/**
 * Validates all inputs. `readInput` returns an empty string for an unset input.
 * @throws UserError with the name of the invalid input and its accepted values.
 */
export function readSettings(readInput: (name: string) => string): Settings {
  const read = translateInputs(readInput);
  const text = (name: OptionName): string | null => {
    const value = read(name).trim();
    return value === '' ? null : value;
  };
  const line = (name: OptionName): string | null => {
    const value = text(name);
    if (value === null || !hasControlCharacter(value)) return value;
    throw new UserError(`The ${optionNamed(name)} is ${quote(value)}. Use one line without control characters.`);
  };
  const choice = <T extends string>(name: OptionName, choices: readonly T[], fallback: T): T => {
    const value = text(name);
    if (value === null) return fallback;
    const found = choices.find((candidate) => candidate === value);
    if (found === undefined)
      throw new UserError(`The ${optionNamed(name)} is ${quote(value)}. Use one of ${choices.join(', ')}.`);
    return found;
  };
  const boolean = (name: OptionName, fallback: boolean, accepted = 'true or false'): boolean => {
    const value = text(name);
    if (value === null) return fallback;
    if (/^(?:true|True|TRUE)$/.test(value)) return true;
    if (/^(?:false|False|FALSE)$/.test(value)) return false;
    throw new UserError(`The ${optionNamed(name)} is ${quote(value)}. Use ${accepted}.`);
  };
  const settings: Settings = {
    mode: choice('mode', ['auto', ...MODES], 'auto'),
    host: line('host'),
    snapshot: snapshotPath(line('snapshot')),
    confirm: line('confirm'),
    abandon: boolean('abandon', false),
    command: text('command'),
    allowUnchanged: boolean('allow-unchanged', false),
    k3sMirror: mirrorUrl(line('k3s-mirror')),
    repository: line('repository'),
    ref: line('ref'),
    baseRef: line('base-ref'),
    branch: line('branch'),
    token: text('token'),
    inventory: line('inventory'),
    playbookDir: line('playbook-dir'),
    layout: choice('layout', ['auto', 'ordered', 'groups'], 'auto'),
    clusterGroups: readList('cluster-groups', text('cluster-groups')),
    serverGroups: readList('server-groups', text('server-groups')),
    agentGroups: readList('agent-groups', text('agent-groups')),
    vaultPassword: text('vault-password'),
    observe: boolean('observe', false),
    measure: boolean('measure', false),
    sshPrivateKey: text('ssh-private-key'),
    sshKnownHosts: text('ssh-known-hosts'),
    sshUser: userName(line('ssh-user')),
    becomePassword: becomePassword(text('become-password')),
    checkRun: boolean('check-run', true),
    checkName: line('check-name'),
    comment: boolean('comment', false),
    rollout:
      (['all', 'none'] as const).find((each) => each === text('rollout')) ??
      (boolean('rollout', false, 'true, false, all or none') ? 'servers' : 'declared'),
    installGuards: choice('install-guards', ['auto', 'always', 'never'], 'auto'),
    drain: choice('drain', DRAIN_MODES, 'wait'),
    runnerSelector: line('runner-selector') ?? 'actions-ephemeral-runner=True',
    drainTimeout: duration('drain-timeout', text('drain-timeout'), 3600, 1),
    // k3s may need most of five minutes for one membership change (docs/development/k3s-facts.md).
    stepTimeout: duration('step-timeout', text('step-timeout'), 600, 300),
    lockTimeout: duration('lock-timeout', text('lock-timeout'), 1800, 1),
    parallelism: parallelism(text('parallelism') ?? '20'),
    requireReviewedPlan: boolean('require-reviewed-plan', false),
    forceUnreachable: boolean('force-unreachable', false),
    allowRollback: boolean('allow-rollback', false),
    ignorePreflight: readIgnoredChecks(text('ignore-preflight')),
    driftIssue: boolean('drift-issue', false),
    dryRun: boolean('dry-run', false),
  };

  const command = commandNamed(settings.mode);
  if (command?.host === 'required' && settings.host === null) {
    throw new UserError(
      `The ${settings.mode} command requires a host. Pass its inventory name as the ${hostSource()}.`,
    );
  }
  if (settings.host !== null && (command?.host ?? 'none') === 'none') {
    const modes = formatList(
      modesWhere(({ host }) => host !== 'none'),
      MODES.length,
    );
    throw new UserError(`Only ${modes} accept a host. Remove the ${hostSource()}.`);
  }
  const misplaced = COMMAND_INPUTS.find((name) => settings[name] && !command?.inputs.includes(name));
  if (misplaced !== undefined) {
    const modes = modesWhere(({ inputs }) => inputs.includes(misplaced))
      .join(', ')
      .replace(/, (?=\w+$)/, ' or ');
    throw new UserError(`Only ${modes} accepts the ${optionNamed(misplaced)}. Remove it, or use the ${modes} command.`);
  }
  if (settings.command !== null && !settings.command.includes('FLEET_ROLE_HOST')) {
    throw new UserError(
      `The ${optionNamed('command')} does not mention FLEET_ROLE_HOST, so it would not be limited to the drained host. For a command that suits your playbook, see docs/playbooks.md. In a shell, put the whole command in single quotes.`,
    );
  }
  const isRestart = command?.inputs.includes('command') === true && !command.upgrades;
  if (settings.allowUnchanged && (!isRestart || (settings.command === null && !settings.abandon))) {
    throw new UserError(
      `Only a restart with the ${optionNamed('command')} can leave a node unchanged. Remove the ${optionNamed('allow-unchanged')}, or see docs/playbooks.md#one-node-at-a-time.`,
    );
  }
  return settings;
}

function hostSource(): string {
  return byFrontEnd({ action: option('host'), cli: 'HOST argument' });
}

/** Accepts a location from `k3s etcd-snapshot list`. */
function snapshotPath(value: string | null): string | null {
  const path = value?.replace(/^file:\/\/(?=\/)/, '') ?? null;
  if (path === null || path.startsWith('/') || !path.includes('/')) return path;
  throw new UserError(
    `The ${optionNamed('snapshot')} is ${quote(path)}. The file must be on the host to recover from: copy it there, and use its absolute path or its name in server/db/snapshots.`,
  );
}

/** The value is not quoted in the error, because it may contain a password. */
function mirrorUrl(value: string | null): string | null {
  if (value === null) return null;
  const url = URL.parse(value);
  if (url !== null && /^https?:$/.test(url.protocol) && !(url.username || url.password || url.search || url.hash))
    return url.href.replace(/\/+$/, '');
  throw new UserError(
    `The ${optionNamed('k3s-mirror')} must be an http or https URL without credentials or a query, such as https://mirror.example.org/k3s. fleet-role appends /VERSION/FILE to it.`,
  );
}

function parallelism(value: string): number {
  if (/^\d+$/.test(value) && Number(value) >= 1 && Number(value) <= 200) return Number(value);
  throw new UserError(`The ${optionNamed('parallelism')} is ${quote(value)}. Use a whole number from 1 to 200.`);
}

function becomePassword(value: string | null): string | null {
  if (value === null || !/[\r\n]/.test(value)) return value;
  throw new UserError(
    `The sudo password${byFrontEnd({ action: ` (${bareOption('become-password')})`, cli: '' })} has several lines. Provide only the password.`,
  );
}

function userName(value: string | null): string | null {
  if (value === null || isUserName(value)) return value;
  throw new UserError(
    `The ${optionNamed('ssh-user')} is ${quote(value)}. Use a user name of letters, digits, "_", ".", "-".`,
  );
}

function readList(input: OptionName, value: string | null): readonly string[] {
  const names = (value ?? '')
    .split(/[,\r\n]+/)
    .map((name) => name.trim())
    .filter((name) => name !== '');
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate !== undefined)
    throw new UserError(`The ${optionNamed(input)} lists ${quote(duplicate)} twice. Remove the duplicate.`);
  return names;
}

function readIgnoredChecks(value: string | null): readonly string[] {
  const codes = readList('ignore-preflight', value);
  const invalid = codes.find((code) => !IGNORABLE_CHECKS.some((each) => each === code));
  if (invalid === undefined) return codes;
  throw new UserError(
    `The ${optionNamed('ignore-preflight')} lists ${quote(invalid)}, which is not a check that can be ignored. Quorum and fencing rules always apply. Use any of ${IGNORABLE_CHECKS.join(', ')}.`,
  );
}

/** Parses `90`, `90s`, `5m` or `1h` into seconds. */
function duration(name: OptionName, value: string | null, fallback: number, min: number): number {
  if (value === null) return fallback;
  const match = /^(\d{1,9})([smh]?)$/.exec(value);
  const seconds =
    match === null ? Number.NaN : Number(match[1]) * { '': 1, s: 1, m: 60, h: 3600 }[match[2] as '' | 's' | 'm' | 'h'];
  // Node.js timers overflow at 2^31 milliseconds, which is about 24 days.
  if (seconds >= min && seconds <= 2_000_000) return seconds;
  throw new UserError(
    `The ${optionNamed(name)} is ${quote(value)}. Use a duration such as 600, 10m or 1h, of at least ${min}s and at most 23 days.`,
  );
}

function quote(value: string): string {
  const text = JSON.stringify(value);
  return text.length > 60 ? `${text.slice(0, 57)}…` : text;
}

/** The values to mask before anything is logged: each secret input and its individual lines. */
export function secretsOf(read: (name: string) => string): readonly string[] {
  const secrets = ['token', 'vault-password', 'become-password', 'ssh-private-key']
    .map(read)
    .filter((secret) => secret.trim() !== '');
  const lines = secrets.flatMap((secret) => secret.split(/\r?\n/)).map((line) => line.trim());
  // PEM boundary lines are not secret, and masking them would hide harmless text.
  return [...new Set([...secrets, ...lines.filter((line) => line.length >= 8 && !line.startsWith('-----'))])];
}
