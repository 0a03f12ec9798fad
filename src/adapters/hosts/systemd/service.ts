// Starts, restarts and stops k3s under systemd. Failures throw a HostError, unless the function returns a result.

import { realSleep, waitFor } from '#adapters/os/wait.js';
import type { Role } from '#core/fleet/fleet.js';
import { toolOf } from '#core/fleet/tools/tools.js';
import { manualLink } from '#core/messages/manual.js';
import { OK, type StepResult } from '#core/operations/step-result.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { quoteLogLine } from '#core/text/code-spans.js';
import { quote, quoteWords } from '#core/text/quoting.js';
import { SET_DATASTORE_ASIDE } from '../data-directory/set-datastore-aside.js';
import { BACKUP_SECONDS, backUpScript, type SqliteServer } from '../data-directory/sqlite-backup.js';
import { releaseVirtualAddressScript, stopPodsScript } from '../pods/pod-processes.js';
import { survivesStart } from '../probes/crash-loop.js';
import { readLog } from '../probes/logs.js';
import { asFailure, HostError, outputOf, run, toStepResult } from '../remote/command.js';
import { type RestartLimit, runRestart } from '../remote/restart.js';
import { findContainerdSocket } from './config/service-settings.js';
import { hasGuards, installGuards, isGuarded } from './guards.js';
import { inspectMachine } from './inspect.js';
import { type Machine, persistentUnits, readRestarts, systemctl, type Unit } from './machine.js';

const STOP_SECONDS = 120;

export async function startService(machine: Machine, role: Role): Promise<void> {
  const { unit, runs } = await prepareStart(machine, role);
  if (runs === role) return;
  // A start would wait for a pending automatic restart, so the unit is stopped first.
  await run(machine.connection, `systemctl stop ${quote(unit)} || exit 1\n${startScript(unit)}`, [], STOP_SECONDS);
  await watchStart(machine, unit);
}

/** Returns the unit of `role`, once it is guarded and enabled. */
async function prepareStart(machine: Machine, role: Role): Promise<Unit> {
  const other = machine.units.find(({ runs }) => runs !== null && runs !== role);
  if (other !== undefined)
    throw new HostError(
      `${other.unit} is still running k3s ${other.runs}, which uses the same ports and data. Stop it, then retry.`,
    );
  const found = findUnitToStart(machine, role);
  // The unit may be new, or use a different data directory than the installed guards.
  if (!isGuarded(found) || !hasGuards(machine)) await installGuards(machine);
  await systemctl(machine, 'enable', found.unit);
  return found;
}

/**
 * If another unit refers to this one, the restart count and start limit of an earlier crash loop survive a stop, so they
 * are reset. Otherwise systemd has unloaded the unit, and reset-failed fails harmlessly. A server that cannot join never
 * signals readiness, so a blocking start would hang.
 */
function startScript(unit: string, verb: 'start' | 'restart' = 'start'): string {
  return `systemctl reset-failed ${quote(unit)} 2>/dev/null; systemctl ${verb} --no-block ${quote(unit)}`;
}

function findUnitToStart(machine: Machine, role: Role): Unit {
  const found = persistentUnits(machine).findLast((each) => each.role === role);
  if (found === undefined)
    throw new HostError(
      `${machine.host.name} has no unit that starts k3s ${role}. Install k3s there as ${manualLink(toolOf(machine.host).guide)} describes, then retry.`,
    );
  return found;
}

/** `install` is a script that installs a release. */
type Restart = RestartLimit & { readonly install: string };

/** If the role file does not allow the role, as on a fenced host, the service is stopped and stays down. */
export async function restartService(
  machine: Machine,
  role: Role,
  { roleFile }: ReachedHost,
  restart: Restart = { install: ':' },
): Promise<void> {
  const installAndRun = async (...commands: readonly string[]): Promise<void> => {
    const script = [restart.install, ...commands].map((each) => `${each} || exit 1\n`).join('');
    outputOf(await runRestart(machine.connection, script, restart));
  };
  const units = findUnitsInRole(machine, role);
  if (!units.every(isGuarded)) {
    await installGuards(machine);
    // A drop-in takes effect on daemon-reload, so an etcd member is not interrupted for it.
    if (role === 'server') return installAndRun();
  }
  const active = persistentUnits(machine).find(
    (each) => each.runs === role && each.properties.get('ActiveState') === 'active',
  );
  const isOnlyServerUnit = role === 'server' && roleFile === role && units.length === 1;
  if (isOnlyServerUnit && active !== undefined) {
    // systemd finishes this job however long the stop takes, so a server is not left stopped.
    await installAndRun(startScript(active.unit, 'restart'));
    return watchRestart(machine, active);
  }
  const stops = units.map(({ unit }) => `systemctl stop ${quote(unit)}`);
  const mayStart = (roleFile ?? role) === role;
  if (!mayStart) return installAndRun(...stops);
  const { unit } = await prepareStart(await inspectMachine(machine.connection, machine.host), role);
  await installAndRun(...stops, startScript(unit));
  await watchStart(machine, unit);
}

async function watchRestart(machine: Machine, { unit, properties }: Unit): Promise<void> {
  const isNew = async (): Promise<boolean> =>
    (await systemctl(machine, 'show --value -p InvocationID', unit)).trim() !== properties.get('InvocationID');
  const hasRestarted = await waitFor(isNew, {
    sleep: realSleep(),
    pauseSeconds: 1,
    attempts: STOP_SECONDS,
    until: Boolean,
  });
  if (hasRestarted) return watchStart(machine, unit);
  throw await startError(machine, unit, `did not restart within ${STOP_SECONDS} seconds`);
}

/** Restarts a SQLite server. The installation comes between the backup and the start. */
export async function restartWithBackup(machine: Machine, restart: Restart, keepsEarlier = false): Promise<StepResult> {
  const server = describeSqliteServer(machine);
  const script = backUpScript(server, `${restart.install} || exit 1\n${server.start} || exit 1`, keepsEarlier);
  const result = toStepResult(await runRestart(machine.connection, script, restart));
  if (!result.ok) return result;
  const started = await watchStart(machine, findUnitToStart(machine, 'server').unit).then(() => OK, asFailure);
  return { ...result, ...started };
}

/** The host keeps its role, so the unit stays enabled. */
export async function stopWithBackup(machine: Machine, observed: ReachedHost): Promise<StepResult> {
  throwIfStartedSince(machine, 'server', observed);
  return toStepResult(await machine.connection.run(backUpScript(describeSqliteServer(machine)), '', BACKUP_SECONDS));
}

function describeSqliteServer(machine: Machine): SqliteServer {
  const units = findUnitsInRole(machine, 'server').map(({ unit }) => quote(unit));
  const { unit } = findUnitToStart(machine, 'server');
  return {
    dataDir: machine.dataDir,
    shell: 'sh',
    stop: `systemctl stop ${units.join(' ')}`,
    isStopped: `[ "$(systemctl show --value -p MainPID ${quote(unit)})" = 0 ]`,
    start: startScript(unit),
  };
}

/** The units that run k3s in `role`, and the stopped ones that would. */
function findUnitsInRole({ units }: Machine, role: Role): readonly Unit[] {
  return units.filter((unit) => unit.runs === role || (unit.runs === null && unit.role === role));
}

async function watchStart(machine: Machine, unit: string): Promise<void> {
  const hasStarted = await survivesStart(async () => {
    const output = await systemctl(machine, 'show -p ActiveState -p SubState -p Result -p NRestarts', unit);
    const properties = new Map(output.split('\n').map((line) => line.split('=') as [string, string]));
    const state = properties.get('ActiveState');
    if (properties.get('Result') === 'exec-condition')
      throw await startError(machine, unit, 'was blocked by its guards');
    if (state === 'failed') throw await startError(machine, unit, 'exited immediately after starting');
    return { state: state === 'active' ? 'running' : 'starting', ...readRestarts(properties) };
  });
  if (!hasStarted) throw await startError(machine, unit, 'keeps exiting after its start');
}

/** Builds an error from the journal's line that is likeliest to hold the cause. */
async function startError({ connection, host }: Machine, unit: string, problem: string): Promise<HostError> {
  const [line] = await readLog(connection, host, unit, 1);
  const detail = line ? `It ${quoteLogLine(line)}` : `Run ${quoteWords('journalctl', '-u', unit)} for details`;
  return new HostError(`${unit} ${problem}. ${detail}.`);
}

function throwIfStartedSince(machine: Machine, role: Role, observed: ReachedHost): void {
  const before = observed.services.kind === 'known' ? observed.services.value[role].instance : '';
  // NRestarts counts automatic restarts, and a manual start resets it.
  const wasStartedExternally = ({ runs, properties }: Unit): boolean =>
    runs !== null && properties.get('InvocationID') !== before && properties.get('NRestarts') === '0';
  const other = findUnitsInRole(machine, role).find(wasStartedExternally);
  if (other !== undefined)
    throw new HostError(
      `${other.unit} was started after this run observed the host. Retry to plan from the current state.`,
    );
}

export async function stopService(machine: Machine, role: Role, observed: ReachedHost): Promise<void> {
  throwIfStartedSince(machine, role, observed);
  for (const { unit, path } of findUnitsInRole(machine, role)) {
    // Disable the unit first, so that a reboot cannot start it again.
    if (!path.startsWith('/run/')) await systemctl(machine, 'disable', unit);
    await systemctl(machine, 'stop', unit, 120).catch(async (error: unknown) => {
      // After a failed stop the host may keep its role, so the unit is enabled again. The role file still fences it.
      if (!path.startsWith('/run/')) await systemctl(machine, 'enable', unit);
      throw error;
    });
  }
}

export async function stopPods(machine: Machine): Promise<void> {
  await releaseVirtualAddress(machine);
  await run(machine.connection, stopPodsScript(findContainerdSocket(machine.units)), [], 90);
}

async function releaseVirtualAddress({ connection, dataDir, units }: Machine): Promise<void> {
  const script = releaseVirtualAddressScript(findContainerdSocket(units));
  await run(connection, `read -r data && set -- "$data"\n${script}`, [dataDir], 90);
}

export async function setDatastoreAside(machine: Machine): Promise<void> {
  const { connection, dataDir, units } = machine;
  const running = units.find(({ runs }) => runs !== null)?.unit;
  if (running !== undefined)
    throw new HostError(`The datastore cannot be moved while ${running} is running. Stop it, then retry.`);
  await releaseVirtualAddress(machine);
  await run(connection, `read -r server && set -- "$server"\n${SET_DATASTORE_ASIDE}`, [`${dataDir}/server`]);
}
