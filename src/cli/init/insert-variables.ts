import { Document, isMap, isScalar, type Node, parseDocument, visit, type YAMLMap } from 'yaml';

// Text is inserted rather than reserialised, so that comments, quoting and line endings stay as they are.

export type NewVariables = Readonly<Record<string, unknown>>;

/** Adds variables for the group all to an inventory, or to a variables file of that group. */
export function insertForAll(text: string, isInventory: boolean, variables: NewVariables): string | null {
  if (!isInventory) return insertIntoYaml(text, [], variables);
  return insertIntoYaml(text, ['all', 'vars'], variables) ?? insertIntoIni(text, variables);
}

/** Adds variables to the mapping at `path` of a YAML or JSON document. Null if the document has another shape. */
export function insertIntoYaml(text: string, path: readonly string[], variables: NewVariables): string | null {
  const { contents, errors } = parseDocument(text, { uniqueKeys: false });
  if (errors.length > 0 || endsInsideBlockScalar(text, contents)) return null;
  // An edit would invalidate the checksum of a SOPS file.
  if (isMap(contents)) return contents.has('sops') ? null : insertIntoMap(text, contents, path, variables);
  const isEmpty = contents === null || (isScalar(contents) && contents.source === '');
  return isEmpty ? insertLines(text, text.length, toYaml(nest(path, variables))) : null;
}

/** A line break after such a text would become part of its last value. */
function endsInsideBlockScalar(text: string, contents: Node | null): boolean {
  let isLast = false;
  visit(contents, {
    Scalar(_, { type, range }) {
      isLast ||= type?.startsWith('BLOCK') === true && range?.[1] === text.length;
    },
  });
  return isLast && !text.endsWith('\n');
}

function insertIntoMap(text: string, map: YAMLMap, path: readonly string[], variables: NewVariables): string | null {
  const [key, ...rest] = path;
  if (key !== undefined && map.has(key)) {
    const child = map.get(key);
    return isMap(child) ? insertIntoMap(text, child, rest, variables) : null;
  }
  const [start = 0, end = 0] = map.range ?? [];
  const added = nest(path, variables);
  if (map.flow) {
    const space = /^\s*/.exec(text.slice(start + 1))?.[0] ?? '';
    const pairs = `${space}${JSON.stringify(added).slice(1, -1)}${map.items.length > 0 ? ',' : ''}`;
    return text.slice(0, start + 1) + pairs + text.slice(start + 1);
  }
  const indent = /^ */.exec(text.slice(text.lastIndexOf('\n', start) + 1))?.[0] ?? '';
  const lineEnd = text.indexOf('\n', end - 1);
  return insertLines(
    text,
    lineEnd < 0 ? text.length : afterComments(text, lineEnd + 1),
    toYaml(added).map((line) => indent + line),
  );
}

/** Comments that follow a value may be its commented-out continuation. Those directly above another key describe that. */
function afterComments(text: string, offset: number): number {
  return offset + (/^(?:[ \t]*#.*(?:\r?\n|$))+(?=[ \t]*(?:\r?\n|$))/.exec(text.slice(offset))?.[0].length ?? 0);
}

/** Adds variables to the section `[all:vars]`, as Python literals. */
export function insertIntoIni(text: string, variables: NewVariables): string {
  const lines = Object.entries(variables).map(
    ([name, value]) => `${name}=${value === true ? 'True' : JSON.stringify(value)}`,
  );
  const header = /^\[all:vars\][^\n]*\n/m.exec(text);
  if (header === null) return insertLines(text, text.length, ['', '[all:vars]', ...lines]);
  return insertLines(text, header.index + header[0].length, lines);
}

function nest(path: readonly string[], variables: NewVariables): NewVariables {
  return path.reduceRight((inner: NewVariables, key) => ({ [key]: inner }), variables);
}

export function toYaml(variables: NewVariables): readonly string[] {
  // Ansible reads YAML 1.1, in which a group named `on` needs quotes.
  const document = new Document(variables, { version: '1.1', aliasDuplicateObjects: false });
  visit(document, {
    Seq(_, list) {
      list.flow = true;
    },
  });
  return document.toString({ directives: false, flowCollectionPadding: false, lineWidth: 0 }).trimEnd().split('\n');
}

export function insertLines(text: string, offset: number, lines: readonly string[]): string {
  const newline = text.includes('\r\n') ? '\r\n' : '\n';
  const before = text.slice(0, offset);
  const separator = before === '' || before.endsWith('\n') ? '' : newline;
  return before + separator + lines.map((line) => line + newline).join('') + text.slice(offset);
}
