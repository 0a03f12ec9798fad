import type { Host } from '../fleet/fleet.js';
import { isOlderThan } from '../fleet/k3s-version.js';
import type { AnsibleRun } from '../fleet/tools/ansible-run.js';
import { inlineTokenFault, SET_TOKEN, writesToken } from '../fleet/tools/token.js';
import { ONE_AT_A_TIME, TOOLS, toolOf } from '../fleet/tools/tools.js';
import { COMMANDS } from '../operations/command-properties.js';
import { option } from '../options.js';
import type { HostFacts } from '../state/host-facts.js';
import type { MaintenanceRequest } from '../state/maintenance-request.js';
import { abbreviate } from '../state/workloads.js';
import { type CheckResult, resultsOf } from './check.js';
import { mergeByEvidence } from './merge-results.js';
import type { Scope } from './scope.js';

/** Checks the `command` of a restart or an upgrade against what is known about the provisioning tools. */
export function checkCommand({ changing }: Scope, { ansibleRun, mode }: MaintenanceRequest): readonly CheckResult[] {
  if (ansibleRun === null) return [];
  const hosts = changing.map(({ host }) => host);
  const { upgrades } = COMMANDS[mode];
  return [
    ...checkHarmfulRuns(ansibleRun, hosts, upgrades),
    ...(upgrades ? [] : checkKeepsVersion(ansibleRun, changing)),
    ...(ansibleRun.maySetToken ? [] : checkMissingToken(ansibleRun, hosts)),
    ...checkInlineToken(ansibleRun, hosts, upgrades),
  ];
}

const namesOf = (hosts: readonly Host[]): readonly string[] => hosts.map(({ name }) => name);

function checkHarmfulRuns(command: AnsibleRun, hosts: readonly Host[], upgrades: boolean): readonly CheckResult[] {
  return Object.values(TOOLS).flatMap((tool) =>
    tool.harmfulRuns
      .filter(({ matches }) => matches?.(command, tool === toolOf(hosts[0])))
      .map(({ run, effect }) =>
        resultsOf('command')(
          command.selectsTasks ? 'warning' : 'failure',
          namesOf(hosts),
          `The command runs the ${tool.title} ${run}, which ${effect}.`,
          upgrades ? `Use the command in ${tool.guide}.` : `To change a setting, see ${ONE_AT_A_TIME}.`,
        ),
      ),
  );
}

/** Under systemd, a tool's main playbook installs the declared release. A restart would notice only after the first server. */
function checkKeepsVersion(command: AnsibleRun, hosts: readonly HostFacts[]): readonly CheckResult[] {
  const installs = (host: Host): boolean =>
    writesToken(command, host) ||
    command.playbooks.some((name) => name === toolOf(host).limitedPlaybook) ||
    command.roles.some((role) => /\bgithub_runner_cluster$/.test(role));
  const names = hosts
    .filter(({ host, runsUnderSystemd }) => runsUnderSystemd && installs(host))
    .filter(({ host, node }) => isOlderThan(node?.version ?? '', host.k3sVersion?.text ?? ''))
    .map(({ name }) => name);
  if (names.length === 0) return [];
  const evidence = `The inventory declares a newer k3s for ${abbreviate(names)}, which the playbook would install without the checks of an upgrade.`;
  const status = command.selectsTasks ? 'warning' : 'failure';
  return [resultsOf('version-skew')(status, names, evidence, 'Run "fleet-role upgrade" first.')];
}

function checkMissingToken(command: AnsibleRun, hosts: readonly Host[]): readonly CheckResult[] {
  const result = resultsOf('token');
  const affected = (kind: Host['token']['kind']): readonly string[] =>
    namesOf(hosts.filter((host) => host.token.kind === kind && !host.bootstrap && writesToken(command, host)));
  const [missing, locked] = [affected('missing'), affected('locked')];
  const evidence = (names: readonly string[], where: string): string =>
    `No variable named token was found for ${abbreviate(names)}${where}. Without it, k3s-ansible with --limit leaves k3s stopped or unable to restart.`;
  const unlock = `Set the ${option('vault-password')} to check the encrypted files too.`;
  return [
    ...(missing.length === 0 ? [] : [result('failure', missing, evidence(missing, ''), SET_TOKEN)]),
    ...(locked.length === 0 ? [] : [result('warning', locked, evidence(locked, ' in the readable files'), unlock)]),
  ];
}

/** Fails where the ciphertext is certain to be written, and warns where it may be. */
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
    return [resultsOf('token')(status, [host.name], `${token.file}:${token.line}: ${fault.cause}`, fault.fix)];
  });
  return mergeByEvidence(faults);
}
