export type Replace = (text: string) => string;

/** Fields that hold our own keywords or a place in the repository, on which the rendering of a report depends. */
const FIXED_FIELDS = new Set(
  'kind code action state status mode effect severity tool file inventory repositoryUrl'.split(' '),
);

/** A deep copy of a report or other data, in which `replace` has been applied to the strings. */
export function mapStrings<T>(data: T, replace: Replace): T {
  // Reports compare hosts and steps by identity, so an object that occurs twice must be copied only once.
  const copies = new Map<object, unknown>();

  const mapValue = (value: unknown): unknown => {
    if (typeof value === 'string') return replace(value);
    if (typeof value !== 'object' || value === null) return value;
    if (!copies.has(value)) copies.set(value, copyObject(value));
    return copies.get(value);
  };

  const copyObject = (object: object): unknown => {
    if (Array.isArray(object)) return object.map(mapValue);
    if (object instanceof Set) return new Set([...object].map(mapValue));
    if (object instanceof Map) return new Map([...object].map(([key, value]) => [key, mapValue(value)]));
    return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, mapField(key, value)]));
  };

  const mapField = (key: string, value: unknown): unknown => {
    if (typeof value !== 'string') return mapValue(value);
    if (FIXED_FIELDS.has(key)) return value;
    // A user name that is also a public word is replaced only before an `@`, so one is added for the replacement.
    if (key === 'user') return replace(`${value}@`).replace(/@$/, '');
    return replace(value);
  };

  return mapValue(data) as T;
}
