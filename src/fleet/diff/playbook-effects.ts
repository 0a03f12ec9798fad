import type { Warning } from '../../problem.js';
import { listNames } from '../../text/lists.js';
import { isCollectionComposeHost, losesOverride, takesPartInController } from '../collection-override.js';
import type { Cluster, Host } from '../fleet.js';
import { canRunOneAtATime } from '../tools/advice.js';
import { ONE_AT_A_TIME } from '../tools/tools.js';
import { PREFIX, ROLLOUT } from '../variables.js';
import type { Edit } from './edit.js';

// What the next run of the exadev.github_runner playbook would do after an edit.

/** The playbook rewrites `.env`, and Compose recreates every container whose variables or mounts then differ. */
export function recreatedContainers({ before, after, kept }: Edit): readonly Warning[] {
  const staying = kept.filter(({ old, host }) => host.runtime === 'compose' && old.role === host.role);
  const warn = (affected: Edit['kept'], cause: string, fix: string): readonly Warning[] => {
    if (affected[0] === undefined) return [];
    const hosts = affected.map(({ host }) => host.name);
    const message = `The next playbook run would recreate the k3s container on ${listNames(hosts)} without a drain, ${cause}. ${fix}`;
    return [{ code: 'playbook-recreates', message, ...affected[0].host.location, hosts }];
  };
  // `restart` refuses a cluster that is disabled, and stops at a node that has lost its guards.
  const byHand =
    'For one node at a time, cordon it, let its jobs finish, run the playbook with --limit and uncordon it.';
  if (after.isEnabled !== true) {
    const unmounted = before.isEnabled === true ? staying.filter(({ host }) => losesOverride(host)) : [];
    return warn(unmounted, 'to remove the guards', byHand);
  }
  const isUndecided = !after.hosts.some(({ sources }) => sources.has(ROLLOUT));
  const mounted = staying.filter(({ old, host }) => losesOverride(old) && host.declaresOverride);
  // A cluster is not adopted until a rollout has activated its guards.
  const hasRecipe = before.isEnabled === true && mounted.length === 0 && canRunOneAtATime(after);
  // A rollout cannot anticipate new labels, because only the playbook knows them.
  const relabel = hasRecipe ? `After the apply, run it one drained node at a time: see ${ONE_AT_A_TIME}.` : byHand;
  const advise = (affected: Edit['kept'], cause: string, rollout: 'servers' | 'all'): readonly Warning[] => {
    const command = rollout === 'all' ? '"fleet-role apply --rollout all"' : '"fleet-role apply --rollout"';
    const fix = `After the apply and before that run, use ${command} to drain and recreate one node at a time.`;
    return warn(affected, cause, hasRecipe ? `${fix} Or follow ${ONE_AT_A_TIME}.` : fix).map((each) => ({
      ...each,
      rollout,
    }));
  };
  // The rollout that activates a host's guards also brings its other changes.
  const changed = staying.filter(
    ({ old, host }) =>
      !(losesOverride(old) && host.declaresOverride) &&
      (old.joinUrl !== host.joinUrl || (host.role === 'server' && old.tlsSans.join() !== host.tlsSans.join())),
  );
  const relabelled = kept.filter(({ old, host }) => isCollectionComposeHost(host) && labelsOf(old) !== labelsOf(host));
  const rollouts = [
    ...advise(mounted, 'to activate the guards', 'all'),
    ...advise(changed, 'because the TLS SANs or the join URL change', 'servers'),
  ];
  const offer = `To have every apply do that itself, run "fleet-role init" once, which sets ${ROLLOUT}.`;
  return [
    ...rollouts.map((each, index) =>
      isUndecided && index === 0 ? { ...each, message: `${each.message} ${offer}` } : each,
    ),
    ...warn(relabelled, "to update the Node labels of the collection's controller", relabel),
  ];
}

/** A run does not advise the rollout that it carries out. */
export function withoutRolloutAdvice(cluster: Cluster, done: 'none' | 'servers' | 'all'): Cluster {
  const remains = ({ rollout }: Warning): boolean => rollout === undefined || (done !== 'all' && done !== rollout);
  return cluster.warnings.every(remains) ? cluster : { ...cluster, warnings: cluster.warnings.filter(remains) };
}

/** The values of the labels that the collection passes to k3s; empty if it passes none. */
function labelsOf(host: Host): string {
  return takesPartInController(host) ? `${host.eligible === true} ${host.pinned}` : '';
}

/** A host with either variable installs into the cluster, with the kubeconfig that only a server has. */
const INSTALLER_VARIABLES = ['github_runner_arc_orgs', 'github_runner_arc_heartbeat_gist_id'];

export function arcVariablesOnFormerServers({
  after,
  kept,
  removed,
  inventory,
  baseInventory,
}: Edit): readonly Warning[] {
  const valueIn = (source: Edit['inventory'], host: string, name: string): ReturnType<Edit['inventory']['resolve']> => {
    const variable = source.resolve(host, name);
    return variable?.kind === 'known' && String(variable.value ?? '') === '' ? null : variable;
  };
  const demoted = kept
    .filter(({ old, host }) => old.role === 'server' && host.role === 'agent')
    .map(({ host }) => host);
  const lost = INSTALLER_VARIABLES.filter((name) => !after.servers.some((server) => valueIn(inventory, server, name)));
  return [...demoted, ...removed.filter(({ role }) => role === 'server')].flatMap((host): readonly Warning[] => {
    const stays = demoted.includes(host);
    const variables = (stays ? INSTALLER_VARIABLES : lost).flatMap(
      (name) => valueIn(stays ? inventory : baseInventory, host.name, name) ?? [],
    );
    if (variables[0] === undefined) return [];
    const { file, line } = stays ? variables[0] : { file: null, line: null };
    const message = `${host.name} will no longer be a server, but it has ${variables.map(({ name }) => name).join(' and ')}. The playbook installs ARC from that host and needs a server's kubeconfig. Move its github_runner_arc_ variables to ${after.servers[0] ?? 'a server'} or another server.`;
    return [{ code: 'arc-host', message, file, line, hosts: [host.name] }];
  });
}

/** Only the playbook writes the address to `.env`, and it must do so while the host is an agent. */
export function lateLanAddresses({ kept }: Edit): readonly Warning[] {
  return kept
    .filter(
      ({ old, host }) =>
        old.role === 'agent' &&
        host.role === 'server' &&
        host.etcdLan?.isDeclared &&
        (!old.etcdLan?.isDeclared || old.etcdLan.address !== host.etcdLan.address),
    )
    .map(({ host: { name, location } }) => {
      const message = `${name} gets its ${PREFIX}etcd_lan_address in the edit that promotes it, but the apply needs that address in its .env already. Merge the address first, as a separate commit in which ${name} is an agent with ${PREFIX}voter_eligible: true, and run the playbook for that host only.`;
      return { code: 'etcd-lan-address', message, ...location, hosts: [name], isOfflineOnly: true };
    });
}
