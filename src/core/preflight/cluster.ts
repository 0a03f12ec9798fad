import { UPGRADE } from '#core/fleet/variables.js';
import { commandFor } from '#core/messages/option-names.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { RefusalCode } from '#core/operations/refusal.js';
import { STATUS } from '#core/operations/remedy.js';
import { valueOr } from '#core/state/observed/known.js';
import {
  type ClusterEvidence,
  type EtcdHealth,
  type HostProbes,
  measured,
  type UpgradePlan,
} from '#core/state/observed/preflight-evidence.js';
import { namesOf } from '#core/text/lists.js';
import { type CheckResult, createResultBuilder } from './check.js';
import type { Scope } from './scope.js';

// Checks of the cluster as a whole: the membership rules, etcd's alarms, and upgrades by another controller.

/** The refusals that come from the safety rules for joining and leaving etcd. */
const MEMBERSHIP_RULES: readonly RefusalCode[] = [
  'no-quorum',
  'unhealthy-voter',
  'pending-change',
  'guards',
  'joins-leaving',
  'no-token',
  'no-peer',
  'taken-out',
];

/** The refusals that clear once another server is repaired. */
const AWAITS_OTHER_SERVER: readonly RefusalCode[] = ['unhealthy-voter', 'no-quorum'];

/** The plan is simulated to its end, so its refusals include those that an apply would meet only half way. */
export function checkMembership(scope: Scope): readonly CheckResult[] {
  const result = createResultBuilder('membership');
  const { hosts, isAdopted } = scope.facts;
  const changesMembers = scope.joining.length > 0 || hosts.some((host) => scope.has(host, 'confirm-removed'));
  const movingHosts = hosts.filter((host) => host.changesMembership);
  // Once the plan adds or removes a member, any refusal of a moving host would leave the change half done.
  const refusals = scope.refusals
    .filter((refusal) => movingHosts.some(({ name }) => refusal.hosts.includes(name)))
    .filter(({ code }) => changesMembers || MEMBERSHIP_RULES.includes(code));
  if (refusals.length === 0)
    return changesMembers ? [result('pass', [], 'The quorum and fencing rules allow every step of the plan.')] : [];

  // Two broken servers would each block the other's join, so the first half of a rejoin is allowed by itself.
  const rejoining = hosts.find((host) => host.needsRejoin && scope.has(host, 'confirm-removed', 'stop-service'));
  if (rejoining !== undefined && refusals.every(({ code }) => AWAITS_OTHER_SERVER.includes(code))) {
    const evidence = `${rejoining.name} will leave etcd, but cannot join again yet. Until it can, the guards keep k3s from starting there.`;
    return refusals.map(({ hosts, message }) => result('warning', hosts, evidence, message));
  }
  if (!isAdopted) return [];
  return refusals.map(({ code, hosts, message }) =>
    result('failure', hosts, `The etcd membership change cannot be completed (${code}).`, message),
  );
}

const ALARMS: Readonly<Record<Exclude<EtcdHealth, 'healthy'>, string>> = {
  NOSPACE: 'etcd has a NOSPACE alarm and rejects writes.',
  CORRUPT: 'etcd has a CORRUPT alarm.',
  unhealthy: 'etcd fails its health check, because of an alarm or because it has no leader.',
};
const LIST_ALARMS =
  'Check the k3s logs. To list the alarms, install etcdctl, which k3s does not include, and run "etcdctl alarm list".';

/** Every member reports the alarms of the whole cluster, so one healthy response rules them out. */
export function checkEtcdAlarms({ facts, servers }: Scope, probes: HostProbes): readonly CheckResult[] {
  const result = createResultBuilder('etcd-alarms');
  if (facts.members.isSqlite) return [];
  const responses = servers.map(({ name }) => measured(probes, name, ({ etcd }) => etcd));
  // The most informative of the responses decides.
  const health = (['healthy', 'CORRUPT', 'NOSPACE', 'unhealthy'] as const).find((each) =>
    responses.some((response) => valueOr(response, null) === each),
  );
  if (health === 'healthy') return [result('pass', [], 'etcd has no alarms.')];
  if (health === 'unhealthy') return [result('failure', [], ALARMS[health], LIST_ALARMS)];
  // The repair stops servers, and only a status warns of the effect on quorum and jobs.
  const seeStatus = `Run ${commandFor('status')} for the repair.`;
  if (health !== undefined) return [{ ...result('failure', [], ALARMS[health], seeStatus), actions: [STATUS] }];
  const why = responses.find((response) => response.kind === 'unknown')?.why ?? 'no server is healthy';
  const fix = "Check that etcd's listen-metrics-urls includes an http URL, by default http://127.0.0.1:2381.";
  return [result('unknown', [], `etcd's health could not be read: ${why}.`, fix)];
}

/** system-upgrade-controller cordons and restarts nodes without regard for the cluster lock. */
export function checkUpgradeController(scope: Scope, { upgrades }: ClusterEvidence): readonly CheckResult[] {
  const result = createResultBuilder('upgrade-running');
  if (upgrades.kind === 'unknown') {
    const evidence = `The Plans of system-upgrade-controller could not be read: ${upgrades.why}.`;
    const fix = 'Check that "kubectl get plans.upgrade.cattle.io -A" works on a server.';
    return [{ ...result('unknown', [], evidence, fix), apiError: upgrades.why }];
  }
  // An upgrade never finishes on a lost machine.
  const lost = scope.changing.filter(({ current }) => current === null).map(({ host }) => host.nodeName);
  const running = upgrades.value.filter(({ applying }) => applying.some((node) => !lost.includes(node)));
  if (running.length === 0) {
    const { mode, maintenance } = scope.facts.state.intent;
    const idle = COMMANDS[mode].upgrades ? checkPlansForK3s(upgrades.value, maintenance?.followsApply) : [];
    return idle.length > 0 ? idle : [result('pass', [], 'system-upgrade-controller is not upgrading a running node.')];
  }
  return running.map(({ name, applying }) =>
    result(
      'failure',
      [],
      `system-upgrade-controller is applying the Plan ${name} to ${applying.join(', ')}.`,
      'Wait for the upgrade to finish, or delete the Plan if it is stuck.',
    ),
  );
}

/** A bot may raise the Plan's version in the same commit, so the Plan is idle only until a GitOps tool delivers that. */
export function checkPlansForK3s(plans: readonly UpgradePlan[], followsApply = false): readonly CheckResult[] {
  const result = createResultBuilder('upgrade-running');
  // Other Plans upgrade the operating system. The name of a registry or a namespace says nothing about the image.
  const names = namesOf(plans.filter(({ image }) => /k3s[^/]*$/.test(image)));
  if (names.length === 0) return [];
  const evidence = `system-upgrade-controller has a Plan for k3s (${names.join(', ')}), so it could restart one server while fleet-role restarts another.`;
  return followsApply
    ? [result('failure', [], evidence, `Delete its Plans for k3s, or set ${UPGRADE}: false to leave upgrades to it.`)]
    : [result('warning', [], evidence, 'Make sure that no Plan gets a new version until this upgrade has finished.')];
}
