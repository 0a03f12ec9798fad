import { existsSync, globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { MODES } from '#core/operations/command-properties.js';
import { blocks, read, sectionOf } from './docs/markdown.js';
import { SOURCE_FILES as files, importsOf } from './helpers/source-imports.js';
import { ROOT } from './helpers/workstation.js';

const SRC = join(ROOT, 'src');
const PAGE = 'docs/development/architecture.md';

/** From the lowest layer to the highest. Each module may import only from those before it. */
const MODULES = sectionOf(PAGE, 'Modules')
  .match(/(?<=^\| `)[\w/-]+/gm)
  .reverse();
const modulesOf = (part: string) => MODULES.filter((name) => name.startsWith(`${part}/`));
const CORE_PACKAGES = ['yaml', 'shlex', 'ansible-vault', 'node:util', 'node:path/posix'];

const moduleOf = (path: string) => MODULES.find((name) => path.startsWith(`${name}/`) || path === `${name}.ts`) ?? '';
const codeOf = (path: string) =>
  readFileSync(join(SRC, path), 'utf8')
    .replace(/^\s*\/\*[\s\S]*?\*\//gm, '')
    .replace(/(^|\s)\/\/.*$/gm, '$1');

/** Throws for a module without files, so that no check passes because a folder has been renamed. */
function filesOf(module: string): readonly string[] {
  const own = files.filter((path) => moduleOf(path) === module);
  if (own.length === 0) throw new Error(`src/ has no module ${module}.`);
  return own;
}

const coreFiles = files.filter((path) => path.startsWith('core/'));
const imports = files.flatMap(importsOf);
const ownImports = imports.filter(({ target }) => target !== null);
const importsByFile = Map.groupBy(ownImports, ({ path }) => path);
const dependenciesOf = (path: string) => importsByFile.get(path)?.map(({ target }) => target) ?? [];
const describeImport = ({ path, specifier }) => `${path} imports ${specifier}`;

it('the table of modules has a row for every file, and none without files', () => {
  const unlisted = files.filter((path) => moduleOf(path) === '');
  expect(unlisted, `Add their module to ${PAGE}`).toEqual([]);
  expect(MODULES.flatMap(filesOf)).toHaveLength(files.length);
});

it('the table keeps the order of the parts', () => {
  const parts = MODULES.map((name) => name.split('/')[0]).filter((part, index, all) => part !== all[index - 1]);
  expect(parts).toEqual(['core', 'assets', 'adapters', 'engine', 'action', 'workstation', 'cli', 'index', 'bundle']);
});

it('the picture has every part', () => {
  const [picture] = blocks('mermaid', read(PAGE));
  expect(picture.match(/(?<=<b>)\w+/g).sort()).toEqual(globSync('*/', { cwd: SRC }).sort());
});

it('each module imports only from lower layers', () => {
  const layerOf = (path: string) => MODULES.indexOf(moduleOf(path));
  expect(ownImports.filter(({ path, target }) => layerOf(target) > layerOf(path)).map(describeImport)).toEqual([]);
});

it('an import is relative within a module, and a subpath import otherwise', () => {
  const wrong = ownImports.filter(
    ({ path, specifier, target }) => specifier.startsWith('.') !== (moduleOf(path) === moduleOf(target)),
  );
  expect(wrong.map(describeImport)).toEqual([]);
});

it('tests and scripts import the source by subpath', () => {
  const others = globSync('{test,scripts}/**/*.{ts,mjs}', { cwd: ROOT });
  const relative = /(?:from|import|mock)[ (]'(?:\.\.\/)+src\//;
  expect(others.filter((path) => relative.test(readFileSync(join(ROOT, path), 'utf8')))).toEqual([]);
});

it.each(['core', 'adapters', 'engine', 'workstation'])('each folder in test/%s has the name of a module', (part) => {
  const folders = globSync(`${part}/*`, { cwd: join(ROOT, 'test') });
  expect(folders).not.toEqual([]);
  expect(folders.filter((folder) => !MODULES.includes(folder))).toEqual([]);
});

// Most of these files are read only when a host needs them, so a wrong path could otherwise fail in a run.
it('every file that the source reads from the bundle exists', () => {
  // Where the name is computed, this leaves its folder.
  const paths = files.flatMap((path) => codeOf(path).match(/(?<=\b(?:asset|remoteScript)\(\s*['`])[\w./-]+/g) ?? []);
  expect(paths).toContain('adapters/hosts/ssh/');
  expect(paths.filter((path) => !existsSync(join(SRC, path)))).toEqual([]);
});

it('there are no import cycles, counting type imports', () => {
  const cycles: string[] = [];
  const visited = new Set<string>();
  const visit = (path: string, chain: readonly string[]) => {
    if (chain.includes(path)) cycles.push([...chain.slice(chain.indexOf(path)), path].join(' -> '));
    if (visited.has(path)) return;
    visited.add(path);
    for (const next of dependenciesOf(path)) visit(next, [...chain, path]);
  };
  for (const path of files) visit(path, []);
  expect(cycles).toEqual([]);
});

it.each(modulesOf('core'))('%s is pure: no adapter, I/O, clock or randomness', (name) => {
  const effects =
    /\b(?:process\.|(?:console|crypto|performance)\.\w|Date\.now|new Date\(\)|Math\.random|globalThis|setTimeout|(?<![#.])fetch\()/;
  const outside = imports.filter(
    ({ path, specifier, target }) =>
      moduleOf(path) === name && !CORE_PACKAGES.includes(specifier) && !coreFiles.includes(target),
  );
  expect([...outside.map(describeImport), ...filesOf(name).filter((path) => effects.test(codeOf(path)))]).toEqual([]);
});

it('the only variables of the core at module level choose the wording of messages', () => {
  const withVariables = coreFiles.filter((path) => /^(?:export )?let /m.test(codeOf(path)));
  expect([...new Set(withVariables.map(moduleOf))]).toEqual(['core/messages']);
});

it('the core has no mutable collection at module level', () => {
  const collections = /^(?:export )?(?:const|let) (\w+)(?:: .*?)? =\s+(?:new (?:Weak)?(?:Map|Set)\b|[[{])/gm;
  const write = String.raw`\.(?:add|set|delete|clear|push|pop|shift|unshift|splice)\(|(?:\[.*\]|\.\w+) (?:\?\?|\+)?= `;
  const mutable = coreFiles.flatMap((path) => {
    const code = codeOf(path);
    return [...code.matchAll(collections)]
      .filter(([, name]) => new RegExp(String.raw`\b${name}(?:${write})`).test(code))
      .map(([, name]) => `${path}: ${name}`);
  });
  expect(mutable).toEqual([]);
});

it('only the Action reads inputs through the Actions toolkit', () => {
  expect(files.filter((path) => /getInput\b/.test(codeOf(path)))).toEqual(['action/main.ts', 'action/post.ts']);
});

it('only the front ends and the start of a command choose the wording of messages', () => {
  const choosing = files.filter(
    (path) =>
      moduleOf(path) !== 'core/messages' &&
      /\b(?:setFrontEnd|setManualRoot|setWorkflow|setIgnoredChecks|markAsOnlyPlanning)\(/.test(codeOf(path)),
  );
  expect([...new Set(choosing.map(dirname))].sort()).toEqual(['action', 'cli', 'engine/commands/invocation']);
});

it('only the entry points depend on the Action', () => {
  const importers = ownImports.filter(({ target }) => moduleOf(target) === 'action').map(({ path }) => moduleOf(path));
  expect([...new Set(importers)].sort()).toEqual(['action', 'bundle', 'index']);
});

it('only the table of commands tells modes apart', () => {
  const comparison = new RegExp(`\\bmode [=!]== '(?:${MODES.join('|')})'`);
  expect(files.filter((path) => comparison.test(codeOf(path)))).toEqual([]);
});

const clientFiles = ['adapters/hosts', 'adapters/kubernetes', 'engine/reconcile'].flatMap(filesOf);

it('hosts and clusters are polled only through waitFor', () => {
  // A loop is its first line and the lines that are indented further.
  const loops = /^( *)(?:for|while|do) .*(?:\n(?:\1[ )].*)?$)*/gm;
  const polling = clientFiles.flatMap((path) =>
    (codeOf(path).match(loops) ?? []).filter((loop) => /sleep|setTimeout|delay\(/i.test(loop)).map(() => path),
  );
  // The executor's loop plans and executes steps, and pauses only when none is permitted.
  expect(polling).toEqual(['engine/reconcile/executor/execute.ts']);
});

it('the name of an interval or a limit has one value', () => {
  const constants = clientFiles.flatMap((path) => codeOf(path).match(/(?<=const )\w*(?:SECONDS|ATTEMPTS) = .*/g) ?? []);
  const byName = Map.groupBy(new Set(constants), (each) => each.split(' ')[0]);
  expect([...byName.values()].filter((values) => values.length > 1)).toEqual([]);
});

it('no module variable holds the state of a host or cluster', () => {
  const state = /\bWeak(?:Map|Set)\b|^(?:export )?(?:let |const \w+(?:: .*)? = new (?:Map|Set)(?:<.*>)?\(\))/m;
  // The first lists the secrets to mask in any output, and the second memoizes scrypt.
  expect(clientFiles.filter((path) => state.test(codeOf(path))).sort()).toEqual([
    'adapters/hosts/remote/redact-secrets.ts',
    'adapters/kubernetes/nodes/node-password.ts',
  ]);
});

it('no decision depends on the wording of a message', () => {
  const search =
    /\b(?:message|evidence|fix|cause|advice\.text|cause\.reason)\??\.(?:includes|startsWith|endsWith|indexOf|match|split)\(/;
  const searching = coreFiles.filter((path) => search.test(codeOf(path)));
  expect(searching).toEqual([]);
});

it('the files in engine/commands are the commands, under the names that users type', () => {
  const names = files.filter((path) => dirname(path) === 'engine/commands').map((path) => basename(path, '.ts'));
  expect(names.toSorted()).toEqual(MODES.toSorted());
});
