// The commands and options of the CLI, with their help. Most options are the Action's inputs, and take their
// descriptions from action.yml. The tables here add the other options, and choose what the help of each command lists.

import { Command, Help, Option } from 'commander';
import { asset } from '../assets.js';
import { type CommandProperties, commandNamed } from '../operations/command-properties.js';
import { declaredInputs, isSwitch } from './action-inputs.js';
import { type CommandName, examplesOf } from './examples.js';

/** The options under each heading of the help. Every list of options in this file is separated by spaces. */
export const GROUPS = {
  Inventory:
    'inventory repository ref base-ref branch playbook-dir cluster-groups server-groups agent-groups vault-password-file ask-vault-pass',
  Connection: 'ssh-config ssh-user ssh-private-key ssh-known-hosts ask-become-pass become-password-file parallelism',
};
// The options of the commands that contact hosts, that also plan, that also change hosts, and that restart or drain.
const CONNECTS = `${GROUPS.Inventory} ${GROUPS.Connection} json verbose detailed-exitcode`;
const PLANS = `${CONNECTS} drain runner-selector rollout force-unreachable allow-rollback ignore-preflight`;
const WRITES = `${PLANS} drain-timeout step-timeout lock-timeout`;
const MAINTAINS = WRITES.replace(' rollout force-unreachable', '');

/** Every command accepts every option. Its help lists only those that matter to it, the common ones first. */
const HELP: Readonly<Record<CommandName, readonly [description: string, common: string, others: string]>> = {
  init: [
    'Set up this repository: its variables and the workflow',
    'inventory observe network runs-on action no-workflow yes dry-run',
    `${GROUPS.Inventory.replace(' ref base-ref', '')} ${GROUPS.Connection} plan-runs-on comment overwrite`,
  ],
  export: [
    'Save the hosts of an inventory plugin or script',
    'inventory dry-run',
    GROUPS.Inventory.replace(' ref base-ref branch', ''),
  ],
  move: [
    'Edit the inventory so that NEW replaces the server OLD',
    'inventory lost dry-run',
    `${GROUPS.Inventory.replace(' ref base-ref', '')} verbose`,
  ],
  plan: [
    'Preview inventory changes, including uncommitted ones',
    'inventory base-ref observe verbose json',
    `${PLANS} measure`,
  ],
  apply: ['Change the hosts to match the committed inventory', 'inventory dry-run yes', WRITES],
  rejoin: ['Rejoin a server to its cluster as a new etcd member', 'inventory dry-run yes', WRITES],
  recover: [
    'Restore quorum from the surviving HOST (experimental)',
    'inventory snapshot confirm force-unreachable abandon dry-run',
    `${CONNECTS} step-timeout lock-timeout`,
  ],
  restart: [
    'Drain and restart each node, or HOST (experimental)',
    'inventory command allow-unchanged abandon dry-run yes',
    MAINTAINS,
  ],
  upgrade: [
    'Bring nodes to the declared k3s version (experimental)',
    'inventory k3s-mirror command abandon dry-run yes',
    MAINTAINS,
  ],
  drain: ["Let HOST's jobs finish, and take it out of service", 'inventory drain-timeout dry-run yes', MAINTAINS],
  uncordon: [
    'Verify the drained HOST, and return it to service',
    'inventory dry-run yes',
    `${CONNECTS} allow-rollback ignore-preflight step-timeout lock-timeout`,
  ],
  'purge-keys': [
    "Delete a former server's CA keys from the agent HOST",
    'inventory confirm dry-run',
    `${CONNECTS} step-timeout lock-timeout`,
  ],
  drift: ['Compare the hosts with the last applied commit', 'inventory json', `${CONNECTS} measure`],
  status: [
    'Show the health of each cluster and its hosts',
    'inventory json',
    `${CONNECTS.replace(' base-ref branch', '').replace(' verbose', '')} drain runner-selector ignore-preflight`,
  ],
  explain: ['Show why a host has its role', 'inventory json', GROUPS.Inventory],
  demo: ['Plan a server move in an example inventory', '', ''],
  completion: ['Print the completion script for bash, zsh or fish', '', ''],
};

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
    'dry-run': 'Show the changes without writing them.',
    branch: 'Branch whose pushes the workflow applies. Defaults to the default branch.',
    comment: 'Make the workflow post each plan as a pull request comment.',
  },
  export: { 'dry-run': 'Show the changes without writing them.' },
  move: { 'dry-run': 'Show the edit and its plan without writing it.' },
  plan: { ref: REF_FOR_WORKING_TREE, observe: 'Plan from the state of the hosts, and run the preflight checks.' },
  status: {
    ref: REF_FOR_WORKING_TREE,
    drain: 'The way of draining that the preflight checks of each agent assume. Default: wait.',
  },
  explain: { ref: REF_FOR_WORKING_TREE },
  recover: {
    snapshot: 'The etcd snapshot to restore, as an absolute path on HOST or a name in its server/db/snapshots.',
    abandon: 'Give up an unfinished recovery. Its reset is undone if HOST has not started since.',
    'force-unreachable': 'Leave out the servers that cannot be reached. Keep them powered off afterwards.',
  },
  restart: maintenanceHelp('restart'),
  upgrade: {
    ...maintenanceHelp('upgrade'),
    'k3s-mirror': "Base URL of k3s releases, with each file at URL/VERSION/FILE. Defaults to k3s's releases on GitHub.",
  },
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
};

/** These descriptions replace those of action.yml in the help of every command. */
const SHARED_HELP: Readonly<Record<string, string>> = {
  'allow-unchanged': 'Accept a node on which the command succeeds without restarting k3s.',
  confirm: 'The name of the cluster. Unless it is given here or typed at the prompt, only the plan is shown.',
  'dry-run': 'Observe the hosts and show the plan without changing anything.',
  'force-unreachable':
    'Allow an unreachable server to be removed. Do not start k3s on it again until fleet-role has reconfigured it.',
};

/** The options that the Action does not have, or that mean more on a command line. */
const OPTIONS: Readonly<Record<string, string>> = {
  '-i, --inventory <path>': 'Inventory file or directory. By default, it is taken from ansible.cfg or searched for.',
  '--ref <commit>': 'Commit to read instead of HEAD.',
  '--base-ref <commit>': 'Commit to compare with. An offline plan defaults to the merge base with the fleet branch.',
  '--vault-password-file <path>': 'File that contains the Ansible Vault password, or a program that prints it.',
  '-J, --ask-vault-pass': 'Ask for the Ansible Vault password.',
  '--ssh-config <path>': 'SSH configuration to read instead of ~/.ssh/config, or none.',
  '-u, --ssh-user <name>': 'SSH user for hosts that have none in the inventory.',
  '--ssh-private-key <path>': 'SSH private key file.',
  '--ssh-known-hosts <path>': 'Host keys to trust instead of ~/.ssh/known_hosts.',
  '-K, --ask-become-pass': 'Ask for the sudo password.',
  '--become-password-file <path>': 'File that contains the sudo password, or a program that prints it.',
  '--network <route>':
    'How the workflow reaches the hosts: tailscale, headscale, self-hosted or public. Suggested from their addresses.',
  '--runs-on <labels>': 'Comma-separated labels of the runner that logs in. It must not be in a pod of this cluster.',
  '--plan-runs-on <labels>': 'Comma-separated labels of the runner that plans pull requests. Default: ubuntu-latest.',
  '--action <reference>': 'OWNER/REPOSITORY@REF of the Action. Defaults to the origin of this copy.',
  '--no-workflow': 'Write no workflow, and print the steps for applying from this terminal.',
  '--overwrite': 'Replace a workflow file that has other changes.',
  '--lost': 'Declare that OLD is dead, so that the apply removes it from etcd even if it cannot be reached or changed.',
  '-y, --yes': 'Do not ask for confirmation.',
  '--verbose': 'Print every step and check, as a check run shows them.',
  '--json': 'Print the plan or status as JSON, and everything else to standard error.',
  '--detailed-exitcode':
    'Exit with 0 for no changes, 1 for an error or a refusal, and 2 for changes, drift or an unhealthy status.',
};

/** Builds the parser. It prints help and the version itself, and throws a CommanderError instead of exiting. */
export function createProgram(onCommand: (name: string, operands: readonly string[]) => void): Command {
  const { version } = JSON.parse(asset('../package.json')) as { readonly version: string };
  const program = new Command('fleet-role')
    .description('Manage k3s server and agent roles from an Ansible inventory.')
    .usage('COMMAND [options] | --version')
    .version(version, '-v, --version', 'Print the version.')
    .helpOption('-h, --help', 'Show this help.')
    .helpCommand('help [COMMAND]', 'Show the options and examples of a command')
    .configureOutput({ outputError: () => {}, getOutHelpWidth: () => Math.min(process.stdout.columns || 80, 120) })
    .allowExcessArguments()
    .exitOverride();
  for (const option of allOptions()) program.addOption(option);
  const run = (_options: unknown, command: Command): void => onCommand(command.name(), command.args);
  for (const [name, [description, common, others]] of Object.entries(HELP)) {
    const operands = OWN_OPERANDS[name] ?? OPERANDS[commandNamed(name)?.host ?? 'none'];
    program
      .command(name)
      .usage(`${operands}[options]`)
      .description(description)
      .configureHelp(createHelpLayout(program, `${common} help`, others))
      .addHelpText('after', examplesOf(name as CommandName))
      .action(run);
  }
  program.command('auto', { hidden: true }).action(run);
  return program.configureHelp(createHelpLayout(program, '', ''));
}

/** A help that lists only these options: the common ones first, and the others under their headings. */
function createHelpLayout(program: Command, common: string, others: string): Partial<Help> {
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
      return Help.prototype.formatHelp.call(helper, command, helper);
    },
  };
}

/** The options that the help of a command lists; none for an unknown command. */
export function optionsOf(command: string): readonly string[] {
  if (!Object.hasOwn(HELP, command)) return [];
  const [, common, others] = HELP[command as CommandName];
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
