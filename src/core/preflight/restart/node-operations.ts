import { parseK3sVersion } from '#core/fleet/k3s-version.js';
import { RECOVERY_PLAYBOOK } from '#core/fleet/tools/collection-headscale.js';
import { UPGRADE } from '#core/fleet/variables.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listObjects } from '#core/state/pods/workloads.js';
import { findPeerFaults, findUpgradeFaults } from '#core/state/upgrade/faults.js';
import { upgradesOnApply } from '#core/state/upgrade/progress.js';
import { type CheckResult, createResultBuilder, mergeByEvidence } from '../check.js';
import type { Scope } from '../scope.js';
import { checkKnownIssues } from '../upgrade/known-issues.js';
import { checkCommand } from './operator-command.js';

/** The checks of a restart, an upgrade or a drain. They need no probe. */
export function checkNodeOperation(scope: Scope): readonly CheckResult[] {
  const [takenOut] = scope.changing.filter((host) => scope.has(host, 'take-out'));
  if (takenOut !== undefined) return [...checkApiOutage(scope, 'downtime'), ...checkHeadscale(takenOut)];
  const request = scope.facts.state.intent.maintenance;
  if (request === undefined || scope.changing.length === 0) return [];
  const upgradeResults = COMMANDS[request.mode].upgrades ? checkUpgrade(scope) : [];
  return [...upgradeResults, ...checkApiOutage(scope, 'restart'), ...checkCommand(scope, request)];
}

function checkUpgrade(scope: Scope): readonly CheckResult[] {
  const paths = mergeByEvidence(scope.changing.flatMap((host) => checkPath(scope, host)));
  // While the servers cannot go back, it does not matter that the agents could.
  const mandatory = paths.filter(({ isMandatory }) => isMandatory);
  return [...(mandatory.length > 0 ? mandatory : paths), ...checkKnownIssues(scope)];
}

function checkPath({ facts }: Scope, upgraded: HostFacts): readonly CheckResult[] {
  const { name, host, nodeVersion: from, declaredVersion: to } = upgraded;
  const result = createResultBuilder('upgrade-path');
  if (parseK3sVersion(from) === null)
    return [result('unknown', [name], `The Node of ${name} reports no k3s version.`, 'Check "kubectl get nodes".')];
  const faults = [...findUpgradeFaults(facts, upgraded), ...findPeerFaults(facts, upgraded)];
  if (faults.length === 0) return [result('pass', [name], `${from} to ${to} is a supported step.`)];
  const edit = `${host.k3sVersion?.variable} in the inventory.`;
  return faults.map(({ kind, message, needsRestore = false }) => {
    const fix =
      kind === 'downgrade' && !needsRestore ? `Unless you mean to go back, correct ${edit}` : `Change ${edit}`;
    return { ...result('failure', [name], message, fix), isMandatory: needsRestore };
  });
}

function checkApiOutage({ facts, changing }: Scope, event: 'restart' | 'downtime'): readonly CheckResult[] {
  const result = createResultBuilder('api-outage');
  const names = changing.filter(({ desiredRole }) => desiredRole === 'server').map(({ name }) => name);
  if (names.length === 0) return [];
  if (facts.members.voters.length >= 3) return [result('pass', [], 'etcd keeps its quorum without one server.')];
  const evidence = `With fewer than three servers, the API is unavailable during the ${event} of ${listObjects(names)}.`;
  if (COMMANDS[facts.state.intent.mode].upgrades && upgradesOnApply(facts))
    return [result('pass', names, `${evidence} ${UPGRADE} accepts that.`)];
  return [result('failure', names, evidence, 'Choose a time when that is acceptable.')];
}

/** Headscale coordinates the mesh network. Unless the inventory names its host, it runs on the bootstrap server. */
function checkHeadscale({ name, host, current, needsManualRestart }: HostFacts): readonly CheckResult[] {
  const { headscale, bootstrap } = host;
  const isDeclared = headscale?.host === null ? bootstrap : headscale?.host === name;
  if (!isDeclared && !current?.hostsHeadscale) return [];
  const effect = "no machine can join the mesh, including a workflow's runner";
  const evidence = `${name} runs Headscale. While it is off, ${effect}.`;
  const recovery = needsManualRestart ? ` After its restart, run the playbook ${RECOVERY_PLAYBOOK}.` : '';
  return [
    createResultBuilder('api-outage')('warning', [name], evidence, `Restart no other node meanwhile.${recovery}`),
  ];
}
