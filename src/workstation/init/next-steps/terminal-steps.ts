import { resolve } from 'node:path';
import { join } from 'shlex';
import { ENABLED } from '#core/fleet/variables.js';
import { formatList } from '#core/text/lists.js';
import { isRepeatable, listPasswordPrompts, type Options, PATH_OPTIONS } from '#workstation/environment/options.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { clustersLeftOff } from '../inventory/disabled-clusters.js';
import type { Commit } from '../pull-request/commit.js';
import {
  adoptionRestarts,
  composeFileSteps,
  describeSwitches,
  directorySteps,
  rolloutSteps,
  type Step,
} from './common-steps.js';

/** The steps that remain after `init --no-workflow`. */
export function terminalSteps(project: Project, { checks, commands }: Commit, options: Options): readonly Step[] {
  const switches = describeSwitches(project);
  const leftOff = clustersLeftOff(project);
  const steps: Step[] = [...directorySteps(project), ...composeFileSteps(project), ...checks];
  if (commands.length > 0)
    steps.push(['Commit the changes, because an apply does not read the working tree:', ...commands]);
  if (switches !== null) steps.push([`Set ${switches} to true, and commit that.`]);
  if (leftOff.length > 0)
    steps.push([`To adopt ${formatList(leftOff)} too, set ${ENABLED} to true for those hosts, and commit that.`]);
  // If the inventory enabled fleet-role before this run, an earlier apply may have adopted the cluster.
  const mayBeAdopted = project.fleet.clusters.every(
    ({ isEnabled, hosts }) => isEnabled && hosts[0]?.sources.has(ENABLED),
  );
  const purpose = mayBeAdopted ? 'Apply these settings' : 'Adopt the cluster with its current roles';
  const restarts = adoptionRestarts(project);
  const effect = restarts === '' ? ':' : `.${restarts}`;
  const apply = applyCommand(project, options);
  steps.push([`${purpose}. This shows its plan and asks first${effect}`, apply]);
  steps.push(...rolloutSteps(project, 'Before', `${apply} --rollout all`));
  return steps;
}

/** `fleet-role apply` with this inventory and init's login options, to be run in the repository's root. */
export function applyCommand({ inputs, checkout }: Project, options: Options): string {
  const words = ['fleet-role', 'apply'];
  const addOption = (name: string, value: string | null | undefined): void => {
    if (value) words.push(`--${name}`, value);
  };
  addOption('inventory', inputs.inventory);
  addOption('playbook-dir', inputs.playbookDir);
  addOption('cluster-groups', inputs.clusterGroups.join());
  addOption('ssh-user', options['ssh-user']);
  for (const name of PATH_OPTIONS) {
    const path = options[name];
    if (!path || !isRepeatable(name, path)) continue;
    // From the root, a path that is relative to another directory would not be found.
    addOption(name, path === 'none' || checkout.root === process.cwd() ? path : resolve(path));
  }
  return join([...words, ...listPasswordPrompts(options)]);
}
