import type { Inventory } from '../../inventory/inventory.js';
import type { ChecksumPin } from '../fleet.js';
import { K3S_SHA256 } from '../variables.js';

/**
 * Reads the checksum that the collection requires of a host's k3s binary; undefined if it is unset or empty.
 * The variable names neither a release nor an architecture. The playbook compares it with whichever binary the host is
 * to get, so a checksum that is left over from another release fails.
 */
export function readChecksumPin(inventory: Inventory, host: string): ChecksumPin | undefined {
  const resolved = inventory.resolve(host, K3S_SHA256);
  if (resolved === null) return undefined;
  const value = resolved.kind === 'known' ? resolved.value : undefined;
  if (value === null || value === '') return undefined;
  const text = typeof value === 'string' ? value.trim().toLowerCase() : '';
  return { sha256: /^[0-9a-f]{64}$/.test(text) ? text : null, file: resolved.file, line: resolved.line };
}
