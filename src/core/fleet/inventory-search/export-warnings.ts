// Warns when a committed copy of a dynamic inventory makes a plan differ from what Ansible sees. An export is the copy
// that `fleet-role export` writes, and a dump is the whole output of `ansible-inventory --list`.
//
// For example, a dump gives each host a copy of `k3s_version`, which outranks group_vars. After an edit of group_vars,
// the playbook runs the plugin and sees the new version, but the plan would have nothing to do.

import { isDeepStrictEqual } from 'node:util';
import { type Dump, readTexts } from '#core/inventory/dumps.js';
import { computeExportChecksum, exportedSource, quoteExportCommand } from '#core/inventory/exports.js';
import type { Inventory, Variable } from '#core/inventory/inventory.js';
import { type CommitFiles, folderOf, type InventorySource } from '#core/inventory/paths.js';
import { isTemplate } from '#core/inventory/templates.js';
import { textsIn, type Value } from '#core/inventory/value.js';
import type { Warning } from '#core/messages/problem.js';
import { warnAboutFile } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import { isCredentialName } from '#core/text/secret-names.js';
import { ENABLED, isKnownVariable, PINS, sourceOf, VERSION_VARIABLES } from '../variables.js';

export async function exportWarnings(
  files: CommitFiles,
  source: InventorySource,
  inventory: Inventory,
  nodes: readonly string[],
  dumps: readonly Dump[],
): Promise<readonly Warning[]> {
  const ofDumps = dumps.flatMap((dump) => {
    const { file, origin } = dump;
    const faults = [...describeSecretsInDump(file, inventory), ...describeHiddenVariables(file, inventory, nodes)];
    if (origin !== null && folderOf(origin) !== folderOf(file))
      faults.push(`${file} does not follow the group_vars and host_vars beside ${origin}.`);
    if (inventory.exports.size > 0)
      faults.push(`${file} is read together with an export, and may add outdated hosts to it.`);
    faults.push(...describeErasableSettings(file, inventory, nodes));
    return faults.length === 0
      ? []
      : warnAboutFile(file, { code: 'unread-variables', message: [...faults, adviseReplacingDump(dump)].join(' ') });
  });
  return [...(await outdatedExports(files, source, inventory, dumps)), ...ofDumps];
}

export function adviseReplacingDump({ file, origin }: Dump): string {
  return `To replace ${file} with an export of only hosts, groups and addresses, run ${quoteExportCommand(origin ?? 'SOURCE')}${origin === null ? ' with the path of your plugin or script' : ''}.`;
}

/** An export contains the checksum of its sources, which shows whether they were edited after it. */
async function outdatedExports(
  files: CommitFiles,
  source: InventorySource,
  { exports }: Inventory,
  dumps: readonly Dump[],
): Promise<readonly Warning[]> {
  if (exports.size === 0) return [];
  const texts = await readTexts(files, source.files);
  return [...exports].flatMap((path) => {
    const origin = exportedSource(path) ?? '';
    const isExportOf = (...paths: readonly string[]): boolean =>
      texts.get(path)?.includes(`"${computeExportChecksum(paths.map((each) => texts.get(each) ?? ''))}"`) === true;
    // A plugin such as `constructed` groups the hosts of the sources before it.
    const earlier = source.files
      .slice(0, source.files.indexOf(origin))
      .filter((each) => !exports.has(each) && !dumps.some(({ file }) => file === each));
    if (isExportOf(origin) || isExportOf(...earlier, origin)) return [];
    const [subject, selection] =
      earlier.length === 0 ? [origin, origin] : [`${origin} or a source before it`, source.path || '.'];
    const message = `${subject} has changed since its export, so its hosts and groups may be outdated. Run ${quoteExportCommand(selection)} and commit the result.`;
    return warnAboutFile(origin, { code: 'unread-inventory', message });
  });
}

/** A sentence about the passwords and tokens that Ansible decrypted into a dump, if there are any. */
export function describeSecretsInDump(file: string, inventory: Inventory): readonly string[] {
  const { hosts, named } = inventory.groups;
  const layers = [
    ...hosts.values(),
    ...[inventory.groups.get('all'), ...named].flatMap((group) => group?.variables ?? []),
  ];
  const isSecret = (name: string, value: Value): boolean =>
    (isCredentialName(name) || name.startsWith('vault_')) &&
    textsIn(value).some((text) => text !== '' && !isTemplate(text));
  const names = new Set(
    layers.flatMap((layer) =>
      [...layer].flatMap(([name, each]) => (each.file === file && isSecret(name, each.value) ? name : [])),
    ),
  );
  return names.size === 0
    ? []
    : [`${file} holds ${listNames([...names])} in plain text. Change any secret that has been pushed.`];
}

/** A sentence about the dump's copies of variables that other files set too, if there are any. */
function describeHiddenVariables(file: string, inventory: Inventory, nodes: readonly string[]): readonly string[] {
  const hidden = new Map<string, Variable>();
  let hasCopies = false;
  for (const host of nodes) {
    for (const name of inventory.groups.hosts.get(host)?.keys() ?? []) {
      const [copy, ...others] = inventory.valuesOf(host, name);
      const original = others.find((each) => each.file !== file);
      if (copy?.file !== file || original === undefined) continue;
      hasCopies = true;
      if (!isDeepStrictEqual(copy.written, original.written)) hidden.set(`${name} ${original.file}`, original);
    }
  }
  if (hidden.size === 0)
    return hasCopies ? [`${file} has copies of group_vars, which will override later edits of group_vars.`] : [];
  // Any variable can reach a plan through a template, but only the value of a known one is certain to be no secret.
  const described = [...hidden.values()].map((variable) => {
    const { name } = variable;
    const shown = isKnownVariable(name) || VERSION_VARIABLES.includes(name) ? sourceOf(variable).shown : null;
    return `${name}${shown === null ? '' : `: ${shown}`} in ${variable.file}`;
  });
  return [`${file} has other values that hide ${listNames(described)}.`];
}

/** A sentence about fleet-role's own settings that are only in the dump, if there are any. */
function describeErasableSettings(file: string, inventory: Inventory, nodes: readonly string[]): readonly string[] {
  const isOnlyThere = (values: readonly Variable[]): boolean =>
    values.length > 0 && values.every((each) => each.file === file);
  const names = [ENABLED, PINS].filter((name) => nodes.some((host) => isOnlyThere(inventory.valuesOf(host, name))));
  return names.length === 0
    ? []
    : [
        `Move ${names.join(' and ')} from ${file} to group_vars/all.yml, where generating the file again erases nothing.`,
      ];
}
