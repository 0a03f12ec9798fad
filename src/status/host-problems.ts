import { clusterProblemsOf, hostProblemOf, rootCauseOf } from '../diagnosis/views/status.js';
import { adviceIn } from '../operations/refusal.js';
import { withCause } from '../operations/remedy.js';
import { checkDeadline } from '../plan/maintenance/unfinished.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { memoize } from '../state/memoize.js';
import { mayBeServer, sqliteOwners } from '../state/voters.js';
import { type ClusterReadings, errorOf, type Fault } from './status.js';

const accessProblem = hostProblemOf('access');
const leftoverProblem = hostProblemOf('leftover');
const outageCauses = memoize((facts: Facts) => clusterProblemsOf(facts, 'outage'));

/** The first problem of a host. Later ones usually follow from it. */
export function hostProblem(facts: Facts, readings: ClusterReadings, host: HostFacts): Fault | null {
  const { isSqlite, recoveries } = facts.members;
  // A problem of the whole cluster says what to do with these servers, and other advice could contradict it.
  const awaitsQuorum =
    readings.quorum !== true && !(isSqlite && sqliteOwners(facts).includes(host)) && mayBeServer(host);
  const isSplit = host.isUp('server') && host.service('server')?.splitFlag !== undefined;
  const isExplained = outageCauses(facts).length > 0 && host.isUp('server');
  const isInDoubt = recoveries.pending.length + recoveries.stray.length > 0 || isMistaken(facts, host);
  if (awaitsQuorum || isSplit || isExplained || isInDoubt || host.isSuperseded) return accessProblem(facts, host);
  const problem = rootCauseOf(facts, host);
  const inProgress = checkDeadline(facts).find(({ hosts }) => hosts.includes(host.name));
  if (problem !== null && inProgress !== undefined)
    return errorOf(
      inProgress.code,
      inProgress.hosts,
      withCause(`${host.name} is out of service.`, adviceIn(inProgress)),
    );
  return problem ?? leftoverProblem(facts, host);
}

/** The host has changed its name, or another reports it too, so what the cluster shows under it may not be about the host. */
function isMistaken({ ties, members }: Facts, { name }: HostFacts): boolean {
  if (members.misnamedServers.some((each) => each.name === name)) return true;
  return [...ties.conflicts.values()].some(({ other }) => other === name);
}
