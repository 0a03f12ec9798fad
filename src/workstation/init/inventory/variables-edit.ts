import { proposePins } from '#core/fleet/discovery/propose-pins.js';
import { allHosts } from '#core/fleet/fleet.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { PINS } from '#core/fleet/variables.js';
import type { ValueMap } from '#core/inventory/value.js';
import { UserError } from '#core/messages/errors.js';
import type { FileEdit } from '#workstation/inventory-editor/checkout.js';
import { Draft } from '#workstation/inventory-editor/draft.js';
import { findGroupVarsSharing, groupVarsOf, setForAll } from '#workstation/inventory-editor/group-all.js';
import { type Project, topologyOf, withoutGroupOptions } from '#workstation/inventory-editor/project.js';
import { toYaml } from '#workstation/inventory-editor/text/yaml-values.js';
import { disablingVariables } from './disabled-clusters.js';
import { refuseNewSecrets } from './secrets-in-dump.js';
import { chooseVariables } from './variables.js';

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
