// A host that changes groups inherits other variables. Most of them belong to the role, but `ansible_user: pi` for the
// group of agents describes machines: without it, neither fleet-role nor Ansible could log in to the promoted host.
// Such a value is therefore copied to the host.

import { isDeepStrictEqual } from 'node:util';
import { PREFIX } from '#core/fleet/variables.js';
import { type Inventory, isOwn, type Resolved } from '#core/inventory/inventory.js';
import { isTemplate } from '#core/inventory/templates.js';
import { textsIn, type Value, Vaulted } from '#core/inventory/value.js';
import { locationOf } from '#core/messages/problem.js';
import { formatList } from '#core/text/lists.js';
import { isCredentialName } from '#core/text/secret-names.js';
import type { Draft } from '#workstation/inventory-editor/draft.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { generalRoleOf, groupOfFile, groupsOf } from './role-groups.js';
import { isRoleVariable } from './role-variables.js';
import { changedIgnoredFiles } from './unread-files.js';

/** The variables that describe a machine and not its role: how to log in, its node name, and where k3s is installed. */
const MACHINE_VARIABLE = new RegExp(
  `^(?:ansible_(?!group_priority)\\w+|k3s_server_location|${PREFIX}(?:node_(?:mode|name|address)|runtime|(?:data_)?dir|compose_(?:project|files)|(?:agent_)?container_name|docker_context|tailnet_domain))$`,
);
/** A host that works without these also works with them. */
const HARMLESS_TO_INHERIT = /^ansible_(?:become|become_pass(?:word)?|python_interpreter)$/;

/** Sets on a moved host what it would otherwise lose: its own variables, and inherited ones about the machine. */
export async function keepSettings(draft: Draft, host: string): Promise<void> {
  const names = new Set([...draft.before.inventory.namesOf(host), ...draft.after.inventory.namesOf(host)]);
  for (const name of names) {
    const wasOwn = draft.before.inventory.valuesOf(host, name).some(isOwn);
    if (wasOwn || MACHINE_VARIABLE.test(name)) await keepVariable(draft, host, name);
  }
}

async function keepVariable(draft: Draft, host: string, name: string): Promise<void> {
  const before = draft.before.inventory.resolve(host, name);
  const after = draft.after.inventory.resolve(host, name);
  const changed = findChangedSources(draft, host, name);
  // A machine's variable must keep its value. Any other only has to keep its assignment, which may be a template.
  const isKept = MACHINE_VARIABLE.test(name) ? hasSameValue(before, after, changed) : !changed.includes(name);
  if (isKept) return;

  if (before === null) {
    // The host gains the variable. It has used a default so far, so there is no value to copy.
    if (after === null || HARMLESS_TO_INHERIT.test(name)) return;
    draft.blockers.add(`${host} would inherit ${name} from ${after.group}, which may be wrong for this machine.`);
    draft.instructions.push(`Set ${name} for ${host} to the value that it uses now.`);
    return;
  }

  const value = copyableValue(draft, host, before, changed);
  if (value !== undefined) return draft.set(host, name, value);
  draft.blockers.add(`${host} would lose its ${name}, which is not copied because it may be a secret.`);
  draft.instructions.push(...copyInstructions(draft, host, changed));
}

/**
 * The sources of a variable are the variable itself and those that its templates use, directly or not. This returns the
 * ones that the edit gives another assignment.
 */
function findChangedSources({ before, after }: Draft, host: string, name: string): readonly string[] {
  const writtenIn = ({ inventory }: Project, each: string): Value | undefined =>
    inventory.valuesOf(host, each)[0]?.written;
  // Every word within `{{ }}` or `{% %}` counts as a variable. The loop also visits the names that it adds.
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

/**
 * The value to set on the host. A template is copied as it is if it still gives the same result, and otherwise its old
 * result is. Undefined for a secret, and for a value that is unknown.
 */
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

/** A template is of no use without the variables that it refers to, so `names` includes those. */
function copyInstructions(draft: Draft, host: string, names: readonly string[]): readonly string[] {
  const variables = names.flatMap((name) => draft.before.inventory.valuesOf(host, name).slice(0, 1));
  const instructions = variables.map((variable) => {
    const encryption = variable.isConfidential ? ', and keep it encrypted' : '';
    return `Copy ${variable.name} from ${locationOf(variable)} to the variables of ${host}${encryption}.`;
  });
  const ignored = changedIgnoredFiles(draft, host);
  if (ignored.length > 0) instructions.push(`Give ${host} the variables that it needs from ${formatList(ignored)}.`);
  return instructions;
}

/** Warns about what a host gains or loses that may not belong to its role, such as the variables of a group `gpu`. */
export function inheritanceWarnings(draft: Draft, host: string): readonly string[] {
  const warn = (when: string, names: readonly string[]): readonly string[] =>
    names.length === 0 ? [] : [`${host} ${when} inherits ${formatList(names)}. Check that this suits the machine.`];
  const lost = listInheritedOnlyIn(draft.before.inventory, draft.after.inventory, draft, host);
  const gained = listInheritedOnlyIn(draft.after.inventory, draft.before.inventory, draft, host);
  return [...warn('no longer', lost), ...warn('now', gained)];
}

/** The variables and ignored files of the groups that the host has in `inventory`, but not in `other`. */
function listInheritedOnlyIn(inventory: Inventory, other: Inventory, draft: Draft, host: string): readonly string[] {
  const groupsInOther = new Set(['all', ...groupsOf(other, host)]);
  const inherited: string[] = [];
  for (const name of inventory.namesOf(host)) {
    if (MACHINE_VARIABLE.test(name) || isRoleVariable(name)) continue;
    const group = inventory.valuesOf(host, name)[0]?.group ?? 'all';
    // The variables of a plain role group, such as `agents`, are meant to change with the role.
    if (!groupsInOther.has(group) && generalRoleOf(group) === null) inherited.push(`${name} of ${group}`);
  }
  for (const file of changedIgnoredFiles(draft, host)) {
    const group = groupOfFile(file) ?? 'all';
    if (!groupsInOther.has(group)) inherited.push(`${file}, which git ignores and fleet-role does not read`);
  }
  return inherited;
}
