import { manualLink } from '#core/messages/manual.js';
import { bareOption, byFrontEnd, commandFor, flagOf, optionNamed } from '#core/messages/option-names.js';
import { quoteWords } from '#core/text/quoting.js';
import { capitalize } from '#core/text/sentences.js';
import { NEEDS_MIGRATION } from '../critical-flags.js';
import type { Cluster, Host } from '../fleet.js';
import { OLDEST_SUPPORTED } from '../k3s-version.js';
import { formatFlags } from '../node-flags.js';
import { losesOverride } from './collection-override.js';
import { adviseSettingToken, inlineTokenFault } from './token.js';
import { type Detour, GUIDE, limited, ONE_AT_A_TIME, TOOLS, toolOf, UPGRADE_PLAYBOOK } from './tools.js';

// The sentences that tell the user to run a provisioning tool, or not to.

const MAX_LISTED_HOSTS = 20;

/** How to install k3s on new agents of one cluster. */
export function addAgents(hosts: readonly Host[]): string {
  const pattern = hosts.length > MAX_LISTED_HOSTS ? 'NEW_HOSTS' : hosts.map(({ name }) => name).join(',');
  return `${hosts.some(lacksToken) ? `${adviseSettingToken()} ` : ''}${toolOf(hosts[0]).addAgent(pattern)}`;
}

/** Like `addAgents`, while a server is down that the usual run needs. */
export function addAgentThrough(host: Host, detour: Detour): string {
  return `${lacksToken(host) ? `${adviseSettingToken()} ` : ''}${toolOf(host).addAgentThrough(host.name, detour)}`;
}

/** For an offline plan, which cannot tell whether `addAgents` is safe. */
export function adviseIfServerDown(): string {
  return `If a server is down, follow ${manualLink('docs/trouble/repair-server.md#without-a-spare-agent')} instead.`;
}

/** Like `addAgents`, for an inventory with role changes that have not been applied. A full run would make them. */
export function addAgentBeforeApply(host: Host): string {
  return toolOf(host).addsWithFullRun ? TOOLS.unknown.addAgent(host.name) : addAgents([host]);
}

/** How to install k3s on a server that is fenced. */
export function reinstallServer(host: Host): string {
  const inline = host.tool === 'k3s-ansible' ? inlineTokenFault(host) : null;
  const advice = toolOf(host).reinstallServer(host.name);
  if (inline !== null) return `${inline.cause} ${inline.fix} ${advice}`;
  return lacksToken(host) ? `${adviseSettingToken()} ${advice}` : advice;
}

function lacksToken({ tool, token }: Host): boolean {
  return tool === 'k3s-ansible' && token.kind === 'missing';
}

/** For a cluster whose first server may be lost. A playbook would point every agent at it. */
export function adviseAgainstPlaybook(host: Host | undefined): string {
  const { isRerunnable, guide } = toolOf(host);
  return isRerunnable
    ? 'Do not run your playbook until a live server is listed first.'
    : `Do not run your playbook: see ${manualLink(guide)}.`;
}

/**
 * Whether `restart` can run the playbook on an adopted cluster. It cannot if the playbook removes a node's guards,
 * because `restart` stops at such a node.
 */
export function canRunOneAtATime({ hosts }: Cluster): boolean {
  return toolOf(hosts[0]).limitedPlaybook !== null && !hosts.some(losesOverride);
}

interface SettingChange {
  /** Whether each node that lacks it counts as outdated. A removed flag or a new secret does not show on the Node. */
  readonly isDetectable: boolean;
  /** The changed flags that all servers must share. */
  readonly critical: readonly string[];
  readonly awaitsApply?: boolean;
}

/** How to bring a k3s setting to the nodes. */
export function adviseOnSettings(cluster: Cluster, { isDetectable, critical, awaitsApply }: SettingChange): string {
  const shared = manualLink('docs/guide/run-your-playbook.md#flags-that-servers-share');
  const [flags, risk] =
    cluster.servers.length > 1
      ? [critical, 'All servers must agree on']
      : [critical.filter((name) => NEEDS_MIGRATION.test(name)), 'A restart cannot migrate the cluster to a new'];
  const caution = flags.length > 0 ? `${risk} ${formatFlags(flags)}. Go on only if ${shared} allows that change. ` : '';
  const run = isDetectable
    ? `${commandFor('restart', flagOf('only-outdated'))} with your playbook as its ${bareOption('command')}`
    : 'your playbook on one drained node at a time';
  const step =
    cluster.isEnabled && canRunOneAtATime(cluster)
      ? `run ${run}: see ${manualLink(ONE_AT_A_TIME)}`
      : `follow ${manualLink(toolOf(cluster.hosts[0]).settingSteps)}`;
  return `${caution}${awaitsApply ? `After the apply, ${step}` : capitalize(step)}.`;
}

/** What to do if a restart has no command, but k3s's settings have yet to be written. */
export function supplyPlaybook({ hosts }: Cluster): string {
  const { limitedPlaybook, restartOptions, settingSteps } = toolOf(hosts[0]);
  if (limitedPlaybook === null) return `Follow ${manualLink(settingSteps)}.`;
  const command = `${limited(limitedPlaybook)} ${restartOptions ?? ''}`.trim();
  return byFrontEnd({
    action: `Add your playbook to the workflow, with the lines in ${manualLink('examples/workflow/README.md')}.`,
    cli: `Add the option ${quoteWords('--command', command)}.`,
  });
}

/** What the input `command` must be to upgrade a systemd host. */
export function upgradeOneHost(host: Host): string {
  const { upgradeCommand, guide } = toolOf(host);
  if (upgradeCommand === null)
    return `Set the ${optionNamed('command')} to one that only replaces the k3s binary on $FLEET_ROLE_HOST and restarts k3s. Read ${manualLink(GUIDE)} before you use a playbook for that.`;
  const lead = upgradeCommand.includes(UPGRADE_PLAYBOOK)
    ? `Commit ${UPGRADE_PLAYBOOK} from ${manualLink(guide)}, and set`
    : 'Set';
  return byFrontEnd({
    action: `${lead} the ${optionNamed('command')} to: \`${upgradeCommand}\``,
    cli: `${lead} the option ${quoteWords('--command', upgradeCommand)}.`,
  });
}

/** A release as the host's version variable must have it. The collection accepts only the tag of its image. */
export function spellForInventory(host: Host, version: string): string {
  const variable = host.k3sVersion?.variable ?? toolOf(host).versionVariable;
  return variable === TOOLS.collection.versionVariable ? version.replace('+', '-') : version;
}

export function adviseOnOldVersion(host: Host): string {
  return `fleet-role cannot upgrade k3s older than ${OLDEST_SUPPORTED}. ${adviseUpgradeByHand(host)}`;
}

export function adviseUpgradeByHand(host: Host): string {
  return `Upgrade it without fleet-role, one drained node at a time: see ${manualLink(toolOf(host).guide)}.`;
}

/** How to declare the release that an upgrade installs. */
export function declareVersion(host: Host, example: string): string {
  const release = `to an exact release, such as ${spellForInventory(host, example)}, and commit it.`;
  if (host.k3sVersion !== null) return `Set ${host.k3sVersion.variable} ${release}`;
  const variable = toolOf(host).versionVariable;
  const name = host.tool === 'unknown' ? `${variable}, or the version variable of your playbook,` : variable;
  return `Set ${name} in the inventory or its group_vars ${release} If it is in a play's vars, move it: fleet-role does not read a play's vars, and they override the inventory.`;
}
