import { split } from 'shlex';
import { isMap, isScalar, isSeq, type YAMLMap } from 'yaml';
import type { Problem, SourceLocation } from '#core/messages/problem.js';
import { awaitsCredential, withoutAssignedValue } from './credentials.js';
import { exportedSource, isDynamic, isScript, quoteExportCommand } from './exports.js';
import type { Group, Groups } from './groups.js';
import { expandHostPattern } from './host-names.js';
import { ownWords, type Quoting, quoting } from './quoting.js';
import { hasCiphertext } from './sops.js';
import { type Budget, InventoryParseError, show, type Value, type Variables } from './value.js';
import { type OnRepeat, type Pair, Yaml, type YamlNode } from './yaml.js';

/** An inventory file and the state that its parser updates. */
export interface InventoryFile {
  readonly path: string;
  readonly text: string;
  readonly groups: Groups;
  readonly budget: Budget;
  /** Records an error after which the rest of the file can still be read. `entry` is set if Ansible only warns. */
  readonly report: (error: InventoryParseError, entry?: Omit<SkippedEntry, 'problem'>) => void;
}

/** A misplaced YAML entry that Ansible skips with a warning. */
export interface SkippedEntry {
  readonly problem: Problem;
  readonly group: string;
  /** The keys and list items in the entry, any of which may be meant as a host, a group or a variable. */
  readonly names: readonly string[];
  /** The entry has the form `name: value`. */
  readonly isScalar: boolean;
}

/**
 * Adds one file's groups and hosts. As in Ansible, YAML and JSON need their own extension or none, and INI may have
 * any. Throws an InventoryParseError for an invalid or dynamic inventory.
 */
export function addInventoryFile(file: InventoryFile): void {
  const { path, text } = file;
  if (isDynamic(text)) throw notExported(file);
  const extension = extensionOf(path);
  if (extension === '.toml')
    throw new InventoryParseError('not-read', 'fleet-role does not read TOML. Write the file in YAML or INI', null);
  const isYaml = isYamlInventory(path, text);
  if (isYaml && !YAML_EXTENSIONS.includes(extension) && extension !== '') {
    const message = quoting`Ansible does not read YAML from a file with the extension ${ownWords(extension)}. Rename it to end in .yml`;
    throw new InventoryParseError('bad-syntax', message, null);
  }
  if (isYaml) new YamlInventory(file).read();
  else new IniInventory(file).read();
}

function notExported({ path, text }: InventoryFile): InventoryParseError {
  const message = `a plan does not run inventory ${isScript(text) ? 'scripts' : 'plugins'}. To save this one's hosts, groups and addresses, run ${quoteExportCommand(path)}`;
  return new InventoryParseError('not-read', ownWords(message), 1);
}

export function isYamlInventory(path: string, text: string): boolean {
  const first = /^[ \t]*[^\s#;].*/m.exec(text)?.[0] ?? '';
  return YAML_EXTENSIONS.includes(extensionOf(path)) ? !INI_START.test(first) : YAML_START.test(first);
}

function extensionOf(path: string): string {
  return /(?<=[^/])\.[^./]*$/.exec(path)?.[0] ?? '';
}

const YAML_EXTENSIONS = ['.yml', '.yaml', '.json'];
/** `---`, a brace or a bare key. None of these occurs in INI. */
const YAML_START = /^(?:---|\s*\{|[^[\s][^=\s]*:\s*(?:#.*)?$)/;
/** A section header, or a host with a variable. */
const INI_START = /^\s*(?:\[[\w.:-]+\]\s*(?:#.*)?$|[\w.-]+\s+\w+=)/;

/** Identifies `ansible-inventory --list` output from which `_meta` was removed. */
const EXPORT_ROOT = /"children":\s*\[[^[\]]*"ungrouped"/;

class YamlInventory {
  readonly #file: InventoryFile;
  readonly #yaml: Yaml;
  /** The file is the output of `ansible-inventory --list` or of an inventory script, which has lists of names. */
  #isExport = false;

  constructor(file: InventoryFile) {
    this.#file = file;
    this.#yaml = new Yaml(file.text, file.budget);
  }

  read(): void {
    const root = this.#yaml.root;
    if (root === null) return;
    if (!isMap(root))
      throw new InventoryParseError('bad-structure', 'an inventory must be a mapping with groups as keys', 1);
    const pairs = this.#yaml.pairs(root);
    const plugin = pairs.find(({ key }) => key === 'plugin');
    if (plugin !== undefined && exportedSource(this.#file.path) === null) {
      const message = 'the key plugin makes this the configuration of a plugin. Write it first, as `plugin: NAME`';
      throw new InventoryParseError('not-read', message, plugin.line);
    }
    if (pairs.some(({ key, node }) => key === 'sops' && hasCiphertext(this.#yaml.value(node)))) {
      const message =
        'Ansible cannot read an inventory that is encrypted with SOPS. Encrypt only files in group_vars and host_vars';
      throw new InventoryParseError('not-read', message, null);
    }
    const meta = pairs.find(({ key }) => key === '_meta');
    this.#isExport = meta !== undefined || EXPORT_ROOT.test(this.#file.text);
    for (const pair of pairs) if (pair !== meta) this.#group(pair);
    if (meta !== undefined) this.#hostVariables(meta);
  }

  #place(line: number): SourceLocation {
    return { file: this.#file.path, line };
  }

  #group({ key, line, node }: Pair): Group {
    const group = this.#file.groups.add(withoutAssignedValue(key), this.#place(line));
    if (isSeq(node) && this.#isExport) this.#hosts(group, node, line);
    else if (isMap(node)) {
      for (const section of this.#yaml.pairs(node)) this.#section(group, section);
    } else if (this.#yaml.value(node) !== null) {
      const message = quoting`the group ${key} ${ownWords(isSeq(node) ? 'is a list, which Ansible ignores' : 'has a scalar value')}. Use a mapping with the key hosts, children or vars`;
      this.#skip(group, { key, line, node }, message);
    }
    return group;
  }

  #skip(group: Group, { key, line, node }: Pair, message: Quoting): void {
    const entry = {
      group: group.name,
      names: [key, ...this.#yaml.namesIn(node)],
      isScalar: isScalar(node) && node.value !== null,
    };
    this.#file.report(new InventoryParseError('bad-structure', message, line), entry);
  }

  #section(group: Group, { key, line, node }: Pair): void {
    if ((key === 'hosts' || key === 'children') && isSeq(node) && !this.#isExport) {
      const message = quoting`the group ${group.name} has a list under ${ownWords(key)}, so Ansible rejects the file. Write each entry as \`name:\` without a dash`;
      this.#file.report(new InventoryParseError('bad-structure', message, line));
      if (node.items.some(isMap)) return;
    }
    if (key === 'vars') this.#variables(group.variables, node, line);
    else if (key === 'hosts') this.#hosts(group, node, line);
    else if (key === 'children') {
      for (const child of this.#entries(group, node, line)) {
        this.#file.groups.addChild(group, withoutAssignedValue(child.key), this.#place(child.line));
        this.#group(child);
      }
    } else {
      const message = quoting`the group ${group.name} has the key ${key}, which Ansible ignores. Correct its indentation, or use hosts, children or vars`;
      this.#skip(group, { key, line, node }, message);
    }
  }

  #hosts(group: Group, node: YamlNode, line: number): void {
    for (const host of this.#entries(group, node, line)) {
      if (host.node !== null && !isMap(host.node) && this.#yaml.value(host.node) !== null) {
        const message = quoting`${host.key} is listed as a host but has a value. If it is a variable, indent it below its host`;
        throw new InventoryParseError('bad-structure', message, host.line);
      }
      const { names, port } = expandHostPattern(host.key, host.line);
      this.#file.budget.spend(names.length, host.line);
      for (const name of names) {
        const location = this.#place(host.line);
        const variables = this.#file.groups.addHost(group, name, location);
        if (port !== null) variables.set('ansible_port', { value: port, ...location });
        this.#variables(variables, host.node, host.line);
      }
    }
  }

  /** A section's entries: the keys of a mapping, the items of a list or a single string. */
  #entries(group: Group, node: YamlNode, line: number): readonly Pair[] {
    const onRepeat: OnRepeat = (error, ...pairs) => {
      const names = pairs.flatMap((pair) => [pair.key, ...this.#yaml.namesIn(pair.node)]);
      this.#file.report(error, { group: group.name, names, isScalar: false });
    };
    if (isMap(node)) return this.#yaml.pairs(node, onRepeat);
    const value = this.#yaml.value(node);
    if (value === null) return [];
    const names: readonly Value[] = Array.isArray(value) ? value : [value];
    return names.map((name) => ({
      key: typeof name === 'object' ? show(name) : String(name),
      line: isSeq(node) ? line : this.#yaml.lineOf(node),
      node: null,
    }));
  }

  #variables(into: Variables, node: YamlNode, line: number): void {
    if (isMap(node)) addVariables(into, this.#yaml, node, this.#file.path);
    else if (this.#yaml.value(node) !== null) {
      throw new InventoryParseError('bad-structure', 'variables must be a mapping. Use `name: value` lines', line);
    }
  }

  /** Reads `_meta.hostvars` from `ansible-inventory --list`, which includes inherited group variables. */
  #hostVariables({ node }: Pair): void {
    const hosts = isMap(node) ? this.#yaml.pairs(node).find(({ key }) => key === 'hostvars') : undefined;
    for (const host of isMap(hosts?.node) ? this.#yaml.pairs(hosts.node) : []) {
      const known = this.#file.groups.hosts.get(host.key);
      if (known !== undefined) this.#variables(known, host.node, host.line);
    }
  }
}

/** Adds a mapping's variables with their line numbers. */
export function addVariables(into: Variables, yaml: Yaml, node: YAMLMap, file: string): void {
  const repetitions = new Map<string, InventoryParseError>();
  for (const { key, line, node: written } of yaml.pairs(node, (error, { key }) => repetitions.set(key, error))) {
    const value = yaml.value(written, (error) => repetitions.set(key, error));
    const repetition = repetitions.get(key);
    into.set(key, repetition === undefined ? { value, file, line } : { value, file, line, repetition });
  }
}

export const INI_HEADER = /^\[([^:\]\s]+)(?::(hosts|children|vars))?\]\s*(?:#.*)?$/;

/** Longer lines are too slow to tokenize. */
const MAX_LINE_LENGTH = 65_536;

/** An INI inventory, line by line: `[group]`, `[group:children]`, `[group:vars]`, and hosts with their variables. */
class IniInventory {
  readonly #file: InventoryFile;

  constructor(file: InventoryFile) {
    this.#file = file;
  }

  read(): void {
    const { groups, path, text, budget } = this.#file;
    let group: Group | null = null;
    let section = 'hosts';
    const declared = new Set<string>();
    const referenced = new Map<string, number>();
    const lines = text.split('\n');
    for (const [index, written] of lines.entries()) {
      const line = index + 1;
      const content = written.trim();
      if (content === '' || /^[#;]/.test(content)) continue;
      budget.spend(1, line);
      if (content.length > MAX_LINE_LENGTH) {
        throw new InventoryParseError(
          'too-big',
          'the line has more than 65,536 characters. Use a variables file',
          line,
        );
      }
      if (continuesCredential(lines[index - 1] ?? '', written))
        throw new InventoryParseError(
          'bad-syntax',
          'the line seems to be the value that the previous line lacks. Join the two lines',
          line,
        );
      const location: SourceLocation = { file: path, line };
      const header = INI_HEADER.exec(content);
      if (header !== null) {
        const name = header[1] as string;
        section = header[2] ?? 'hosts';
        if (section !== 'vars') declared.add(name);
        else if (groups.get(name) === undefined) referenced.set(name, line);
        group = groups.add(name, location);
      } else if (content.startsWith('[') && content.endsWith(']')) {
        const message = quoting`${show(content)} is not a valid section header. Use [group], [group:children] or [group:vars]`;
        throw new InventoryParseError('bad-syntax', message, line);
      } else if (section === 'children' && group !== null) {
        const child = withoutAssignedValue(content.replace(/\s*#.*$/, ''));
        // A group from an earlier inventory file counts as declared.
        if (groups.get(child) === undefined) referenced.set(child, line);
        groups.addChild(group, child, location);
        groups.add(child, location);
      } else if (section === 'vars' && group !== null) {
        const [name, value] = this.#assignment(content, line);
        group.variables.set(name, { value: literal(value), ...location });
      } else this.#host(group ?? groups.add('ungrouped', location), content, location);
    }
    const undeclared = [...referenced].find(([name]) => !declared.has(name) && name !== 'all' && name !== 'ungrouped');
    if (undeclared !== undefined) {
      const [name, line] = undeclared;
      const message = name.includes('=')
        ? quoting`a variable is listed as a child group. Move it to a [group:vars] section`
        : quoting`the group ${name} is referenced but never declared. Add [${name}] or correct the name`;
      throw new InventoryParseError('undefined-group', message, line);
    }
  }

  #host(group: Group, content: string, location: SourceLocation): void {
    const line = location.line ?? 0;
    const [pattern = '', ...rest] = this.#words(content, line);
    const { names, port } = expandHostPattern(pattern, line);
    const assignments = rest.map((word) => this.#assignment(word, line));
    this.#file.budget.spend(names.length * (1 + rest.length), line);
    for (const name of names) {
      const variables = this.#file.groups.addHost(group, name, location);
      if (port !== null) variables.set('ansible_port', { value: port, ...location });
      for (const [variable, value] of assignments) variables.set(variable, { value: literal(value), ...location });
    }
  }

  /** Splits a host line by shell rules. An unquoted `#` starts a comment. */
  #words(content: string, line: number): readonly string[] {
    const code = /^(?:[^#'"\\]|\\.|'[^']*'|"(?:[^"\\]|\\.)*")*/s.exec(content)?.[0] ?? '';
    try {
      return split(content[code.length] === '#' ? code : content);
    } catch {
      throw new InventoryParseError(
        'bad-syntax',
        'the line has an unclosed quote or a trailing backslash. Close the quote or remove the backslash',
        line,
      );
    }
  }

  #assignment(word: string, line: number): readonly [string, string] {
    const equals = word.indexOf('=');
    if (equals > 0) return [word.slice(0, equals).trim(), word.slice(equals + 1).trim()];
    const message = quoting`${show(word)} is not a variable assignment. Use name=value, and quote values that contain spaces`;
    throw new InventoryParseError('bad-syntax', message, line);
  }
}

/** Ansible would read a password that an editor has wrapped as a host, whose name the plan would publish. */
function continuesCredential(previous: string, line: string): boolean {
  return !/^\s*[#;]/.test(previous) && awaitsCredential(previous.trim()) && line.search(/\S/) > previous.search(/\S/);
}

/** Parses an INI value as an integer, True, False, None, a quoted string or a list. Anything else stays a string. */
function literal(written: string): Value {
  // Ansible drops a trailing comment only after a Python literal.
  const text = /^(True|False|None|0|[1-9]\d*|'[^']*'|"[^"]*"|\[[^#]*\])\s*#/.exec(written)?.[1] ?? written;
  if (/^[+-]?(?:0|[1-9][0-9]{0,14})$/.test(text)) return Number(text);
  if (text === 'True' || text === 'False') return text === 'True';
  if (text === 'None') return null;
  const quoted = /^(['"])(.*)\1$/s.exec(text);
  if (quoted !== null && !quoted[2]?.includes(quoted[1] as string)) return quoted[2] as string;
  if (!/^\[.*\]$/s.test(text)) return text;
  // A quoted item, such as a template, can have commas of its own.
  const items = text.slice(1, -1).match(/\s*(?:"[^"]*"|'[^']*')?[^,]*/g) ?? [];
  return items.map((item) => item.trim()).flatMap((item) => (item === '' ? [] : [literal(item)]));
}
