import { advise } from '#core/operations/advice.js';
import { STATUS } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { recreateContainer, restartService, setHostname } from '../advice/host-commands.js';
import { type Finding, finding } from '../finding.js';

// How to correct the node name of a host. k3s takes that name from one of three places: the hostname, `node-name` in
// its configuration under systemd, or a variable in the .env file of a Compose project.

/** Gives the host the name `expected`, or any unused name if that is null. The fix has commands wherever possible. */
export function adviseRename(facts: Facts, host: HostFacts, cause: string, expected: string | null): Finding {
  const newName = expected ?? findUnusedName(facts, host);
  const nameInWords = newName ?? 'a name of its own';
  const isNamedByHostname = host.current?.isNamedByHostname === true;

  if (isNamedByHostname && newName !== null) {
    const text = `To ${expected === null ? 'give it a name of its own' : 'give it its name back'}, run:`;
    // k3s reads the hostname when it starts. If the agent's Node works, k3s still runs under the right name.
    const runsUnderNewName = host.isSteady && facts.members.nodes?.get(newName)?.ready === true;
    const rename = setHostname(host, newName, host.isUp('agent') && !runsUnderNewName);
    const servesUnderWrongName = findSecondNode(facts, newName) !== undefined && host.isApiReady;
    if (servesUnderWrongName) return finding(cause, text, rename, restartService(host, 'server'), STATUS);
    return finding(cause, text, rename, STATUS);
  }

  const recreate = isNamedByHostname ? null : recreateContainer(host);
  if (recreate !== null) {
    const edit = `set ${nodeNameVariable(host)} to ${nameInWords} in ${host.host.directory}/.env on ${host.name}`;
    const text = `To correct the name, ${edit}, then recreate the container:`;
    return finding(cause, text, { kind: 'manual' }, recreate, STATUS);
  }

  const restart = host.runsUnderSystemd && host.runningRole !== null ? ', and restart k3s there' : '';
  return adviseRenameInWords(host, cause, `To correct the name, ${describeRename(host, newName)}${restart}.`);
}

/**
 * A finding whose fix describes a rename but prints no command. Unless the hostname gives the node name, the rename
 * restarts k3s. The fix declares that restart, so that it gets the warnings about quorum and jobs.
 */
export function adviseRenameInWords(host: HostFacts, cause: string, fix: string): Finding {
  const { runningRole, current } = host;
  const described = runningRole === null || current?.isNamedByHostname ? [] : [restartService(host, runningRole)];
  return { cause, fix: { ...advise(fix), described } };
}

/** A clause such as `set the hostname of n2 to node-2`. A null `newName` leaves the choice to the operator. */
export function describeRename(host: HostFacts, newName: string | null): string {
  const value = newName ?? 'a name of its own';
  if (host.current?.isNamedByHostname) return `set the hostname of ${host.name} to ${value}`;
  if (host.runsUnderSystemd) return `set node-name in the k3s configuration of ${host.name} to ${value}`;
  const variable = `${nodeNameVariable(host)} in ${host.host.directory}/.env`;
  return `recreate the k3s container on ${host.name}, with ${variable} set to ${value}`;
}

function nodeNameVariable({ host, runningRole }: HostFacts): string {
  return (runningRole ?? host.role) === 'agent' ? 'K3S_AGENT_NODE_NAME' : 'K3S_NODE_NAME';
}

/** The inventory name, if that is a valid hostname which no Node or host uses. */
function findUnusedName({ members, hosts }: Facts, { name }: HostFacts): string | null {
  const candidate = name.toLowerCase();
  const isUsed = members.nodes?.has(candidate) || hosts.some(({ current }) => current?.nodeName === candidate);
  return /^[a-z][a-z0-9.-]{0,62}$/.test(candidate) && !isUsed ? candidate : null;
}

/**
 * A server that starts under a wrong name registers a second Node. Given the server's right node name, this returns the
 * name of that second Node, if there is one and it is Ready.
 */
export function findSecondNode({ members }: Facts, rightName: string | null): string | undefined {
  const others = [...(members.nodes ?? [])].filter(([name, { ready }]) => ready && name !== rightName);
  if (!members.isSqlite)
    return others.find(([name]) => members.findMemberUnderOtherName(name)?.nodeName === rightName)?.[0];
  // No etcd member links the two Nodes. A SQLite cluster has only one server, so a shared address is enough.
  const address = members.nodes?.get(rightName ?? '')?.address;
  return address && others.find(([, node]) => node.hasServerMetadata && node.address === address)?.[0];
}
