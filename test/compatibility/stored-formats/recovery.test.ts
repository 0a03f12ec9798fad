import { expect, test } from 'vitest';
import { parseRecoveryFiles } from '#adapters/hosts/recovery/files.js';
import { RECOVERY_FILES, ROLE_DIRECTORY } from './releases.js';

test('the recovery files of 8edb098 are read whole', () => {
  expect(parseRecoveryFiles(ROLE_DIRECTORY, (name) => RECOVERY_FILES[name])).toMatchObject({
    kind: 'known',
    value: { marker: JSON.parse(RECOVERY_FILES.recovering), record: JSON.parse(RECOVERY_FILES.recovered) },
  });
});
