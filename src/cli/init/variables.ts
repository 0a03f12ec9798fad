import { UserError } from '../../errors.js';
import { COMPOSE_FILES, composeFilesTemplate, losesOverride } from '../../fleet/collection-override.js';
import { OWN_ADDRESS, TLS_SANS, wouldOwnSansHelp } from '../../fleet/collection-settings.js';
import { DEPRECATED_NAMES, usesDeprecatedController } from '../../fleet/deprecated.js';
import { proposePins } from '../../fleet/discovery/propose-pins.js';
import { replaceDump, secretsIn } from '../../fleet/export-warnings.js';
import { allHosts, type Cluster, type Host } from '../../fleet/fleet.js';
import { readFleet } from '../../fleet/read-fleet.js';
import { ENABLED, PINS, ROLLOUT } from '../../fleet/variables.js';
import { findDumps } from '../../inventory/dumps.js';
import type { Variable } from '../../inventory/inventory.js';
import type { ValueMap } from '../../inventory/value.js';
import type { FileEdit } from '../inventory-editor/checkout.js';
import { Draft } from '../inventory-editor/draft.js';
import { groupVarsOf, neighbourOf, setForAll } from '../inventory-editor/group-all.js';
import { type Project, topologyOf } from '../inventory-editor/project.js';
import { toYaml } from '../inventory-editor/text/yaml-values.js';
import { ENDPOINT } from './endpoint.js';

/**
 * The edit that pins the groups, enables fleet-role and keeps a playbook from recreating containers; null if all
 * of that is set. The pin omits `leftOut`, which `project` must not have either.
 * @throws UserError if no file can take the variables.
 */
export async function planVariables(
  project: Project,
  leftOut: readonly string[] = [],
  endpoint: string | null = null,
): Promise<FileEdit | null> {
  const { inventory, inputs, source } = project;
  await refuseNewSecrets(project);
  const pins = proposePins(inventory, inputs, leftOut);
  if (pins.kind === 'impossible') throw new UserError(`${pins.reason} Nothing was written.`);
  const hasSwitch =
    usesDeprecatedController(inventory) ||
    clustersLeftOff(project).length > 0 ||
    nodesOf(project).every((host) => inventory.valuesOf(host, ENABLED).length > 0);
  const unlisted = allHosts(project.fleet).find(lacksComposeFiles);
  const variables = {
    ...(!hasSwitch && { [ENABLED]: true }),
    ...(pins.kind === 'proposed' && { [PINS]: pins.value }),
    ...(unlisted !== undefined && { [COMPOSE_FILES]: composeFilesTemplate(unlisted) }),
    ...rolloutVariables(project),
    ...(endpoint !== null && { [ENDPOINT]: endpoint }),
  };
  if (Object.keys(variables).length === 0) return null;
  const draft = await Draft.open(project);
  if (await setForAll(draft, variables, (edited) => keepsTopology(project, edited, endpoint === null)))
    return draft.edits[0] ?? null;
  const lines = toYaml(variables).join('\n');
  const generated = source.files.map(draft.whyGenerated).find((why) => why !== null);
  if (generated) {
    const place =
      (await neighbourOf(project)) === 'cluster'
        ? 'Another inventory shares its group_vars, so give each a directory of its own, or delete the one that you do not use. Or set these variables for this cluster'
        : `Set these variables in ${groupVarsOf(project)} or whatever writes it`;
    throw new UserError(`${generated} Nothing was written. ${place}, and run init again:\n${lines}`);
  }
  throw new UserError(
    `Neither ${source.path} nor its group_vars can be edited safely, so nothing was written. Set these variables for the group all, and run init again:\n${lines}`,
  );
}

/** The steps after init commit the inventory, which would publish what Ansible decrypted into a dump. */
async function refuseNewSecrets({ files, source, inventory, checkout }: Project): Promise<void> {
  for (const dump of await findDumps(files, source)) {
    const [secrets] = secretsIn(dump.file, inventory);
    if (secrets !== undefined && checkout.uncommitted().has(dump.file))
      throw new UserError(`Nothing was written. Do not commit ${dump.file}, which holds secrets. ${replaceDump(dump)}`);
  }
}

/** With these, one apply finishes a move on Compose hosts, and restarts as few of them as possible. */
function rolloutVariables(project: Project): ValueMap {
  const hosts = allHosts(project.fleet);
  if (
    !hosts.some(({ runtime }) => runtime === 'compose') ||
    !project.fleet.clusters.every((each) => willRollOut(project, each))
  )
    return {};
  // In a cluster that stays disabled, only the playbook would act on new SANs, and without a drain.
  const isManaged = clustersLeftOff(project).length + disablingVariables(project).length === 0;
  return {
    ...(!declaresRollout(project) && { [ROLLOUT]: true }),
    ...(isManaged && wouldOwnSansHelp(hosts) && { [TLS_SANS]: [OWN_ADDRESS] }),
  };
}

function declaresRollout(project: Project): boolean {
  return allHosts(project.fleet).some(({ sources }) => sources.has(ROLLOUT));
}

/** Whether applies roll out this cluster's containers once init's variables are committed. */
export function willRollOut(project: Project, { settings }: Cluster): boolean {
  return settings?.rollsOut === true || !declaresRollout(project);
}

function nodesOf(project: Project): readonly string[] {
  return allHosts(project.fleet).map(({ name }) => name);
}

/** A host with a list of its own would not see one for the group all, so `nextSteps` asks the user to extend it. */
function lacksComposeFiles(host: Host): boolean {
  return losesOverride(host) && !host.sources.has(COMPOSE_FILES);
}

/** The clusters without a switch, next to an enabled one. A switch for the group all would adopt them unasked. */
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

/** Reads the edited tree as the workflow will: without the group options. */
async function keepsTopology(project: Project, { files }: Project, withJoinUrls: boolean): Promise<boolean> {
  const inputs = { ...project.inputs, serverGroups: [], agentGroups: [], layout: 'auto' } as const;
  const { fleet, inventory } = await readFleet(files, inputs, null);
  return (
    inventory !== null &&
    topologyOf(fleet, withJoinUrls) === topologyOf(project.fleet, withJoinUrls) &&
    proposePins(inventory, inputs).kind === 'pinned' &&
    disablingVariables({ ...project, fleet, inventory }).length === disablingVariables(project).length
  );
}
