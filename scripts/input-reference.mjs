// Generates the tables in docs/reference/inputs.md from action.yml. With `--check`, fails if they are out of date instead.
import { readFileSync, writeFileSync } from 'node:fs';
import { parse } from 'yaml';

const read = (name) => readFileSync(new URL(`../${name}`, import.meta.url), 'utf8');
const { inputs, outputs } = parse(read('action.yml'));
const table = (...rows) => rows.map((cells) => `| ${cells.join(' | ')} |`).join('\n');
const code = (text) => (text === '' ? '' : `\`${text}\``);

const GROUPS = {
  'The five that a workflow needs': 'ssh-private-key ssh-known-hosts inventory mode host',
  Connecting: 'ssh-user become-password vault-password parallelism',
  'Previews and checks': 'dry-run observe measure ignore-preflight require-reviewed-plan',
  Reports: 'check-run check-name comment drift-issue',
  'Drains and timeouts': 'drain drain-timeout runner-selector step-timeout lock-timeout',
  'Restarts and upgrades': 'rollout command allow-unchanged only-outdated k3s-mirror abandon',
  'Lost hosts and recovery': 'force-unreachable snapshot confirm allow-rollback',
  'Reading the inventory': 'playbook-dir cluster-groups server-groups agent-groups',
  'Repository and commits': 'repository branch ref base-ref token',
};

const grouped = Object.values(GROUPS).flatMap((names) => names.split(' '));
const unmatched = new Set(grouped).symmetricDifference(new Set(Object.keys(inputs)));
if (unmatched.size > 0) {
  console.error(
    `GROUPS in scripts/input-reference.mjs must list the inputs of action.yml. Check ${[...unmatched].join(', ')}.`,
  );
  process.exit(1);
}

const inputTable = (names) =>
  table(
    ['Input', 'Default', 'Description'],
    ['---', '---', '---'],
    ...names.split(' ').map((name) => [code(name), code(inputs[name].default), inputs[name].description]),
  );

const tables = {
  inputs: Object.entries(GROUPS)
    .map(([heading, names]) => `### ${heading}\n\n${inputTable(names)}`)
    .join('\n\n'),
  outputs: table(
    ['Output', 'Description'],
    ['---', '---'],
    ...Object.entries(outputs).map(([name, output]) => [code(name), output.description]),
  ),
};

const current = read('docs/reference/inputs.md');
let generated = current;
for (const [name, text] of Object.entries(tables)) {
  generated = generated.replace(
    new RegExp(`(<!-- ${name} -->\n)[^]*?(\n<!-- /${name} -->)`),
    (_, begin, end) => begin + text + end,
  );
}
if (generated !== current && process.argv[2] === '--check') {
  console.error('docs/reference/inputs.md does not match action.yml. Run "npm run docs".');
  process.exitCode = 1;
} else if (generated !== current) {
  writeFileSync(new URL('../docs/reference/inputs.md', import.meta.url), generated);
}
