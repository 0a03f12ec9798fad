// `fleet-role move OLD NEW` edits the inventory in the working tree, so that the agent NEW replaces the server OLD. It
// contacts no host: the roles change when the edit is committed and applied.

import { join } from 'shlex';
import { localRun } from '#adapters/github/events.js';
import { UserError } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';
import { type Block, retryBlock } from '#core/report/block.js';
import { buildDocument } from '#core/report/document.js';
import { withCodeReference } from '#core/report/formats/code-reference.js';
import { withLegend } from '#core/report/formats/legend.js';
import type { RunReport } from '#core/report/run-report.js';
import { computeVerdict } from '#core/report/verdict.js';
import { readSettings, type Settings } from '#core/settings/settings.js';
import { createContext } from '#engine/commands/invocation/context.js';
import type { FrontEnd } from '#engine/commands/invocation/invoke.js';
import { audienceOf } from '#engine/commands/invocation/io.js';
import { planMerge } from '#engine/commands/merge-prediction/plan-merge.js';
import { Confidential } from '#engine/revisions/secrets/confidential.js';
import type { GivenOptions, Options } from '#workstation/environment/options.js';
import type { Draft } from '#workstation/inventory-editor/draft.js';
import {
  readWorkspaceProject,
  type Workspace,
  withWorkspace,
  withWorkTree,
} from '#workstation/inventory-editor/workspace.js';
import { show } from '#workstation/terminal/print.js';
import { adviseAdoption, diffBlocks, manualEdit, nothingToEdit, text, warningBlocks } from './display.js';
import { draftMove } from './draft-move.js';
import { readHistory } from './history.js';
import { adoptionCommands, nextCommands, reviewCommit } from './next-commands.js';
import { referenceBlocks } from './references.js';
import { type Request, resolveMove } from './request.js';
import { MissingVaultPassword } from './unread-files.js';

const ADOPT_FIRST = [
  'Nothing was written. The last commit does not enable fleet-role, and the first apply cannot change roles. [adoption]',
  'Commit and apply the changes of "fleet-role init" first. Then run this move again.',
  'Only if the old server is dead, add --lost instead, so that the first apply replaces it.',
];

interface MoveSession extends Workspace {
  readonly frontEnd: FrontEnd;
  readonly given: GivenOptions;
}

/** Returns the exit code. */
export async function runMove(
  options: Options,
  frontEnd: FrontEnd,
  given: GivenOptions,
  logger: Logger,
): Promise<number> {
  rejectUnsupportedOptions(options);
  const settings = readSettingsForOfflinePlan(frontEnd);
  const request = { from: options.host ?? '', to: options.to ?? '', isLost: options.lost === 'true' };
  try {
    return await withWorkspace('move', settings, frontEnd.operator, logger, (workspace) =>
      editInventory({ ...workspace, frontEnd, given }, request),
    );
  } catch (error) {
    if (!(error instanceof MissingVaultPassword)) throw error;
    const command = join(['fleet-role', 'move', request.from, request.to, '-J']);
    show([...text(error.message), retryBlock('To enter the Vault password,', command, given.retry)]);
    return 1;
  }
}

async function editInventory(session: MoveSession, request: Request): Promise<number> {
  const { settings, checkout, repository, frontEnd, given } = session;

  // 1. Check that the two hosts are a server and an agent of one cluster.
  const project = await readWorkspaceProject(session);
  const move = await resolveMove(project, request, readHistory(project, repository));

  // 2. Draft the edit in memory.
  const draft = await draftMove(project, move);
  const showMasked = createMaskedOutput(session, draft);
  if (draft.blockers.size > 0) {
    showMasked(withCodeReference(manualEdit(draft)));
    return 1;
  }
  if (draft.edits.length === 0) {
    showMasked(nothingToEdit(move));
    return 0;
  }

  // 3. Plan the edit offline, and stop if an apply would refuse it.
  const report = await planDraft(session, draft);
  const verdict = computeVerdict(report);
  const planBlocks = frontEnd.terminal?.blocksOf(report) ?? withCodeReference(buildDocument(report));
  if (isRefusedAsAdoption(report) && settings.baseRef === null && !report.skippedBase) {
    showMasked(withCodeReference(text(...ADOPT_FIRST)));
    return 1;
  }
  if (verdict.exitCode !== 0) {
    showMasked(diffBlocks(draft), planBlocks, text('Nothing was written, because this edit could not be applied.'));
    return 1;
  }

  // 4. Preview the edit. An offline plan takes a merged move as applied, and would say that there is nothing to do.
  const showsPlan = verdict.changed || !move.isDeclared;
  const preview = [
    ...diffBlocks(draft),
    ...(showsPlan ? planBlocks : []),
    ...warningBlocks(draft, move),
    ...referenceBlocks(draft, move, showsPlan ? listFilesNamingFormerServer(report) : []),
  ];
  if (/^true$/i.test(frontEnd.readInput('dry-run'))) {
    const prerequisite = move.cluster.isEnabled ? [] : [adviseAdoption(move)];
    const { review } = await reviewCommit(draft, move);
    showMasked(preview, review, text('This was a dry run. Nothing was written.', ...prerequisite));
    return 0;
  }

  // 5. Write the edit, and print how to commit and apply it.
  const commandLine = (name: 'apply' | 'init'): string => `fleet-role ${name} ${given.forCommand(name)}`.trimEnd();
  const commands = move.cluster.isEnabled
    ? await nextCommands(draft, move, settings.branch, commandLine('apply'))
    : adoptionCommands(draft, move, commandLine('init'));
  checkout.write(draft.edits);
  showMasked(preview);
  // These need no masking: they have only paths, host names, the operator's options and unencrypted lines.
  show(commands);
  return 0;
}

function rejectUnsupportedOptions(options: Options): void {
  const planOptions = ['ref', 'json', 'observe', 'measure', 'detailed-exitcode'];
  const unsupported = planOptions.find((name) => options[name] !== undefined && options[name] !== 'false');
  if (unsupported === undefined) return;
  throw new UserError(
    `The move command does not accept --${unsupported}. Remove it, and pass it to "fleet-role plan" afterwards.`,
  );
}

function readSettingsForOfflinePlan({ readInput }: FrontEnd): Settings {
  const overrides: Options = { mode: 'plan', host: '', ref: '', observe: 'false', 'dry-run': 'false' };
  return readSettings((name) => overrides[name] ?? readInput(name));
}

/** Returns a function that prints blocks with placeholders for the decrypted values of the inventory. */
function createMaskedOutput({ io }: Workspace, draft: Draft): (...parts: readonly (readonly Block[])[]) => void {
  const confidential = new Confidential(audienceOf(io)).add(draft.before).add(draft.after);
  return (...parts) => show(withLegend(confidential.hide(parts.flat()), confidential.legend));
}

/** The plan of the working tree as it would be with the draft. */
async function planDraft({ settings, io, repository }: Workspace, draft: Draft): Promise<RunReport> {
  // The base is HEAD, because the remote branch may lack applied commits that were never pushed or fetched.
  const run = localRun({ ...settings, baseRef: settings.baseRef ?? 'HEAD' });
  const edited = withWorkTree(repository, draft.after.files);
  const context = await createContext({ ...settings, inventory: draft.before.inputs.inventory }, run, io, edited);
  return context.fleets.confidential.hide({ ...(await planMerge(context)), isDraft: true });
}

function isRefusedAsAdoption({ plan }: RunReport): boolean {
  return plan.clusters.some(({ refusals }) => refusals.some(({ code }) => code === 'adoption'));
}

/** The files that the plan already warns about, because they still name the old server. */
function listFilesNamingFormerServer({ plan }: RunReport): readonly string[] {
  return plan.clusters
    .flatMap(({ cluster }) => cluster.warnings)
    .filter(({ code }) => code === 'former-server')
    .flatMap(({ file }) => file ?? []);
}
