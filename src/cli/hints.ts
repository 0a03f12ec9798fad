// Answers to the commands and options that people guess from Ansible, Terraform and kubectl. The parser would suggest
// the closest spelling instead, which misleads: `demo` for `demote`, and `uncordon` for `cordon`.

import { manualLink } from '#core/messages/manual.js';
import { adviseOnLayout } from '#core/settings/input-names.js';

/** What to do instead of this unknown command or option; null if it is not a known guess. */
export function hintFor(word: string): string | null {
  const apply = 'commit, and run "fleet-role apply"';
  const hints: readonly (readonly [guess: RegExp, hint: string])[] = [
    [/^--limit$/, 'A cluster is always planned as a whole. Use --cluster-groups to select clusters.'],
    [/^--layout$/, adviseOnLayout()],
    [/^--check$/, 'Use --dry-run.'],
    [/^--auto-approve$/, 'Use --yes.'],
    [/^--private-key$/, 'Use --ssh-private-key.'],
    [/^--become-password$/, 'Use -K, --become-password-file or FLEET_ROLE_BECOME_PASSWORD.'],
    [/^-v+$/, 'Use --verbose.'],
    [/^version$/, 'Use --version.'],
    [/^cordon$/, 'Did you mean drain?'],
    [/^undrain$/, 'Did you mean uncordon?'],
    [/^update$/, 'Did you mean upgrade?'],
    [
      /^(?:promote|demote|swap)$/,
      `To change roles, edit the inventory, ${apply}. "fleet-role move OLD NEW" writes the edit that swaps a server with an agent.`,
    ],
    [
      /^(?:add|join)(?:-node)?$/,
      `Add the host to the inventory as an agent, install k3s on it, ${apply}. See ${manualLink('docs/guide/add-or-remove-nodes.md#add-a-node')}.`,
    ],
    [
      /^(?:remove|delete|rm)(?:-node)?$/,
      `Delete the host from the inventory, ${apply}. See ${manualLink('docs/guide/add-or-remove-nodes.md#remove-a-node')}.`,
    ],
    [/^replace$/, 'To replace a server with an agent, run "fleet-role move OLD NEW". Add --lost if OLD is dead.'],
    [/^reboot$/, 'Run "fleet-role drain HOST", reboot the machine, and run "fleet-role uncordon HOST".'],
    [/^restore$/, `To restore lost quorum or an etcd snapshot, see ${manualLink('docs/trouble/backups.md')}.`],
    [/^(?:rollback|revert|undo)$/, 'To undo a role change, revert its commit with git, and run "fleet-role apply".'],
  ];
  return hints.find(([guess]) => guess.test(word))?.[1] ?? null;
}
