import { createHash } from 'node:crypto';
import { globSync } from 'node:fs';
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { minorReleaseOf } from '#core/fleet/k3s-version.js';
import { describeUncheckedRelease } from '#core/fleet/upgrade/known-issues.js';
import { checkUpgradePath } from '#core/fleet/upgrade/upgrade-path.js';
import { blocks, read } from '../docs/markdown.js';
import { command, tryCommand } from '../helpers/command.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { evaluate } from '../workstation/init/workflow/workflow-inputs.js';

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

const { strategy, env, steps } = parse(read('.github/workflows/real-k3s.yml')).jobs.scenario;
const JOBS = strategy.matrix.include;
const OLDEST = 'v1.34.1+k3s1';

/** The releases whose binaries a job downloads: the one that it starts on, then the one that it upgrades to. */
function listDownloads(matrix: object): readonly string[] {
  return steps
    .filter(({ run }) => run?.includes('download.sh'))
    .filter((step) => evaluate(`\${{ !!(${step.if ?? true}) }}`, { matrix }) === 'true')
    .map((step) => evaluate({ ...env, ...step.env }.K3S_VERSION, { matrix }));
}

const [PREVIOUS, STABLE] = listDownloads(JOBS.find(({ scenario }) => scenario === 'maintenance-systemd'));

test('the systemd upgrade goes from 1.36 to 1.37, on a path that fleet-role accepts', () => {
  expect([PREVIOUS, STABLE].map(minorReleaseOf)).toEqual([36, 37]);
  expect(checkUpgradePath(PREVIOUS, STABLE, true)).toEqual([]);
  expect(describeUncheckedRelease(STABLE)).toBeNull();
});

test('every systemd scenario runs the stable release, and one also on the oldest', () => {
  const jobs = JOBS.filter(({ layout }) => layout === 'k3s-ansible');
  expect(jobs.map((job) => [job.scenario, ...listDownloads(job)])).toEqual([
    ['lifecycle', STABLE],
    ['recover', STABLE],
    ['resize', STABLE],
    ['maintenance-systemd', PREVIOUS, STABLE],
    ['lifecycle', OLDEST],
  ]);
});

test('the Compose jobs download no binary, and upgrade on a path that fleet-role accepts', () => {
  expect(JOBS.filter(({ layout }) => layout === 'collection-compose').map(listDownloads)).toEqual([[], [], []]);
  const [from, to] = [env.FLEET_ROLE_K3S_IMAGE, env.FLEET_ROLE_K3S_NEXT_IMAGE].map((image) => image.split(':')[1]);
  expect(checkUpgradePath(from, to, true)).toEqual([]);
});

// GitHub rejects a second artifact with the same name, so the logs of that job would be lost.
test('each job uploads its logs under a name of its own', () => {
  const { name } = steps.find(({ uses }) => uses?.startsWith('actions/upload-artifact@')).with;
  expect(new Set(JOBS.map((matrix) => evaluate(name, { matrix, github: {} }))).size).toBe(JOBS.length);
});

test("the test cluster's page installs and upgrades to the same releases as the workflow", () => {
  const page = read('docs/reference/test-cluster.md');
  expect(parse(blocks('yaml', page)[0]).k3s_cluster.vars.k3s_version).toBe(PREVIOUS);
  expect(page).toContain(`k3s_version: ${STABLE}`);
});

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
