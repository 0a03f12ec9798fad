// Finds the public text that must stay readable although a decrypted value occurs in it.
//
// For example, the encrypted SSH user is `fleet-role`, and an encrypted environment is `production`. A placeholder in
// `fleet-role apply` or in `inventories/production` would break that command, and readers would guess the value from
// the gap. So our own words, the committed paths, and the names and addresses that any plan shows are never replaced.

import { readOwnWords } from '#assets.js';
import type { Fleet, Host } from '#core/fleet/fleet.js';
import { isJoinable, parseJoinUrl } from '#core/fleet/join-urls.js';
import type { ConfidentialValue, Inventory } from '#core/inventory/inventory.js';
import type { CommitFiles } from '#core/inventory/paths.js';
import { manualRoot } from '#core/messages/manual.js';

/** A fleet, and the inventory and the commit from which it was read. */
export interface Reading {
  readonly fleet: Fleet;
  readonly inventory: Inventory | null;
  readonly files: CommitFiles;
}

/**
 * The public texts that contain one of the values, in lower case.
 * @param anyValue a global pattern that matches every spelling of `values`.
 */
export function findPublicTexts(
  anyValue: RegExp,
  values: readonly ConfidentialValue[],
  readings: readonly Reading[],
): ReadonlySet<string> {
  const credentials = values.filter(({ isCredential }) => isCredential).map(({ text }) => text.toLowerCase());
  const holdsCredential = (address: string): boolean =>
    credentials.some((each) => address.toLowerCase().includes(each));
  const paths = new Set(readings.flatMap(({ files }) => [...files.entries.keys()]));
  const texts = [
    ...readings.flatMap(listShownAddresses).filter((address) => !holdsCredential(address)),
    ...readings.flatMap(listGroupAndHostNames),
    ...[...paths].flatMap((path) => cutAfterEachMatch(path, anyValue)),
    ...readOwnWords().split('\n'),
    manualRoot(),
  ];
  return new Set(texts.map((text) => text.toLowerCase()).filter((text) => text.search(anyValue) >= 0));
}

/** A plan shows the addresses of a valid cluster even if they were encrypted. */
function listShownAddresses({ fleet }: Reading): readonly string[] {
  return fleet.clusters.filter(({ valid }) => valid).flatMap(({ hosts }) => hosts.flatMap(listAddresses));
}

/** Text that is not a well-formed address may be a secret in the wrong variable, so it is left out. */
function listAddresses({
  nodeName,
  address,
  connection,
  tlsSans,
  joinUrl,
  serverUrl,
  etcdLan,
}: Host): readonly string[] {
  const addresses = [nodeName ?? '', address, connection.host, etcdLan?.address ?? '', ...tlsSans].filter(isJoinable);
  for (const url of [joinUrl ?? '', serverUrl ?? '']) {
    const target = parseJoinUrl(url);
    if (target !== null) addresses.push(url, target.host);
  }
  return addresses;
}

function listGroupAndHostNames({ fleet, inventory }: Reading): readonly string[] {
  const groups = [...fleet.clusters, ...(inventory?.groups.named ?? [])];
  return [...groups.map(({ name }) => name), ...(inventory?.groups.hosts.keys() ?? [])];
}

/**
 * For the value `production`, turns `clusters/production/app.yml` into `clusters/production`. A directory with thousands
 * of files thus adds only one public text.
 */
function cutAfterEachMatch(path: string, anyValue: RegExp): readonly string[] {
  // `matchAll` copies the pattern, which is slow if that is large.
  if (path.search(anyValue) < 0) return [];
  return [...path.matchAll(anyValue)].map((match) => {
    const nextSlash = path.indexOf('/', match.index + match[0].length);
    return nextSlash < 0 ? path : path.slice(0, nextSlash);
  });
}
