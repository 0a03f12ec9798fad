import { join } from 'shlex';
import { createContext } from '../../commands/context.js';
import type { FrontEnd } from '../../commands/invoke.js';
import { audienceOf } from '../../commands/io.js';
import { planOffline } from '../../commands/plan.js';
import { withRepository } from '../../commands/run.js';
import { UserError } from '../../errors.js';
import { readFleet } from '../../fleet/read-fleet.js';
import type { Repository } from '../../git/repository.js';
import { localRun } from '../../github/events.js';
import { Confidential } from '../../loading/confidential.js';
import { createSops } from '../../loading/sops.js';
import type { Logger } from '../../log.js';
import { quoteCommands } from '../../operations/remedy.js';
import { type Block, retryBlock } from '../../report/block.js';
import { documentOf } from '../../report/document.js';
import { withLegend } from '../../report/legend.js';
import { verdictOf } from '../../report/result.js';
import { readSettings } from '../../settings/settings.js';
import type { Options } from '../arguments.js';
import { openCheckout, quietIo, withWorkTree } from '../editing.js';
import type { GivenOptions } from '../given-options.js';
import { show } from '../init/display.js';
import { type Project, readProject } from '../inventory-editor/project.js';
import { diffBlocks, manualEdit, nextCommands, text, warningBlocks } from './display.js';
import { draftMove } from './edit.js';
import { referenceBlocks } from './references.js';
import { type History, hostIn, type Move, resolveMove } from './request.js';
import { MissingVaultPassword } from './unread-files.js';

/** How many versions of the inventory are searched for a former server. */
const MAX_VERSIONS = 30;

const ADOPT_FIRST = [
  'Nothing was written. The last commit does not enable fleet-role, and the first apply cannot change roles. [adoption]',
  'Commit and apply the changes of "fleet-role init" first, as its steps say. Then run this move again.',
];

/** Edits the working tree so that an agent replaces a server, and returns the exit code. No host is contacted. */
export async function runMove(
  options: Options,
  { readInput, operator, terminal }: FrontEnd,
  given: GivenOptions,
  logger: Logger,
): Promise<number> {
  const unsupported = ['ref', 'json', 'observe', 'measure', 'detailed-exitcode'].find(
    (name) => (options[name] ?? 'false') !== 'false',
  );
  if (unsupported !== undefined)
    throw new UserError(
      `The move command does not accept --${unsupported}. Remove it, and pass it to "fleet-role plan" afterwards.`,
    );
  const asPlan: Options = { mode: 'plan', host: '', ref: '', observe: 'false', 'dry-run': 'false' };
  const settings = readSettings((name) => asPlan[name] ?? readInput(name));
  const checkout = openCheckout(settings, 'move');
  const io = quietIo(operator, logger);
  const request = { from: options.host ?? '', to: options.to ?? '', isLost: options.lost === 'true' };
  const editAndReport = async (repository: Repository): Promise<number> => {
    const sops = createSops({ env: io.env, temp: io.temp, isTrusted: true });
    const project = await readProject(checkout, await repository.workTree(), { ...settings, sops }, audienceOf(io));
    const move = await resolveMove(project, request, historyOf(project, repository));
    const draft = await draftMove(project, move);
    const confidential = new Confidential(audienceOf(io)).add(project).add(draft.after);
    const end = (exitCode: number, ...parts: readonly (readonly Block[])[]): number => {
      show(withLegend(confidential.hide(parts.flat()), confidential.legend));
      return exitCode;
    };
    if (draft.obstacles.size > 0) return end(1, manualEdit(draft));
    if (draft.edits.length === 0) return end(0, nothingToEdit(move));

    const edited = withWorkTree(repository, draft.after.files);
    const context = await createContext(
      { ...settings, inventory: project.inputs.inventory },
      // The remote branch may lack commits that were applied long ago, if they were never pushed or fetched.
      localRun({ ...settings, baseRef: settings.baseRef ?? 'HEAD' }),
      io,
      edited,
    );
    const report = context.fleets.confidential.hide({ ...planOffline(context), isDraft: true });
    const { exitCode, changed } = verdictOf(report);
    const plan = (terminal?.blocksOf ?? documentOf)(report);
    const isAdoption = report.plan.clusters.some(({ refusals }) => refusals.some(({ code }) => code === 'adoption'));
    if (isAdoption && settings.baseRef === null) return end(1, text(...ADOPT_FIRST));
    if (exitCode !== 0)
      return end(1, diffBlocks(draft), plan, text('Nothing was written, because this edit could not be applied.'));
    // An offline plan takes a merged move as applied, and would say that there is nothing to do.
    const showsPlan = changed || !move.isDeclared;
    const reported = report.plan.clusters
      .flatMap(({ cluster }) => cluster.warnings)
      .flatMap(({ code, file }) => (code === 'former-server' && showsPlan ? (file ?? []) : []));
    const preview = [
      ...diffBlocks(draft),
      ...(showsPlan ? plan : []),
      ...warningBlocks(draft, move),
      ...referenceBlocks(draft, move, reported),
    ];
    if (/^true$/i.test(readInput('dry-run'))) return end(0, preview, text('This was a dry run. Nothing was written.'));
    const next = nextCommands(draft, move, settings.branch, `fleet-role apply ${given.forCommand('apply')}`.trimEnd());
    checkout.write(draft.edits);
    end(0, preview);
    // These commands have only committed paths, host names and the operator's own options.
    show(next);
    return 0;
  };
  try {
    return await withRepository(settings, io, editAndReport);
  } catch (error) {
    if (!(error instanceof MissingVaultPassword)) throw error;
    const command = join(['fleet-role', 'move', request.from, request.to, '-J']);
    show([...text(error.message), retryBlock('To enter the Vault password,', command, given.retry)]);
    return 1;
  }
}

function nothingToEdit({ from, to, cluster }: Move): readonly Block[] {
  const isLost = cluster.lostHosts?.includes(from);
  const canReturn = !isLost && hostIn(cluster, from) !== undefined;
  return text(
    `Nothing to edit: ${to} already replaces ${isLost ? 'the lost server ' : ''}${from} in the inventory.`,
    'If that is not applied yet, commit it, then merge it or run "fleet-role apply".',
    ...(canReturn ? [`For the opposite move, run ${quoteCommands({ kind: 'move', host: to, to: from })}.`] : []),
  );
}

function historyOf({ checkout, source, inputs }: Project, repository: Repository): History {
  const paths = [...source.files, ':(glob)**/group_vars/**', ':(glob)**/host_vars/**'];
  return {
    isShallow: checkout.git('rev-parse', '--is-shallow-repository') === 'true',
    async lastAsServer(host) {
      const commits = checkout.git('rev-list', `--max-count=${MAX_VERSIONS}`, 'HEAD', '--', ...paths)?.match(/\w+/g);
      for (const commit of commits ?? []) {
        const { fleet } = await readFleet(await repository.files(commit), inputs, null);
        const cluster = fleet.clusters.find(({ servers }) => servers.includes(host));
        if (cluster !== undefined) return cluster;
      }
      return null;
    },
  };
}
