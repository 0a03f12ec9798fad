import { NODE_NAME } from '#core/fleet/variables.js';
import { optionValue } from '#core/messages/option-names.js';
import { adviseInWords } from '#core/operations/advice.js';
import { APPLY, type RemedyAction } from '#core/operations/remedy.js';
import { mustBeAdoptedAsItRuns } from '#core/state/adoption.js';
import type { Facts } from '#core/state/facts.js';
import { listNames } from '#core/text/lists.js';
import { deleteNode } from '../advice/host-commands.js';
import { type ClusterDetector, type ClusterFinding, type Finding, finding } from '../finding.js';
import { findSecondNode } from '../node-names/advice.js';

// etcd members and Nodes that belong to no host of the inventory. One that only seems to, because a host's node name is
// wrong, must not be reported: the fix would remove a working node.

const MAX_NAMES = 20;

/** An inventory without a bootstrap server declares that it lists only a part of the cluster. */
export function listsWholeCluster({ state }: Facts): boolean {
  return state.desired.cluster.bootstrap !== null;
}

function hasWrongName({ nodeMapping, members }: Facts): boolean {
  return nodeMapping.conflicts.size > 0 || members.misnamedServers.length > 0;
}

/** Whether every host with k3s has a trusted node name. If not, an unmatched member or Node may still be a host's. */
export function knowsAllNodeNames(facts: Facts): boolean {
  if (hasWrongName(facts)) return false;
  return facts.hosts.every(({ host, current, isProvisioned }) => host.nodeName !== null || (current && !isProvisioned));
}

/**
 * The operator must supply the node name of a lost machine, because its inventory name and address need not show it.
 */
export function describeUnlistedMemberRemoval(): string {
  return (
    'To remove a member, declare its host as an agent. If the machine is permanently lost, also set its ' +
    `${NODE_NAME}, and apply with ${optionValue('force-unreachable', true)}.`
  );
}

/** The started etcd members that belong to no host. A member that has not started has an empty name. */
export const ghostMembers: ClusterDetector = (facts) => {
  const { members } = facts;
  const ghosts = members.unmatched.filter(({ name }) => name !== '');
  if (ghosts.length === 0 || hasWrongName(facts)) return [];
  const names = ghosts.map(({ nodeName, name }) => nodeName ?? name);
  const cause = `The etcd member list includes ${names.join(', ')}, but the inventory does not.`;
  if (mustBeAdoptedAsItRuns(facts)) {
    const fix = `The first apply only adopts the cluster, so declare ${names.length === 1 ? 'that host as a server' : 'those hosts as servers'}.`;
    const declarations = names.map((host): RemedyAction => ({ kind: 'declare', host, role: 'server' }));
    return [{ cause, fix: adviseInWords(fix, ...declarations), hosts: [] }];
  }
  const text = `To keep a member, declare its host as a server. ${describeUnlistedMemberRemoval()}`;
  const removal = [...names.map((host): RemedyAction => ({ kind: 'declare', host, role: 'agent' })), APPLY];
  return [{ cause, fix: adviseInWords(text, ...removal), hosts: [] }];
};

export const unstartedMembers: ClusterDetector = ({ members }) =>
  members.unmatched
    .filter(({ name }) => name === '')
    .map(({ addresses }) => {
      const cause = `etcd has added ${addresses.length === 1 ? 'a member' : 'members'} at ${addresses.join(', ')} that ${addresses.length === 1 ? 'has' : 'have'} not started.`;
      return {
        ...finding(cause, 'Start k3s there, or wait for k3s to evict the member.', { kind: 'wait' }),
        hosts: [],
      };
    });

export const unlistedNodes: ClusterDetector = (facts) => {
  const { hosts, members } = facts;
  const listed = new Set([...hosts.map(({ host }) => host), ...members.all].map(({ nodeName }) => nodeName));
  const names = [...(members.nodes?.keys() ?? [])].filter((name) => !listed.has(name));
  // Without the member list, any of them may have a member.
  if (names.length === 0 || members.untrustedReason !== null || !knowsAllNodeNames(facts)) return [];
  const findings: ClusterFinding[] = [];
  const unexplained: string[] = [];
  for (const name of names) {
    const explained = explainSecondNode(facts, name) ?? explainFormerNode(facts, name);
    if (explained === null) unexplained.push(name);
    else if (explained !== 'reported-by-host') findings.push({ ...explained, hosts: [] });
  }
  if (unexplained.length > 0) findings.push({ ...describeUnknownNodes(unexplained), hosts: [] });
  return findings;
};

/** Null if the explanation does not fit the Node. `reported-by-host` if it fits, but a host has an error for it. */
type Explanation = Finding | 'reported-by-host' | null;

/** A server that starts under a wrong name registers a second Node, which names the server's etcd member. */
function explainSecondNode({ members, hosts }: Facts, node: string): Explanation {
  const member = members.findMemberUnderOtherName(node);
  if (member === undefined) return null;
  const apiServer = hosts.find(({ isApiReady }) => isApiReady);
  // While the server still runs under that name, it has an error of its own, and would restore the etcd label.
  if (apiServer === undefined || members.nodes?.get(member.nodeName ?? '')?.ready !== true) return 'reported-by-host';
  const server = members.hostOf(member) ?? member.name;
  const cause =
    `The Node ${node} is left from a start of ${server} under that name. ` +
    `Deleting it with its etcd label would remove ${server} from etcd.`;
  return finding(cause, 'To delete it safely, run:', deleteNode(apiServer, node, true));
}

/** An agent or a SQLite server that was renamed leaves its old Node behind: not Ready, and at the same address. */
function explainFormerNode(facts: Facts, name: string): Explanation {
  const { members, hosts, sqliteServer } = facts;
  if (sqliteServer?.node?.ready === false && findSecondNode(facts, sqliteServer.host.nodeName) === name)
    return 'reported-by-host';
  const node = members.nodes?.get(name);
  if (node?.address === undefined || node.ready) return null;
  const [host, ...others] = hosts.filter((each) => each.node?.address === node.address);
  const apiServer = hosts.find(({ isApiReady }) => isApiReady);
  if (!host?.node?.ready || host.isMember || others.length > 0 || apiServer === undefined) return null;
  const cause =
    `${host.name} runs as node ${host.host.nodeName}, ` + `at the address of the Node ${name}, which is not Ready.`;
  const fix =
    `If the host was renamed, the local volumes of ${name} stay unavailable until the host has that name ` +
    'again. If you do not need those volumes, run:';
  return finding(cause, fix, deleteNode(apiServer, name, node.member !== undefined));
}

function describeUnknownNodes(names: readonly string[]): Finding {
  const list = listNames(names, MAX_NAMES);
  const cause = `These Nodes are not in the inventory, so fleet-role neither checks nor changes them: ${list}.`;
  return finding(cause, 'Add their hosts to the inventory, or run "kubectl delete node NAME" for those that are gone.');
}
