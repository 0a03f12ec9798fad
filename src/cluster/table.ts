import { type Known, known, unknown } from '../plan/observation.js';
import type { Kubectl, KubectlResult } from './kubectl.js';

/**
 * The output option by which kubectl prints one line for each object, with a tab between the fields (JSONPath without
 * braces). Whole Nodes take over 10 KiB each, and there may be a thousand.
 */
export function table(fields: readonly string[]): string {
  return `--output=jsonpath={range .items[*]}${fields.map((field) => `{${field}}`).join('{"\\t"}')}{"\\n"}{end}`;
}

/** One object, by the fields that were asked for; what it lacks is "". */
export type Row = ReadonlyMap<string, string>;

/** The objects in an answer to a question with `table(fields)`. */
export function rowsIn(answer: KubectlResult | undefined, fields: readonly string[]): Known<readonly Row[]> {
  if (answer?.kind !== 'answered') return unknown(answer?.why ?? 'it was not asked');
  const lines = answer.text.split('\n').filter((line) => line !== '');
  const rows = lines.map((line) => line.split('\t'));
  if (rows.some((row) => row.length !== fields.length)) return unknown('the answer is not what Kubernetes gives');
  return known(rows.map((row) => new Map(fields.map((field, index) => [field, row[index] ?? '']))));
}

/** Lists objects by the fields that are needed. `what` are the words after `kubectl get`. */
export async function list(
  kubectl: Kubectl,
  what: readonly string[],
  fields: readonly string[],
  seconds?: number,
): Promise<Known<readonly Row[]>> {
  const [answer] = await kubectl.run([{ args: ['get', ...what, table(fields)] }], seconds);
  return rowsIn(answer, fields);
}
