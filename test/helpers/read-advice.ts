// Follows the advice of a report as a reader on GitHub would, from its text alone.

import { isMap, parse, parseDocument, visit, type YAMLMap } from 'yaml';
import type { Form } from '../workstation/init/workflow/workflow-inputs.js';
import { withoutFormLinks } from './check-text.js';

/** The fields of the first manual run that the text advises. */
export function readForm(text: string): Form {
  const advice = /(?:`[^`]+` in the workflow's form|he workflow) \([^)]+\)/.exec(withoutFormLinks(text))?.[0];
  if (advice === undefined) throw new Error(`No manual run is advised in: ${text}`);
  const fields = [...advice.matchAll(/`([\w-]+): ([^`]+)`/g)];
  return Object.fromEntries(fields.map(([, name, value]) => [name, value === 'true' || value]));
}

/** Makes the edit of YAML files that the Markdown advises for a move. Returns the new content of each edited file. */
export function followEdit(markdown: string, read: (file: string) => string): Record<string, string> {
  const edits = /merge a pull request in which \S+ replaces \S+: (.*?)\. To have/.exec(markdown)?.[1];
  if (edits === undefined) throw new Error(`No edit is advised in: ${markdown}`);
  return Object.fromEntries(
    edits.split('; ').map((edit) => {
      const [, file, instructions] = /^in `(.+?)`, (.*)$/.exec(edit) ?? [];
      return [file, instructions.split(', and ').reduce(followInstruction, read(file))];
    }),
  );
}

function followInstruction(yaml: string, instruction: string): string {
  const document = parseDocument(yaml);
  const hostsOf = (isWanted: (group: string, hosts: YAMLMap) => boolean): YAMLMap => {
    const found: YAMLMap[] = [];
    visit(document, {
      Pair(_, { key, value }) {
        const hosts = isMap(value) && value.get('hosts');
        if (isMap(hosts) && isWanted(String(key), hosts)) found.push(hosts);
      },
    });
    return found[0];
  };
  const [, host, from, to] = /^move (\S+) from the group (\S+) to the end of the group (\S+)$/.exec(instruction) ?? [];
  if (host !== undefined) {
    const source = hostsOf((group) => group === from);
    hostsOf((group) => group === to).set(host, source.get(host, true));
    source.delete(host);
    return String(document);
  }
  const [, line, owner] = /^(?:set|add) `(.+?)`(?: on (\S+)| next to `fleet_role_enabled`)?$/.exec(instruction) ?? [];
  if (line === undefined) throw new Error(`Cannot follow: ${instruction}`);
  const [[name, value]] = Object.entries(parse(line));
  if (owner === undefined) document.set(name, value);
  else {
    const hosts = hostsOf((_, each) => each.has(owner));
    hosts.set(owner, document.createNode({ ...(hosts.toJSON()[owner] ?? {}), [name]: value }));
  }
  return String(document);
}
