import { UserError } from '../../messages/errors.js';
import type { Block } from '../../report/block.js';
import type { FileEdit } from '../inventory-editor/checkout.js';
import { editBlocks } from '../inventory-editor/edit-diff.js';
import type { Project } from '../inventory-editor/project.js';
import { say, show } from '../print.js';
import { completeChoices, withEarlierChoices } from './choices.js';
import { choicesIn, isGenerated, withEarlierSelection } from './existing-workflow.js';
import { planAccess } from './logins.js';
import { nextSteps } from './next-steps.js';
import { ownAction, PLACEHOLDER_ACTION } from './own-action.js';
import type { InitSession } from './session.js';
import { terminalSteps } from './terminal-steps.js';
import { renderWorkflow, type WorkflowSpec } from './workflow.js';
import type { Names } from './workflow-names.js';

/** How commits will be applied: by a workflow, or from the terminal. */
export interface ApplyMethod {
  /** Null if no workflow file has to be written. */
  readonly workflowEdit: FileEdit | null;
  /** What remains to be done once the files are written. `paths` are the inventory's files to commit. */
  nextSteps(paths: readonly string[]): readonly Block[];
}

/** With --no-workflow, the operator applies each commit with the CLI. */
export function applyFromTerminal({ options }: InitSession, project: Project): ApplyMethod {
  return { workflowEdit: null, nextSteps: (paths) => terminalSteps(project, paths, options) };
}

/**
 * Designs the workflow and shows its edit. Each choice comes from the options (`given`), or else from the existing
 * workflow, or else from the repository or a question.
 */
export async function applyThroughWorkflow(
  session: InitSession,
  project: Project,
  names: Names,
  given: Partial<WorkflowSpec>,
): Promise<ApplyMethod> {
  const { options, settings, io, questions, checkout } = session;
  const readChoicesOnDisk = (): Partial<WorkflowSpec> => choicesIn(checkout.read(names.path) ?? '');
  const chosen = withEarlierChoices(given, readChoicesOnDisk());
  const hosts = project.fleet.clusters.flatMap((cluster) => cluster.hosts);
  const access = await planAccess(hosts, io, chosen.sshUser ?? null);
  const spec = await completeChoices(chosen, project, access, settings, questions, names.path);
  if (!spec.requiresReview)
    say(
      `The workflow keeps ${spec.action}, which may be too old to stop a merge whose role changes no pull request showed. ` +
        `To add that check, run init again with --action ${ownAction() ?? PLACEHOLDER_ACTION}.`,
    );
  return {
    workflowEdit: await planWorkflowEdit(session, project, spec, names),
    nextSteps(paths) {
      // The user may have kept their own workflow, so the steps follow the file that is on disk by then.
      const actual = { ...spec, ...readChoicesOnDisk() };
      return nextSteps(project, actual, names, access, [names.path, ...paths], options);
    },
  };
}

/** Shows and returns the edit of the workflow. A file with the user's own changes is replaced only on request. */
async function planWorkflowEdit(
  { checkout, options, questions }: InitSession,
  project: Project,
  spec: WorkflowSpec,
  names: Names,
): Promise<FileEdit | null> {
  if (!checkout.isEditable(names.path))
    throw new UserError(
      `${names.path} is ignored by git, or its path is not a regular one. Correct .gitignore or remove the link.`,
    );
  const edit = { path: names.path, before: checkout.read(names.path), after: renderWorkflow(spec, names) };
  if (edit.before === edit.after) return null;
  show(editBlocks(edit));
  const isOurs =
    edit.before === null || isGenerated(edit.before, withEarlierSelection(spec, edit.before, project, names), names);
  if (isOurs || options.overwrite || (await questions?.confirm(`Replace your ${names.path}?`, false))) return edit;
  say(`Your ${names.path} is kept. Check that it covers this inventory, or add --overwrite to replace it as shown.`);
  return null;
}
