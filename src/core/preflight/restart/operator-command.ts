import type { Host } from '#core/fleet/fleet.js';
import type { AnsibleRun } from '#core/fleet/tools/ansible-run.js';
import { adviseSettingToken, inlineTokenFault, writesToken } from '#core/fleet/tools/token.js';
import { ONE_AT_A_TIME, TOOLS, toolOf } from '#core/fleet/tools/tools.js';
import { manualLink } from '#core/messages/manual.js';
import { adviseOnVaultPassword, commandFor } from '#core/messages/option-names.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listObjects } from '#core/state/pods/workloads.js';
import { explainNeedOfRestore } from '#core/state/upgrade/faults.js';
import { runsOlderVersion } from '#core/state/upgrade/progress.js';
import { namesOf } from '#core/text/lists.js';
import { type CheckResult, createResultBuilder, mergeByEvidence } from '../check.js';
import type { Scope } from '../scope.js';

// A restart or an upgrade can run the operator's own command on each node, usually an Ansible playbook. These checks
// compare that command with what is known about the provisioning tools. For example, k3s-ansible with `--limit` leaves
// k3s unable to start if the inventory has no `token`. A harmful playbook is only a warning if an option such as
// `--tags` may skip its tasks.

export function checkCommand({ changing }: Scope, { ansibleRun, mode }: MaintenanceRequest): readonly CheckResult[] {
  if (ansibleRun === null) return [];
  const hosts = changing.map(({ host }) => host);
  const { upgrades } = COMMANDS[mode];
  const results = [...checkHarmfulRuns(ansibleRun, hosts, upgrades)];
  if (!upgrades) results.push(...checkKeepsVersion(ansibleRun, changing));
  if (!ansibleRun.maySetToken) results.push(...checkMissingToken(ansibleRun, hosts));
  return [...results, ...checkInlineToken(ansibleRun, hosts, upgrades)];
}

function checkHarmfulRuns(command: AnsibleRun, hosts: readonly Host[], upgrades: boolean): readonly CheckResult[] {
  const status = command.selectsTasks ? 'warning' : 'failure';
  return Object.values(TOOLS).flatMap((tool) => {
    const isClustersTool = tool === toolOf(hosts[0]);
    const fix = upgrades
      ? `Use the command in ${manualLink(tool.guide)}.`
      : `To change a setting, see ${manualLink(ONE_AT_A_TIME)}.`;
    const harmful = tool.harmfulRuns.filter(({ matches }) => matches?.(command, isClustersTool));
    return harmful.map(({ run, effect }) =>
      createResultBuilder('command')(
        status,
        namesOf(hosts),
        `The command runs the ${tool.title} ${run}, which ${effect}.`,
        fix,
      ),
    );
  });
}

/**
 * Under systemd, a tool's main playbook installs the declared release, which would turn a restart into an upgrade.
 * Without this check, the restart would notice that only after the first server.
 */
function checkKeepsVersion(command: AnsibleRun, hosts: readonly HostFacts[]): readonly CheckResult[] {
  const installs = (host: Host): boolean =>
    writesToken(command, host) ||
    command.playbooks.some((name) => name === toolOf(host).limitedPlaybook) ||
    command.roles.some((role) => /\bgithub_runner_cluster$/.test(role));
  const changed = hosts
    .filter(({ host, runsUnderSystemd }) => runsUnderSystemd && installs(host))
    .filter((host) => runsOlderVersion(host) || explainNeedOfRestore(host, host.declaredVersion) !== null);
  const names = namesOf(changed);
  if (names.length === 0) return [];
  const [restore] = changed.flatMap((host) => explainNeedOfRestore(host, host.declaredVersion) ?? []);
  const evidence =
    `The inventory declares ${restore ? 'an older' : 'a newer'} k3s for ${listObjects(names)}, ` +
    'which the playbook would install without the checks of an upgrade.';
  const status = command.selectsTasks ? 'warning' : 'failure';
  const fix = restore ?? `Run ${commandFor('upgrade')} first.`;
  return [{ ...createResultBuilder('version-skew')(status, names, evidence, fix), isMandatory: restore !== undefined }];
}

function checkMissingToken(command: AnsibleRun, hosts: readonly Host[]): readonly CheckResult[] {
  const result = createResultBuilder('token');
  const affected = (kind: Host['token']['kind']): readonly string[] =>
    namesOf(hosts.filter((host) => host.token.kind === kind && !host.bootstrap && writesToken(command, host)));
  const describe = (names: readonly string[], where: string): string =>
    `No variable named token was found for ${listObjects(names)}${where}. ` +
    'Without it, k3s-ansible with --limit leaves k3s stopped or unable to restart.';
  const results: CheckResult[] = [];
  const missing = affected('missing');
  if (missing.length > 0) results.push(result('failure', missing, describe(missing, ''), adviseSettingToken()));
  // The token of these hosts may be in an encrypted file that could not be read.
  const locked = affected('locked');
  if (locked.length > 0) {
    const fix = `It may be in an encrypted file. ${adviseOnVaultPassword()}.`;
    results.push(result('warning', locked, describe(locked, ' in the readable files'), fix));
  }
  return results;
}

/**
 * If the token is an inline `!vault` value, k3s-ansible writes its ciphertext to a server. This fails where that is
 * certain, and warns where it may happen.
 */
function checkInlineToken(command: AnsibleRun, hosts: readonly Host[], upgrades: boolean): readonly CheckResult[] {
  const faults = hosts.flatMap((host) => {
    const { token } = host;
    const fault = inlineTokenFault(host);
    if (fault === null || token.kind !== 'inline') return [];
    const writes = writesToken(command, host);
    // An upgrade that shows no playbook, such as a script, probably calls the cluster's own tool.
    const mayWrite = upgrades && host.tool === 'k3s-ansible' && command.playbooks.length === command.unread.length;
    if (!writes && !mayWrite) return [];
    const status = writes && !command.maySetToken ? 'failure' : 'warning';
    return [
      createResultBuilder('token')(status, [host.name], `${token.file}:${token.line}: ${fault.cause}`, fault.fix),
    ];
  });
  return mergeByEvidence(faults);
}
