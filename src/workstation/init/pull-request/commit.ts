// Decides which files go into init's commit, and what the user has to read before it is published.

import { join } from 'shlex';
import { allHosts } from '#core/fleet/fleet.js';
import { playbookDirOf } from '#core/fleet/inventory-search/candidates.js';
import { COMPOSE_FILES } from '#core/fleet/tools/collection-override.js';
import { filesToRead, withoutIgnoredFiles } from '#core/inventory/variables-files.js';
import type { FileEdit } from '#workstation/inventory-editor/checkout.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import {
  linesOf,
  listUncommitted,
  listUnpushed,
  plainSecretWarnings,
  reviewChanges,
} from '#workstation/inventory-editor/unpublished.js';
import { renderInitVariables } from '../inventory/earlier-variables.js';
import { listsToExtend, type Step } from '../next-steps/common-steps.js';
import type { DraftedWorkflow } from '../workflow/draft-workflow.js';
import { renderNightly, renderWorkflow } from '../workflow/render-workflow.js';

/** In the form of Conventional Commits, which a repository's hook may require. */
export const COMMIT_SUBJECT = 'ci: set up fleet-role';

export interface Commit {
  readonly files: readonly string[];
  /** Set if the commit or its push would publish a secret. */
  readonly refusal: string | null;
  /** What to look at before committing. */
  readonly checks: readonly Step[];
  /** The lines that init has written, or has shown in `checks`. */
  readonly reviewed: ReadonlySet<string>;
  /** Empty if nothing has to be committed. */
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
  const read = filesToRead(files.entries, [source], playbookDirOf(inputs));
  const otherFiles = withoutIgnoredFiles(read, inventory.groups).filter(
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
  return { files: toCommit, refusal, checks, reviewed, commands: toCommit.length === 0 ? [] : commands };
}
