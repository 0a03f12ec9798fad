import { withoutAssignedValue } from './credentials.js';
import { quoting } from './quoting.js';
import { InventoryParseError, show } from './value.js';

interface ExpandedHosts {
  readonly names: readonly string[];
  /** The port suffix, as in `box:2222`, or null. */
  readonly port: number | null;
}

/** Bounds the expansion of patterns such as `[0:999999999]`. */
const MAX_HOSTS = 10_000;

const RANGE = /\[([0-9]+|[A-Za-z]):([0-9]+|[A-Za-z])(?::([0-9]+))?\]/;

/**
 * Expands a host pattern with ranges (`node[01:12]`, `rack-[a:c]`, `n[1:9:2]`) and an optional port, in Ansible's
 * order. Throws an InventoryParseError for an invalid range or host name.
 */
export function expandHostPattern(pattern: string, line: number): ExpandedHosts {
  const { name, port } = splitPort(pattern);
  const names = expand(name, line);
  const invalid = names.find((each) => each.length > 253 || /[\p{Cc}\p{Cf}\s{}[\],/]|^-|^\.*$/u.test(each));
  if (invalid !== undefined) {
    const message = quoting`${show(invalid)} is not a valid host name. Write one name or address per line, without spaces, braces or slashes`;
    throw new InventoryParseError('bad-host-name', message, line);
  }
  return { names: names.map(withoutAssignedValue), port };
}

/** Splits `name:port` and `[address]:port`. An IPv6 address without brackets is left intact. */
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
  const items = expandRange(from, to, Number(step));
  if (items === null) {
    throw new InventoryParseError(
      'bad-range',
      quoting`${written} is not a valid range. Use a form such as [1:9], [01:12] or [a:f]`,
      line,
    );
  }
  const before = name.slice(0, range.index);
  const rest = expand(name.slice(range.index + written.length), line);
  if (items.length * rest.length > MAX_HOSTS) {
    throw new InventoryParseError(
      'too-big',
      quoting`${show(name)} expands to more than 10,000 hosts. Use a smaller range`,
      line,
    );
  }
  return items.flatMap((item) => rest.map((end) => before + item + end));
}

function expandRange(from: string, to: string, step: number): readonly string[] | null {
  const isNumber = /^[0-9]/.test(from);
  if (isNumber !== /^[0-9]/.test(to) || step < 1) return null;
  const [first, last] = isNumber ? [Number(from), Number(to)] : [from.charCodeAt(0), to.charCodeAt(0)];
  if (first > last || last - first > MAX_HOSTS * step) return null;
  // Numbers are zero-padded to the width of the first one.
  const item = (at: number): string => (isNumber ? String(at).padStart(from.length, '0') : String.fromCharCode(at));
  return Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, index) => item(first + index * step));
}
