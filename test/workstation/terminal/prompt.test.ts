import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ask } from '#workstation/terminal/prompt.js';

test('a terminal that is closed during a question gives no answer', async () => {
  onTestFinished(() => void vi.restoreAllMocks());
  const terminal = new PassThrough();
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(terminal);
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const answer = ask('Type yes to continue: ', {});
  terminal.emit('error', new Error('read EIO'));
  expect(await answer).toBeNull();
});
