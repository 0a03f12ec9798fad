import { tmpdir } from 'node:os';
import type { OpenCheckRun } from '#adapters/github/abandoned-check-run.js';
import { type Payload, readEvent } from '#adapters/github/events.js';
import { maskSecret, processLogger, terminalOptions } from '#adapters/github/logger.js';
import {
  checkRunOutput,
  type Destinations,
  publishFailure,
  publishReport,
  publishSkipped,
} from '#adapters/github/publish.js';
import { formatStateRecords } from '#adapters/github/state-record.js';
import type { Workflow } from '#adapters/github/workflow.js';
import { messageOf, UserError } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';
import { messagesUrl } from '#core/messages/manual.js';
import { setIgnoredChecks } from '#core/messages/option-names.js';
import { changesHosts } from '#core/operations/command-properties.js';
import type { Block } from '#core/report/block.js';
import type { Failure, RunReport } from '#core/report/run-report.js';
import type { Verdict } from '#core/report/verdict.js';
import { checkInputNames } from '#core/settings/input-names.js';
import { listSecretInputs } from '#core/settings/secret-inputs.js';
import { readSettings } from '#core/settings/settings.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import type { Clients } from '#engine/reconcile/clients.js';
import { withForecast } from '#engine/reconcile/preflight/forecast.js';
import { Progress, type ProgressView } from '../progress/progress.js';
import { createStepLog } from '../progress/progress-log.js';
import { run } from './dispatch.js';
import { followDrift } from './follow-drift.js';
import { INTERRUPTS, type Io, type Operator } from './io.js';

/** The interface that the Action and the CLI implement. */
export interface FrontEnd {
  /** Returns an empty string for an unset input. */
  readonly readInput: (name: string) => string;
  /** The names that may be inputs of a workflow. commander checks the options of the CLI. */
  readonly givenInputs?: readonly string[];
  /** Receives paths that need removal if the process is killed. */
  readonly onSecretFiles?: (paths: readonly string[]) => void;
  /** Receives the check run when it opens, and null when it closes. */
  readonly onCheckRun?: (open: OpenCheckRun | null) => void;
  /** Set by the CLI, for the prompts and the operator's own SSH setup. */
  readonly operator?: Operator;
  /** Set by the CLI for its brief output, which replaces the log of every step and the whole report. */
  readonly terminal?: { readonly progress: ProgressView; blocksOf(report: RunReport): readonly Block[] } | undefined;
  /** Called after the report is published. Returns the exit code. */
  readonly finish?: (report: RunReport, verdict: Verdict) => number;
}

/** Validates the inputs, runs the command and publishes its report. Returns the exit code. */
export async function invoke(frontEnd: FrontEnd): Promise<number> {
  const { readInput, onSecretFiles = () => {}, onCheckRun, operator, finish, terminal } = frontEnd;
  for (const secret of listSecretInputs(readInput)) maskSecret(secret);
  const logger = processLogger();
  const signal = handleInterrupts(logger);
  let workflow: Workflow | null = null;
  const states = new Map<string, ClusterState>();
  // The GitHub client is slow to load, and only a workflow run has a use for it.
  const github = process.env.GITHUB_EVENT_NAME ? await import('#adapters/github/workflow.js') : null;
  const payload = github?.readPayload() ?? {};
  const pullRequest = payload.pull_request?.number;
  const destinations = (): Destinations => ({
    checkRun: workflow?.checkRun ?? null,
    loggedBlocks: terminal?.blocksOf,
    pullRequest,
    logger,
    terminal: terminalOptions(),
    docs: messagesUrl(),
  });
  try {
    checkInputNames(frontEnd.givenInputs ?? [], readInput);
    const settings = readSettings(readInput);
    setIgnoredChecks(settings.ignorePreflight);
    const event = readEvent(process.env, payload as object as Payload, settings);
    if (event.kind === 'nothing') {
      await publishSkipped(event.reason, destinations());
      return 0;
    }
    workflow = github?.connectWorkflow(settings, event, logger, signal, onCheckRun) ?? null;
    const checkRun = workflow?.checkRun ?? null;
    // Only commands that change hosts run long enough to need a check run in progress.
    if (changesHosts(event.mode) && !settings.dryRun) {
      await checkRun?.open({ title: 'Reading the fleet repository', summary: 'The run has started.' });
    }
    const progress = new Progress(terminal?.progress ?? createStepLog(logger, process.stderr.columns), settings);
    // Plans read only the check runs of their own repository's fleet branch.
    const recordsState = checkRun !== null && event.contactsHosts && event.isOwnRepository && pullRequest === undefined;
    const io: Io = {
      ...operator,
      env: process.env,
      logger,
      signal,
      temp: process.env.RUNNER_TEMP || tmpdir(),
      mask: maskSecret,
      ...(workflow !== null &&
        event.isOwnRepository && { findReview: workflow.findReview, listEarlierRuns: workflow.listEarlierRuns }),
      onObserved: recordsState ? (state) => void states.set(state.desired.cluster.name, state) : undefined,
      completeRecord: (clients) => addForecasts(states, clients),
      onSecretFiles,
      during: (...args) => progress.during(...args),
      wait: (...args) => progress.wait(...args),
      progress(current, news) {
        progress.update(current, news);
        checkRun?.progress(() => checkRunOutput({ ...current(), waitsFor: news.waitsFor ?? null }, messagesUrl()));
      },
    };
    const report = await run(settings, event, io);
    logger.group(null);
    const stateRecords = recordsState ? formatStateRecords(states.values(), report) : undefined;
    const verdict = await publishReport(report, event.isOwnRepository, { ...destinations(), stateRecords });
    if (!signal.aborted) await workflow?.commentPlan(report);
    if (workflow !== null) await followDrift(workflow, report, settings, event, io);
    return finish?.(report, verdict) ?? verdict.exitCode;
  } catch (error) {
    logger.group(null);
    const failure = describeError(error, logger);
    // A swap keeps a drift check from ending with a report, and it would refuse a merge too.
    const swapping = [...states.values()].filter(({ observed }) => observed.forecast?.isSwapping);
    const stateRecords = swapping.length > 0 ? formatStateRecords(swapping) : undefined;
    await publishFailure(failure, { ...destinations(), stateRecords });
    // A newer run may have cancelled this one, and its comment must stay.
    if (!signal.aborted) await workflow?.commentFailure(failure);
    return 1;
  }
}

/** A status and a drift check have their forecast already. */
async function addForecasts(states: Map<string, ClusterState>, clients: Clients): Promise<void> {
  for (const [name, state] of states) {
    // A cancelled job has no time left.
    if (state.observed.forecast !== undefined || clients.signal.aborted) continue;
    // An override in the workflow file holds for the next merge too, unlike one in the form of a manual run.
    const isManual = process.env.GITHUB_EVENT_NAME === 'workflow_dispatch';
    const intent = isManual ? { ...state.intent, ignorePreflight: [] } : state.intent;
    states.set(name, await withForecast({ ...state, intent }, clients));
  }
}

function handleInterrupts(logger: Logger): AbortSignal {
  const cancel = new AbortController();
  for (const signal of INTERRUPTS) {
    process.on(signal, () => {
      logger.warning(`Received ${signal}. No further steps will start.`);
      cancel.abort();
    });
  }
  return cancel.signal;
}

function describeError(error: unknown, logger: Logger): Failure {
  if (error instanceof UserError) return { step: null, cause: error.message, fix: null };
  if (error instanceof Error && error.stack !== undefined) logger.debug(error.stack);
  return {
    step: null,
    cause: `Internal error: ${messageOf(error)}`,
    fix: 'This is a bug in fleet-role. Run again with debug logging (RUNNER_DEBUG=1) and report the output.',
  };
}
