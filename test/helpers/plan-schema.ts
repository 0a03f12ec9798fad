import { readFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';
import type { Change } from '#core/fleet/diff/change.js';
import type { Cluster, Host } from '#core/fleet/fleet.js';
import type { Note, Refusal } from '#core/operations/refusal.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import type { Preflight } from '#core/preflight/check.js';

// The published schema allows future fields. Tests do not, so that every field gets documented.
const schema = JSON.parse(
  readFileSync(new URL('../../docs/plan.schema.json', import.meta.url), 'utf8'),
  (_key, value) => (value?.properties ? { ...value, additionalProperties: false } : value),
);
const ajv = new Ajv2020({ allErrors: true, strict: true, strictTypes: false });
const validate = ajv.compile<PlanJson>(schema);

/** The fields of the `plan` output that tests use. */
export interface PlanJson {
  readonly mode: string;
  readonly base: string | null;
  readonly head: string;
  readonly inventory: string | null;
  readonly observed: boolean;
  readonly clusters: readonly ClusterJson[];
}

export interface ClusterJson
  extends Pick<Cluster, 'name' | 'valid' | 'datastore' | 'bootstrap' | 'servers' | 'problems' | 'warnings'> {
  readonly controller: Cluster['isEnabled'];
  readonly base: string | null;
  readonly hosts: readonly Host[];
  readonly changes: readonly Change[];
  readonly steps: readonly (Pick<PlannedStep, 'number' | 'action' | 'host' | 'state'> & {
    readonly voters: { readonly after: readonly string[]; readonly healthy: number; readonly quorum: number } | null;
  })[];
  readonly refusals: readonly Refusal[];
  readonly notes: readonly Note[];
  readonly preflight: Preflight;
}

/** Returns the `plan` output after validating it against docs/plan.schema.json. */
export function validPlan(output: unknown): PlanJson {
  const json: unknown = JSON.parse(typeof output === 'string' ? output : JSON.stringify(output));
  if (validate(json)) return json;
  throw new Error(`The plan does not match docs/plan.schema.json: ${ajv.errorsText(validate.errors)}`);
}
