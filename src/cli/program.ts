// The commands and options of the CLI, with their help. Most options are the Action's inputs, and take their
// descriptions from action.yml. The tables here add the other options.

import { Command, Help, Option } from 'commander';
import { asset } from '#assets.js';
import { manualLink } from '#core/messages/manual.js';
import { type CommandProperties, commandNamed } from '#core/operations/command-properties.js';
import { declaredInputs, isSwitch } from './action-inputs.js';
import { GROUPS, HELP } from './command-help.js';
import { type CommandName, examplesOf, OVERVIEW } from './examples.js';

/** The operand in a command's usage line, by whether the command takes a host. */
const OPERANDS: Readonly<Record<CommandProperties['host'], string>> = {
  required: 'HOST ',
  optional: '[HOST] ',
  none: '',
};

/** The commands with other operands than a host. */
const OWN_OPERANDS: Readonly<Record<string, string>> = { move: 'OLD NEW ', completion: 'SHELL ' };

const maintenanceHelp = (mode: string): Readonly<Record<string, string>> => ({
  command: `Shell command that ${mode}s the drained host $FLEET_ROLE_HOST. It runs on this machine, in a clean checkout.`,
  abandon: `Give up an unfinished ${mode}.`,
});

const REF_FOR_WORKING_TREE = 'Commit to read instead of the working tree.';

/** action.yml describes an input for all modes at once. These descriptions replace it in the help of one command. */
const OWN_HELP: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  init: {
    observe: 'Compare the inventory with the running cluster, and test SSH and sudo.',
    'dry-run': 'Show the files and the steps, and change nothing.',
    yes: 'Ask nothing, and only write the files. With --remove, confirm the removal.',
    branch: 'Branch whose pushes the workflow applies. Defaults to the default branch.',
    comment: 'Make the workflow post each plan as a pull request comment.',
  },
  export: { 'dry-run': 'Show the changes without writing them.' },
  move: { 'dry-run': 'Show the edit and its plan without writing it.' },
  plan: {
    ref: REF_FOR_WORKING_TREE,
    'base-ref': 'Commit to compare with. An offline plan defaults to the merge base with the fleet branch.',
    observe: 'Plan from the state of the hosts, and run the preflight checks.',
  },
  status: {
    ref: REF_FOR_WORKING_TREE,
    drain:
      'status checks whether each agent could be drained and promoted. This is the kind of drain that it assumes. Default: wait.',
  },
  explain: { ref: REF_FOR_WORKING_TREE },
  recover: {
    snapshot: 'The etcd snapshot to restore, as an absolute path on HOST or a name in its server/db/snapshots.',
    'allow-rollback': 'Restore the snapshot even if the cluster has quorum. Every change since the snapshot is lost.',
    abandon:
      'Give up an unfinished recovery. HOST gets its previous datastore back if k3s has not started there since.',
    'force-unreachable': 'Confirm that the hosts that cannot be reached are powered off, and recover without them.',
  },
  restart: maintenanceHelp('restart'),
  upgrade: maintenanceHelp('upgrade'),
};

/** What an option's value is, where its name does not say so. */
const VALUES: Readonly<Record<string, string>> = {
  drain: 'wait|evict|none',
  'drain-timeout': 'duration',
  'step-timeout': 'duration',
  'lock-timeout': 'duration',
  'ignore-preflight': 'codes',
  'k3s-mirror': 'url',
  parallelism: 'number',
  confirm: 'cluster',
};

/** These descriptions replace those of action.yml in the help of every command. */
const SHARED_HELP: Readonly<Record<string, string>> = {
  'allow-rollback': 'Allow applying a commit whose history lacks the last applied commit. A revert does not need this.',
  'allow-unchanged': 'Accept a node on which the command succeeds without restarting k3s.',
  'only-outdated': 'Select only the nodes that do not run a declared k3s setting, and confirm that it arrives.',
  confirm: 'Confirm with the name of the cluster, instead of typing the name at the prompt.',
  'dry-run': 'Observe the hosts and show the plan without changing anything.',
  'force-unreachable':
    'Confirm that every unreachable host is powered off. An apply can then remove such a server from etcd, and forgets such hosts if you have deleted them from the inventory. Do not start k3s there again until fleet-role has reconfigured the host.',
  'k3s-mirror': "Base URL of k3s releases, with each file at URL/VERSION/FILE. Defaults to k3s's releases on GitHub.",
  branch: 'Branch whose newest commit is applied. By default, the commit that you have checked out is applied.',
  rollout:
    'Include the restarts that new guards, settings or join URLs need. Use all to activate the guards of agents too, and none, or --no-rollout, to override fleet_role_rollout and fleet_role_upgrade.',
};

/** The options that the Action does not have, or that mean more on a command line. */
const OPTIONS: Readonly<Record<string, string>> = {
  '-i, --inventory <path>': 'Inventory file or directory. By default, it is taken from ansible.cfg or searched for.',
  '--ref <commit>': 'Commit to read instead of HEAD.',
  '--base-ref <commit>': 'Earlier commit to compare the inventory with.',
  '--vault-password-file <path>': 'File that contains the Ansible Vault password, or a program that prints it.',
  '-J, --ask-vault-pass': 'Ask for the Ansible Vault password.',
  '--ssh-config <path>': 'SSH configuration to read instead of ~/.ssh/config, or none.',
  '-u, --ssh-user <name>': 'SSH user for hosts that have none in the inventory.',
  '--ssh-private-key <path>': 'SSH private key file.',
  '--ssh-known-hosts <path>': 'Host keys to trust instead of ~/.ssh/known_hosts.',
  '-K, --ask-become-pass': 'Ask for the sudo password.',
  '--become-password-file <path>': 'File that contains the sudo password, or a program that prints it.',
  '--network <route>':
    'How the workflow reaches the hosts: tailscale, headscale, self-hosted or public. With terminal, it only plans. By default, init suggests one from their addresses.',
  '--runs-on <labels>':
    'Comma-separated labels of the runner that logs in to the hosts. The runner must not be in a pod of this cluster.',
  '--plan-runs-on <labels>': 'Comma-separated labels of the runner that plans pull requests. Default: ubuntu-latest.',
  '--action <reference>':
    'OWNER/REPOSITORY@REF of the Action, or its git URL with #SHA. Defaults to the origin of this copy.',
  '--no-workflow': 'Write no workflow, and print the steps for applying from this terminal.',
  '--overwrite': "Replace an existing workflow file, including your edits other than a playbook's lines.",
  '--remove': "Revoke the workflow's key on the hosts, and delete its secrets.",
  '--lost': 'Declare that OLD is dead, so that the apply removes it from etcd even if it cannot be reached or changed.',
  '-y, --yes': 'Do not ask for confirmation.',
  '--verbose': 'Print every step and check.',
  '--json': 'Print the result as JSON, and everything else to standard error.',
  '--detailed-exitcode':
    'Exit with 0 for no changes, 1 for an error or a refusal, and 2 for changes, drift or an unhealthy status.',
};

/**
 * Builds the parser. It prints help and the version itself, and throws a CommanderError instead of exiting.
 * @param isHelpShort whether the help of a command lists only its common options, as for `-h`.
 */
export function createProgram(
  onCommand: (name: string, operands: readonly string[]) => void,
  isHelpShort = false,
): Command {
  const { version } = JSON.parse(asset('../package.json')) as { readonly version: string };
  const program = new Command('fleet-role')
    .description('Manage k3s server and agent roles from an Ansible inventory.')
    .usage('COMMAND [options] | --version')
    .version(version, '--version', 'Print the version.')
    .helpOption('-h, --help', 'Show this help. --help lists more options than -h.')
    .commandsGroup('Setup commands:')
    .helpCommand('help [COMMAND]', 'Show the examples and options of a command')
    .configureOutput({ outputError: () => {}, getOutHelpWidth: () => Math.min(process.stdout.columns || 80, 120) })
    .allowExcessArguments()
    .exitOverride();
  for (const option of allOptions()) program.addOption(option);
  const run = (_options: unknown, command: Command): void => onCommand(command.name(), command.args);
  for (const [name, { group, description, page, common, others }] of Object.entries(HELP)) {
    const operands = OWN_OPERANDS[name] ?? OPERANDS[commandNamed(name)?.host ?? 'none'];
    program
      .command(name)
      .usage(`${operands}[options]`)
      .description(description)
      .helpGroup(`${group} commands:`)
      .configureHelp(
        createHelpLayout(program, examplesOf(name as CommandName), `${common} help`, isHelpShort ? '' : others),
      )
      .addHelpText('after', `\nManual: ${manualLink(page)}`)
      .action(run);
  }
  return program
    .configureHelp(createHelpLayout(program, OVERVIEW, '', ''))
    .addHelpText('after', `\nManual: ${manualLink('docs/README.md')}`);
}

/** A help that shows the examples first, then the common options, and then the others under their headings. */
function createHelpLayout(program: Command, examples: string, common: string, others: string): Partial<Help> {
  return {
    subcommandTerm: (command) => `${command.name()} ${command.usage().replace('[options]', '').trim()}`.trim(),
    // To commander, --rollout is a switch, because `readCommandLine` takes its optional value first.
    optionTerm: ({ flags }) => (flags === '--rollout' ? '--rollout [all|none]' : flags),
    formatHelp(command, helper) {
      // Only the listing is filtered. Suggestions for typos still draw on all options.
      const all = new Help().visibleOptions(program);
      const commonNames = common.split(' ');
      const names = [...new Set([...commonNames, ...others.split(' ')])];
      const listed = names.flatMap((name) => all.filter((each) => each.name() === name));
      for (const option of listed) {
        const name = option.name();
        option.helpGroup(commonNames.includes(name) ? 'Options:' : headingOf(name));
        option.description = describeOption(command.name(), option);
      }
      helper.visibleOptions = () => listed;
      // commander would wrap the examples as part of the description, and they could then not be pasted.
      const [usage, description, ...lists] = Help.prototype.formatHelp.call(helper, command, helper).split('\n\n');
      return [usage, description, examples, ...lists].join('\n\n');
    },
  };
}

/** The options that the help of a command lists; none for an unknown command. */
export function optionsOf(command: string): readonly string[] {
  if (!Object.hasOwn(HELP, command)) return [];
  const { common, others } = HELP[command as CommandName];
  return `${common} ${others}`.split(' ');
}

export function describeOption(command: string, option: Option): string {
  return OWN_HELP[command]?.[option.name()] ?? SHARED_HELP[option.name()] ?? option.description;
}

export function switchNames(): readonly string[] {
  return allOptions().flatMap((option) => (option.required ? [] : option.name()));
}

function allOptions(): readonly Option[] {
  const options = Object.entries(OPTIONS).map(([flags, description]) => new Option(flags, description));
  for (const [name, input] of Object.entries(declaredInputs())) {
    // The sudo password has no option, because other users can read process arguments.
    if (name === 'become-password' || options.some((option) => option.name() === name)) continue;
    if (isSwitch(input)) {
      options.push(new Option(`--${name}`, input.description), new Option(`--no-${name}`).hideHelp());
    } else {
      const suffix = input.default === '' ? '' : ` Default: ${input.default}.`;
      options.push(new Option(`--${name} <${VALUES[name] ?? 'value'}>`, input.description + suffix));
    }
  }
  return options;
}

function headingOf(option: string): string {
  const [group = 'Advanced'] = Object.entries(GROUPS).find(([, names]) => names.split(' ').includes(option)) ?? [];
  return `${group}:`;
}
