// Freezes a release's public interface: node test/compatibility/contract/record.mjs NAME CHECKOUT
// Run it once per release. Fixtures of earlier releases are never recorded again.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parse } from 'yaml';

const PREFIX = 'github_runner_cluster_';
const [release, checkout] = process.argv.slice(2);
if (checkout === undefined) throw new Error('usage: record.mjs NAME CHECKOUT');
const bundle = resolve(checkout, 'dist/index.js');
const isFirstRelease = release === 'f513c13';
const read = (...paths) => readFileSync(paths.map((path) => join(checkout, path)).find(existsSync), 'utf8');
const matches = (text, pattern) => [...new Set([...text.matchAll(pattern)].map(([, found]) => found))];
const literals = (text, start) => matches(text.split(start)[1].split(';')[0], /'([a-z0-9_-]+)'/g);

function examples() {
  const names = readdirSync(join(checkout, 'examples')).filter((name) => name !== 'node' && name !== 'renovate');
  return names.map((name) => {
    const paths = readdirSync(join(checkout, 'examples', name), { recursive: true }).filter((path) =>
      path.endsWith('.yml'),
    );
    const files = Object.fromEntries(paths.map((path) => [path, read(`examples/${name}/${path}`)]));
    const inputs = name === 'two-clusters' ? { 'cluster-groups': 'berlin, lisbon' } : {};
    return { name: `example ${name}`, inputs, commits: [files, {}] };
  });
}

function scenarios() {
  const controller = isFirstRelease ? '@controller' : '@role_controller';
  const text = readFileSync(new URL('scenarios.yml', import.meta.url), 'utf8');
  return Object.entries(parse(text.replaceAll('CONTROLLER', controller).replaceAll('@', PREFIX)))
    .filter(([, { only = release, except }]) => only === release && except !== release)
    .map(([name, { files, edit, inputs = {} }]) => ({
      name,
      inputs,
      commits: [files, edit ? { hosts: files.hosts.replace(...edit) } : {}],
    }));
}

function run(scenario) {
  const cwd = mkdtempSync(join(tmpdir(), 'fleet-role-record-'));
  const git = (...args) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.net', ...args], {
      cwd,
      encoding: 'utf8',
    }).trim();
  try {
    git('init', '-qb', 'main');
    const [base, head] = scenario.commits.map((files) => {
      for (const [path, text] of Object.entries(files)) {
        mkdirSync(dirname(join(cwd, path)), { recursive: true });
        writeFileSync(join(cwd, path), text);
      }
      git('add', '-A');
      git('commit', '--allow-empty', '-qm', 'commit');
      return git('rev-parse', 'HEAD');
    });
    const env = { PATH: process.env.PATH, GITHUB_OUTPUT: join(cwd, '.git/output') };
    const inputs = {
      mode: 'plan',
      repository: cwd,
      ref: head,
      'base-ref': base,
      'check-run': 'false',
      ...scenario.inputs,
    };
    for (const [name, value] of Object.entries(inputs)) env[`INPUT_${name.toUpperCase()}`] = value;
    writeFileSync(env.GITHUB_OUTPUT, '');
    const { status } = spawnSync(process.execPath, [bundle], { cwd, env });
    const output = (name) => new RegExp(`^${name}<<.*\\n(.*)`, 'm').exec(readFileSync(env.GITHUB_OUTPUT, 'utf8'))[1];
    return { ...scenario, exitCode: status, result: output('result'), plan: JSON.parse(output('plan')) };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** The first release had no command line, and documented everything in its README. */
function names() {
  const steps = read('src/core/operations/step.ts', 'src/operations/step.ts', 'src/plan/step.ts');
  if (isFirstRelease) {
    const warnings = matches(/^\*\*Warnings.*/m.exec(read('README.md'))[0].replaceAll(/\(.*?\)/g, ''), /`([a-z-]+)`/g);
    const codes = [
      literals(steps, 'REFUSAL_CODES ='),
      literals(steps, 'NOTE_CODES ='),
      literals(read('src/fleet/problem.ts'), 'ProblemCode ='),
      warnings,
      matches(read('src/fleet/layout.ts'), /code: '([a-z-]+)'/g),
    ];
    return { commands: [], flags: [], codes: [...new Set(codes.flat())], actions: literals(steps, 'const ACTIONS =') };
  }
  const help = execFileSync(process.execPath, [bundle, '--help'], { encoding: 'utf8' });
  // The list starts at "Commands:" or at a heading such as "Everyday commands:". Early releases had only usage lines.
  const listStart = help.search(/^(?:\w+ c|C)ommands:/m);
  const commands =
    listStart < 0
      ? matches(help, /^fleet-role ([a-z]+(?: HOST)?)/gm)
      : matches(help.slice(listStart), /^ {2}(?!help|demo)([a-z][a-z-]*(?: [A-Z]+)*)/gm);
  return {
    commands,
    flags: Object.keys(inputs).filter((name) => !['mode', 'host', 'become-password'].includes(name)),
    // Each code has a table row with an anchor. In older releases, it has a heading.
    codes: matches(read('docs/messages.md'), /^(?:\| <a id="|### )([a-z0-9-]+)(?:"|$)/gm),
    actions: matches(matches(steps, /action: ([^;}]+)/g).join(), /'([a-z-]+)'/g),
  };
}

const { inputs, outputs } = parse(read('action.yml'));
const settings = read('src/core/settings/settings.ts', 'src/settings/settings.ts', 'src/settings.ts');
const constants =
  settings +
  read(
    'src/core/operations/command-properties.ts',
    'src/operations/command-properties.ts',
    'src/settings/settings.ts',
    'src/settings.ts',
  );
// The values of a choice are literals, the name of a constant, or both.
const choices = [...settings.matchAll(/choice\('([a-z-]+)', (\[.*?\]|\w+)/gs)].map(([, name, values]) => [
  name,
  [
    ...matches(values, /'([\w-]+)'/g),
    ...matches(values, /\b([A-Z_]+)\b/g).flatMap((constant) => literals(constants, `const ${constant} =`)),
  ],
]);
// Older releases have these tables in one of the later files, some without the prefix in their names.
const variableTables = read('docs/reference/variables.md', 'docs/variables.md', 'docs/inventory.md', 'README.md');
const contract = {
  inputs: Object.fromEntries(Object.entries(inputs).map(([name, input]) => [name, input.default])),
  choices: Object.fromEntries(choices),
  outputs: Object.keys(outputs),
  variables: [
    ...matches(variableTables, /^\| `(\w+)` \| (?:all|any|cluster|host) /gm).map((name) =>
      /^(?:github_runner|fleet_role)_/.test(name) ? name : PREFIX + name,
    ),
    ...matches(
      read('src/core/fleet/variables.ts', 'src/fleet/variables.ts'),
      /'((?:ansible|k3s|api|apiserver|extra|server_config)_\w+)'/g,
    ),
  ],
  changeKinds: literals(
    read('src/core/fleet/diff/change.ts', 'src/fleet/diff/change.ts', 'src/fleet/change.ts'),
    'CHANGE_KINDS =',
  ),
  ...names(),
};
const write = (extension, text) =>
  writeFileSync(new URL(`releases/${release}.${extension}`, import.meta.url), `${text}\n`);
write('json', JSON.stringify(contract, null, 2));
write('jsonl', [...examples(), ...scenarios()].map((scenario) => JSON.stringify(run(scenario))).join('\n'));
