// Completes a report for the reader of a workflow run. Its messages already name the form's fields, in the words of
// core/messages/workflow-form.ts. This file does the same for the commands that follow an item, and says where the form
// is: Markdown links the advice to it, and a log names its address once.

import {
  type CurrentWorkflow,
  currentWorkflow,
  describeFields,
  FORM_MENTION,
  IN_WORKFLOW_FILE,
} from '#core/messages/workflow-form.js';
import { appendCommands } from '#core/operations/advice.js';
import { canRunFromForm } from '#core/operations/remedy.js';
import { CODE_SPAN } from '#core/text/code-spans.js';
import { type Block, fold, type Item, type Line, textBlocks } from '../block.js';

const HOW_TO_REVERT = 'To revert an edit, press "Revert" on its merged pull request, and merge that.';

/** Outside a workflow, the blocks are returned as they are. */
export function withWorkflowAdvice(blocks: readonly Block[], { linksForm = false } = {}): readonly Block[] {
  const workflow = currentWorkflow();
  if (workflow === null) return blocks;
  const worded = blocks.map(wordCommands);
  const texts = worded.map(textOf);
  const text = texts.join('\n');
  const first = texts.findIndex((each) => listDirections(workflow, each, linksForm).length > 0);
  const directions = textBlocks(listDirections(workflow, text, linksForm));
  const reverts = /\brevert (?:its?|that|the)\b/.test(text) ? fold(textBlocks([HOW_TO_REVERT])) : [];
  return [...worded.toSpliced(first + 1, 0, ...directions), ...(linksForm ? reverts : [])];
}

/** Links the first mention of the form in a line of Markdown. A code span may quote any text, so it is skipped. */
export function linkForm(markdown: string): string {
  const formUrl = currentWorkflow()?.formUrl;
  const pieces = markdown.matchAll(new RegExp(`${CODE_SPAN}|${FORM_MENTION.source}`, 'g'));
  const mention = [...pieces].find(({ groups }) => groups?.fence === undefined);
  if (formUrl === undefined || mention === undefined) return markdown;
  const { index, 0: words } = mention;
  return `${markdown.slice(0, index)}[${words}](${formUrl})${markdown.slice(index + words.length)}`;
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
function listDirections({ formUrl, fileUrl }: CurrentWorkflow, text: string, linksForm: boolean): readonly Line[] {
  const lines: Line[] = [];
  if (FORM_MENTION.test(text)) {
    if (!linksForm) lines.push(`The workflow's form is under "Run workflow" at ${formUrl}.`);
    lines.push(...describeFields(text));
  }
  if (text.includes(IN_WORKFLOW_FILE)) {
    const how = `The workflow file is ${fileUrl}. After an edit, start a new run, because a re-run uses the old file.`;
    lines.push({ code: null, text: how, url: fileUrl });
  }
  return lines;
}
