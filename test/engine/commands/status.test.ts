import { rm } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { tryCommand } from '../../helpers/command.js';
import { GitRepository } from '../../helpers/git-server.js';
import { validStatus } from '../../helpers/status-schema.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { inventory } from '../../helpers/unreachable-fleet.js';

const BUNDLE = fileURLToPath(new URL('../../../dist/index.js', import.meta.url));

test.each([
  { problem: 'unreachable', text: inventory(['n1']), options: [], exitCode: 1 },
  { problem: 'bad-syntax', text: 'all: [', options: ['--detailed-exitcode'], exitCode: 2 },
])('status --json reports $problem and exits with $exitCode', async ({ problem, text, options, exitCode }) => {
  const folder = await temporaryFolder('status');
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const ref = await (await GitRepository.create(folder)).commit({ 'hosts.yml': text });
  const cli = ['-i', `PATH=${process.env.PATH}`, `HOME=${folder}`, process.execPath, BUNDLE];
  const args = [
    'status',
    '--json',
    '--ssh-config=none',
    '--inventory=hosts.yml',
    `--repository=${folder}`,
    `--ref=${ref}`,
  ];
  const { code, stdout, stderr } = await tryCommand('env', [...cli, ...args, ...options], { cwd: folder });
  expect(stderr).toContain(problem === 'unreachable' ? 'could not be checked' : 'is unhealthy');
  expect(code).toBe(exitCode);
  expect(validStatus(stdout)).toMatchObject({
    healthy: false,
    head: ref,
    clusters: [{ enabled: false, quorum: null, problems: [{ code: problem }] }],
  });
});
