import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { MODES } from '#core/operations/command-properties.js';

const SRC = fileURLToPath(new URL('../src', import.meta.url));

/** The parts of src/ that have several modules. */
const PARTS = {
  core: 'text messages inventory fleet etcd-fitness operations state diagnosis preflight plan status report settings',
  adapters: 'os hosts kubernetes git github',
  engine: 'revisions reconcile commands',
  workstation: 'inventory-editor environment terminal move export init',
};
const modulesOf = (part: string) => PARTS[part].split(' ').map((name) => `${part}/${name}`);
/** Each module may import only from those before it. */
const MODULES = [
  ...modulesOf('core'),
  'assets',
  ...modulesOf('adapters'),
  ...modulesOf('engine'),
  'action',
  ...modulesOf('workstation'),
  'cli',
  'index',
  'bundle',
];
const PURE = modulesOf('core').filter((name) => !['core/messages', 'core/settings'].includes(name));

const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.ts'));
const moduleOf = (path: string) => MODULES.find((name) => path.startsWith(`${name}/`) || path === `${name}.ts`) ?? '';
const codeOf = (path: string) =>
  readFileSync(join(SRC, path), 'utf8')
    .replace(/^\s*\/\*[\s\S]*?\*\//gm, '')
    .replace(/(^|\s)\/\/.*$/gm, '$1');
const importsOf = (path: string) =>
  [...codeOf(path).matchAll(/\bfrom '([^']+)';|\bimport\([^')]*'([^']+)'/g)].map(([, name, lazy]) => name ?? lazy);
const dependenciesOf = (path: string) =>
  importsOf(path)
    .filter((name) => /^[.#]/.test(name))
    .map((name) => (name.startsWith('#') ? name.slice(1) : join(dirname(path), name)).replace(/\.js$/, '.ts'));

it('each module imports only from lower layers', () => {
  const violations = files.flatMap((path) => {
    const layer = MODULES.indexOf(moduleOf(path));
    const higher = dependenciesOf(path).filter((name) => MODULES.indexOf(moduleOf(name)) > layer);
    return layer < 0 ? [path] : higher.map((name) => `${path} imports ${name}`);
  });
  expect(violations).toEqual([]);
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

it.each(PURE)('%s is pure: no GitHub package, Node.js module, clock or randomness', (name) => {
  const effects =
    /\b(?:process\.|Date\.now|new Date\(\)|Math\.random|globalThis|performance\.now|setTimeout|(?<![#.])fetch\()/;
  const impure = files.filter(
    (path) =>
      moduleOf(path) === name &&
      (effects.test(codeOf(path)) ||
        dependenciesOf(path).some((each) =>
          ['adapters/hosts', 'adapters/kubernetes', 'adapters/os'].includes(moduleOf(each)),
        ) ||
        importsOf(path).some((each) => /^(?:@actions|@octokit|node:)/.test(each))),
  );
  expect(impure).toEqual([]);
});

it('pure code and its imports have no mutable collection at module level', () => {
  const reached = new Set(files.filter((path) => PURE.includes(moduleOf(path))));
  for (const path of reached) for (const next of dependenciesOf(path)) reached.add(next);
  const collections = /^(?:export )?(?:const|let) (\w+)(?:: .*?)? =\s+(?:new (?:Weak)?(?:Map|Set)\b|[[{])/gm;
  const write = String.raw`\.(?:add|set|delete|clear|push|pop|shift|unshift|splice)\(|(?:\[.*\]|\.\w+) (?:\?\?|\+)?= `;
  const mutable = [...reached].flatMap((path) => {
    const code = codeOf(path);
    return [...code.matchAll(collections)]
      .filter(([, name]) => new RegExp(String.raw`\b${name}(?:${write})`).test(code))
      .map(([, name]) => `${path}: ${name}`);
  });
  // This one memoizes a pure function of its key.
  expect(mutable).toEqual(['core/fleet/discovery/find-role-groups.ts: rankedGroups']);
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

it('the CLI does not depend on the Action', () => {
  expect(
    files
      .filter((path) => moduleOf(path) === 'cli')
      .flatMap(dependenciesOf)
      .map(moduleOf),
  ).not.toContain('action');
});

it('only the table of commands tells modes apart', () => {
  const comparison = new RegExp(`\\bmode [=!]== '(?:${MODES.join('|')})'`);
  expect(files.filter((path) => comparison.test(codeOf(path)))).toEqual([]);
});

const clientFiles = files.filter((path) =>
  ['adapters/hosts', 'adapters/kubernetes', 'engine/reconcile'].includes(moduleOf(path)),
);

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
  const searching = files.filter((path) => PURE.includes(moduleOf(path)) && search.test(codeOf(path)));
  expect(searching).toEqual([]);
});

it('the files in commands/ are the commands, under the names that users type', () => {
  const names = files.filter((path) => dirname(path) === 'engine/commands').map((path) => basename(path, '.ts'));
  expect(names.toSorted()).toEqual(MODES.toSorted());
});
