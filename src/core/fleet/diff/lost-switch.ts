// A variable also vanishes when its file is overwritten, hidden, encrypted or taken out of git. If that turned
// fleet-role off, a green apply would remove every guard. So only an edit that writes `false` does that.

import type { Variable } from '#core/inventory/inventory.js';
import { variablesFiles } from '#core/inventory/variables-files.js';
import type { Problem } from '#core/messages/problem.js';
import { ENABLED, PREFIX } from '../variables.js';
import type { Edit } from './edit.js';

const CONTROLLER = `${PREFIX}role_controller`;

/** Null unless the edit loses the assignment that has enabled fleet-role. `paths` are the files of the head. */
export function findLostSwitch(edit: Edit, paths: readonly string[]): Problem | null {
  const { before, after, baseInventory, inventory } = edit;
  if (before.isEnabled !== true) return null;
  const [own] = baseInventory.valuesOf(before.hosts[0]?.name ?? '', ENABLED);
  let lost: Variable | undefined;
  if (isSet(own)) {
    // A template such as `{{ managed | default(false) }}` turns false when its own variable vanishes.
    const [now] = inventory.valuesOf(after.hosts[0]?.name ?? '', ENABLED);
    const inTemplate = after.isEnabled ? [] : (String(now?.written).match(/\w+/g) ?? []);
    [lost] = [ENABLED, ...inTemplate].flatMap((name) => findLost(edit, name) ?? []);
  } else if (!after.isEnabled) {
    // Deleting the line of its switch is a usual way to turn the role controller off. Losing the whole file is not.
    lost = findLost(edit, CONTROLLER);
    if ([...inventory.paths, ...variablesFiles(paths).values()].flat().includes(lost?.file ?? '')) return null;
  }
  return lost === undefined ? null : describeLoss(edit, lost);
}

function describeLoss({ after }: Edit, { name, file }: Variable): Problem {
  const wayOut = `To turn fleet-role off and remove the guards, set ${name} to false instead.`;
  // The file may still be there, but hidden by a new directory or named after a former group.
  const unread = after.warnings.find((each) => each.code === 'unread-variables' && each.file === file);
  const place = { file, line: null, hosts: [] };
  if (unread !== undefined)
    return { code: 'unread-variables', message: `${unread.message} ${wayOut}`, namesFile: true, ...place };
  const message = `${after.name} no longer gets ${name} from this file. Restore it. ${wayOut}`;
  return { code: 'bad-value', message, ...place };
}

/** The deciding assignment of the base, unless the head has one in its place. */
function findLost({ before, after, baseInventory, inventory }: Edit, name: string): Variable | undefined {
  const [was, ...overridden] = baseInventory.valuesOf(before.hosts[0]?.name ?? '', name);
  const [now] = inventory.valuesOf(after.hosts[0]?.name ?? '', name);
  // A `false` that was there already, such as one for all hosts, says nothing about this edit.
  const wasThere = overridden.some(({ source, written }) => source === now?.source && written === now.written);
  return !isSet(now) || (wasThere && !after.isEnabled) ? was : undefined;
}

const isSet = (variable: Variable | undefined): boolean => (variable?.written ?? '') !== '';
