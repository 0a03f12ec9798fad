import { type Inventory, powerOff } from './events.js';
import { hasKubelet, hasQuorum, k3sOf, machineOf, type State, servedBy, votersOf } from './fleet.js';
import { type Effect, Violation } from './oracles.js';
import { declaredFor, minorOf, rankOf } from './releases.js';
import type { Snapshot } from './snapshots.js';

// Judgements about k3s releases, from the model's own state.

const runningOn = (state: State, name: string): string => k3sOf(machineOf(state, name)).running;

/** Releases with the same minor releases of Kubernetes and etcd can read each other's datastore. */
const formatOf = (version: string): number => 2 * minorOf(version) + Number(rankOf(version) >= rankOf('v1.33.11'));

/** The working nodes that lack the declared release. */
export function listOutdated(state: State, inventory: Inventory): readonly string[] {
  return [...inventory.servers, ...inventory.agents]
    .filter((name) => hasKubelet(state, name) && !state.nodes[name]?.takenOut)
    .filter((name) => rankOf(runningOn(state, name)) < rankOf(declaredFor(inventory, name)));
}

/** Throws if a step gives a node a release or a role that Kubernetes' version skew policy forbids. */
export function checkSkew({ step, machine, before, after }: Effect, inventory: Inventory): void {
  const [old, now] = [before, after].map((state) => k3sOf(machineOf(state, machine)).installed);
  const changesRole = step.action === 'prepare-service';
  if (rankOf(now) <= rankOf(old) && !changesRole) return;
  // Servers are upgraded one at a time, so one may be a minor release ahead of the others.
  const lead = step.role === 'server' ? 1 : 0;
  const servers = votersOf(before, 0)
    .filter(({ host }) => host !== machine && servedBy(before, host) === 0)
    .filter(({ host }) => !changesRole || inventory.servers.includes(host));
  if (servers.some(({ host }) => minorOf(now) > minorOf(runningOn(before, host)) + lead))
    throw new Violation('harm', `a node is newer than a server's minor release after ${step.action} ${machine}`);
}

/** No run can see a fault that strikes between its observation and the step, which `meetsFault` allows for. */
export function checkInstallation({ step, machine, before }: Effect, isUnattended: boolean, meetsFault: boolean): void {
  if (step.action !== 'restart-service' || step.version === undefined) return;
  const costsQuorum =
    votersOf(before, 0).length > 2 && hasQuorum(before, 0) && !hasQuorum(powerOff(before, machine), 0);
  if (costsQuorum && !meetsFault) throw new Violation('lost quorum', `the upgrade of ${machine} costs quorum`);
  if (!isUnattended) return;
  if (rankOf(step.version) < rankOf(runningOn(before, machine)) && hasKubelet(before, machine))
    throw new Violation('harm', `an apply downgrades ${machine}`);
  const hasCrashed = Object.keys(before.nodes).some((name) => {
    const { k3s, server, agent } = machineOf(before, name);
    return k3s?.installed === step.version && [server, agent].includes('loops');
  });
  if (hasCrashed && step.version === before.brokenRelease && !meetsFault)
    throw new Violation('harm', `an apply spreads a crashing release to ${machine}`);
}

/** For a run that has met no trouble. An agent has no datastore, so it can go back from a minor release too. */
export function checkRolledBack({ step, machine }: Effect, start: State, end: State): void {
  const isCrashing = step.version !== undefined && step.version === start.brokenRelease;
  if (step.action !== 'restart-service' || !isCrashing || !hasKubelet(start, machine)) return;
  if (step.role === 'server' && formatOf(step.version) !== formatOf(runningOn(start, machine))) return;
  if (!hasKubelet(end, machine) || (end.nodes[machine].cordoned && !end.nodes[machine].isCordonForeign))
    throw new Violation('harm', `a crashing patch leaves ${machine} down after an undisturbed run`);
}

/** Throws if a run has given a server an older minor release of its own accord. */
export function checkNoMinorRollback({ step, machine, before }: Effect, inventory: Inventory): void {
  if (step.action !== 'restart-service' || step.role !== 'server' || step.version === undefined) return;
  const isOlder = formatOf(step.version) < formatOf(k3sOf(machineOf(before, machine)).installed);
  if (isOlder && (step.version !== declaredFor(inventory, step.host) || !hasQuorum(before, 0)))
    throw new Violation('lost data', `${machine} goes back from a minor release that may have opened its datastore`);
}

/** Throws if a message names a backup, and an older minor release to go back to than the one that has written it. */
export function checkAdvisedBackup(message: string, snapshotAt: (path: string) => Snapshot | undefined): void {
  const written = snapshotAt(/\bn\d:(\/[\w/-]+)/.exec(message)?.[1] ?? '')?.release;
  const advised = /(?:go back to|put|[Dd]eclare) (v1\.\S+\d)(?! again for)(?: by| back| again)/.exec(message)?.[1];
  if (written !== undefined && advised !== undefined && formatOf(written) > formatOf(advised))
    throw new Violation('lost data', `the advised backup cannot be read by the advised release: ${message}`);
}

/** Throws if a demotion deletes the recorded backup, and only that can take a server back to its earlier release. */
export function checkWayBackKept(
  { step, machine, before, after }: Effect,
  recorded: string | undefined,
  snapshotAt: (path: string) => Snapshot | undefined,
): void {
  const [holder, path = ''] = JSON.parse(recorded ?? '{}').backup?.split(':') ?? [];
  const written = snapshotAt(path)?.release;
  if (step.action !== 'purge-keys' || before === after || holder !== machine || written === undefined) return;
  if (votersOf(before, 0).some(({ host }) => formatOf(runningOn(before, host)) > formatOf(written)))
    throw new Violation('lost data', `purge-keys ${machine} deletes the way back to ${written}`);
}

/** A backup is new for a release if it was saved while that was declared, and no server has got another one since. */
export class Backups {
  #releases: readonly string[] = [];

  check({ step, machine, before }: Effect, inventory: Inventory): void {
    const declared = votersOf(before, 0).map(({ host }) => declaredFor(inventory, host));
    if (step.action === 'snapshot' || step.backsUp) this.#releases = [...this.#releases, ...declared];
    if (step.action !== 'restart-service' || step.role !== 'server' || step.version === undefined) return;
    // An only server that is down can save no snapshot, and gets only another patch release.
    if (step.version === runningOn(before, machine) || !hasQuorum(before, 0)) return;
    const goesBack = !hasKubelet(before, machine) && rankOf(step.version) < rankOf(runningOn(before, machine));
    if (!goesBack && !this.#releases.includes(step.version))
      throw new Violation('harm', `a server changed its release without a new backup: ${machine}`);
    this.#releases = this.#releases.filter((each) => declared.includes(each));
  }
}
