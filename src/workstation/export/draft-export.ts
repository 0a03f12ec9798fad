import { relative, resolve } from 'node:path';
import { computeExportChecksum, exportPathOf } from '#core/inventory/exports.js';
import { UserError } from '#core/messages/errors.js';
import type { Checkout, FileEdit } from '#workstation/inventory-editor/checkout.js';
import { listInventory } from './ansible.js';
import type { Sources } from './find-sources.js';
import { contribution, formatExport, hostsIn, type Listing } from './listing.js';

export interface Export extends FileEdit {
  /** What Ansible listed, including the variables that the file omits. */
  readonly listing: Listing;
}

/**
 * Runs one plugin or script through Ansible, and returns the new content of its export file. Nothing is written.
 * @throws UserError if that file could not be committed, or if the source unexpectedly lists no hosts.
 */
export function exportSource(
  checkout: Checkout,
  sources: Sources,
  source: string,
  vaultPassword: string | null,
): Export {
  const path = exportPathOf(source);
  if (!checkout.isEditable(path))
    throw new UserError(
      `${path} is ignored by git, or is a link. Add the line !.*.export.json to .gitignore, or remove the link.`,
    );
  const { listing, dependsOn } = listSource(checkout, sources, source, vaultPassword);
  const before = checkout.read(path);
  if (hostsIn(listing).size === 0) rejectEmptyListing(sources, source, path, before);
  const checksum = computeExportChecksum([...dependsOn, source].map((file) => checkout.read(file) ?? ''));
  return { path, before, after: formatExport(listing, checksum), listing };
}

/**
 * A source with hosts of its own is listed alone. A plugin such as `constructed` has none: it groups the hosts of the
 * sources before it, so it `dependsOn` those, and its listing is what it adds to them.
 */
function listSource(
  checkout: Checkout,
  { files, dynamic, directory }: Sources,
  source: string,
  vaultPassword: string | null,
): { readonly listing: Listing; readonly dependsOn: readonly string[] } {
  const list = (paths: readonly string[], readsVariables: boolean): Listing =>
    listInventory(
      paths.map((each) => relative(directory, resolve(checkout.root, each))),
      { directory, vaultPassword, readsVariables },
    );
  const earlier = files.slice(0, files.indexOf(source));
  const alone = list([source], false);
  if (earlier.length === 0 || hostsIn(alone).size > 0) return { listing: alone, dependsOn: [] };

  // `constructed` can group by group_vars and host_vars. Both listings then have those variables, so the difference
  // between them does not.
  const readsVariables = [...earlier, source].some((each) =>
    /^\s*use_vars_plugins:\s*(?:true|yes|on)/im.test(dynamic.get(each) ?? ''),
  );
  const withSource = list([...earlier, source], readsVariables);
  const withoutSource = list(earlier, readsVariables);
  return { listing: contribution(withSource, withoutSource), dependsOn: earlier };
}

/**
 * An API answers a token without permissions with an empty list, and Terraform does so for a missing state. A listing
 * without hosts is therefore an error if there is no other source, or if the previous export had hosts.
 */
function rejectEmptyListing({ files }: Sources, source: string, path: string, previousExport: string | null): void {
  const problem = `${source} lists no hosts, so nothing was written. Check its credentials.`;
  if (files.length === 1)
    throw new UserError(`${problem} If it groups the hosts of other sources, name their directory with -i.`);
  if (previousExport?.includes('"hosts": ['))
    throw new UserError(`${problem} If its hosts are gone, delete ${path} and export again.`);
}
