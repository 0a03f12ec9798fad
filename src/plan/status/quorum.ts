import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { quorumOf } from '../members.js';
import { valueOr } from '../observation.js';
import { isInQuorum, metricsOf, newestSnapshot, type StatusEvidence } from './evidence.js';
import { fleetRole, listOf, logCommand, namesOf, startCommand } from './fixes.js';
import { error, type FixCommand, type StatusProblem } from './status.js';

/** Whether the host serves another cluster, is superseded, or has a datastore with another recorded identity. */
export function isForeign({ members, hosts }: Facts, host: HostFacts): boolean {
  if (members.servesForeignCluster(host.name)) return true;
  if (host.isSuperseded) return true;
  const recorded = host.current?.cluster ?? null;
  if (recorded === null || !host.hasDatastore || !isPresumedVoter(host)) return false;
  if (members.identity !== null)
    return recorded !== members.identity && !members.apiServers.some(({ name }) => name === host.name);
  const counts = Map.groupBy(
    hosts.flatMap(({ current }) => current?.cluster ?? []),
    (identity) => identity,
  );
  return [...counts.values()].some(({ length }) => length > (counts.get(recorded)?.length ?? 0));
}

/** Whether the host has an etcd member, judged without the member list. */
export function isPresumedVoter(host: HostFacts): boolean {
  return host.runningRole !== 'agent' && !host.isSuperseded && (host.desiredRole === 'server' || host.hasDatastore);
}

export function presumedVoters({ hosts }: Facts): readonly HostFacts[] {
  return hosts.filter(isPresumedVoter);
}

export function isObserved(host: HostFacts): boolean {
  return host.current !== null && host.unknownState === null;
}

/** Null if the evidence proves neither. */
export function hasQuorum(facts: Facts, evidence: StatusEvidence): boolean | null {
  const { members, state } = facts;
  const responses = members.apiServers.flatMap(({ name }) => state.observed.servers.get(name) ?? []);
  if (responses.some(({ ready }) => valueOr(ready, false))) return true;
  if (members.identity === null && members.foreignClusters.length > 0) return null;
  const voters = presumedVoters(facts);
  const own = voters.filter((host) => !isForeign(facts, host));
  const seesLeader = ({ name }: HostFacts): boolean | null => isInQuorum(evidence.datastores.get(name));
  if (own.some(seesLeader)) return true;
  if (own.some((host) => seesLeader(host) === false)) return false;
  const mayVote = own.filter((host) => !isObserved(host) || host.isUp('server'));
  return voters.length > 0 && mayVote.length < quorumOf(voters.length) ? false : null;
}

/** Explains an etcd cluster without proven quorum, with the least destructive way to restore it. */
export function quorumProblem(facts: Facts, evidence: StatusEvidence): StatusProblem {
  const voters = presumedVoters(facts);
  const needed = quorumOf(voters.length);
  const own = voters.filter((host) => isObserved(host) && !isForeign(facts, host));
  const survivors = own.filter((host) => host.hasDatastore);
  const running = survivors.filter((host) => host.isUp('server'));
  const stopped = survivors.filter((host) => !host.isUp('server'));
  const verdict = hasQuorum(facts, evidence) === false ? 'etcd has lost quorum' : 'etcd may have lost quorum';
  const cause = `${verdict}: it needs ${needed} of ${voters.length} servers, and ${running.length} ${running.length === 1 ? 'is' : 'are'} known to run with a datastore.`;
  const problem = (fix: string, ...commands: readonly FixCommand[]): StatusProblem =>
    error('no-majority', namesOf(voters), `${cause} ${fix}`, ...commands);

  if (survivors.length >= needed && stopped.length > 0) {
    const starts = stopped.map((host) => startCommand(host, 'server'));
    const apply = starts.find(({ host }) => host === null);
    return problem(`Start ${listOf(stopped)} to restore it:`, ...(apply === undefined ? starts : [apply]));
  }
  if (survivors.length >= needed) {
    const fix = 'Check that TCP port 2380 is open between them, and fix the errors in their logs:';
    return problem(fix, ...running.map(logCommand));
  }
  const missing = voters.filter((host) => !isObserved(host));
  const rebuild =
    missing.length === 0
      ? 'Rebuild the control plane'
      : `Bring back ${listOf(missing)} if you can. Otherwise, keep ${missing.length === 1 ? 'it' : 'them'} powered off and add --force-unreachable to rebuild the control plane`;
  const progress = ({ name }: HostFacts): number => metricsOf(evidence, name)?.commitIndex ?? 0;
  const isDeclared = (host: HostFacts): boolean => host.desiredRole === 'server';
  const [best] = survivors.toSorted(
    (a, b) => Number(isDeclared(b)) - Number(isDeclared(a)) || progress(b) - progress(a),
  );
  if (best !== undefined)
    return problem(`${rebuild} from the datastore of ${best.name}:`, fleetRole('recover', best.name));

  const usable = own.filter((host) => isDeclared(host) && host.current && !valueOr(host.current.tombstone, true));
  const snapshot = newestSnapshot(evidence, own);
  const restore = `No reachable server has a usable datastore. ${rebuild} from`;
  if (snapshot !== null && namesOf(usable).includes(snapshot.host))
    return problem(`${restore} the newest snapshot:`, fleetRole('recover', snapshot.host, '--snapshot', snapshot.path));
  const source = snapshot === null ? 'one from your backups' : `${snapshot.path} from ${snapshot.host}`;
  return problem(
    `${restore} a snapshot. Copy ${source} to ${usable[0]?.name ?? 'a server without a tombstone'}, then run:`,
    fleetRole('recover', usable[0]?.name ?? 'HOST', '--snapshot', 'FILE'),
  );
}
