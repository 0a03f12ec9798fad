import type { Role } from '../../fleet/fleet.js';
import type { ServiceObservation, ServiceState } from '../../plan/observation.js';
import { known, type ReachedHost, type RoleFile, SPLIT_FLAGS, unknown } from '../../plan/observation.js';
import { needsUpgrade } from '../upgrade/systemd.js';
import { isFlagOn, valueOfFlag } from './derive-config.js';
import { APPLIED_ROLE_FILE, hasGuards, IDENTITY_FILE, isGuarded, managedPaths } from './guards.js';
import type { Machine, Unit } from './machine.js';
import { isComplete, joinFileOf, persistentUnits } from './prepare.js';
import { programOf } from './settings.js';

export function observationOf(machine: Machine): ReachedHost {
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

export function unseen(why: string, dataDir: string): ReachedHost {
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

export function obstacleOf({ user, systemd, isWritable, units }: Machine): string | null {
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
