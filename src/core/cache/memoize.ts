/** Caches a function of an immutable object for as long as that object exists. */
export function memoize<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  return cacheIn(new WeakMap<K, V>(), compute);
}

/** Caches a function of a text or a number for as long as the returned function exists. */
export function memoizeByValue<V, K extends string | number = string>(compute: (key: K) => V): (key: K) => V {
  return cacheIn(new Map<K, V>(), compute);
}

interface Cache<K, V> {
  has(key: K): boolean;
  get(key: K): V | undefined;
  set(key: K, value: V): unknown;
}

function cacheIn<K, V>(results: Cache<K, V>, compute: (key: K) => V): (key: K) => V {
  return (key) => {
    if (!results.has(key)) results.set(key, compute(key));
    return results.get(key) as V;
  };
}
