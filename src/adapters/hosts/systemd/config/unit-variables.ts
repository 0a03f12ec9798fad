// Reads and edits the variables in the `Environment=` lines of a unit and its drop-ins. Each variable is a `Setting`
// whose text is one word, such as `"K3S_URL=https://n1:6443"`.

import { flagOfVariable, type K3sService, quoteUnitWord, type Setting, unquoted, WORD } from './settings-files.js';

/** Captures the directive, its assignments with any line continuations, and the final line break. */
const ENVIRONMENT_LINE = /^([ \t]*Environment=)((?:\\\n|[^\n])*)(\n?)/gm;

function parseAssignments(assignments: string): readonly Setting[] {
  return [...assignments.matchAll(WORD)].map(([, text = '']) => {
    const [name = '', ...value] = unquoted(text).split('=');
    return { flag: flagOfVariable(name), values: [value.join('=')].filter(Boolean), text };
  });
}

/** Parses unit files in increasing precedence. An empty `Environment=` resets the list. */
export function parseUnitVariables(texts: readonly string[]): readonly Setting[] {
  const lines = [...texts.join('\n').matchAll(ENVIRONMENT_LINE)].map(([, , assignments = '']) =>
    parseAssignments(assignments),
  );
  return lines.slice(lines.findLastIndex((line) => line.length === 0) + 1).flat();
}

export function unitVariables({ files, others, path: unitPath }: K3sService): readonly Setting[] {
  const commands = files.flatMap(({ kind, path, head, tail }) =>
    kind === 'command' ? { path, text: head + tail } : [],
  );
  // systemd reads the unit file first, and then its drop-ins in order.
  const rank = (path: string): string => (path === unitPath ? '' : path);
  const texts = [...commands, ...others].toSorted((a, b) => (rank(a.path) < rank(b.path) ? -1 : 1));
  return parseUnitVariables(texts.map(({ text }) => text ?? ''));
}

/** `edit` returns a variable's new text, or null to remove it. Unchanged lines keep their layout. */
export function editUnitVariables(service: K3sService, edit: (variable: Setting) => string | null): K3sService {
  const edited = (text: string): string =>
    text.replace(ENVIRONMENT_LINE, (line, key: string, assignments: string, end: string) => {
      const variables = parseAssignments(assignments);
      const words = variables.flatMap((variable) => edit(variable) ?? []);
      if (variables.every((variable, index) => variable.text === words[index])) return line;
      return words.length === 0 ? '' : `${key}${words.join(' ')}${end}`;
    });
  return {
    ...service,
    others: service.others.map((file) => ({ ...file, text: file.text && edited(file.text) })),
    files: service.files.map((file) =>
      file.kind === 'command' ? { ...file, head: edited(file.head), tail: edited(file.tail) } : file,
    ),
  };
}

/** Adds assignments in front of the unit's command. */
export function addUnitVariables(service: K3sService, words: readonly string[]): K3sService {
  return addUnitLines(
    service,
    words.map((word) => `Environment=${word}`),
  );
}

export function addUnitLines(service: K3sService, added: readonly string[]): K3sService {
  const lines = added.map((line) => `${line}\n`).join('');
  const files = service.files.map((file) =>
    file.kind === 'command' ? { ...file, head: file.head.replace(/^(?=ExecStart=)/m, () => lines) } : file,
  );
  return { ...service, files };
}

/** One word of an `Environment=` line. systemd expands `%` there, but not `$`, so only the former stays doubled. */
export function assignment(name: string, value: string): string {
  return quoteUnitWord(`${name}=${value}`).replaceAll('$$', () => '$');
}
