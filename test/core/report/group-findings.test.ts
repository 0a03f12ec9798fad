import { expect, test } from 'vitest';
import type { Refusal } from '#core/operations/refusal.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { buildDocument } from '#core/report/document.js';
import { LIMITS, toMarkdown } from '#core/report/formats/markdown.js';
import { planToJson } from '#core/report/formats/plan-json.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import { groupFindings } from '#core/report/group-findings.js';
import { clusterOf, clusterPlanOf, hostOf, planOf, reportOf } from './builders.js';

const refusal = (host: string, message = `sudo failed on ${host}.`): Refusal => ({
  code: 'unreachable',
  message,
  hosts: [host],
});
const problem = (host: string, line: number) => ({
  code: 'unknown-role' as const,
  message: `${host} has an invalid role.`,
  hosts: [host],
  file: 'hosts.yml',
  line,
});

function render(cluster: Partial<ClusterPlan>) {
  const plan = planOf({ clusters: [clusterPlanOf(cluster)] });
  const blocks = buildDocument(reportOf(plan));
  return {
    terminal: toTerminal(blocks, { columns: 200, colours: false }),
    markdown: toMarkdown(blocks, LIMITS.checkRun, 'messages.md'),
    json: planToJson(plan),
  };
}

test('one cause on five hosts is printed once, and the JSON keeps all five', () => {
  const refusals = ['n1', 'n2', 'n3', 'n4', 'n10'].map((host) => refusal(host));
  const { terminal, markdown, json } = render({ refusals });
  expect(terminal).toContain('[unreachable] sudo failed on n1. The same applies to n2, n3, n4 and n10.');
  for (const text of [terminal, markdown]) expect(text.match(/sudo failed/g)).toHaveLength(1);
  expect(json).toMatchObject({ clusters: [{ refusals }] });
});

test("grouping ignores each host's own address, but keeps different causes apart", () => {
  const hosts = ['n1', 'n2'].map((name, index) => ({
    ...hostOf(name),
    connection: { ...hostOf(name).connection, host: `10.0.0.${index + 1}` },
  }));
  const refusals = [
    refusal('n1', 'n1 (root@10.0.0.1:22) timed out.'),
    refusal('n2', 'n2 (root@10.0.0.2:22) timed out.'),
    refusal('n3'),
  ];
  expect(groupFindings(refusals, clusterOf({ hosts })).map(({ text }) => text)).toEqual([
    'n1 (root@10.0.0.1:22) timed out. The same applies to n2.',
    'sudo failed on n3.',
  ]);
});

test('the first inventory error shows its code and every location', () => {
  const { terminal, markdown } = render({
    cluster: clusterOf({ valid: false, problems: [problem('n1', 3), problem('n2', 5)] }),
  });
  expect(terminal).toContain(
    '[unknown-role] hosts.yml:3: n1 has an invalid role. The same applies to n2 (hosts.yml:5).',
  );
  expect(markdown).toContain('(messages.md#unknown-role)');
});

test('an identical message for several hosts is printed once, even if it names one of them', () => {
  const refusals = ['n1', 'n2'].map((host) => refusal(host, 'n1 is down.'));
  expect(groupFindings(refusals, clusterOf({}))).toEqual([{ code: 'unreachable', text: 'n1 is down.' }]);
});
