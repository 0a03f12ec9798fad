import type { Inventory } from '#core/inventory/inventory.js';
import { manualLink } from '#core/messages/manual.js';
import type { Warning } from '#core/messages/problem.js';
import type { Cluster, DeclaredToken, Host } from '../fleet.js';
import type { AnsibleRun } from './ansible-run.js';

// k3s-ansible's variable `token` has two traps. Without it, the playbooks read the token from the first server, which a
// limited run skips. And they write a server's config.yaml with `to_nice_yaml`, which in current Ansible keeps an
// inline `!vault` value encrypted. Agents get the token through a string, which decrypts it.

export function adviseSettingToken(): string {
  return `Set token to the cluster's token, in a wholly encrypted file (see ${manualLink('docs/reference/playbooks.md')}).`;
}

export function readToken(inventory: Inventory, host: string): DeclaredToken {
  if (inventory.valuesOf(host, 'token').length === 0)
    return { kind: inventory.lockedFilesOf(host).some(({ names }) => names === null) ? 'locked' : 'missing' };
  const inline = inventory.inlineVaultOf(host, 'token');
  return inline === null
    ? { kind: 'set' }
    : { kind: 'inline', variable: inline.name, file: inline.file, line: inline.line };
}

interface TokenFault {
  readonly cause: string;
  readonly fix: string;
}

/** Null unless the host is a server to which k3s-ansible would write ciphertext. */
export function inlineTokenFault({ role, token }: Host): TokenFault | null {
  if (role !== 'server' || token.kind !== 'inline') return null;
  return {
    cause: `${token.variable} is an inline !vault value. With a current Ansible, k3s-ansible writes its ciphertext to a server as the token, and k3s no longer starts.`,
    fix: `Put the plain value of ${token.variable} in a wholly encrypted file (see ${manualLink('docs/reference/playbooks.md')}) before you run k3s-ansible.`,
  };
}

export function inlineTokenWarnings({ hosts }: Cluster): readonly Warning[] {
  const warnings = new Map<string, Warning>();
  for (const host of hosts) {
    const fault = host.tool === 'k3s-ansible' ? inlineTokenFault(host) : null;
    if (fault === null || host.token.kind !== 'inline') continue;
    const { file, line } = host.token;
    const key = `${file}:${line}`;
    const names = [...(warnings.get(key)?.hosts ?? []), host.name];
    warnings.set(key, { code: 'inline-vault-token', message: `${fault.cause} ${fault.fix}`, file, line, hosts: names });
  }
  return [...warnings.values()];
}

/**
 * Whether a command runs k3s-ansible's tasks that write the token. Other tools use some of the same playbook and role
 * names, so those count only if the host has k3s-ansible's variable `api_endpoint`.
 */
export function writesToken({ playbooks, unread, roles }: AnsibleRun, { sources }: Host): boolean {
  const isOwnName = (name: string): boolean =>
    /^k3s\.orchestration\.(?:site|upgrade|k3s_server|k3s_agent)$|\bk3s_upgrade$/.test(name);
  if ([...playbooks, ...roles].some(isOwnName)) return true;
  const isCommonName = (name: string): boolean => /^(?:site|upgrade)\.yml$|\bk3s_(?:server|agent)$/.test(name);
  return sources.has('api_endpoint') && [...unread, ...roles].some(isCommonName);
}
