import type { Change } from '#core/fleet/diff/change.js';
import type { Comparison } from '#core/fleet/diff/compare-clusters.js';
import { lostServerProblems } from '#core/fleet/diff/lost-hosts.js';
import { renameHint } from '#core/fleet/diff/possible-renames.js';
import { renumberingProblem } from '#core/fleet/diff/renumbering.js';
import type { Cluster, Host } from '#core/fleet/fleet.js';
import { assignRoles } from '#core/fleet/topology/assign-roles.js';
import { PREFIX, ROLE_SOURCE } from '#core/fleet/variables.js';
import type { Problem } from '#core/messages/problem.js';
import { listOf } from '#core/text/lists.js';

/** Returns the cluster, marked invalid if this check rejects the edit from `before`. */
type EditCheck = (before: Cluster, cluster: Cluster, comparison: Comparison) => Cluster;

/** Only the first check that rejects an edit is reported. */
const EDIT_CHECKS: readonly EditCheck[] = [
  rejectRenumbering,
  rejectLostServer,
  rejectReturnToSqlite,
  rejectEvenServers,
  rejectNewBootstrapServer,
  rejectRuntimeChange,
  rejectServerWithoutLanAddress,
  rejectRemovalWhileDisabling,
];

/** Returns the cluster, marked invalid if the edit from `before` is unsafe although each inventory is valid alone. */
export function validateEdit(before: Cluster, cluster: Cluster, comparison: Comparison): Cluster {
  if (!cluster.valid) return cluster;
  for (const check of EDIT_CHECKS) {
    const checked = check(before, cluster, comparison);
    if (!checked.valid) return checked;
  }
  return cluster;
}

/** Marks the cluster invalid, and drops its warnings unless some are given. */
function reject(cluster: Cluster, problem: Problem, warnings: Cluster['warnings'] = []): Cluster {
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings };
}

/**
 * If inventory names have shifted between machines, the edit has more than one reading. This comes first, because the
 * other checks would judge one reading, which may be the wrong one.
 */
function rejectRenumbering(before: Cluster, cluster: Cluster, { pairs }: Comparison): Cluster {
  const problem = renumberingProblem(before, cluster, pairs);
  return problem === null ? cluster : { ...cluster, valid: false, problems: [problem], warnings: [] };
}

function rejectLostServer(before: Cluster, cluster: Cluster): Cluster {
  const problems = lostServerProblems(before, cluster);
  return problems.length === 0 ? cluster : { ...cluster, valid: false, problems, warnings: [] };
}

/** Whether the edit changes the number of servers to an even one. */
export function makesServersEven(before: Cluster, { servers: { length } }: Cluster): boolean {
  return length !== before.servers.length && length % 2 === 0 && length > 0;
}

/**
 * An edit may keep an existing even server count, but may not introduce one. The error points to the last line that
 * changed the count. Before adoption, an edit changes no role, and may only describe the servers that run.
 */
function rejectEvenServers(before: Cluster, cluster: Cluster, { changes, pairs }: Comparison): Cluster {
  if (!makesServersEven(before, cluster)) return cluster;
  const limit = findLimitInTheWay(cluster, pairs);
  if (limit !== null) return reject(cluster, limit);
  if (before.isEnabled !== true || before.isPreview) return cluster;
  const oldCount = before.servers.length;
  const newCount = cluster.servers.length;
  const changesCount = ({ role }: Change): boolean => {
    if (role.from === role.to) return false;
    return newCount > oldCount ? role.to === 'server' : role.from === 'server';
  };
  const edit = changes.findLast(changesCount);
  const lastServer = cluster.hosts.findLast(({ role }) => role === 'server');
  const location = edit?.cause.commit === 'head' ? edit.cause : (lastServer?.location ?? { file: null, line: null });
  const fix =
    newCount < oldCount
      ? `Promote another host in the same edit`
      : `Declare ${newCount + 1} or ${newCount - 1} servers`;
  const problem: Problem = {
    code: 'even-servers',
    message: `This edit changes the number of servers from ${oldCount} to ${newCount} (${cluster.servers.join(', ')}). With ${newCount} members, etcd tolerates no more failures than with ${newCount - 1}. ${fix}.`,
    file: location.file,
    line: location.line,
    hosts: cluster.servers,
  };
  const warnings = cluster.warnings.filter(({ code }) => code !== 'even-servers');
  return reject(cluster, problem, warnings);
}

/** With `max_servers: 1`, promoting two agents displaces the server that host order had chosen, which leaves two. */
function findLimitInTheWay({ hosts, servers, settings }: Cluster, pairs: Comparison['pairs']): Problem | null {
  const displaced = hosts.filter(
    ({ name, role, nodeRole }) => role === 'agent' && nodeRole === null && pairs.get(name)?.role === 'server',
  );
  const [first] = displaced;
  if (first === undefined || settings === null) return null;
  const maxServers = servers.length + displaced.length;
  const { roles } = assignRoles(hosts, { ...settings, maxServers });
  if (displaced.some(({ name }) => roles.get(name) !== 'server')) return null;
  const { file, line } = first.sources.get(`${PREFIX}max_servers`) ?? first.location;
  const message = `${PREFIX}max_servers is ${settings.maxServers}, so this edit would demote ${listOf(displaced)}. To have ${maxServers} servers, set it to ${maxServers}.`;
  return { code: 'even-servers', message, file, line, hosts: servers };
}

/**
 * Provisioning tools bootstrap a cluster on the first listed server, or on the collection's bootstrap host. On a new
 * machine, that would create a second cluster before fleet-role runs.
 */
function rejectNewBootstrapServer(before: Cluster, cluster: Cluster, { pairs, leaving }: Comparison): Cluster {
  const firstListed = cluster.hosts.find(({ role }) => role === 'server');
  // `ROLE_SOURCE` is set if the inventory's groups assign the roles. The tool then goes by the order of the hosts.
  const first = firstListed?.sources.has(ROLE_SOURCE)
    ? firstListed
    : cluster.hosts.find(({ name }) => name === cluster.bootstrap);
  if (first === undefined || pairs.has(first.name) || before.servers.length === 0) return cluster;
  const fix = adviseOnNewFirstServer(before, cluster, pairs, first);
  const hint = renameHint(leaving, [first, ...cluster.hosts.filter((host) => host !== first && !pairs.has(host.name))]);
  const message = `${first.name} is a new host and would be the first server, so your provisioning tool would bootstrap a second cluster on it. ${fix}.${hint}`;
  const problem: Problem = { code: 'new-first-server', message, ...first.location, hosts: [first.name] };
  return reject(cluster, problem);
}

function adviseOnNewFirstServer(before: Cluster, cluster: Cluster, pairs: Comparison['pairs'], first: Host): string {
  const staying = cluster.hosts.find(({ name, role }) => role === 'server' && pairs.get(name)?.role === 'server');
  if (staying === undefined) {
    const oldAndNewCount = before.servers.length + cluster.servers.filter((name) => !pairs.has(name)).length;
    const makeOdd = oldAndNewCount % 2 === 0 ? ', and add one more server to make the count odd' : '';
    return `Keep ${before.servers.join(', ')} listed first for now${makeOdd}. Remove the old servers in a separate commit`;
  }
  if (first.declaredBootstrap === true) return `Set ${PREFIX}bootstrap: true for ${staying.name} instead`;
  return `List ${first.name} after ${staying.name}`;
}

/** After a runtime change, the provisioning tool would install a second k3s next to the running one. */
function rejectRuntimeChange(_: Cluster, cluster: Cluster, { pairs }: Comparison): Cluster {
  const host = cluster.hosts.find(({ name, runtime }) => (pairs.get(name)?.runtime ?? runtime) !== runtime);
  if (host === undefined) return cluster;
  const { file, line } = host.sources.get(`${PREFIX}node_mode`) ?? host.location;
  const message = `This edit changes ${PREFIX}node_mode for ${host.name}, so your provisioning tool would start a second k3s there. Remove ${host.name} from the inventory and apply, then add it again in a separate commit.`;
  const problem: Problem = { code: 'other-runtime', message, file, line, hosts: [host.name] };
  return reject(cluster, problem);
}

/** An etcd member has one peer URL, so the collection requires a LAN address of every server or of none. */
function rejectServerWithoutLanAddress(_: Cluster, cluster: Cluster, { pairs }: Comparison): Cluster {
  const becomesServer = ({ name, role }: Host): boolean => role === 'server' && pairs.get(name)?.role !== 'server';
  const lacksLanAddress = ({ etcdLan, runtime }: Host): boolean =>
    etcdLan !== null && (!etcdLan.isDeclared || runtime === 'native');
  const problems = cluster.hosts
    .filter((host) => becomesServer(host) && lacksLanAddress(host))
    .map(({ name, runtime, location }): Problem => {
      const fix =
        runtime === 'native'
          ? 'exadev.github_runner does not support that address on a systemd host. Promote a Compose host instead'
          : `Keep it an agent, and set that variable and ${PREFIX}voter_eligible: true for it. Run the playbook for that host only. Then promote it in a separate commit`;
      const message = `With ${PREFIX}etcd_peers_over_lan, ${name} needs a ${PREFIX}etcd_lan_address to become a server. ${fix}.`;
      return { code: 'etcd-lan-address', message, ...location, hosts: [name] };
    });
  return problems.length === 0 ? cluster : { ...cluster, valid: false, problems, warnings: [] };
}

function rejectReturnToSqlite(before: Cluster, cluster: Cluster): Cluster {
  const wanted = cluster.hosts[0]?.sources.get(`${PREFIX}datastore`);
  if (before.servers.length < 2 || wanted?.value !== 'sqlite') return cluster;
  const { file, line } = wanted;
  const message = `${cluster.name} uses etcd, and k3s cannot migrate from etcd to SQLite. Restore the previous value of ${PREFIX}datastore.`;
  const problem: Problem = { code: 'sqlite-servers', message, file, line, hosts: before.servers };
  return reject(cluster, problem);
}

/** A server that is removed in the edit that disables fleet-role would still count towards quorum. */
function rejectRemovalWhileDisabling(before: Cluster, cluster: Cluster, { leaving }: Comparison): Cluster {
  const names = leaving.filter(({ role }) => role === 'server').map(({ name }) => name);
  if (names.length === 0 || before.isEnabled !== true || cluster.isEnabled !== false) return cluster;
  const message = `${names.join(', ')} would remain in etcd because this edit also disables fleet-role. Apply the removal first, then disable fleet-role in a separate commit.`;
  const { file, line } = cluster.hosts[0]?.location ?? { file: null, line: null };
  const problem: Problem = { code: 'servers-stay', message, file, line, hosts: names };
  return reject(cluster, problem);
}
