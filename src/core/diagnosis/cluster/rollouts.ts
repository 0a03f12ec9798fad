import { canRunOneAtATime } from '#core/fleet/tools/advice.js';
import { ONE_AT_A_TIME } from '#core/fleet/tools/tools.js';
import { manualLink } from '#core/messages/manual.js';
import { type Advice, advise } from '#core/operations/advice.js';
import { APPLY, type FleetRoleCommand } from '#core/operations/remedy.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { type ClusterDetector, type ClusterFinding, finding } from '../finding.js';

// A running container gets new mounts and variables, and with them the guards, only when it is recreated. A playbook
// does that without a drain, so the operator has to get there first with a rollout.

/** Under systemd, an agent needs no restart for its guards. */
function isUnguardedAgentContainer(host: HostFacts): boolean {
  const runsAsAgent = host.desiredRole === 'agent' && host.isUp('agent');
  return runsAsAgent && !host.runsUnderSystemd && host.service('agent')?.guarded === false;
}

/** The one command that rolls out pending settings, and activates the guards on all of these hosts. */
export function buildRolloutCommand({ desired }: ClusterState, hosts: readonly HostFacts[]): FleetRoleCommand {
  if (desired.cluster.settings?.rollsOut) return APPLY;
  const rollout = { ...APPLY, rollout: true };
  return hosts.some(isUnguardedAgentContainer) ? { ...rollout, rolloutAgents: true } : rollout;
}

function isUnguardedServer(host: HostFacts): boolean {
  return host.desiredRole === 'server' && host.isUp('server') && host.service('server')?.guarded === false;
}

/** How a playbook would restart the nodes, as the end of a sentence. */
function describeUndrainedRestart({ isAdopted, state }: Facts): string {
  const hasRecipe = isAdopted && canRunOneAtATime(state.desired.cluster);
  return `without a drain${hasRecipe ? `, unless you follow ${manualLink(ONE_AT_A_TIME)}` : ''}`;
}

/** Running nodes whose guards take effect only after a restart. */
export const inactiveGuards: ClusterDetector = (facts) => {
  // Under systemd, the apply that installs the guards also activates them.
  const awaitsInstallation = ({ runsUnderSystemd, current }: HostFacts): boolean =>
    runsUnderSystemd && current?.hasGuards === false;
  // A host with a `pendingActivation` is left out, because this run's rollout restarts it. So is one with an obstacle,
  // which no restart removes.
  const hosts = facts.hosts.filter(
    (host) =>
      (isUnguardedServer(host) || isUnguardedAgentContainer(host)) &&
      host.pendingActivation === null &&
      !host.needsManualRestart &&
      host.current?.obstacle === null &&
      !awaitsInstallation(host),
  );
  if (hosts.length === 0) return [];
  const delaysAdoption = facts.isKnownUnadopted && hosts.some(isUnguardedServer);
  const cause = `The guards are not active on ${listOf(hosts)}${delaysAdoption ? ', so the adoption is unfinished' : ''}.`;
  const fix = hosts.every((host) => host.runsUnderSystemd)
    ? 'To activate them, which may restart one server at a time, run:'
    : `Your playbook may recreate these containers ${describeUndrainedRestart(facts)}. ` +
      'To drain and restart one node at a time first, run:';
  return [{ ...finding(cause, fix, buildRolloutCommand(facts.state, hosts)), hosts: namesOf(hosts) }];
};

/** Running nodes whose settings have changed since they started. */
export const pendingRollout: ClusterDetector = (facts) => {
  const fix = adviseRollout(facts);
  const findings: ClusterFinding[] = [];
  const hosts = facts.hosts.filter((host) => !host.leavesRolloutToUpgrade);
  const agents = hosts.filter((host) => host.desiredRole === 'agent' && host.current?.hasStaleJoinUrl === true);
  if (agents.length > 0) {
    const cause =
      agents.length === 1
        ? `The agent on ${listOf(agents)} keeps its old join URL until it restarts with the new one.`
        : `The agents on ${listOf(agents)} keep their old join URL until they restart with the new one.`;
    findings.push({ cause, fix, hosts: namesOf(agents) });
  }
  const servers = hosts.filter((host) => host.staleSettings.length > 0 && !host.needsManualRestart);
  if (servers.length > 0) {
    const containers = servers.length === 1 ? 'container' : 'containers';
    const variables = [...new Set(servers.flatMap((host) => host.staleSettings))].join(' and ');
    const cause = `The server ${containers} on ${listOf(servers)} must be recreated to update ${variables}.`;
    findings.push({ cause, fix, hosts: namesOf(servers) });
  }
  return findings;
};

function adviseRollout(facts: Facts): Advice {
  if (facts.state.desired.cluster.isEnabled !== true)
    return advise(
      'Your playbook restarts k3s there without a drain, so drain each node first and limit the playbook to it.',
    );
  const risk = `Your playbook would restart k3s there ${describeUndrainedRestart(facts)}.`;
  return advise(
    `${risk} To drain and restart each node before the playbook does, run:`,
    buildRolloutCommand(facts.state, []),
  );
}
