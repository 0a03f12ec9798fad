import { readdirSync, readFileSync } from 'node:fs';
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

export interface Release {
  readonly release: string;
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
}

const folder = new URL('releases/', import.meta.url);
const read = (name: string): string => readFileSync(new URL(name, folder), 'utf8').trim();

/** The frozen fixtures that record.mjs wrote. */
export const RELEASES: readonly Release[] = readdirSync(folder)
  .flatMap((name) => /^(.*)\.json$/.exec(name)?.[1] ?? [])
  .map((release) => ({
    release,
    ...JSON.parse(read(`${release}.json`)),
    runs: read(`${release}.jsonl`)
      .split('\n')
      .map((line) => JSON.parse(line)),
  }));
