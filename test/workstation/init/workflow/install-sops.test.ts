import { createHash } from 'node:crypto';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { asset } from '#assets.js';
import { command, tryCommand } from '../../../helpers/command.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

const SCRIPT = asset('workstation/init/workflow/install-sops.sh');
const download = (build: string) =>
  `#!/bin/sh\necho https://github.com/getsops/sops/releases/download/v3.13.1/sops-v3.13.1.${build}\n`;

/** Runs the step as GitHub does, on a runner with an old sops. Its curl fetches a program that prints its own URL. */
async function install(script: string, os: string, arch: string) {
  const folder = await temporaryFolder('sops');
  onTestFinished(() => rm(folder, { recursive: true }));
  const curl = `until [ "$1" = -o ]; do shift; done; printf '#!/bin/sh\\necho %s\\n' "$3" >"$2"`;
  for (const [name, text] of Object.entries({ curl, sops: 'echo sops 3.7.3' }))
    await writeFile(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o700 });
  const env = {
    PATH: `${folder}:${process.env.PATH}`,
    RUNNER_OS: os,
    RUNNER_ARCH: arch,
    RUNNER_TEMP: folder,
    GITHUB_PATH: join(folder, 'path'),
  };
  const result = await tryCommand('bash', ['-eo', 'pipefail', '-c', script], { env });
  return { ...result, path: (await readFile(env.GITHUB_PATH, 'utf8').catch(() => '')).trim() };
}

test.each([
  ['Linux', 'X64', 'linux.amd64'],
  ['Linux', 'ARM64', 'linux.arm64'],
  ['macOS', 'X64', 'darwin.amd64'],
  ['macOS', 'ARM64', 'darwin.arm64'],
])('on %s %s, only a download with the pinned checksum is used', async (os, arch, build) => {
  expect(await install(SCRIPT, os, arch)).toMatchObject({
    code: 1,
    path: '',
    stdout: expect.stringContaining('checksum'),
  });
  const sum = createHash('sha256').update(download(build)).digest('hex');
  const { path } = await install(SCRIPT.replace(/[\da-f]{64}/g, sum), os, arch);
  expect(await command(`${path}/sops`, [])).toContain(build);
});

test('the pinned version is the one that the end-to-end tests run', async () => {
  const installer = await readFile(new URL('../../../../.ci/install.sh', import.meta.url), 'utf8');
  expect(installer).toContain(`go-sops=${/^version=(.*)/m.exec(SCRIPT)[1]}`);
});
