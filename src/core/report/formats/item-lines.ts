import { withGivenOptions } from '#core/messages/option-names.js';
import { describeWhereToRun, type Item, prefixLabel } from '../block.js';
import { wrapCommand } from './command-lines.js';
import { escapeInvisible } from './escape.js';
import { layOutParagraph } from './paragraph.js';

/**
 * Renders an item for a terminal: its code, its text, and then each command on a line of its own. In a list, the item
 * gets a bullet and is indented:
 *
 *     - [not-running] k3s is stopped on n2. To start it, run:
 *         # on n2
 *         docker start k3s
 */
export function renderItem(
  item: Item,
  columns: number,
  { isInList }: { readonly isInList: boolean },
): readonly string[] {
  const { code, commands = [], remedy } = item;
  const message = item.lead ?? item.text;
  const text = prefixLabel(item, code === null ? message : `[${code}] ${message}`);
  const indent = isInList ? '  ' : '';
  const commandIndent = `${indent}  `;
  return [
    ...layOutParagraph(isInList ? `- ${text}` : text, columns, indent, remedy),
    ...commands.flatMap(({ command }, index) => [
      ...describeWhereToRun(commands, index).map((comment) => commandIndent + escapeInvisible(comment)),
      ...wrapCommand(item.hasOptions ? command : withGivenOptions(command), columns, commandIndent),
    ]),
  ];
}
