import { readFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect } from 'vitest';
import type { FleetStatus } from '#core/status/status-json.js';

// The published schema allows new fields. The tests do not, so that every field is documented.
const schema = JSON.parse(
  readFileSync(new URL('../../docs/status.schema.json', import.meta.url), 'utf8'),
  (_, value) => (value?.properties ? { ...value, additionalProperties: false } : value),
);
const validate = new Ajv2020().compile(schema);
// A later release may add values, such as problem codes, but must keep every field and its type.
const RELEASES = ['8edb098', '31807f8', '550d7f7', '2756eb0', '9288169', '8e35238', '056beeb', '14314c3'];
const released = RELEASES.map((release) => {
  const text = readFileSync(
    new URL(`../compatibility/contract/status-${release}.schema.json`, import.meta.url),
    'utf8',
  );
  return new Ajv2020().compile(JSON.parse(text, (key, value) => (key === 'code' ? { type: 'string' } : value)));
});

/** Parses a status and validates it against docs/status.schema.json and the released schemas. */
export function validStatus(json = ''): FleetStatus {
  const status: FleetStatus = JSON.parse(json);
  for (const check of [validate, ...released]) {
    check(status);
    expect(check.errors).toBeNull();
  }
  return status;
}
