import { canRunOneAtATime } from '../../fleet/tools/advice.js';
import { ONE_AT_A_TIME } from '../../fleet/tools/tools.js';
import { APPLY, advise, type FleetRoleCommand } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import type { ClusterState } from '../../state/state.js';
import { listOf, namesOf } from '../../text/lists.js';
import { type ClusterDetector, type ClusterFinding, finding } from '../finding.js';

// A running container gets new mounts and variables, and with them the guards, only when it is recreated. A playbook
// does that without a drain, so the operator has to get there first with a rollout.

/** Under systemd, an agent needs no restart for its guards. */
function isUnguardedAgentContainer(host: HostFacts): boolean {
  const runsAsAgent = host.desiredRole === 'agent' && host.isUp('agent');
  return runsAsAgent && !host.runsUnderSystemd && host.service('agent')?.guarded === false;
}

/** The one command that rolls out pending settings, and activates the guards on all of these hosts. */
export function rolloutFor({ desired }: ClusterState, hosts: readonly HostFacts[]): FleetRoleCommand {
  if (desired.cluster.settings?.rollsOut) return APPLY;
  return { ...APPLY, rollout: true, ...(hosts.some(isUnguardedAgentContainer) && { rolloutAgents: true }) };
}

function isUnguardedServer(host: HostFacts): boolean {
  return host.desiredRole === 'server' && host.isUp('server') && host.service('server')?.guarded === false;
}

function withoutDrain({ isAdopted, state }: Facts): string {
  const hasRecipe = isAdopted && canRunOneAtATime(state.desired.cluster);
  return `without a drain${hasRecipe ? `, unless you follow ${ONE_AT_A_TIME}` : ''}`;
}

export const inactiveGuards: ClusterDetector = (facts) => {
  // Under systemd, the apply that installs the guards also activates them.
  const awaitsInstallation = ({ runsUnderSystemd, current }: HostFacts): boolean =>
    runsUnderSystemd && current?.hasGuards === false && !facts.state.intent.skipGuards;
  // The plan of a rollout has the restarts themselves.
  const hosts = facts.hosts.filter(
    (host) =>
      (isUnguardedServer(host) || isUnguardedAgentContainer(host)) &&
      host.pendingActivation === null &&
      !awaitsInstallation(host),
  );
  if (hosts.length === 0) return [];
  const fix = hosts.every((host) => host.runsUnderSystemd)
    ? 'To activate them, which may restart one server at a time, run:'
    : `Your playbook may recreate these containers ${withoutDrain(facts)}. To drain and restart one node at a time first, run:`;
  return [
    {
      ...finding(`The guards are not active on ${listOf(hosts)}.`, fix, rolloutFor(facts.state, hosts)),
      hosts: namesOf(hosts),
    },
  ];
};

/** Running nodes whose settings have changed since they started. */
export const pendingRollout: ClusterDetector = (facts) => {
  const { hosts, state } = facts;
  const fix =
    state.desired.cluster.isEnabled === true
      ? advise(
          `Your playbook would restart them ${withoutDrain(facts)}. To drain and restart them first, run:`,
          rolloutFor(state, []),
        )
      : advise('Your playbook restarts them without a drain, so drain each node first and limit the playbook to it.');
  const on = (affected: readonly HostFacts[], cause: string): readonly ClusterFinding[] =>
    affected.length === 0 ? [] : [{ cause, fix, hosts: namesOf(affected) }];
  const agents = hosts.filter((host) => host.desiredRole === 'agent' && host.current?.hasStaleJoinUrl === true);
  const servers = hosts.filter((host) => host.staleSettings.length > 0);
  const variables = [...new Set(servers.flatMap((host) => host.staleSettings))].join(' and ');
  return [
    ...on(agents, `The agents on ${listOf(agents)} keep their old join URL until they restart with the new one.`),
    ...on(
      servers,
      `The server ${servers.length === 1 ? 'container' : 'containers'} on ${listOf(servers)} must be recreated to update ${variables}.`,
    ),
  ];
};
