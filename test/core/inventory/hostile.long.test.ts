import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { tryCommand } from '../../helpers/command.js';

interface Measurement {
  readonly name: string;
  /** CPU time. */
  readonly seconds: number;
  /** Peak memory of the process so far. */
  readonly megabytes: number;
  readonly message: string | null;
}

test('malicious files stay within CPU and memory limits and produce clear errors', async () => {
  const script = fileURLToPath(new URL('hostile.mjs', import.meta.url));
  const result = await tryCommand(process.execPath, ['--expose-gc', '--max-old-space-size=350', script], {
    timeout: 110_000,
  });
  expect(result.code, result.stderr).toBe(0);
  const measurements = result.stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Measurement);
  expect(measurements.length).toBeGreaterThan(25);
  expect(measurements.filter(({ seconds }) => seconds > 10)).toEqual([]);
  expect(Math.max(...measurements.map(({ megabytes }) => megabytes))).toBeLessThan(512);
  const messages = Object.fromEntries(measurements.map(({ name, message }) => [name, message]));
  expect(messages).toMatchSnapshot();
}, 120_000);
