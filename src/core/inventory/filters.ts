import type { Value } from './value.js';

export type Scalar = string | number | boolean | null;

export type Conversion = (value: Scalar, fallback?: Value) => Value;

/** The Jinja filters that convert a scalar, by name. */
export const CONVERSIONS: ReadonlyMap<string, Conversion> = new Map(
  Object.entries({
    string: toText,
    lower: (value: Scalar): string => toText(value).toLowerCase(),
    upper: (value: Scalar): string => toText(value).toUpperCase(),
    bool: (value: Scalar): boolean | null => (value === null ? null : /^(?:yes|on|1|true)$/i.test(String(value))),
    int: toInteger,
  }),
);

/** Python's `str`. */
function toText(value: Scalar): string {
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  return value === null ? 'None' : String(value);
}

function toInteger(value: Scalar, fallback: Value = 0): Value {
  if (typeof value === 'boolean') return Number(value);
  const text = String(value)
    .trim()
    .replace(/(?<=\d)_(?=\d)/g, '');
  return /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i.test(text) ? Math.trunc(Number(text)) : fallback;
}
