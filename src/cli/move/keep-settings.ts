// A host that changes groups inherits other variables. Most of them belong to the role, but `ansible_user: pi` for the
// group of agents describes machines: without it, neither fleet-role nor Ansible could log in to the promoted host.

import { isDeepStrictEqual } from 'node:util';
import { PREFIX } from '../../fleet/variables.js';
import { type Inventory, isOwn, type Resolved } from '../../inventory/inventory.js';
import { isTemplate } from '../../inventory/templates.js';
import { textsIn, type Value, Vaulted } from '../../inventory/value.js';
import { locationOf } from '../../problem.js';
import { formatList } from '../../text/lists.js';
import { isCredentialName } from '../../text/secret-names.js';
import type { Draft } from '../inventory-editor/draft.js';
import type { Project } from '../inventory-editor/project.js';
import { generalRoleOf, groupOf } from './groups.js';
import { isRoleVariable } from './role-variables.js';
import { changedIgnoredFiles } from './unread-files.js';

const OF_MACHINE = new RegExp(
  `^(?:ansible_(?!group_priority)\\w+|k3s_server_location|${PREFIX}(?:node_(?:mode|name|address)|runtime|(?:data_)?dir|compose_(?:project|files)|(?:agent_)?container_name|docker_context|tailnet_domain))$`,
);
/** A host that works without these also works with them. */
const HARMLESS = /^ansible_(?:become|become_pass(?:word)?|python_interpreter)$/;

/** Sets on a moved host what it would otherwise lose: its own variables, and the inherited ones that describe the machine. */
export async function keepSettings(draft: Draft, host: string): Promise<void> {
  const { inventory } = draft.before;
  for (const name of new Set([inventory, draft.after.inventory].flatMap((each) => each.namesOf(host)))) {
    const isOwnBefore = inventory.valuesOf(host, name).some(isOwn);
    if (!isOwnBefore && !OF_MACHINE.test(name)) continue;
    const [before, after] = [inventory.resolve(host, name), draft.after.inventory.resolve(host, name)];
    const changed = changedSources(draft, host, name);
    const isKept = OF_MACHINE.test(name) ? hasSameValue(before, after, changed) : !changed.includes(name);
    if (isKept) continue;
    const value = before === null ? undefined : copyableValue(draft, host, before, changed);
    if (value !== undefined) await draft.set(host, name, value);
    else if (before !== null) {
      draft.blockers.add(`${host} would lose its ${name}, which is not copied because it may be a secret.`);
      draft.instructions.push(...copyInstructions(draft, host, changed));
    } else if (after !== null && !HARMLESS.test(name)) {
      draft.blockers.add(`${host} would inherit ${name} from ${groupOf(after)}, and has no value of its own.`);
      draft.instructions.push(`Set ${name} for ${host} to the value that it uses now.`);
    }
  }
}

/** Of a variable and those that its templates use, directly or not, the ones that the edit gives another assignment. */
function changedSources({ before, after }: Draft, host: string, name: string): readonly string[] {
  const writtenIn = ({ inventory }: Project, each: string): Value | undefined =>
    inventory.valuesOf(host, each)[0]?.written;
  const sources = new Set([name]);
  for (const each of sources) {
    const templates = textsIn(writtenIn(before, each) ?? null).filter(isTemplate);
    const expressions = templates.flatMap((text) => text.match(/\{[{%].*?[}%]\}/gs) ?? []);
    for (const word of expressions.join().match(/\w+/g) ?? []) sources.add(word);
  }
  return [...sources].filter((each) => !isDeepStrictEqual(writtenIn(before, each), writtenIn(after, each)));
}

/** A value that cannot be resolved is the same only if all of its sources are. */
function hasSameValue(before: Resolved | null, after: Resolved | null, changed: readonly string[]): boolean {
  if (before?.kind === 'known' && after?.kind === 'known') return isDeepStrictEqual(before.value, after.value);
  return changed.length === 0;
}

/** A template stays one if it still gives the same value. Undefined for a secret, and for a value that is unknown. */
function copyableValue(draft: Draft, host: string, variable: Resolved, changed: readonly string[]): Value | undefined {
  const { name, written, isConfidential } = variable;
  if (isConfidential || written instanceof Vaulted) return undefined;
  const isReference = typeof written === 'string' && isTemplate(written);
  if (variable.kind === 'unresolved') {
    const keepsSources = changed.every((each) => each === name) && changedIgnoredFiles(draft, host).length === 0;
    return keepsSources ? written : undefined;
  }
  if (isReference && isDeepStrictEqual(draft.after.inventory.render(host, written), variable.value)) return written;
  return isCredentialName(name) ? undefined : variable.value;
}

/** A template is of no use without the variables that it refers to. */
function copyInstructions(draft: Draft, host: string, names: readonly string[]): readonly string[] {
  const variables = names.flatMap((name) => draft.before.inventory.valuesOf(host, name).slice(0, 1));
  const ignored = changedIgnoredFiles(draft, host);
  return [
    ...variables.map((variable) => {
      const encryption = variable.isConfidential ? ', and keep it encrypted' : '';
      return `Copy ${variable.name} from ${locationOf(variable)} to the variables of ${host}${encryption}.`;
    }),
    ...(ignored.length === 0 ? [] : [`Give ${host} the variables that it needs from ${formatList(ignored)}.`]),
  ];
}

/** What a host gains or loses that may not belong to its role: the variables of a group such as `gpu`, and ignored files. */
export function inheritanceWarnings(draft: Draft, host: string): readonly string[] {
  const { before, after } = draft;
  const onlyIn = (one: Inventory, other: Inventory): readonly string[] => {
    const kept = new Set(['all', ...other.groups.chainOf(host).map(({ name }) => name)]);
    const variables = one
      .namesOf(host)
      .filter((name) => !OF_MACHINE.test(name) && !isRoleVariable(name))
      .flatMap((name) => {
        const [group = 'all'] = one.valuesOf(host, name).map(groupOf);
        return kept.has(group) || generalRoleOf(group) !== null ? [] : `${name} of ${group}`;
      });
    const files = changedIgnoredFiles(draft, host).filter((file) => !kept.has(groupOf({ source: file }) ?? 'all'));
    return [...variables, ...files.map((file) => `${file}, which git ignores and fleet-role does not read`)];
  };
  const changes = {
    'no longer': onlyIn(before.inventory, after.inventory),
    now: onlyIn(after.inventory, before.inventory),
  };
  return Object.entries(changes).flatMap(([when, names]) =>
    names.length === 0 ? [] : `${host} ${when} inherits ${formatList(names)}. Check that this suits the machine.`,
  );
}
