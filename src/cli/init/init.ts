import { join } from 'node:path';
import { createContext } from '../../commands/context.js';
import { INTERRUPTS } from '../../commands/interrupts.js';
import type { FrontEnd } from '../../commands/invoke.js';
import { audienceOf, type Io } from '../../commands/io.js';
import { withRepository } from '../../commands/run.js';
import { UserError } from '../../errors.js';
import type { Repository } from '../../git/repository.js';
import { localRun } from '../../github/events.js';
import { Confidential } from '../../loading/confidential.js';
import { createSops } from '../../loading/sops.js';
import type { Logger } from '../../log.js';
import type { Block } from '../../report/block.js';
import { readSettings, type Settings } from '../../settings/settings.js';
import { formatList } from '../../text/lists.js';
import type { Options } from '../arguments.js';
import { openCheckout, quietIo, withWorkTree } from '../editing.js';
import type { Checkout, FileEdit } from '../inventory-editor/checkout.js';
import { editBlocks } from '../inventory-editor/edit-diff.js';
import { filesWithVariables } from '../inventory-editor/group-all.js';
import { withFile } from '../inventory-editor/ignored-files.js';
import { type Project, readProject, withoutHosts } from '../inventory-editor/project.js';
import { completeChoices, readChoices, withEarlierChoices } from './choices.js';
import { compareWithCluster } from './compare.js';
import { discoveryBlocks, say, show } from './display.js';
import { hostsToLeaveOut } from './doubted-hosts.js';
import { declarableAddress, offerEndpoint } from './endpoint.js';
import { planAccess, withInventoryConfig } from './logins.js';
import { DEFAULT_NAMES, type Names } from './names.js';
import { nextSteps } from './next-steps.js';
import { createQuestions, type Questions } from './questions.js';
import { terminalSteps } from './terminal-steps.js';
import { planVariables } from './variables.js';
import { choicesIn, chooseNames, isGenerated, renderWorkflow, type WorkflowSpec } from './workflow.js';

/** Sets up a fleet repository: pins its groups, writes the workflow and prints what remains. No host is changed. */
export async function runInit(options: Options, { readInput, operator }: FrontEnd, logger: Logger): Promise<void> {
  const unsupported = ['ref', 'base-ref', 'json'].find((name) => name in options);
  if (unsupported !== undefined) throw new UserError(`The init command does not accept --${unsupported}. Remove it.`);
  const ofWorkflow = ['network', 'runs-on', 'plan-runs-on', 'action', 'comment', 'overwrite'].find(
    (name) => name in options,
  );
  if (options.workflow === 'false' && ofWorkflow !== undefined)
    throw new UserError(`The option --${ofWorkflow} concerns the workflow. Remove it or --no-workflow.`);
  // Towards the hosts, init is a status.
  const settings = readSettings((name) => (name === 'mode' ? 'status' : readInput(name)));
  const checkout = openCheckout(settings, 'init');
  const io = quietIo(operator, logger);
  const questions = io.isInteractive && !options.yes ? await createQuestions() : null;
  await withRepository(settings, io, (repository) => setUp({ options, settings, io, questions, checkout, repository }));
}

interface Session {
  readonly options: Options;
  readonly settings: Settings;
  readonly io: Io;
  /** Null without a terminal, and with --yes. */
  readonly questions: Questions | null;
  readonly checkout: Checkout;
  readonly repository: Repository;
}

async function setUp(session: Session): Promise<void> {
  const { options, settings, questions, checkout, repository } = session;
  const given = readChoices(options, settings);
  const sops = createSops({ env: session.io.env, temp: session.io.temp, isTrusted: true });
  const audience = audienceOf(session.io);
  const found = await readProject(checkout, await repository.workTree(), { ...settings, sops }, audience);
  const leftOut = await hostsToLeaveOut(found, questions);
  const project = withoutHosts(found, leftOut);
  const io = withInventoryConfig(session.io, join(checkout.root, project.source.path), settings.sshUser);
  const names = options.workflow === 'false' ? null : chooseNames(project, Boolean(options.overwrite));
  const shared = declarableAddress(project);
  show(new Confidential(audience).add(project).hide(discoveryBlocks(project, shared !== undefined)));
  if (names !== null && names !== DEFAULT_NAMES && checkout.read(names.path) === null)
    say(`${DEFAULT_NAMES.path} serves another inventory, so this one gets its own workflow, key and secrets.`);
  const pin = await planVariables(project, leftOut);
  const question = 'Log in to the hosts to check this? Nothing is changed.';
  const observes = 'observe' in options ? settings.observe : await questions?.confirm(question, true);
  if (!observes) say('The hosts were not contacted. To check them, add --observe.');
  const pinned = leftOut.length === 0 ? null : pin;
  const joinUrls = observes ? await observe({ ...session, io }, project, pinned, shared?.address ?? null) : null;
  const endpoint = shared === undefined ? null : await offerEndpoint(shared, joinUrls, questions);
  const variables = endpoint === null ? pin : await planVariables(project, leftOut, endpoint);
  const route: Route =
    names === null
      ? { edit: null, steps: (paths) => terminalSteps(project, paths, options) }
      : await throughWorkflow({ ...session, io }, project, names, given);
  if (variables !== null) show(editBlocks(variables));
  const edits = [route.edit, variables].filter((edit) => edit !== null);
  if (settings.dryRun) return say('This was a dry run. Nothing was written.');
  await write(session, edits);
  show(route.steps([...filesWithVariables(project), ...edits.map(({ path }) => path)]));
}

/** How commits will be applied: by a workflow, or from the terminal. */
interface Route {
  readonly edit: FileEdit | null;
  /** What remains once the files are written. `paths` are those to commit. */
  steps(paths: readonly string[]): readonly Block[];
}

async function throughWorkflow(
  session: Session,
  project: Project,
  names: Names,
  given: Partial<WorkflowSpec>,
): Promise<Route> {
  const { options, settings, io, questions, checkout } = session;
  const choicesOnDisk = (): Partial<WorkflowSpec> => choicesIn(checkout.read(names.path) ?? '');
  const chosen = withEarlierChoices(given, choicesOnDisk());
  const hosts = project.fleet.clusters.flatMap((cluster) => cluster.hosts);
  const access = await planAccess(hosts, io, chosen.sshUser ?? null);
  const spec = await completeChoices(chosen, project, access, settings, questions, names.path);
  return {
    edit: await planWorkflow(session, spec, names),
    steps: (paths) =>
      nextSteps(project, { ...spec, ...choicesOnDisk() }, names, access, [names.path, ...paths], options),
  };
}

/** An interrupt must close the SSH connections, which would otherwise outlive the process. */
async function observe(
  session: Session,
  project: Project,
  pin: FileEdit | null,
  offeredAddress: string | null,
): Promise<readonly string[]> {
  const { io } = session;
  // The hosts are those that the workflow will see: an ignored ansible.cfg may name the inventory, and a pin omit hosts.
  const settings = { ...session.settings, inventory: project.inputs.inventory };
  const pinned = pin === null ? null : withFile(project.files, pin.path, pin.after);
  const repository = pinned === null ? session.repository : withWorkTree(session.repository, pinned);
  const cancel = new AbortController();
  const abort = (): void => cancel.abort();
  for (const signal of INTERRUPTS) process.on(signal, abort);
  try {
    const context = await createContext(settings, localRun(settings), { ...io, signal: cancel.signal }, repository);
    return await compareWithCluster(context, offeredAddress);
  } finally {
    for (const signal of INTERRUPTS) process.off(signal, abort);
  }
}

/** Shows and returns the edit of the workflow. A file with the user's own changes is replaced only on request. */
async function planWorkflow(
  { checkout, options, questions }: Session,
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
  const isOurs = edit.before === null || isGenerated(edit.before, spec, names);
  if (isOurs || options.overwrite || (await questions?.confirm(`Replace your ${names.path}?`, false))) return edit;
  say(`Your ${names.path} is kept. Check that it covers this inventory, or add --overwrite to replace it as shown.`);
  return null;
}

async function write({ checkout, options, questions }: Session, edits: readonly FileEdit[]): Promise<void> {
  if (edits.length === 0) return say('No file needs to be written.');
  if (!options.yes && !(await questions?.confirm('Write these changes?', true)))
    throw new UserError(
      `Nothing was written.${questions === null ? ' To confirm without a terminal, add --yes.' : ''}`,
    );
  checkout.write(edits);
  say(`Wrote ${formatList(edits.map(({ path }) => path))}.`);
}
