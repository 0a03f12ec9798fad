// Warns about what the next run of the exadev.github_runner playbook would do after an edit. For example, a promotion
// changes the TLS SANs of the other servers. The playbook rewrites `.env`, and Compose then recreates every container
// whose variables or mounts differ, without a drain.

import type { Inventory, Resolved } from '#core/inventory/inventory.js';
import { manualLink } from '#core/messages/manual.js';
import { commandFor, flagOf } from '#core/messages/option-names.js';
import type { Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import type { Cluster, Host } from '../fleet.js';
import { canRunOneAtATime } from '../tools/advice.js';
import { findManuallyRestartedServer, RECOVERY_PLAYBOOK } from '../tools/collection-headscale.js';
import { isCollectionComposeHost, losesOverride, takesPartInController } from '../tools/collection-override.js';
import { ONE_AT_A_TIME } from '../tools/tools.js';
import { VariableReader } from '../variable-reader.js';
import { PREFIX, ROLLOUT } from '../variables.js';
import type { Edit } from './edit.js';

type KeptHosts = Edit['kept'];

/** The advice where `restart` cannot help: it refuses a disabled cluster, and stops at a node without its guards. */
const BY_HAND =
  'Take one node at a time. Cordon it and let its jobs finish. Then run the playbook with --limit and uncordon it.';

/** One warning for each reason for which the playbook would recreate containers. */
export function recreatedContainers(edit: Edit): readonly Warning[] {
  return listRecreations(edit).map((warning) => {
    const name = findManuallyRestartedServer(edit.after)?.name;
    if (name === undefined || !warning.hosts?.includes(name)) return warning;
    const recovery = `${name} runs the in-cluster Headscale, and comes back only after the playbook ${RECOVERY_PLAYBOOK}.`;
    return { ...warning, message: `${warning.message} ${recovery}` };
  });
}

function listRecreations({ before, after, kept }: Edit): readonly Warning[] {
  const inSameRole = kept.filter(({ old, host }) => host.runtime === 'compose' && old.role === host.role);
  if (after.isEnabled !== true) {
    if (before.isEnabled !== true) return [];
    const losingGuards = inSameRole.filter(({ host }) => losesOverride(host));
    return recreationWarning(losingGuards, 'to remove the guards', BY_HAND);
  }
  const gainsGuards = ({ old, host }: KeptHosts[number]): boolean => losesOverride(old) && host.declaresOverride;
  const gainingGuards = inSameRole.filter(gainsGuards);
  // The rollout that activates a host's guards also brings its other changes.
  const reconfigured = inSameRole.filter((pair) => !gainsGuards(pair) && hasNewSettings(pair.old, pair.host));
  const relabelled = kept.filter(({ old, host }) => isCollectionComposeHost(host) && labelsOf(old) !== labelsOf(host));

  // `restart` can run the playbook only on an adopted cluster, which has had the rollout that activates its guards.
  const canUseRestart = before.isEnabled === true && gainingGuards.length === 0 && canRunOneAtATime(after);
  const rollouts = [
    ...rolloutWarning(gainingGuards, 'to activate the guards', 'all', canUseRestart),
    ...rolloutWarning(reconfigured, 'because the TLS SANs or the join URL change', 'servers', canUseRestart),
  ];
  const [first] = rollouts;
  if (first !== undefined && !after.hosts.some(({ sources }) => sources.has(ROLLOUT))) {
    const offer = `To have every apply do that itself, run ${commandFor('init')} once, which sets ${ROLLOUT}.`;
    rollouts[0] = { ...first, message: `${first.message} ${offer}` };
  }
  // A rollout cannot anticipate new labels, because only the playbook knows them.
  const fix = canUseRestart
    ? `After the apply, run the playbook on one drained node at a time: see ${manualLink(ONE_AT_A_TIME)}.`
    : BY_HAND;
  return [
    ...rollouts,
    ...recreationWarning(relabelled, "to update the Node labels of exadev.github_runner's role controller", fix),
  ];
}

function hasNewSettings(old: Host, host: Host): boolean {
  return old.joinUrl !== host.joinUrl || (host.role === 'server' && old.tlsSans.join() !== host.tlsSans.join());
}

function recreationWarning(affected: KeptHosts, cause: string, fix: string): readonly Warning[] {
  if (affected[0] === undefined) return [];
  const hosts = affected.map(({ host }) => host.name);
  const message = `The next playbook run would recreate the k3s container on ${listNames(hosts)} without a drain, ${cause}. ${fix}`;
  return [{ code: 'playbook-recreates', message, ...affected[0].host.location, hosts }];
}

/** A warning about containers that a rollout can recreate safely before the playbook does. */
function rolloutWarning(
  affected: KeptHosts,
  cause: string,
  rollout: 'servers' | 'all',
  canUseRestart: boolean,
): readonly Warning[] {
  const command = commandFor('apply', flagOf('rollout'), ...(rollout === 'all' ? [rollout] : []));
  const advice = `After the apply and before that run, use ${command} to drain and recreate one node at a time.`;
  const fix = canUseRestart ? `${advice} Or follow ${manualLink(ONE_AT_A_TIME)}.` : advice;
  return recreationWarning(affected, cause, fix).map((warning) => ({ ...warning, rollout }));
}

/** Drops the warnings that advise a rollout which this run carries out itself. */
export function withoutRolloutAdvice(cluster: Cluster, done: 'none' | 'servers' | 'all'): Cluster {
  const remains = ({ rollout }: Warning): boolean => rollout === undefined || (done !== 'all' && done !== rollout);
  return cluster.warnings.every(remains) ? cluster : { ...cluster, warnings: cluster.warnings.filter(remains) };
}

/** The values of the labels that the collection passes to k3s; empty if it passes none. */
function labelsOf(host: Host): string {
  return takesPartInController(host) ? `${host.eligible === true} ${host.pinned}` : '';
}

/**
 * The playbook installs the Actions Runner Controller (ARC) from a host that has either variable. That needs the
 * kubeconfig that only a server has.
 */
const INSTALLER_VARIABLES = ['github_runner_arc_orgs', 'github_runner_arc_heartbeat_gist_id'];

/** Warns if a demoted host has those variables, or if a removed server had one that no other server has. */
export function arcVariablesOnFormerServers({
  after,
  kept,
  removed,
  inventory,
  baseInventory,
}: Edit): readonly Warning[] {
  const valueIn = (source: Inventory, host: string, name: string): Resolved | null => {
    const variable = source.resolve(host, name);
    return variable?.kind === 'known' && String(variable.value ?? '') === '' ? null : variable;
  };
  const demoted = kept
    .filter(({ old, host }) => old.role === 'server' && host.role === 'agent')
    .map(({ host }) => host);
  const onNoServer = INSTALLER_VARIABLES.filter(
    (name) => !after.servers.some((server) => valueIn(inventory, server, name)),
  );
  return [...demoted, ...removed.filter(({ role }) => role === 'server')].flatMap((host): readonly Warning[] => {
    const isDemoted = demoted.includes(host);
    const variables = isDemoted
      ? INSTALLER_VARIABLES.flatMap((name) => valueIn(inventory, host.name, name) ?? [])
      : onNoServer.flatMap((name) => valueIn(baseInventory, host.name, name) ?? []);
    if (variables[0] === undefined) return [];
    const { file, line } = isDemoted ? variables[0] : { file: null, line: null };
    const message = `${host.name} will no longer be a server, but it has ${variables.map(({ name }) => name).join(' and ')}. The playbook installs ARC from that host and needs a server's kubeconfig. Move its github_runner_arc_ variables to ${after.servers[0] ?? 'a server'} or another server.${adviseOnReconciler(baseInventory, host)}`;
    return [{ code: 'arc-host', message, file, line, hosts: [host.name] }];
  });
}

const RECONCILER_LIMIT = 'github_runner_arc_reconciler_limit';

/**
 * The collection's reconciler deploys ARC as the host in its limit, and never updates its own CronJob. After the
 * variables have moved, it therefore still runs as the old host, which has nothing to install.
 */
function adviseOnReconciler(baseInventory: Inventory, { name, location }: Host): string {
  const reader = new VariableReader(baseInventory, name, location);
  const runsAsHost = (reader.text(RECONCILER_LIMIT) ?? name) === name;
  if (!reader.boolean('github_runner_arc_reconciler_enabled', false) || !runsAsHost) return '';
  return ` Then set ${RECONCILER_LIMIT} to that server, and run arc.yml by hand. Until that run, the reconciler deploys nothing and may report success.`;
}

/**
 * Warns if a host gets its LAN address for etcd in the edit that promotes it. Only the playbook writes that address to
 * `.env`, and it must do so while the host is still an agent.
 */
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
      const message = `${name} needs its ${PREFIX}etcd_lan_address in .env before it is promoted. Merge the address first, as a separate commit that keeps ${name} an agent with ${PREFIX}voter_eligible: true. Then run the playbook for that host only.`;
      return { code: 'etcd-lan-address', message, ...location, hosts: [name], isOfflineOnly: true };
    });
}
