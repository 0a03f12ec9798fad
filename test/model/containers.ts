import type { Host, Role } from '#core/fleet/fleet.js';
import type { Step } from '#core/operations/step.js';
import type { HostObservation } from '#core/state/observed/host.js';
import { known } from '#core/state/observed/known.js';
import type { ImageEvidence } from '#core/state/observed/preflight-evidence.js';
import { isActive, k3sOf, type Machine, machineOf, type State, withMachine } from './fleet.js';

// The variables with which the collection's containers were created. Only `withContainers` makes a fleet have them.

const urlOf = (host: string): string => (host === '' ? '' : `https://${host}:6443`);

/** As after a playbook run without `tls_sans`. */
export function withContainers(state: State, servers: readonly string[]): State {
  return Object.keys(state.machines).reduce(
    (next, name) =>
      withMachine(next, name, {
        container: { sans: String(servers), url: urlOf(name === servers[0] ? '' : servers[0]) },
      }),
    state,
  );
}

function wanted({ bootstrap, tlsSans }: Host, role: Role, { join }: Machine) {
  return { sans: String(tlsSans), url: role === 'server' && bootstrap ? '' : urlOf(join) };
}

export function observeContainer(observed: HostObservation, machine: Machine, host: Host): HostObservation {
  const { container } = machine;
  if (container === undefined || observed.kind !== 'reached') return observed;
  const { sans, url } = wanted(host, 'server', machine);
  const stale = [container.sans !== sans && 'K3S_TLS_SAN_LIST', container.url !== url && 'K3S_JOIN_SERVER_URL'];
  return {
    ...observed,
    containerJoinUrl: container.url,
    hasStaleJoinUrl: isActive(machine.agent) && container.url !== observed.joinUrl,
    staleSettings: machine.server === 'runs' && host.role === 'server' ? stale.filter((each) => each !== false) : [],
  };
}

export function recreateContainer(state: State, name: string, host: Host, step: Step): State {
  const machine = machineOf(state, name);
  if (machine.container === undefined) return state;
  if (step.action === 'prepare-service')
    return withMachine(state, name, {
      container: { sans: String(step.tlsSans), url: step.role === 'server' && host.bootstrap ? '' : step.joinUrl },
    });
  // A start recreates a server's container from .env, which gets a new join URL at once, and new SANs only in a rollout.
  if (step.action === 'start-service' && step.role === 'server')
    return withMachine(state, name, { container: { ...machine.container, url: wanted(host, 'server', machine).url } });
  const recreates = step.action === 'restart-service' || step.action === 'start-service';
  return recreates ? withMachine(state, name, { container: wanted(host, step.role, machine) }) : state;
}

/** The image with which a container restarts. `target` is the version of an upgrade, which is ready once it is staged. */
export function describeImage(machine: Machine, target: string | undefined): ImageEvidence {
  const k3s = k3sOf(machine);
  const version = target !== undefined && k3s.staged === target ? target : k3s.installed;
  const state = version === (target ?? version) ? 'ready' : 'stale';
  return { name: 'k3s', source: 'build', state, version: known(version), command: 'build', error: null };
}
