import { describeUnreachable } from '../diagnosis/host/access.js';
import { isTolerated, refuseUnmet, unmetEndState } from '../diagnosis/views/end-state.js';
import { changesHosts } from '../operations/command-properties.js';
import type { Note } from '../operations/refusal.js';
import { APPLY, quoteCommands, STATUS } from '../operations/remedy.js';
import { absenceOf } from '../state/absence.js';
import { hasDeferredWork, wasServer } from '../state/deferred-work.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { isMaintenance, rejoinTarget } from '../state/run.js';

/** What a run leaves as it is without failing. `facts` is the state at its end. */
export function pendingNotes(facts: Facts): readonly Note[] {
  const { desired, observed, intent } = facts.state;
  const isEnabled = desired.cluster.isEnabled === true && intent.recovery === undefined;
  if (!observed.isLive || !isEnabled || facts.members.nodes === null) return [];
  return [
    ...facts.hosts.flatMap((host) => hostNote(facts, host) ?? []),
    ...outdatedGuards(facts),
    ...protectedSecrets(facts),
  ];
}

function hostNote(facts: Facts, host: HostFacts): Note | null {
  // These have notes of their own.
  const absence = absenceOf(facts, host);
  if (absence?.reason === 'taken-out' || absence?.treatment === 'left-down') return null;
  const { name, observation } = host;
  const { intent } = facts.state;
  const note = (code: Note['code'], message: string): Note => ({ code, message, hosts: [name] });
  const isSkipped = absence?.treatment === 'deferred';
  // The result speaks of the named host itself, unless that was lost as a server while its turn was open.
  if (isMaintenance(intent) && intent.host === name && !(isSkipped && wasServer(host))) return null;
  if (observation?.kind === 'unreachable' && isSkipped) {
    if (wasServer(host)) {
      const state = host.answersSsh
        ? `${describeUnreachable(name, observation)} ${name} stays set up as a server.`
        : `${name} stays set up as a server while it is away.`;
      const fix = `When it returns, run ${quoteCommands(APPLY)} before your playbook. If it never will, delete it from the inventory, which releases its pods.`;
      return note('unreachable', `${state} ${fix}`);
    }
    const work = hasDeferredWork(facts, host)
      ? `Its guards or join URL still have to be updated: run ${quoteCommands(APPLY)} when it is back.`
      : 'The inventory asks for no change there.';
    const rollout = intent.rollout ? ' Repeat the rollout when it is back.' : '';
    return note('unreachable', `${describeUnreachable(name, observation)} The agent is skipped. ${work}${rollout}`);
  }
  const unmet = unmetEndState(facts, host);
  if (unmet === null) {
    if (observation?.kind !== 'unreachable' || intent.forceUnreachable || host.entry.addressTakenBy) return null;
    // A forced apply would be refused while a member that matches no host may be this one's.
    if (!host.cannotBeMember) return null;
    const forget = quoteCommands({ ...APPLY, forceUnreachable: true });
    return note(
      'pending-change',
      `The first apply that reaches ${name} stops k3s there. If the machine is permanently lost, run ${forget} to forget it.`,
    );
  }
  if (isTolerated(facts, host, unmet))
    return unmet.row.code === 'not-ready' ? note('not-ready', refuseUnmet(facts, host, unmet).message) : null;
  if (
    changesHosts(intent.mode) &&
    rejoinTarget(intent) === null &&
    observation?.kind === 'unreachable' &&
    host.isAffected &&
    !host.isMember
  )
    return {
      ...note('pending-change', `The change to ${name} is pending. Run ${quoteCommands(APPLY)} when it is back.`),
      causedBy: name,
    };
  if (rejoinTarget(intent) === null || intent.host === name) return null;
  return note(
    'pending-change',
    `${unmet.cause} The rejoin of ${intent.host} does not change that. Run ${quoteCommands(STATUS)} afterwards.`,
  );
}

function outdatedGuards({ hosts, state }: Facts): readonly Note[] {
  const names = hosts.filter(({ current }) => current?.hasEarlierGuards).map(({ name }) => name);
  if (names.length === 0 || state.intent.skipGuards) return [];
  const message = `The guards on ${names.join(', ')} are intact, but from an earlier release of fleet-role. The next apply updates them without a restart.`;
  return [{ code: 'guards-outdated', message, hosts: names }];
}

/** A repair cannot undo the exposure, so the operator has to decide on a rotation. */
function protectedSecrets({ hosts }: Facts): readonly Note[] {
  const names = hosts.filter((host) => host.did('protect-secrets')).map(({ name }) => name);
  if (names.length === 0) return [];
  const message = `The token or another secret was readable by other users of ${names.join(', ')}. Unless you trust them and the jobs that ran there, replace it. For the token, run "k3s token rotate --new-token NEW" on a server, and put the new token into your inventory and onto every node. Restart k3s on that server, then run "fleet-role restart".`;
  return [{ code: 'readable-secret', message, hosts: names }];
}
