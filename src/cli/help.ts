import { wrap } from '../report/terminal.js';
import { declaredInputs } from './inputs.js';

const HELP = `Manage k3s server and agent roles from an Ansible inventory.

Usage, from any directory of the fleet repository:
  fleet-role plan           Preview inventory changes, including uncommitted ones
  fleet-role apply          Change the hosts to match the committed inventory
  fleet-role rejoin HOST    Rejoin a server to its cluster as a new etcd member
  fleet-role drift          Compare the hosts with the last applied commit
  fleet-role explain HOST   Show why a host has its role

Options (the same as the GitHub Action's inputs):`;

export function helpText(columns: number): string {
  const options = Object.entries(declaredInputs())
    .filter(([name]) => name !== 'mode' && name !== 'host')
    .map(([name, { description, default: defaultValue }]) => {
      const suffix = defaultValue === '' || defaultValue.startsWith('$') ? '' : ` (default: ${defaultValue})`;
      const lines = wrap(description + suffix, columns - 26, '');
      return `  --${name.padEnd(21)} ${lines.join(`\n${' '.repeat(26)}`)}`;
    });
  return [HELP, ...options].join('\n');
}
