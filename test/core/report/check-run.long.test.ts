import { marked } from 'marked';
import { expect, test } from 'vitest';
import { checkRunOutput } from '#adapters/github/publish.js';
import { buildPlanOutline } from '#core/plan/make-plan.js';
import { buildDocument } from '#core/report/document.js';
import { buildAnnotations } from '#core/report/formats/annotations.js';
import { toMarkdown } from '#core/report/formats/markdown.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import { Facts } from '#core/state/facts.js';
import { withEdit } from '../../helpers/edits.js';
import { runHere } from '../../helpers/run-here.js';
import { INTENT } from '../../model/requests.js';
import { clusterStateOf, desiredOf, fleetOf } from '../../model/run.js';
import { clusterPlanOf, planOf, reportOf, stepOf, unreadableOf } from './builders.js';
import { HOSTILE } from './hostile.js';

const repositoryUrl = 'https://github.example/octo/fleet';

/** Each inventory is `SERVERS | AGENTS`. */
async function check(before: string, after: string, isEnabled = true) {
  const files = (roles: string) => ({
    'hosts.ini': `[server] ${roles.replace('|', '[agent]')} [all:vars] fleet_role_enabled=${isEnabled} `.replaceAll(
      ' ',
      '\n',
    ),
  });
  const { report, verdict } = await withEdit({ base: files(before), head: files(after) }, runHere);
  return { report, verdict, ...checkRunOutput({ ...report, repositoryUrl }, 'messages.md') };
}

test('a plan leads with its purpose, counts only what changes, and says where the roles come from', async () => {
  const { title, summary } = await check('a b c | d', 'a b d | c');
  expect(`${title}\n${summary}`).toMatch(/^Promote d to server and demote c to agent\.\n- Both nodes/);
  expect(summary).toContain('@@ 2 role changes @@');
  expect(summary).toContain('Found 3 servers in the group server, and 1 agent in the group agent.');
  expect((await check('a | b', 'a |')).summary).toContain('Found 1 server in the group server, and no agents.');
});

test('a diff counts and colours the changes, with removals first', async () => {
  const { summary, report } = await check('a b c | d e', 'a b d | c f');
  expect(/```diff\n([^`]*)\n```/.exec(summary)?.[1]?.split('\n')).toEqual([
    '@@ 1 removal, 2 role changes, 1 addition @@',
    '- e  agent → removed from the cluster',
    '! d  agent → server',
    '! c  server → agent',
    '+ f  new agent',
  ]);
  expect(toTerminal(buildDocument(report), { columns: 80, colours: true })).toContain('\x1b[31m- e');
  expect(summary).toContain(`[\`hosts.ini:7\`](${repositoryUrl}/blob/${report.plan.base}/hosts.ini#L7)`);
  expect(summary).toContain(`[\`hosts.ini:4\`](${repositoryUrl}/blob/${report.plan.head}/hosts.ini#L4)`);
});

test('the advice for a new server leads to its promotion, and never to a playbook run as a server', async () => {
  const { summary } = await check('a b c | d', 'a b z | d');
  expect(summary).toContain('First add z as an agent');
  expect(summary).not.toContain('Install k3s from this branch');
  expect((await check('a b c | d', 'a b c | d z')).summary).toContain(
    'Install k3s from this branch. Set up z as an agent',
  );
  expect(await check('a b c | d z', 'a b z | d')).toMatchObject({
    title: expect.stringContaining('Promote z'),
    verdict: { result: 'planned' },
  });
});

test('a tool that adds an agent with a full run gets a pull request that changes nothing else', async () => {
  const files = (hosts: string, version = 'v1.33.6+k3s1') => ({
    'hosts.ini': `[k3s_cluster]\na k3s_control_node=true\n${hosts}\n[all:vars]\nfleet_role_enabled=true\nk3s_release_version=${version}\n`,
  });
  const summary = async (head: ReturnType<typeof files>) =>
    checkRunOutput((await withEdit({ base: files('b'), head }, runHere)).report, 'messages.md').summary;
  expect(await summary(files('b\nz'))).toContain('run the PyratLabs role on the whole cluster');
  for (const head of [files('z'), files('b\nz', 'v1.33.7+k3s1')]) {
    expect(await summary(head)).toContain('First add z as an agent in a separate pull request');
    expect(await summary(head)).not.toContain('on the whole cluster');
  }
});

test('a title states the result or the error', async () => {
  expect((await check('a | b c', 'a | b', false)).title).toBe('Preview: Remove c from the cluster.');
  const { title } = await check('a b c | d', 'a b | c d');
  expect(title).toBe('hosts.ini:5: This edit changes the number of servers from 3 to 2 (a, b).');
  const clusters = [clusterPlanOf({ steps: [stepOf(1, 'node1')] }), clusterPlanOf({ cluster: unreadableOf() })];
  expect(checkRunOutput(reportOf(planOf({ clusters })), null).title).toContain('is no YAML');
});

test('a removed host that is still in the inventory gets a warning on its line', async () => {
  const { report, summary } = await check('a | b c', 'a | b [spare] c');
  expect(buildAnnotations(report.plan)[0]).toMatchObject({ level: 'warning', title: 'removed-still-listed', line: 6 });
  expect(summary).toMatch(/^- Warning: .*\(messages.md#removed-still-listed\)/m);
});

test('a version bump is not called nothing', async () => {
  const { title } = await check(
    'a | b [all:vars] k3s_version=v1.33.4+k3s1',
    'a | b [all:vars] k3s_version=v1.34.3+k3s1',
  );
  expect(title).toMatch(/^No role changes.*v1.33.4.k3s1 → v1.34.3.k3s1 on 2 hosts/);
});

test('an unreachable agent in a successful run is a warning, and is not said to match', () => {
  const notes = [{ code: 'unreachable', message: 'node3 is asleep.', hosts: ['node3'] }] as const;
  const plan = planOf({ mode: 'apply', observed: true, clusters: [clusterPlanOf({ notes }), clusterPlanOf()] });
  expect(checkRunOutput(reportOf(plan), null).summary).toMatch(/every host except node3.*\nWarning: node3 is asleep/);
  expect(buildAnnotations(plan)).toMatchObject([{ level: 'warning', title: 'unreachable' }]);
});

test('newer guards are not drift, and stopping an idle service interrupts nothing', () => {
  const facts = new Facts(clusterStateOf(fleetOf(['SS', 'AA']), desiredOf(['SS', 'AA']), INTENT, []));
  const checkWith = (step: Parameters<typeof stepOf>[2]) =>
    checkRunOutput(
      reportOf(planOf({ clusters: [clusterPlanOf(buildPlanOutline(facts, [], [stepOf(1, 'n2', step)]))] })),
      null,
    );
  expect(checkWith({ action: 'install-guards' }).title).toMatch(/^Update the start-up guards on n2/);
  expect(checkWith({ action: 'stop-service', role: 'server', isIdle: true }).summary).toContain(
    'no jobs are interrupted',
  );
});

test('a first plan shows what was found and the next step, unless fleet-role is enabled', async () => {
  expect((await check('a | b', 'a | b', false)).summary).toMatch(/Agents: b.*a:6443.*sqlite.*fleet-role init/s);
  expect((await check('a | b', 'a | b')).summary).not.toContain('fleet-role init');
});

test('a shortened table keeps the membership steps, in their order', () => {
  const steps = [
    ...Array.from({ length: 1_000 }, (_, index) => stepOf(index + 1, `runner-${index}`)),
    stepOf(1_001, 'old', { action: 'drain' }),
    stepOf(1_002, 'old', { action: 'remove-member' }),
  ];
  const { summary } = checkRunOutput(reportOf(planOf({ clusters: [clusterPlanOf({ steps })] })), null);
  expect(summary).toMatch(/\| 1 \|.*drain old.*Remove old from etcd.*and 802 more/s);
});

test('any file name links into the repository and nowhere else', () => {
  for (const file of ['my lab (old)/hosts', ...HOSTILE.map((text) => text.slice(0, 100))]) {
    const item = { code: null, text: `${file}:3: Wrong.`, locations: [{ file, line: 3 }] };
    const markdown = toMarkdown([{ kind: 'text', lines: [item] }], 9_000, null, { repositoryUrl, commit: 'c' });
    const targets = [...marked(markdown, { async: false }).matchAll(/(?:href|src)="([^"]*)"/g)].map(([, url]) => url);
    expect(targets, markdown).toEqual([expect.stringMatching(new RegExp(`^${repositoryUrl}/blob/c/[^#]*#L3$`))]);
  }
});

test('a restart that is cancelled during its last step is not to be repeated', () => {
  const cluster = clusterPlanOf({ steps: [stepOf(1, 'n1', { action: 'end-maintenance', state: 'done' })] });
  const report = reportOf(planOf({ mode: 'restart', clusters: [cluster] }), { isFinished: true, cancelled: true });
  expect(checkRunOutput(report, null).summary).toContain('Nothing is left to resume');
});

test('an agent that is added beside a move gets a pull request of its own, with any tool', async () => {
  expect((await check('a b c | d', 'b c d | a z')).summary).toContain(
    'First add z as an agent in a separate pull request',
  );
  expect((await check('a b c | d', 'a b c | z')).summary).toContain('Install k3s from this branch');
});
