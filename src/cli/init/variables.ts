import { isDeepStrictEqual } from 'node:util';
import { UserError } from '../../errors.js';
import { COMPOSE_FILES, composeFilesTemplate, losesOverride } from '../../fleet/collection-override.js';
import { OWN_ADDRESS, TLS_SANS, wouldOwnSansHelp } from '../../fleet/collection-settings.js';
import { DEPRECATED_NAMES, usesDeprecatedController } from '../../fleet/deprecated.js';
import { proposePins } from '../../fleet/discovery/propose-pins.js';
import { replaceDump, secretsIn } from '../../fleet/export-warnings.js';
import { allHosts, type Cluster, type Host } from '../../fleet/fleet.js';
import { readFleet } from '../../fleet/read-fleet.js';
import { ENABLED, PINS, ROLLOUT } from '../../fleet/variables.js';
import { findDumps, readTexts } from '../../inventory/dumps.js';
import { exportPathOf, isDynamic } from '../../inventory/exports.js';
import type { Inventory, Variable } from '../../inventory/inventory.js';
import { folderOf, isExample, joinPath, searchRounds } from '../../inventory/paths.js';
import type { FileEdit } from '../inventory-editor/checkout.js';
import { findGenerated } from '../inventory-editor/generated-files.js';
import { withFile } from '../inventory-editor/ignored-files.js';
import { type Project, topologyOf } from '../inventory-editor/project.js';
import { insertForAll, insertIntoYaml, type NewVariables } from './insert-variables.js';

/**
 * The edit that pins the groups, enables fleet-role and keeps a playbook from recreating containers; null if all
 * of that is set. Each possible place is tried in memory, and the first that changes nothing else is used.
 * The pin omits `leftOut`, which `project` must not have either.
 * @throws UserError if there is no such place.
 */
export async function planVariables(project: Project, leftOut: readonly string[] = []): Promise<FileEdit | null> {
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
  };
  if (Object.keys(variables).length === 0) return null;
  for (const path of await candidateFiles(project)) {
    const edit = editOf(project, path, variables);
    if (edit !== null && (await addsOnly(project, edit, variables))) return edit;
  }
  const generated = source.files.map(await findGenerated(project)).find((why) => why !== null);
  if (generated) {
    const place =
      (await neighbourOf(project)) === 'cluster'
        ? 'Another inventory shares its group_vars, so give each a directory of its own, or delete the one that you do not use. Or set these variables for this cluster'
        : `Set these variables in ${groupVarsOf(project)} or whatever writes it`;
    throw new UserError(
      `${generated} Nothing was written. ${place}, and run init again:\n${insertIntoYaml('', [], variables)}`,
    );
  }
  throw new UserError(
    `Neither ${source.path} nor its group_vars can be edited safely, so nothing was written. Set these variables for the group all, and run init again:\n${insertIntoYaml('', [], variables)}`,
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
function rolloutVariables(project: Project): NewVariables {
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

/** The files that already set fleet-role's variables. */
export function filesWithVariables(project: Project): readonly string[] {
  const assignments = nodesOf(project).flatMap((host) =>
    [ENABLED, PINS].flatMap((name) => project.inventory.valuesOf(host, name)),
  );
  return [...new Set(assignments.flatMap(({ file }) => file ?? []))];
}

/** The files that could take variables for the group all, best first. None of them is generated. */
export async function candidateFiles(project: Project): Promise<readonly string[]> {
  const { source } = project;
  const groupVars = groupVarsOf(project);
  const beside = filesWithVariables(project).filter(
    (path) => source.files.includes(path) || path.startsWith(joinPath(folderOfInventory(project), 'group_vars/all/')),
  );
  const places = {
    none: [...beside, groupVars, ...source.files],
    hosts: [...source.files, ...beside, groupVars],
    cluster: source.files,
  }[await neighbourOf(project)];
  const whyGenerated = await findGenerated(project);
  return [...new Set(places)].filter((path) => whyGenerated(path) === null);
}

function folderOfInventory({ source }: Project): string {
  return source.files.includes(source.path) ? folderOf(source.path) : source.path;
}

function groupVarsOf(project: Project): string {
  const { checkout } = project;
  const all = joinPath(folderOfInventory(project), 'group_vars/all');
  // Ansible reads only the first of these that exists, so a new one could hide another.
  const existing = ['', '.yml', '.yaml', '.json'].map((ending) => all + ending).find((path) => checkout.stat(path));
  return checkout.stat(all)?.isDirectory() ? `${all}/fleet-role.yml` : (existing ?? `${all}.yml`);
}

/** What else the inventory's `group_vars` reach. Another inventory that cannot be read may have a cluster. */
async function neighbourOf(project: Project): Promise<'none' | 'hosts' | 'cluster'> {
  const { files, source, inputs } = project;
  const within = joinPath(folderOfInventory(project), '');
  const isOther = (path: string): boolean =>
    path.startsWith(within) && !source.files.includes(path) && !isExample(path) && !path.endsWith('.cfg');
  const entries = new Map([...files.entries].filter(([path]) => isOther(path)));
  // No run can adopt the hosts of a plugin without an export. It is usually where this inventory comes from.
  const named = searchRounds(entries, new Map()).byName.flatMap((each) => each.files);
  for (const [path, text] of await readTexts(files, [...new Set(named)]))
    if (isDynamic(text) && !entries.has(exportPathOf(path))) entries.delete(path);
  const { fleet } = await readFleet({ ...files, entries }, { ...inputs, inventory: null, playbookDir: null }, null);
  const has = ({ problems }: Cluster, ...codes: readonly string[]): boolean =>
    problems.some(({ code }) => codes.includes(code));
  if (fleet.clusters.some((each) => has(each, 'no-inventory'))) return 'none';
  return fleet.clusters.every((each) => has(each, 'no-cluster', 'no-such-group')) ? 'hosts' : 'cluster';
}

function editOf({ checkout, source }: Project, path: string, variables: NewVariables): FileEdit | null {
  const before = checkout.read(path);
  const text = before ?? '---\n';
  const after = checkout.isPlainText(path) ? insertForAll(text, source.files.includes(path), variables) : null;
  return after === null ? null : { path, before, after };
}

/** Reads the edited tree as the workflow will: without the group options. */
async function addsOnly(project: Project, edit: FileEdit, variables: NewVariables): Promise<boolean> {
  const inputs = { ...project.inputs, serverGroups: [], agentGroups: [], layout: 'auto' } as const;
  const { fleet, inventory } = await readFleet(withFile(project.files, edit.path, edit.after), inputs, null);
  if (inventory === null || topologyOf(fleet) !== topologyOf(project.fleet)) return false;
  const isSet = (host: string): boolean =>
    Object.keys(variables).every((name) => inventory.namesOf(host).includes(name));
  const added = (host: string, name: string): boolean =>
    name in variables && project.inventory.valuesOf(host, name).length === 0;
  return (
    proposePins(inventory, inputs).kind === 'pinned' &&
    nodesOf(project).every(isSet) &&
    isDeepStrictEqual(otherVariables(inventory, added), otherVariables(project.inventory, added)) &&
    disablingVariables({ ...project, fleet, inventory }).length === disablingVariables(project).length
  );
}

/** Each host, in order, with all of its variables except those that the edit adds. */
function otherVariables(inventory: Inventory, isAdded: (host: string, name: string) => boolean): unknown {
  return inventory.groups.namesOf('all').map((host) => {
    const names = inventory.namesOf(host).filter((name) => !isAdded(host, name));
    return [host, new Map(names.map((name) => [name, inventory.valuesOf(host, name)[0]?.written]))];
  });
}
