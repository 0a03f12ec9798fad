import { powerOff } from '#core/diagnosis/advice/manual-actions.js';
import { optionValue } from '#core/messages/option-names.js';
import type { RecoveryMarker } from '#core/operations/host-files.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { HostAction, Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { datastoreAction, type RecoveryRequest } from '#core/state/recovery/request.js';
import { type NextSteps, runSteps, step, stop } from '../host-plan.js';
import { checkAccess, isWritable } from './access.js';
import { findMovedSurvivor } from './evidence.js';
import { planMarkerRemoval } from './files.js';
import { addFallback, appendText, offerPowerOff } from './reset-refusals.js';
import { abandonRecoveryCommand, refusePending } from './unfinished.js';

// Plans `fleet-role recover --abandon`, which returns the servers to their state before the recovery. Once the
// recovered cluster may have started, its reset stands, and only the markers are removed.
//
// For example, a recovery has fenced n1 and n2, and its reset of n1 has failed. Abandoning it restores the datastore of
// n1 from its copy, lifts both fences, removes the markers and starts both servers.

/** The steps of each stage. A round runs the first stage that still has any. */
type Stages = readonly (readonly Step[])[];

export function planAbandonment(facts: Facts, survivor: HostFacts, request: RecoveryRequest): NextSteps {
  const { pending } = facts.members.recoveries;
  // The command cannot name a survivor that was renamed or has left the inventory, so any host stands for such a one.
  const isAbandoned = (marker: RecoveryMarker | null): boolean =>
    marker !== null && (marker.host === survivor.name || facts.host(marker.host)?.entry.leaving !== false);
  const marker = pending.find(isAbandoned);
  if (marker === undefined && pending[0] !== undefined) return stop([refusePending(facts, pending[0])]);

  const marked = facts.hosts.filter((host) => isAbandoned(host.recovery.marker));
  const unfenced = facts.hosts.filter((host) => host.did('write-role', 'start-service'));
  // The servers start after the markers are removed, because the start of one with a damaged datastore fails.
  const ending = [planMarkerRemoval(marked), stepsOn(unfenced, { action: 'start-service', role: 'server' })];
  if (marker === undefined) return runFirstStage(ending, []);
  // A marker stays on a host that cannot be changed, as with a stopped Docker engine. It keeps every other run out, so
  // the command ends with that host's repair.
  const again = abandonRecoveryCommand(facts, survivor.name);
  const stuck = marked.flatMap((host) => offerPowerOff(host, checkAccess(facts, host), [powerOff(host), again]));
  if (mayHaveStarted(facts, marker)) return runFirstStage(ending, stuck);

  const refused = checkSurvivorReachable(facts, survivor);
  if (refused.length > 0) return stop(refused);
  return runFirstStage([...planUndo(facts, survivor, request, marker, marked.filter(isWritable)), ...ending], stuck);
}

/** The survivor's reset can be undone only while it is reachable, so the operator has to reconnect it or power it off. */
function checkSurvivorReachable(facts: Facts, survivor: HostFacts): readonly Refusal[] {
  if (survivor.current === null && facts.state.intent.forceUnreachable) return [];
  const hint = `The etcd reset on ${survivor.name} cannot be undone until fleet-role can change that host. If the machine is powered off, add ${optionValue('force-unreachable', true)}.`;
  const forced = { kind: 'recover', host: survivor.name, abandon: true, forceUnreachable: true } as const;
  return addFallback(appendText(checkAccess(facts, survivor), ` ${hint}`), powerOff(survivor), forced);
}

/** Restores the earlier records, undoes the reset and lifts the fences on the `marked` hosts. */
function planUndo(
  facts: Facts,
  survivor: HostFacts,
  request: RecoveryRequest,
  marker: RecoveryMarker,
  marked: readonly HostFacts[],
): Stages {
  const recorded = marked.filter((host) => host.recovery.record?.id === marker.id);
  const restoreRecords = recorded.flatMap((host) =>
    stepsOn([host], { action: 'record-recovery', record: host.recovery.marker?.previous ?? null }),
  );
  const fenced = marked.filter((host) => host.hasFenceFile);
  // If the inventory no longer has the survivor's name, any fenced host may be the one that was reset.
  const isSurvivorKnown = marker.host === survivor.name;
  const resetHost = findMovedSurvivor(facts, marker) ?? survivor;
  const mayBeReset = fenced.filter(
    (host) => (host === resetHost || !isSurvivorKnown) && !host.isUp('server') && !host.did('undo-reset'),
  );
  // A container whose guards hold k3s back is still up, and has to stop before its datastore is restored.
  const idle = mayBeReset.filter((host) => host.service('server')?.state === 'held' && !host.runsUnderSystemd);
  const intact = fenced.filter((host) => host.desiredRole === 'server' && host.hasEtcdDatastore && !host.isSuperseded);
  return [
    restoreRecords,
    stepsOn(idle, { action: 'stop-service', role: 'server' }),
    stepsOn(mayBeReset, datastoreAction('undo-reset', { ...request, id: marker.id })),
    stepsOn(intact, { action: 'write-role', role: 'server' }),
  ];
}

/** Whether the recovered cluster may have run, and so may have writes that undoing the reset would lose. */
export function mayHaveStarted(facts: Facts, marker: RecoveryMarker): boolean {
  // Any host's record counts here, because an edit may have made an agent of the survivor. Believing a wrong record is
  // safe, because it only leaves the servers as they are.
  const records = facts.hosts.flatMap(({ recovery: { record } }) => (record?.id === marker.id ? record : []));
  if (records.length === 0) return false;
  // The survivor's new member name is recorded only once the recovered cluster has responded.
  if (records.some(({ member }) => member !== null)) return true;
  const survivor = findMovedSurvivor(facts, marker) ?? facts.host(marker.host);
  if (survivor === undefined || !isWritable(survivor)) return true;
  // The survivor stays fenced from before its reset until it starts.
  return survivor.recovery.record?.id === marker.id && !survivor.hasFenceFile;
}

function stepsOn(hosts: readonly HostFacts[], action: HostAction): readonly Step[] {
  return hosts.map((host) => step(host, action, 'The recovery is abandoned.'));
}

function runFirstStage(stages: Stages, refusedAtEnd: readonly Refusal[]): NextSteps {
  const steps = stages.find((each) => each.length > 0);
  return steps === undefined ? stop(refusedAtEnd) : runSteps(steps);
}
