// Recognises the files that a unit creates when it starts, such as the resolver configuration in the collection's
// units. Such a file does not exist while the unit is stopped, as it is on a host that is about to take the role.

import { type K3sService, textOf, unquoted, WORD } from './settings-files.js';

/** The words of every assignment of a directive, in the unit and its drop-ins. */
function listDirectiveWords({ files, others }: K3sService, directive: string): readonly string[] {
  const texts = [...files.filter(({ kind }) => kind === 'command').map(textOf), ...others.map(({ text }) => text)];
  const assignments = texts.join('\n').matchAll(new RegExp(`^[ \\t]*${directive}[ \\t]*=((?:\\\\\\n|.)*)`, 'gm'));
  return [...assignments].flatMap(([, value = '']) => [...value.matchAll(WORD)].map(([, word = '']) => unquoted(word)));
}

/** systemd empties these directories when the unit stops, so a file in one is neither required nor copied. */
export function isInRuntimeDirectory(service: K3sService, path: string): boolean {
  const directories = listDirectiveWords(service, 'RuntimeDirectory').flatMap((word) => word.split(':'));
  return directories.some((name) => path.replace(/^\/var\/run\//, '/run/').startsWith(`/run/${name}/`));
}

/** Whether a command that runs before k3s names the path, as an argument or inside a shell script. */
export function isNamedBeforeStart(service: K3sService, path: string): boolean {
  return listDirectiveWords(service, 'ExecStartPre').some((word) => word.split(/[\s<>=;&|'"]+/).includes(path));
}
