// Replaces the contract in release/ with that of a newer release: node test/compatibility/contract/record.mjs CHECKOUT
// A name that is removed on purpose is then deleted from names.json, and gets its upgrade step in CHANGELOG.md.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parse } from 'yaml';

const PREFIX = 'github_runner_cluster_';
const [checkout] = process.argv.slice(2);
if (checkout === undefined) throw new Error('usage: record.mjs CHECKOUT');
const bundle = resolve(checkout, 'dist/index.js');
const read = (path) => readFileSync(join(checkout, path), 'utf8');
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
  const text = readFileSync(new URL('scenarios.yml', import.meta.url), 'utf8');
  return Object.entries(parse(text.replaceAll('@', PREFIX))).map(([name, { files, edit, inputs = {} }]) => ({
    name,
    inputs,
    commits: [files, edit ? { hosts: files.hosts.replace(...edit) } : {}],
  }));
}

function inRepository(work) {
  const cwd = mkdtempSync(join(tmpdir(), 'fleet-role-record-'));
  const git = (...args) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.net', ...args], {
      cwd,
      encoding: 'utf8',
    }).trim();
  try {
    git('init', '-qb', 'main');
    return work(cwd, git);
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

function run(scenario) {
  return inRepository((cwd, git) => {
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
  });
}

function workflow() {
  return inRepository((cwd, git) => {
    writeFileSync(join(cwd, 'hosts.ini'), '[server]\nn1\n[agent]\nn2\n');
    git('add', '-A');
    git('commit', '-qm', 'commit');
    const options = '--yes --no-observe --network tailscale --action OWNER/fleet-role@v1.0.0'.split(' ');
    execFileSync(process.execPath, [bundle, 'init', ...options], { cwd, env: { PATH: process.env.PATH, HOME: cwd } });
    return readFileSync(join(cwd, '.github/workflows/fleet-role.yml'), 'utf8');
  });
}

function names() {
  const steps = read('src/core/operations/step.ts');
  const help = execFileSync(process.execPath, [bundle, '--help'], { encoding: 'utf8' });
  const listStart = help.search(/^\w+ commands:/m);
  const commands = matches(help.slice(listStart), /^ {2}(?!help|demo)([a-z][a-z-]*(?: [A-Z]+)*)/gm);
  return {
    commands,
    flags: Object.keys(inputs).filter((name) => !['mode', 'host', 'become-password'].includes(name)),
    // Each code has a table row with an anchor.
    codes: matches(read('docs/messages.md'), /^\| <a id="([a-z0-9-]+)"/gm),
    actions: matches(matches(steps, /action: ([^;}]+)/g).join(), /'([a-z-]+)'/g),
  };
}

const { inputs, outputs } = parse(read('action.yml'));
const settings = read('src/core/settings/settings.ts');
const constants = settings + read('src/core/operations/command-properties.ts');
// The values of a choice are literals, the name of a constant, or both.
const choices = [...settings.matchAll(/choice\('([a-z-]+)', (\[.*?\]|\w+)/gs)].map(([, name, values]) => [
  name,
  [
    ...matches(values, /'([\w-]+)'/g),
    ...matches(values, /\b([A-Z_]+)\b/g).flatMap((constant) => literals(constants, `const ${constant} =`)),
  ],
]);
const contract = {
  inputs: Object.fromEntries(Object.entries(inputs).map(([name, input]) => [name, input.default])),
  choices: Object.fromEntries(choices),
  outputs: Object.keys(outputs),
  variables: [
    ...matches(
      read('docs/reference/variables.md'),
      /^\| `((?:github_runner|fleet_role)_\w+)` \| (?:all|any|cluster|host) /gm,
    ),
    ...matches(read('src/core/fleet/variables.ts'), /'((?:ansible|k3s|api|apiserver|extra|server_config)_\w+)'/g),
  ],
  changeKinds: literals(read('src/core/fleet/diff/change.ts'), 'CHANGE_KINDS ='),
  ...names(),
};
const write = (name, text) => writeFileSync(new URL(`release/${name}`, import.meta.url), `${text.trim()}\n`);
write('names.json', JSON.stringify(contract, null, 2));
write('plans.jsonl', [...examples(), ...scenarios()].map((scenario) => JSON.stringify(run(scenario))).join('\n'));
write('status.schema.json', read('docs/status.schema.json'));
write('workflow.yml', workflow());
