import { assertNever } from '../../errors.js';
import type { Host, Role } from '../../fleet/fleet.js';
import type { HostObservation, ReachedHost } from '../../plan/observation.js';
import type { HostAction, Step } from '../../plan/step.js';
import { failed, OK, type StepResult } from '../../plan/step-result.js';
import type { Peer } from '../runtime.js';
import type { Connection } from '../ssh/connection.js';
import { NO_AGENT_BACKUP } from './agent-backup.js';
import { HostError } from './commands.js';
import { ensureFiles } from './files.js';
import { APPLIED_ROLE_FILE, IDENTITY_FILE, installGuards, removeGuards, upgraded } from './guards.js';
import { inspectMachine } from './inspect.js';
import { writeJoinUrl } from './join-url.js';
import type { Machine } from './machine.js';
import { observationOf, obstacleOf, unknownObservation } from './observe.js';
import { joinFile, joinFileOf, prepare } from './prepare.js';
import { setDatastoreAside, startService, stopService } from './service.js';

/** Each host's last observed configuration per role, so that it can serve as a template after its role changes. */
const templates = new WeakMap<Connection, Map<Role, Machine>>();

/** The runtime for hosts where systemd runs k3s, regardless of the provisioning tool. */
export const systemd = {
  async observe(connection: Connection, host: Host): Promise<HostObservation> {
    try {
      const machine = await inspectMachine(connection, host);
      const roles = machine.units.map(({ role }) => [role, machine] as const);
      templates.set(connection, new Map([...(templates.get(connection) ?? []), ...roles]));
      return observationOf(machine);
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      return error.unreachable ?? unknownObservation(error.message, host.dataDir);
    }
  },

  async executeStep(
    connection: Connection,
    host: Host,
    step: Step & HostAction,
    observed: ReachedHost,
    peer: Peer | null,
  ): Promise<StepResult> {
    try {
      const templateFor = async (role: Role): Promise<Machine | null> =>
        peer?.host.runtime === 'native'
          ? (templates.get(peer.connection)?.get(role) ?? (await inspectMachine(peer.connection, peer.host)))
          : null;
      await executeAction(await inspectMachine(connection, host), step, observed, templateFor);
      return OK;
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      return failed(error.message);
    }
  },

  execPrefix: (): readonly string[] => [],
};

async function executeAction(
  machine: Machine,
  step: HostAction,
  observed: ReachedHost,
  templateFor: (role: Role) => Promise<Machine | null>,
): Promise<void> {
  const obstacle = obstacleOf(machine);
  if (obstacle !== null) throw new HostError(`${machine.host.name} cannot be changed. ${obstacle}`);
  switch (step.action) {
    // A drop-in takes effect on daemon-reload, so the guards need no k3s restart.
    case 'install-guards':
    case 'restart-service':
      return installGuards(machine);
    case 'write-role': {
      // The collection's guards would block both roles if the file were removed.
      if (step.role === null && machine.hasOwnGuards) return;
      return ensureFiles(machine, [
        { path: APPLIED_ROLE_FILE, mode: '644', text: machine.host.eligible === true ? step.role : null },
        { path: machine.roleFile, mode: '644', text: step.role },
      ]);
    }
    case 'write-identity': {
      // The server has joined, so k3s now stores the token itself.
      const joins = joinFile(joinFileOf(machine).url, null);
      // A fenced server is about to become an agent again, and needs its backup.
      const backup = observed.roleFile === 'nobody' ? [] : [NO_AGENT_BACKUP];
      return ensureFiles(machine, [{ path: IDENTITY_FILE, mode: '644', text: `${step.identity}\n` }, joins, ...backup]);
    }
    case 'write-join-url':
      return writeJoinUrl(machine, step.url, await templateFor('server'));
    case 'prepare-service':
      return prepare(machine, step, await templateFor(step.role));
    case 'start-service':
      return startService(machine, step.role);
    case 'stop-service':
      return stopService(machine, step.role, observed);
    case 'set-datastore-aside':
      return setDatastoreAside(machine);
    case 'remove-guards':
      return removeGuards(await upgraded(machine));
    default:
      return assertNever(step);
  }
}
