import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { join as shellJoin } from 'shlex';
import { expect, onTestFinished, test } from 'vitest';
import { command } from '../../../helpers/command.js';
import { onTerminal } from '../../../helpers/terminal.js';
import { inventory } from '../../../helpers/unreachable-fleet.js';
import { ROOT, Workstation } from '../../../helpers/workstation.js';

/** A login that lasts until the terminal has been closed. */
const SSH = `#!/bin/sh
case " $* " in *" -vfNM "*) ;; *) exit 0 ;; esac
cd "$(dirname "$0")/.." && touch connecting
while [ -e connecting ] && [ ! -e closed ]; do sleep 0.1; done
exit 255
`;
const PATIENCE = { timeout: 20_000 };

// When its terminal is closed, the CLI gets SIGHUP, and every later write fails.
test.each(['status', 'apply --yes', 'init --yes --observe'])(
  '%s deletes its key file when the terminal is closed',
  async (args) => {
    const user = await Workstation.create();
    onTestFinished(() => user.close());
    const at = (name: string): string => join(user.home, name);
    await user.commit({ 'inventory.yml': inventory(['node1'], true) });
    await user.write(at('bin/ssh'), SSH, 0o755);
    await command('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', at('key')]);
    mkdirSync(at('tmp'));
    const key = `INPUT_SSH-PRIVATE-KEY=${readFileSync(at('key'), 'utf8')}`;
    const cli = shellJoin(['env', key, process.execPath, join(ROOT, 'dist/index.js')]);
    const [program, ...words] = onTerminal(`stty rows 24 cols 80; exec ${cli} ${args}`);
    const terminal = spawn(program, words, {
      cwd: user.repository,
      env: { PATH: `${at('bin')}:${process.env.PATH}`, HOME: user.home, TMPDIR: at('tmp') },
    });
    onTestFinished(() => void terminal.kill('SIGKILL'));
    const files = (): readonly string[] => readdirSync(at('tmp'), { recursive: true, encoding: 'utf8' });
    await expect.poll(() => existsSync(at('connecting')), PATIENCE).toBe(true);
    expect(files()).toContainEqual(expect.stringMatching(/key1$/));

    await new Promise((resolve) => terminal.on('exit', resolve).kill('SIGKILL'));
    await user.write(at('closed'), '');
    await expect.poll(files, PATIENCE).toEqual([]);
  },
);
