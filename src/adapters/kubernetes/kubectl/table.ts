import { type Known, known, unknown } from '#core/state/observed/known.js';
import type { KubectlResult } from './kubectl.js';

/**
 * The kubectl option that prints one tab-separated line per object. `fields` are JSONPath expressions without braces.
 * Full objects would be too large: a Node exceeds 10 KiB, and a cluster may have a thousand.
 */
export function table(fields: readonly string[]): string {
  return `--output=jsonpath=${range('*', fields)}`;
}

/** Like `table`, for several kinds of object. Each kind has its own fields, and its lines start with the kind. */
export function tableByKind(fields: ReadonlyMap<string, readonly string[]>): string {
  const ranges = [...fields].map(([kind, own]) => range(`?(@.kind=="${kind}")`, ['.kind', ...own]));
  return `--output=jsonpath=${ranges.join('')}`;
}

function range(subscript: string, fields: readonly string[]): string {
  return `{range .items[${subscript}]}${fields.map((field) => `{${field}}`).join('{"\\t"}')}{"\\n"}{end}`;
}

/** The arguments of `kubectl get` for one Node. Unlike with its plain name, a missing Node gives an empty list. */
export function selectNode(node: string): readonly [resource: string, selector: string] {
  return ['nodes', `--field-selector=metadata.name=${node}`];
}

/** The requested fields of one object. A missing field is "". */
export type Row = ReadonlyMap<string, string>;

/** Parses the output of a call that used `table(fields)`. */
export function rowsIn(result: KubectlResult | undefined, fields: readonly string[]): Known<readonly Row[]> {
  if (result?.kind !== 'ok') return unknown(result?.why ?? 'the query was not sent');
  const lines = result.text.split('\n').filter((line) => line !== '');
  const rows = lines.map((line) => line.split('\t'));
  if (rows.some((row) => row.length !== fields.length)) return unknown('the kubectl output has an unexpected format');
  return known(rows.map((row) => new Map(fields.map((field, index) => [field, row[index] ?? '']))));
}

/** The JSONPath of an annotation. */
export function annotationField(name: string): string {
  return `.metadata.annotations.${name.replaceAll('.', '\\.')}`;
}
