import { resolve } from 'node:path';
import { join } from 'shlex';
import { ENABLED } from '../../fleet/variables.js';
import type { Block } from '../../report/block.js';
import { formatList } from '../../text/lists.js';
import type { Options } from '../arguments.js';
import { isRepeatable, PATH_OPTIONS } from '../given-options.js';
import type { Project } from '../inventory-editor/project.js';
import {
  adoptionRestarts,
  composeFileSteps,
  describeSwitches,
  directorySteps,
  numbered,
  planCommit,
  rolloutSteps,
  type Step,
} from './common-steps.js';
import { clustersLeftOff } from './variables.js';

/** What remains after `init --no-workflow`, as numbered steps with commands to paste. `paths` are the files to commit. */
export function terminalSteps(project: Project, paths: readonly string[], options: Options): readonly Block[] {
  const { checks, commands } = planCommit(project, paths, 'An apply');
  const [switches, leftOff] = [describeSwitches(project), clustersLeftOff(project)];
  const steps: Step[] = [...directorySteps(project), ...composeFileSteps(project), ...checks];
  if (commands.length > 0)
    steps.push(['Commit the changes, because an apply does not read the working tree:', ...commands]);
  if (switches !== null) steps.push([`Set ${switches} to true, and commit that.`]);
  if (leftOff.length > 0)
    steps.push([`To adopt ${formatList(leftOff)} too, set ${ENABLED} to true for those hosts, and commit that.`]);
  const mayBeAdopted = project.fleet.clusters.every(
    ({ isEnabled, hosts }) => isEnabled && hosts[0]?.sources.has(ENABLED),
  );
  const restarts = adoptionRestarts(project);
  const apply = applyCommand(project, options);
  return numbered([
    ...steps,
    [
      `${mayBeAdopted ? 'Apply these settings' : 'Adopt the cluster with its current roles'}. This asks first${restarts === '' ? ', and restarts nothing:' : `.${restarts}`}`,
      apply,
    ],
    ...rolloutSteps(project, 'Before', `${apply} --rollout all`),
  ]);
}

export function applyCommand(project: Project, options: Options): string {
  return join(['fleet-role', 'apply', ...optionsOf(project, options)]);
}

function optionsOf({ inputs, checkout }: Project, options: Options): readonly string[] {
  // The commands run in the repository's root, where a path relative to this directory would not be found.
  const pathOf = (value = ''): string =>
    value === '' || value === 'none' || checkout.root === process.cwd() ? value : resolve(value);
  const values = {
    inventory: inputs.inventory,
    'playbook-dir': inputs.playbookDir,
    'cluster-groups': inputs.clusterGroups.join(),
    'ssh-user': options['ssh-user'],
    ...Object.fromEntries(
      PATH_OPTIONS.filter((name) => isRepeatable(name, options[name] ?? '')).map((name) => [
        name,
        pathOf(options[name]),
      ]),
    ),
  };
  // A password that was given as text or through a pipe cannot be repeated, so the command asks for it.
  const asksFor = (kind: string): boolean => {
    const sources = [`${kind}-password`, `${kind}-password-file`];
    const isWithheld = sources.some((name) => options[name] && !isRepeatable(name, options[name]));
    return isWithheld || options[`ask-${kind}-pass`] === 'true';
  };
  return [
    ...Object.entries(values).flatMap(([name, value]) => (value ? [`--${name}`, value] : [])),
    ...['vault', 'become'].flatMap((kind) => (asksFor(kind) ? `--ask-${kind}-pass` : [])),
  ];
}
