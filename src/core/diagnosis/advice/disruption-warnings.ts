import { RECOVERY_PLAYBOOK } from '#core/fleet/tools/collection-headscale.js';
import { type Advice, hasCommands, inlineCommands } from '#core/operations/advice.js';
import { type HostCommand, quoteCommands, STATUS } from '#core/operations/remedy.js';
import { quorumOf } from '#core/state/etcd/members.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listOf } from '#core/text/lists.js';
import { reconnect } from './manual-actions.js';

// A command that the operator pastes bypasses the drain and the quorum rules of fleet-role's own steps. Every fix
// therefore passes through here, and gets a warning if its commands would end runner jobs or take the API down.
//
// For example, the server n2 sleeps and Docker hangs on the server n3, where k3s keeps running. Restarting Docker would
// take the API down, so the fix begins with waking n2.

/** A command of a fix that stops a running k3s, if only for a restart. */
interface Stop {
  readonly host: HostFacts;
  readonly command: HostCommand;
}

/** Adds warnings about the jobs and the quorum that the advice's commands disrupt. */
export function addDisruptionWarnings(facts: Facts, advice: Advice): Advice {
  const stops = listStops(facts, advice);
  const sideEffects = [...warnAboutJobs(facts, stops), ...warnAboutHeadscale(stops)];
  // The etcd of a migration that has failed lacks the cluster's data, so its quorum is not worth keeping.
  if (advice.shown.some(({ kind }) => kind === 'undo-migration')) return addWarnings(advice, sideEffects);
  const stoppedVoters = stops.filter(stopsActiveVoter).map(({ host }) => host);
  const neededVoter = stoppedVoters.find((host) => isNeededForQuorum(facts, host));
  if (neededVoter === undefined)
    return addWarnings(advice, [...warnAboutParallelRestarts(facts, stoppedVoters), ...sideEffects]);

  // The fix would take the API down. That can be avoided only if another voter is down and can be brought back first.
  const downVoters = facts.hosts.filter(
    (host) => facts.members.memberOf(host.host)?.learner === false && !isActiveVoter(host),
  );
  if (downVoters.length === 0)
    return addWarnings(advice, [`The fix takes the API down until ${neededVoter.name} is back.`, ...sideEffects]);
  return adviseRestoringVotersFirst(advice, neededVoter, downVoters, sideEffects);
}

function adviseRestoringVotersFirst(
  advice: Advice,
  neededVoter: HostFacts,
  downVoters: readonly HostFacts[],
  sideEffects: readonly string[],
): Advice {
  const risk = `without ${neededVoter.name} too, etcd loses quorum and the API stops`;
  const lead = `First bring back ${listOf(downVoters)}: ${risk}.`;
  // If the text itself describes a command, the text has to stay, and can only be preceded by the warning.
  const hasCommandInText = listHostCommands(advice).some((command) => !advice.shown.includes(command));
  if (hasCommandInText) return addWarnings({ ...advice, text: `${lead} ${advice.text}` }, sideEffects);

  // The original fix becomes the fallback. Its commands are quoted in a sentence, because a tired operator would paste
  // a block of commands. If they follow a manual step, they make no sense without the words for that step.
  const hasManualStep = advice.shown.some(({ kind }) => kind === 'manual');
  const lastResort = hasManualStep
    ? `Until then, the following fix causes an outage. ${inlineCommands(advice).message}`
    : `Only if that is impossible, run ${quoteCommands(...advice.shown)}.`;
  const reconnects = downVoters.filter(({ answersSsh }) => !answersSsh).map(reconnect);
  return {
    text: [lead, lastResort, ...sideEffects].join(' '),
    shown: [],
    remedy: { actions: [...reconnects, STATUS], fallback: advice.remedy.actions },
  };
}

/** If commands follow the text, its last sentence introduces them. The warnings then go before the text. */
function addWarnings(advice: Advice, warnings: readonly string[]): Advice {
  if (warnings.length === 0) return advice;
  const sentences = hasCommands(advice) ? [...warnings, advice.text] : [advice.text, ...warnings];
  return { ...advice, text: sentences.join(' ') };
}

/** The commands to run on hosts, whether they follow the text or the text describes them. */
function listHostCommands({ shown, described = [] }: Advice): readonly HostCommand[] {
  return [...new Set([...shown, ...described])].filter((action) => 'command' in action);
}

function listStops(facts: Facts, advice: Advice): readonly Stop[] {
  return listHostCommands(advice).flatMap((command) => {
    const host = facts.host(command.host);
    return host !== undefined && stopsK3s(host, command) ? { host, command } : [];
  });
}

function stopsK3s(host: HostFacts, { kind, role }: HostCommand): boolean {
  // For a hung Docker engine, this command is a restart, which stops every container.
  if (kind === 'start-engine') return hasHungEngine(host);
  return (kind === 'stop' || kind === 'restart') && host.isUp(role);
}

function hasHungEngine({ current }: HostFacts): boolean {
  return current?.engine?.state === 'hung';
}

function warnAboutJobs(facts: Facts, stops: readonly Stop[]): readonly string[] {
  const hosts = stops.filter((stop) => endsJobs(facts, stop)).map(({ host }) => host);
  if (hosts.length === 0) return [];
  return [`The fix ends the jobs on ${listOf(hosts)}, so let them finish first.`];
}

function warnAboutHeadscale(stops: readonly Stop[]): readonly string[] {
  const name = stops.find(({ host }) => host.needsManualRestart)?.host.name;
  return name === undefined ? [] : [`To bring ${name} back afterwards, run the playbook ${RECOVERY_PLAYBOOK}.`];
}

/** Pods outlive a stop of the systemd unit, but not that of a container. A Node that is not Ready runs no job. */
function endsJobs({ members }: Facts, { host, command }: Stop): boolean {
  if (hasHungEngine(host)) return host.node?.ready !== false;
  if (host.runsUnderSystemd || host.service(command.role)?.state !== 'running') return false;
  if (members.nodes === null) return true;
  // A host that reports a wrong node name may run its jobs under that name.
  const reportedNode = members.nodes.get(host.current?.nodeName ?? '');
  return host.node?.ready === true || reportedNode?.ready === true;
}

/** Each server with a hung engine gets a fix of its own, and quorum may survive only one of those fixes at a time. */
function warnAboutParallelRestarts(facts: Facts, stoppedVoters: readonly HostFacts[]): readonly string[] {
  const hung = facts.hosts.filter((host) => hasHungEngine(host) && isActiveVoter(host));
  if (hung.length < 2 || !stoppedVoters.some(hasHungEngine)) return [];
  return [`Restart ${listOf(hung)} one at a time. Wait for each to be Ready, or etcd loses quorum.`];
}

function stopsActiveVoter({ host, command }: Stop): boolean {
  return isActiveVoter(host) && (command.role === 'server' || hasHungEngine(host));
}

/** Whether the host may count towards quorum now. k3s keeps running in a hung engine, where it cannot be inspected. */
function isActiveVoter(host: HostFacts): boolean {
  return (host.isApiReady && !host.isLearner) || (hasHungEngine(host) && mayBeVoter(host));
}

/** A host that cannot be inspected reports no node name, so its member may be unknown. The inventory then decides. */
function mayBeVoter(host: HostFacts): boolean {
  if (host.node?.ready === false) return false;
  return host.member === 'voter' || (host.member === 'unknown' && host.host.role === 'server');
}

function isNeededForQuorum(facts: Facts, host: HostFacts): boolean {
  const others = facts.hosts.filter((other) => other !== host && isActiveVoter(other));
  // Without a member list, the number of declared servers stands in for the number of voters.
  const voterCount = facts.members.voters.length || facts.state.desired.cluster.servers.length;
  return others.length < quorumOf(voterCount);
}
