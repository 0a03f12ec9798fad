import { Command, Help, Option } from 'commander';
import { asset } from '../assets.js';
import { declaredInputs, isSwitch } from './inputs.js';

const GROUPS = {
  Inventory:
    'inventory repository ref base-ref branch playbook-dir cluster-groups server-groups agent-groups vault-password-file ask-vault-pass',
  Connection: 'ssh-config ssh-user ssh-private-key ssh-known-hosts ask-become-pass become-password-file parallelism',
  Output: 'json detailed-exitcode',
};
const READS = `${GROUPS.Inventory} json`;
const CONNECTS = `${READS} ${GROUPS.Connection} detailed-exitcode`;
const PLANS = `${CONNECTS} drain runner-selector rollout force-unreachable allow-rollback ignore-preflight`;
const WRITES = `${PLANS} yes dry-run drain-timeout step-timeout lock-timeout`;

/** Every command accepts every option. Its help lists only those that matter to it. */
const COMMANDS: readonly (readonly [usage: string, description: string, options: string])[] = [
  ['plan', 'Preview inventory changes, including uncommitted ones', `${PLANS} observe measure`],
  ['apply', 'Change the hosts to match the committed inventory', WRITES],
  ['rejoin HOST', 'Rejoin a server to its cluster as a new etcd member', WRITES],
  [
    'recover HOST',
    'Restore quorum from the surviving HOST (experimental)',
    `${CONNECTS} snapshot confirm force-unreachable abandon dry-run step-timeout lock-timeout`,
  ],
  ['drift', 'Compare the hosts with the last applied commit', `${CONNECTS} measure`],
  [
    'status',
    'Show the health of each cluster and its hosts',
    `${CONNECTS.replace(' base-ref branch', '')} drain runner-selector ignore-preflight`,
  ],
  ['explain HOST', 'Show why a host has its role', READS],
  ['demo', 'Plan a server move in an example inventory', ''],
];

/** The options that the Action does not have, or that mean more on a command line. */
const OPTIONS: Readonly<Record<string, string>> = {
  '-i, --inventory <path>': 'Inventory file or directory. By default, it is taken from ansible.cfg or searched for.',
  '--ref <commit>': 'Commit to read instead of the working tree (plan, status, explain) or HEAD.',
  '--base-ref <commit>': 'Commit to compare with. An offline plan defaults to the merge base with the fleet branch.',
  '--vault-password-file <path>': 'File that contains the Ansible Vault password, or a program that prints it.',
  '-J, --ask-vault-pass': 'Ask for the Ansible Vault password.',
  '--ssh-config <path>': 'SSH configuration to read instead of ~/.ssh/config, or none.',
  '-u, --ssh-user <name>': 'SSH user for hosts that have none in the inventory.',
  '--ssh-private-key <path>': 'SSH private key file.',
  '--ssh-known-hosts <path>': 'Host keys to trust instead of ~/.ssh/known_hosts.',
  '-K, --ask-become-pass': 'Ask for the sudo password.',
  '--become-password-file <path>': 'File that contains the sudo password, or a program that prints it.',
  '-y, --yes': 'Do not ask for confirmation.',
  '--json': 'Print the plan or status as JSON, and everything else to standard error.',
  '--detailed-exitcode':
    'Exit with 0 for no changes, 1 for an error or a refusal, and 2 for changes, drift or an unhealthy status.',
};

/** Builds the parser. It prints help and the version itself, and throws a CommanderError instead of exiting. */
export function createProgram(onCommand: (name: string, operands: readonly string[]) => void): Command {
  const { version } = JSON.parse(asset('../package.json')) as { readonly version: string };
  const program = new Command('fleet-role')
    .description('Manage k3s server and agent roles from an Ansible inventory.')
    .usage('COMMAND [options]')
    .version(version, '-v, --version', 'Print the version.')
    .helpOption('-h, --help', 'Show this help.')
    .helpCommand('help [COMMAND]', 'Show the options of a command')
    .configureOutput({ outputError: () => {}, getOutHelpWidth: () => Math.min(process.stdout.columns || 80, 120) })
    .allowExcessArguments()
    .exitOverride();
  for (const option of allOptions()) program.addOption(option);
  const listing = (names: string): Partial<Help> => ({
    subcommandTerm: (command) => `${command.name()} ${command.usage().replace('[options]', '').trim()}`.trim(),
    formatHelp(command, helper) {
      // Only the listing is filtered. Suggestions for typos still draw on all options.
      const all = new Help().visibleOptions(program);
      helper.visibleOptions = () =>
        `${names} help`.split(' ').flatMap((name) => all.filter((each) => each.name() === name));
      return Help.prototype.formatHelp.call(helper, command, helper);
    },
  });
  const run = (_options: unknown, command: Command): void => onCommand(command.name(), command.args);
  for (const [usage, description, options] of COMMANDS) {
    const [name = '', ...operands] = usage.split(' ');
    program
      .command(name)
      .usage([...operands, '[options]'].join(' '))
      .description(description)
      .configureHelp(listing(options))
      .action(run);
  }
  program.command('auto', { hidden: true }).action(run);
  return program.configureHelp(listing('version'));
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
      options.push(new Option(`--${name} <value>`, input.description + suffix));
    }
  }
  for (const [group, names] of Object.entries(GROUPS)) {
    for (const option of options) if (names.split(' ').includes(option.name())) option.helpGroup(`${group}:`);
  }
  return options;
}
