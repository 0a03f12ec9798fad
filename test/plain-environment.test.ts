import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { read, root } from './docs/markdown.js';
import { command } from './helpers/command.js';
import { temporaryFolder } from './helpers/temporary.js';

const PROBE = `cd "$HOME" && git init -q clone && cd clone &&
git -c user.name=test -c user.email=test@example.net commit -q --allow-empty -m test &&
echo "$(git rev-parse --git-dir) $(umask) $NODE_ENV $GIT_CONFIG_NOSYSTEM [$HTTPS_PROXY$http_proxy]"`;

test.each(['vitest.config.ts', 'vitest.demo.config.ts'])("%s leaves out the reader's settings", async (config) => {
  const home = await temporaryFolder('settings');
  onTestFinished(() => rmSync(home, { recursive: true }));
  mkdirSync(join(home, 'hooks'));
  writeFileSync(join(home, 'hooks/pre-commit'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
  writeFileSync(join(home, '.gitconfig'), '[commit]\ngpgsign = true\n[gpg]\nprogram = false\n');
  const script = `process.umask(0o077);
delete process.env.GIT_CONFIG_GLOBAL;
await import('./test/${config}');
(await import('node:child_process')).execSync(${JSON.stringify(PROBE)}, { stdio: 'inherit' });`;
  const env = {
    HOME: home,
    GIT_DIR: join(home, 'other.git'),
    GIT_TEMPLATE_DIR: home,
    GIT_CONFIG_NOSYSTEM: '0',
    HTTPS_PROXY: 'http://127.0.0.1:1',
    http_proxy: 'http://127.0.0.1:1',
    NODE_ENV: 'production',
  };
  const args = ['--import', './scripts/typescript.mjs', '--input-type=module', '--eval', script];
  expect(await command(process.execPath, args, { cwd: root, env })).toMatch(/^\.git 0?022 test 1 \[\]$/m);
});

test('npm ci installs the development dependencies, even with NODE_ENV=production', () => {
  expect(read('.npmrc').split('\n')).toContain('include=dev');
});
