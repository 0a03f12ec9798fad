import { buildRolloutCommand } from '#core/diagnosis/cluster/rollouts.js';
import { finding, findingToNotice } from '#core/diagnosis/finding.js';
import { isOlderThan } from '#core/fleet/k3s-version.js';
import { declareVersion } from '#core/fleet/tools/advice.js';
import { optionValue } from '#core/messages/option-names.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Refusal } from '#core/operations/refusal.js';
import { APPLY, quoteCommands, remedyOf } from '#core/operations/remedy.js';
import type { ActiveHost, MaintenanceRecord } from '#core/operations/restart-record.js';
import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { currentMaintenance, hasActiveGuards } from '#core/state/restart/maintenance-progress.js';
import { serverVersions } from '#core/state/upgrade/out-of-turn.js';
import { runsNewerVersion, runsVersion, targetVersionOf } from '#core/state/upgrade/progress.js';
import { planApply } from '../../apply/apply-and-rejoin.js';
import { checkClusterExists, clusterBlockers } from '../../rules/blockers.js';
import { requireNotTakenOut } from '../../rules/drain.js';
import { checkRestartable, refuse, refuseUntilApplied } from '../node-restart-checks.js';
import { checkAgentAheadOfServers } from './failed-node.js';
import { checkSettingsWritten } from './only-outdated.js';
import { needsMaintenance } from './select-hosts.js';
import { abandon } from './unfinished.js';

// The checks of `restart` and `upgrade`, beyond those that every node restart has. Each returns its refusals, or none
// if it passes.

/** Why `restart`, `upgrade`, `drain` and `uncordon` may touch no node of the cluster. */
export function nodeOperationBlockers(facts: Facts): readonly Refusal[] {
  let blockers = clusterBlockers(facts);
  if (blockers.length === 0) blockers = facts.members.isApiUp ? checkAdopted(facts) : checkClusterExists(facts);
  // Once the run has taken a step, the cause may be a server that has just restarted and needs time to answer.
  const hasBegun = facts.state.observed.done.length > 0;
  return hasBegun ? blockers.map((each) => ({ ...each, retryable: true })) : blockers;
}

function checkAdopted({ isAdopted, hosts, state }: Facts): readonly Refusal[] {
  if (isAdopted) return [];
  // The adoption of a server container includes a rollout, which activates its guards.
  const hasServerContainer = hosts.some((host) => host.isUp('server') && !host.runsUnderSystemd);
  const adopt = hasServerContainer ? buildRolloutCommand(state, hosts) : APPLY;
  const cause = `No apply is on record for ${state.desired.cluster.name}.`;
  return [findingToNotice('adoption', { ...finding(cause, 'To adopt it first, run:', adopt), hosts: [] })];
}

/**
 * Refuses while an apply has work to do. The operator's command may be a playbook, and a playbook that ran ahead of the
 * apply would change roles without the membership rules.
 */
export function checkConverged(facts: Facts, contacted: readonly HostFacts[]): readonly Refusal[] {
  const { steps, refused } = planApply(facts, contacted);
  // An earlier run may have left a wait for a node's workloads. That needs no apply, because every restart ends with
  // one.
  const changed = steps.filter(({ action }) => action !== 'await-workloads').map(({ host }) => host);
  return changed.length === 0 ? refused : [refuseUntilApplied([...new Set(changed)])];
}

/** What would stop the run half way through `queue`: at most one refusal for each host. */
export function checkQueue(facts: Facts, request: MaintenanceRequest, queue: readonly HostFacts[]): readonly Refusal[] {
  const checkQueuedHost = (host: HostFacts): Refusal | undefined =>
    requireNotTakenOut(facts, host) ??
    checkRestartable(facts, host)[0] ??
    checkOwnMachine(request, host)[0] ??
    checkUpgrade(facts, request, host, queue)[0] ??
    (request.onlyOutdated && !request.usesCommand ? checkSettingsWritten(facts, host)[0] : undefined);
  return queue.filter((host) => needsMaintenance(host, request)).flatMap((host) => checkQueuedHost(host) ?? []);
}

/** A command that reboots fleet-role's own machine would end the run, and leave that node drained and unverified. */
export function checkOwnMachine({ usesCommand, host: named }: MaintenanceRequest, host: HostFacts): readonly Refusal[] {
  const isOwn = usesCommand ? host.current?.isOwnMachine : undefined;
  if (isOwn?.kind === 'unknown') {
    const message = `It is unknown whether fleet-role itself runs on ${host.name} (${isOwn.why}). Correct that, then run this again.`;
    return refuse('unknown-state', host, message);
  }
  if (!isOwn?.value) return [];
  const fix =
    named === null ? 'Run this from a machine that is not a node of this cluster.' : 'Run this from another machine.';
  return refuse(
    'runs-on-node',
    host,
    `fleet-role itself runs on ${host.name}, so a command that reboots it would end this run. ${fix}`,
  );
}

/** An upgrade needs an exact release as its target, and no agent may end up newer than a server. */
function checkUpgrade(
  facts: Facts,
  { mode }: MaintenanceRequest,
  host: HostFacts,
  queue: readonly HostFacts[],
): readonly Refusal[] {
  if (!COMMANDS[mode].upgrades) return [];
  const { name, role, k3sVersion: declared } = host.host;
  const target = targetVersionOf(host);
  if (target === '') {
    const example = host.node?.version ?? 'v1.34.1+k3s1';
    const fix = declareVersion(host.host, example);
    const message = `The inventory declares ${declared?.text ?? 'no k3s version'} for ${name}. ${fix}`;
    return refuse('no-target-version', host, message);
  }
  if (role === 'server' || runsVersion(host) || runsNewerVersion(host)) return [];
  const isRepair = host.entry.isOutOfTurn ? host.keepsExiting : currentMaintenance(facts)?.active?.host === name;
  if (isRepair && queue[0] === host) return checkAgentAheadOfServers(facts, host);
  for (const [server, running] of serverVersions(facts)) {
    const queued = queue.find((each) => each.name === server);
    const version = (queued && targetVersionOf(queued)) || running;
    if (!isOlderThan(version, target)) continue;
    const message = `The agent ${name} cannot run ${target} while the server ${server} runs ${version}. Upgrade the servers to that version first.`;
    return refuse('servers-first', host, message);
  }
  return [];
}

/** k3s is known to be the same process as before. */
export function isUnchanged(host: HostFacts, { instance }: ActiveHost): boolean {
  return host.isUp(host.host.role) && host.service(host.host.role)?.instance === instance;
}

/** Why a host on which k3s is the same process as before cannot count as finished. */
export function checkUnchanged(
  host: HostFacts,
  { mode, usesCommand, allowsUnchanged }: MaintenanceRequest,
  record: MaintenanceRecord,
): readonly Refusal[] {
  if (allowsUnchanged) {
    if (host.isInService) return [];
    // Nothing is starting on the host, so a wait for its Node would only run into the time limit.
    const commands = [abandon(record), { kind: 'maintenance', mode, host: host.name }] as const;
    const message = `k3s did not restart on ${host.name}, and the node is not Ready. Run this again once the node is Ready. To restart k3s there instead, run ${quoteCommands(...commands)}.`;
    return refuse('not-verified', host, message, remedyOf(...commands));
  }
  const offer =
    usesCommand && !COMMANDS[mode].upgrades
      ? ` If your command restarts k3s only where something has changed, add ${optionValue('allow-unchanged', true)} instead.`
      : '';
  const message = `k3s did not restart on ${host.name}. Your command must restart k3s before it exits. Correct the command, then run this again.${offer}`;
  return refuse('not-verified', host, message);
}

/** A record in which a node's restart has begun. */
export type RecordInProgress = MaintenanceRecord & { readonly active: ActiveHost };

/** The operator's command could have replaced the datastore or removed the guards. */
export function checkPreserved(facts: Facts, host: HostFacts, record: RecordInProgress): readonly Refusal[] {
  const { name } = host;
  const member = facts.members.memberOf(host.host)?.name ?? null;
  // An apply may have promoted or demoted the node since its restart.
  const keepsRole = (member === null) === (record.active.member === null);
  if (keepsRole && member !== record.active.member) {
    const message = `The etcd member of ${name} has changed from ${record.active.member ?? 'none'} to ${member ?? 'none'}. Make sure that the command keeps the datastore. Then run ${quoteCommands(abandon(record))} and begin again.`;
    return refuse('not-verified', host, message, remedyOf(abandon(record)));
  }
  if (!record.active.guarded || hasActiveGuards(host)) return [];
  const rollout = buildRolloutCommand(facts.state, [host]);
  const message = `The guards are no longer active on ${name}. Change your command so that it keeps the guards. Restore them with ${quoteCommands(rollout)}, then run this again.`;
  return refuse('not-verified', host, message, remedyOf(rollout));
}
