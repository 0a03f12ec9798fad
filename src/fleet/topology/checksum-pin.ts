import type { Inventory } from '../../inventory/inventory.js';
import type { ChecksumPin } from '../fleet.js';
import { K3S_SHA256 } from '../variables.js';

/**
 * The collection's pin names neither a release nor an architecture. Its playbook compares it with whichever binary the
 * host is to get, so a pin that was left over from another release fails. An empty value means no pin.
 */
export function readChecksumPin(inventory: Inventory, host: string): ChecksumPin | undefined {
  const resolved = inventory.resolve(host, K3S_SHA256);
  if (resolved === null) return undefined;
  const value = resolved.kind === 'known' ? resolved.value : undefined;
  if (value === null || value === '') return undefined;
  const text = typeof value === 'string' ? value.trim().toLowerCase() : '';
  return { sha256: /^[0-9a-f]{64}$/.test(text) ? text : null, file: resolved.file, line: resolved.line };
}
