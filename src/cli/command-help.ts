// What the help says about each command. Every command accepts every option, but lists only those that matter to it.

import type { Page } from '#core/messages/manual.js';
import type { CommandName } from './examples.js';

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
const MAINTAINS = without(WRITES, 'rollout force-unreachable');

function without(options: string, omitted: string): string {
  const isKept = (name: string): boolean => !omitted.split(' ').includes(name);
  return options.split(' ').filter(isKept).join(' ');
}

interface CommandHelp {
  /** The heading under which `fleet-role --help` lists the command. */
  readonly group: 'Everyday' | 'Maintenance' | 'Repair' | 'Setup';
  readonly description: string;
  readonly page: Page;
  /** The options that `-h` lists. */
  readonly common: string;
  /** The options that `--help` adds. */
  readonly others: string;
}

/** In the order of `fleet-role --help`. */
export const HELP: Readonly<Record<CommandName, CommandHelp>> = {
  status: {
    group: 'Everyday',
    description: "Show the cluster's health, and how to fix each problem",
    page: 'docs/reference/status.md',
    common: 'inventory json',
    others: `${without(CONNECTS, 'base-ref branch')} drain runner-selector ignore-preflight`,
  },
  move: {
    group: 'Everyday',
    description: 'Edit the inventory so that NEW replaces the server OLD',
    page: 'docs/guide/change-roles.md#move-a-server',
    common: 'inventory lost dry-run',
    others: `${without(GROUPS.Inventory, 'ref base-ref')} verbose`,
  },
  plan: {
    group: 'Everyday',
    description: 'Preview inventory changes, including uncommitted ones',
    page: 'docs/guide/change-roles.md',
    common: 'inventory base-ref observe verbose json',
    others: `${PLANS} measure k3s-mirror`,
  },
  apply: {
    group: 'Everyday',
    description: 'Change the hosts to match the committed inventory',
    page: 'docs/guide/change-roles.md',
    common: 'inventory dry-run yes',
    others: `${WRITES} k3s-mirror`,
  },
  drift: {
    group: 'Everyday',
    description: 'Compare the hosts with the last applied commit',
    page: 'docs/reference/status.md#drift',
    common: 'inventory json',
    others: `${CONNECTS} measure`,
  },
  explain: {
    group: 'Everyday',
    description: 'Show why a host has its role',
    page: 'docs/reference/inventory.md',
    common: 'inventory json',
    others: GROUPS.Inventory,
  },
  drain: {
    group: 'Maintenance',
    description: 'Take HOST out of service once its runner jobs finish',
    page: 'docs/guide/reboot-or-restart.md#take-a-node-out',
    common: 'inventory drain-timeout dry-run yes',
    others: MAINTAINS,
  },
  uncordon: {
    group: 'Maintenance',
    description: 'Verify the drained HOST, and return it to service',
    page: 'docs/guide/reboot-or-restart.md#take-a-node-out',
    common: 'inventory dry-run yes',
    others: `${CONNECTS} allow-rollback ignore-preflight step-timeout lock-timeout`,
  },
  restart: {
    group: 'Maintenance',
    description: 'Drain and restart each node, or HOST (experimental)',
    page: 'docs/guide/reboot-or-restart.md',
    common: 'inventory command allow-unchanged only-outdated abandon dry-run yes',
    others: MAINTAINS,
  },
  upgrade: {
    group: 'Maintenance',
    description: "Bring nodes to the inventory's k3s version (experimental)",
    page: 'docs/guide/upgrade-k3s.md',
    common: 'inventory k3s-mirror command abandon dry-run yes',
    others: MAINTAINS,
  },
  'purge-keys': {
    group: 'Maintenance',
    description: 'Delete the CA keys from HOST, a former server',
    page: 'docs/reference/security.md#delete-a-former-servers-keys',
    common: 'inventory confirm dry-run',
    others: `${CONNECTS} step-timeout lock-timeout`,
  },
  rejoin: {
    group: 'Repair',
    description: 'Join a broken server again, as a new etcd member',
    page: 'docs/trouble/repair-server.md#rejoin-a-server',
    common: 'inventory dry-run yes',
    others: WRITES,
  },
  recover: {
    group: 'Repair',
    description: 'Restore quorum or a snapshot from HOST (experimental)',
    page: 'docs/trouble/recovery.md',
    common: 'inventory snapshot allow-rollback confirm force-unreachable abandon dry-run',
    others: `${CONNECTS} step-timeout lock-timeout`,
  },
  demo: {
    group: 'Setup',
    description: 'Plan a server move in an example inventory',
    page: 'docs/guide/tutorial.md',
    common: '',
    others: '',
  },
  init: {
    group: 'Setup',
    description: 'Set up this repository: variables, workflow and SSH key',
    page: 'docs/guide/tutorial.md',
    common: 'inventory observe network runs-on action no-workflow remove yes dry-run',
    others: `${without(GROUPS.Inventory, 'ref base-ref')} ${GROUPS.Connection} plan-runs-on comment overwrite`,
  },
  export: {
    group: 'Setup',
    description: 'Save the hosts of an inventory plugin or script',
    page: 'docs/reference/inventory.md#dynamic-inventories',
    common: 'inventory dry-run',
    others: without(GROUPS.Inventory, 'ref base-ref branch'),
  },
  completion: {
    group: 'Setup',
    description: 'Print the completion script for bash, zsh or fish',
    page: 'docs/reference/cli.md#shell-completion',
    common: '',
    others: '',
  },
};
