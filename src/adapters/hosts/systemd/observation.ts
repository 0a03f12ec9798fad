// Converts an inspected systemd host (inspect.ts) into the observation that the planner reads. No host is contacted.

import type { Role } from '#core/fleet/fleet.js';
import type { RoleFile } from '#core/operations/host-files.js';
import {
  type Certificate,
  type DatastoreObservation,
  parseRegradeLevel,
  type ReachedHost,
  type ServiceObservation,
  type ServiceState,
  SPLIT_FLAGS,
} from '#core/state/observed/host.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import { hasRoleKey } from '#core/state/role-change/taints.js';
import { DATASTORE_PATHS, hasUnmigratedSqlite, NODE_PASSWORD, REGRADE_LEVEL } from '../data-directory/paths.js';
import { hasConflictingRoleFiles, needsUpgrade } from '../format-migration/systemd.js';
import { bundlesIn, firstExpiryIn } from '../probes/certificates.js';
import { assessStability } from '../probes/crash-loop.js';
import { type NodeFacts, parseNodeFacts } from '../probes/node-facts.js';
import { parseRecoveryFiles } from '../recovery/files.js';
import { maskTrailingText } from '../remote/redact-secrets.js';
import {
  hasConfigFile,
  isFlagOn,
  listConfiguredFlags,
  readCriticalFlags,
  valueOfFlag,
  valuesOfFlag,
} from './config/service-settings.js';
import { findProgram } from './config/settings-files.js';
import {
  APPLIED_ROLE_FILE,
  hasGuards,
  IDENTITY_FILE,
  isGuarded,
  listGuardDifferences,
  managedPaths,
  SQLITE_FILE,
} from './guards.js';
import { parseJoinFile } from './join-urls/settings.js';
import { type Machine, persistentUnits, ROLE_DIRECTORY, readRestarts, type Unit } from './machine.js';
import { AGENT_BACKUP } from './role-change/agent-backup.js';
import { serverLeftovers } from './role-change/server-leftovers.js';
import { listedSans } from './role-change/tls-sans.js';
import { observeServerForm } from './role-change/tool-layout.js';

export function buildObservation(machine: Machine): ReachedHost {
  const { files, dataDir, units, user, hostname } = machine;
  const exists = (name: string): boolean => files.has(`${dataDir}/server/${name}`);
  const knownIfRoot = <T>(value: T): Known<T> =>
    user === 'root' ? known(value) : unknown(`the user ${user} cannot read ${dataDir}`);
  const roleFile = readRoleFile(machine);
  // The unit whose settings describe the node: the running one, or else the one that the role file allows.
  const unit = units.find(({ runs }) => runs !== null) ?? units.find(({ role }) => role === roleFile) ?? units[0];
  const flag = (name: string): string | null => (unit === undefined ? null : valueOfFlag(unit, name));
  // With with-node-id, k3s appends a random ID to the node name, so the configuration does not show the name.
  const hasNodeIdSuffix = unit?.files.some(({ settings }) =>
    settings.some((setting) => setting.flag === 'with-node-id'),
  );
  const join = parseJoinFile(machine);
  const hasToken = [join.token, flag('token'), flag('token-file')].some((each) => each !== null) || exists('token');
  const services = { server: observeService(machine, 'server'), agent: observeService(machine, 'agent') };
  const differences = listGuardDifferences(machine);
  const { trustedCa, serverCa, hasAgentToken, time } = factsOf(machine);
  return {
    kind: 'reached',
    services: machine.systemd === null ? unknown('systemd is not responding') : known(services),
    roleFile,
    appliedRole: files.get(APPLIED_ROLE_FILE)?.text?.trim(),
    hasGuards: hasGuards(machine),
    hasEarlierGuards: !hasGuards(machine) && differences.length === 0 && units.every(isGuarded),
    guardDifferences: differences,
    serverLeftovers: serverLeftovers(machine),
    trustedCa,
    serverCa,
    time,
    ...bundlesIn(factsTextOf(machine)),
    firstExpiry: findFirstExpiry(machine),
    apiPort: findApiPort(machine),
    managedFiles: needsUpgrade(machine) || managedPaths(machine).some((path) => files.has(path)) ? 'own' : 'none',
    keepsRoleFile: machine.hasCollectionGuards,
    hasAgentBackup: files.has(AGENT_BACKUP),
    needsServerPeer: !persistentUnits(machine).some((each) => each.role === 'server' && hasConfigFile(each)),
    joinUrl: maskTrailingText(flag('server') ?? join.url),
    serverForm: observeServerForm(
      machine,
      persistentUnits(machine).find((each) => each === unit),
    ),
    tlsSans: machine.hasCollectionGuards && unit?.role === 'server' ? listedSans(unit) : undefined,
    clusterId: files.get(IDENTITY_FILE)?.text?.trim() || null,
    wasOnSqlite: files.has(SQLITE_FILE),
    recovery: parseRecoveryFiles(ROLE_DIRECTORY, (name) => files.get(`${ROLE_DIRECTORY}/${name}`)?.text ?? undefined),
    nodeName: hasNodeIdSuffix ? null : maskTrailingText(flag('node-name') ?? hostname).toLowerCase(),
    isNamedByHostname: flag('node-name') === null,
    dataDir,
    datastore: knownIfRoot(findDatastore(exists)),
    hasUnmigratedSqlite: hasUnmigratedSqlite(exists),
    tombstone: knownIfRoot(exists(DATASTORE_PATHS.tombstone)),
    token: knownIfRoot(hasToken),
    hasAgentToken,
    nodePasswords: user === 'root' ? listNodePasswords(machine) : undefined,
    hasPods: files.has('pods'),
    obstacle: explainUnchangeable(machine) ?? describeFullDisk(machine, services.server),
  };
}

/** `exists` tests a path in the server directory. */
function findDatastore(exists: (path: string) => boolean): DatastoreObservation {
  if (exists(DATASTORE_PATHS.etcd)) return 'etcd';
  return exists(DATASTORE_PATHS.sqlite) ? 'sqlite' : 'none';
}

/** A systemd host has at most one, because both roles share the file. */
function listNodePasswords({ files }: Machine): readonly string[] {
  const password = files.get(NODE_PASSWORD)?.text?.trim();
  return password === undefined ? [] : [password];
}

/** root can still write to the reserved blocks of a full disk, so that is reported only once the server has failed. */
function describeFullDisk({ files, dataDir }: Machine, server: ServiceObservation): string | null {
  const hasFailed = server.state !== 'absent' && (server.state !== 'running' || server.isCrashLooping === true);
  if (!files.has('full disk') || !files.has(IDENTITY_FILE) || !hasFailed) return null;
  return `The disk of ${dataDir} is full. Free some space on it.`;
}

function factsTextOf({ files }: Machine): string {
  return files.get('facts')?.text ?? '';
}

function factsOf(machine: Machine): NodeFacts {
  return parseNodeFacts(factsTextOf(machine));
}

/** The age of the unit's main process; NaN if it is not known. */
function ageSecondsOf(machine: Machine, { properties }: Unit): number {
  return factsOf(machine).uptimeSeconds - Number(properties.get('ExecMainStartTimestampMonotonic')) / 1e6;
}

/** An agent that is still starting has yet to fetch its certificates, and does so without another restart. */
function findFirstExpiry(machine: Machine): Certificate | undefined {
  const unit = machine.units.find((each) => each.runs !== null && classifyUnit(each, each.runs) === 'running');
  if (!unit?.runs) return undefined;
  const node = { role: unit.runs, dataDir: machine.dataDir, ageSeconds: ageSecondsOf(machine, unit) };
  return firstExpiryIn(factsTextOf(machine), node);
}

/** The configuration may have changed since the server started, so its kubeconfig takes precedence. */
function findApiPort(machine: Machine): number | undefined {
  const unit =
    machine.units.find(({ runs }) => runs === 'server') ?? machine.units.find(({ role }) => role === 'server');
  if (unit === undefined) return undefined;
  const port = (flag: string): number | undefined => Number(valueOfFlag(unit, flag)) || undefined;
  return port('supervisor-port') ?? factsOf(machine).apiPort ?? port('https-listen-port');
}

/** For a host that answers SSH, but could not be inspected. */
export function unknownObservation(why: string, dataDir: string): ReachedHost {
  return {
    kind: 'reached',
    services: unknown(why),
    roleFile: 'unknown',
    hasGuards: false,
    joinUrl: '',
    clusterId: null,
    managedFiles: 'none',
    nodeName: null,
    datastore: unknown(why),
    tombstone: unknown(why),
    token: unknown(why),
    obstacle: why,
    dataDir,
  };
}

/** Why no step can change this host, and the fix. Null if steps can. */
export function explainUnchangeable({ user, systemd, isWritable, units, files, dataDir }: Machine): string | null {
  if (user !== 'root') return `The user ${user} cannot change systemd units. Set ansible_become: true.`;
  if (systemd !== null && systemd < 243)
    return `systemd ${systemd} does not support ExecCondition, which the guards need. Upgrade to systemd 243 or later.`;
  // A host that has fleet-role's identity file was writable once.
  const hasEtcTurnedReadOnly = !isWritable && files.has(IDENTITY_FILE);
  if (hasEtcTurnedReadOnly || files.has('read-only data'))
    return `${hasEtcTurnedReadOnly ? '/etc' : dataDir} has turned read-only, which usually follows a disk error. Repair the disk, and reboot.`;
  if (!isWritable)
    return '/etc/systemd/system is read-only. Change the role in the configuration that the system is built from.';
  if (units.some((unit) => valueOfFlag(unit, 'datastore-endpoint') !== null)) {
    return 'The cluster uses an external datastore, so it has no etcd members to move. Change the role without fleet-role.';
  }
  return null;
}

function readRoleFile(machine: Machine): RoleFile {
  const { files, roleFile, hasCollectionGuards } = machine;
  if (hasConflictingRoleFiles(machine)) return 'nobody';
  const role = files.get(roleFile)?.text?.trim();
  // Without a role file, the collection's guards block both roles, whereas fleet-role's allow both.
  if (role === undefined) return hasCollectionGuards ? 'nobody' : null;
  return role === 'server' || role === 'agent' ? role : 'nobody';
}

export function observeService(machine: Machine, role: Role): ServiceObservation {
  const unit = machine.units.find(({ runs }) => runs === role) ?? machine.units.findLast((each) => each.role === role);
  if (unit === undefined) return { state: 'absent', name: '', guarded: hasGuards(machine), restarts: 0, instance: '' };
  const { properties } = unit;
  const { restarts, awaitsRestart } = readRestarts(properties);
  const state = classifyUnit(unit, role);
  const ageSeconds = ageSecondsOf(machine, unit);
  return {
    state,
    ...assessStability({ state, awaitsRestart, restarts, ageSeconds }),
    name: unit.unit,
    guarded: isGuarded(unit),
    restarts,
    instance: properties.get('InvocationID') ?? '',
    program: unit.files.filter(({ kind }) => kind === 'command').map(findProgram)[0],
    snapshotDir: valueOfFlag(unit, 'etcd-snapshot-dir') ?? undefined,
    taints: valuesOfFlag(unit, 'node-taint').filter(hasRoleKey),
    regradeLevel:
      unit.runs === 'server'
        ? parseRegradeLevel(machine.files.get(`${machine.dataDir}/${REGRADE_LEVEL}`)?.text)
        : undefined,
    listFlags: () => listConfiguredFlags(unit),
    criticalFlags: readCriticalFlags(unit),
    splitFlag: SPLIT_FLAGS.find((flag) => isFlagOn(unit, flag)),
  };
}

function classifyUnit({ runs, properties }: Unit, role: Role): ServiceState {
  const state = properties.get('ActiveState');
  if (runs === role) return state === 'activating' ? 'starting' : 'running';
  // Some tools use one unit for both roles, and that unit is running the other role.
  if (runs !== null) return 'stopped';
  if (state === 'activating' || state === 'active') return 'starting';
  return properties.get('Result') === 'exec-condition' ? 'held' : 'stopped';
}
