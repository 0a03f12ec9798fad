import { UserError } from '../errors.js';

type ReadInput = (name: string) => string;

/** The `deprecationMessage` of each deprecated input in action.yml. */
export const DEPRECATED_INPUTS: Readonly<Record<string, string>> = {
  layout: 'Use server-groups and agent-groups, or set github_runner_cluster_group for an ordered group.',
  'server-group': 'Use server-groups.',
  'agent-group': 'Use agent-groups.',
  'install-guards': 'Guards are installed by default. Build node images with the entrypoint from examples/node.',
};

const RENAMED: Readonly<Record<string, string>> = { 'server-groups': 'server-group', 'agent-groups': 'agent-group' };
const ROLLOUT_VALUES: ReadonlyMap<string, string> = new Map([
  ['changed', 'false'],
  ['servers', 'true'],
]);

/** Wraps `read` so that current input names also return values given under deprecated names. */
export function translateInputs(read: ReadInput): ReadInput {
  return (name) => {
    const value = read(name).trim();
    if (name === 'rollout') return ROLLOUT_VALUES.get(value) ?? value;
    const oldName = RENAMED[name];
    if (oldName === undefined) return value;
    const oldValue = read(oldName).trim();
    if (value !== '' && oldValue !== '' && value !== oldValue) {
      throw new UserError(`The inputs ${oldName} and ${name} have different values; remove ${oldName}.`);
    }
    if ((value || oldValue) !== '' && read('layout').trim() === 'ordered') {
      throw new UserError(`The input ${value ? name : oldName} conflicts with layout: ordered; remove one of them.`);
    }
    return value || oldValue;
  };
}

/** One notice per deprecated input or value in use. A runner prints those of action.yml itself. */
export function deprecationNotices(read: ReadInput, isOnRunner: boolean): readonly string[] {
  const notices = Object.entries(DEPRECATED_INPUTS)
    .filter(([name]) => !isOnRunner && read(name).trim() !== '')
    .map(([name, advice]) => `The input ${name} is deprecated. ${advice}`);
  const rollout = read('rollout').trim();
  const replacement = ROLLOUT_VALUES.get(rollout);
  if (replacement !== undefined) notices.push(`rollout: ${rollout} is deprecated. Use rollout: ${replacement}.`);
  return notices;
}
