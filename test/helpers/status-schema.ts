import { readFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect } from 'vitest';
import type { FleetStatus } from '../../src/plan/status/status.js';

// The published schema allows new fields. The tests do not, so that every field is documented.
const schema = JSON.parse(
  readFileSync(new URL('../../docs/status.schema.json', import.meta.url), 'utf8'),
  (_, value) => (value?.properties ? { ...value, additionalProperties: false } : value),
);
const validate = new Ajv2020().compile(schema);

/** Parses a status and validates it against docs/status.schema.json. */
export function validStatus(json = ''): FleetStatus {
  const status: FleetStatus = JSON.parse(json);
  validate(status);
  expect(validate.errors).toBeNull();
  return status;
}
