// The options of a command line, and which of them may be repeated in a command that fleet-role prints.

import type { Retry } from '#core/report/block.js';
import { escapeInvisible } from '#core/report/formats/escape.js';
import { absolutePath, isFile } from './paths.js';

/** Values by long option name, plus `mode`, `host`, `shell` and a move's `to`. A switch is `true` or `false`. */
export type Options = Readonly<Record<string, string>>;

export interface GivenOptions {
  /** The options that select and reach the cluster and that `command` uses, quoted for a shell. */
  forCommand(command: string): string;
  /** The options with which to run the same command again. */
  readonly retry: Retry;
}

/** The options that name a file with which to log in or decrypt. */
export const PATH_OPTIONS = [
  'ssh-config',
  'ssh-private-key',
  'ssh-known-hosts',
  'vault-password-file',
  'become-password-file',
];
/** The operator's shell command may contain a secret too. */
const SECRETS = ['token', 'vault-password', 'command'];

interface PasswordPrompt {
  /** The switch that asks for the password is `--ask-KIND-pass`. */
  readonly kind: 'vault' | 'become';
  readonly shortFlag: string;
  /** The options that it replaces if their values cannot be repeated. */
  readonly replaces: readonly string[];
}

export const PASSWORD_PROMPTS: readonly PasswordPrompt[] = [
  { kind: 'vault', shortFlag: '-J', replaces: ['vault-password', 'vault-password-file'] },
  { kind: 'become', shortFlag: '-K', replaces: ['become-password-file'] },
];

/** The long flags that make another command ask for the passwords that were typed, or given as text or in a pipe. */
export function listPasswordPrompts(options: Options): readonly string[] {
  const isWithheld = (name: string): boolean => Boolean(options[name] && !isRepeatable(name, options[name]));
  const flags: string[] = [];
  for (const { kind, replaces } of PASSWORD_PROMPTS) {
    const prompt = `ask-${kind}-pass`;
    if (replaces.some(isWithheld) || options[prompt] === 'true') flags.push(`--${prompt}`);
  }
  return flags;
}

/** An HTTP URL with a user or a query, or any URL with a password. */
const URL_WITH_CREDENTIALS = /^https?:\/\/(?:[^/]*@|.*\?)|:\/\/[^/]*:[^/]*@/i;
/** What a shell passes for `<(command)` or for standard input. */
const PIPE = /^\/(?:dev\/(?:fd\/|stdin)|proc\/)/;

/** Whether an option's value is safe to print, and would work in another command. */
export function isRepeatable(name: string, value: string): boolean {
  if (SECRETS.includes(name) || URL_WITH_CREDENTIALS.test(value.trim()) || escapeInvisible(value) !== value)
    return false;
  if (!PATH_OPTIONS.includes(name)) return true;
  if (value === '/dev/null' || (name === 'ssh-config' && value === 'none')) return true;
  // A pipe has been read by now, and a value that names no file is the key's own text.
  return !PIPE.test(value) && isFile(absolutePath(value));
}
