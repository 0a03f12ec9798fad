import type { Role } from '#core/fleet/fleet.js';
import { versionsDiffer } from '#core/fleet/k3s-version.js';
import { assertNever } from '#core/messages/errors.js';
import type { RoleFile } from '#core/operations/host-files.js';
import type { HostAction, RestartService, WriteIdentity } from '#core/operations/step.js';
import { OK } from '#core/operations/step-result.js';
import type { HostObservation, ReachedHost } from '#core/state/observed/host.js';
import { known } from '#core/state/observed/known.js';
import { UNAFFECTED_STORAGE } from '#core/state/volumes.js';
import { protectSecrets, readableSecrets, secretsCheckedFile } from '../format-migration/readable-secrets.js';
import { buildRecoveryFile } from '../recovery/files.js';
import { HostError, onHostError } from '../remote/command.js';
import type { ConnectedHost, Runtime } from '../runtime.js';
import { filesOf } from './config/service-settings.js';
import { ensureFiles } from './files.js';
import {
  APPLIED_ROLE_FILE,
  IDENTITY_FILE,
  installGuards,
  removeGuards,
  SQLITE_FILE,
  upgradeIfNeeded,
} from './guards.js';
import { inspectMachine } from './inspect.js';
import { buildJoinFile, parseJoinFile } from './join-urls/settings.js';
import { writeJoinUrl } from './join-urls/write-url.js';
import { type Machine, persistentUnits, ROLE_DIRECTORY } from './machine.js';
import { buildObservation, explainUnchangeable, observeService, unknownObservation } from './observation.js';
import { listKeys, purgeKeys } from './purge-keys.js';
import { changeDatastore, inspectDatastore } from './recovery.js';
import { NO_AGENT_BACKUP } from './role-change/agent-backup.js';
import { checkPreparation, prepare } from './role-change/prepare.js';
import { cleanAgent } from './role-change/server-leftovers.js';
import { withSans } from './role-change/tls-sans.js';
import { agentCommands } from './role-change/unit-commands.js';
import {
  restartService,
  restartWithBackup,
  setDatastoreAside,
  startService,
  stopPods,
  stopService,
  stopWithBackup,
} from './service.js';
import { newRoleToken, restartToken } from './start-token.js';
import { type Installation, inspectBinary, prepareInstallScript } from './upgrade-binary.js';

/** The runtime for hosts where systemd runs k3s, regardless of the provisioning tool. */
export const systemd: Runtime = {
  observe: (own) =>
    observe(own).catch(
      onHostError((error) => error.unreachable ?? unknownObservation(error.message, own.host.dataDir)),
    ),

  async executeStep({ connection, host }, step, observed, peer) {
    const machine = await inspectMachine(connection, host);
    const obstacle = explainUnchangeable(machine);
    if (obstacle !== null) throw new HostError(`${host.name} cannot be changed. ${obstacle}`);
    if (step.action === 'stop-service' && step.backsUp) return stopWithBackup(machine, observed);
    if (step.action === 'restart-service' && step.backsUp)
      return restartWithBackup(machine, await withInstallation(machine, step), step.keepsBackups);
    await executeAction(machine, step, observed, (role) => inspectTemplate(peer, role));
    return OK;
  },

  async inspectStart(own, request, peer) {
    const { step } = request;
    if (step.action !== 'prepare-service') {
      const machine = await inspectMachine(own.connection, own.host);
      const binary = await inspectBinary(describeInstallation(machine, step), request);
      return known({ image: null, ...(await restartToken(machine, step.role)), binary });
    }
    const [machine, template] = await Promise.all([inspectForChecks(own), inspectTemplate(peer, step.role)]);
    return known({ image: null, ...(await newRoleToken(machine, step, template)) });
  },

  async checkConfig(own, step, peer) {
    const [machine, template] = await Promise.all([inspectForChecks(own), inspectTemplate(peer, step.role)]);
    return known(await checkPreparation(machine, step, template));
  },

  inspectDatastore: async ({ connection, host }, query) =>
    inspectDatastore(await inspectMachine(connection, host), query),

  listKeys,

  // Both roles use the machine's own file system.
  inspectStorage: async () => known(UNAFFECTED_STORAGE),
  listLeftoverVolumes: async () => known([]),

  execPrefix: () => [],
};

async function observe({ connection, host, inspections }: ConnectedHost): Promise<HostObservation> {
  const machine = await inspectMachine(connection, host);
  inspections?.recordMachine(machine);
  return {
    ...buildObservation(machine),
    agentCommands: agentCommands(machine),
    readableSecrets: await readableSecrets(machine),
  };
}

/** Preflight checks that run at the same time share one inspection. */
function inspectForChecks({ connection, host, inspections }: ConnectedHost): Promise<Machine> {
  const inspect = (): Promise<Machine> => inspectMachine(connection, host);
  return inspections?.machineForChecks(host, inspect) ?? inspect();
}

function describeInstallation(
  machine: Machine,
  { role, version = '' }: Pick<RestartService, 'role' | 'version'>,
): Installation {
  const { host, connection, dataDir } = machine;
  // The inventory's checksum is that of the declared release, and not of the one that a rollback puts back.
  const pin = versionsDiffer(version, host.k3sVersion?.text ?? '') ? undefined : host.k3sVersion?.pin;
  return { name: host.name, connection, dataDir, pin, program: observeService(machine, role).program ?? 'k3s' };
}

/** Adds the script that installs the step's release. With `--command`, a later step does that instead. */
async function withInstallation(
  machine: Machine,
  step: RestartService,
): Promise<RestartService & { readonly install: string }> {
  const { role, version, keepsRelease, replacesFailed } = step;
  if (version === undefined) return { ...step, install: ':' };
  const isCrashing = replacesFailed === true || observeService(machine, role).isCrashLooping === true;
  const replacement = { version, keepsRelease, isCrashing };
  return { ...step, install: await prepareInstallScript(describeInstallation(machine, step), replacement) };
}

/** The peer from which a host copies its configuration for `role`. Null unless that peer runs under systemd too. */
async function inspectTemplate(peer: ConnectedHost | null, role: Role): Promise<Machine | null> {
  if (peer?.host.runtime !== 'native') return null;
  return peer.inspections?.template(role) ?? inspectMachine(peer.connection, peer.host);
}

async function executeAction(
  machine: Machine,
  step: HostAction,
  observed: ReachedHost,
  templateFor: (role: Role) => Promise<Machine | null>,
): Promise<void> {
  switch (step.action) {
    case 'install-guards':
      return installGuards(machine);
    case 'restart-service':
      return restartService(machine, step.role, observed, await withInstallation(machine, step));
    case 'clean-agent':
      return cleanAgent(machine, await templateFor('agent'), step.flags);
    case 'purge-keys':
      return purgeKeys(machine, step.paths ?? []);
    case 'protect-secrets':
      return protectSecrets(machine);
    case 'write-role':
      return writeRole(machine, step.role);
    case 'write-identity':
      return writeIdentity(machine, step);
    case 'write-join-url':
      return writeJoinUrl(machine, step.url, await templateFor('server'), step.position);
    case 'write-tls-sans': {
      const servers = persistentUnits(machine).filter(({ role }) => role === 'server');
      return ensureFiles(
        machine,
        servers.flatMap((unit) => filesOf(withSans(unit, machine.host.tlsSans))),
      );
    }
    case 'prepare-service':
      return prepare(machine, step, await templateFor(step.role));
    case 'start-service':
      return startService(machine, step.role);
    case 'stop-service':
      await stopService(machine, step.role, observed);
      return step.stopsPods ? stopPods(machine) : undefined;
    case 'carry-volumes':
      // Both roles use the same data directory, so there is nothing to copy.
      return;
    case 'set-datastore-aside':
      return setDatastoreAside(machine);
    case 'mark-recovery':
    case 'unmark-recovery':
    case 'record-recovery': {
      const { name, text } = buildRecoveryFile(step);
      return ensureFiles(machine, [{ path: `${ROLE_DIRECTORY}/${name}`, mode: '644', text: text && `${text}\n` }]);
    }
    case 'back-up-datastore':
    case 'reset-cluster':
    case 'undo-reset':
      return changeDatastore(machine, step);
    case 'remove-guards':
      return removeGuards(await upgradeIfNeeded(machine));
    default:
      return assertNever(step);
  }
}

/** Null removes the role file. */
async function writeRole(machine: Machine, role: RoleFile): Promise<void> {
  // The collection's guards would block both roles if the file were removed.
  if (role === null && machine.hasCollectionGuards) return;
  const current = machine.hasCollectionGuards ? await upgradeIfNeeded(machine) : machine;
  const secretsChecked = role === null ? [] : await secretsCheckedFile(machine);
  return ensureFiles(current, [
    ...secretsChecked,
    { path: APPLIED_ROLE_FILE, mode: '644', text: machine.host.eligible === true ? role : null },
    { path: machine.roleFile, mode: '644', text: role },
  ]);
}

/** Records the host's cluster, and discards what only an unfinished promotion needs. */
function writeIdentity(machine: Machine, { identity, onSqlite }: WriteIdentity): Promise<void> {
  // The server has joined, so k3s stores the token itself.
  const joinFile = buildJoinFile(parseJoinFile(machine).url, null);
  // A promotion that is being undone still needs its backup.
  const backup = machine.host.role === 'agent' ? [] : [NO_AGENT_BACKUP];
  const sqliteFile = { path: SQLITE_FILE, mode: '644', text: onSqlite ? '' : null };
  return ensureFiles(machine, [
    sqliteFile,
    { path: IDENTITY_FILE, mode: '644', text: `${identity}\n` },
    joinFile,
    ...backup,
  ]);
}
