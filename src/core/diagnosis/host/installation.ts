import { parseJoinUrl } from '#core/fleet/join-urls.js';
import {
  addAgentBeforeApply,
  addAgents,
  addAgentThrough,
  adviseAgainstPlaybook,
  reinstallServer,
} from '#core/fleet/tools/advice.js';
import { toolOf } from '#core/fleet/tools/tools.js';
import { type Advice, advise } from '#core/operations/advice.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import { APPLY, rejoin, STATUS } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import { type HostFacts, isUnprovisionedServer } from '#core/state/host-facts.js';
import { isAddedAgent } from '#core/state/lost-hosts/absence.js';
import { isDriftCheck } from '#core/state/run-kind.js';
import { declareRole, installK3s } from '../advice/manual-actions.js';
import type { HostDetector } from '../finding.js';

// A host without k3s. fleet-role never installs k3s, so the fix says when it is safe to run the provisioning tool.
//
// That tool starts k3s as it installs it. For example, the first server n1 gets a new disk, and the playbook would
// bootstrap a second cluster there. The advice is therefore to fence n1 with an apply, then to install k3s, which
// cannot start behind the fence, and finally to let fleet-role join n1 to the cluster.
//
// The playbook may also run from a clone that has not pulled, and in which an agent is still the first server. So an
// agent gets its guards beforehand too. Not every host can get them, so the advice also names the commit to run from.

export const notInstalled: HostDetector = (facts, host) => {
  if (host.current === null || host.isProvisioned) return null;
  return { cause: `k3s is not installed on ${host.name}.`, fix: adviseInstallation(facts, host) };
};

/** A clone that is behind may list only machines that have left the cluster and were wiped. */
export const PULL_BEFORE_BOOTSTRAP = 'If the cluster may run on other hosts, pull the fleet branch and run this again.';

/** Every host was reached, and none has k3s. */
export function isUninstalled({ hosts }: Facts): boolean {
  return hosts.every((host) => host.current !== null && !host.isProvisioned);
}

function adviseInstallation(facts: Facts, host: HostFacts): Advice {
  // A drift check reads the last applied commit, but a playbook reads the working tree, which may list this host as the
  // first server. After a pull, a status reads the same inventory as the playbook, in a workflow too.
  if (isDriftCheck(facts.state.intent))
    return advise(
      'Do not run your playbook yet. Check out and pull the fleet branch in its clone, and then run:',
      STATUS,
    );
  if (isUninstalled(facts))
    return advise(`${PULL_BEFORE_BOOTSTRAP} Otherwise, bootstrap it with your provisioning tool.`, installK3s(host));
  return host.desiredRole === 'server' ? adviseInstallingServer(facts, host) : adviseInstallingAgent(facts, host);
}

/** An agent can be installed at any time, provided that the server which it would join serves this cluster. */
function adviseInstallingAgent(facts: Facts, host: HostFacts): Advice {
  const instructions = describeAgentInstallation(facts, host);
  if (instructions === null) return advise(`${adviseAgainstPlaybook(host.host)} Repair the servers, then run:`, STATUS);
  // An added agent is installed before its edit is applied, and earlier commits do not list it.
  if (canGuardAgent(facts, host) && !isGuardedAgent(host) && !isAddedAgent(host)) {
    const warning = 'Do not run your playbook yet: from an old clone, it could start a second cluster there.';
    return advise(`${warning} To guard the host and get the next step, run:`, APPLY);
  }
  // The edit that adds an agent may remove the ones that it replaces.
  const otherwise = isAddedAgent(host) ? 'revert the edit that adds the host' : 'remove the host from the inventory';
  return advise(`Install k3s, or ${otherwise}. ${instructions} ${nameCommit(facts)}`, installK3s(host));
}

function nameCommit({ state: { intent } }: Facts): string {
  // A plan is that of a working tree or a test merge, which no commit of the operator's clone has.
  const isProposal = COMMANDS[intent.mode].report === 'proposal';
  const source = isProposal ? 'the inventory of this plan' : `commit ${intent.head.slice(0, 12)}`;
  return `Do that only from ${source}, because an older inventory could start a second cluster.`;
}

/**
 * Whether an apply may set up this host without k3s so that only an agent can start there. A host that has a member, a
 * datastore or a Ready Node may be another machine or half way through a change, and one that is taken out is left
 * alone.
 */
function canGuardAgent(facts: Facts, host: HostFacts): boolean {
  if (host.desiredRole !== 'agent' || host.isProvisioned || !canFenceBeforeInstallation(host)) return false;
  return facts.isAdopted && !host.isMember && !host.hasServerData && !host.node?.ready && !host.isTakenOut;
}

/** Whether k3s is yet to be installed on the host, and could then start a second cluster unless guards prevent it. */
export function needsGuardsBeforeInstallation(facts: Facts, host: HostFacts): boolean {
  return isUnprovisionedServer(host) || canGuardAgent(facts, host);
}

function isGuardedAgent({ current }: HostFacts): boolean {
  return current?.hasGuards === true && current.roleFile === 'agent';
}

/** How to run the provisioning tool for an agent; null if the servers have to be repaired first. */
function describeAgentInstallation(facts: Facts, host: HostFacts): string | null {
  const { members, joinUrls } = facts;
  const { cluster } = facts.state.desired;
  const [workingServer] = members.apiServers;
  if (workingServer === undefined) return null;

  // An ordinary run points the agent at the first server, whatever runs there. Some tools also run on every server.
  const neededServers = toolOf(host.host).addsWithFullRun ? cluster.servers : [cluster.bootstrap ?? workingServer.name];
  const downServers = neededServers.filter((name) => !members.servesApi(name));
  const declaredUrl = host.host.joinUrlFile ?? '';
  const isDeclaredUrlUsable = !joinUrls.isDead(declaredUrl) && joinUrls.targetOf(declaredUrl)?.answersSsh !== false;
  if (downServers.length === 0 && isDeclaredUrlUsable) return addAgents([host.host]);

  // A first server that answers SSH can be repaired, and may be serving a second cluster, so it is not bypassed.
  const canRepairFirstServer = downServers.some((name) => name === cluster.bootstrap && facts.host(name)?.answersSsh);
  if (canRepairFirstServer || members.recoveries.isUnfinished) return null;

  // Otherwise, the tool can be told to join the agent through a working server.
  const url = joinUrls.desiredFor(host);
  const address = parseJoinUrl(url)?.host;
  if (address === undefined || joinUrls.isDead(url)) return null;
  const hasDeclaredBootstrap = cluster.hosts.some(({ declaredBootstrap }) => declaredBootstrap === true);
  return addAgentThrough(host.host, { url, address, server: workingServer.name, hasDeclaredBootstrap });
}

/** A server may be installed only once it is fenced. Until then, the advice is how to get there. */
function adviseInstallingServer(facts: Facts, host: HostFacts): Advice {
  const risk = host.host.bootstrap
    ? 'would bootstrap a second cluster'
    : 'could start a second cluster or join etcd unchecked';
  const warning = `Do not run your playbook yet: it ${risk} there.`;
  if (!facts.members.isApiUp) return advise(`${warning} Restore the cluster's API first.`);
  if (isFenced(host)) return adviseInstallingBehindFence(host);
  if (canFenceBeforeInstallation(host))
    return advise(`${warning} To fence the host and get the next step, run:`, APPLY);
  return adviseInstallingAsAgent(host, warning);
}

function isFenced(host: HostFacts): boolean {
  return host.hasFenceFile && host.current?.hasGuards === true && host.current.obstacle === null;
}

/** In a plan or a dry run, these steps are only predicted. */
function isFencedByThisRun(host: HostFacts): boolean {
  return host.did('write-role') || host.did('install-guards');
}

/**
 * systemd applies the guards' drop-in to a unit that is installed later, so a host without k3s can be fenced. A Compose
 * host needs its project for that. If the project is missing, the host's `obstacle` says so.
 */
export function canFenceBeforeInstallation({ current }: HostFacts): boolean {
  return current?.obstacle === null;
}

function adviseInstallingBehindFence(host: HostFacts): Advice {
  const lead = isFencedByThisRun(host)
    ? 'This run fences the host, so that it cannot start a second cluster. A dry run does not fence it. Once it is fenced,'
    : 'It is fenced, so';
  const text =
    `${lead} install k3s. ${reinstallServer(host.host)} k3s will not start, so the tool may fail while waiting ` +
    'for k3s. Then run:';
  return advise(text, installK3s(host), host.isMember ? rejoin(host.name) : APPLY);
}

/** A host that cannot be fenced is installed as an agent, which cannot bootstrap a cluster, and is promoted later. */
function adviseInstallingAsAgent(host: HostFacts, warning: string): Advice {
  const { name, current } = host;
  const text =
    `${warning} The host cannot be fenced. ${current?.obstacle} Swap ${name} with an agent in the inventory, or reduce ` +
    `the servers to an odd number without it. List a surviving server first, and commit. Then, and only in a clone that ` +
    `has that commit, install k3s. ${addAgentBeforeApply(host.host)} You can promote ${name} again after you run:`;
  return advise(text, declareRole(host, 'agent'), installK3s(host), APPLY);
}
