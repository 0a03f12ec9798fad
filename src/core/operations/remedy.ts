// A remedy is the fix for a problem as data. Reports format its commands, and the planner and the tests can read it
// without parsing a message. For example, these two actions are printed as
// `"docker start k3s" on n2, then "fleet-role apply"`:
//
//   [{ kind: 'start', host: 'n2', role: 'server', command: 'docker start k3s' }, { kind: 'apply' }]
//
// A remedy and its actions are part of the plan and status JSON, so their keys must not change.

import type { Role } from '#core/fleet/fleet.js';
import { describeCommand, isManualRun } from '#core/messages/workflow-form.js';
import { shellWord } from '#core/text/quoting.js';
import type { MaintenanceMode } from './restart-record.js';

/** What the operator does about a refusal or a status problem. */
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
interface GitCommand {
  readonly kind: 'git';
  readonly args: readonly string[];
}

/** Edits the working tree so that `to` replaces the server `host`. The action includes committing that edit. */
export type MoveCommand = { readonly kind: 'move'; readonly host: string; readonly to: string } & Switches;

/** `fleet-role restart` or `fleet-role upgrade`. It cannot have the kind `restart`, which is a `HostCommand`. */
export type MaintenanceCommand = {
  readonly kind: 'maintenance';
  readonly mode: MaintenanceMode;
  /** Absent if the command covers every host. */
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

/** Whether the action is a fleet-role command that changes hosts. Such a command needs fleet-role to be enabled. */
export function isWritingCommand({ kind }: RemedyAction): boolean {
  return CHANGES_HOSTS[kind as FleetRoleCommand['kind']] === true;
}

/** The words that each switch adds to a command, in the order in which they are printed. */
const SWITCHES = {
  rollout: '--rollout',
  /** Set only together with `rollout`, to give `--rollout all`. */
  rolloutAgents: 'all',
  noRollout: ['--rollout', 'none'],
  forceUnreachable: '--force-unreachable',
  allowRollback: '--allow-rollback',
  onlyOutdated: '--only-outdated',
  abandon: '--abandon',
  lost: '--lost',
} as const;

type Switch = keyof typeof SWITCHES;

/** The options of a fleet-role command. `ignorePreflight` has the codes of preflight checks. */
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
    | 'undo-migration'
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
export const FORCED_APPLY = { ...APPLY, forceUnreachable: true };
export const STATUS = { kind: 'status' } as const;
/** The remedy of a problem whose fix only its message describes. */
export const MANUAL: Remedy = { actions: [{ kind: 'manual' }] };

export function remedyOf(...actions: readonly RemedyAction[]): Remedy {
  return { actions };
}

/** Compares the actions, and not the fallbacks. */
export function isSameRemedy(one: Remedy = MANUAL, other: Remedy = MANUAL): boolean {
  return JSON.stringify(one.actions) === JSON.stringify(other.actions);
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

/** Joins words into a shell command, escaping them where necessary. */
export function shellWords(words: readonly string[]): string {
  return words.map(shellWord).join(' ');
}

type Command = FleetRoleCommand | GitCommand | HostCommand;

export function formatActionCommand(action: Command): FixCommand {
  if (action.kind === 'git') return { host: null, command: shellWords(['git', ...action.args]) };
  if ('command' in action) return { host: action.host, command: action.command };
  return { host: null, command: shellWords(['fleet-role', ...listArguments(action)]) };
}

function listArguments(action: FleetRoleCommand): readonly string[] {
  if (action.kind === 'status') return [action.kind];
  const words: string[] = [action.kind === 'maintenance' ? action.mode : action.kind];
  if ('host' in action) words.push(action.host);
  if (action.kind === 'move') words.push(action.to);
  if (action.kind === 'recover' && action.snapshot !== undefined) words.push('--snapshot', action.snapshot);
  for (const [name, added] of Object.entries(SWITCHES)) {
    if (action[name as Switch]) words.push(...[added].flat());
  }
  if (action.ignorePreflight !== undefined) words.push('--ignore-preflight', action.ignorePreflight.join());
  return words;
}

/** Formats the commands among these actions. Manual actions have none. */
export function formatActionCommands(actions: readonly RemedyAction[]): readonly FixCommand[] {
  return actions.filter(isCommand).map(formatActionCommand);
}

export function isCommand(action: RemedyAction): action is Command {
  return 'command' in action || action.kind === 'git' || action.kind in CHANGES_HOSTS;
}

/**
 * The commands as part of a sentence, such as `"docker start k3s" on n2, then "fleet-role apply"`. In a workflow, the
 * fields of its form take the place of a command that the form can run.
 */
export function quoteCommands(...actions: readonly RemedyAction[]): string {
  return quoteFixCommands(formatActionCommands(actions));
}

export function quoteFixCommands(commands: readonly FixCommand[]): string {
  return commands
    .map(({ host, command }) =>
      host === null ? describeCommand(splitWords(command), `"${command}"`) : `"${command}" on ${host}`,
    )
    .join(', then ');
}

export function canRunFromForm({ host, command }: FixCommand): boolean {
  return host === null && isManualRun(splitWords(command));
}

/** The reverse of `shellWords`. */
function splitWords(command: string): readonly string[] {
  return (command.match(/(?:\\.|[^ \\])+/gsu) ?? []).map((word) => word.replace(/\\(.)/gsu, '$1'));
}
