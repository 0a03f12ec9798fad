// Compares the k3s flags that the inventory declares for a host with those that k3s has. The nightly check would repeat
// a false alarm for ever, so whatever is in doubt counts as no difference.
//
// For example, the inventory declares `--disable traefik --node-ip={{ ansible_facts.x }}`, and k3s runs with
// `--disable traefik,servicelb --debug`. Only `disable` differs: the address cannot be evaluated, and the inventory
// does not mention `debug`, which may come from the playbook itself.

import { isSecretName } from '#core/text/secret-names.js';
import { criticalFlagsOf, listDifferences } from './critical-flags.js';
import { ANY_FLAG, type ConfiguredFlag, type DeclaredFlag, type Flag } from './node-flags.js';

/** An apply sets these flags itself. */
export const MANAGED_FLAGS: readonly string[] = ['server', 'cluster-init'];

/** systemd and k3s's install script rewrite a value with a variable, an escape or a specifier. */
const REWRITTEN = /[$\\]|%[%a-z]/i;

/** A key of a YAML document can be a template too. A restart does not change a Node's taints. */
export function isComparable({ flag, isKnown }: DeclaredFlag): boolean {
  return isKnown && /^[a-z][a-z\d-]*$/.test(flag) && !MANAGED_FLAGS.includes(flag) && flag !== 'node-taint';
}

/** Gives equal settings one spelling: `--disable a,b` is `--disable a --disable b`, and Ansible's `True` is `true`. */
export function normalizeFlags<T extends Flag>(flags: readonly T[]): readonly T[] {
  return flags.flatMap((each) => {
    const value = each.value.replace(/\b(?:True|False)\b/g, (word) => word.toLowerCase());
    return (each.flag.endsWith('-arg') ? [value] : value.split(',')).map((item) => ({ ...each, value: item }));
  });
}

/** Where the playbook writes a declared flag. */
export function placeOf({ variable }: DeclaredFlag): ConfiguredFlag['place'] {
  return variable.endsWith('_args') ? 'command' : 'config';
}

const itemsOf = (flags: readonly Flag[]): readonly string[] => normalizeFlags(flags).map(({ value }) => value);

/**
 * The names of the flags for which `actual` lacks a declared value, or has one that is no longer declared.
 * @param configured the flags in the host's files, which show where a further value comes from. Undefined if unknown.
 */
export function listDifferingFlags(
  declared: readonly DeclaredFlag[],
  actual: readonly Flag[],
  configured: readonly ConfiguredFlag[] | undefined,
): readonly string[] {
  const names = new Set(declared.filter(isComparable).map(({ flag }) => flag));
  return [...names].filter((name) => {
    const wanted = declared.filter(({ flag }) => flag === name || flag === ANY_FLAG);
    const known = wanted.filter(({ isKnown }) => isKnown);
    const found = itemsOf(actual.filter(({ flag }) => flag === name));
    // k3s masks a secret, so only the presence of its flag shows.
    if (isSecretName(name) || name === 'datastore-endpoint' || found.includes('********')) return found.length === 0;
    if ([...itemsOf(known), ...found].some((item) => REWRITTEN.test(item))) return false;
    // Ansible and k3s read the number 0644 as 420.
    if (known.some(({ form, value }) => form === 'literal' && `${parseInt(value, 8)}` === found[0])) return false;
    if (itemsOf(known).some((item) => !found.includes(item))) return true;
    // A template may produce further values, and the tools add names to the certificate.
    if (known.length < wanted.length || name === 'tls-san' || configured === undefined) return false;
    // The playbook rewrites only the places that the inventory fills, so a value in a drop-in is there to stay.
    const places = known.map(placeOf);
    const foreign = configured.filter(({ flag, place }) => flag === name && !places.includes(place));
    const expected = itemsOf([...known, ...foreign]);
    return found.some((item) => !expected.includes(item));
  });
}

/** Those of the flags in `names` that all servers must share, and that differ in effect between the two lists. */
export function listCriticalChanges(
  names: readonly string[],
  declared: readonly DeclaredFlag[],
  actual: readonly Flag[],
): readonly string[] {
  const differences = listDifferences(criticalFlagsOf(declared.filter(isComparable)), criticalFlagsOf(actual));
  return differences.filter((each) => names.includes(each.replace(/=.*/, '')));
}
