import { NODE_NAME } from '../../fleet/variables.js';
import { advise, STATUS } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { MAX_NAME_LENGTH } from '../../state/node-names.js';
import type { NameConflict } from '../../state/observation.js';
import { recreateContainer, restartService, setHostname } from '../advice/host-commands.js';
import { type Finding, finding, type HostDetector } from '../finding.js';

// A host that reports the name of another node has either a wrong hostname or a wrong address. The fix for the first
// would rename a healthy node in the second case, so a command is given only if the machine is known to be another one.

const IF_EXCHANGED = 'If their addresses were exchanged, correct ansible_host for both, or your SSH configuration.';

/** If the host is not the node that it says, a step would change the wrong machine. */
export const wrongMachine: HostDetector = (facts, host) => {
  if (host.current === null) return null;
  const conflict = facts.ties.conflicts.get(host.name);
  const twin = facts.sameMachineAs(host.host);
  if (twin !== undefined && conflict?.kind !== 'declared') {
    const cause = `${host.name} and ${twin.name} are the same machine.`;
    return { ...finding(cause, 'Correct the wrong ansible_host, or remove the duplicate host.'), others: [twin.name] };
  }
  if (conflict === undefined) return null;
  const shortened = { ...conflict, reported: conflict.reported.slice(0, MAX_NAME_LENGTH) };
  return { ...describe(facts, host, shortened), others: conflict.other === null ? [] : [conflict.other] };
};

function describe(facts: Facts, host: HostFacts, conflict: NameConflict): Finding {
  const { name } = host;
  const { kind, reported, other, expected } = conflict;
  const ifRight = `If ${name} really is node ${reported}, set ${NODE_NAME}: ${reported} for it.`;
  const rename = `${whereToName(host)} ${expected ?? 'a name of its own'}`;
  const isSameServer =
    facts.members.memberBehind(reported)?.nodeName === expected ||
    (host.isOnSqlite && secondNodeOf(facts, expected) === reported);
  const isMember = (node: string | null): boolean => facts.members.all.some(({ nodeName }) => nodeName === node);
  switch (kind) {
    case 'declared': {
      const owner = other === null ? '' : `, which belongs to the host ${other}`;
      const cause = `The inventory declares ${name} as node ${expected}, but the machine at its address reports the node name ${reported}${owner}.`;
      if (isSameServer || isOtherMachine(facts, host, conflict)) return adviseRename(facts, host, cause, expected);
      return facts.ties.conflicts.get(other ?? '')?.other === name
        ? renameInWords(host, cause, `${IF_EXCHANGED} If the machine is ${name}, ${rename}.`)
        : renameInWords(host, cause, `Correct its ansible_host or ${NODE_NAME}. If both are right, ${rename}.`);
    }
    case 'duplicate': {
      const cause = `${name} reports the node name ${reported}, which belongs to ${other}.`;
      return isOtherMachine(facts, host, conflict)
        ? adviseRename(facts, host, cause, expected)
        : renameInWords(
            host,
            cause,
            `If both addresses lead to one machine, correct ansible_host. Otherwise, ${rename}.`,
          );
    }
    case 'undecided':
      return finding(
        `${name} and ${other} both report the node name ${reported}.`,
        'Check their ansible_host, and give the machine that is not that node a name of its own.',
      );
    case 'taken':
      return renameInWords(
        host,
        `The machine at the address of ${name} reports the node name ${reported}, which seems to belong to ${other}.`,
        `${IF_EXCHANGED} If the machine is ${name}, ${rename}. ${ifRight}`,
      );
    case 'renamed': {
      const found = adviseRenamed(facts, host, reported, expected);
      // If the Node works although k3s does not run here, it is on another machine.
      const isElsewhere = host.runningRole === null && facts.members.nodes?.get(expected ?? '')?.ready === true;
      if (!isElsewhere && (isSameServer || !facts.members.nodes?.has(reported))) return found;
      const fix = `Check its ansible_host. If that is right, ${rename}.`;
      // An etcd member cannot be renamed, so declaring a name that no member has would not bring a server back.
      const isFixed = host.hasServerData && isMember(expected) && !isMember(reported);
      return renameInWords(host, found.cause, isFixed ? fix : `${fix} ${ifRight}`);
    }
    case 'borrowed': {
      const cause = `${name} reports the node name ${reported}, but its k3s still runs under that of ${other}.`;
      return adviseRename(facts, host, cause, null);
    }
    case 'unconfirmed':
      return renameInWords(
        host,
        `${name} reports the node name ${reported}, ${isMember(reported) ? "which is an etcd member's, " : ''}but nothing else confirms that.`,
        `${ifRight} Otherwise, ${rename}.`,
      );
  }
}

/** A host that serves the API has a member. Null unless it is certain which one, under its former name. */
export function describeRenamedServer(facts: Facts): Finding | null {
  const { misnamedServers, unmatched } = facts.members;
  const [host, former] = [facts.host(misnamedServers[0]?.name ?? ''), unmatched[0]?.nodeName];
  if (host === undefined || !former || misnamedServers.length > 1 || unmatched.length > 1) return null;
  const { name, nodeName, sources } = host.host;
  if (!sources.has(NODE_NAME)) return adviseRenamed(facts, host, (nodeName ?? '').slice(0, MAX_NAME_LENGTH), former);
  const cause = `The inventory declares ${name} as node ${nodeName}, but its etcd member has the name ${former}, and cannot be renamed.`;
  return finding(cause, `Set ${NODE_NAME}: ${former} for it, then run this again.`);
}

/** For a fix without a command. Unless the hostname gives the node name, k3s has to restart for a new one. */
function renameInWords(host: HostFacts, cause: string, fix: string): Finding {
  const { runningRole, current } = host;
  const described = runningRole === null || current?.isNamedByHostname ? [] : [restartService(host, runningRole)];
  return { cause, fix: { ...advise(fix), described } };
}

export function adviseRenamed(facts: Facts, host: HostFacts, reported: string, expected: string | null): Finding {
  const cause = `${host.name} reports the node name ${reported}, but the cluster has it as ${expected}.`;
  return adviseRename(facts, host, cause, expected);
}

/** The name's owner was observed too, and differs from this host in what it runs. */
function isOtherMachine(facts: Facts, host: HostFacts, { other, reported }: NameConflict): boolean {
  const owner = facts.host(other ?? '');
  const role = owner?.runningRole ?? host.runningRole;
  if (owner?.current?.nodeName !== reported || role === null) return false;
  // If only this host's k3s works, the Node may be its own after all, at the other's address.
  if (host.isSteady && !owner.isSteady && owner.node?.ready) return false;
  const [theirs, own] = [owner, host].map((each) => each.service(role));
  return theirs?.state !== own?.state || theirs?.instance !== own?.instance;
}

/** Continues with the name. */
function whereToName(subject: HostFacts): string {
  const { name, host, current, runsUnderSystemd } = subject;
  if (current?.isNamedByHostname) return `set the hostname of ${name} to`;
  if (runsUnderSystemd) return `set node-name in the k3s configuration of ${name} to`;
  return `recreate the k3s container on ${name}, with ${nameVariable(subject)} in ${host.directory}/.env set to`;
}

function nameVariable({ host, runningRole }: HostFacts): string {
  return (runningRole ?? host.role) === 'agent' ? 'K3S_AGENT_NODE_NAME' : 'K3S_NODE_NAME';
}

function adviseRename(facts: Facts, host: HostFacts, cause: string, expected: string | null): Finding {
  const own = expected ?? freeName(facts, host);
  const recreate = host.current?.isNamedByHostname ? null : recreateContainer(host);
  if (recreate !== null) {
    const edit = `set ${nameVariable(host)} to ${own ?? 'a name of its own'} in ${host.host.directory}/.env on ${host.name}`;
    return finding(
      cause,
      `To correct the name, ${edit}, then recreate the container:`,
      { kind: 'manual' },
      recreate,
      STATUS,
    );
  }
  if (own === null || !host.current?.isNamedByHostname) {
    const restart = host.runsUnderSystemd && host.runningRole !== null ? ', and restart k3s there' : '';
    return renameInWords(
      host,
      cause,
      `To correct the name, ${whereToName(host)} ${own ?? 'a name of its own'}${restart}.`,
    );
  }
  // k3s reads the hostname when it starts. If the Node works, k3s still runs under the old one.
  const restarts = host.isUp('agent') && !(host.isSteady && facts.members.nodes?.get(own)?.ready);
  const restartsServer = secondNodeOf(facts, own) !== undefined && host.isApiReady;
  const restart = restartsServer ? [restartService(host, 'server')] : [];
  const text = `To ${expected === null ? 'give it a name of its own' : 'give it its name back'}, run:`;
  return finding(cause, text, setHostname(host, own, restarts), ...restart, STATUS);
}

/** The Node under which the server with this node name runs, if that is not its own. */
export function secondNodeOf({ members }: Facts, own: string | null): string | undefined {
  const working = [...(members.nodes ?? [])].filter(([name, { ready }]) => ready && name !== own);
  if (!members.isSqlite) return working.find(([node]) => members.memberBehind(node)?.nodeName === own)?.[0];
  // No member links the two Nodes, but the cluster has only one server.
  const address = members.nodes?.get(own ?? '')?.address;
  return address && working.find(([, node]) => node.hasServerMetadata && node.address === address)?.[0];
}

/** A server has got its name back, but has not been restarted since. */
export const formerName: HostDetector = (facts, host) => {
  const node = host.isApiReady && host.node?.ready === false ? secondNodeOf(facts, host.host.nodeName) : undefined;
  if (node === undefined) return null;
  const cause = `k3s on ${host.name} still runs as node ${node}.`;
  return finding(cause, 'To give it its name back, run:', restartService(host, 'server'), STATUS);
};

/** The inventory name, if that is a valid hostname which nothing uses. */
function freeName({ members, hosts }: Facts, { name }: HostFacts): string | null {
  const own = name.toLowerCase();
  const isUsed = members.nodes?.has(own) || hosts.some(({ current }) => current?.nodeName === own);
  return /^[a-z][a-z0-9.-]{0,62}$/.test(own) && !isUsed ? own : null;
}
