import { advise, withFallback } from '#core/operations/advice.js';
import { APPLY } from '#core/operations/remedy.js';
import { trustsForeignCa } from '#core/state/certificates/foreign-ca.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { adviseLog } from '../advice/host-commands.js';
import { finding, type HostDetector } from '../finding.js';

// Conditions of an agent's configuration. A playbook leaves most of them, if it runs before an apply, after a recovery
// or next to a second cluster.

/** Whether an apply can correct the agent's configuration. That needs the host and the cluster's API. */
function isRepairableAgent({ members }: Facts, { desiredRole, current }: HostFacts): boolean {
  return desiredRole === 'agent' && current !== null && members.isApiUp;
}

function isFailedAgent(facts: Facts, host: HostFacts): boolean {
  const works = host.node?.ready === true && host.service('agent')?.state === 'running';
  return isRepairableAgent(facts, host) && facts.members.nodes !== null && !works;
}

export const serverLeftovers: HostDetector = (facts, host) => {
  const leftovers = host.current?.serverLeftovers ?? [];
  if (leftovers.length === 0 || !isRepairableAgent(facts, host)) return null;
  const cause = `The agent ${host.name} has a server's configuration: ${leftovers.join('; ')}.`;
  return finding(cause, 'To remove that, run:', APPLY);
};

export const serverLabels: HostDetector = (_facts, host) => {
  if (host.desiredRole !== 'agent' || !host.node?.hasServerMetadata) return null;
  return { cause: `The Node of ${host.name} still has server labels.`, fix: adviseLog(host) };
};

export const foreignCa: HostDetector = (facts, host) => {
  if (!isRepairableAgent(facts, host) || !host.isUp('agent') || !trustsForeignCa(facts, host)) return null;
  const cause = `${host.name} trusts the CA of another cluster.`;
  const fix = advise('To restart the agent in this cluster, run:', APPLY);
  // An apply keeps a URL that answers and names no host, because it may be a load balancer. It may also be a server
  // that has left the inventory.
  const endpoint = facts.joinUrls.undeclaredFor(host);
  if (endpoint === null) return { cause, fix };
  const text = `If its join URL ${endpoint} still leads to that cluster, stop k3s on the server there. ${fix.text}`;
  return { cause, fix: withFallback({ ...fix, text }, { kind: 'manual' }) };
};

/** k3s registers a node only with the password of its first registration, and the host has another one. */
export const otherNodePassword: HostDetector = (facts, host) => {
  const { name, node } = host;
  if (host.hasStaleNodePassword) {
    if (!isFailedAgent(facts, host)) return null;
    return finding(`The cluster has the node password of an earlier ${name}.`, 'To reset it, run:', APPLY);
  }
  // The Node is Ready, so resetting its password would only make two machines compete for it.
  if (host.runningRole !== 'agent' || host.isSteady || !host.isPasswordRejected) return null;
  const at = node?.address === undefined ? '' : ` at ${node.address}`;
  return finding(
    `${name} cannot register, because another machine${at} runs as node ${host.host.nodeName}.`,
    'Stop k3s on that machine, or restart it under a name of its own. If it is gone, wait a minute. Then run:',
    { kind: 'manual' },
    APPLY,
  );
};

export const outdatedJoinUrl: HostDetector = (facts, host) => {
  const { name, current } = host;
  // An agent keeps trying a URL that does not answer, so one that exits has another fault.
  if (!isFailedAgent(facts, host) || host.keepsExiting) return null;
  const isOutdated = current?.hasStaleJoinUrl === true || current?.joinUrl !== facts.joinUrls.desiredFor(host);
  if (!isOutdated) return null;
  return finding(`${name} is not Ready, and its join URL is outdated.`, 'To correct it, run:', APPLY);
};

/** k3s-ansible empties an agent's environment file if `token` is undefined, and the running agent does not notice. */
export const noToken: HostDetector = (_facts, { name, runningRole, current }) => {
  if (runningRole !== 'agent' || current === null) return null;
  const mayHaveToken = valueOr(current.token, true);
  if (mayHaveToken) return null;
  return finding(
    `The agent ${name} has no join token, so it would fail at its next restart.`,
    "Set K3S_TOKEN there to the value in server/token in a server's data directory.",
  );
};
