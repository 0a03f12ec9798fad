import { readFileSync } from 'node:fs';
import type { PlanJson } from '../../helpers/plan-schema.js';

type Texts = Readonly<Record<string, string>>;

/** What a release's own bundle did with two commits. */
export interface RecordedRun {
  readonly name: string;
  readonly inputs: Texts;
  readonly commits: readonly [Texts, Texts];
  readonly exitCode: number;
  readonly result: string;
  readonly plan: PlanJson;
}

interface Release {
  /** Defaults by input name. */
  readonly inputs: Texts;
  readonly choices: Readonly<Record<string, readonly string[]>>;
  readonly outputs: readonly string[];
  readonly commands: readonly string[];
  readonly flags: readonly string[];
  readonly variables: readonly string[];
  readonly codes: readonly string[];
  readonly actions: readonly string[];
  readonly changeKinds: readonly string[];
  readonly runs: readonly RecordedRun[];
  readonly statusSchema: string;
  /** What its `init --network tailscale` wrote for the inventory hosts.ini. */
  readonly workflow: string;
}

const read = (name: string): string => readFileSync(new URL(`release/${name}`, import.meta.url), 'utf8');

/** What record.mjs wrote for the newest release, 8a014f21, without the names that CHANGELOG.md lists as removed. */
export const RELEASE: Release = {
  ...JSON.parse(read('names.json')),
  runs: read('plans.jsonl')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line)),
  statusSchema: read('status.schema.json'),
  workflow: read('workflow.yml'),
};
