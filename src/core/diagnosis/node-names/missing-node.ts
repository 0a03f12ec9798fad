import { sameJoinUrl } from '#core/fleet/join-urls.js';
import { adviseInWords, withFallback } from '#core/operations/advice.js';
import { APPLY, quoteCommands } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { hasLostNode } from '#core/state/lost-hosts/deferred-work.js';
import { valueOr } from '#core/state/observed/known.js';
import { readLog, stopService } from '../advice/host-commands.js';
import { type Finding, finding, type HostDetector } from '../finding.js';

// Conditions in which a host cannot be matched with its Node and its etcd member.

/** A server that was removed while it was down runs on its old datastore when it boots, until etcd rejects it. */
function isRemovedServer({ members }: Facts, host: HostFacts): boolean {
  const wasMember = host.current?.clusterId === members.identity && host.hasServerData;
  // A member that matches no host may be this one under another name.
  return wasMember && host.isUp('server') && members.areAllMatched;
}

/** A server registers its Node only once it has joined etcd, which a dead member or a second cluster prevents. */
function isWaitingToJoin(host: HostFacts): boolean {
  return host.runningRole === 'server' && host.unknownState === null && !host.hasServerData;
}

/** k3s runs on a host that has neither a Node nor an etcd member, and no known cause explains that. */
export const unregistered: HostDetector = (facts, host) => {
  const { members } = facts;
  const { current, name } = host;
  if (current === null || members.nodes === null || host.desiredRole === 'nobody') return null;
  if (host.node !== null || host.isMember) return null;
  const isRunning = Object.values(valueOr(current.services, {})).some(({ state }) => state === 'running');
  if (!isRunning) return null;

  const rejoinsFromOtherCluster = host.needsRejoin && members.servesForeignCluster(name);
  if (isWaitingToJoin(host) || isRemovedServer(facts, host) || rejoinsFromOtherCluster) return null;
  if (awaitsDownServer(facts, host)) return null;

  if (!hasLostNode(facts, host)) return explainMissingNode(host, [...members.nodes.keys()]);
  const cause = `The Node of ${name} was deleted while the host was away.`;
  return finding(cause, 'To restart its agent, which registers it again, run:', APPLY);
};

const MAX_LISTED_NODES = 20;

function explainMissingNode(host: HostFacts, nodeNames: readonly string[]): Finding {
  const { nodeName, role } = host.host;
  const which = nodeName === null ? 'for it' : `named ${nodeName}`;
  const cause = `k3s is running on ${host.name}, but the cluster has no Node ${which}.`;
  const stopAndApply = [stopService(host, host.runningRole ?? role), APPLY];
  const text =
    `The Nodes are ${nodeNames.slice(0, MAX_LISTED_NODES).join(', ')}. ` +
    'If k3s has just started, wait a minute for it to register. ' +
    `Otherwise check its log with ${quoteCommands(readLog(host))}, ` +
    'or set github_runner_cluster_node_name for the host. ' +
    `If it is the right machine but has the wrong join URL, run ${quoteCommands(...stopAndApply)}.`;
  const fix = withFallback(adviseInWords(text, { kind: 'wait' }, readLog(host)), ...stopAndApply);
  return { cause, fix: { ...fix, described: stopAndApply } };
}

export const nodeNameUnknown: HostDetector = (_facts, { name, host, isProvisioned }) => {
  if (host.nodeName !== null || !isProvisioned) return null;
  const cause = `The node name of ${name} cannot be determined from its k3s configuration.`;
  return finding(cause, 'Set github_runner_cluster_node_name for it.');
};

/**
 * Whether a server's outage explains why a running agent has no Node. A container or a `Type=exec` unit counts as
 * running while it waits for its server.
 */
function awaitsDownServer({ members, joinUrls }: Facts, { host, current, runningRole }: HostFacts): boolean {
  if (current === null || runningRole !== 'agent' || host.role !== 'agent') return false;
  // Only an agent without a CA is known to have reached no cluster. Any other may be a node under another name.
  if (current.trustedCa !== undefined) return false;
  // A new URL is written before the restart that activates it, so the URL may name a healthy server already.
  const target = joinUrls.targetOf(current.joinUrl);
  const joinsThisCluster = target?.isMember ?? sameJoinUrl(current.joinUrl, host.joinUrlFile ?? '');
  return joinsThisCluster && members.healthyVoters.length < members.voters.length;
}
