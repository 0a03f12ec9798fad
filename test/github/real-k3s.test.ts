import { createHash } from 'node:crypto';
import { globSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { command, tryCommand } from '../helpers/command.js';
import { temporaryFolder } from '../helpers/temporary.js';

const SCRIPT = fileURLToPath(new URL('../../.github/real-k3s/download.sh', import.meta.url));
const VERSION = 'v1.34.1+k3s1';
const BINARY = `#!/bin/sh\necho 'k3s version ${VERSION}'\n`;

const checksumLine = (name: string, content: string): string =>
  `${createHash('sha256').update(content).digest('hex')}  ${name}\n`;
const OTHER_ASSET = checksumLine('k3s-airgap-images-amd64.tar', 'images');
const CHECKSUMS = OTHER_ASSET + checksumLine('k3s', BINARY);

/** Runs the script against a local mirror with these release assets. */
async function download(assets: Readonly<Record<string, string>>) {
  const mirror = await temporaryFolder('releases');
  onTestFinished(() => rm(mirror, { recursive: true, force: true }));
  await mkdir(join(mirror, VERSION));
  for (const [name, content] of Object.entries(assets)) await writeFile(join(mirror, VERSION, name), content);
  const target = join(mirror, 'target directory');
  const env = { K3S_VERSION: VERSION, K3S_RELEASES: pathToFileURL(mirror).href };
  const result = await tryCommand('bash', [SCRIPT, target], { env });
  return { ...result, target, files: await readdir(target) };
}

test('a k3s binary with the published checksum is installed as an executable', async () => {
  const result = await download({ k3s: BINARY, 'sha256sum-amd64.txt': CHECKSUMS });
  expect(result).toMatchObject({ code: 0, files: ['k3s'] });
  expect(await command(join(result.target, 'k3s'), ['--version'])).toContain(VERSION);
});

test.each([
  ['checksum mismatch', { k3s: BINARY.slice(0, -5), 'sha256sum-amd64.txt': CHECKSUMS }],
  ['no entry for k3s', { k3s: BINARY, 'sha256sum-amd64.txt': OTHER_ASSET }],
  ['cannot download', { k3s: BINARY }],
])('nothing is installed after "%s"', async (error, assets) => {
  expect(await download(assets)).toMatchObject({ code: 1, stderr: expect.stringContaining(error), files: [] });
});

const workflow = parse(await readFile(new URL('../../.github/workflows/real-k3s.yml', import.meta.url), 'utf8'));
const { layout: layouts, scenario: scenarios, include } = workflow.jobs.scenario.strategy.matrix;
const JOBS = [...layouts.flatMap((layout) => scenarios.map((scenario) => ({ layout, scenario }))), ...include];

// A job fails if the full suite no longer has its pair. If its filter also matches another file, that runs on real k3s.
test.each(JOBS)('the job for $scenario on $layout selects that scenario alone', async ({ layout, scenario }) => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('FLEET_ROLE_TOOLS', layout);
  // The configuration reads the variable when it is loaded, and the query makes it load again.
  const path = `../vitest.e2e.config.ts?${layout}`;
  const { root, projects } = (await import(/* @vite-ignore */ path)).default.test;
  const files = projects.flatMap(({ test: { include, exclude = [] } }) =>
    globSync(include, { cwd: root }).filter((file) => file.includes(scenario) && !exclude.includes(file)),
  );
  expect(files).toEqual([`test/e2e/${scenario}.e2e.ts`]);
});
