import { ReadingError, show } from './value.js';

/** The hosts that one entry of an inventory stands for. */
export interface NamedHosts {
  readonly names: readonly string[];
  /** The port behind the name (`box:2222`); null without one. */
  readonly port: number | null;
}

/** No inventory has more, and `[0:999999999]` is short. */
const MOST_HOSTS = 10_000;

const RANGE = /\[([0-9]+|[A-Za-z]):([0-9]+|[A-Za-z])(?::([0-9]+))?\]/;

/**
 * What a name with ranges (`node[01:12]`, `rack-[a:c]`, with a step as a third number) and a port stands for, in
 * Ansible's order. Throws a ReadingError for a range that is none, and for what no host can be called.
 */
export function namedHosts(pattern: string, line: number): NamedHosts {
  const { name, port } = splitPort(pattern);
  const names = expand(name, line);
  const odd = names.find((each) => each.length > 253 || /[\p{Cc}\p{Cf}\s{}[\],/]|^-|^\.*$/u.test(each));
  if (odd !== undefined) {
    const message = `${show(odd)} cannot be the name of a host; write one name or address a line, without spaces, braces and slashes`;
    throw new ReadingError('bad-host-name', message, line);
  }
  return { names, port };
}

/** `name:port` and `[address]:port`; an IPv6 address without brackets has colons of its own. */
function splitPort(pattern: string): { readonly name: string; readonly port: number | null } {
  const bracketed = /^\[([0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*)\](?::([0-9]{1,5}))?$/.exec(pattern);
  if (bracketed !== null && !RANGE.test(pattern)) return { name: bracketed[1] ?? '', port: toPort(bracketed[2]) };
  const plain = /^((?:[^:[\]]|\[[^\]]*\])+):([0-9]{1,5})$/.exec(pattern);
  return plain === null ? { name: pattern, port: null } : { name: plain[1] ?? '', port: toPort(plain[2]) };
}

function toPort(text: string | undefined): number | null {
  return text === undefined ? null : Number(text);
}

function expand(name: string, line: number): readonly string[] {
  const range = RANGE.exec(name);
  if (range === null) return [name];
  const [written, from = '', to = '', step = '1'] = range;
  const items = itemsOf(from, to, Number(step));
  if (items === null) {
    throw new ReadingError('bad-range', `${written} is no range; write [1:9], [01:12] or [a:f]`, line);
  }
  const before = name.slice(0, range.index);
  const rest = expand(name.slice(range.index + written.length), line);
  if (items.length * rest.length > MOST_HOSTS) {
    throw new ReadingError('too-big', `${show(name)} stands for more than 10,000 hosts`, line);
  }
  return items.flatMap((item) => rest.map((end) => before + item + end));
}

function itemsOf(from: string, to: string, step: number): readonly string[] | null {
  const isNumber = /^[0-9]/.test(from);
  if (isNumber !== /^[0-9]/.test(to) || step < 1) return null;
  const [first, last] = isNumber ? [Number(from), Number(to)] : [from.charCodeAt(0), to.charCodeAt(0)];
  if (first > last || last - first > MOST_HOSTS * step) return null;
  // Numbers keep the width of the first one, zeros in front.
  const item = (at: number): string => (isNumber ? String(at).padStart(from.length, '0') : String.fromCharCode(at));
  return Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, index) => item(first + index * step));
}
