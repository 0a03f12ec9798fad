// Names a page of the manual so that the reader can open it. The operator works in the fleet repository, where a path
// such as `docs/trouble/recovery.md` does not exist, so a message gives the page's URL or the path of the installed file.
//
// The entry point sets the manual's location after the modules are loaded. A message that names a page must therefore
// be built in a function, and not in a constant.

import { quote } from 'shlex';

/** A page's path in fleet-role's own repository, with an optional `#section`. */
export type Page = `${'docs' | 'examples'}/${string}`;

let root = '';

/** @param location the URL or the directory that contains `docs`, with a final slash; empty if it is unknown. */
export function setManualRoot(location: string): void {
  root = location;
}

export function manualRoot(): string {
  return root;
}

export function manualLink(page: Page): string {
  if (!root.startsWith('/')) return root + page;
  // A pager or an editor would take `#section` for a part of the file's name.
  const [file, section] = page.split('#');
  const path = quote(root + file);
  return section === undefined ? path : `${path} (section ${section})`;
}

/** The URL of the message reference; null unless the manual is on the web. */
export function messagesUrl(): string | null {
  return isOnWeb() ? manualLink('docs/messages.md') : null;
}

/** The page whose URL this word is; null for any other word, including any other URL. */
export function pageAtUrl(word: string): string | null {
  if (!isOnWeb() || !word.startsWith(root)) return null;
  return /^(?:docs|examples)\/[\w/-]+\.md(?:#[\w-]+)?$/.exec(word.slice(root.length))?.[0] ?? null;
}

/** Accompanies terminal output that shows a message code. In Markdown, each code is a link instead. */
export function describeCodeReference(): string {
  return `Message codes are explained in ${manualLink('docs/messages.md')}`;
}

function isOnWeb(): boolean {
  return /^https?:/.test(root);
}
