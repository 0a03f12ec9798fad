import { type Known, known, unknown } from '../state/observation.js';
import type { Kubectl, KubectlCall, KubectlResult } from './kubectl.js';
import { rowsIn, table } from './table.js';

/** A `kubectl get` call and the parser of its output. Several can share one remote command. */
export interface Query<T> extends KubectlCall {
  parse(result: KubectlResult | undefined): Known<readonly T[]>;
}

/** `fields` gives a JSONPath for each cell that `convert` receives. A missing field is "". */
export function query<Name extends string, T>(
  args: readonly string[],
  fields: Readonly<Record<Name, string>>,
  convert: (cells: Readonly<Record<Name, string>>) => T,
): Query<T> {
  const entries = Object.entries<string>(fields);
  const paths = entries.map(([, path]) => path);
  return {
    args: ['get', ...args, table(paths)],
    parse(result) {
      const rows = rowsIn(result, paths);
      if (rows.kind === 'unknown') return rows;
      const named = rows.value.map((row) => Object.fromEntries(entries.map(([name, path]) => [name, row.get(path)])));
      try {
        return known(named.map((cells) => convert(cells as Record<Name, string>)));
      } catch (error) {
        if (error instanceof SyntaxError) return unknown('the kubectl output has an unexpected format');
        throw error;
      }
    },
  };
}

export async function runQuery<T>(kubectl: Kubectl, request: Query<T>): Promise<Known<readonly T[]>> {
  const [result] = await kubectl.run([request]);
  return request.parse(result);
}

/** Parses a cell that holds a map or a list, which kubectl prints as JSON. */
export function json<T>(cell: string, missing: T): T {
  return cell === '' ? missing : JSON.parse(cell);
}
