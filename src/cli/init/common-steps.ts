// The steps that init leaves to the user, as far as they are the same with and without a workflow.

import { join, quote } from 'shlex';
import { adviseManualRestart, explainManualRestart } from '../../diagnosis/cluster/headscale.js';
import { allHosts, type Cluster, findManuallyRestartedServer } from '../../fleet/fleet.js';
import { COMPOSE_FILES, overrideEdits, takesPartInController } from '../../fleet/tools/collection-override.js';
import { normalizePath } from '../../inventory/paths.js';
import { filesToRead, withoutIgnoredFiles } from '../../inventory/variables-files.js';
import { withGivenOptions } from '../../messages/option-names.js';
import { locationOf } from '../../messages/problem.js';
import { type Block, listBlocks } from '../../report/block.js';
import { formatList } from '../../text/lists.js';
import type { FileEdit } from '../inventory-editor/checkout.js';
import type { Project } from '../inventory-editor/project.js';
import {
  linesOf,
  listUncommitted,
  listUnpushed,
  plainSecretWarnings,
  reviewChanges,
} from '../inventory-editor/unpublished.js';
import type { DraftedWorkflow } from './draft-workflow.js';
import { disablingVariables, renderInitVariables, willRollOut } from './variables.js';
import { renderNightly, renderWorkflow } from './workflow.js';

/** An instruction, and the lines to paste for it. */
export type Step = readonly [text: string, ...lines: readonly string[]];

export const COMMIT_SUBJECT = 'ci: set up fleet-role';

export function stepBlocks(steps: readonly Step[]): readonly Block[] {
  return steps.map(([title, ...lines]) => ({ kind: 'preformatted', title, lines }));
}

/** What init is about to do itself. */
export function intentBlocks(title: string, intents: readonly string[]): readonly Block[] {
  return listBlocks(
    title,
    intents.map((text) => ({ code: null, text })),
  );
}

export function directorySteps({ checkout: { root } }: Project): readonly Step[] {
  return root === process.cwd() ? [] : [['Go to the repository:', `cd ${quote(root)}`]];
}

/** The user's own lists of Compose files that lack fleet-role's. init only adds variables, so the user edits these. */
function listsToExtend({ fleet }: Project): ReturnType<typeof overrideEdits> {
  return overrideEdits(fleet.clusters.flatMap(({ hosts }) => hosts)).filter(({ kind }) => kind === 'extend');
}

export function composeFileSteps(project: Project): readonly Step[] {
  return listsToExtend(project).map(({ location, instruction, line = '' }) => [
    `So that the playbook keeps the guards, edit ${COMPOSE_FILES} (${locationOf(location)}). ${instruction}`,
    line,
  ]);
}

export interface Commit {
  readonly files: readonly string[];
  /** Set if the commit or its push would publish a secret. */
  readonly refusal: string | null;
  /** What to look at before committing. */
  readonly checks: readonly Step[];
  /** The lines that init has written, or has shown in `checks`. */
  readonly reviewed: ReadonlySet<string>;
  /** Empty if nothing has to be committed, and after a refusal. */
  readonly commands: readonly string[];
}

/**
 * How to commit `paths` and the inventory.
 * @param workflow null if the user applies from this terminal, so that the commit is not pushed.
 * @param edits init's edits, which must not be written yet.
 */
export function planCommit(
  project: Project,
  paths: readonly string[],
  workflow: DraftedWorkflow | null,
  edits: readonly FileEdit[],
): Commit {
  const { checkout, source, files, inputs, inventory } = project;
  const changed = checkout.uncommitted();
  // An earlier init may have asked the user to extend such a list.
  const composeLists = allHosts(project.fleet).flatMap(
    ({ name }) => inventory.valuesOf(name, COMPOSE_FILES)[0]?.file ?? [],
  );
  const changedAlready = [...paths, ...source.files, ...composeLists].filter((path) => changed.has(path));
  const changedByUserNext = listsToExtend(project).flatMap(({ location }) => location.file ?? []);
  const toCommit = [...new Set([...edits.map(({ path }) => path), ...changedAlready, ...changedByUserNext])];

  // Other uncommitted variables files may hold passwords, so no command adds them.
  const playbookDir = inputs.playbookDir == null ? null : normalizePath(inputs.playbookDir);
  const otherFiles = withoutIgnoredFiles(filesToRead(files.entries, [source], playbookDir), inventory.groups).filter(
    (path) => changed.has(path) && !toCommit.includes(path),
  );
  const checks: Step[] = [];
  if (otherFiles.length > 0) {
    checks.push([
      `${workflow === null ? 'An apply' : 'The workflow'} reads only committed variables. Check ${otherFiles.join(', ')} for unencrypted secrets, and commit what the cluster needs.`,
    ]);
  }
  for (const warning of plainSecretWarnings(checkout, otherFiles)) checks.push([warning]);

  const generated =
    workflow === null ? [] : [renderWorkflow(workflow.spec, workflow.names), renderNightly(workflow.names)];
  const own = [COMMIT_SUBJECT, ...generated, ...renderInitVariables(project)];
  // init replaces the whole text of a generated workflow.
  const edited = toCommit.filter((path) => !(workflow?.isGenerated && path === workflow.names.path));
  const changes = [...(workflow === null ? [] : listUnpushed(checkout)), ...listUncommitted(checkout, edited)];
  const { refusal, diff } = reviewChanges(checkout, changes, linesOf(...own));
  if (workflow !== null && diff.length > 0)
    checks.push([
      'The pull request also publishes these lines, which init did not write. Check them for secrets:',
      ...diff,
    ]);
  const reviewed = linesOf(...own, ...[...changes, ...edits].map(({ after }) => after));

  const commands = [
    join(['git', 'add', '--', ...toCommit]),
    join(['git', 'commit', '-m', COMMIT_SUBJECT, '--', ...toCommit]),
  ];
  return { files: toCommit, refusal, checks, reviewed, commands: toCommit.length === 0 || refusal ? [] : commands };
}

/** The only step that can be taken while a commit would publish a secret. */
export function refusalSteps(refusal: string): readonly Step[] {
  return [[`${refusal} Then run "${withGivenOptions('fleet-role init')}" again.`]];
}

/** The variables that keep a cluster from being adopted, with their places; null if there are none. */
export function describeSwitches(project: Project): string | null {
  const switches = new Set(disablingVariables(project).map((each) => `${each.name} (${locationOf(each)})`));
  return switches.size === 0 ? null : formatList([...switches]);
}

/**
 * A running container gets the guards only when it is recreated, which the playbook would do without a drain. If
 * applies do not roll out by themselves, the user therefore has to run `command` first.
 * @param when the start of the sentence, such as `Before`.
 */
export function rolloutSteps(project: Project, when: string, command: string): readonly Step[] {
  const affected = project.fleet.clusters.filter(
    (cluster) =>
      !willRollOut(project, cluster) &&
      cluster.hosts.some((host) => host.runtime === 'compose' && !takesPartInController(host)),
  );
  if (affected.length === 0) return [];
  return [
    [
      `${when} your next playbook run, activate the guards. This drains and recreates one k3s container at a time.${restartCaveats(affected)}`,
      command,
    ],
  ];
}

/** What the first apply does to running nodes, as sentences that follow another; empty if it restarts none. */
export function adoptionRestarts(project: Project): string {
  const affected = project.fleet.clusters.filter(
    (cluster) => willRollOut(project, cluster) && cluster.hosts.some(({ runtime }) => runtime === 'compose'),
  );
  return affected.length === 0
    ? ''
    : ` It drains and recreates the outdated k3s containers, one at a time.${restartCaveats(affected)}`;
}

function restartCaveats(clusters: readonly Cluster[]): string {
  const api = clusters.some(({ servers }) => servers.length < 3) ? ' Restarting a server interrupts the API.' : '';
  const headscale = clusters.flatMap((cluster) => findManuallyRestartedServer(cluster) ?? []);
  const exceptions = headscale.map(
    (host) => ` ${explainManualRestart(host)} Your next playbook run would. ${adviseManualRestart('restart')}`,
  );
  return api + exceptions.join('');
}
