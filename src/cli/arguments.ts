import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { parse } from 'yaml';
import { asset } from '../assets.js';
import { messageOf, UserError } from '../errors.js';
import { wrap } from '../report/terminal.js';

interface Input {
  readonly description: string;
  readonly default: string;
}

const MODES = 'plan | apply | rejoin HOST | drift | explain HOST';

/**
 * What a command line asks for, as inputs of the action by name: `plan --inventory hosts.yml`. Every input is an option of
 * the same name. Null when it asks for help. Throws a UserError for words that mean nothing.
 */
export function readCommandLine(words: readonly string[]): Readonly<Record<string, string>> | null {
  const inputs = Object.entries(readInputs());
  const isSwitch = ({ default: usual }: Input): boolean => usual === 'true' || usual === 'false';
  const options = Object.fromEntries(
    inputs.map(([name, input]) => [name, { type: isSwitch(input) ? 'boolean' : 'string' } as const]),
  );
  try {
    const help = { type: 'boolean', short: 'h' } as const;
    const { rest, rollout } = takeRolloutValue(words);
    const { values, positionals } = parseArgs({
      args: withSwitches(rest, (name) => options[name]?.type === 'boolean'),
      options: { ...options, help },
      allowPositionals: true,
      allowNegative: true,
    });
    const [mode = 'plan', host, ...more] = positionals;
    if (values.help === true) return null;
    if (more.length > 0) throw new Error(`${more.join(' ')} is too much: give ${MODES}`);
    const given = Object.entries(values).map(([name, value]) => [name, String(value)] as const);
    const known = join(homedir(), '.ssh', 'known_hosts');
    return {
      ...(existsSync(known) && { 'ssh-known-hosts': readFileSync(known, 'utf8') }),
      ...Object.fromEntries(given),
      ...(rollout !== undefined && { rollout }),
      mode,
      ...(host !== undefined && { host }),
    };
  } catch (error) {
    throw new UserError(`${messageOf(error)}. "fleet-role --help" lists the options.`);
  }
}

/** `--rollout` is a switch that also takes a named value, which parseArgs cannot express. */
function takeRolloutValue(words: readonly string[]): { readonly rest: readonly string[]; readonly rollout?: string } {
  for (const [index, word] of words.entries()) {
    const isSeparate = word === '--rollout';
    const [, rollout] =
      /^--rollout=(all|servers|changed)$/.exec(isSeparate ? `${word}=${words[index + 1]}` : word) ?? [];
    if (rollout !== undefined) return { rest: words.toSpliced(index, isSeparate ? 2 : 1), rollout };
  }
  return { rest: words };
}

/** `--measure true`, `--measure=false` as parseArgs takes them: `--measure`, `--no-measure`. */
function withSwitches(words: readonly string[], isSwitch: (name: string) => boolean): string[] {
  return words.flatMap((word, index) => {
    const [, name = '', own] = /^--([a-z-]+)(?:=(true|false))?$/.exec(word) ?? [];
    const [, before = ''] = /^--([a-z-]+)$/.exec(words[index - 1] ?? '') ?? [];
    if (/^(?:true|false)$/.test(word) && isSwitch(before)) return [];
    if (!isSwitch(name)) return [word];
    return [(own ?? words[index + 1]) === 'false' ? `--no-${name}` : `--${name}`];
  });
}

const HELP = `fleet-role plan            what the edits in this folder would do; contacts nobody
fleet-role apply           does it
fleet-role rejoin HOST     gives a server that lost its data or its cluster a fresh start
fleet-role drift           compares the hosts with what was applied last
fleet-role explain HOST    says why a host has its role

In any folder of a fleet repository. Options, which are the inputs of the action:`;

/** The text of `--help`, in lines of this many characters. */
export function helpText(columns: number): string {
  const options = Object.entries(readInputs())
    .filter(([name]) => name !== 'mode' && name !== 'host')
    .map(([name, { description, default: usual }]) => {
      const also = usual === '' || usual.startsWith('$') ? '' : ` (${usual})`;
      const lines = wrap(description + also, columns - 26, '');
      return `  --${name.padEnd(21)} ${lines.join(`\n${' '.repeat(26)}`)}`;
    });
  return [HELP, '', ...options].join('\n');
}

function readInputs(): Readonly<Record<string, Input>> {
  return (parse(asset('../action.yml')) as { readonly inputs: Record<string, Input> }).inputs;
}
