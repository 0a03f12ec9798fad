// ansible-core reads the `.ini` files of an inventory directory from 2.19, and skips them up to 2.18. fleet-role cannot
// see which version runs the playbook. So it reads such a directory in both ways, and refuses if the clusters differ.
//
// For example, `inventory/laptops.ini` adds the agent mini5 to `inventory/hosts.yml`. It may be a node, or an entry that
// the owner has put aside on purpose.

import type { Inventory } from '#core/inventory/inventory.js';
import { directoryOf, type InventorySource } from '#core/inventory/paths.js';
import { type Problem, warnAboutFile } from '#core/messages/problem.js';
import { formatList, listNames } from '#core/text/lists.js';
import type { Cluster } from '../fleet.js';
import { ENABLED } from '../variables.js';

interface Reading {
  readonly inventory: Inventory;
  readonly clusters: readonly Cluster[];
  readonly isCertain: boolean;
}

const INI = /\.ini(?=\/|$)/;

export function readAsAnyVersion(source: InventorySource, read: (files: readonly string[]) => Reading): Reading {
  const newer = read(source.files);
  const iniFiles = source.files.filter((file) => INI.test(file.slice((directoryOf(source, file) ?? file).length)));
  if (iniFiles.length === 0) return newer;
  const older = read(source.files.filter((file) => !iniFiles.includes(file)));
  // An owner for whom the older versions find no cluster, or fail, must have a newer one.
  if (older.clusters.length === 0 || older.inventory.problems.length > newer.inventory.problems.length) return newer;

  // The settings of an inventory script, such as `ec2.ini`, are no inventory. Every version goes on without them.
  const invalid = iniFiles.filter((file) => newer.inventory.problems.some((problem) => problem.file === file));
  if (invalid.length > 0) {
    const { clusters, ...rest } = readAsAnyVersion(
      { ...source, files: source.files.filter((file) => !invalid.includes(file)) },
      read,
    );
    const warnings = newer.inventory.problems
      .filter(({ file }) => invalid.includes(file ?? ''))
      .map(({ file, message }) =>
        warnAboutFile(file ?? '', { code: 'unread-inventory', message: `${message} The file is skipped.` }),
      );
    return { ...rest, clusters: clusters.map((each) => ({ ...each, warnings: [...warnings, ...each.warnings] })) };
  }

  const differing = [...listDeclarations(newer).symmetricDifference(listDeclarations(older))];
  if (differing.length === 0) return newer;
  const subjects = [...new Set(differing.map((each) => each.slice(0, each.indexOf(' '))))];
  const [is, it] = iniFiles.length === 1 ? ['is', 'it'] : ['are', 'them'];
  const renamed = formatList(iniFiles.map((file) => file.replace(INI, '')));
  const message = `${formatList(iniFiles)} ${is} read only by ansible-core 2.19 or newer, so the version decides about ${listNames(subjects)}. Rename ${it} to ${renamed}, which every version reads, or move ${it} out of the directory.`;
  const problem: Problem = {
    code: 'unread-inventory',
    message,
    namesFile: true,
    file: iniFiles[0] ?? null,
    line: null,
    hosts: [],
  };
  // If such a commit is the last applied one, its apply has skipped the files, so the older reading is the base. The
  // errors of a disabled cluster do not fail every run, so a cluster that may be enabled must not pass for disabled.
  const refuse = (cluster: Cluster): Cluster => {
    const isEnabled = subjects.includes(ENABLED) ? null : cluster.isEnabled;
    return { ...cluster, isEnabled, valid: false, problems: [problem], warnings: [] };
  };
  return { ...older, clusters: older.clusters.map(refuse) };
}

/** Each begins with its subject. */
function listDeclarations({ clusters }: Reading): ReadonlySet<string> {
  return new Set(
    clusters.flatMap(({ name, isEnabled, hosts }) => [
      ...(isEnabled ? [`${ENABLED} ${name}`] : []),
      ...hosts.map((host) => `${host.name} ${host.role} ${host.joinUrl} ${name}`),
    ]),
  );
}
