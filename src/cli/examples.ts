import type { Mode } from '#core/operations/command-properties.js';

export type CommandName = Mode | 'init' | 'export' | 'move' | 'demo' | 'completion';

/** The arguments after each command's name, by their purpose. Help does not wrap them, so they can be pasted. */
const EXAMPLES: Readonly<Record<CommandName, Readonly<Record<string, string>>>> = {
  init: {
    'To set up plans for pull requests and applies for merges': '',
    'To check the hosts, and set up for applying from this terminal': '--observe --no-workflow',
    'To log in from your own runner, which may be on a fleet host': '--runs-on self-hosted,fleet-role',
    'To preview the setup of one inventory': '-i inventories/production --network tailscale --dry-run',
  },
  export: {
    'To export the plugins and scripts that ansible.cfg names': '',
    'To preview the export of one plugin': '-i inventory/lab.proxmox.yml --dry-run',
  },
  move: {
    'To write the edit that makes node3 an agent and node4 a server': 'node3 node4',
    'To write the edit that replaces the dead server node3 with node4': 'node3 node4 --lost',
  },
  plan: {
    'To preview your edit without contacting a host': '',
    'To preview it on the real hosts, with the preflight checks': '--observe',
    'To include the last commit, and list every step': '--base-ref HEAD~1 --verbose',
  },
  apply: {
    'To show what is left to apply': '--dry-run',
    'To add, remove, promote or demote nodes, after you commit the inventory edit': '',
    'To also restart the nodes on which a change needs a restart to take effect': '--rollout',
  },
  rejoin: {
    'To show the steps and run the preflight checks': 'node2 --dry-run',
    'To archive the damaged datastore of node2, and join the server again': 'node2',
  },
  recover: {
    'To preview a recovery without the servers that are off': 'node2 --force-unreachable --dry-run',
    'To rebuild the cluster from the datastore of node2': 'node2 --force-unreachable',
    'To rewind a working cluster, which loses every later write':
      'node2 --snapshot daily-node2-1772366400 --allow-rollback',
  },
  restart: {
    'To show the order of the nodes and run the preflight checks': '--dry-run',
    'To restart k3s on one node': 'node4',
    'To reboot each Linux machine in turn': `\\\n      --command 'ansible "$FLEET_ROLE_HOST" -i inventory.yml -b -m reboot'`,
  },
  upgrade: {
    'To preview the upgrade to the k3s version that you have committed': '--dry-run',
    'To upgrade one server first': 'node1',
    'To upgrade the other nodes': '',
  },
  drain: {
    'To take node4 out of service until you uncordon it': 'node4',
    'To give its jobs up to three hours': 'node4 --drain-timeout 3h',
    'To interrupt its jobs': 'node4 --drain evict',
  },
  uncordon: { 'To return node4 to service after a drain': 'node4' },
  'purge-keys': {
    'To list what would be deleted from the former server node3': 'node3 --dry-run',
    'To delete it, after you type the name of the cluster': 'node3',
  },
  drift: {
    'To show what has changed on the hosts since the last apply': '',
    'To tell drift (exit code 2) from an error (1) in a script': '--json --detailed-exitcode',
  },
  status: {
    'To show each problem and its fix': '',
    'To check one inventory, and ask for the sudo password': '-i inventories/production -K',
  },
  explain: {
    'To show the lines that give node4 its role': 'node4',
    'To show them as they were before the last commit': 'node4 --ref HEAD~1',
  },
  demo: { 'To see a plan without a repository or a cluster': '' },
  completion: {
    'For zsh, with "autoload -Uz compinit && compinit" and then\n  "source ~/.fleet-role.zsh" in ~/.zshrc':
      'zsh > ~/.fleet-role.zsh',
    'For bash, with "source ~/.fleet-role.bash" in ~/.bashrc,\n  or on macOS in ~/.bash_profile':
      'bash > ~/.fleet-role.bash',
    'For fish, after "mkdir -p ~/.config/fish/completions"': 'fish > ~/.config/fish/completions/fleet-role.fish',
  },
};

/** Opens `fleet-role --help`. People look there for a command that adds or promotes a node, and there is none. */
export const OVERVIEW = `To start, set up the repository:
  fleet-role init

To add, remove, promote or demote a node, edit the inventory and apply it.
For example, to swap the server node3 with the agent node4:
  fleet-role move node3 node4
  fleet-role plan
  git commit -a
  fleet-role apply`;

/** A purpose is not written as a shell comment, because a Mac's zsh runs a pasted comment as a command. */
export function examplesOf(command: CommandName): string {
  const examples = Object.entries(EXAMPLES[command]).map(([purpose, args]) =>
    `  ${purpose}:\n    fleet-role ${command} ${args}`.trimEnd(),
  );
  return `Examples:\n${examples.join('\n\n')}`;
}
