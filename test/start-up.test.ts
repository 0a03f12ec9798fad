import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from './docs/markdown.js';
import { command } from './helpers/command.js';

/** Makes Node.js print each module that it loads. */
const TRACE = `import { registerHooks } from 'node:module';
registerHooks({ load(url, context, next) { console.log(url); return next(url, context); } });`;

const read = (file) => readFileSync(join(root, 'dist', file), 'utf8');
const CHUNKS = globSync('**/*.js', { cwd: join(root, 'dist') }).map(read);
/** The bundler marks the modules in a chunk with comments. */
const packagesIn = (text) =>
  [...text.matchAll(/MODULE: .*node_modules\/((?:@[^/]+\/)?[^/]+)/g)].map(([, name]) => name);

async function codeLoadedBy(entry, ...words) {
  const trace = `--import=data:text/javascript,${encodeURIComponent(TRACE)}`;
  const line = [process.execPath, trace, join(root, 'dist', entry), ...words];
  const output = await command('env', ['-i', `PATH=${process.env.PATH}`, ...line]);
  return [...output.matchAll(/^file:.*\/(.*\.js)$/gm)].map(([, file]) => read(file)).join('');
}

test('the help loads no planner, and a plan in a terminal loads no HTTP client', async () => {
  const [help, plan] = [await codeLoadedBy('index.js', '--help'), await codeLoadedBy('index.js', 'demo')];
  expect([help, plan].map((code) => code.includes('function makePlan('))).toEqual([false, true]);
  expect(packagesIn(plan)).toContain('yaml');
  expect(packagesIn(plan).filter((name) => /undici|@octokit|@actions\/(?:core|github)/.test(name))).toEqual([]);
});

test('the post step loads nothing that could run a command', async () => {
  const code = await codeLoadedBy('post.js');
  const functions = ['cleanUp', 'runAction', 'runCli', 'invoke', 'makePlan'];
  const definedIn = (text) => functions.filter((name) => text.includes(`function ${name}(`));
  expect(definedIn(CHUNKS.join(''))).toEqual(functions);
  expect(definedIn(code)).toEqual(['cleanUp']);
});

test('the bundle repeats no large module', () => {
  const modules = CHUNKS.flatMap((text) => text.split(/^(?=\/\*\*\*\/ \d+:$)/m));
  const copies = Map.groupBy(modules, (text) => /^\/\*\*\*\/ (\d+):/.exec(text)?.[1] ?? text);
  const repeated = [...copies.values()].flatMap(([, ...others]) => others);
  expect(copies.size).toBeGreaterThan(100);
  // The bundler copies a few small modules into each chunk that needs them, because a chunk of their own would be tiny.
  expect(repeated.join('').length).toBeLessThan(40_000);
});

test('the packages of every chunk have their licence in the bundle', () => {
  const packages = new Set(CHUNKS.flatMap(packagesIn));
  const lines = read('licenses.txt').split('\n');
  expect(packages).toContain('@actions/core');
  expect([...packages].filter((name) => !lines.includes(name))).toEqual([]);
});
