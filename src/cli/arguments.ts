import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { messageOf, UserError } from '../errors.js';
import { declaredInputs, type Input } from './inputs.js';

/**
 * Parses arguments into values keyed by input name. Returns null for `--help`.
 * @throws UserError for an unknown option or an extra argument.
 */
export function readCommandLine(args: readonly string[]): Readonly<Record<string, string>> | null {
  const inputs = Object.entries(declaredInputs());
  const isSwitch = ({ default: defaultValue }: Input): boolean => defaultValue === 'true' || defaultValue === 'false';
  const options = Object.fromEntries(
    inputs.map(([name, input]) => [name, { type: isSwitch(input) ? 'boolean' : 'string' } as const]),
  );
  try {
    const help = { type: 'boolean', short: 'h' } as const;
    const { rest, rollout } = takeRolloutValue(args);
    const { values, positionals } = parseArgs({
      args: normalizeSwitches(rest, (name) => options[name]?.type === 'boolean'),
      options: { ...options, help },
      allowPositionals: true,
      allowNegative: true,
    });
    const [mode = 'plan', host, ...more] = positionals;
    if (values.help === true) return null;
    if (more.length > 0) throw new Error(`Unexpected arguments: ${more.join(' ')}`);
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
    throw new UserError(`${messageOf(error)}. Run "fleet-role --help" for usage.`);
  }
}

/** `--rollout` is a switch that also takes a named value, which parseArgs cannot express. */
function takeRolloutValue(args: readonly string[]): { readonly rest: readonly string[]; readonly rollout?: string } {
  for (const [index, arg] of args.entries()) {
    const isSeparate = arg === '--rollout';
    const [, rollout] = /^--rollout=(all|servers|changed)$/.exec(isSeparate ? `${arg}=${args[index + 1]}` : arg) ?? [];
    if (rollout !== undefined) return { rest: args.toSpliced(index, isSeparate ? 2 : 1), rollout };
  }
  return { rest: args };
}

/** Rewrites `--measure true` to `--measure` and `--measure=false` to `--no-measure`, as parseArgs requires. */
function normalizeSwitches(args: readonly string[], isSwitch: (name: string) => boolean): string[] {
  return args.flatMap((arg, index) => {
    const [, name = '', inlineValue] = /^--([a-z-]+)(?:=(true|false))?$/.exec(arg) ?? [];
    const [, before = ''] = /^--([a-z-]+)$/.exec(args[index - 1] ?? '') ?? [];
    if (/^(?:true|false)$/.test(arg) && isSwitch(before)) return [];
    if (!isSwitch(name)) return [arg];
    return [(inlineValue ?? args[index + 1]) === 'false' ? `--no-${name}` : `--${name}`];
  });
}
