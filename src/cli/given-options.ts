// Repeats the operator's options in the commands that the CLI prints, so that a pasted command reaches the same
// cluster. After `fleet-role status -i prod`, the advice is `fleet-role apply -i prod`. A value that may be a secret is
// never repeated.

import { join } from 'shlex';
import { commandNamed } from '#core/operations/command-properties.js';
import { type GivenOptions, isRepeatable, type Options, PASSWORD_PROMPTS } from '#workstation/environment/options.js';
import { GROUPS } from './command-help.js';
import { optionsOf, switchNames } from './program.js';

/** These options select or decrypt the inventory too, but no help lists them. */
const UNLISTED = ['vault-password', 'token'];
/** How to reach the cluster. Without the selector, a drain would not wait for this cluster's jobs. */
const REACHING = [...GROUPS.Connection.split(' '), 'runner-selector'];
/** The options that another command needs for the same cluster. `base-ref` belongs to one comparison. */
const SELECTING = [...GROUPS.Inventory.split(' '), ...REACHING].filter((name) => name !== 'base-ref');
/** The operands, and the confirmations: the next run has another plan, which the operator has not confirmed. */
const NEVER_REPEATED = ['host', 'to', 'yes', 'confirm'];

/** `-i` and `--inventory` can select different files, so `usesShortOption` keeps the spelling. */
export function givenOptions({ mode, ...options }: Options, usesShortOption: boolean): GivenOptions {
  const switches = switchNames();
  /** No words if the option has to be withheld. */
  const spell = (name: string, value: string): readonly string[] => {
    if (!isRepeatable(name, value))
      return PASSWORD_PROMPTS.filter(({ replaces }) => replaces.includes(name)).map(({ shortFlag }) => shortFlag);
    if (switches.includes(name) && value === 'true') return [`--${name}`];
    if (switches.includes(name) && value === 'false') return [`--no-${name}`];
    // As a word of its own, such a value would be taken for an option, or be expanded by zsh.
    if (/^[-=]/.test(value)) return [`--${name}=${value}`];
    if (name === 'inventory' && usesShortOption) return ['-i', value];
    return [`--${name}`, value];
  };
  const given = Object.entries(options)
    .filter(([name, value]) => value !== '' && !NEVER_REPEATED.includes(name))
    .map(([name, value]) => ({ name, words: spell(name, value) }));
  // A plan may preview a commit that is not merged, and its advice is for after the merge.
  const isPlan = commandNamed(mode)?.report === 'proposal';
  const selecting = isPlan ? SELECTING.filter((name) => name !== 'ref') : SELECTING;
  return {
    forCommand(command) {
      const accepted = [...optionsOf(command)];
      // A move contacts no host, but passes its options on to the apply that it prints.
      if (command === 'move') accepted.push(...REACHING);
      const used = accepted.filter((name) => selecting.includes(name));
      if (used.length === 0) return '';
      const repeated = given.filter(({ name }) => used.includes(name) || UNLISTED.includes(name));
      return join(repeated.flatMap(({ words }) => words));
    },
    retry: {
      options: join(given.flatMap(({ words }) => words)),
      withheld: given.filter(({ words }) => words.length === 0).map(({ name }) => `--${name}`),
    },
  };
}
