import { NODE_NAME } from '#core/fleet/variables.js';
import { STATUS } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { NameConflict } from '#core/state/observed/observation.js';
import { shortenLine } from '#core/text/shorten.js';
import { restartService } from '../advice/host-commands.js';
import { type Finding, finding, type HostDetector } from '../finding.js';
import { adviseRename, adviseRenameInWords, describeRename, findSecondNode } from './advice.js';

// Conditions in which a host reports a node name that is not its own.
//
// For example, the machine at the address of n2 reports the node name n3. Either n2 has a wrong hostname, or the
// address leads to n3. Renaming the machine fixes the first case, but would break a healthy node in the second. A
// command is therefore printed only if it is certain which machine has answered. Otherwise, the fix describes both
// cases in words.

const IF_EXCHANGED = 'If their addresses were exchanged, correct ansible_host for both, or your SSH configuration.';

/** The machine at the host's address may not be the host's node, so a step could change the wrong machine. */
export const wrongMachine: HostDetector = (facts, host) => {
  if (host.current === null) return null;
  const conflict = facts.nodeMapping.conflicts.get(host.name);
  const duplicate = facts.sameMachineAs(host.host);
  if (duplicate !== undefined && conflict?.kind !== 'declared') {
    const cause = `${host.name} and ${duplicate.name} are the same machine.`;
    const fix = 'Correct the wrong ansible_host, or remove the duplicate host.';
    return { ...finding(cause, fix), others: [duplicate.name] };
  }
  if (conflict === undefined) return null;
  const shortened = { ...conflict, reported: shortenLine(conflict.reported) };
  return { ...explainConflict(facts, host, shortened), others: conflict.other === null ? [] : [conflict.other] };
};

function explainConflict(facts: Facts, host: HostFacts, conflict: NameConflict): Finding {
  const { name } = host;
  const { kind, reported, other, expected } = conflict;
  const rename = describeRename(host, expected);
  switch (kind) {
    case 'declared':
      return explainUndeclaredName(facts, host, conflict);
    case 'renamed':
      return explainChangedName(facts, host, conflict);
    case 'duplicate': {
      const cause = `${name} reports the node name ${reported}, which belongs to ${other}.`;
      if (isDistinctFromOwner(facts, host, conflict)) return adviseRename(facts, host, cause, expected);
      const fix = `If both addresses lead to one machine, correct ansible_host. Otherwise, ${rename}.`;
      return adviseRenameInWords(host, cause, fix);
    }
    case 'undecided':
      return finding(
        `${name} and ${other} both report the node name ${reported}.`,
        'Check their ansible_host, and give the machine with the wrong name a name of its own.',
      );
    case 'taken':
      return adviseRenameInWords(
        host,
        `The machine at the address of ${name} reports the node name ${reported}, which seems to belong to ${other}.`,
        `${IF_EXCHANGED} If the machine is ${name}, ${rename}. ${describeDeclaring(host, reported)}`,
      );
    case 'exchanged': {
      const [server, agent] = host.host.role === 'server' ? [name, other] : [other, name];
      return finding(
        `The addresses of ${server} and ${agent} seem to be exchanged: that of the server ${server} leads to an agent, and that of the agent ${agent} to a server.`,
        'Correct ansible_host for both, or your SSH configuration, then run this again.',
      );
    }
    case 'borrowed': {
      const cause = `${name} reports the node name ${reported}, but its k3s still runs under the node name of ${other}.`;
      return adviseRename(facts, host, cause, null);
    }
    case 'unconfirmed': {
      const ofMember = isMemberName(facts, reported) ? "which is an etcd member's, " : '';
      const cause = `${name} reports the node name ${reported}, ${ofMember}but nothing else confirms that.`;
      return adviseRenameInWords(host, cause, `${describeDeclaring(host, reported)} Otherwise, ${rename}.`);
    }
  }
}

/** The inventory declares one node name for the host, and the machine reports another. */
function explainUndeclaredName(facts: Facts, host: HostFacts, conflict: NameConflict): Finding {
  const { reported, other, expected } = conflict;
  const owner = other === null ? '' : `, which belongs to the host ${other}`;
  const cause =
    `The inventory declares ${host.name} as node ${expected}, ` +
    `but the machine at its address reports the node name ${reported}${owner}.`;
  if (isExpectedServer(facts, host, conflict) || isDistinctFromOwner(facts, host, conflict))
    return adviseRename(facts, host, cause, expected);
  const rename = describeRename(host, expected);
  const reportEachOthersNames = facts.nodeMapping.conflicts.get(other ?? '')?.other === host.name;
  const fix = reportEachOthersNames
    ? `${IF_EXCHANGED} If the machine is ${host.name}, ${rename}.`
    : `Correct its ansible_host or ${NODE_NAME}. If both are right, ${rename}.`;
  return adviseRenameInWords(host, cause, fix);
}

/** The cluster knows the host under one node name, and the machine reports another. */
function explainChangedName(facts: Facts, host: HostFacts, conflict: NameConflict): Finding {
  const { reported, expected } = conflict;
  const { nodes } = facts.members;
  const withCommands = explainRenamedHost(facts, host, reported, expected);
  // If the expected Node works although k3s does not run here, that Node is on another machine.
  const runsElsewhere = host.runningRole === null && nodes?.get(expected ?? '')?.ready === true;
  const mayBeOtherNode = nodes?.has(reported) === true && !isExpectedServer(facts, host, conflict);
  if (!runsElsewhere && !mayBeOtherNode) return withCommands;

  const check = `Check its ansible_host. If that is right, ${describeRename(host, expected)}.`;
  // An etcd member cannot be renamed, so declaring a name that no member has would not bring a server back.
  const mustKeepName = host.hasServerData && isMemberName(facts, expected) && !isMemberName(facts, reported);
  const fix = mustKeepName ? check : `${check} ${describeDeclaring(host, reported)}`;
  return adviseRenameInWords(host, withCommands.cause, fix);
}

/** For a host that is known to have changed its node name from `expected` to `reported`. */
export function explainRenamedHost(facts: Facts, host: HostFacts, reported: string, expected: string | null): Finding {
  const cause = `${host.name} reports the node name ${reported}, but the cluster has it as ${expected}.`;
  return adviseRename(facts, host, cause, expected);
}

function describeDeclaring({ name }: HostFacts, reported: string): string {
  return `If ${name} really is node ${reported}, set ${NODE_NAME}: ${reported} for it.`;
}

function isMemberName({ members }: Facts, name: string | null): boolean {
  return members.all.some(({ nodeName }) => nodeName === name);
}

/** Whether the reported Node is a second Node of the expected server. The right machine has then answered. */
function isExpectedServer(facts: Facts, host: HostFacts, { reported, expected }: NameConflict): boolean {
  if (facts.members.findMemberUnderOtherName(reported)?.nodeName === expected) return true;
  return host.isOnSqlite && findSecondNode(facts, expected) === reported;
}

/** Whether the name's owner was observed too and runs something else than this host, so that they are two machines. */
function isDistinctFromOwner(facts: Facts, host: HostFacts, { other, reported }: NameConflict): boolean {
  const owner = facts.host(other ?? '');
  const role = owner?.runningRole ?? host.runningRole;
  if (owner?.current?.nodeName !== reported || role === null) return false;
  // If the Node is Ready and only this host's k3s works, this machine may be that Node, with the addresses exchanged.
  if (host.isSteady && !owner.isSteady && owner.node?.ready) return false;
  const ownerService = owner.service(role);
  const hostService = host.service(role);
  return ownerService?.state !== hostService?.state || ownerService?.instance !== hostService?.instance;
}

/**
 * Explains a server that serves the API although no etcd member has its node name. It must have a member under a former
 * name. Returns null unless there is exactly one such server and one unmatched member.
 */
export function describeRenamedServer(facts: Facts): Finding | null {
  const { misnamedServers, unmatched } = facts.members;
  if (misnamedServers.length > 1 || unmatched.length > 1) return null;
  const host = facts.host(misnamedServers[0]?.name ?? '');
  const memberName = unmatched[0]?.nodeName;
  if (host === undefined || !memberName) return null;
  const { name, nodeName, sources } = host.host;
  const isNameDeclared = sources.has(NODE_NAME);
  if (!isNameDeclared) return explainRenamedHost(facts, host, shortenLine(nodeName ?? ''), memberName);
  const cause =
    `The inventory declares ${name} as node ${nodeName}, ` +
    `but its etcd member has the name ${memberName}, and cannot be renamed.`;
  return finding(cause, `Set ${NODE_NAME}: ${memberName} for it, then run this again.`);
}

/** A server has got its name back, but has not been restarted since. */
export const formerName: HostDetector = (facts, host) => {
  if (!host.isApiReady || host.node?.ready !== false) return null;
  const node = findSecondNode(facts, host.host.nodeName);
  if (node === undefined) return null;
  const cause = `k3s on ${host.name} still runs as node ${node}.`;
  return finding(cause, 'To restore its own node name, run:', restartService(host, 'server'), STATUS);
};
