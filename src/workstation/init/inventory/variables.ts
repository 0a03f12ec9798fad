// The variables that init adds to the inventory, for the group all. Usually they are these two, which enable fleet-role
// and pin the groups that discovery has found:
//
//   fleet_role_enabled: true
//   fleet_role_clusters: { k3s_cluster: { servers: [server], agents: [agent] } }
//
// Hosts that run k3s with Docker Compose get more, so that a playbook keeps the guards and an apply rolls out changes.

import { proposePins } from '#core/fleet/discovery/propose-pins.js';
import { allHosts, type Cluster, type Host } from '#core/fleet/fleet.js';
import { COMPOSE_FILES, composeFilesTemplate, losesOverride } from '#core/fleet/tools/collection-override.js';
import { OWN_ADDRESS, TLS_SANS, wouldOwnSansHelp } from '#core/fleet/tools/collection-settings.js';
import { ENABLED, PINS, ROLLOUT } from '#core/fleet/variables.js';
import type { Value, ValueMap } from '#core/inventory/value.js';
import { UserError } from '#core/messages/errors.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { ENDPOINT } from './api-endpoint.js';
import { clustersLeftOff, disablingVariables } from './disabled-clusters.js';

export function chooseVariables(project: Project, leftOut: readonly string[], endpoint: string | null): ValueMap {
  const pins = proposePins(project.inventory, project.inputs, leftOut);
  if (pins.kind === 'impossible') throw new UserError(`${pins.reason} Nothing was written.`);

  const variables: Record<string, Value> = {};
  if (!hasChosenWhatToEnable(project)) variables[ENABLED] = true;
  if (pins.kind === 'proposed') variables[PINS] = pins.value;
  if (allHosts(project.fleet).some(lacksComposeFiles)) variables[COMPOSE_FILES] = composeFilesTemplate();
  Object.assign(variables, rolloutVariables(project));
  if (endpoint !== null) variables[ENDPOINT] = endpoint;
  return variables;
}

function hasChosenWhatToEnable(project: Project): boolean {
  const { inventory, fleet } = project;
  return (
    clustersLeftOff(project).length > 0 ||
    allHosts(fleet).every(({ name }) => inventory.valuesOf(name, ENABLED).length > 0)
  );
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
