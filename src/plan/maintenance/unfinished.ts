import type { MaintenanceRecord } from '../../operations/maintenance-record.js';
import type { Note, Refusal } from '../../operations/refusal.js';
import {
  MANUAL,
  type MaintenanceCommand,
  quoteCommands,
  type Remedy,
  remedyOf,
  uncordon,
} from '../../operations/remedy.js';
import { flagOf } from '../../options.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { maintenanceOf, openDeadline } from '../../state/maintenance.js';
import { abbreviate } from '../../state/workloads.js';
import { namesOf } from '../../text/lists.js';
import { sentence } from '../../text/sentences.js';

// What every command says about a restart or an upgrade that has not finished.

function resume({ mode, host }: MaintenanceRecord): MaintenanceCommand {
  return { kind: 'maintenance', mode, ...(host !== null && { host }) };
}

/** What the operator has to add to `resume`. */
function ownOptions({ allowsUnchanged }: MaintenanceRecord): string {
  return `your ${flagOf('command')}${allowsUnchanged ? ` and ${flagOf('allow-unchanged')}` : ''}`;
}

export function abandon(record: MaintenanceRecord): MaintenanceCommand {
  return { ...resume(record), abandon: true };
}

export function describeUnfinished(
  facts: Facts,
  record: MaintenanceRecord,
): Note & Refusal & { readonly remedy: Remedy } {
  const { target, pending, active, snapshot, usesCommand } = record;
  const message = [
    `${target === null ? 'A restart' : `An upgrade to ${target}`} ${pending.length === 0 ? 'awaits its final health check' : `has not finished on ${abbreviate(pending)}`}.`,
    ...(active !== null && facts.host(active.host)?.isCordonedByUs ? [`${active.host} is cordoned.`] : []),
    ...(snapshot === null ? [] : [`The etcd snapshot from before it is ${snapshot}.`]),
    `If its run has ended, continue with ${quoteCommands(resume(record))}${usesCommand ? ` and ${ownOptions(record)}` : ''}, or give it up with ${quoteCommands(abandon(record))}.`,
  ].join(' ');
  const remedy = { ...(usesCommand ? MANUAL : remedyOf(resume(record))), fallback: [abandon(record)] };
  return { code: 'maintenance-pending', message, hosts: pending, remedy };
}

export function describeDeferred(record: MaintenanceRecord, hosts: readonly HostFacts[]): Refusal {
  const names = namesOf(hosts);
  const { true: out = [], false: asleep = [] } = Object.groupBy(hosts, ({ isTakenOut }) => `${isTakenOut}`);
  const returns = out.map(({ name }) => uncordon(name));
  const lead = [
    ...(out.length === 0
      ? []
      : [`The ${record.mode} skips nodes that are taken out. Run ${quoteCommands(...returns)}`]),
    ...(asleep.length === 0 ? [] : [describeSleeping(record, asleep)]),
  ].join('. ');
  const message = `${lead}, then run ${quoteCommands(resume(record))}${record.usesCommand ? ` with ${ownOptions(record)}` : ''}. It skips the finished nodes.`;
  const reconnect = names.map((host) => ({ kind: 'reconnect', host }) as const);
  const actions = [...reconnect, ...returns, record.usesCommand ? ({ kind: 'manual' } as const) : resume(record)];
  return {
    code: 'maintenance-pending',
    message,
    hosts: names,
    remedy: { actions, fallback: [abandon(record)] },
    defers: true,
  };
}

function describeSleeping(record: MaintenanceRecord, hosts: readonly HostFacts[]): string {
  const names = namesOf(hosts);
  const [does, it] = names.length === 1 ? ['does', 'it'] : ['do', 'them'];
  const errors = hosts.flatMap(({ observation }) =>
    observation?.kind === 'unreachable' ? sentence(observation.message) : [],
  );
  return hosts.some(({ answersSsh }) => answersSsh)
    ? `The ${record.mode} is pending on ${abbreviate(names)}. ${errors.join(' ')} Fix that`
    : `${abbreviate(names)} ${does} not answer SSH, so the ${record.mode} is pending there. Wake or reconnect ${it}`;
}

export function maintenanceNotes(facts: Facts): readonly (Note & { readonly remedy: Remedy })[] {
  const record = maintenanceOf(facts);
  return record === null ? [] : [describeUnfinished(facts, record)];
}

/** Work on a host can outlive its run and the lock. Starting k3s there could catch an installation half way. */
export function checkDeadline(facts: Facts): readonly Refusal[] {
  const [record, deadline] = [maintenanceOf(facts), openDeadline(facts)];
  if (!record?.active || deadline === null) return [];
  const { host } = record.active;
  const message = `The ${record.mode} of ${host} may be in progress until ${new Date(deadline).toISOString()}. Wait until then. If nothing is running there any more, end it with ${quoteCommands(abandon(record))}.`;
  const remedy = { ...remedyOf({ kind: 'wait' }), fallback: [abandon(record)] };
  return [{ code: 'maintenance-pending', message, hosts: [host], remedy, retryable: true }];
}
