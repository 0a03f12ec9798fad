// Completes a report for the reader of a workflow run. Its messages already name the form's fields, in the words of
// messages/workflow-form.ts. This file does the same for the commands that follow an item, and says once per report
// where the form is.

import {
  type CurrentWorkflow,
  currentWorkflow,
  describeForm,
  IN_WORKFLOW_FILE,
  namesForm,
} from '../../messages/workflow-form.js';
import { appendCommands } from '../../operations/advice.js';
import { canRunFromForm } from '../../operations/remedy.js';
import { type Block, type Item, type Line, textBlocks } from '../block.js';

/** Outside a workflow, the blocks are returned as they are. */
export function withWorkflowAdvice(blocks: readonly Block[]): readonly Block[] {
  const workflow = currentWorkflow();
  if (workflow === null) return blocks;
  const worded = blocks.map(wordCommands);
  const texts = worded.map(textOf);
  const first = texts.findIndex((text) => listDirections(workflow, text).length > 0);
  if (first < 0) return worded;
  return worded.toSpliced(first + 1, 0, ...textBlocks(listDirections(workflow, texts.join('\n'))));
}

function wordCommands(block: Block): Block {
  if (block.kind === 'list') return { ...block, items: block.items.map(wordItem) };
  if (block.kind !== 'text') return block;
  return { ...block, lines: block.lines.map((line) => (typeof line === 'string' ? line : wordItem(line))) };
}

/** A manual run is nothing to paste, so it joins the sentence, together with any commands before or after it. */
function wordItem(item: Item): Item {
  const { commands = [], lead, ...rest } = item;
  if (!commands.some(canRunFromForm)) return item;
  return lead === undefined ? { ...rest, text: appendCommands(item.text, commands) } : rest;
}

function textOf(block: Block): string {
  const lineToText = (line: Line): string => (typeof line === 'string' ? line : line.text);
  if (block.kind === 'list') return block.items.map(lineToText).join('\n');
  if (block.kind === 'text') return block.lines.map(lineToText).join('\n');
  return block.kind === 'table' ? block.rows.flat().join('\n') : '';
}

/** How to do on GitHub what the text advises. The text only selects among these lines, and is no part of them. */
function listDirections(workflow: CurrentWorkflow, text: string): readonly Item[] {
  const { formUrl, fileUrl } = workflow;
  const lines: Item[] = [];
  if (namesForm(text)) lines.push({ code: null, text: describeForm(workflow, text), url: formUrl });
  if (text.includes(IN_WORKFLOW_FILE)) {
    const how = `The workflow file is ${fileUrl}. After an edit, start a new run, because a re-run uses the old file.`;
    lines.push({ code: null, text: how, url: fileUrl });
  }
  if (/\brevert (?:its?|that|the)\b/.test(text))
    lines.push({ code: null, text: 'To revert an edit, press "Revert" on its merged pull request, and merge that.' });
  return lines;
}
