// The variables that init adds to the inventory, for the group all. Usually they are these two, which enable fleet-role
// and pin the groups that discovery has found:
//
//   fleet_role_enabled: true
//   fleet_role_clusters: { k3s_cluster: { servers: [server], agents: [agent] } }
//
// Hosts that run k3s with Docker Compose get more, so that a playbook keeps the guards and an apply rolls out changes.

import { DEPRECATED_NAMES, usesDeprecatedController } from '#core/fleet/deprecated.js';
import { proposePins } from '#core/fleet/discovery/propose-pins.js';
import { allHosts, type Cluster, type Host } from '#core/fleet/fleet.js';
import { adviseReplacingDump, describeSecretsInDump } from '#core/fleet/inventory-search/export-warnings.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { COMPOSE_FILES, composeFilesTemplate, losesOverride } from '#core/fleet/tools/collection-override.js';
import { OWN_ADDRESS, TLS_SANS, wouldOwnSansHelp } from '#core/fleet/tools/collection-settings.js';
import { ENABLED, PINS, ROLLOUT } from '#core/fleet/variables.js';
import { findDumps } from '#core/inventory/dumps.js';
import type { Variable } from '#core/inventory/inventory.js';
import type { Value, ValueMap } from '#core/inventory/value.js';
import { UserError } from '#core/messages/errors.js';
import type { FileEdit } from '#workstation/inventory-editor/checkout.js';
import { Draft } from '#workstation/inventory-editor/draft.js';
import { findGroupVarsSharing, groupVarsOf, setForAll } from '#workstation/inventory-editor/group-all.js';
import { type Project, topologyOf, withoutGroupOptions } from '#workstation/inventory-editor/project.js';
import { INI } from '#workstation/inventory-editor/text/ini-variables.js';
import { toYaml } from '#workstation/inventory-editor/text/yaml-values.js';
import { ENDPOINT } from './api-endpoint.js';

/**
 * The edit that adds the missing variables; null if none is missing.
 * @param leftOut the hosts that the pin omits. `project` must not have them either.
 * @param endpoint the value for `api_endpoint`, if init should declare it.
 * @throws UserError if no file can take the variables.
 */
export async function planVariables(
  project: Project,
  leftOut: readonly string[] = [],
  endpoint: string | null = null,
): Promise<FileEdit | null> {
  await refuseNewSecrets(project);
  const variables = chooseVariables(project, leftOut, endpoint);
  if (Object.keys(variables).length === 0) return null;

  const draft = await Draft.open(project);
  if (PINS in variables) await removePins(draft);
  // A new endpoint is meant to change the join URLs.
  const keepsJoinUrls = endpoint === null;
  const isSet = await setForAll(draft, variables, (edited) => keepsTopology(project, edited, keepsJoinUrls));
  // Old pins in another file than the new ones were placed there by the user, and not by init.
  if (!isSet || draft.edits.length > 1) throw new UserError(await describeManualEdit(draft, variables));
  return draft.edits[0] ?? null;
}

/** Makes way for the pins with which a second init corrects the first. */
async function removePins(draft: Draft): Promise<void> {
  const host = allHosts(draft.before.fleet)[0]?.name ?? '';
  const [pins] = draft.before.inventory.valuesOf(host, PINS);
  if (pins === undefined) return;
  await draft.remove(host, pins);
  if (draft.dropsComment)
    throw new UserError(
      `Replacing ${PINS} in ${pins.file} would delete your comments in it. Move them above the variable, and run this init again. Nothing was written.`,
    );
}

function chooseVariables(project: Project, leftOut: readonly string[], endpoint: string | null): ValueMap {
  const pins = proposePins(project.inventory, project.inputs, leftOut);
  if (pins.kind === 'impossible') throw new UserError(`${pins.reason} Nothing was written.`);

  const variables: Record<string, Value> = {};
  if (!hasChosenWhatToEnable(project)) variables[ENABLED] = true;
  if (pins.kind === 'proposed') variables[PINS] = pins.value;
  const composeHost = allHosts(project.fleet).find(lacksComposeFiles);
  if (composeHost !== undefined) variables[COMPOSE_FILES] = composeFilesTemplate(composeHost);
  Object.assign(variables, rolloutVariables(project));
  if (endpoint !== null) variables[ENDPOINT] = endpoint;
  return variables;
}

/** The assignments of a host that look like those of `chooseVariables`, apart from the endpoint. */
export function listInitVariables({ inventory }: Project, host: Host): readonly Variable[] {
  const values: ValueMap = {
    [ENABLED]: true,
    [ROLLOUT]: true,
    [COMPOSE_FILES]: composeFilesTemplate(host),
    [TLS_SANS]: [OWN_ADDRESS],
  };
  return [PINS, ...Object.keys(values)]
    .flatMap((name) => inventory.valuesOf(host.name, name).slice(0, 1))
    .filter(({ name, written }) => name === PINS || String(written) === String(values[name]));
}

/** Those assignments as init writes them, in YAML and INI. An earlier init may have left them uncommitted. */
export function renderInitVariables(project: Project): readonly string[] {
  const variables = new Set(allHosts(project.fleet).flatMap((host) => listInitVariables(project, host)));
  return [...variables].flatMap(({ name, written }) => [
    '---',
    ...toYaml({ all: { vars: { [name]: written } } }),
    INI.assign('', { group: 'all' }, name, written) ?? '',
    // A mapping in an INI file is read as text.
    `${name}=${written}`,
  ]);
}

function hasChosenWhatToEnable(project: Project): boolean {
  const { inventory, fleet } = project;
  return (
    usesDeprecatedController(inventory) ||
    clustersLeftOff(project).length > 0 ||
    allHosts(fleet).every(({ name }) => inventory.valuesOf(name, ENABLED).length > 0)
  );
}

/** Why no file can take the variables, and where the user should set them. */
async function describeManualEdit({ before: project, whyGenerated }: Draft, variables: ValueMap): Promise<string> {
  const { source } = project;
  const lines = toYaml(variables).join('\n');
  const generated = source.files.map(whyGenerated).find((why) => why !== null);
  if (!generated)
    return `Neither ${source.path} nor its group_vars can be edited safely, so nothing was written. Set these variables for the group all, and run init again:\n${lines}`;
  const advice =
    (await findGroupVarsSharing(project)) === 'cluster'
      ? 'Another inventory shares the same group_vars. Give each inventory a directory of its own, or delete the one that you do not use. Or set these variables for this cluster'
      : `Set these variables in ${groupVarsOf(project)} or whatever writes it`;
  return `${generated} Nothing was written. ${advice}, and run init again:\n${lines}`;
}

/**
 * The inventory may be saved output of `ansible-inventory`, which includes the secrets that Ansible decrypted. The
 * steps after init would commit that file.
 */
async function refuseNewSecrets({ files, source, inventory, checkout }: Project): Promise<void> {
  for (const dump of await findDumps(files, source)) {
    const [secrets] = describeSecretsInDump(dump.file, inventory);
    if (secrets !== undefined && checkout.uncommitted().has(dump.file))
      throw new UserError(
        `Nothing was written. Do not commit ${dump.file}, which holds secrets. ${adviseReplacingDump(dump)}`,
      );
  }
}

/** With these, one apply finishes a move on Compose hosts, and restarts as few of them as possible. */
function rolloutVariables(project: Project): ValueMap {
  const hosts = allHosts(project.fleet);
  if (!hosts.some(({ runtime }) => runtime === 'compose')) return {};
  if (!project.fleet.clusters.every((cluster) => willRollOut(project, cluster))) return {};

  const variables: Record<string, Value> = {};
  if (!declaresRollout(project)) variables[ROLLOUT] = true;
  // In a cluster that stays disabled, only the playbook would act on new SANs, and without a drain.
  const isEveryClusterManaged = clustersLeftOff(project).length === 0 && disablingVariables(project).length === 0;
  if (isEveryClusterManaged && wouldOwnSansHelp(hosts)) variables[TLS_SANS] = [OWN_ADDRESS];
  return variables;
}

function declaresRollout(project: Project): boolean {
  return allHosts(project.fleet).some(({ sources }) => sources.has(ROLLOUT));
}

/** Whether applies roll out this cluster's containers once init's variables are committed. */
export function willRollOut(project: Project, { settings }: Cluster): boolean {
  return settings?.rollsOut === true || !declaresRollout(project);
}

/** A host with a list of its own would not see one for the group all, so `composeFileSteps` asks the user to extend it. */
function lacksComposeFiles(host: Host): boolean {
  return losesOverride(host) && !host.sources.has(COMPOSE_FILES);
}

/**
 * The clusters that do not set `fleet_role_enabled`, although another cluster is enabled. Setting it for the group all
 * would adopt them unasked.
 */
export function clustersLeftOff({ fleet: { clusters }, inventory }: Project): readonly string[] {
  if (!clusters.some(({ isEnabled }) => isEnabled)) return [];
  return clusters
    .filter(({ isEnabled, servers: [host = ''] }) => !isEnabled && inventory.valuesOf(host, ENABLED).length === 0)
    .map(({ name }) => name);
}

/** The assignments that keep a cluster disabled. They are the user's decision, so init leaves them alone. */
export function disablingVariables({ fleet, inventory }: Project): readonly Variable[] {
  const names = [ENABLED, DEPRECATED_NAMES.get(ENABLED) ?? ENABLED];
  return fleet.clusters.flatMap(({ isEnabled, servers: [host = ''] }) =>
    isEnabled ? [] : names.flatMap((name) => inventory.valuesOf(host, name).slice(0, 1)),
  );
}

/** Whether the edited tree has the same hosts and roles when it is read as in the workflow, without group options. */
async function keepsTopology(project: Project, { files }: Project, withJoinUrls: boolean): Promise<boolean> {
  const inputs = withoutGroupOptions(project.inputs);
  const { fleet, inventory } = await readFleet(files, inputs, null);
  return (
    inventory !== null &&
    topologyOf(fleet, withJoinUrls) === topologyOf(project.fleet, withJoinUrls) &&
    proposePins(inventory, inputs).kind === 'pinned' &&
    disablingVariables({ ...project, fleet, inventory }).length === disablingVariables(project).length
  );
}
