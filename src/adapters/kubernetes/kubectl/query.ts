import { type Known, known, unknown } from '#core/state/observed/known.js';
import { type Kubectl, type KubectlCall, type KubectlResult, UNKNOWN_TYPE } from './kubectl.js';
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

/** Parses the list of a custom resource. A cluster that lacks its definition has no such objects. */
export function parseIfInstalled<T>(request: Query<T>, result: KubectlResult | undefined): Known<readonly T[]> {
  return result?.kind === 'refused' && result.why.includes(UNKNOWN_TYPE) ? known([]) : request.parse(result);
}

/** `Rows` has the type of each kind's rows. */
interface CombinedQuery<Rows> extends KubectlCall {
  /** What the query for `kind` would have returned by itself. */
  parseKind<Kind extends keyof Rows & string>(
    kind: Kind,
    result: KubectlResult | undefined,
  ): Known<readonly Rows[Kind][]>;
  /** The rows of every kind; unknown if those of any kind are. */
  parse(result: KubectlResult | undefined): Known<{ readonly [Kind in keyof Rows]: readonly Rows[Kind][] }>;
}

/**
 * Starting kubectl costs more than a list does, so this lists several resources with one process. The keys are the
 * kinds of the objects. Every object of each resource is listed, so the queries must not have selectors.
 */
export function combine<Rows>(queries: { readonly [Kind in keyof Rows]: Query<Rows[Kind]> }): CombinedQuery<Rows> {
  const kinds = Object.keys(queries) as (keyof Rows & string)[];
  const resources = kinds.map((kind) => queries[kind].resource).join();
  const output = tableByKind(new Map(kinds.map((kind) => [kind, queries[kind].paths])));
  const parseKind: CombinedQuery<Rows>['parseKind'] = (kind, result) => {
    if (result?.kind !== 'ok') return queries[kind].parse(result);
    const lines = result.text.split('\n').flatMap((line) => {
      const [first = ''] = line.split('\t', 1);
      if (first === kind) return line.slice(kind.length + 1);
      // A line of no kind is malformed output. It stays, so that the parser rejects it.
      return Object.hasOwn(queries, first) ? [] : line;
    });
    return queries[kind].parse({ kind: 'ok', text: lines.join('\n') });
  };
  return {
    args: ['get', resources, '--all-namespaces', output],
    parseKind,
    parse(result) {
      const all = {} as { [Kind in keyof Rows]: readonly Rows[Kind][] };
      for (const kind of kinds) {
        const rows = parseKind(kind, result);
        if (rows.kind === 'unknown') return rows;
        all[kind] = rows.value;
      }
      return known(all);
    },
  };
}

/** Parses a cell that holds a map or a list, which kubectl prints as JSON. */
export function json<T>(cell: string, missing: T): T {
  return cell === '' ? missing : JSON.parse(cell);
}
