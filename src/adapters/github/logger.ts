import type { AnnotationProperties } from '@actions/core';
import type { Logger, LogLocation } from '#core/messages/logger.js';
import { escapeForLog } from '#core/report/formats/escape.js';
import { layOutWithoutWrapping } from '#core/report/formats/paragraph.js';
import type { TerminalOptions } from '#core/report/formats/terminal.js';
import { toolkit } from './toolkit.js';

/** Logs with workflow commands. Messages are escaped so that they cannot inject commands. */
export const runnerLogger: Logger = {
  debug: (message) => toolkit().debug(escapeForLog(message)),
  info: (message) => writeLine(escapeForLog(message)),
  notice: (message, at) => toolkit().notice(escapeForLog(message), propertiesOf(at)),
  warning: (message, at) => toolkit().warning(escapeForLog(message), propertiesOf(at)),
  error: (message, at) => toolkit().error(escapeForLog(message), propertiesOf(at)),
  group(name) {
    if (isGroupOpen) toolkit().endGroup();
    isGroupOpen = name !== null;
    if (name !== null) toolkit().startGroup(oneLine(name));
  },
};
let isGroupOpen = false;

/** Logs plain lines with a compiler-style `file:line:` prefix. */
export const terminalLogger: Logger = {
  debug: (message) => {
    if (process.env.RUNNER_DEBUG === '1') process.stderr.write(`debug: ${escapeForLog(message)}\n`);
  },
  info: (message) => writeLine(escapeForLog(message)),
  notice: (message, at) => writeDiagnostic('notice', message, at),
  warning: (message, at) => writeDiagnostic('warning', message, at),
  error: (message, at) => writeDiagnostic('error', message, at),
  group(name) {
    if (name !== null) writeLine(oneLine(name));
  },
};

function writeLine(text: string): void {
  process.stdout.write(`${text}\n`);
}

function writeDiagnostic(level: string, message: string, at?: LogLocation): void {
  const location = at === undefined ? '' : `${oneLine(at.file)}${at.line === null ? '' : `:${at.line}`}: `;
  const title = at?.title === undefined ? '' : `${oneLine(at.title)}: `;
  process.stderr.write(`${location}${level}: ${title}${layOutWithoutWrapping(message, terminalOptions().columns)}\n`);
}

function propertiesOf(at: LogLocation | undefined): AnnotationProperties {
  if (at === undefined) return {};
  return {
    // `@actions/core` escapes the path. Sanitizing it here would make it refer to a different file.
    file: at.file,
    ...(at.line === null ? {} : { startLine: at.line }),
    ...(at.title === undefined ? {} : { title: oneLine(at.title) }),
  };
}

function oneLine(text: string): string {
  return escapeForLog(text.replace(/[\r\n]+/g, ' '));
}

export function isOnRunner(): boolean {
  return process.env.GITHUB_ACTIONS === 'true';
}

export function processLogger(): Logger {
  return isOnRunner() ? runnerLogger : terminalLogger;
}

/** Does nothing outside a runner, where the masking command would print the secret. */
export function maskSecret(secret: string): void {
  if (isOnRunner()) toolkit().setSecret(secret);
}

export function terminalOptions(): TerminalOptions {
  const { columns, isTTY } = process.stdout;
  // With --json or tee, standard output is a pipe, but the text still ends up on the terminal.
  return {
    columns: Math.min(columns || process.stderr.columns || 120, 120),
    colours: isTTY === true && !process.env.NO_COLOR,
  };
}
