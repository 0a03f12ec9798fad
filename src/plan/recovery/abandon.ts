import type { RecoveryMarker } from '../../operations/host-files.js';
import { reworded } from '../../operations/refusal.js';
import { MANUAL } from '../../operations/remedy.js';
import type { HostAction, Step } from '../../operations/step.js';
import { optionValue } from '../../options.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { datastoreAction, type RecoveryRequest } from '../../state/recovery-request.js';
import { type NextSteps, step } from '../host-plan.js';
import { checkAccess, findMovedSurvivor } from './checks.js';
import { isWritable, planMarkerRemoval, refusePending } from './superseded.js';

/**
 * Returns the servers to their state before the recovery. Once the recovered cluster may have started, its reset
 * stands, and only the markers are removed.
 */
export function planAbandonment(facts: Facts, survivor: HostFacts, request: RecoveryRequest): NextSteps {
  const { pending } = facts.members.recoveries;
  // The command cannot name a survivor that was renamed or has left the inventory.
  const isMeant = (marker: RecoveryMarker | null): boolean =>
    marker !== null && (marker.host === survivor.name || facts.host(marker.host)?.entry.leaving !== false);
  const marked = facts.hosts.filter((host) => isWritable(host) && isMeant(host.recovery.marker));
  const marker = pending.find(isMeant);
  if (marker === undefined && pending[0] !== undefined)
    return { steps: [], refused: [refusePending(facts, pending[0])] };
  // The servers start last, because one with a damaged datastore fails to.
  const unfenced = facts.hosts.filter((host) => host.did('write-role', 'start-service'));
  const ending = [
    planMarkerRemoval(facts.hosts.filter((host) => isMeant(host.recovery.marker))),
    stepsOn(unfenced, { action: 'start-service', role: 'server' }),
  ];
  if (marker === undefined || mayHaveStarted(facts, marker)) return firstOf(ending);

  const isForced = survivor.current === null && facts.state.intent.forceUnreachable;
  const hint = `Its reset cannot be undone meanwhile. If the machine is powered off, add ${optionValue('force-unreachable', true)}.`;
  const fallback = [
    { kind: 'power-off', host: survivor.name },
    { kind: 'recover', host: survivor.name, abandon: true, forceUnreachable: true },
  ] as const;
  const refused = isForced
    ? []
    : checkAccess(facts, survivor).map((each) => ({
        ...reworded(each, `${each.message} ${hint}`),
        remedy: { ...(each.remedy ?? MANUAL), fallback },
      }));
  if (refused.length > 0) return { steps: [], refused };
  const recorded = marked.filter((host) => host.recovery.record?.id === marker.id);
  const fenced = marked.filter((host) => host.hasFenceFile);
  const origin = findMovedSurvivor(facts, marker) ?? survivor;
  const mayBeReset = fenced.filter(
    (host) => (host === origin || marker.host !== survivor.name) && !host.isUp('server') && !host.did('undo-reset'),
  );
  const intact = fenced.filter((host) => host.desiredRole === 'server' && host.hasEtcdDatastore && !host.isSuperseded);
  // A container that its guards hold is still up.
  const held = mayBeReset.filter((host) => host.service('server')?.state === 'held' && !host.runsUnderSystemd);
  return firstOf([
    recorded.flatMap((host) =>
      stepsOn([host], { action: 'record-recovery', record: host.recovery.marker?.previous ?? null }),
    ),
    stepsOn(held, { action: 'stop-service', role: 'server' }),
    stepsOn(mayBeReset, datastoreAction('undo-reset', { ...request, id: marker.id })),
    stepsOn(intact, { action: 'write-role', role: 'server' }),
    ...ending,
  ]);
}

/**
 * The survivor stays fenced from before its reset until it starts. Any host's record counts here, because an edit may
 * have made an agent of the survivor, and keeping a record changes no server.
 */
function mayHaveStarted(facts: Facts, marker: RecoveryMarker): boolean {
  const records = facts.hosts.flatMap(({ recovery: { record } }) => (record?.id === marker.id ? record : []));
  if (records.length === 0) return false;
  const survivor = findMovedSurvivor(facts, marker) ?? facts.host(marker.host);
  if (records.some(({ member }) => member !== null) || survivor === undefined || !isWritable(survivor)) return true;
  return survivor.recovery.record?.id === marker.id && !survivor.hasFenceFile;
}

function stepsOn(hosts: readonly HostFacts[], action: HostAction): readonly Step[] {
  return hosts.map((host) => step(host, action, 'The recovery is abandoned.'));
}

function firstOf(stages: readonly (readonly Step[])[]): NextSteps {
  return { steps: stages.find((steps) => steps.length > 0) ?? [], refused: [] };
}
