// Applies the flags that the inventory declares for one role only, such as a taint on servers.
//
// A host keeps its own node flags when it changes its role (see derive-config.ts). Those that the inventory declares
// for the old role must go, and those of the new role be added, in the place and style of the provisioning tool.

import { stringify } from 'yaml';
import {
  type DeclaredFlag,
  type FlagChange,
  hasFlag,
  inDeclaredOrder,
  isListFlag,
  itemsIn,
  replaces,
} from '#core/fleet/node-flags.js';
import { appends, type K3sService, newSetting, type Setting, type SettingsFile } from '../config/settings-files.js';

/** Applies the inventory's difference between the roles. Applying it again changes nothing. */
export function withRoleFlags(service: K3sService, change: FlagChange | undefined): K3sService {
  if (change === undefined) return service;
  const files = service.files.map((file) => ({
    ...file,
    settings: file.settings.flatMap((setting) => withoutObsolete(setting, file, change)),
  }));
  const configs = files.filter(({ kind }) => kind === 'config');
  for (const added of change.add) {
    const { flag, value } = added;
    const isSame = (setting: Setting): boolean => setting.flag === flag;
    // The last file with this key gets the value, because its key would replace one in an earlier file.
    const config = configs.findLast(({ settings }) => settings.some((each) => isSame(each) && !appends(each)));
    // A variable such as extra_server_args goes on the command line, which is the last file.
    const file = added.variable.endsWith('_args') ? files.at(-1) : (config ?? configs[0]);
    if (file === undefined) continue;
    const existing = file.settings.findLast(isSame);
    if (file.kind === 'command') file.settings.push(newSetting(file, flag, value));
    else if (existing === undefined) insertKey(file.settings, buildConfigKey(added, [value]), added);
    else {
      const values = inDeclaredOrder(flag, [...listItems(existing), value], change);
      file.settings[file.settings.indexOf(existing)] = buildConfigKey(added, values, existing);
    }
  }
  return { ...service, files };
}

/** The separate values of a setting. A boolean flag on the command line needs no value, and then counts as "true". */
function listItems({ flag, values, text }: Setting): readonly string[] {
  if (values.length === 0) return isListFlag(flag) || text.includes(':') ? [] : ['true'];
  return values.flatMap((value) => itemsIn(flag, value));
}

/** Drops the values that the new role does not have, or has another value for. A setting without values is removed. */
function withoutObsolete(setting: Setting, file: SettingsFile, { add, remove, order }: FlagChange): readonly Setting[] {
  const { flag } = setting;
  const kept = listItems(setting).filter(
    (value) => !hasFlag(remove, { flag, value }) && !add.some((added) => replaces(added, { flag, value })),
  );
  if (kept.length === listItems(setting).length) return [setting];
  const declared = [...order, ...remove].find((each) => each.flag === flag);
  if (kept.length === 0 || declared === undefined) return [];
  return [
    file.kind === 'config' ? buildConfigKey(declared, kept, setting) : newSetting(file, flag, kept.join(','), setting),
  ];
}

const isCollectionTaint = ({ variable }: DeclaredFlag): boolean => variable.endsWith('_node_taints');

/** The collection writes the taints in front of the labels. */
function insertKey(settings: Setting[], key: Setting, declared: DeclaredFlag): void {
  const labels = isCollectionTaint(declared) ? settings.findIndex(({ flag }) => flag === 'node-label') : -1;
  settings.splice(labels < 0 ? settings.length : labels, 0, key);
}

/**
 * Writes a key of config.yaml as the provisioning tool would, because a playbook restarts k3s if any byte differs. The
 * collection writes JSON strings, and the other tools use Ansible's `to_nice_yaml`.
 */
function buildConfigKey(declared: DeclaredFlag, values: readonly string[], replaced?: Setting): Setting {
  const { flag, form } = declared;
  const key = replaced !== undefined && appends(replaced) ? `${flag}+` : flag;
  if (form === 'literal' && values.length === 1) return { flag, values, text: `${key}: ${values[0]}\n` };
  const style = isCollectionTaint(declared)
    ? ({ defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN' } as const)
    : { indentSeq: false, singleQuote: true };
  const value = form === 'list' || (values.length > 1 && flag.endsWith('-arg')) ? values : values.join(',');
  // Ansible follows YAML 1.1, which quotes words such as `yes` and `1:30`. In that version, the library would also
  // quote an IPv4 address, which it takes for a number. It is therefore used only for the values that need it.
  const version = values.some((each) => /^(?:yes|no|on|off|[\d:_]+)$/i.test(each)) ? '1.1' : '1.2';
  return { flag, values, text: stringify({ [key]: value }, { ...style, version, lineWidth: 0 }) };
}
