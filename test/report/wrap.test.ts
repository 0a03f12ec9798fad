import { expect, test } from 'vitest';
import { wrap } from '../../src/report/terminal.js';

test('a quoted command stays on one line, so that it can be pasted', () => {
  const command = '"cd ~/.github-runner && docker compose build k3s"';
  expect(wrap(`Fix that and run ${command} on n1.`, 30, '')).toEqual(['Fix that and run', command, 'on n1.']);
});
