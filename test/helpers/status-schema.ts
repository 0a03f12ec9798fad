import { readFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect } from 'vitest';
import type { FleetStatus } from '#core/status/status-json.js';
import { RELEASE } from '../compatibility/contract/release.js';

// The published schema allows new fields. The tests do not, so that every field is documented.
const schema = JSON.parse(
  readFileSync(new URL('../../docs/status.schema.json', import.meta.url), 'utf8'),
  (_, value) => (value?.properties ? { ...value, additionalProperties: false } : value),
);
const validate = new Ajv2020().compile(schema);
// A later release may add values, such as problem codes, but must keep every field and its type.
const released = new Ajv2020().compile(
  JSON.parse(RELEASE.statusSchema, (key, value) => (key === 'code' ? { type: 'string' } : value)),
);

/** Parses a status and validates it against docs/status.schema.json and that of the newest release. */
export function validStatus(json = ''): FleetStatus {
  const status: FleetStatus = JSON.parse(json);
  for (const check of [validate, released]) {
    check(status);
    expect(check.errors).toBeNull();
  }
  return status;
}
