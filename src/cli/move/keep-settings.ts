// A host that changes groups inherits other variables. Most of them belong to the role, but `ansible_user: pi` for the
// group of agents describes machines: without it, neither fleet-role nor Ansible could log in to the promoted host.

import { isDeepStrictEqual } from 'node:util';
import { PREFIX } from '../../fleet/variables.js';
import { isCredentialName } from '../../inventory/credentials.js';
import { type Inventory, isOwn, type Resolved } from '../../inventory/inventory.js';
import { isTemplate } from '../../inventory/templates.js';
import { type Value, Vaulted } from '../../inventory/value.js';
import { locationOf } from '../../problem.js';
import { formatList } from '../../report/text.js';
import type { Draft } from '../inventory-editor/draft.js';
import { generalRoleOf, groupOf } from './groups.js';
import { isRoleVariable } from './role-variables.js';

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
    const isWrittenAlike = isDeepStrictEqual(before?.written, after?.written);
    if (OF_MACHINE.test(name) ? isDeepStrictEqual(effectOf(before), effectOf(after)) : isWrittenAlike) continue;
    const value = before === null ? undefined : copyableValue(before, draft.after.inventory, host);
    if (value !== undefined) await draft.set(host, name, value);
    else if (before !== null) {
      draft.obstacles.add(`${host} would lose its ${name}, which is not copied because it may be a secret.`);
      draft.instructions.push(`Copy ${name} from ${locationOf(before)} to the variables of ${host}.`);
    } else if (after !== null && !HARMLESS.test(name)) {
      draft.obstacles.add(`${host} would inherit ${name} from ${groupOf(after)}, and has no value of its own.`);
      draft.instructions.push(`Set ${name} for ${host} to the value that it uses now.`);
    }
  }
}

function effectOf(variable: Resolved | null): Value | undefined {
  return variable?.kind === 'known' ? variable.value : variable?.written;
}

/** A template stays one if it still gives the same value. Undefined for a secret. */
function copyableValue(variable: Resolved, after: Inventory, host: string): Value | undefined {
  const { name, written, isConfidential } = variable;
  if (isConfidential || written instanceof Vaulted) return undefined;
  const isReference = typeof written === 'string' && isTemplate(written);
  if (isReference && (variable.kind !== 'known' || isDeepStrictEqual(after.render(host, written), variable.value)))
    return written;
  return isCredentialName(name) ? undefined : effectOf(variable);
}

/** What a host gains or loses that may not belong to its role: the variables of a group such as `gpu`, and unread files. */
export function inheritanceWarnings({ before, after }: Draft, host: string): readonly string[] {
  const onlyIn = (one: Inventory, other: Inventory): readonly string[] => {
    const kept = new Set(['all', ...other.groups.chainOf(host).map(({ name }) => name)]);
    const variables = one
      .namesOf(host)
      .filter((name) => !OF_MACHINE.test(name) && !isRoleVariable(name))
      .flatMap((name) => {
        const [group = 'all'] = one.valuesOf(host, name).map(groupOf);
        return kept.has(group) || generalRoleOf(group) !== null ? [] : `${name} of ${group}`;
      });
    const files = one.lockedFilesOf(host).filter(({ file }) => !kept.has(groupOf({ source: file }) ?? 'all'));
    return [...variables, ...files.map(({ file }) => `the encrypted ${file}`)];
  };
  const changes = {
    'no longer': onlyIn(before.inventory, after.inventory),
    now: onlyIn(after.inventory, before.inventory),
  };
  return Object.entries(changes).flatMap(([when, names]) =>
    names.length === 0
      ? []
      : `Warning: ${host} ${when} inherits ${formatList(names)}. Check that this suits the machine.`,
  );
}
