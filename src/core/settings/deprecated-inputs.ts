import { UserError } from '#core/messages/errors.js';
import {
  bareOption,
  bareOptionValue,
  OPTION_NAMES,
  type OptionName,
  optionNamed,
  optionNoun,
} from '#core/messages/option-names.js';

type ReadInput = (name: OptionName) => string;

/** The `deprecationMessage` of each deprecated input in action.yml. */
export const DEPRECATED_INPUTS: { readonly [N in OptionName]?: () => string } = {
  layout: () =>
    `Use ${bareOption('server-groups')} and ${bareOption('agent-groups')}, or set github_runner_cluster_group for an ordered group.`,
  'server-group': () => `Use ${bareOption('server-groups')}.`,
  'agent-group': () => `Use ${bareOption('agent-groups')}.`,
  'install-guards': () =>
    'Guards are installed by default. Use exadev.github_runner 2.34 or newer, or in a project of your own, the entrypoint from examples/node.',
};

const RENAMED: { readonly [N in OptionName]?: OptionName } = {
  'server-groups': 'server-group',
  'agent-groups': 'agent-group',
};
const ROLLOUT_VALUES: ReadonlyMap<string, boolean> = new Map([
  ['changed', false],
  ['servers', true],
]);

/** Wraps `read` so that current input names also return values given under deprecated names. */
export function translateInputs(read: ReadInput): ReadInput {
  return (name) => {
    const value = read(name).trim();
    if (name === 'rollout') return String(ROLLOUT_VALUES.get(value) ?? value);
    const oldName = RENAMED[name];
    if (oldName === undefined) return value;
    const oldValue = read(oldName).trim();
    if (value !== '' && oldValue !== '' && value !== oldValue) {
      throw new UserError(
        `The ${optionNoun()}s ${bareOption(oldName)} and ${bareOption(name)} have different values; remove ${bareOption(oldName)}.`,
      );
    }
    if ((value || oldValue) !== '' && read('layout').trim() === 'ordered') {
      throw new UserError(
        `The ${optionNamed(value ? name : oldName)} conflicts with ${bareOptionValue('layout', 'ordered')}; remove one of them.`,
      );
    }
    return value || oldValue;
  };
}

/** One notice per deprecated input or value in use. A runner prints those of action.yml itself. */
export function deprecationNotices(read: ReadInput, isOnRunner: boolean): readonly string[] {
  const notices = OPTION_NAMES.flatMap((name) => {
    const advice = DEPRECATED_INPUTS[name];
    if (advice === undefined || isOnRunner || read(name).trim() === '') return [];
    return `The ${optionNamed(name)} is deprecated. ${advice()}`;
  });
  const rollout = read('rollout').trim();
  const replacement = ROLLOUT_VALUES.get(rollout);
  if (replacement !== undefined) {
    notices.push(
      `${bareOptionValue('rollout', rollout)} is deprecated. Use ${bareOptionValue('rollout', replacement)}.`,
    );
  }
  return notices;
}
