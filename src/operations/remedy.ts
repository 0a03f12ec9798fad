import type { Role } from '../fleet/fleet.js';
import { shellWord } from '../text/quoting.js';
import type { MaintenanceMode } from './maintenance-record.js';

// These types are part of the plan and status JSON.

/** What the operator does about a refusal or a status problem. Every printed command is made from one. */
export interface Remedy {
  /** In order. A command that is refused has a remedy of its own, which replaces the remaining actions. */
  readonly actions: readonly RemedyAction[];
  /** Only for when `actions` cannot be done or do not help, as with a machine that is permanently lost. */
  readonly fallback?: readonly RemedyAction[];
}

export type RemedyAction = FleetRoleCommand | GitCommand | HostCommand | ManualAction;

/** Runs in the fleet repository. */
export type FleetRoleCommand =
  | { readonly kind: 'status' }
  | ({ readonly kind: 'apply' } & Switches)
  | ({ readonly kind: 'rejoin'; readonly host: string } & Switches)
  | ({ readonly kind: 'recover'; readonly host: string; readonly snapshot?: string } & Switches)
  | ({ readonly kind: 'purge-keys'; readonly host: string } & Switches)
  | ({ readonly kind: 'drain'; readonly host: string } & Switches)
  | ({ readonly kind: 'uncordon'; readonly host: string } & Switches)
  | MaintenanceCommand
  | MoveCommand;

/** Runs in the operator's clone of the fleet repository. */
export interface GitCommand {
  readonly kind: 'git';
  readonly args: readonly string[];
}

/** Edits the working tree so that `to` replaces the server `host`. The action includes committing that edit. */
export type MoveCommand = { readonly kind: 'move'; readonly host: string; readonly to: string } & Switches;

/** The kind `restart` is a command on a host. */
export type MaintenanceCommand = {
  readonly kind: 'maintenance';
  readonly mode: MaintenanceMode;
  readonly host?: string;
} & Switches;

const CHANGES_HOSTS: { readonly [K in FleetRoleCommand['kind']]: boolean } = {
  status: false,
  apply: true,
  rejoin: true,
  recover: true,
  'purge-keys': true,
  drain: true,
  uncordon: true,
  maintenance: true,
  move: false,
};

/** Such a command needs fleet-role to be enabled. */
export function isWritingCommand({ kind }: RemedyAction): boolean {
  return CHANGES_HOSTS[kind as FleetRoleCommand['kind']] === true;
}

const SWITCHES = {
  rollout: '--rollout',
  /** Only with `rollout`, whose value it is. */
  rolloutAgents: 'all',
  forceUnreachable: '--force-unreachable',
  allowRollback: '--allow-rollback',
  abandon: '--abandon',
  lost: '--lost',
} as const;

type Switch = keyof typeof SWITCHES;

export type Switches = { readonly [S in Switch]?: boolean } & { readonly ignorePreflight?: readonly string[] };

/** A shell command for one host. `read-log` includes fixing the error that the log shows. */
export interface HostCommand {
  readonly kind:
    | 'start'
    | 'stop'
    | 'restart'
    | 'read-log'
    | 'save-snapshot'
    | 'create-directory'
    | 'create-container'
    | 'start-engine'
    | 'start-services'
    | 'set-hostname'
    | 'delete-node'
    | 'delete-pods'
    | 'move-volumes'
    | 'scale-dns'
    | 'remove-files'
    | 'remove-guards';
  readonly host: string;
  readonly role: Role;
  readonly command: string;
}

/** Has no command, so the message describes it. */
export type ManualAction =
  /** Boot the machine, or repair the connection to it. */
  | { readonly kind: 'reconnect'; readonly host: string }
  | { readonly kind: 'power-off'; readonly host: string }
  /** Install k3s on this host, in the way that the message gives for its provisioning tool. */
  | { readonly kind: 'install'; readonly host: string }
  /** Commit this role for the host. `nobody` removes it. Another host may have to keep the server count odd. */
  | {
      readonly kind: 'declare';
      readonly host: string;
      readonly role: Role | 'nobody';
      /** The same edit adds the host to `fleet_role_lost_hosts`. */
      readonly lost?: boolean;
    }
  /** Commit `fleet_role_enabled: true`. */
  | { readonly kind: 'enable' }
  | { readonly kind: 'wait' }
  /** Do what the message says. */
  | { readonly kind: 'manual' };

export interface FixCommand {
  /** Where to run it. Null for the fleet repository. */
  readonly host: string | null;
  readonly command: string;
}

export const APPLY = { kind: 'apply' } as const;
export const STATUS = { kind: 'status' } as const;
export const MANUAL: Remedy = { actions: [{ kind: 'manual' }] };

export function remedyOf(...actions: readonly RemedyAction[]): Remedy {
  return { actions };
}

export function rejoin(host: string): FleetRoleCommand {
  return { kind: 'rejoin', host };
}

export function uncordon(host: string): FleetRoleCommand {
  return { kind: 'uncordon', host };
}

export function purgeKeys(host: string): FleetRoleCommand {
  return { kind: 'purge-keys', host };
}

export function git(...args: readonly string[]): GitCommand {
  return { kind: 'git', args };
}

export function shellWords(words: readonly string[]): string {
  return words.map(shellWord).join(' ');
}

type Command = FleetRoleCommand | GitCommand | HostCommand;

export function commandOf(action: Command): FixCommand {
  if (action.kind === 'git') return { host: null, command: shellWords(['git', ...action.args]) };
  if ('command' in action) return { host: action.host, command: action.command };
  const set: Switches = action.kind === 'status' ? {} : action;
  const words = [
    'fleet-role',
    action.kind === 'maintenance' ? action.mode : action.kind,
    ...('host' in action ? [action.host] : []),
    ...(action.kind === 'move' ? [action.to] : []),
    ...(action.kind === 'recover' && action.snapshot !== undefined ? ['--snapshot', action.snapshot] : []),
    ...Object.entries(SWITCHES).flatMap(([name, flag]) => (set[name as Switch] ? flag : [])),
    ...(set.ignorePreflight === undefined ? [] : ['--ignore-preflight', set.ignorePreflight.join()]),
  ];
  return { host: null, command: shellWords(words) };
}

export function commandsOf(actions: readonly RemedyAction[]): readonly FixCommand[] {
  return actions.filter(isCommand).map(commandOf);
}

function isCommand(action: RemedyAction): action is Command {
  return 'command' in action || action.kind === 'git' || action.kind in CHANGES_HOSTS;
}

/** The commands as part of a sentence, such as `"docker start k3s" on n2, then "fleet-role apply"`. */
export function quoteCommands(...actions: readonly RemedyAction[]): string {
  return commandsOf(actions)
    .map(({ host, command }) => `"${command}"${host === null ? '' : ` on ${host}`}`)
    .join(', then ');
}

/** A problem or its fix, in words and as a remedy. */
export interface Advice {
  /** What was observed, without the fix. `text` begins with it. */
  readonly cause?: string;
  /** If `shown` has commands, the last sentence introduces them and ends with a colon. */
  readonly text: string;
  readonly remedy: Remedy;
  /** The actions whose commands follow the text. */
  readonly shown: readonly RemedyAction[];
  /** The commands that `text` itself quotes or describes. They cost as much as those that follow it. */
  readonly described?: readonly RemedyAction[];
}

/** Advice whose commands follow its text. */
export function advise(text: string, ...actions: readonly RemedyAction[]): Advice {
  return { text, remedy: actions.length === 0 ? MANUAL : { actions }, shown: actions };
}

/** Advice whose text already says everything, so that no command follows it. */
export function adviseInWords(text: string, ...actions: readonly RemedyAction[]): Advice {
  return { ...advise(text, ...actions), shown: [], described: actions };
}

export function withFallback(advice: Advice, ...fallback: readonly RemedyAction[]): Advice {
  return { ...advice, remedy: { ...advice.remedy, fallback } };
}

/** Puts `cause` ahead of the advice, and of any cause that it has already. */
export function withCause(cause: string, advice: Advice): Advice {
  const joined = (rest = ''): string => (rest === '' ? cause : `${cause} ${rest}`);
  return { ...advice, cause: joined(advice.cause), text: joined(advice.text) };
}

export function hasCommands({ shown }: Advice): boolean {
  return shown.some(isCommand);
}

/** The parts of a refusal or a note that come from advice. */
export interface Statement {
  /** The text with its commands quoted, for JSON, annotations and titles. */
  readonly message: string;
  readonly remedy: Remedy;
  readonly advice: Advice;
}

export function inline(advice: Advice): Statement {
  const { text, remedy, shown } = advice;
  // A quoted command reads better after "run" without the colon.
  const message = hasCommands(advice) ? `${text.replace(/(?<=run):$/, '')} ${quoteCommands(...shown)}.` : text;
  return { message, remedy, advice };
}
