import {
  type Advice,
  type HostCommand,
  hasCommands,
  inline,
  quoteCommands,
  type RemedyAction,
  STATUS,
} from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { quorumOf } from '../../state/members.js';
import { listOf } from '../../text/lists.js';

// A command that the operator pastes bypasses the drain and the quorum rules of fleet-role's own steps. Every fix
// therefore passes through here, and says what its commands cost.
//
// For example, the server n2 sleeps and Docker hangs on the server n3, where k3s keeps running. Restarting Docker would
// take the API down, so the fix begins with waking n2.

/** Adds what the printed commands cost in quorum and jobs. If they cost quorum, the safe way comes first. */
export function withCosts(facts: Facts, advice: Advice): Advice {
  const commands = [...new Set([...advice.shown, ...(advice.described ?? [])])].filter((action) => 'command' in action);
  const hostsOf = (costs: (host: HostFacts, command: HostCommand) => boolean): readonly HostFacts[] =>
    commands.flatMap((command) => {
      const host = facts.host(command.host);
      return host !== undefined && stopsK3s(host, command) && costs(host, command) ? host : [];
    });
  const busy = hostsOf((host, command) => endsJobs(facts, host, command));
  const jobs = busy.length === 0 ? [] : [`The fix ends the jobs on ${listOf(busy)}, so let them finish first.`];
  const voters = hostsOf((host, { role }) => isSupporting(host) && (role === 'server' || isHung(host)));
  const [critical] = voters.filter((host) => costsQuorum(facts, host));
  if (critical === undefined) return withWarnings(advice, [...overlapWarning(facts, voters), ...jobs]);

  const down = facts.hosts.filter(
    (host) => facts.members.memberOf(host.host)?.learner === false && !isSupporting(host),
  );
  if (down.length === 0)
    return withWarnings(advice, [`The fix takes the API down until ${critical.name} is back.`, ...jobs]);
  const lead = `First bring back ${listOf(down)}: without ${critical.name} too, etcd loses quorum and the API stops.`;
  if (!commands.every((command) => advice.shown.includes(command)))
    return withWarnings({ ...advice, text: `${lead} ${advice.text}` }, jobs);
  // Commands that follow a manual step make no sense without the words for it.
  const only = advice.shown.some(({ kind }) => kind === 'manual')
    ? `Until then, the following fix causes an outage. ${inline(advice).message}`
    : `Only if that is impossible, run ${quoteCommands(...advice.shown)}.`;
  const asleep = down.filter(({ answersSsh }) => !answersSsh);
  const actions = [...asleep.map(({ name }): RemedyAction => ({ kind: 'reconnect', host: name })), STATUS];
  // The commands are not listed as a block, which a tired operator would paste.
  return { text: [lead, only, ...jobs].join(' '), shown: [], remedy: { actions, fallback: advice.remedy.actions } };
}

/** Each hung server gets a command of its own, and the quorum may survive only one of them at a time. */
function overlapWarning(facts: Facts, affected: readonly HostFacts[]): readonly string[] {
  const hung = facts.hosts.filter((host) => isHung(host) && isSupporting(host));
  if (hung.length < 2 || !affected.some(isHung)) return [];
  return [`Restart ${listOf(hung)} one at a time, each once the last is Ready, or etcd loses quorum.`];
}

/** The last sentence of a fix introduces its commands, so it stays last. */
function withWarnings(advice: Advice, warnings: readonly string[]): Advice {
  if (warnings.length === 0) return advice;
  const sentences = hasCommands(advice) ? [...warnings, advice.text] : [advice.text, ...warnings];
  return { ...advice, text: sentences.join(' ') };
}

const isHung = ({ current }: HostFacts): boolean => current?.engine?.state === 'hung';

function stopsK3s(host: HostFacts, { kind, role }: HostCommand): boolean {
  return kind === 'start-engine' ? isHung(host) : (kind === 'stop' || kind === 'restart') && host.isUp(role);
}

/** k3s keeps running in a hung engine, so such a voter may be one of those that the quorum rests on. */
function isSupporting(host: HostFacts): boolean {
  return (host.isApiReady && !host.isLearner) || (isHung(host) && mayVote(host));
}

/** The member list has no name for a host that cannot be inspected, unless its address or the inventory gives one. */
function mayVote(host: HostFacts): boolean {
  const isRuledOut = host.member === 'none' || host.node?.ready === false;
  return !isRuledOut && (host.member === 'voter' || (host.member === 'unknown' && host.host.role === 'server'));
}

function costsQuorum(facts: Facts, host: HostFacts): boolean {
  const others = facts.hosts.filter((other) => other !== host && isSupporting(other));
  const voters = facts.members.voters.length || facts.state.desired.cluster.servers.length;
  return others.length < quorumOf(voters);
}

/** Pods outlive a stop of the systemd unit, but not that of a container. A Node that is not Ready runs no job. */
function endsJobs({ members }: Facts, host: HostFacts, { role }: HostCommand): boolean {
  if (isHung(host)) return host.node?.ready !== false;
  // A host with a wrong name may run its jobs under that one.
  const nodes = [host.node, members.nodes?.get(host.current?.nodeName ?? '')];
  return (
    !host.runsUnderSystemd &&
    host.service(role)?.state === 'running' &&
    (members.nodes === null || nodes.some((node) => node?.ready))
  );
}
