import type { CaBundle, ReachedHost } from '../observed/host.js';

/**
 * Whether `later` is the result of a rotation of the CA `earlier`. A rotation keeps the earlier root in the new bundle,
 * so that nodes work until they are restarted. A second cluster can share a custom root too, but it was bootstrapped
 * after this one, so its signing CA is the later one.
 */
export function isRotationOf(later: CaBundle | undefined, earlier: CaBundle | undefined): boolean {
  if (later === undefined || earlier === undefined) return false;
  return later.issuedAt > earlier.issuedAt && later.keys.some((key) => earlier.keys.includes(key));
}

/** The two hosts were observed to have server data from different clusters. A rotation of the CA is no difference. */
export function haveDifferentCas(one: ReachedHost | null, other: ReachedHost | null): boolean {
  if (one?.serverCa === undefined || other?.serverCa === undefined || one.serverCa === other.serverCa) return false;
  return !isRotationOf(one.serverBundle, other.serverBundle) && !isRotationOf(other.serverBundle, one.serverBundle);
}
