import { expect, test } from 'vitest';
import { withContinuityProblems } from '#core/fleet/diff/continuity.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { planInputs } from '#core/plan/inputs/plan-inputs.js';
import { makePlan } from '#core/plan/make-plan.js';
import { lineText } from '#core/report/block.js';
import type { RunReport } from '#core/report/run-report.js';
import { drawTimeline } from '#core/report/sections/timeline.js';
import { listSummaryLines } from '#core/report/summary/summary.js';
import type { Intent } from '#core/state/cluster-state.js';
import { INTENT } from '../../model/requests.js';

// The summary for each kind of edit. The expected text is in summaries.md.

const INVENTORY = `k3s_cluster:
  vars:
    k3s_version: v1.33.4+k3s1
    token: secret
    github_runner_cluster_role_controller: true
  children:
    server:
      hosts:
        mini-1:
        mini-2:
        mini-3:
    agent:
      hosts:
        mini-4:
        mini-5:
`;

const swap = (text: string, one: string, other: string): string =>
  text.replace(`${one}:`, '@:').replace(`${other}:`, `${one}:`).replace('@:', `${other}:`);
const without = (text: string, name: string): string => text.replace(`        ${name}:\n`, '');
const toServers = (text: string, ...names: readonly string[]): string =>
  names.reduce((all, name) => without(all, name).replace('    agent:', `        ${name}:\n    agent:`), text);
const toAgents = (text: string, ...names: readonly string[]): string =>
  names.reduce((all, name) => `${without(all, name)}        ${name}:\n`, text);
const off = (text: string): string => text.replace('role_controller: true', 'role_controller: false');

/** An inventory for the exadev.github_runner collection, in which host order determines the servers. */
const ordered = (hosts: number): string =>
  `github_runner_cluster:\n  vars:\n    github_runner_cluster_role_controller: true\n  hosts:\n${Array.from({ length: hosts }, (_, index) => `    mini-${index + 1}:\n`).join('')}`;

type Edit = readonly [name: string, edit: (text: string) => string, start?: (text: string) => string];

const EDITS: readonly Edit[] = [
  ['the server role moves from mini-2 to mini-4', (text) => swap(text, 'mini-2', 'mini-4')],
  ['the first server moves to mini-4', (text) => swap(text, 'mini-1', 'mini-4')],
  ['two servers move at once', (text) => swap(swap(text, 'mini-1', 'mini-4'), 'mini-2', 'mini-5')],
  ['all agents become servers', (text) => toServers(text, 'mini-4', 'mini-5')],
  ['three servers become one', (text) => toAgents(text, 'mini-2', 'mini-3')],
  [
    'one server becomes three',
    (text) => toServers(text, 'mini-2', 'mini-3'),
    (text) => toAgents(text, 'mini-2', 'mini-3'),
  ],
  ['the only server moves', (text) => swap(text, 'mini-1', 'mini-2'), (text) => toAgents(text, 'mini-2', 'mini-3')],
  [
    'the only server moves, and a machine is added',
    (text) => `${swap(text, 'mini-1', 'mini-2')}        mini-6:\n`,
    (text) => toAgents(text, 'mini-2', 'mini-3'),
  ],
  ['one server too many', (text) => toServers(text, 'mini-4')],
  ['one server too few', (text) => toAgents(text, 'mini-3')],
  ['an agent is added', (text) => `${text}        mini-6:\n`],
  ['two servers are added', (text) => text.replace('    agent:', '        mini-6:\n        mini-7:\n    agent:')],
  ['an agent is removed', (text) => without(text, 'mini-5')],
  ['a server is replaced by a new machine', (text) => text.replace('mini-2:', 'mini-6:')],
  ['a new machine replaces the first server', (text) => text.replace('mini-1:', 'mini-6:')],
  [
    'the machine of a removed agent is given the name of a server',
    (text) =>
      without(text, 'mini-4').replace(
        '{ ansible_host: 10.0.0.2 }',
        '{ ansible_host: mini-4, fleet_role_previous_name: mini-4 }',
      ),
    (text) => text.replace('mini-2:', 'mini-2: { ansible_host: 10.0.0.2 }'),
  ],
  ['a server is removed, and an agent takes its place', (text) => toServers(without(text, 'mini-2'), 'mini-4')],
  ['servers change their order', (text) => swap(text, 'mini-2', 'mini-3')],
  ['a machine is renamed', (text) => text.replace('mini-4:', 'mini-04:')],
  ['the address of an agent changes', (text) => text.replace('mini-4:', 'mini-4: { ansible_host: 10.0.0.4 }')],
  ['the address of a server changes', (text) => text.replace('mini-2:', 'mini-2: { ansible_host: 10.0.0.2 }')],
  [
    'api_endpoint points to a demoted server',
    (text) => swap(text, 'mini-1', 'mini-4'),
    (text) => text.replace('    token:', '    api_endpoint: mini-1\n    token:'),
  ],
  ['the SSH user changes', (text) => text.replace('    token:', '    ansible_user: k3s\n    token:')],
  ['nothing changes', (text) => text],
  ['only a comment changes', (text) => `${text}# end\n`],
  ['another variable changes', (text) => text.replace('v1.33.4', 'v1.33.5')],
  ['fleet-role is enabled', (text) => text, off],
  ['fleet-role is disabled', off],
  [
    'servers are removed in the edit that disables fleet-role',
    (text) => off(without(without(text, 'mini-2'), 'mini-3')),
  ],
  ['the API port changes', (text) => text.replace('    token:', '    api_port: 7443\n    token:')],
  ['a server moves while fleet-role is disabled', (text) => swap(text, 'mini-2', 'mini-4'), off],
  ['a value is misspelt', (text) => text.replace('role_controller: true', 'role_controller: yess')],
  ['the name of a variable is misspelt', (text) => text.replace('role_controller:', 'role_controler:')],
  ['a line is indented wrongly', (text) => text.replace('        mini-2:', '      mini-2:')],
  ['a host is in both groups', (text) => `${text}        mini-1:\n`],
  ['the name of a group is misspelt', (text) => text.replace('server:', 'sever:')],
  ['an Ansible variable is misspelt', (text) => text.replace('mini-4:', 'mini-4: { ansible_hots: a }')],
  ['an address is invalid', (text) => text.replace('mini-4:', 'mini-4: { ansible_host: 192.168.1.1222 }')],
  ['hosts are added to an inventory that assigns roles by order', () => ordered(5), () => ordered(3)],
  ['a merge conflict is unresolved', (text) => text.replace('        mini-2:', '<<<<<<< HEAD\n        mini-2:')],
  [
    'a broken inventory is fixed',
    (text) => text.replace('hostz:', 'hosts:'),
    (text) => text.replace('hosts:', 'hostz:'),
  ],
  ['no server is left', (text) => toAgents(text, 'mini-1', 'mini-2', 'mini-3')],
];

const SETTINGS = {
  inventory: null,
  clusterGroups: [],
  serverGroups: [],
  agentGroups: [],
  vaultPassword: null,
};

async function summarize([, edit, start = (text) => text]: Edit, intent: Partial<Intent> = {}): Promise<string> {
  const texts = [start(INVENTORY), edit(start(INVENTORY))].map((text, index) =>
    index === 1 && start !== undefined && edit.toString() === '(text) => text'
      ? text.replace('role_controller: false', 'role_controller: true')
      : text,
  );
  const [base, head] = await Promise.all(
    texts.map(async (text, index) => {
      const usual = index === 0 ? null : 'inventory.yml';
      const commit = String(index).repeat(40);
      const entry = { type: 'file', oid: text, size: text.length } as const;
      const read = async (): Promise<ReadonlyMap<string, Uint8Array>> =>
        new Map([['inventory.yml', new TextEncoder().encode(text)]]);
      const files = { commit, entries: new Map([['inventory.yml', entry]]), read };
      return (await readFleet(files as never, SETTINGS, usual)).fleet;
    }),
  );
  if (base === undefined || head === undefined) throw new Error('nothing was read');
  const inputs = planInputs(
    withContinuityProblems(head, base, () => true),
    { commit: base.commit, fleet: base, unreadable: null },
    { preview: true },
  );
  const clusters = inputs.map((input) => makePlan(input, { ...INTENT, mode: 'plan', ...intent }, null));
  const plan = {
    mode: 'plan',
    base: base.commit,
    head: head.commit,
    inventory: head.inventory,
    observed: false,
    clusters,
  } as const;
  const report: RunReport = {
    plan,
    dryRun: false,
    isFinished: true,
    waitsFor: null,
    failures: [],
    cancelled: false,
    isWorkTree: true,
    sameInventory: texts[0] === texts[1],
    outside: [],
    movedBase: null,
    explanation: null,
    fitness: new Map(),
  };
  return clusters
    .flatMap((cluster) => [
      ...listSummaryLines(report, cluster).map(lineText),
      ...drawTimeline(cluster).map((line) => `    ${line}`),
    ])
    .join('\n');
}

test('the summary describes each kind of edit', async () => {
  const summaries = await Promise.all(EDITS.map(async (edit) => `## ${edit[0]}\n\n${await summarize(edit)}\n`));
  await expect(summaries.join('\n')).toMatchFileSnapshot('summaries.md');
});
