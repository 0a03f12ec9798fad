// Validates the inputs of a run, which are the same for the Action and the CLI. action.yml describes each of them.

import { UserError } from '#core/messages/errors.js';
import { manualLink } from '#core/messages/manual.js';
import { byFrontEnd, option, optionNamed } from '#core/messages/option-names.js';
import { COMMAND_INPUTS, commandNamed, MODES, type Mode, modesWhere } from '#core/operations/command-properties.js';
import type { Rollout } from '#core/operations/rollout.js';
import { formatList } from '#core/text/lists.js';
import {
  createInputReader,
  parseBecomePassword,
  parseDuration,
  parseIgnoredChecks,
  parseList,
  parseMirrorUrl,
  parseParallelism,
  parseSnapshotPath,
  parseUserName,
} from './input-values.js';

export const DRAIN_MODES = ['wait', 'evict', 'none'] as const;

/** The validated inputs of the Action or CLI. Empty inputs take their defaults. */
export interface Settings {
  readonly mode: 'auto' | Mode;
  /** The inventory name of the one host that the command is about. */
  readonly host: string | null;
  /** For recover: the etcd snapshot to restore, as a path on the host or a name. */
  readonly snapshot: string | null;
  /** The cluster's name, which confirms a destructive command in place of the prompt. */
  readonly confirm: string | null;
  /** Gives up an unfinished recovery, restart or upgrade. */
  readonly abandon: boolean;
  /** The shell command that restarts or upgrades one host. */
  readonly command: string | null;
  /** Accepts a node on which `command` succeeds without restarting k3s. */
  readonly allowUnchanged: boolean;
  /** Restarts only the nodes that do not run a declared k3s setting. */
  readonly onlyOutdated: boolean;
  /** Replaces the base URL of k3s's release downloads. It has no trailing slash. */
  readonly k3sMirror: string | null;
  /** `owner/name`, a git URL or a path. Null selects the workflow's repository. */
  readonly repository: string | null;
  /** The commit to read, and the one to compare it with. Null leaves them to the event. */
  readonly ref: string | null;
  readonly baseRef: string | null;
  /** The fleet branch. Null selects the default branch. */
  readonly branch: string | null;
  /** The GitHub token. */
  readonly token: string | null;
  /** These two are paths from the repository root. Null leaves them to discovery. */
  readonly inventory: string | null;
  readonly playbookDir: string | null;
  /** The three group lists override discovery by group name, unless they are empty. */
  readonly clusterGroups: readonly string[];
  readonly serverGroups: readonly string[];
  readonly agentGroups: readonly string[];
  readonly vaultPassword: string | null;
  /** A plan contacts the hosts. */
  readonly observe: boolean;
  /** Runs a disk write test on each agent, to rate it as a server candidate. */
  readonly measure: boolean;
  /** Unparsed PEM text. */
  readonly sshPrivateKey: string | null;
  readonly sshKnownHosts: string | null;
  readonly sshUser: string | null;
  readonly becomePassword: string | null;
  /** Whether to create a GitHub check run, and its name if that is not the default. */
  readonly checkRun: boolean;
  readonly checkName: string | null;
  /** Posts the plan as a comment on the pull request. */
  readonly comment: boolean;
  readonly rollout: Rollout;
  readonly drain: (typeof DRAIN_MODES)[number];
  /** The label selector of the GitHub Actions runner pods, whose jobs a drain waits for. */
  readonly runnerSelector: string;
  /** All timeouts are in seconds. */
  readonly drainTimeout: number;
  readonly stepTimeout: number;
  readonly lockTimeout: number;
  readonly parallelism: number;
  /**
   * An apply refuses a role change that the plan of the merged pull request did not show. With `merges`, a direct push
   * and a manual run need no review.
   */
  readonly requireReviewedPlan: boolean | 'merges';
  /** Allows an unreachable server to be removed. */
  readonly forceUnreachable: boolean;
  readonly allowRollback: boolean;
  /** The codes of the preflight checks whose failure does not stop the run. */
  readonly ignorePreflight: readonly string[];
  /** A drift check keeps a GitHub issue up to date. */
  readonly driftIssue: boolean;
  readonly dryRun: boolean;
}

/**
 * Validates all inputs. `readInput` returns an empty string for an unset input.
 * @throws UserError with the name of the invalid input and its accepted values.
 */
export function readSettings(readInput: (name: string) => string): Settings {
  const { text, line, choice, boolean } = createInputReader(readInput);
  const readRollout = (): Rollout => {
    const value = text('rollout');
    if (value === 'all' || value === 'none') return value;
    // A workflow passes `false` for a box that is not ticked.
    return boolean('rollout', false, 'true, false, all or none') ? 'servers' : 'declared';
  };
  const readReviewRequirement = (): Settings['requireReviewedPlan'] =>
    text('require-reviewed-plan') === 'merges'
      ? 'merges'
      : boolean('require-reviewed-plan', false, 'true, false or merges');
  const settings: Settings = {
    mode: choice('mode', ['auto', ...MODES], 'auto'),
    host: line('host'),
    snapshot: parseSnapshotPath(line('snapshot'), line('host')),
    confirm: line('confirm'),
    abandon: boolean('abandon', false),
    command: text('command'),
    allowUnchanged: boolean('allow-unchanged', false),
    onlyOutdated: boolean('only-outdated', false),
    k3sMirror: parseMirrorUrl(line('k3s-mirror')),
    repository: line('repository'),
    ref: line('ref'),
    baseRef: line('base-ref'),
    branch: line('branch'),
    token: text('token'),
    inventory: line('inventory'),
    playbookDir: line('playbook-dir'),
    clusterGroups: parseList('cluster-groups', text('cluster-groups')),
    serverGroups: parseList('server-groups', text('server-groups')),
    agentGroups: parseList('agent-groups', text('agent-groups')),
    vaultPassword: text('vault-password'),
    observe: boolean('observe', false),
    measure: boolean('measure', false),
    sshPrivateKey: text('ssh-private-key'),
    sshKnownHosts: text('ssh-known-hosts'),
    sshUser: parseUserName(line('ssh-user')),
    becomePassword: parseBecomePassword(text('become-password')),
    checkRun: boolean('check-run', true),
    checkName: line('check-name'),
    comment: boolean('comment', false),
    rollout: readRollout(),
    drain: choice('drain', DRAIN_MODES, 'wait'),
    runnerSelector: line('runner-selector') ?? 'actions-ephemeral-runner=True',
    drainTimeout: parseDuration('drain-timeout', text('drain-timeout'), { fallback: 3600, min: 1 }),
    // k3s may need most of five minutes for one membership change (docs/development/k3s-facts.md).
    stepTimeout: parseDuration('step-timeout', text('step-timeout'), { fallback: 600, min: 300 }),
    lockTimeout: parseDuration('lock-timeout', text('lock-timeout'), { fallback: 1800, min: 1 }),
    parallelism: parseParallelism(text('parallelism') ?? '20'),
    requireReviewedPlan: readReviewRequirement(),
    forceUnreachable: boolean('force-unreachable', false),
    allowRollback: boolean('allow-rollback', false),
    ignorePreflight: parseIgnoredChecks(text('ignore-preflight')),
    driftIssue: boolean('drift-issue', false),
    dryRun: boolean('dry-run', false),
  };
  checkHost(settings);
  checkCommandInputs(settings);
  return settings;
}

/** Whether a host is required, optional or forbidden depends on the mode. */
function checkHost(settings: Settings): void {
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
}

/** Checks the inputs that only some modes accept, such as the shell command of a restart. */
function checkCommandInputs(settings: Settings): void {
  const command = commandNamed(settings.mode);
  const misplaced = COMMAND_INPUTS.find((name) => settings[name] && !command?.inputs.includes(name));
  if (misplaced !== undefined) {
    const modes = modesWhere(({ inputs }) => inputs.includes(misplaced))
      .join(', ')
      .replace(/, (?=\w+$)/, ' or ');
    const fix = byFrontEnd({
      action: 'Leave it out, or choose such a mode.',
      cli: `Remove it, or use the ${modes} command.`,
    });
    throw new UserError(`Only ${modes} accepts the ${optionNamed(misplaced)}. ${fix}`);
  }
  if (settings.command !== null && !settings.command.includes('FLEET_ROLE_HOST')) {
    throw new UserError(
      `The ${optionNamed('command')} does not mention FLEET_ROLE_HOST, so it would not be limited to the drained host. For a command that suits your playbook, see ${manualLink('docs/reference/playbooks.md#the-command')}. In a shell, put the whole command in single quotes.`,
    );
  }
  const isRestart = command?.inputs.includes('command') === true && !command.upgrades;
  if (settings.onlyOutdated && !isRestart)
    throw new UserError(`Only restart accepts the ${optionNamed('only-outdated')}. Leave it out.`);
  const mayLeaveUnchanged = isRestart && (settings.command !== null || settings.abandon);
  if (settings.allowUnchanged && !mayLeaveUnchanged) {
    throw new UserError(
      `Only a restart with the ${optionNamed('command')} can leave a node unchanged. Remove the ${optionNamed('allow-unchanged')}, or see ${manualLink('docs/guide/run-your-playbook.md#one-node-at-a-time')}.`,
    );
  }
}

function hostSource(): string {
  return byFrontEnd({ action: option('host'), cli: 'HOST argument' });
}
