import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openRepository } from '#adapters/git/repository.js';
import { readSettings } from '#core/settings/settings.js';
import { selectCommits } from '#engine/revisions/select-commits.js';
import { GitServer } from '../../helpers/git-server.js';
import { RecordingLogger } from '../../helpers/recording-logger.js';
import { temporaryFolder } from '../../helpers/temporary.js';

test('a workflow sees each change of the fleet branch during its run, including a force push', async () => {
  const [server, folder] = await Promise.all([GitServer.start({ tokens: ['token'] }), temporaryFolder('newer')]);
  const origin = await server.createRepository('octo/fleet');
  const first = await origin.commit({ 'README.md': 'one' });
  const head = await origin.commit({ 'README.md': 'two' });
  const repository = openRepository({
    repository: 'octo/fleet',
    token: 'token',
    environment: { ...process.env, GITHUB_SERVER_URL: server.url },
    makeFolder: () => mkdtempSync(join(folder, 'fetched-')),
    mask() {},
    logger: new RecordingLogger(),
  });
  onTestFinished(async () => {
    await Promise.all([repository.close(), server.close()]);
    rmSync(folder, { recursive: true });
  });
  const read = (inputs: Record<string, string>, isOnOtherBranch = false) =>
    selectCommits(
      repository,
      { head, base: { kind: 'record', before: null }, isOnOtherBranch },
      readSettings((name) => inputs[name] ?? ''),
    );
  const [ofEvent, ofRef, ofOtherBranch] = [await read({}), await read({ ref: head }), await read({}, true)];
  expect(await ofEvent.newerCommits()).toEqual([]);

  const next = await origin.commit({ 'README.md': 'three' });
  expect([await ofEvent.newerCommits(), await ofRef.newerCommits()]).toEqual([[next], [next]]);

  // A commit that the operator has chosen need not be on the branch at all.
  await origin.setBranch('main', first);
  expect([await ofEvent.newerCommits(), await ofRef.newerCommits()]).toEqual([[first], []]);
  expect(await ofOtherBranch.newerCommits()).toEqual([]);
});
