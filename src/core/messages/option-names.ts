/**
 * Names an option in a message, in the words of the front end that is running.
 *
 * | Call                            | Action           | CLI                |
 * | ------------------------------- | ---------------- | ------------------ |
 * | `option('inventory')`           | inventory input  | -i option          |
 * | `optionNamed('ref')`            | input ref        | option --ref       |
 * | `bareOption('step-timeout')`    | step-timeout     | --step-timeout     |
 * | `optionValue('drain', 'none')`  | drain: none      | --drain none       |
 * | `optionValue('rollout', true)`  | rollout: true    | --rollout          |
 *
 * In a workflow, advice also says where to enter a value, and names the form's fields in place of a command. Those words
 * are in workflow-form.ts.
 *
 * Like a locale, the front end is a constant of the process, and is chosen before any message is written. A message is
 * therefore final from the start: no output has to translate it, and the user's text in it is never searched. Modules
 * are loaded before the choice, so a message with an option must be built in a function, and not in a constant.
 */

import { quoteWords } from '#core/text/quoting.js';
import {
  currentWorkflow,
  describeCommand,
  describeInput,
  hasField,
  IN_WORKFLOW_FILE,
  setWorkflow,
} from './workflow-form.js';

/** The inputs in action.yml that default to true or false. Their flags need no value. */
export const SWITCH_NAMES = [
  'abandon',
  'allow-rollback',
  'allow-unchanged',
  'check-run',
  'comment',
  'drift-issue',
  'dry-run',
  'force-unreachable',
  'measure',
  'observe',
  'only-outdated',
  'require-reviewed-plan',
  'rollout',
] as const;

/** All inputs in action.yml. */
export const OPTION_NAMES = [
  ...SWITCH_NAMES,
  'agent-groups',
  'base-ref',
  'become-password',
  'branch',
  'check-name',
  'cluster-groups',
  'command',
  'confirm',
  'drain',
  'drain-timeout',
  'host',
  'ignore-preflight',
  'inventory',
  'k3s-mirror',
  'lock-timeout',
  'mode',
  'parallelism',
  'playbook-dir',
  'ref',
  'repository',
  'runner-selector',
  'server-groups',
  'snapshot',
  'ssh-known-hosts',
  'ssh-private-key',
  'ssh-user',
  'step-timeout',
  'token',
  'vault-password',
] as const;

export type OptionName = (typeof OPTION_NAMES)[number];
type SwitchName = (typeof SWITCH_NAMES)[number];
type ValueOf<N extends OptionName> = N extends 'rollout' | 'require-reviewed-plan'
  ? boolean | string
  : N extends SwitchName
    ? boolean
    : string;

/** Inputs whose usual flag has another name. */
const FLAGS: { readonly [N in OptionName]?: string } = {
  inventory: '-i',
  'vault-password': '--vault-password-file',
  'become-password': '--become-password-file',
};

type FrontEndName = 'action' | 'cli';

let frontEnd: FrontEndName = 'action';
let givenOptions: ((command: string) => string) | undefined;
let ignoredChecks: readonly string[] = [];
let isUpgradeOfApply = false;

/** Only the entry point calls this. `optionsFor` returns the operator's options that a printed command repeats. */
export function setFrontEnd(name: FrontEndName, optionsFor?: (command: string) => string): void {
  frontEnd = name;
  givenOptions = optionsFor;
  ignoredChecks = [];
  isUpgradeOfApply = false;
  setWorkflow(null);
}

/** Only the entry point calls this, with the run's `ignore-preflight`. */
export function setIgnoredChecks(codes: readonly string[]): void {
  ignoredChecks = codes;
}

/** An apply has gone on to its upgrade. After a failure there, an override may work only with `upgrade`. */
export function markAsUpgrading(): void {
  isUpgradeOfApply = true;
  const workflow = currentWorkflow();
  setWorkflow(workflow && { ...workflow, run: { mode: 'upgrade', host: '' } });
}

/** A new value of `ignore-preflight` replaces the given one, so advice to add a code repeats the others. */
export function withIgnoredChecks(...codes: readonly string[]): readonly string[] {
  return [...new Set([...ignoredChecks, ...codes])];
}

/** What the user sets to lift these checks. */
export function formatIgnoreOption(...codes: readonly string[]): string {
  const option = optionValue('ignore-preflight', withIgnoredChecks(...codes).join());
  return isUpgradeOfApply && frontEnd === 'cli' ? `${option} (with ${commandFor('upgrade')})` : option;
}

/** Completes a `fleet-role` command for this terminal. JSON and Markdown are read elsewhere, and keep the bare one. */
export function withGivenOptions(command: string): string {
  const [program, name = ''] = command.split(' ');
  const options = program === 'fleet-role' && givenOptions?.(name);
  return options ? `${command} ${options}` : command;
}

/** Chooses between texts that differ in more than the name of an option. */
export function byFrontEnd(texts: Readonly<Record<FrontEndName, string>>): string {
  return texts[frontEnd];
}

export function optionNoun(): string {
  return byFrontEnd({ action: 'input', cli: 'option' });
}

/** The flag in both front ends, for advice on what to add to a printed `fleet-role` command. */
export function flagOf(name: OptionName): string {
  return FLAGS[name] ?? `--${name}`;
}

export function bareOption(name: OptionName): string {
  return byFrontEnd({ action: name, cli: flagOf(name) });
}

export function optionNamed(name: OptionName): string {
  return `${optionNoun()} ${bareOption(name)}`;
}

/** Several names are joined, as in `inventory, server-groups and agent-groups inputs`. */
export function option(...names: readonly [OptionName, ...OptionName[]]): string {
  const words = names.map(bareOption);
  const last = words.pop();
  return words.length === 0 ? `${last} ${optionNoun()}` : `${words.join(', ')} and ${last} ${optionNoun()}s`;
}

/** An option with its value, for a message that only mentions or quotes it. Advice uses `optionValue`. */
export function bareOptionValue<N extends OptionName>(name: N, value: ValueOf<N>): string {
  return byFrontEnd({ action: `${name}: ${value}`, cli: flagWithValue(name, value) });
}

function flagWithValue(name: OptionName, value: string | boolean): string {
  if (typeof value === 'string') return `${flagOf(name)} ${value}`;
  return value ? flagOf(name) : `--no-${name}`;
}

/** What the user types to give an option this value. In a workflow, it also says where to type it. */
export function optionValue<N extends OptionName>(name: N, value: ValueOf<N>): string {
  const workflow = currentWorkflow();
  if (workflow?.onlyPlans && hasField(name)) return flagWithValue(name, value);
  return workflow === null ? bareOptionValue(name, value) : describeInput(workflow, [name, String(value)]);
}

/** An option that the form lacks, for advice that leaves its value to the user, as in `increase lock-timeout`. */
export function optionToChange(name: OptionName): string {
  return currentWorkflow() === null ? bareOption(name) : `\`${name}\` ${IN_WORKFLOW_FILE}`;
}

/**
 * A secret that is added to a workflow by hand is usually readable on every branch, so the advice there is init, which
 * knows where each job's secrets belong. It ends without a full stop.
 */
export function adviseOnVaultPassword(): string {
  if (currentWorkflow() === null) return `Set the ${option('vault-password')}`;
  return `To give the workflow the password, run ${commandFor('init', '-J')}`;
}

/** How the user runs fleet-role with these arguments: as a quoted command, or with the workflow's form. */
export function commandFor(...args: readonly [command: string, ...rest: string[]]): string {
  const words = ['fleet-role', ...args];
  return describeCommand(words, quoteWords(...words));
}
