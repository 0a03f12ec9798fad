// GitHub only warns about an input that action.yml lacks, so an apply with `dry_run: true` would change the hosts. But
// the runner passes `with:` and `env:` in the same way, so a job's own INPUT_VERSION looks like an input too.

import { isOneTypo } from '#core/fleet/topology/intended-variable.js';
import { UserError } from '#core/messages/errors.js';
import { manualLink } from '#core/messages/manual.js';
import { bareOption, OPTION_NAMES, optionNoun } from '#core/messages/option-names.js';

/**
 * Rejects a name that is no input and is unlikely to be a job's own variable: it has a hyphen, which a shell could not
 * read, or it resembles an input that has another value.
 * @param names the names of the INPUT_ variables, in lower case and without that prefix.
 */
export function checkInputNames(names: readonly string[], read: (name: string) => string): void {
  const lettersOf = (name: string): string => name.replace(/[-_]/g, '');
  const errors = names.flatMap((name) => {
    if (read(name) === '' || OPTION_NAMES.some((each) => each === name)) return [];
    const cause = `There is no ${optionNoun()} ${name}.`;
    if (name === 'layout') return `${cause} ${adviseOnLayout()}`;
    const intended = OPTION_NAMES.find((each) => isOneTypo(lettersOf(name), lettersOf(each)));
    if (name.includes('-'))
      return `${cause} ${intended ? `Did you mean ${intended}?` : `See ${manualLink('docs/reference/inputs.md')}.`}`;
    if (intended === undefined || read(intended) === read(name)) return [];
    return `${cause} Did you mean ${intended}? If INPUT_${name.toUpperCase()} is a variable of your job, rename it.`;
  });
  if (errors.length > 0) throw new UserError(errors.join(' '));
}

/** The removed input `layout` chose how the inventory assigns roles, so merely deleting it could change them. */
export function adviseOnLayout(): string {
  return `To keep the roles, replace the value groups with ${bareOption('server-groups')} and ${bareOption('agent-groups')}, or ordered with the variable github_runner_cluster_group. Remove the value auto.`;
}
