import { dockerCommand, type Role } from '../../fleet/fleet.js';
import type { HostFacts } from '../host-facts.js';
import type { FixCommand } from './status.js';

/** Escapes with backslashes, because a line continuation does not work inside single quotes. */
function commandOn(host: string | null, words: readonly string[]): FixCommand {
  return { host, command: words.map((word) => word.replace(/[^\w@%+=:,./-]/gu, '\\$&')).join(' ') };
}

export function fleetRole(...words: readonly string[]): FixCommand {
  return commandOn(null, ['fleet-role', ...words]);
}

function docker({ name, host }: HostFacts, ...words: readonly string[]): FixCommand {
  return commandOn(name, [...dockerCommand(host), ...words]);
}

/** A service that is fenced or has no container needs an apply. */
export function startCommand(host: HostFacts, role: Role): FixCommand {
  const service = host.service(role);
  if (!service?.name || (host.current?.roleFile ?? role) !== role) return fleetRole('apply');
  // Without quorum, a server's unit does not finish starting until the others have started.
  if (host.isUnit(role)) return commandOn(host.name, ['systemctl', 'start', '--no-block', service.name]);
  return docker(host, service.state === 'held' ? 'restart' : 'start', service.name);
}

export function logCommand(host: HostFacts): FixCommand {
  const role = host.runningRole ?? host.host.role;
  const name = host.service(role)?.name ?? '';
  return host.isUnit(role)
    ? commandOn(host.name, ['journalctl', '--lines=50', `--unit=${name}`])
    : docker(host, 'logs', '--tail=50', name);
}

export function snapshotCommand(host: HostFacts): FixCommand {
  const { name = '', program } = host.service('server') ?? {};
  const save = ['etcd-snapshot', 'save'];
  return program === undefined
    ? docker(host, 'exec', name, 'k3s', ...save)
    : commandOn(host.name, [program, ...save, `--data-dir=${host.current?.dataDir}`]);
}

export function namesOf(hosts: readonly HostFacts[]): readonly string[] {
  return hosts.map(({ name }) => name);
}

export function listOf(hosts: readonly HostFacts[]): string {
  return namesOf(hosts).join(', ');
}
