import { expect, test } from 'vitest';
import { parseAnsibleCfg } from '#core/inventory/ansible-cfg.js';
import { CONFIGS } from './ansible-cfg-cases.js';

test.each(CONFIGS)('%s', (_, text, inventory) => {
  expect(parseAnsibleCfg(text)('defaults', 'inventory')).toBe(inventory);
});
