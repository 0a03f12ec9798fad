// Builds dist/: tsc compiles, ncc bundles, and the files that src/assets.ts reads are copied. tsc runs separately
// because ncc's TypeScript loader does not support TypeScript 7 (vercel/ncc#1336).
// The npm script must not be named `build`: npm would then leave a dead link after a global install from git.
import { execFileSync } from 'node:child_process';
import { cpSync, globSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

process.chdir(fileURLToPath(new URL('..', import.meta.url)));
const run = (name, ...args) => execFileSync(`node_modules/.bin/${name}`, args, { stdio: 'inherit' });

// Stale files from an earlier build must not be shipped.
for (const folder of ['lib', 'dist']) rmSync(folder, { recursive: true, force: true });
// Node.js would read the comments at every start.
run('tsc', '--removeComments');
// The repository's package.json maps subpath imports to src/, but ncc must find the compiled files.
writeFileSync('lib/package.json', JSON.stringify({ type: 'module', imports: { '#*': './*' } }));
// ncc's cache outlives the clone and can inject code from another commit that was built at the same path.
run('ncc', 'build', 'lib/bundle.js', '--no-cache', '-o', 'dist');
renameSync('dist/index.js', 'dist/bundle.js');
writeEntryPoint('dist/index.js', 'runMain');
writeEntryPoint('dist/post.js', 'runPost');
writeLicenses();
await import('./own-words.mjs');
for (const file of globSync('src/**/*.{sh,yml,conf}')) cpSync(file, file.replace('src', 'dist'));
// The example's Dockerfile needs the script beside it. A symbolic link would be left out of the npm package.
cpSync('src/node/node-entrypoint.sh', 'examples/node/node-entrypoint.sh');

function writeEntryPoint(path, loader) {
  const script = `#!/usr/bin/env node\nimport { ${loader} } from './bundle.js';\nawait ${loader}();\n`;
  writeFileSync(path, script, { mode: 0o755 });
}

/**
 * Each dynamic import makes chunks of its own, and ncc's list of licences then misses the packages in some of them. The
 * list therefore comes from a second bundle, which imports the same packages statically.
 */
function writeLicenses() {
  const imported = globSync('lib/**/*.js')
    .flatMap((file) => [...readFileSync(file, 'utf8').matchAll(/(?:^import [^']*|\bimport\()'([^']+)'/gm)])
    .map(([, name]) => name);
  const packages = [...new Set(imported)].filter((name) => !/^(?:[.#]|node:)/.test(name)).sort();
  writeFileSync('lib/packages.js', packages.map((name, index) => `export * as p${index} from '${name}';\n`).join(''));
  run('ncc', 'build', 'lib/packages.js', '--no-cache', '--quiet', '-o', 'lib/packages', '--license', 'licenses.txt');
  cpSync('lib/packages/licenses.txt', 'dist/licenses.txt');
}
