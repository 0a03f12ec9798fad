import type { Comparison } from '../fleet/diff/compare-clusters.js';
import { lostServerProblems } from '../fleet/diff/lost-hosts.js';
import { renameHint } from '../fleet/diff/renames.js';
import { renumberingProblem } from '../fleet/diff/renumbering.js';
import type { Cluster } from '../fleet/fleet.js';
import { PREFIX, ROLE_SOURCE } from '../fleet/variables.js';
import type { Problem } from '../problem.js';

/** Returns the cluster, marked invalid if the edit from `before` is unsafe although each inventory is valid alone. */
export function validateEdit(before: Cluster, cluster: Cluster, comparison: Comparison): Cluster {
  const checks = [
    rejectRenumbering,
    rejectLostServer,
    rejectReturnToSqlite,
    rejectEvenServers,
    rejectNewBootstrapServer,
    rejectRuntimeChange,
    rejectServerWithoutLanAddress,
    rejectRemovalWhileDisabling,
  ];
  return checks.reduce((checked, check) => check(before, checked, comparison), cluster);
}

/** The other checks would judge one reading of the edit, which may be the wrong one. */
function rejectRenumbering(before: Cluster, cluster: Cluster, { pairs }: Comparison): Cluster {
  const problem = cluster.valid ? renumberingProblem(before, cluster, pairs) : null;
  return problem === null ? cluster : { ...cluster, valid: false, problems: [problem], warnings: [] };
}

function rejectLostServer(before: Cluster, cluster: Cluster): Cluster {
  const problems = cluster.valid ? lostServerProblems(before, cluster) : [];
  return problems.length === 0 ? cluster : { ...cluster, valid: false, problems, warnings: [] };
}

/**
 * An edit may keep an existing even server count, but may not introduce one. The error points to the last line that
 * changed the count.
 */
function rejectEvenServers(before: Cluster, cluster: Cluster, { changes }: Comparison): Cluster {
  const [newCount, oldCount] = [cluster.servers.length, before.servers.length];
  if (!cluster.valid || newCount === oldCount || newCount % 2 !== 0 || newCount === 0) return cluster;
  const edit = changes.findLast(
    ({ role }) => role.from !== role.to && (newCount > oldCount ? role.to : role.from) === 'server',
  );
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
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings };
}

/**
 * Provisioning tools bootstrap a cluster on the first listed server, or on the collection's bootstrap host. On a new
 * machine, that would create a second cluster before fleet-role runs.
 */
function rejectNewBootstrapServer(before: Cluster, cluster: Cluster, { pairs, leaving }: Comparison): Cluster {
  const listed = cluster.hosts.find(({ role }) => role === 'server');
  const first = listed?.sources.has(ROLE_SOURCE)
    ? listed
    : cluster.hosts.find(({ name }) => name === cluster.bootstrap);
  if (!cluster.valid || first === undefined || pairs.has(first.name) || before.servers.length === 0) return cluster;
  const stays = cluster.hosts.find(({ name, role }) => role === 'server' && pairs.get(name)?.role === 'server');
  const total = before.servers.length + cluster.servers.filter((name) => !pairs.has(name)).length;
  const fix =
    stays === undefined
      ? `Keep ${before.servers.join(', ')} listed first for now${total % 2 === 0 ? ', and add one more server to make the count odd' : ''}. Remove the old servers in a separate commit`
      : first.declaredBootstrap === true
        ? `Set ${PREFIX}bootstrap: true for ${stays.name} instead`
        : `List ${first.name} after ${stays.name}`;
  const hint = renameHint(leaving, [first, ...cluster.hosts.filter((host) => host !== first && !pairs.has(host.name))]);
  const message = `${first.name} is a new host and would be the first server, so your provisioning tool would bootstrap a second cluster on it. ${fix}.${hint}`;
  const problem: Problem = { code: 'new-first-server', message, ...first.location, hosts: [first.name] };
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}

/** After a runtime change, the provisioning tool would install a second k3s next to the running one. */
function rejectRuntimeChange(_: Cluster, cluster: Cluster, { pairs }: Comparison): Cluster {
  const host = cluster.hosts.find(({ name, runtime }) => (pairs.get(name)?.runtime ?? runtime) !== runtime);
  if (!cluster.valid || host === undefined) return cluster;
  const { file, line } = host.sources.get(`${PREFIX}node_mode`) ?? host.location;
  const message = `This edit changes ${PREFIX}node_mode for ${host.name}, so your provisioning tool would start a second k3s there. Remove ${host.name} from the inventory and apply, then add it again in a separate commit.`;
  const problem: Problem = { code: 'other-runtime', message, file, line, hosts: [host.name] };
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}

/** An etcd member has one peer URL, so the collection requires a LAN address of every server or of none. */
function rejectServerWithoutLanAddress(_: Cluster, cluster: Cluster, { pairs }: Comparison): Cluster {
  const problems = cluster.hosts
    .filter(
      ({ name, role, etcdLan, runtime }) =>
        role === 'server' &&
        pairs.get(name)?.role !== 'server' &&
        etcdLan !== null &&
        (!etcdLan.isDeclared || runtime === 'native'),
    )
    .map(({ name, runtime, location }): Problem => {
      const fix =
        runtime === 'native'
          ? 'The collection does not support that on a native host. Promote a Compose host instead'
          : `Keep it an agent, set that variable and ${PREFIX}voter_eligible: true for it, and run the playbook for that host only. Then promote it in a separate commit`;
      const message = `With ${PREFIX}etcd_peers_over_lan, ${name} needs a ${PREFIX}etcd_lan_address to become a server. ${fix}.`;
      return { code: 'etcd-lan-address', message, ...location, hosts: [name] };
    });
  return !cluster.valid || problems.length === 0 ? cluster : { ...cluster, valid: false, problems, warnings: [] };
}

function rejectReturnToSqlite(before: Cluster, cluster: Cluster): Cluster {
  const wanted = cluster.hosts[0]?.sources.get(`${PREFIX}datastore`);
  if (!cluster.valid || before.servers.length < 2 || wanted?.value !== 'sqlite') return cluster;
  const { file, line } = wanted;
  const message = `${cluster.name} uses etcd, and k3s cannot migrate from etcd to SQLite. Restore the previous value of ${PREFIX}datastore.`;
  const problem: Problem = { code: 'sqlite-servers', message, file, line, hosts: before.servers };
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}

/** A server that is removed in the edit that disables fleet-role would still count towards quorum. */
function rejectRemovalWhileDisabling(before: Cluster, cluster: Cluster, { leaving }: Comparison): Cluster {
  const names = leaving.filter(({ role }) => role === 'server').map(({ name }) => name);
  if (!cluster.valid || names.length === 0 || before.isEnabled !== true || cluster.isEnabled !== false) return cluster;
  const message = `${names.join(', ')} would remain in etcd because this edit also disables fleet-role. Apply the removal first, then disable fleet-role in a separate commit.`;
  const { file, line } = cluster.hosts[0]?.location ?? { file: null, line: null };
  const problem: Problem = { code: 'servers-stay', message, file, line, hosts: names };
  return { ...cluster, valid: false, problems: [...cluster.problems, problem], warnings: [] };
}
