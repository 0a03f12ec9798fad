// Repeats the operator's options in the commands that the CLI prints, so that a pasted command reaches the same cluster.

import { join } from 'shlex';
import { commandNamed } from '../operations/command-properties.js';
import type { Retry } from '../report/block.js';
import { visible } from '../report/escape.js';
import { isFile } from './ansible-config.js';
import type { Options } from './arguments.js';
import { absolutePath } from './paths.js';
import { GROUPS, optionsOf, switchNames } from './program.js';

/** They select or decrypt the inventory too, but no help lists them. */
const UNLISTED = ['layout', 'server-group', 'agent-group', 'vault-password', 'token'];
/** Without the selector, a drain would not wait for this cluster's jobs. A base belongs to one comparison. */
const SELECTING = [GROUPS.Inventory, GROUPS.Connection, 'runner-selector']
  .flatMap((names) => names.split(' '))
  .filter((name) => name !== 'base-ref');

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
/** What replaces a password that cannot be repeated. */
const PROMPTS: Options = { 'vault-password': '-J', 'vault-password-file': '-J', 'become-password-file': '-K' };

export interface GivenOptions {
  /** The options that select and reach the cluster and that `command` uses, quoted for a shell. */
  forCommand(command: string): string;
  readonly retry: Retry;
}

/** `-i` and `--inventory` can select different files, so `usesShortOption` keeps the spelling. */
export function givenOptions({ mode, ...options }: Options, usesShortOption: boolean): GivenOptions {
  const switches = switchNames();
  const wordsOf = (name: string, value: string): readonly string[] => {
    if (!isRepeatable(name, value)) return [PROMPTS[name] ?? []].flat();
    if (switches.includes(name) && /^(?:true|false)$/.test(value))
      return [value === 'true' ? `--${name}` : `--no-${name}`];
    // As a word of its own, such a value would be taken for an option, or be expanded by zsh.
    if (/^[-=]/.test(value)) return [`--${name}=${value}`];
    return [name === 'inventory' && usesShortOption ? '-i' : `--${name}`, value];
  };
  // The next run has another plan, which the operator has not confirmed.
  const given = Object.entries(options)
    .filter(([name, value]) => value !== '' && !['host', 'to', 'yes', 'confirm'].includes(name))
    .map(([name, value]) => ({ name, words: wordsOf(name, value) }));
  // A plan may preview a commit that is not merged, and its advice is for after the merge.
  const selecting = SELECTING.filter((name) => name !== 'ref' || commandNamed(mode)?.report !== 'proposal');
  return {
    forCommand(command) {
      // A move contacts no host, but passes its options on to the apply that it prints.
      const passed = command === 'move' ? GROUPS.Connection.split(' ').concat('runner-selector') : [];
      const used = [...optionsOf(command), ...passed].filter((name) => selecting.includes(name));
      const names = used.length === 0 ? [] : [...used, ...UNLISTED];
      return join(given.flatMap(({ name, words }) => (names.includes(name) ? words : [])));
    },
    retry: {
      options: join(given.flatMap(({ words }) => words)),
      withheld: given.flatMap(({ name, words }) => (words.length === 0 ? `--${name}` : [])),
    },
  };
}

export function isRepeatable(name: string, value: string): boolean {
  const hasCredentials = /^https?:\/\/(?:[^/]*@|.*\?)|:\/\/[^/]*:[^/]*@/i.test(value.trim());
  if (SECRETS.includes(name) || hasCredentials || visible(value) !== value) return false;
  if (!PATH_OPTIONS.includes(name) || (name === 'ssh-config' && value === 'none')) return true;
  // Anything else is a key's own text, or a pipe that has been read.
  return value === '/dev/null' || (!/^\/(?:dev\/(?:fd\/|stdin)|proc\/)/.test(value) && isFile(absolutePath(value)));
}
