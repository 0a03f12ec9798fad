// Chooses the file in host_vars or group_vars for a new variable.

import { folderOf, joinPath } from '#core/inventory/paths.js';
import { EXTENSIONS } from '#core/inventory/variables-files.js';
import type { Checkout } from './checkout.js';
import type { WhyGenerated } from './generated-files.js';
import type { Project } from './project.js';

/**
 * Of `group_vars/all`, `group_vars/all.yml` and so on, Ansible reads only the first that exists. A new file with
 * another ending could therefore hide the existing one, which this returns. It may be a directory.
 */
export function findExistingVariables(checkout: Checkout, pathWithoutEnding: string): string | undefined {
  const paths = EXTENSIONS.map((ending) => pathWithoutEnding + ending);
  return paths.find((path) => checkout.stat(path));
}

/** The file in host_vars that should get a new variable of a host; undefined if it belongs in the host's entry. */
export function findHostVarsFile(
  project: Project,
  whyGenerated: WhyGenerated,
  host: string,
  name: string,
): string | undefined {
  const path = fileLikeOtherHosts(project, host, name) ?? fileForGeneratedEntry(project, whyGenerated, host);
  if (path === undefined) return undefined;
  const parent = path.slice(0, path.indexOf(`host_vars/${host}`));
  const existing = findExistingVariables(project.checkout, `${parent}host_vars/${host}`);
  if (existing === undefined || path.startsWith(`${existing}/`)) return path;
  return existing;
}

/** If n1 sets the variable in `host_vars/n1/k3s.yml`, n4 gets it in `host_vars/n4/k3s.yml`. */
function fileLikeOtherHosts({ inventory, checkout }: Project, host: string, name: string): string | undefined {
  for (const other of inventory.groups.namesOf('all')) {
    const file = inventory.valuesOf(other, name)[0]?.file ?? '';
    // An encrypted file is no model, because its counterpart would be a plain file with a name such as vault.yml.
    if (file.includes(`host_vars/${other}`) && checkout.isPlainText(file))
      return file.replace(`host_vars/${other}`, () => `host_vars/${host}`);
  }
  return undefined;
}

/** An edit of a generated inventory would be lost, so a host that is listed in one gets a file beside it. */
function fileForGeneratedEntry({ inventory }: Project, whyGenerated: WhyGenerated, host: string): string | undefined {
  const entryFile = inventory.groups.hostsOf('all').get(host)?.file;
  if (!entryFile || whyGenerated(entryFile) === null) return undefined;
  return joinPath(folderOf(entryFile), `host_vars/${host}.yml`);
}
