// Answers a shell's Tab from the tables behind --help. It reads no inventory, so it never decrypts or connects.
// An answer has a line for each suggestion, and ends with a directive, such as `:0` for "offer files".

import { type Command, type Complete, RootCommand, ShellCompDirective } from '@bomb.sh/tab';
import { IGNORABLE_CHECKS } from '#core/preflight/check.js';
import { DRAIN_MODES } from '#core/settings/settings.js';
import { PATH_OPTIONS } from '#workstation/environment/options.js';
import { NETWORKS } from '#workstation/init/workflow/network.js';
import { createProgram, describeOption, optionsOf } from '../program.js';
import { SHELLS } from './script.js';

const PATHS = [...PATH_OPTIONS, 'inventory', 'playbook-dir', 'repository'];

const CHOICES: Readonly<Record<string, readonly string[]>> = {
  drain: DRAIN_MODES,
  rollout: ['all', 'none'],
  network: Object.keys(NETWORKS),
  'ignore-preflight': IGNORABLE_CHECKS,
};

/** `args` follow the program's name. The last one is being typed, and may be empty. */
export function printSuggestions(args: readonly string[]): void {
  const words = joinQuoted(args);
  const program = createProgram(() => {});
  const help = program.createHelp();
  const options = help.visibleOptions(program);
  const current = words.at(-1) ?? '';
  // bash makes a word of the sign in `--drain=wait`. In the other shells, the library would expect a value after it.
  const earlier = words.slice(0, -1).filter((word) => !/^(?:=$|--[\w-]+=)/.test(word));
  // The option whose value may be being typed, as in `--drain wa` or `--drain=wa`.
  const [, inlineFlag, typedValue = current] = /^(--[\w-]+)=(.*)$/s.exec(current) ?? [];
  const flag = current.startsWith('-') ? inlineFlag : earlier.at(-1);
  const pending = options.find(({ long, short }) => flag !== undefined && (flag === long || flag === short));

  // The script for zsh evaluates a word up to its last equals sign, unless the answer is an error.
  if (/-.*=/s.test(current) && typedValue.includes('=')) {
    printDirective('ShellCompDirectiveError');
    return;
  }
  // A path is left to the shell: the library never asks for files, and the shell knows best how to quote them.
  if (PATHS.includes(pending?.name() ?? '')) {
    printDirective('ShellCompDirectiveDefault');
    return;
  }

  // Describe the commands and their options to the library, whose `parse` prints the suggestions.
  const addOptions = (target: Command, command: string, extraNames: readonly string[]): void => {
    const names = [...optionsOf(command), ...extraNames];
    for (const option of options.filter((each) => names.includes(each.name()))) {
      const name = option.name();
      const alias = option.short?.slice(1);
      const [firstSentence = ''] = describeOption(command, option).split(/\.(?: |$)/);
      // The value of --rollout is optional, so it is a switch unless that value is being typed.
      const takesValue = option.required || (option === pending && name in CHOICES);
      if (takesValue) target.option(name, firstSentence, offer(listChoices(name, typedValue)), alias);
      else target.option(name, firstSentence, alias);
    }
  };
  const root = new RootCommand();
  // A line without a command is a plan.
  addOptions(root, 'plan', ['help', 'version']);
  for (const command of help.visibleCommands(program))
    addOptions(root.command(command.name(), command.description()), command.name(), ['help']);
  root.commands.get('help')?.argument('command', offer([...root.commands.keys()].filter((name) => name !== 'help')));
  root.commands.get('completion')?.argument('shell', offer(SHELLS));
  root.parse([...earlier, current]);
}

/** The script for zsh also splits at a quoted or escaped space. This joins the parts of such a path again. */
function joinQuoted(args: readonly string[]): readonly string[] {
  const words: string[] = [];
  for (const arg of args) {
    // The previous word ends with a backslash, or has a quote that is still open.
    const isUnfinished = /\\$|^(?:--[\w-]+=)?(["'])(?!.*\1)/s.test(words.at(-1) ?? '');
    words.push(isUnfinished ? `${words.pop()} ${arg}` : arg);
  }
  return words;
}

function listChoices(option: string, typedValue: string): readonly string[] {
  const choices = CHOICES[option] ?? [];
  if (option !== 'ignore-preflight') return choices;
  // This option takes a list, so each suggestion repeats the items before the last comma.
  const listed = typedValue.split(',').slice(0, -1);
  return choices.filter((choice) => !listed.includes(choice)).map((choice) => [...listed, choice].join());
}

function offer(values: readonly string[]): (complete: Complete) => void {
  return (complete) => {
    for (const value of values) complete(value, '');
  };
}

function printDirective(name: keyof typeof ShellCompDirective): void {
  process.stdout.write(`:${ShellCompDirective[name]}\n`);
}
