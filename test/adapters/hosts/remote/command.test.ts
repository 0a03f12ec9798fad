import { expect, test } from 'vitest';
import { describeFailure } from '#adapters/hosts/remote/command.js';

test.each([
  'View build details: docker-desktop://dashboard/build/desktop-linux/desktop-linux/q7',
  "Run 'docker compose build --help' for more information",
])('the error is quoted, and not the pointer %j after it', (pointer) => {
  const stderr = `#2 ERROR\nfailed to solve: the keychain cannot be accessed\n\n${pointer}\n`;
  expect(describeFailure({ kind: 'exited', code: 1, stdout: '', stderr })).toBe(
    'failed to solve: the keychain cannot be accessed',
  );
});
