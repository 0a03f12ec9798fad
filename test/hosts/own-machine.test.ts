import { readdir, rm } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { isOwnMachine } from '../../src/hosts/own-machine.js';
import { known } from '../../src/state/observation.js';
import { command } from '../helpers/command.js';
import { temporaryFolder } from '../helpers/temporary.js';

const shell = async (script: string) => ({ kind: 'done', stdout: await command('sh', ['-c', script]) });

test.each([
  ['this machine', known(true), shell],
  ["a user who cannot enter the runner's directory", known(true), (script) => shell(script.replace('marker', 'other'))],
  ['a clone with the same hostname', known(false), (script) => shell(script.replaceAll('marker', 'other'))],
  ['a machine that shares the directories', known(false), (script) => shell(`uname() { echo other; }; ${script}`)],
  ['a timeout', { kind: 'unknown' }, async () => ({ kind: 'timed-out', seconds: 30 })],
])('%s gives %j, and no marker is left', async (_, expected, run) => {
  const temp = await temporaryFolder('own');
  onTestFinished(() => rm(temp, { recursive: true }));
  expect(await isOwnMachine({ run }, temp)).toMatchObject(expected);
  expect(await readdir(temp)).toEqual([]);
});
