import { marked } from 'marked';
import { expect, test } from 'vitest';
import type { Block } from '#core/report/block.js';
import { buildDocument, formatTitle } from '#core/report/document.js';
import { escapeInvisible } from '#core/report/formats/escape.js';
import { LIMITS, toMarkdown } from '#core/report/formats/markdown.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import { changeOf, clusterOf, clusterPlanOf, hostOf, planOf, reportOf, stepOf } from '../builders.js';
import { forgedIn, HOSTILE, hiddenIn } from '../hostile.js';

test('message codes are linked if a documentation URL is given', () => {
  const blocks: readonly Block[] = [{ kind: 'list', title: 'Refused', items: [{ code: 'no-quorum', text: 'Wait.' }] }];
  expect(toMarkdown(blocks, 1_000, null)).toBe('**Refused**\n\n- **no-quorum**: Wait.');
  expect(toMarkdown(blocks, 1_000, 'https://x.example/m.md')).toContain(
    '[**no-quorum**](https://x.example/m.md#no-quorum)',
  );
});

test.each([LIMITS.checkRun, 2_000, 300])(
  'a report for 1,000 hosts fits in %i bytes and marks the omissions',
  (bytes) => {
    const names = Array.from({ length: 1_000 }, (_, at) => `runner-${at}.rack.example.net`);
    const cluster = clusterOf({ hosts: names.map((name) => hostOf(name)) });
    const steps = names.map((name, at) => stepOf(at + 1, name));
    const plan = planOf({
      clusters: [clusterPlanOf({ cluster, changes: names.map((name) => changeOf(name)), steps })],
    });
    const text = toMarkdown(buildDocument(reportOf(plan)), bytes, null);
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(bytes);
    expect(text).toMatch(/and \d+ more|…$/);
  },
);

test.each(HOSTILE.map((text) => [text.slice(0, 60), text]))('a report escapes %j', (_, text) => {
  const finding = { message: text, file: text, line: 3, hosts: [text] };
  const cluster = clusterOf({
    name: text,
    discoverySummary: text,
    servers: [text],
    hosts: [hostOf(text, 'server')],
    warnings: [{ ...finding, code: 'bootstrap-moved' }],
  });
  const changes = [changeOf(text, { cause: { commit: 'head', file: text, line: 3, reason: text, subject: null } })];
  const steps = [stepOf(1, text, { why: text })];
  const refusals = [{ code: 'unreachable' as const, message: text, hosts: [text] }];
  const bad = clusterOf({ name: text, valid: false, problems: [{ ...finding, code: 'unknown-role' }] });
  const clusters = [clusterPlanOf({ cluster, changes, steps, refusals }), clusterPlanOf({ cluster: bad })];
  const failures = [{ step: `drain ${text}`, cause: text, fix: text }];
  const plan = planOf({ mode: 'apply', inventory: text, clusters });
  for (const report of [reportOf(plan), reportOf(plan, { failures }), reportOf({ ...plan, mode: 'plan' })]) {
    const blocks = buildDocument(report);
    expect(forgedIn(toMarkdown(blocks, LIMITS.checkRun, null))).toEqual([]);
    expect(hiddenIn(toTerminal(blocks, { columns: 100, colours: false }))).toEqual([]);
    expect(hiddenIn(escapeInvisible(formatTitle(report)))).toEqual([]);
  }
});

const SETTING = 'files: {{ enabled | default(false) | bool }}';

test.each([
  { kind: 'text', lines: [SETTING] },
  { kind: 'list', title: 'Warnings', items: [{ code: null, text: SETTING }] },
  { kind: 'table', title: 'Checks', head: ['fix'], rows: [[SETTING]] },
])('a line to copy is rendered as it was written, in a $kind', (block) => {
  const html = marked.parse(toMarkdown([block], 1000, null), { async: false });
  expect(html.replace(/<[^>]+>/g, '')).toContain(SETTING);
});

test("a local command after a host's command has a heading of its own", () => {
  const commands = [
    { host: null, command: 'fleet-role apply' },
    { host: 'n2', command: 'hostnamectl set-hostname n2' },
    { host: null, command: 'fleet-role status' },
    { host: null, command: 'fleet-role apply' },
  ];
  const blocks: readonly Block[] = [{ kind: 'list', title: 'Errors', items: [{ code: null, text: 'Run:', commands }] }];
  for (const text of [toMarkdown(blocks, 1_000, null), toTerminal(blocks, { columns: 80, colours: false })])
    expect
      .soft(text.replace(/\n +/g, '\n').replace('```sh\n', ''))
      .toContain(
        'Run:\nfleet-role apply\n# on n2\nhostnamectl set-hostname n2\n# in the fleet repository\nfleet-role status\nfleet-role apply',
      );
});
