import { chmod, chown, open, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Connection } from '#adapters/hosts/ssh/connection.js';
import { ensureFiles, makePrivate, readFiles } from '#adapters/hosts/systemd/files.js';
import type { Machine } from '#adapters/hosts/systemd/machine.js';
import { tryCommand } from '../../../helpers/command.js';
import { isLinux } from '../../../helpers/platform.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

function connect(prelude = ''): Connection {
  return {
    async run(script, input) {
      const { code, stdout, stderr } = await tryCommand('sh', ['-c', prelude + script], { input });
      return code === 0 ? { kind: 'done', stdout } : { kind: 'exited', code: code ?? 1, stdout, stderr };
    },
  };
}

async function createFile(mode: number | null): Promise<string> {
  const directory = await temporaryFolder('files');
  onTestFinished(() => rm(directory, { recursive: true }));
  const path = join(directory, "it's a file");
  if (mode !== null) await writeFile(path, 'old').then(() => chmod(path, mode));
  return path;
}

const modeOf = async (path: string): Promise<string> => ((await stat(path)).mode & 0o777).toString(8);

function write(path: string, mode: string, text: string, prelude = ''): Promise<void> {
  return ensureFiles({ connection: connect(prelude), files: new Map() } as unknown as Machine, [{ path, mode, text }]);
}

test.runIf(isLinux).each([
  { before: 0o644, mode: '600', text: 'a bare token', after: '600' },
  { before: 0o644, mode: '644', text: 'token: abc\n', after: '600' },
  { before: 0o640, mode: '640', text: 'K3S_TOKEN=abc\n', after: '600' },
  { before: null, mode: '755', text: 'ExecStart=k3s agent --token abc\n', after: '700' },
  { before: 0o640, mode: '644', text: 'debug: true\n', after: '640' },
  { before: 0o600, mode: '644', text: 'debug: true\n', after: '600' },
  { before: null, mode: '644', text: 'debug: true\n', after: '644' },
])('writing $text with mode $mode gives mode $after', async ({ before, mode, text, after }) => {
  const path = await createFile(before);
  await write(path, mode, text);
  expect([await modeOf(path), await readFile(path, 'utf8')]).toEqual([after, text]);
});

test.runIf(isLinux && process.getuid?.() === 0)('a file that becomes private keeps its owner', async () => {
  const path = await createFile(0o644);
  await chown(path, 1234, 5678);
  await write(path, '644', 'token: abc\n');
  expect(await stat(path)).toMatchObject({ uid: 1234, gid: 5678, mode: 0o100600 });
});

test.runIf(isLinux)('a run that is killed before the rename leaves the secret in a private file', async () => {
  const path = await createFile(0o644);
  await expect(write(path, '644', 'token: abc\n', 'sync() { exit 1; }\n')).rejects.toThrow('failed');
  expect([await modeOf(`${path}.fleet-role`), await readFile(path, 'utf8')]).toEqual(['600', 'old']);
});

test.runIf(isLinux)('a reader who has opened the temporary file of a killed run does not get the secret', async () => {
  const path = await createFile(0o644);
  await writeFile(`${path}.fleet-role`, 'stale');
  const reader = await open(`${path}.fleet-role`);
  onTestFinished(() => reader.close());
  await write(path, '644', 'token: abc\n');
  expect(await reader.readFile('utf8')).toBe('stale');
});

test.runIf(isLinux)('a link has the mode of its target, which makePrivate changes', async () => {
  const path = await createFile(0o664);
  const link = `${path}.link`;
  await symlink(path, link);
  await makePrivate(connect(), [link]);
  expect((await readFiles(connect(), [link])).get(link)?.mode).toBe('600');
});

test.runIf(isLinux).each(['\r', '\u2028'])(
  'a file whose name contains %j is not taken for another',
  async (character) => {
    const path = await createFile(0o644);
    const other = `${path}${character}copy`;
    await writeFile(other, 'other');
    const files = await readFiles(connect(), [path, other]);
    expect([files.get(path)?.text, files.get(other)?.text]).toEqual(['old', 'other']);
  },
);
