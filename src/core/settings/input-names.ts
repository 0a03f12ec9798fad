// GitHub only warns about an input that action.yml lacks, so an apply with `dry_run: true` would change the hosts. But
// the runner passes `with:` and `env:` in the same way, so a job's own INPUT_VERSION looks like an input too.

import { isOneTypo } from '#core/fleet/topology/intended-variable.js';
import { UserError } from '#core/messages/errors.js';
import { manualLink } from '#core/messages/manual.js';
import { OPTION_NAMES } from '#core/messages/option-names.js';

/**
 * Rejects a name that is no input and is unlikely to be a job's own variable: it has a hyphen, which a shell could not
 * read, or it resembles an input that has another value.
 * @param names the names of the INPUT_ variables, in lower case and without that prefix.
 */
export function checkInputNames(names: readonly string[], read: (name: string) => string): void {
  const lettersOf = (name: string): string => name.replace(/[-_]/g, '');
  for (const name of names) {
    if (read(name) === '' || OPTION_NAMES.some((each) => each === name)) continue;
    const intended = OPTION_NAMES.find((each) => isOneTypo(lettersOf(name), lettersOf(each)));
    // A workflow with the removed input `layout` could get other roles without it.
    const isInput = name.includes('-') || name === 'layout';
    if (!isInput && (intended === undefined || read(intended) === read(name))) continue;
    const fix = intended
      ? `Did you mean ${intended}?`
      : `For the inputs, see ${manualLink('docs/reference/inputs.md')}.`;
    const place = name.includes('-') ? '' : `, or as the variable INPUT_${name.toUpperCase()}`;
    throw new UserError(`There is no input ${name}. The workflow sets it under "with"${place}. ${fix}`);
  }
}
