import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { marked } from 'marked';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { createProgram } from '#cli/program.js';
import { CHECK_CODES } from '#core/preflight/check.js';
import { statusBlocks } from '#core/report/commands/status.js';
import { readSettings } from '#core/settings/settings.js';
import { RESTART_CHECKS } from '#core/state/restart/overridable-checks.js';
import type { FleetStatus } from '#core/status/status-json.js';
import { tryCommand } from '../helpers/command.js';
import { readmeWorkflows } from '../helpers/readme-workflows.js';
import { workflowProblems } from '../helpers/workflow-schema.js';
import { Workstation } from '../helpers/workstation.js';
import { anchorsOf, blocks, read, root, sectionOf } from './markdown.js';

// Checks the documentation against the code.

const readme = read('README.md');
const pages = [
  'README.md',
  'CHANGELOG.md',
  '.github/CONTRIBUTING.md',
  '.github/SECURITY.md',
  ...readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(md|json)$/.test(name))
    .map((name) => `docs/${name}`),
  ...readdirSync(join(root, 'examples')).map((name) => `examples/${name}/README.md`),
];

test('docs/reference/inputs.md has the inputs and outputs of action.yml', async () => {
  const script = join(root, 'scripts/input-reference.mjs');
  expect(await tryCommand(process.execPath, [script, '--check'])).toMatchObject({ code: 0, stderr: '' });
});

interface Step {
  readonly uses: string;
  readonly with?: Readonly<Record<string, string>>;
}

test.each(
  [...readmeWorkflows(), ...blocks('yaml', read('docs/trouble/recovery.md'))].filter((text) => /^jobs:/m.test(text)),
)('documented workflow %# is valid for GitHub and fleet-role', (text) => {
  expect(workflowProblems(text)).toEqual([]);
  for (const [, uses] of text.matchAll(/uses: *(.*)$/gm)) expect(uses).toMatch(/^[\w.-]+\/[\w.-]+@SHA # vX\.Y\.Z$/);
  const { jobs } = parse(text) as { jobs: Readonly<Record<string, { readonly steps: readonly Step[] }>> };
  const steps = Object.values(jobs).flatMap((job) => job.steps);
  const { inputs } = parse(read('action.yml')) as { inputs: Readonly<Record<string, { readonly default: string }>> };
  for (const { with: given = {} } of steps.filter(({ uses }) => uses.includes('/fleet-role@'))) {
    for (const name of Object.keys(given)) expect(Object.keys(inputs)).toContain(name);
    // Replace the expressions that GitHub would evaluate.
    const values: Readonly<Record<string, string>> = {
      ...given,
      ...(given.host === undefined ? {} : { host: 'node1', mode: 'rejoin' }),
    };
    const value = (name: string): string => values[name]?.replace(/\$\{\{.*/, '') ?? inputs[name]?.default ?? '';
    expect(() => readSettings(value)).not.toThrow();
  }
});

test('docs/reference/checks.md lists every check, in order', () => {
  const codesUnder = (heading: string) => sectionOf('docs/reference/checks.md', heading).match(/(?<=^\| `)[a-z-]+/gm);
  expect(codesUnder('Preflight checks')).toEqual(CHECK_CODES);
  expect(codesUnder('Checks around a restart')).toEqual(expect.arrayContaining([...RESTART_CHECKS]));
});

/** The cells that each column of the status table can show, if a host's fields take every value of the schema. */
function listStatusCells(): ReadonlyMap<string, ReadonlySet<string>> {
  type Field = { readonly enum?: readonly unknown[]; readonly type?: string | readonly string[] };
  const fields: Readonly<Record<string, Field>> = JSON.parse(read('docs/status.schema.json')).$defs.host.properties;
  const working = { name: '', declaredRole: 'server', runningRole: 'server', service: 'running', ready: true };
  const hosts = Object.entries(fields).flatMap(([name, field]) => {
    const values = field.enum ?? (field.type?.includes('boolean') ? [true, false, null] : []);
    return values.map((value) => ({ ...working, [name]: value }));
  });
  const unread = { faultTolerance: null, datastore: null, snapshot: {}, lastApplied: {}, lock: {} };
  const status = { clusters: [{ ...unread, hosts, problems: [] }] } as unknown as FleetStatus;
  const { head, rows } = statusBlocks(status, false).find((block) => block.kind === 'table');
  return new Map(head.map((column, index) => [column, new Set(rows.flatMap((row) => row[index] || []))]));
}

test('docs/reference/status.md explains every value of the table that is not obvious', () => {
  const obvious = {
    DECLARED: 'server agent',
    RUNNING: 'server agent stopped unreachable ?',
    READY: 'yes no ?',
    ETCD: 'leader voter learner unhealthy - ?',
    GUARDS: 'none ?',
  };
  const covered = Object.entries(obvious).flatMap(([name, text]) => text.split(' ').map((each) => `${name} ${each}`));
  let column = '';
  for (const [, name, value] of read('docs/reference/status.md').matchAll(/^\| (?:`([A-Z]+)` )?\| `(.+?)` \|/gm)) {
    column = name ?? column;
    covered.push(`${column} ${value}`);
  }
  const shown = [...listStatusCells()].flatMap(([name, cells]) => [...cells].map((cell) => `${name} ${cell}`));
  expect(covered.sort()).toEqual(shown.sort());
});

test('docs/reference/status.md lists every severity of drift, in order', () => {
  const { severity } = JSON.parse(read('docs/plan.schema.json')).$defs.cluster.properties.drift.properties;
  expect(sectionOf('docs/reference/status.md', 'Drift').match(/(?<=\| `)\w+(?=` \|$)/gm)).toEqual(severity.enum);
});

test.each([
  'messages',
  'reference/checks',
  'reference/cli',
  'reference/drains',
  'reference/inputs',
  'reference/security',
  'reference/status',
  'reference/workflow',
])('the options that %s names exist', (page) => {
  const known = ['--help', ...createProgram(() => {}).options.map(({ long }) => long)];
  const ofK3s = ['--datastore-endpoint', '--etcd-server'];
  const named: string[] = [];
  void marked.walkTokens(marked.lexer(read(`docs/${page}.md`)), (token) => {
    // A span that begins with another word is the command of another program, such as kubectl.
    if (token.type === 'codespan' && /^(?:--|(?:fleet-role|init|move|plan|status) )/.test(token.text))
      named.push(...(token.text.match(/--[\w-]+/g) ?? []));
  });
  expect(named).not.toEqual([]);
  expect(named.filter((option) => ![...known, ...ofK3s].includes(option))).toEqual([]);
});

test.each(pages)('the links and npm scripts in %s exist', (page) => {
  const text = read(page);
  for (const [, target = ''] of text.matchAll(/\]\((?!https?:)([^)]+)\)/g)) {
    const [path = '', anchor] = target.split('#');
    const file = path === '' ? page : join(dirname(page), path);
    expect(existsSync(join(root, file)), target).toBe(true);
    if (anchor !== undefined) expect(anchorsOf(file), target).toContain(anchor);
  }
  const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> };
  for (const [, name = ''] of text.matchAll(/npm run ([a-z0-9-]+)/g)) expect(Object.keys(scripts)).toContain(name);
});

test("the README's workflow plans without secrets, and needs no environment", () => {
  const { jobs, ...shared } = parse(blocks('yaml', readme)[0] ?? '');
  expect(Object.keys(jobs)).toEqual(['plan', 'hosts']);
  expect(JSON.stringify([shared, jobs.plan])).not.toContain('secrets');
  for (const job of Object.values(jobs)) expect(job).not.toHaveProperty('environment');
});

test('docs/README.md lists every page', () => {
  const others = pages.filter((page) => page.startsWith('docs/') && page !== 'docs/README.md');
  expect(others.filter((page) => !read('docs/README.md').includes(`(${relative('docs', page)})`))).toEqual([]);
});

test.each([
  'guide/add-or-remove-nodes',
  'guide/change-roles',
  'guide/github',
  'guide/reboot-or-restart',
  'guide/run-your-playbook',
  'guide/update-or-turn-off',
  'guide/upgrade-k3s',
  'trouble/backups',
  'trouble/repair-server',
  'trouble/troubleshooting',
  'trouble/upgrade-problems',
])('the first section of %s has numbered steps with a code block and without a link', (page) => {
  const [, first] = read(`docs/${page}.md`).split(/^##+ /m);
  const steps = marked.lexer(first).find((token) => token.type === 'list' && token.ordered)?.raw;
  expect(steps).toContain('```');
  expect(steps).not.toContain('](');
});

test("the README's figures are those of the page on performance", () => {
  const page = read('docs/development/performance.md');
  const cases = ['Move a server, 30 hosts', 'Move a server, 1,000 hosts', '`ansible-inventory --list`, 1,000 hosts'];
  const wallTimes = cases.map((name) => page.split(`\n| ${name} | `)[1].split(' | ')[0]);
  expect(sectionOf('README.md', 'Performance').match(/[\d.]+ s\b/g)).toEqual(wallTimes);
});

test('no two pages have the same name', () => {
  const names = pages.filter((page) => page.startsWith('docs/')).map((page) => basename(page));
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});

test('the fleet-role commands in README.md run', { timeout: 60_000 }, async () => {
  const user = await Workstation.create();
  onTestFinished(() => user.close());
  await user.commit({ 'inventory.yml': 'github_runner_cluster:\n  hosts: { mini1: , mini2: , mini3: , mini4: }\n' });
  const [move, init] = readme.match(/(?<=^fleet-role )(?:init|move).*/gm);
  for (const [words, expected] of [
    [move, 'Promote mini4'],
    [init, 'Wrote'],
    ['plan', 'Start managing'],
  ]) {
    const result = await user.run([...words.split(' '), '--yes']);
    expect(result).toMatchObject({ code: 0, stdout: expect.stringContaining(expected) });
  }
});
