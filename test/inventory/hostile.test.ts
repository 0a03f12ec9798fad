import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { tryCommand } from '../helpers/command.js';

interface Ended {
  readonly name: string;
  /** Of processor time. */
  readonly seconds: number;
  /** The most that the process had up to then. */
  readonly megabytes: number;
  readonly message: string | null;
}

test('no file of a pull request takes more than seconds and 512 MB, and each is told with its way out', async () => {
  const script = fileURLToPath(new URL('hostile.mjs', import.meta.url));
  const result = await tryCommand(process.execPath, ['--max-old-space-size=350', script], { timeout: 110_000 });
  expect(result.code, result.stderr).toBe(0);
  const ended = result.stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Ended);
  expect(ended.length).toBeGreaterThan(25);
  expect(ended.filter(({ seconds }) => seconds > 10)).toEqual([]);
  expect(Math.max(...ended.map(({ megabytes }) => megabytes))).toBeLessThan(512);
  const messages = Object.fromEntries(ended.map(({ name, message }) => [name, message]));
  expect(messages).toMatchSnapshot();
}, 120_000);
