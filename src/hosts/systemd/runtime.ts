import { setTimeout } from 'node:timers/promises';
import { asset } from '../../assets.js';
import { assertNever } from '../../errors.js';
import type { Host, Role } from '../../fleet/fleet.js';
import type { ServiceObservation, ServiceState } from '../../plan/observation.js';
import {
  type HostObservation,
  known,
  type ReachedHost,
  type RoleFile,
  SPLIT_FLAGS,
  unknown,
} from '../../plan/observation.js';
import type { HostAction, Step } from '../../plan/step.js';
import type { Peer } from '../hosts.js';
import { firstLine } from '../output.js';
import { SET_DATASTORE_ASIDE } from '../scripts.js';
import type { Connection } from '../ssh/connection.js';
import { needsUpgrade, upgrade } from '../upgrade/systemd.js';
import { filesOf, isFlagOn, valueOfFlag, withJoinUrl } from './derive-config.js';
import {
  ensureFiles,
  HostError,
  inspectMachine,
  JOIN_FILE,
  type Machine,
  ROLE_DIRECTORY,
  run,
  systemctl,
  type Unit,
} from './machine.js';
import {
  deriveFromPeer,
  filesNamedIn,
  isComplete,
  joinFile,
  joinFileOf,
  persistentUnits,
  prepare,
  withSans,
} from './prepare.js';
import { programOf, type TextFile } from './settings.js';

/** The machines of this run as they were last seen set up for a role: another may take after one that has left it since. */
const examples = new WeakMap<Connection, Map<Role, Machine>>();

const IDENTITY_FILE = `${ROLE_DIRECTORY}/cluster`;
const APPLIED_ROLE_FILE = `${ROLE_DIRECTORY}/applied-role`;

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

function observationOf(machine: Machine): ReachedHost {
  const { files, dataDir, units, user, hostname } = machine;
  const isThere = (name: string): boolean => files.has(`${dataDir}/server/${name}`);
  const ofServer = <T>(value: T) => (user === 'root' ? known(value) : unknown(`${user} may not look into ${dataDir}`));
  const roleFile = roleFileOf(machine);
  const unit = units.find(({ runs }) => runs !== null) ?? units.find(({ role }) => role === roleFile) ?? units[0];
  const flag = (name: string): string | null => (unit === undefined ? null : valueOfFlag(unit, name));
  const hasNumber = unit?.files.some(({ settings }) => settings.some((setting) => setting.flag === 'with-node-id'));
  const join = joinFileOf(machine);
  const hasToken = [join.token, flag('token'), flag('token-file')].some((each) => each !== null) || isThere('token');
  const services = { server: serviceOf(machine, 'server'), agent: serviceOf(machine, 'agent') };
  return {
    kind: 'reached',
    services: machine.systemd === null ? unknown('no systemd answers there') : known(services),
    roleFile,
    appliedRole: files.get(APPLIED_ROLE_FILE)?.text?.trim(),
    hasGuards: hasGuards(machine),
    managedFiles: needsUpgrade(machine) || managedPaths(machine).some((path) => files.has(path)) ? 'own' : 'none',
    keepsRoleFile: machine.hasOwnGuards,
    needsServerPeer: !persistentUnits(machine).some((each) => each.role === 'server' && isComplete(each)),
    joinUrl: flag('server') ?? join.url,
    cluster: files.get(IDENTITY_FILE)?.text?.trim() || null,
    nodeName: hasNumber ? null : (flag('node-name') ?? hostname).toLowerCase(),
    dataDir,
    datastore: ofServer(isThere('db/etcd/member/wal') ? 'etcd' : isThere('db/state.db') ? 'sqlite' : 'none'),
    tombstone: ofServer(isThere('db/etcd/tombstone')),
    token: ofServer(hasToken),
    obstacle: obstacleOf(machine),
  };
}

function unseen(why: string, dataDir: string): ReachedHost {
  return {
    kind: 'reached',
    services: unknown(why),
    roleFile: null,
    hasGuards: false,
    joinUrl: '',
    cluster: null,
    managedFiles: 'none',
    nodeName: null,
    datastore: unknown(why),
    tombstone: unknown(why),
    token: unknown(why),
    obstacle: why,
    dataDir,
  };
}

function obstacleOf({ user, systemd, isWritable, units }: Machine): string | null {
  if (user !== 'root') return `${user} may not change systemd units: set ansible_become: true`;
  if (systemd !== null && systemd < 243)
    return `its systemd ${systemd} cannot be told when not to start k3s: upgrade it to 243 or later`;
  if (!isWritable)
    return 'its units are built with the system and cannot be written: change its role where it is built';
  if (units.some((unit) => valueOfFlag(unit, 'datastore-endpoint') !== null)) {
    return 'its cluster keeps its data in an external database, where servers need not be moved: change its role with its provisioning tool';
  }
  return null;
}

function roleFileOf({ files, roleFile, hasOwnGuards }: Machine): RoleFile {
  const role = files.get(roleFile)?.text?.trim();
  // The collection's guards take a missing file for nobody, ours for a host that nobody decided about.
  if (role === undefined) return hasOwnGuards ? 'nobody' : null;
  return role === 'server' || role === 'agent' ? role : 'nobody';
}

function serviceOf(machine: Machine, role: Role): ServiceObservation {
  const unit = machine.units.find(({ runs }) => runs === role) ?? machine.units.findLast((each) => each.role === role);
  if (unit === undefined) return { state: 'absent', name: '', guarded: hasGuards(machine), restarts: 0, instance: '' };
  const { properties } = unit;
  const restarts = Number(properties.get('NRestarts')) || 0;
  return {
    state: stateOf(unit, role),
    name: unit.unit,
    guarded: isGuarded(unit),
    restarts,
    instance: properties.get('InvocationID') ?? '',
    program: unit.files.filter(({ kind }) => kind === 'command').map(programOf)[0],
    splitFlag: SPLIT_FLAGS.find((flag) => isFlagOn(unit, flag)),
  };
}

function stateOf({ runs, properties }: Unit, role: Role): ServiceState {
  const state = properties.get('ActiveState');
  if (runs === role) return state === 'activating' ? 'starting' : 'running';
  // With some tools one unit has both roles, and is busy with the other one.
  if (runs !== null) return 'stopped';
  if (state === 'activating' || state === 'active') return 'starting';
  return properties.get('Result') === 'exec-condition' ? 'held' : 'stopped';
}

function isGuarded({ properties }: Unit): boolean {
  return properties.get('ExecCondition')?.includes('fleet-role-is') === true;
}

function hasGuards(machine: Machine): boolean {
  if (needsUpgrade(machine)) return false;
  return machine.hasOwnGuards || guardsOf(machine).every(({ path, text }) => machine.files.get(path)?.text === text);
}

/** The guard, and a drop-in for every unit that may start k3s, there already or not: `k3s-` is for all of that beginning. */
function guardsOf({ units, dataDir }: Machine): readonly TextFile[] {
  // In a quoted word systemd reads `\` and `"` behind a `\`, and `%` and `$` doubled.
  const word = dataDir.replace(/[\\"]/g, '\\$&').replace(/[%$]/g, '$&$&');
  const text = asset('node/systemd/fleet-role.conf').replace('@DATA_DIR@', () => word);
  const names = [
    'k3s.service',
    'k3s-.service',
    ...units.map(({ unit }) => unit).filter((name) => !/^k3s[-.]/.test(name)),
  ];
  return [
    { path: `${ROLE_DIRECTORY}/fleet-role-is.sh`, mode: '755', text: asset('node/fleet-role-is.sh') },
    ...names.map((name) => ({ path: `/etc/systemd/system/${name}.d/fleet-role.conf`, mode: '644', text })),
  ];
}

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

/** Upgrades a host that is in an earlier stored format, and returns its state afterwards. */
async function upgraded(machine: Machine): Promise<Machine> {
  if (!needsUpgrade(machine)) return machine;
  await upgrade(machine, guardsOf(machine));
  return inspectMachine(machine.connection, machine.host);
}

async function installGuards(found: Machine): Promise<void> {
  const machine = await upgraded(found);
  if (machine.hasOwnGuards) return;
  await ensureFiles(machine, guardsOf(machine));
  // Also where an earlier run died between the two.
  await run(machine.connection, 'systemctl daemon-reload');
  const { units } = await inspectMachine(machine.connection, machine.host);
  const unit = units.find((each) => !isGuarded(each))?.unit;
  if (unit !== undefined)
    throw new HostError(
      `systemd does not heed the guards of ${unit}: look at systemctl cat ${unit} for a drop-in that takes ExecCondition away.`,
    );
}

/** `example` is the server whose place this one takes; null where it keeps its own. */
async function writeJoinUrl(machine: Machine, url: string, example: Machine | null): Promise<void> {
  // An agent cannot start without a URL, so an idle agent unit on the only server keeps the one it has.
  const units = persistentUnits(machine).filter(({ role }) => url !== '' || role === 'server');
  const changed = units.flatMap((unit) => {
    const takesPlace = unit.role === 'server' && !machine.hasOwnGuards;
    const made = takesPlace ? deriveFromPeer(machine, unit, 'server', example) : null;
    const joining = withJoinUrl(made ?? unit, url, false) ?? made;
    if (joining === null) return [];
    return machine.hasOwnGuards ? withSans(joining, machine.host.tlsSans) : joining;
  });
  const named = example === null ? [] : await Promise.all(changed.map((unit) => filesNamedIn(unit, machine, example)));
  // Tools give no URL to the server that they take for the first: ours says whom it would join, should it be rejoined.
  const isOurs = !machine.hasOwnGuards && units.some(({ role }) => role === 'server');
  return ensureFiles(machine, [
    ...named.flat(),
    ...changed.flatMap(filesOf),
    ...(isOurs ? [joinFile(url, joinFileOf(machine).token)] : []),
  ]);
}

/** Seconds until a start counts as one: k3s that takes longer to join is on its way, one that ends at once is not. */
const START_SECONDS = 20;
const STEADY_SECONDS = 4;

async function start(machine: Machine, role: Role): Promise<void> {
  const other = machine.units.find(({ runs }) => runs !== null && runs !== role);
  if (other !== undefined)
    throw new HostError(`${other.unit} still runs k3s ${other.runs} there, and both have the same ports and data.`);
  const found = persistentUnits(machine).findLast((each) => each.role === role);
  if (found === undefined)
    throw new HostError(`It has no unit that starts k3s ${role}. Run its provisioning tool for it.`);
  const { unit } = found;
  // The unit may be new, and its data elsewhere than the guards were told.
  if (!isGuarded(found) || !hasGuards(machine)) await installGuards(machine);
  await systemctl(machine, 'enable', unit);
  if (found.runs === role) return;
  // A server that cannot join never says that it is up.
  await systemctl(machine, 'start --no-block', unit);
  let steady = 0;
  for (let second = 0; second < START_SECONDS && steady < STEADY_SECONDS; second += 1) {
    await setTimeout(1000);
    const said = (await systemctl(machine, 'show -p ActiveState -p Result -p NRestarts', unit)).split('\n');
    if (said.includes('Result=exec-condition')) throw await ended(machine, unit, 'was not let start');
    if (said.includes('ActiveState=failed') || !said.includes('NRestarts=0'))
      throw await ended(machine, unit, 'ends as soon as it starts');
    steady = said.includes('ActiveState=active') ? steady + 1 : 0;
  }
}

/** Says what the journal says, without a token that k3s might print. */
async function ended({ connection }: Machine, unit: string, what: string): Promise<HostError> {
  const journal = await run(connection, 'read -r unit && journalctl --no-pager -o cat -n 50 -u "$unit"', [unit]).catch(
    () => '',
  );
  const line = journal
    .split('\n')
    .findLast((each) => /fleet-role: |level=(fatal|error)|^(Error|FATA|flag|Incorrect)/.test(each));
  const said = firstLine((line ?? '').replace(/K10\w+::\S+/g, '***'));
  return new HostError(`${unit} ${what}${said === '' ? '' : `: ${said}`}. Look at journalctl -u ${unit}.`);
}

async function stop(machine: Machine, role: Role, seen: ReachedHost): Promise<void> {
  const units = machine.units.filter((unit) => unit.runs === role || (unit.runs === null && unit.role === role));
  const before = seen.services.kind === 'known' ? seen.services.value[role].instance : '';
  // systemd counts its own restarts from the last start by somebody.
  const isStarted = ({ runs, properties }: Unit): boolean =>
    runs !== null && properties.get('InvocationID') !== before && properties.get('NRestarts') === '0';
  const other = units.find(isStarted);
  if (other !== undefined) throw new HostError(`Somebody started ${other.unit} since this run looked. Run this again.`);
  for (const { unit, path } of units) {
    // Disabled first: a reboot must not bring it back.
    if (!path.startsWith('/run/')) await systemctl(machine, 'disable', unit);
    await systemctl(machine, 'stop', unit, 120);
  }
}

async function setDatastoreAside({ connection, dataDir, units }: Machine): Promise<void> {
  const running = units.find(({ runs }) => runs !== null)?.unit;
  if (running !== undefined)
    throw new HostError(`${running} runs k3s there, and its data is moved only while it is stopped.`);
  await run(connection, `read -r server && set -- "$server"\n${SET_DATASTORE_ASIDE}`, [`${dataDir}/server`]);
}

/** The files that fleet-role removes when it stops managing a host. The collection's guards and role file are not among them. */
function managedPaths(machine: Machine): readonly string[] {
  const guards = machine.hasOwnGuards ? [] : [...guardsOf(machine).map(({ path }) => path), machine.roleFile];
  return [...guards, JOIN_FILE, APPLIED_ROLE_FILE, IDENTITY_FILE];
}

async function removeGuards(machine: Machine): Promise<void> {
  const files = managedPaths(machine).map((path) => ({ path, mode: '600', text: null }));
  // k3s cannot start while a loaded drop-in calls a missing script, so the drop-ins go first. The reload is
  // unconditional because an earlier run may have been interrupted just before it.
  const isDropIn = ({ path }: TextFile): boolean => path.includes('.service.d/');
  await ensureFiles(machine, files.filter(isDropIn));
  await run(machine.connection, 'systemctl daemon-reload');
  await ensureFiles(
    machine,
    files.filter((file) => !isDropIn(file)),
  );
  const running = persistentUnits(machine).find(({ runs }) => runs !== null);
  if (running !== undefined) await systemctl(machine, 'enable', running.unit);
}
