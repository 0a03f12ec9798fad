#!/usr/bin/env node
import { rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as core from '@actions/core';
import { context } from '@actions/github';
import {
  checkRunOutput,
  type Destinations,
  issueOf,
  publishFailure,
  publishReport,
  publishSkipped,
} from './github/publish.js';
import { helpText, readCommandLine } from './cli/arguments.js';
import { run } from './commands/run.js';
import { messageOf, UserError } from './errors.js';
import { CheckRun, closeLeftOver } from './github/check-run.js';
import { connectGitHub } from './github/client.js';
import { keepDriftIssue } from './github/drift-issue.js';
import { type Payload, readEvent, runUrl } from './github/events.js';
import { runnerLogger, terminalLogger } from './github/logger.js';
import { findReview } from './github/reviewed-plan.js';
import type { Failure, RunReport } from './report/run.js';
import type { TerminalOptions } from './report/terminal.js';
import { describeStep } from './report/text.js';
import { deprecationNotices } from './settings/deprecated-inputs.js';
import { readSettings, secretsOf } from './settings/settings.js';

// The only module with effects at import: main, or post when the saved state says that main ran.

/** Lines of progress that the log has. */
const told = new Set<string>();

const STATE_MAIN = 'main-ran';
const STATE_SECRETS = 'secret-files';
const STATE_CHECK_RUN = 'check-run';

/** Outside GitHub a command for the runner is a line that a person reads, secrets included. */
const isOnRunner = process.env.GITHUB_ACTIONS === 'true';
const logger = isOnRunner ? runnerLogger : terminalLogger;

// A runner that is gone closes the pipe: what is begun on a host is brought to its end all the same.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
const words = process.argv.slice(2);
if (!('groupBy' in Map)) {
  logger.error(`fleet-role needs Node.js 22 or newer, and this is ${process.version}.`);
  process.exitCode = 1;
} else if (words.length === 0 || takeWords()) {
  for (const secret of secretsOf(core.getInput)) mask(secret);
  await (core.getState(STATE_MAIN) === '' ? main() : post());
}

/** Makes inputs of the words of a command line; false when there is nothing to run. */
function takeWords(): boolean {
  try {
    const inputs = readCommandLine(words);
    // As the runner gives them.
    for (const [name, value] of Object.entries(inputs ?? {})) process.env[`INPUT_${name.toUpperCase()}`] = value;
    if (inputs === null) logger.info(helpText(terminal().columns));
    return inputs !== null;
  } catch (error) {
    logger.error(messageOf(error));
    process.exitCode = 1;
    return false;
  }
}

async function main(): Promise<void> {
  saveState(STATE_MAIN, 'true');
  const cancel = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.on(signal, () => {
      logger.warning(`${signal}: no new step starts.`);
      cancel.abort();
    });
  }
  let checkRun: CheckRun | null = null;
  const pullRequest = context.payload.pull_request?.number;
  const readers = (): Destinations => ({ checkRun, pullRequest, logger, terminal: terminal(), docs: docsUrl() });
  try {
    const settings = readSettings(core.getInput);
    for (const notice of deprecationNotices(core.getInput, isOnRunner)) logger.warning(notice);
    const event = readEvent(process.env, context.payload as object as Payload, settings);
    if (event.kind === 'nothing') {
      await publishSkipped(event.reason, readers());
      return;
    }
    const github = settings.token === null ? null : connectGitHub(settings.token);
    const isOnGitHub = event.checkCommit !== null && github !== null;
    if (isOnGitHub && settings.checkRun) {
      // A repository with several inventories has a job for each.
      const name = settings.checkName ?? ['fleet-role', event.mode, settings.inventory ?? ''].join(' ').trim();
      const place = { name, headSha: event.checkCommit, detailsUrl: runUrl(process.env) };
      checkRun = new CheckRun(github, { ...context.repo, ...place }, logger, (open) =>
        saveState(STATE_CHECK_RUN, open === null ? '' : JSON.stringify(open)),
      );
    }
    // An apply shows its progress; a plan is there in a moment.
    if ((event.mode === 'apply' || event.mode === 'rejoin') && !settings.dryRun) {
      await checkRun?.open({ title: 'Reading the fleet repository', summary: 'The run has begun.' });
    }
    const secretFiles: string[] = [];
    const report = await run(settings, event, {
      env: process.env,
      logger,
      signal: cancel.signal,
      temp: process.env.RUNNER_TEMP || tmpdir(),
      mask,
      ...(isOnGitHub &&
        event.isOwnRepository && {
          findReview(commit: string, inventory: string | null) {
            const branch = context.ref.replace(/^refs\/heads\//, '');
            return findReview(github, { ...context.repo, commit, branch, inventory, appId: checkRun?.appId ?? null });
          },
        }),
      onSecretFiles: (paths) => {
        secretFiles.push(...paths);
        saveState(STATE_SECRETS, JSON.stringify(secretFiles));
      },
      progress(now) {
        logProgress(now);
        checkRun?.progress(() => checkRunOutput(now, docsUrl()));
      },
    });
    logger.fold(null);
    const { exitCode, result, changed } = await publishReport(report, event.isOwnRepository, readers());
    process.exitCode = exitCode;
    // Where it is not known whether the fleet has drifted, the issue stays as it is.
    const isKnown = report.failures.length === 0 && (result !== 'refused' || changed);
    if (isOnGitHub && settings.driftIssue && event.mode === 'drift' && isKnown) {
      const { checkName, repository } = settings;
      const inventory = report.plan.inventory ?? '';
      const fleet = `${repository ?? ''} ${inventory}${checkName === null ? '' : ` ${checkName}`}`;
      const legacyKey = `${checkName ?? 'fleet-role drift'} ${repository ?? process.env.GITHUB_REPOSITORY} ${inventory}`;
      const drift = result === 'unchanged' ? null : issueOf(report, docsUrl());
      await keepDriftIssue({ github, logger, ...context.repo, fleet, legacyKey, runUrl: runUrl(process.env), drift });
    }
  } catch (error) {
    process.exitCode = 1;
    logger.fold(null);
    await publishFailure(failureOf(error), readers());
  }
}

/** Each step as it begins, and what is waited for, once. */
function logProgress({ plan, waitsFor }: RunReport): void {
  const steps = plan.clusters.flatMap((cluster) => cluster.steps);
  const tellOnce = (line: string, tell: (line: string) => void): void => {
    if (!told.has(line)) tell(line);
    told.add(line);
  };
  for (const step of steps.filter(({ state }) => state === 'running')) {
    tellOnce(`${step.number}/${steps.length}  ${describeStep(step)}`, logger.fold);
  }
  if (waitsFor !== null) tellOnce(`      ${waitsFor}`, logger.info);
}

function terminal(): TerminalOptions {
  const { columns, isTTY } = process.stdout;
  return { columns: Math.min(columns || 120, 120), colours: isTTY === true && !process.env.NO_COLOR };
}

/** Why a run ended before there was a plan. A stack is for our own errors only, and only in debug. */
function failureOf(error: unknown): Failure {
  if (error instanceof UserError) return { step: null, reason: error.message, advice: null };
  if (error instanceof Error && error.stack !== undefined) logger.debug(error.stack);
  return {
    step: null,
    reason: `fleet-role itself failed: ${messageOf(error)}`,
    advice: 'This is an error of fleet-role. Run the job again with debug logging and report what it prints.',
  };
}

/** The page that explains the codes of messages, in the repository and version that this action is used from. */
function docsUrl(): string | null {
  const { GITHUB_SERVER_URL: server, GITHUB_ACTION_REPOSITORY: repository, GITHUB_ACTION_REF: ref } = process.env;
  return server && repository ? `${server}/${repository}/blob/${ref || 'HEAD'}/docs/messages.md` : null;
}

/** What main may have left when it was killed: key files, and a check run in progress. Never fails the job. */
async function post(): Promise<void> {
  for (const path of JSON.parse(core.getState(STATE_SECRETS) || '[]') as string[]) {
    try {
      rmSync(path, { recursive: true, force: true });
    } catch (error) {
      logger.warning(`${path} could not be removed (${messageOf(error)}); remove it from the runner.`);
    }
  }
  const left = core.getState(STATE_CHECK_RUN);
  if (left !== '') await closeLeftOver(connectGitHub(core.getInput('token')), JSON.parse(left), logger);
}

/** Keeps a secret out of the log. */
function mask(secret: string): void {
  if (isOnRunner) core.setSecret(secret);
}

/** Keeps a value for the post step; outside GitHub there is none. */
function saveState(name: string, value: string): void {
  if (process.env.GITHUB_STATE) core.saveState(name, value);
}
