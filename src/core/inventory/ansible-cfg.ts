import { withLineFeeds } from './line-endings.js';

/** Returns the value of a key in a section. The key is given in lower case. */
type ConfigValues = (section: string, key: string) => string | undefined;

/**
 * Parses an ansible.cfg as Ansible does with Python's configparser. After a value, only `;` starts a comment. A line
 * that is indented further than a key continues that key's value. A malformed line is skipped.
 */
export function parseAnsibleCfg(text: string): ConfigValues {
  const sections = new Map<string, Map<string, string[]>>();
  let section = new Map<string, string[]>();
  let open: { readonly indent: number; readonly lines: string[] } | null = null;
  for (const line of withLineFeeds(text).split('\n')) {
    const content = line.replace(/(?:^|\s);.*/, '').trim();
    if (content === '' || content.startsWith('#')) continue;
    const indent = line.search(/\S/);
    if (open !== null && indent > open.indent) {
      open.lines.push(content);
      continue;
    }
    open = null;
    const [, name] = /^\[([^\]]+)\]/.exec(content) ?? [];
    const [, key, value = ''] = /^([^=:]+)[=:](.*)/.exec(content) ?? [];
    if (name !== undefined) {
      section = sections.get(name) ?? new Map();
      sections.set(name, section);
    } else if (key !== undefined) {
      open = { indent, lines: [value] };
      section.set(key.trim().toLowerCase(), open.lines);
    }
  }
  return (name, key) => {
    const own = sections.get(name);
    const lines = own && (own.get(key) ?? sections.get('DEFAULT')?.get(key));
    return lines?.join('\n').trim();
  };
}
