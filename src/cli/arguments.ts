// Turns the command line into `Options`. commander does the parsing, after `normalize` has rewritten the forms that
// commander cannot parse. A line without a command is a plan.

import type { Option } from 'commander';
import { type Command, CommanderError } from 'commander';
import { UserError } from '#core/messages/errors.js';
import { commandNamed } from '#core/operations/command-properties.js';
import { quoteWords } from '#core/text/quoting.js';
import type { Options } from '#workstation/environment/options.js';
import { SHELLS } from './completion/script.js';
import { hintFor } from './hints.js';
import { createProgram } from './program.js';

/**
 * Parses the arguments. Returns null after printing help or the version.
 * @throws UserError for an unknown command or option, a missing value or an extra argument.
 */
export function readCommandLine(args: readonly string[]): Options | null {
  let operands: Options = {};
  const program = createProgram((mode, words) => {
    operands = { mode, ...readOperands(mode, words) };
  }, args.includes('-h'));
  const { words, rollout, hasCommand } = normalize(args, program);
  const needsDefault = !hasCommand && !words.includes('--help') && !words.includes('-h');
  // Ansible's users type `apply -v` for more output. Printing the version would look like a successful apply.
  const spelledOut = words.map((word) => (word === '-v' && !hasCommand ? '--version' : word));
  try {
    program.parse(needsDefault ? ['plan', ...spelledOut] : spelledOut, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) return null;
    throw new UserError(explain(error, words.at(-1) ?? ''));
  }
  if (program.getOptionValue('lost') && operands.mode !== 'move')
    throw new UserError('Only the move command accepts --lost, which it writes to the inventory. Remove it.');
  if (program.getOptionValue('remove') && operands.mode !== 'init')
    throw new UserError('Only the init command accepts --remove. To remove a node, delete it from the inventory.');
  const options = readGivenOptions(program);
  // The Action's `false` is a box that is not ticked, and leaves the rollout to the inventory. Here it was typed.
  if (options.rollout === 'false') options.rollout = 'none';
  if (rollout !== null) options.rollout = rollout;
  return { ...options, ...operands };
}

/** The options that were on the command line. `--no-workflow` becomes `workflow: 'false'`. */
function readGivenOptions(program: Command): Record<string, string> {
  const given: Record<string, string> = {};
  for (const option of program.options) {
    // commander gives a switch that has only a negative form the default `true`, so the source has to be checked.
    if (program.getOptionValueSource(option.attributeName()) !== 'cli') continue;
    given[option.name().replace(/^no-/, '')] = String(program.getOptionValue(option.attributeName()));
  }
  return given;
}

function readOperands(mode: string, words: readonly string[]): Options {
  if (mode === 'completion') return readShell(words);
  if (mode === 'move') return readMove(words);
  return readHost(mode, words);
}

function readShell([shell = '', ...more]: readonly string[]): Options {
  if (SHELLS.includes(shell) && more.length === 0) return { shell };
  throw new UserError(
    `The completion command takes one of ${SHELLS.join(', ')}. Run ${quoteWords('fleet-role', 'help', 'completion')} for the setup.`,
  );
}

function readMove([host, to, ...more]: readonly string[]): Options {
  if (host && to && more.length === 0) return { host, to };
  throw new UserError('The move command takes two hosts: the server, and then the agent that replaces it.');
}

function readHost(mode: string, [host, ...more]: readonly string[]): Options {
  if (host === undefined) return {};
  if ((commandNamed(mode)?.host ?? 'none') === 'none') {
    throw new UserError(`The ${mode} command takes no argument. To select an inventory, use -i ${host}.`);
  }
  if (more.length > 0) throw new UserError(`The ${mode} command takes one host. Remove ${more.join(' ')}.`);
  return { host };
}

/** Whether the words begin with a command after which a plain word can only be an option's value. */
function takesNoHost([mode = '']: readonly string[]): boolean {
  return commandNamed(mode)?.host === 'none';
}

interface Normalized {
  /** The arguments for commander. */
  readonly words: readonly string[];
  /** The named value of `--rollout`, which is otherwise a switch. */
  readonly rollout: string | null;
  /** Whether any word is neither an option nor an option's value. */
  readonly hasCommand: boolean;
}

/**
 * Rewrites the switches that are given with a value, as the Action's inputs are. commander cannot tell the value in
 * `--measure false` from the command in `--measure plan`, so it gets `--no-measure`.
 */
function normalize(args: readonly string[], { options }: Command): Normalized {
  const findOption = (flag: string): Option | undefined =>
    options.find(({ long, short }) => flag === long || flag === short);
  const rest = [...args];
  const words: string[] = [];
  let rollout: string | null = null;
  let hasCommand = false;
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    // A value is either inline, as in `--rollout=all`, or the next word.
    const [, flag = word, inlineValue] = /^(--[a-z-]+)=(.*)$/s.exec(word) ?? [];
    const isInline = inlineValue !== undefined;
    const value = inlineValue ?? rest[0] ?? '';

    // An option that requires a value, such as `--ref HEAD`.
    if (findOption(word)?.required) {
      // With an empty shell variable, commander would take `--dry-run` as the value in `--token $TOKEN --dry-run`.
      if (rest.length === 0 || /^--?[a-z]/i.test(value)) throw new UserError(`The option ${word} requires a value.`);
      if (word === '-i' && words.includes(word)) {
        throw new UserError('The option -i was given twice. To merge inventories, pass their directory.');
      }
      words.push(word, ...rest.splice(0, 1));
      continue;
    }

    if (flag === '--rollout' && /^(?:all|none)$/.test(value)) {
      rollout = value;
      if (!isInline) rest.shift();
      continue;
    }

    // A switch with a boolean, such as `--measure false`.
    const negated = `--no-${flag.slice(2)}`;
    if (flag.startsWith('--') && findOption(negated) && /^(?:true|false)$/.test(value)) {
      words.push(value === 'true' ? flag : negated);
      if (!isInline) rest.shift();
      continue;
    }

    // A switch with any other value is an error.
    if (flag === '--rollout' && (isInline || (takesNoHost(words) && /^\w/.test(value)))) {
      throw new UserError(
        `The option ${flag} does not accept the value ${JSON.stringify(value)}. Use all or none, or omit the value.`,
      );
    }
    if (isInline && findOption(flag)?.required === false)
      throw new UserError(`The option ${flag} does not accept the value ${JSON.stringify(value)}. Omit the value.`);

    if (!word.startsWith('-')) hasCommand = true;
    // The value of a mistyped option may be a secret, so commander does not get it to repeat in its error.
    words.push(findOption(flag) === undefined ? flag : word);
  }
  return { words, rollout, hasCommand };
}

/** Rewords an error such as `error: unknown option '--jsn'`, whose second line may be `(Did you mean --json?)`. */
function explain({ code, message }: CommanderError, lastWord: string): string {
  // This is `fleet-role help WORD`, after which commander has listed the commands.
  if (code === 'commander.help') return `Unknown command. ${hintFor(lastWord) ?? 'Use one of those listed above.'}`;
  const [cause = '', suggestion] = message
    .replace(/^error: (.)/, (_, first: string) => first.toUpperCase())
    .split('\n');
  const ownHint = hintFor(/'([^']*)'/.exec(cause)?.[1] ?? '');
  const hint = ownHint ?? suggestion?.slice(1, -1) ?? 'Run "fleet-role --help" for usage.';
  return `${cause}. ${hint}`;
}
