import { APPLY, adviseInWords, quoteCommands, withFallback } from '../../operations/remedy.js';
import { awaitsDownServer } from '../../state/dead-servers.js';
import { hasLostNode } from '../../state/deferred-work.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { valueOr } from '../../state/observation.js';
import { readLog, stopService } from '../advice/host-commands.js';
import { finding, type HostDetector } from '../finding.js';

// Conditions in which a host cannot be matched with its Node and its etcd member.

/** A server that was removed while it was down runs on its old datastore when it boots, until etcd rejects it. */
function isRemovedServer({ members }: Facts, host: HostFacts): boolean {
  const wasMember = host.current?.clusterId === members.identity && host.hasServerData;
  // A member that matches no host may be this one under another name.
  return wasMember && host.isUp('server') && members.areAllMatched;
}

export const unregistered: HostDetector = (facts, subject) => {
  const { members } = facts;
  const { host, current, name, node, isMember, desiredRole } = subject;
  if (current === null || node !== null || isMember || members.nodes === null || desiredRole === 'nobody') return null;
  if (!Object.values(valueOr(current.services, {})).some(({ state }) => state === 'running')) return null;
  // A server registers its Node only once it has joined, which a dead member or a second cluster prevents.
  const isJoining = subject.runningRole === 'server' && subject.unknownState === null && !subject.hasServerData;
  if (isJoining || isRemovedServer(facts, subject) || (subject.needsRejoin && members.servesForeignCluster(name)))
    return null;
  if (awaitsDownServer(facts, subject)) return null;
  if (hasLostNode(facts, subject))
    return finding(
      `The Node of ${name} was deleted while the host was away.`,
      'To restart its agent, which registers it again, run:',
      APPLY,
    );
  const fallback = [stopService(subject, subject.runningRole ?? host.role), APPLY];
  const names = [...members.nodes.keys()].slice(0, 20).join(', ');
  const text = `The Nodes are ${names}. If k3s has just started, wait a minute for it to register. Otherwise check its log with ${quoteCommands(readLog(subject))}, or set github_runner_cluster_node_name for the host. If it is the right machine but has the wrong join URL, run ${quoteCommands(...fallback)}.`;
  return {
    cause: `k3s is running on ${name}, but the cluster has no Node ${host.nodeName === null ? 'for it' : `named ${host.nodeName}`}.`,
    fix: { ...withFallback(adviseInWords(text, { kind: 'wait' }, readLog(subject)), ...fallback), described: fallback },
  };
};

export const nodeNameUnknown: HostDetector = (_facts, { name, host, isProvisioned }) =>
  host.nodeName === null && isProvisioned
    ? finding(
        `The node name of ${name} cannot be determined from its k3s configuration.`,
        'Set github_runner_cluster_node_name for it.',
      )
    : null;
