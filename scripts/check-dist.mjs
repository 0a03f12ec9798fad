// Fails if the built dist/ differs from the committed one. Unlike `git diff`, `git status` also reports new files.
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const changed = execFileSync('git', ['status', '--porcelain', '--', 'dist'], { cwd: root, encoding: 'utf8' });
if (changed !== '') {
  process.stderr.write(`The committed dist/ is out of date:\n${changed}Run "npm run bundle" and commit dist/.\n`);
  process.exit(1);
}
