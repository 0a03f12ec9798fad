import type { SourceLocation, Warning } from '#core/messages/problem.js';
import type { ClusterSettings } from '../../fleet.js';
import { ENABLED, PREFIX } from '../../variables.js';
import { type CheckedHost, formatAssignment, rejectHosts, rejection, textOf } from './rejection.js';

const SWITCH = `${PREFIX}role_controller`;
const VOTERS = `${PREFIX}voters`;
const MAX_SERVERS = `${PREFIX}max_servers`;
const MIN_VOTERS = 3;

/**
 * Mirrors the assertions of the collection's own role controller, in tasks/voters.yml and its actuators. `max_servers`
 * and the eligible hosts are checked against the number that `voters` should have, so that one plan lists every line to
 * change.
 */
export function checkRoleController(hosts: readonly CheckedHost[], settings: ClusterSettings): readonly Warning[] {
  const first = hosts.find(({ collectionController }) => collectionController);
  if (first === undefined) return [];
  const servers = hosts.filter(({ role }) => role === 'server');
  if (settings.datastore !== 'etcd') return [turnOff(first, 'its role controller needs etcd')];
  if (servers.length === 1) return [turnOff(first, 'its role controller needs more than one server')];
  const written = textOf(first, 'voters');
  if (written === null) return [];
  const voters = /^(?:[1-9]\d*)?$/.test(written) ? Number(written || MIN_VOTERS) : Number.NaN;
  // Without a bootstrap host, the cluster has further servers outside the inventory.
  const followsServerCount = isVoterCount(servers.length) && servers.some(({ bootstrap }) => bootstrap);
  const validVoters = isVoterCount(voters) ? voters : MIN_VOTERS;
  const target = followsServerCount ? servers.length : validVoters;
  const locate = (name: string): SourceLocation => first.reader.location(first.reader.isSet(name) ? name : SWITCH);
  const set = (name: string, value: number): string =>
    `Set ${formatAssignment(locate(name), name, value)} for the whole cluster`;

  const warnings: Warning[] = [];
  if (!isVoterCount(voters)) {
    const reason = `${VOTERS} is not a plain odd number of at least ${MIN_VOTERS}`;
    warnings.push(rejection(locate(VOTERS), [], reason, set(VOTERS, target)));
  } else if (voters !== target) {
    const message = `exadev.github_runner's role controller would block every swap, because it expects ${voters} voters and the cluster has ${target} servers. ${set(VOTERS, target)}.`;
    warnings.push({ code: 'collection-rejects', message, ...locate(VOTERS), hosts: [] });
  }
  if (settings.maxServers <= target) {
    const reason = `its role controller needs room for one more server than its ${target} voters`;
    // The number of servers is rounded down to an odd one, so this limit promotes no host.
    warnings.push(rejection(locate(MAX_SERVERS), [], reason, set(MAX_SERVERS, target + 1)));
  }
  const eligibleCount = hosts.filter(({ eligible }) => eligible === true).length;
  if (!hosts.some(isCountedAsEligible) || eligibleCount >= target) return warnings;
  const candidates = [...servers, ...hosts.filter(({ role }) => role === 'agent')].filter(({ eligible }) => !eligible);
  return [
    ...warnings,
    ...rejectHosts(hosts, candidates.slice(0, target - eligibleCount), {
      short: 'voter_eligible',
      reason: () => `its role controller needs ${target} eligible hosts, and the cluster has ${eligibleCount}`,
      value: true,
    }),
  ];
}

/**
 * The assertion compares the variable with `True`, and passes if no host matches. A string does not match, and `true`
 * is a string in an INI file.
 */
function isCountedAsEligible({ reader }: CheckedHost): boolean {
  const value = reader.value(`${PREFIX}voter_eligible`);
  return value === true || value === 1;
}

function isVoterCount(count: number): boolean {
  return count >= MIN_VOTERS && count % 2 === 1;
}

/**
 * Advises turning the collection's controller off. fleet-role's switch defaults to the collection's, so it must then be
 * set to stay on.
 */
function turnOff({ reader }: CheckedHost, reason: string): Warning {
  const location = reader.location(SWITCH);
  const keepsEnabled = reader.isSet(ENABLED) ? '' : ` and ${formatAssignment(location, ENABLED, true)}`;
  const fix = `Set ${formatAssignment(location, SWITCH, false)}${keepsEnabled} for the whole cluster`;
  return rejection(location, [], reason, fix);
}
