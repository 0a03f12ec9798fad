import { findMergeEffect } from '#adapters/github/merge-effect.js';
import { UserError } from '#core/messages/errors.js';
import { withGivenOptions } from '#core/messages/option-names.js';
import type { GitHubRepository } from '#workstation/environment/github-cli.js';
import type { FileEdit } from '#workstation/inventory-editor/checkout.js';
import { editBlocks } from '#workstation/inventory-editor/edit-diff.js';
import { withoutPlainSecrets } from '#workstation/inventory-editor/plain-secrets.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { linesOf } from '#workstation/inventory-editor/unpublished.js';
import { say, show } from '#workstation/terminal/print.js';
import { type Access, planAccess } from '../access/logins.js';
import type { InitSession } from '../session.js';
import { completeChoices, withEarlierChoices } from './choices.js';
import { chooseDecryption } from './decryption.js';
import { withoutDigestLine } from './digest-line.js';
import { choicesIn, isReplaceable } from './existing-workflow.js';
import { hasCommand } from './playbook-lines.js';
import { renderNightly, renderWorkflow, type WorkflowSpec } from './render-workflow.js';
import type { Names } from './workflow-names.js';

/** The workflow as it will be once `edits` are written. */
export interface DraftedWorkflow {
  readonly project: Project;
  readonly names: Names;
  readonly spec: WorkflowSpec;
  readonly access: Access;
  readonly text: string;
  /** False if the user keeps a workflow that they have written or edited. Only `text` then says what it does. */
  readonly isGenerated: boolean;
  /** Some writers may be unable to push to the fleet branch. False if GitHub was not asked. */
  readonly isProtected: boolean;
  readonly edits: readonly FileEdit[];
}

/** Each choice comes from the options (`given`), or else from the existing workflow, the repository or a question. */
export async function draftWorkflow(
  session: InitSession,
  github: GitHubRepository | null,
  project: Project,
  names: Names,
  given: Partial<WorkflowSpec>,
): Promise<DraftedWorkflow> {
  const { io, checkout, options, questions } = session;
  const unwritable = [names.path, names.nightlyPath].find((path) => !checkout.isEditable(path));
  if (unwritable !== undefined)
    throw new UserError(
      `${unwritable} is ignored by git, or its path is not a regular one. Correct .gitignore or remove the link.`,
    );
  const before = checkout.read(names.path);
  const earlierText = before ?? '';
  const earlier = choicesIn(earlierText);
  const chosen = withEarlierChoices(given, earlier);
  const access = await planAccess(project.fleet, io, chosen.sshUser ?? null);
  const choices = await completeChoices(chosen, project, access, session, github, names.path);
  const isProtected = github !== null && (await github.isProtected(choices.branch));
  const environment = earlier.environment ?? (isProtected ? names.environment : undefined);
  const spec: WorkflowSpec = {
    ...choices,
    ...chooseDecryption({ ...earlier, hasCommand: hasCommand(earlierText) }, project, session.settings, {
      environment,
      isProtected,
    }),
    environment,
    recordsDeployments: Boolean(github?.isEnterpriseServer || earlier.recordsDeployments),
    earlierText,
  };

  const rendered = renderWorkflow(spec, names);
  // After an edit of a choice, only the digest would change, which is not worth a pull request.
  const isCurrent = before !== null && withoutDigestLine(before) === withoutDigestLine(rendered);
  const edit = { path: names.path, before, after: isCurrent ? before : rendered };
  if (before !== null && !options.overwrite && !isReplaceable(before, spec, names)) {
    show(editBlocks(edit, (lines) => withoutPlainSecrets(lines, linesOf(edit.after))));
    if (!(await questions?.confirm(`Replace your ${names.path}?`, false))) {
      say(
        `Your ${names.path} is kept. Check that it covers this inventory, or add --overwrite to replace it as shown.`,
      );
      const kept = { ...spec, ...earlier };
      // The route that was chosen for the replacement says nothing about what a merge does in the user's file. If that
      // file applies, `public` stands in for its route, because init then gives no advice on a network or a runner.
      if ((await findMergeEffect(project.files, project.inputs.inventory)) === 'none') kept.network = 'terminal';
      else if (kept.network === 'terminal') kept.network = 'public';
      return { project, names, access, spec: kept, text: before, isGenerated: false, isProtected, edits: [] };
    }
  }
  const edits = [...(before === edit.after ? [] : [edit]), ...draftNightly(project, spec, names)];
  return { project, names, access, spec, text: edit.after, isGenerated: true, isProtected, edits };
}

/** The file depends on no choice, so one that exists stays as it is, with any schedule that the user has set. */
function draftNightly({ checkout }: Project, { network }: WorkflowSpec, names: Names): readonly FileEdit[] {
  const path = names.nightlyPath;
  const exists = checkout.read(path) !== null;
  if (network === 'terminal' && exists)
    throw new UserError(
      `A workflow that only plans needs no key, and cannot check for drift. Run "${withGivenOptions('fleet-role init --remove')}", delete ${path}, and run this again.`,
    );
  return exists || network === 'terminal' ? [] : [{ path, before: null, after: renderNightly(names) }];
}
