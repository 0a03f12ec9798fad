import { parseDocument, visit } from 'yaml';
import { formatList } from '#core/text/lists.js';
import { isActionReference, PLACEHOLDER_ACTION } from '../workflow/action-reference.js';
import type { Step } from './common-steps.js';

/** Asks to pin the actions that are named by a tag or a branch, including any that the user has added. */
export function pinSteps(workflow: string, path: string): readonly Step[] {
  const movable = new Set<string>();
  visit(parseDocument(workflow), {
    Pair(_, { key, value }) {
      const action = String(key) === 'uses' ? String(value) : '';
      if (isActionReference(action) && action !== PLACEHOLDER_ACTION && !/@[0-9a-f]{40}$/i.test(action))
        movable.add(action);
    },
  });
  if (movable.size === 0) return [];
  return [
    [
      `In ${path}, pin ${formatList([...movable], movable.size)} to a full commit SHA. Anyone who can move a tag or a branch can read the job's secrets.`,
    ],
  ];
}
