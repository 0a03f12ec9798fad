import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../docs/markdown.js';
import { tryCommand } from '../helpers/command.js';

const scripts = ['.ci', '.github', 'src', 'examples'].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?:\.sh|^run)$/.test(name) && !name.includes('node_modules'))
    .map((name) => `${folder}/${name}`),
);

test('the workflows of this repository use shell scripts that pass linting', async () => {
  expect(scripts.length).toBeGreaterThan(4);
  const result = await tryCommand('shellcheck', ['-x', ...scripts], { cwd: root }).catch(() => null);
  if (result === null && process.env.FLEET_ROLE_ALL_SHELLS !== '1') return;
  expect(result).toMatchObject({ code: 0, stdout: '' });
});
