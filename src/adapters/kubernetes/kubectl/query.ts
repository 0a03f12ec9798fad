import { type Known, known, unknown } from '#core/state/observed/known.js';
import type { Kubectl, KubectlCall, KubectlResult } from './kubectl.js';
import { rowsIn, table, tableByKind } from './table.js';

/** A `kubectl get` call and the parser of its output. Several can share one remote command. */
export interface Query<T> extends KubectlCall {
  readonly resource: string;
  readonly paths: readonly string[];
  parse(result: KubectlResult | undefined): Known<readonly T[]>;
}

/**
 * Builds a query. `fields` gives a JSONPath for each cell that `convert` receives, and a missing field is "". For
 * example, `query(['nodes'], { name: '.metadata.name' }, ({ name }) => name)` lists the names of the Nodes.
 */
export function query<Name extends string, T>(
  args: readonly [resource: string, ...options: string[]],
  fields: Readonly<Record<Name, string>>,
  convert: (cells: Readonly<Record<Name, string>>) => T,
): Query<T> {
  const entries = Object.entries<string>(fields);
  const paths = entries.map(([, path]) => path);
  return {
    args: ['get', ...args, table(paths)],
    resource: args[0],
    paths,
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

export async function runQuery<T>(kubectl: Kubectl, request: Query<T>, seconds?: number): Promise<Known<readonly T[]>> {
  const [result] = await kubectl.run([request], seconds);
  return request.parse(result);
}

interface CombinedQuery<Kind extends string> extends KubectlCall {
  /** The result that the query for `kind` would have had by itself. */
  resultFor(kind: Kind, result: KubectlResult | undefined): KubectlResult | undefined;
}

/**
 * Starting kubectl costs more than a list does, so this lists several resources with one process. The keys are the
 * kinds of the objects. Every object of each resource is listed, so the queries must not have selectors.
 */
export function combine<Kind extends string>(queries: Readonly<Record<Kind, Query<unknown>>>): CombinedQuery<Kind> {
  const entries = Object.entries<Query<unknown>>(queries);
  const resources = entries.map(([, { resource }]) => resource).join();
  const output = tableByKind(new Map(entries.map(([kind, { paths }]) => [kind, paths])));
  return {
    args: ['get', resources, '--all-namespaces', output],
    resultFor(kind, result) {
      if (result?.kind !== 'ok') return result;
      const lines = result.text.split('\n').flatMap((line) => {
        const [first = ''] = line.split('\t', 1);
        if (first === kind) return line.slice(kind.length + 1);
        // A line of no kind is malformed output. It stays, so that the parser rejects it.
        return Object.hasOwn(queries, first) ? [] : line;
      });
      return { kind: 'ok', text: lines.join('\n') };
    },
  };
}

/** Parses a cell that holds a map or a list, which kubectl prints as JSON. */
export function json<T>(cell: string, missing: T): T {
  return cell === '' ? missing : JSON.parse(cell);
}
