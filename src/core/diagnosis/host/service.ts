import { advise, withFallback } from '#core/operations/advice.js';
import { APPLY, type MaintenanceCommand, quoteCommands, rejoin } from '#core/operations/remedy.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listTriedReleases } from '#core/state/upgrade/progress.js';
import { quoteLogLine } from '#core/text/code-spans.js';
import { adviseLog, FOR_MORE_LOG, readLog, startService } from '../advice/host-commands.js';
import { type Finding, finding, type HostDetector, RETRY_LATER } from '../finding.js';
import { suggestFailedUpgrade } from '../outage/lost-quorum.js';

// Conditions of the k3s service in the declared role, in the order in which k3s gets past them as it starts.

const mayRejoin = (host: HostFacts): boolean => host.isMember && !host.isHealthyVoter;

const describeStaleMember = ({ name }: HostFacts): string =>
  `k3s logs that ${name} is no longer an etcd member, as happens when its address changes.`;

/** The advice for a restart or an upgrade that has stopped at a server with a stale member. `resume` continues it. */
export function adviseRejoinBefore(resume: MaintenanceCommand, host: HostFacts): string {
  return `${describeStaleMember(host)} Run ${quoteCommands(rejoin(host.name), resume)}.`;
}

/**
 * A finding whose fix is to read the log. Some errors of a server, such as a damaged database, cannot be fixed, so the
 * fallback is a rejoin, which gives it a new datastore.
 */
function referToLog(host: HostFacts, cause: string, text: string): Finding {
  if (host.hasStaleMember)
    return finding(`${cause} ${describeStaleMember(host)}`, 'To replace its member, run:', rejoin(host.name));
  const fix = advise(text, readLog(host));
  return { cause, fix: mayRejoin(host) ? withFallback(fix, rejoin(host.name)) : fix };
}

export const stopped: HostDetector = (_facts, host) => {
  const { name, role } = host.host;
  if (host.isUp(role)) return null;
  if (role === 'agent' && host.current?.roleFile === 'server')
    return finding(
      `${name} is still set up as a server.`,
      'To make it an agent, run this before your playbook:',
      APPLY,
    );
  const isHeld = host.service(role)?.state === 'held';
  const cause = isHeld ? `The guards keep k3s from starting on ${name}.` : `k3s is stopped on ${name}.`;
  return finding(cause, 'To start it, run:', startService(host, role));
};

export const crashLooping: HostDetector = (facts, host) => {
  const { name, exitLine } = host;
  if (!host.keepsExiting) return null;
  const ifDamaged = mayRejoin(host) ? `. If the log shows a damaged datastore, run ${quoteCommands(rejoin(name))}` : '';
  // If an upgrade has installed the release, the note on that upgrade has the advice on it.
  const hint = listTriedReleases(facts, host).length > 0 ? '' : suggestFailedUpgrade(facts, [host], host.host.role);
  const cause = `k3s keeps exiting on ${name}.`;
  if (exitLine === null)
    return referToLog(host, cause, `${hint}Fix the error in its log${ifDamaged && `${ifDamaged}. To read the log`}:`);
  return referToLog(
    host,
    `${cause} It ${quoteLogLine(exitLine)}.`,
    `Fix the cause${ifDamaged}. ${hint}${FOR_MORE_LOG}`,
  );
};

export const starting: HostDetector = (_facts, host) => {
  const { name, role, nodeName } = host.host;
  if (host.service(role)?.state !== 'starting') return null;
  const cause = `k3s has not finished starting on ${name}.`;
  // An agent cannot register under a name that is in use. Only the node password would prove that, and it is unknown.
  const nameMayBeInUse = role === 'agent' && host.node?.ready === true && host.node.acceptsPassword === undefined;
  if (!nameMayBeInUse) return referToLog(host, cause, 'If that persists, fix the error in its log:');
  const text =
    `Its Node is Ready. If the problem persists, check whether another machine runs as node ${nodeName}. If ` +
    'so, rename one of the two machines and restart k3s there. Otherwise, fix the error in the log:';
  return { cause, fix: withFallback(advise(text, readLog(host)), { kind: 'manual' }) };
};

export const learner: HostDetector = (_facts, host) => {
  if (!host.isLearner) return null;
  const fix = 'If it does not become a voter within a few minutes, fix the error in its log:';
  return finding(`${host.name} is an etcd learner.`, fix, readLog(host));
};

/** Unlike `learner` and `not-member`, this also holds if the membership is unknown. */
export const notVoter: HostDetector = (_facts, host) => {
  if (host.desiredRole !== 'server' || host.member === 'voter' || host.isOnSqlite) return null;
  return { cause: `${host.name} is declared as a server, but is not an etcd voter.`, fix: adviseLog(host) };
};

export const apiNotReady: HostDetector = ({ state }, host) => {
  const { name } = host;
  if (host.desiredRole !== 'server' || host.isApiReady) return null;
  if (host.unknownReadiness !== null)
    return { cause: `The API server on ${name} did not answer in time.`, fix: RETRY_LATER };
  // If kubectl cannot run there, the server may be healthy, and a rejoin would be harmful.
  if (host.member !== 'voter' || state.observed.servers.get(name)?.kubectlError)
    return { cause: `The API server on ${name} is not ready.`, fix: adviseLog(host) };
  return referToLog(
    host,
    `${name} is an etcd voter, but its API server is not ready.`,
    'If k3s has just started, wait a minute. ' +
      `If its datastore is damaged, run ${quoteCommands(rejoin(name))}. Otherwise, fix the error in its log:`,
  );
};

export const nodeNotReady: HostDetector = (_facts, host) => {
  const { name, node } = host;
  if (node?.ready) return null;
  const cause = `The Node of ${name} is not ${node === null ? 'registered' : 'Ready'}.`;
  return finding(cause, 'Fix the error in its log:', readLog(host));
};
