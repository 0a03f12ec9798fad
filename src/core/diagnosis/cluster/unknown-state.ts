import { withFallback } from '#core/operations/advice.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { SplitFlag } from '#core/state/observed/host.js';
import { namesOf } from '#core/text/lists.js';
import { readLog } from '../advice/host-commands.js';
import { type ClusterDetector, type Finding, finding, RETRY_LATER } from '../finding.js';
import { describeRenamedServer } from '../node-names/conflicts.js';

// Conditions in which the cluster's state is not known well enough to change anything.

const SPLIT_SERVERS: Readonly<Record<SplitFlag, string>> = {
  'disable-etcd': 'a control-plane-only server',
  'disable-apiserver': 'an etcd-only server',
  'disable-agent': 'an agentless server',
};

/**
 * Servers that lack a component. The safety rules assume that every server has an etcd member, an API server and a
 * Node.
 */
export const splitServers: ClusterDetector = ({ hosts }) =>
  hosts.flatMap((host) => {
    const flag = host.service('server')?.splitFlag;
    if (flag === undefined || (host.desiredRole !== 'server' && !host.isUp('server'))) return [];
    return { ...explainSplitServer(host, flag), hosts: [host.name] };
  });

function explainSplitServer(host: HostFacts, flag: SplitFlag): Finding {
  if (host.service('server')?.regradeLevel === 'etcd-only')
    return finding(
      `${host.name} was made an etcd-only server by exadev.github_runner to save memory. It keeps its etcd vote ` +
        'but has no API server, so its health cannot be checked.',
      'Run "fleet-regrade up" there (under Compose, in the regrade container), then run this again.',
    );
  return finding(
    `${host.name} is ${SPLIT_SERVERS[flag]} (${flag}). ` +
      'fleet-role manages only clusters whose servers all run etcd, the control plane and a kubelet.',
    `Remove ${flag} there, or change roles without fleet-role.`,
  );
}

/** A server whose kubectl is unusable may be healthy, so it must not count as a failed member. */
export const kubectlFailed: ClusterDetector = ({ members, state, hosts }) => {
  // A server that is joining, or has lost its datastore, has no kubeconfig yet.
  const needsKubectl = (host: HostFacts): boolean =>
    !members.isApiUp || (host.member === 'voter' && host.hasEtcdDatastore && !host.needsRejoin);
  return hosts.filter(needsKubectl).flatMap(({ name }) => {
    const error = state.observed.servers.get(name)?.kubectlError;
    if (error === undefined) return [];
    const cause = `The kubectl command could not be run on ${name} (${error}), so that server's health is unknown.`;
    const fix = 'Fix its k3s binary or its kubeconfig (/etc/rancher/k3s/k3s.yaml), then run this again.';
    return { ...finding(cause, fix), hosts: [name] };
  });
};

/** The one sentence for every query that the API has left unanswered. */
export function describeSlowApi(why: string): string {
  return `The Kubernetes API is too slow or failing, so the cluster could not be checked (${why}).`;
}

/**
 * The planner removes, rejoins or restarts a failed server with fewer checks than a working one, so it must not take a
 * busy server for a failed one. A rollback is exempt, because its run has seen the host fail.
 */
export const slowApi: ClusterDetector = ({ hosts, state }) => {
  const slow = hosts.filter((host) => host.unknownReadiness !== null && !state.intent.rollsBack?.includes(host.name));
  const [first] = slow;
  if (first === undefined) return [];
  const fix = withFallback(RETRY_LATER, readLog(first));
  return [{ cause: describeSlowApi(first.unknownReadiness ?? ''), fix, hosts: namesOf(slow) }];
};

/** Join URLs and membership changes are derived from the member list, so neither can be planned without it. */
export const membersUntrusted: ClusterDetector = (facts) => {
  const { members, state, hosts } = facts;
  if (members.untrustedReason === null) return [];
  const renamed = describeRenamedServer(facts);
  if (renamed !== null) return [{ ...renamed, hosts: namesOf(hosts) }];
  const cause = `The etcd member list of ${state.desired.cluster.name} cannot be trusted: ${members.untrustedReason}.`;
  const fix =
    members.all.length === 0
      ? 'Check the k3s logs on the servers'
      : "If a server's hostname changed, restore it or set node-name in its k3s configuration to the old name";
  return [{ ...finding(cause, `${fix}, then run this again.`), hosts: namesOf(hosts) }];
};

/** Drains are derived from the Node list, so none can be planned without it. */
export const nodesUnknown: ClusterDetector = ({ members, state, hosts }) => {
  if (!members.isApiUp || members.nodes !== null) return [];
  const failed = [...state.observed.servers.values()].map(({ nodes }) => nodes).find((each) => each.kind === 'unknown');
  const cause = `No server of ${state.desired.cluster.name} returned the list of Nodes (${failed?.why}).`;
  const fix =
    'If k3s has just started, wait a minute. ' +
    'Otherwise, check that "kubectl get nodes" works on a server. Then run this again.';
  return [{ ...finding(cause, fix), hosts: namesOf(hosts) }];
};
