import { NODE_NAME } from '../../fleet/variables.js';
import { APPLY, adviseInWords, type RemedyAction } from '../../operations/remedy.js';
import { optionValue } from '../../options.js';
import type { Facts } from '../../state/facts.js';
import { listNames } from '../../text/lists.js';
import { deleteNode } from '../advice/host-commands.js';
import { type ClusterDetector, type ClusterFinding, finding } from '../finding.js';
import { secondNodeOf } from '../host/name-conflict.js';

// Members and Nodes that belong to no host of the inventory.

const MAX_NAMES = 20;

/** An inventory without a bootstrap server declares that it lists only a part of the cluster. */
export function listsWholeCluster({ state }: Facts): boolean {
  return state.desired.cluster.bootstrap !== null;
}

function hasWrongName({ ties, members }: Facts): boolean {
  return ties.conflicts.size > 0 || members.misnamedServers.length > 0;
}

/** Otherwise, a member or a Node that matches no host may still be one of them. */
export function knowsAllNodeNames(facts: Facts): boolean {
  if (hasWrongName(facts)) return false;
  return facts.hosts.every(({ host, current, isProvisioned }) => host.nodeName !== null || (current && !isProvisioned));
}

/** A machine that is gone cannot report its node name, and its inventory name and address need not show it. */
export function removeUnlistedMember(): string {
  return `To remove it, declare its host as an agent. If the machine is permanently lost, also set its ${NODE_NAME}, and apply with ${optionValue('force-unreachable', true)}.`;
}

export const ghostMembers: ClusterDetector = (facts) => {
  const { members } = facts;
  const ghosts = members.unmatched.filter(({ name }) => name !== '');
  if (ghosts.length === 0 || hasWrongName(facts)) return [];
  const names = ghosts.map(({ nodeName, name }) => nodeName ?? name);
  const cause = `The etcd member list includes ${names.join(', ')}, but the inventory does not.`;
  const text = `To keep a member, declare its host as a server. ${removeUnlistedMember()}`;
  const removal = [...names.map((host): RemedyAction => ({ kind: 'declare', host, role: 'agent' })), APPLY];
  return [{ cause, fix: adviseInWords(text, ...removal), hosts: [] }];
};

export const unstartedMembers: ClusterDetector = ({ members }) =>
  members.unmatched
    .filter(({ name }) => name === '')
    .map(({ addresses }) => {
      const cause = `An etcd member at ${addresses.join(', ')} was added but has not started.`;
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
  const described = names.map((name) => describeSecondNode(facts, name) ?? describeFormerNode(facts, name));
  const strangers = names.filter((_, index) => described[index] === null);
  return [...described.flatMap((each) => each ?? []), ...describeStrangers(strangers)];
};

/** Null unless the Node names the etcd member of another one. */
function describeSecondNode({ members, hosts }: Facts, node: string): readonly ClusterFinding[] | null {
  const member = members.memberBehind(node);
  if (member === undefined) return null;
  const api = hosts.find(({ isApiReady }) => isApiReady);
  // While the server still runs under that name, it has an error of its own, and would restore the label.
  if (api === undefined || members.nodes?.get(member.nodeName ?? '')?.ready !== true) return [];
  const server = members.hostOf(member) ?? member.name;
  const cause = `The Node ${node} is left from a start of ${server} under that name. Deleting it with its etcd label would remove ${server} from etcd.`;
  return [{ ...finding(cause, 'To delete it safely, run:', deleteNode(api, node, true)), hosts: [] }];
}

/** An agent or a SQLite server works under a new name. Null unless the Node seems to be the one that it had before. */
function describeFormerNode(facts: Facts, name: string): readonly ClusterFinding[] | null {
  const { members, hosts, sqliteServer } = facts;
  // That server has an error of its own.
  if (sqliteServer?.node?.ready === false && secondNodeOf(facts, sqliteServer.host.nodeName) === name) return [];
  const node = members.nodes?.get(name);
  if (node?.address === undefined || node.ready) return null;
  const [host, ...others] = hosts.filter((each) => each.node?.address === node.address);
  const api = hosts.find(({ isApiReady }) => isApiReady);
  if (!host?.node?.ready || host.isMember || others.length > 0 || api === undefined) return null;
  const cause = `${host.name} runs as node ${host.host.nodeName}, at the address of the Node ${name}, which is not Ready.`;
  const fix = `If it was renamed, the local volumes of ${name} stay unavailable until it has that name again. If you do not need them, run:`;
  return [{ ...finding(cause, fix, deleteNode(api, name, node.member !== undefined)), hosts: [] }];
}

function describeStrangers(names: readonly string[]): readonly ClusterFinding[] {
  if (names.length === 0) return [];
  const list = listNames(names, MAX_NAMES);
  const cause = `These Nodes are not in the inventory, so fleet-role neither checks nor changes them: ${list}.`;
  const fix = 'Add their hosts to the inventory, or run "kubectl delete node NAME" for those that are gone.';
  return [{ ...finding(cause, fix), hosts: [] }];
}
