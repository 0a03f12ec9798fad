import { assertNever } from '../../errors.js';
import type { Host, Role } from '../../fleet/fleet.js';
import type { HostObservation, ReachedHost } from '../../plan/observation.js';
import type { HostAction, Step } from '../../plan/step.js';
import type { Peer } from '../runtime.js';
import type { Connection } from '../ssh/connection.js';
import { HostError } from './commands.js';
import { ensureFiles } from './files.js';
import { APPLIED_ROLE_FILE, IDENTITY_FILE, installGuards, removeGuards, upgraded } from './guards.js';
import { inspectMachine } from './inspect.js';
import { writeJoinUrl } from './join-url.js';
import type { Machine } from './machine.js';
import { observationOf, obstacleOf, unseen } from './observe.js';
import { joinFile, joinFileOf, prepare } from './prepare.js';
import { setDatastoreAside, start, stop } from './service.js';

/** The machines of this run as they were last seen set up for a role: another may take after one that has left it since. */
const examples = new WeakMap<Connection, Map<Role, Machine>>();

/** Hosts where systemd runs k3s, whatever made their units. */
export const systemd = {
  async observe(connection: Connection, host: Host): Promise<HostObservation> {
    try {
      const machine = await inspectMachine(connection, host);
      const roles = machine.units.map(({ role }) => [role, machine] as const);
      examples.set(connection, new Map([...(examples.get(connection) ?? []), ...roles]));
      return observationOf(machine);
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      return error.unreachable ?? unseen(error.message, host.dataDir);
    }
  },

  async executeStep(
    connection: Connection,
    host: Host,
    step: Step & HostAction,
    seen: ReachedHost,
    like: Peer | null,
  ): Promise<string | null> {
    try {
      const exampleOf = async (role: Role): Promise<Machine | null> =>
        like?.host.runtime === 'native'
          ? (examples.get(like.connection)?.get(role) ?? (await inspectMachine(like.connection, like.host)))
          : null;
      await change(await inspectMachine(connection, host), step, seen, exampleOf);
      return null;
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      return error.message;
    }
  },

  execPrefix: (): readonly string[] => [],
};

// --- What is there

// --- What is done

async function change(
  machine: Machine,
  step: HostAction,
  seen: ReachedHost,
  exampleOf: (role: Role) => Promise<Machine | null>,
): Promise<void> {
  const obstacle = obstacleOf(machine);
  if (obstacle !== null) throw new HostError(`It cannot be changed: ${obstacle}.`);
  switch (step.action) {
    // systemd heeds a drop-in once it has read it: k3s need not be restarted for its guards.
    case 'install-guards':
    case 'restart-service':
      return installGuards(machine);
    case 'write-role': {
      // Where the host's own guards read it, a missing file would let nothing start.
      if (step.role === null && machine.hasOwnGuards) return;
      return ensureFiles(machine, [
        { path: APPLIED_ROLE_FILE, mode: '644', text: machine.host.eligible === true ? step.role : null },
        { path: machine.roleFile, mode: '644', text: step.role },
      ]);
    }
    case 'write-identity': {
      // It has joined: k3s keeps the token itself from now on.
      const joins = joinFile(joinFileOf(machine).url, null);
      return ensureFiles(machine, [{ path: IDENTITY_FILE, mode: '644', text: `${step.identity}\n` }, joins]);
    }
    case 'write-join-url':
      return writeJoinUrl(machine, step.url, await exampleOf('server'));
    case 'prepare-service':
      return prepare(machine, step, await exampleOf(step.role));
    case 'start-service':
      return start(machine, step.role);
    case 'stop-service':
      return stop(machine, step.role, seen);
    case 'set-datastore-aside':
      return setDatastoreAside(machine);
    case 'remove-guards':
      return removeGuards(await upgraded(machine));
    default:
      return assertNever(step);
  }
}
