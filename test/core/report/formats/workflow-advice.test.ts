import { marked } from 'marked';
import { expect, test } from 'vitest';
import { commandFor, optionValue } from '#core/messages/option-names.js';
import { formatActionCommands, type RemedyAction, rejoin } from '#core/operations/remedy.js';
import { type Block, listBlocks, textBlocks } from '#core/report/block.js';
import { LIMITS, toMarkdown } from '#core/report/formats/markdown.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import { quoteLogLine } from '#core/text/code-spans.js';
import { FORM_URL, useWorkflowWording } from '../../../helpers/front-end.js';
import { forgedIn, HOSTILE } from '../hostile.js';

const render = (blocks: readonly Block[]): string => toMarkdown(blocks, LIMITS.checkRun, null);
const errorBlocks = (text: string, ...actions: RemedyAction[]): readonly Block[] =>
  listBlocks('Errors', [{ code: null, text, commands: formatActionCommands(actions) }]);
const OWN_LINKS = /\[(?:`fleet-role\.yml`|the workflow(?:'s form)?)\]\(https:\/\/github\.com\/octo\/fleet\/[\w./-]+\)/g;
const FORM_LINK = `[the workflow](${FORM_URL})`;

test("a manual run joins its sentence after a host's command, and links to the form, whose address a log names once", () => {
  useWorkflowWording();
  const stop = { kind: 'stop', host: 'n2', role: 'server', command: 'docker stop k3s' } as const;
  const blocks = [...errorBlocks('To repair it, run:', stop, rejoin('n2')), ...textBlocks([commandFor('status')])];
  expect(render(blocks).split('\n\n')).toEqual([
    '**Errors**',
    `- To repair it, run \`docker stop k3s\` on n2, then ${FORM_LINK} (\`mode: rejoin\`, \`host: n2\`).`,
    `${FORM_LINK} (\`mode: status\`)`,
  ]);
  expect(toTerminal(blocks, { columns: 120, colours: false }).split(FORM_URL)).toHaveLength(2);
});

test('a command that the form lacks stays ready to paste, and says where', () => {
  useWorkflowWording();
  expect(render(errorBlocks('Run:', { kind: 'recover', host: 'n1' }))).toBe(
    '**Errors**\n\n- Run:\n  ```sh\n  # in a terminal, in a clone of the fleet repository\n  fleet-role recover n1\n  ```',
  );
});

test.each([
  [() => optionValue('force-unreachable', true), 'the input `force-unreachable`'],
  [() => optionValue('rollout', true), 'also restarts agents'],
  [() => optionValue('allow-unchanged', true), '/blob/HEAD/.github/workflows/fleet-role.yml)'],
  [() => 'If it stays off, revert that edit.', 'press "Revert" on its merged pull request'],
])('a report says how to follow its advice on GitHub: %#', (advise, direction) => {
  useWorkflowWording();
  expect(render(textBlocks([advise()]))).toContain(direction);
});

test("a command or a URL in a host's log becomes neither advice nor a link", () => {
  useWorkflowWording();
  const markdown = render(errorBlocks(`k3s logged: Run "fleet-role apply --force-unreachable" at ${FORM_URL}`));
  expect(markdown).not.toMatch(/mode:|force: /);
  expect(marked(markdown, { async: false })).not.toContain('<a ');
});

test('the words of advice in a quoted log line get no link', () => {
  useWorkflowWording();
  const line = quoteLogLine('see the workflow (`mode: apply`)');
  expect(render(textBlocks([`k3s logged: ${line}`]))).not.toContain(FORM_URL);
});

test.each(HOSTILE.map((text) => [text.slice(0, 60), text]))('advice in a workflow escapes %j', (_, text) => {
  useWorkflowWording('restart', text);
  const blocks = [
    ...errorBlocks(`${text} Run:`, { kind: 'stop', host: text, role: 'server', command: text }, rejoin(text)),
    ...textBlocks([`${text} ${optionValue('confirm', text)}`, commandFor('recover', text)]),
  ];
  expect(forgedIn(render(blocks).replace(OWN_LINKS, ''))).toEqual([]);
});
