// Generates the tables in docs/reference/inputs.md from action.yml. With `--check`, fails if they are out of date instead.
import { readFileSync, writeFileSync } from 'node:fs';
import { parse } from 'yaml';

const read = (name) => readFileSync(new URL(`../${name}`, import.meta.url), 'utf8');
const { inputs, outputs } = parse(read('action.yml'));
const table = (...rows) => rows.map((cells) => `| ${cells.join(' | ')} |`).join('\n');
const code = (text) => (text === '' ? '' : `\`${text}\``);

const tables = {
  inputs: table(
    ['Input', 'Default', 'Description'],
    ['---', '---', '---'],
    ...Object.entries(inputs).map(([name, input]) => [code(name), code(input.default), input.description]),
  ),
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
