import { dockerCommand, type Role } from '../fleet/fleet.js';
import type { HostFacts } from './host-facts.js';
import { APPLY, type HostCommand, type RemedyAction, shellWords } from './remedy.js';

// The commands that a remedy has the operator run on a host, for either runtime.

function onService(
  kind: HostCommand['kind'],
  host: HostFacts,
  role: Role,
  words: (service: string) => { readonly unit: readonly string[]; readonly container: readonly string[] },
): HostCommand {
  const { unit, container } = words(host.service(role)?.name ?? '');
  const command = shellWords(host.isUnit(role) ? unit : [...dockerCommand(host.host), ...container]);
  return { kind, host: host.name, role, command };
}

/** A service that is fenced or has no container needs an apply. */
export function startService(host: HostFacts, role: Role): RemedyAction {
  const service = host.service(role);
  if (!service?.name || (host.current?.roleFile ?? role) !== role) return APPLY;
  return onService('start', host, role, (name) => ({
    // Without quorum, a server's unit does not finish starting until the others have started.
    unit: ['systemctl', 'start', '--no-block', name],
    container: [service.state === 'held' ? 'restart' : 'start', name],
  }));
}

export function stopServer(host: HostFacts): HostCommand {
  return onService('stop', host, 'server', (name) => ({
    unit: ['systemctl', 'stop', name],
    container: ['stop', name],
  }));
}

export function restartService(host: HostFacts, role: Role): HostCommand {
  return onService('restart', host, role, (name) => ({
    unit: ['systemctl', 'restart', name],
    container: ['restart', name],
  }));
}

export function readLog(host: HostFacts): HostCommand {
  return onService('read-log', host, host.runningRole ?? host.host.role, (name) => ({
    unit: ['journalctl', '--lines=50', `--unit=${name}`],
    container: ['logs', '--tail=50', name],
  }));
}
