import type { ConnectorOptions } from './options.js';

/** These hold whatever the user's configuration says: known host keys only, no prompts and no forwarding. */
const ENFORCED = [
  'BatchMode yes',
  'StrictHostKeyChecking yes',
  'UpdateHostKeys no',
  'ClearAllForwardings yes',
  'ForwardAgent no',
  'ForwardX11 no',
  'PermitLocalCommand no',
  'RemoteCommand none',
  'RequestTTY no',
  'LogLevel INFO',
  'ControlMaster no',
  // An idle shared connection must expire, because a killed run cannot close it.
  'ControlPersist 120',
];

const DEFAULTS = ['ConnectTimeout 15', 'ServerAliveInterval 15'];

/** The configuration for hosts and jump hosts. ssh uses the first value that it finds for each keyword. */
export function sshConfig({ workstation, knownHosts, sshUser }: ConnectorOptions, keyFiles: readonly string[]): string {
  const lines = [...ENFORCED];
  if (workstation === undefined || knownHosts !== null) lines.push('UserKnownHostsFile known_hosts');
  if (keyFiles.length > 0) lines.push('IdentitiesOnly yes', ...keyFiles.map((name) => `IdentityFile ${name}`));
  if (workstation !== undefined) {
    // Include expands wildcards, and UserKnownHostsFile expands % tokens.
    lines.push(...workstation.configFiles.map((path) => `Include ${quote(path.replace(/[*?[]/g, '[$&]'))}`));
    lines.push(`UserKnownHostsFile ${quote(workstation.knownHostsFile.replaceAll('%', '%%'))}`);
  }
  if (sshUser !== null) lines.push(`User ${sshUser}`);
  return `${[...lines, ...DEFAULTS].join('\n')}\n`;
}

function quote(path: string): string {
  return `"${path.replace(/["\\]/g, '\\$&')}"`;
}
