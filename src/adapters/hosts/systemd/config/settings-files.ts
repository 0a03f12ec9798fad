// Parses and edits the three kinds of file from which a systemd service gets its k3s settings: the unit's command line,
// config.yaml and environment files.
//
// A playbook restarts k3s if any byte of these files differs from what it would write, so each setting keeps its source
// text. For example, `ExecStart=/usr/local/bin/k3s server --disable traefik` has a head that ends with `server`, and
// one setting with the flag `disable`, the value `traefik` and the text ` --disable traefik`.

import { isMap, isNode, isScalar, parseDocument, visit } from 'yaml';
import type { Role } from '#core/fleet/fleet.js';
import { SHORT_FLAGS } from '#core/fleet/node-flags.js';

/** The actual or desired state of a text file on a host. */
export interface TextFile {
  readonly path: string;
  /** Octal, such as 600. */
  readonly mode: string;
  /** Null if the file must not exist. */
  readonly text: string | null;
}

/** One k3s setting: a command-line flag, a config.yaml key or a line of an environment file. */
export interface Setting {
  /** The long flag name without dashes. Other variables, such as `HTTP_PROXY`, keep their name. A comment has "". */
  readonly flag: string;
  readonly values: readonly string[];
  /** The source text, including leading whitespace on a command line and the trailing newline elsewhere. */
  readonly text: string;
}

/** A file split into head, settings and tail, so that editing a setting preserves every other byte. */
export interface SettingsFile {
  /** The command line of a unit, a config.yaml, or an environment file of systemd. */
  readonly kind: 'command' | 'config' | 'environment';
  readonly path: string;
  /** Octal, such as 600. Null if the file does not exist. */
  readonly mode: string | null;
  /** The text before the first setting. In a unit, it ends with the word `server` or `agent` of ExecStart. */
  readonly head: string;
  readonly settings: readonly Setting[];
  /** The text after the last setting. */
  readonly tail: string;
}

/** A k3s systemd service, as written by the host's provisioning tool. */
export interface K3sService {
  readonly role: Role;
  /** For example, `k3s-agent.service`. */
  readonly unit: string;
  /** The unit file. */
  readonly path: string;
  /** The k3s settings in increasing precedence: environment, config.yaml, and last the command line. */
  readonly files: readonly SettingsFile[];
  /** Related files without k3s settings: drop-ins, and the unit file if a drop-in overrides its command. */
  readonly others: readonly TextFile[];
}

/** Environment variables whose names do not follow the K3S_<FLAG> pattern. */
const VARIABLES: Readonly<Record<string, string>> = { K3S_URL: 'server', K3S_CONFIG_FILE: 'config' };
/** Whitespace and line continuations, followed by a word that may have quoted parts. */
const LEADING_SPACE = /(?:\\\n|\s)*/.source;
const DOUBLE_QUOTED = /"(?:\\.|[^"\\])*"/.source;
const SINGLE_QUOTED = /'(?:\\.|[^'\\])*'/.source;
const UNQUOTED_CHARACTER = /\\[^\n]|[^\s\\"']/.source;
/** Matches whitespace and line continuations, and captures the word after them, which may have quoted parts. */
export const WORD = new RegExp(`${LEADING_SPACE}((?:${DOUBLE_QUOTED}|${SINGLE_QUOTED}|${UNQUOTED_CHARACTER})+)`, 'g');

export function textOf({ head, settings, tail }: SettingsFile): string {
  return [head, ...settings.map(({ text }) => text), tail].join('');
}

interface Word {
  /** The source text, with the whitespace before it. */
  readonly text: string;
  readonly value: string;
  /** The offset in the file at which the word ends. */
  readonly end: number;
}

/** Parses a unit's ExecStart. Returns null unless it runs `k3s server` or `k3s agent`. */
export function parseUnit(path: string, mode: string, text: string): { role: Role; command: SettingsFile } | null {
  // An empty ExecStart only resets the earlier ones.
  const line = [...text.matchAll(/^ExecStart=((?:\\\n|[^\n])*)/gm)].findLast((match) => match[1]?.trim() !== '');
  if (line === undefined) return null;
  const start = line.index + 'ExecStart='.length;
  const words = [...(line[1] as string).matchAll(WORD)].map((match): Word => {
    const [source, word = ''] = match;
    return { text: source, value: unquoted(word), end: start + match.index + source.length };
  });
  // A wrapper may precede k3s, and a global flag such as --debug may precede the role.
  const programIndex = words.findIndex(({ value }) => /(^|\/)k3s$/.test(value));
  if (programIndex < 0) return null;
  const roleIndex = words.findIndex(({ value }, index) => index > programIndex && !value.startsWith('-'));
  const role = words[roleIndex]?.value;
  if (role !== 'server' && role !== 'agent') return null;
  const settings = parseFlags(words.slice(roleIndex + 1));
  const head = text.slice(0, words[roleIndex]?.end);
  return { role, command: { kind: 'command', path, mode, head, settings, tail: text.slice(words.at(-1)?.end) } };
}

/** Groups each flag of a command line with the values that follow it. */
function parseFlags(words: readonly Word[]): readonly Setting[] {
  const settings: { flag: string; values: string[]; text: string }[] = [];
  for (const word of words) {
    const [, name, value] = /^--?([^=]+)(?:=([\s\S]*))?$/.exec(word.value) ?? [];
    const last = settings.at(-1);
    // The value of `--kubelet-arg --max-pods=250` only looks like a flag.
    const isComponentArgument = last?.flag.endsWith('-arg') && last.values.length === 0;
    if (name !== undefined && !isComponentArgument) {
      const values = value === undefined ? [] : [value];
      settings.push({ flag: SHORT_FLAGS[name] ?? name, values, text: word.text });
    } else if (last === undefined || (last.values.length > 0 && word.value.startsWith('$'))) {
      // systemd expands a word such as $OPTS to any number of flags.
      settings.push({ flag: '', values: [word.value], text: word.text });
    } else {
      last.values.push(word.value);
      last.text += word.text;
    }
  }
  return settings;
}

/** The k3s binary in a unit's command line, without systemd's prefixes such as `-`. */
export function findProgram({ head }: SettingsFile): string | undefined {
  const line = head.slice(head.lastIndexOf('ExecStart=') + 'ExecStart='.length).replace(/^\s*[-@:+!]+/, '');
  return [...line.matchAll(WORD)].map(([, word = '']) => unquoted(word)).find((word) => /(^|\/)k3s$/.test(word));
}

/** Unquotes a word as systemd does: removes quotes and backslashes, and collapses `%%` and `$$`. */
export function unquoted(word: string): string {
  const plain = word.replace(/"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'/g, (_, double, single) => double ?? single);
  return plain.replace(/\\(.)/g, '$1').replace(/%%|\$\$/g, (pair) => pair.charAt(0));
}

/** Parses the top-level keys of a k3s configuration file. Throws on invalid YAML. */
export function parseConfig(path: string, mode: string | null, text: string): SettingsFile {
  const file = { kind: 'config', path, mode, tail: '' } as const;
  // k3s accepts repeated keys.
  const document = parseDocument(text, { uniqueKeys: false, logLevel: 'error' });
  // The parser's own messages and warnings quote the source, which may be the token.
  const invalidAt = (offset = 0): Error =>
    new Error(`${path} is not valid YAML: the error is at or before line ${text.slice(0, offset).split('\n').length}`);
  const [error] = document.errors;
  if (error !== undefined) throw invalidAt(error.pos[0]);
  visit(document, {
    Alias(_, alias) {
      if (alias.resolve(document) === undefined) throw invalidAt(alias.range?.[0]);
    },
  });
  const map = document.contents;
  if (map === null || !isMap(map)) return { ...file, head: text, settings: [] };
  const keys = map.items.flatMap(({ key, value }) => {
    if (!isScalar(key)) return [];
    return [{ name: String(key.value), at: key.range?.[0] ?? 0, value: isNode(value) ? value.toJS(document) : null }];
  });
  const settings = keys.map(({ name, at, value }, index): Setting => {
    const values = [value].flat().filter((each) => each !== null);
    // A key's text reaches to the next key. A file in JSON style has no such lines, so its keys are written anew.
    const written = map.flow ? `${name}: ${JSON.stringify(value)}` : text.slice(at, keys[index + 1]?.at);
    return { flag: name.replace(/\+$/, ''), values: values.map(String), text: withFinalNewline(written) };
  });
  return { ...file, head: text.slice(0, map.flow ? map.range?.[0] : keys[0]?.at), settings };
}

export function parseEnvironment(path: string, mode: string | null, text: string): SettingsFile {
  const settings = (text.match(/[^\n]*\n|[^\n]+$/g) ?? []).map((line): Setting => {
    const [, name = '', value = ''] = /^\s*(\w+)=(.*)$/s.exec(line.trimEnd()) ?? [];
    return { flag: flagOfVariable(name), values: value === '' ? [] : [unquoted(value)], text: withFinalNewline(line) };
  });
  return { kind: 'environment', path, mode, head: '', settings, tail: '' };
}

/**
 * The flag that an environment variable sets, such as `node-name` for K3S_NODE_NAME. Other variables keep their name.
 */
export function flagOfVariable(name: string): string {
  return VARIABLES[name] ?? (name.startsWith('K3S_') ? name.slice(4).toLowerCase().replaceAll('_', '-') : name);
}

function withFinalNewline(text: string): string {
  return text.endsWith('\n') ? text : `${text}\n`;
}

/** Gives a setting the leading whitespace of its neighbour, to preserve the layout of the command line. */
export function spacedAs(setting: Setting, file: SettingsFile, neighbour = file.settings.at(-1)): Setting {
  const leadingSpace = new RegExp(`^${LEADING_SPACE}`);
  const space = neighbour ? (leadingSpace.exec(neighbour.text)?.[0] ?? '') : spaceBeforeFirstSetting(file);
  return { ...setting, text: setting.text.replace(leadingSpace, () => space) };
}

/** A command line that ends with a line continuation gets one flag per line. */
function spaceBeforeFirstSetting({ kind, tail }: SettingsFile): string {
  if (kind !== 'command') return '';
  return tail.startsWith(' \\\n') ? ' \\\n\t' : ' ';
}

export function newSetting(file: SettingsFile, flag: string, value: string, neighbour?: Setting): Setting {
  const name = flag === 'server' ? 'K3S_URL' : `K3S_${flag.toUpperCase().replaceAll('-', '_')}`;
  const text = {
    command: `--${flag}=${quoteUnitWord(value)}`,
    config: `${flag}: ${JSON.stringify(value)}\n`,
    environment: `${name}=${quoteEnvironmentValue(value)}\n`,
  };
  return spacedAs({ flag, values: [value], text: text[file.kind] }, file, neighbour);
}

/** Quotes a value for an environment file, escaping only the characters that systemd unescapes in double quotes. */
export function quoteEnvironmentValue(value: string): string {
  return /^[\w@%+=:,./-]*$/.test(value) ? value : `"${value.replace(/[\\"$`]/g, '\\$&')}"`;
}

export function quoteUnitWord(value: string): string {
  return /^[\w@+=:,./-]+$/.test(value) ? value : `"${value.replace(/[\\"]/g, '\\$&').replace(/[%$]/g, '$&$&')}"`;
}

/** Whether a config.yaml key is written as `key+`, which adds to its earlier values. */
export function appends({ text }: Setting): boolean {
  return /^[^:]*\+["']?\s*:/.test(text);
}

export function withValues(setting: Setting, file: SettingsFile, values: readonly string[]): Setting {
  if (file.kind !== 'config') return newSetting(file, setting.flag, values.join(','), setting);
  const items = values.map((value) => `  - ${JSON.stringify(value)}\n`).join('');
  return { ...setting, values, text: `${setting.flag}${appends(setting) ? '+' : ''}:\n${items}` };
}

/** Replaces the only value of a setting, and keeps the rest of its text, such as quotes and comments. */
export function withValue(setting: Setting, value: string): Setting {
  return { ...setting, values: [value], text: setting.text.replace(setting.values[0] ?? '', () => value) };
}
