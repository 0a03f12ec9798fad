import { stringify } from 'yaml';
import {
  type DeclaredFlag,
  type FlagChange,
  hasFlag,
  inDeclaredOrder,
  isListFlag,
  itemsIn,
  replaces,
} from '../../fleet/node-flags.js';
import { appends, type K3sService, newSetting, type Setting, type SettingsFile } from './settings.js';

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
    // A key in a later file would replace the one in config.yaml.
    const config = configs.findLast(({ settings }) => settings.some((each) => isSame(each) && !appends(each)));
    const file = added.variable.endsWith('_args') ? files.at(-1) : (config ?? configs[0]);
    if (file === undefined) continue;
    const existing = file.settings.findLast(isSame);
    if (file.kind === 'command') file.settings.push(newSetting(file, flag, value));
    else if (existing === undefined) insertKey(file.settings, configKey(added, [value]), added);
    else {
      const values = inDeclaredOrder(flag, [...valuesOf(existing), value], change);
      file.settings[file.settings.indexOf(existing)] = configKey(added, values, existing);
    }
  }
  return { ...service, files };
}

/** On the command line, a boolean flag needs no value. */
function valuesOf({ flag, values, text }: Setting): readonly string[] {
  if (values.length === 0) return isListFlag(flag) || text.includes(':') ? [] : ['true'];
  return values.flatMap((value) => itemsIn(flag, value));
}

function withoutObsolete(setting: Setting, file: SettingsFile, { add, remove, order }: FlagChange): readonly Setting[] {
  const { flag } = setting;
  const kept = valuesOf(setting).filter(
    (value) => !hasFlag(remove, { flag, value }) && !add.some((added) => replaces(added, { flag, value })),
  );
  if (kept.length === valuesOf(setting).length) return [setting];
  const declared = [...order, ...remove].find((each) => each.flag === flag);
  if (kept.length === 0 || declared === undefined) return [];
  return [
    file.kind === 'config' ? configKey(declared, kept, setting) : newSetting(file, flag, kept.join(','), setting),
  ];
}

const isCollections = ({ variable }: DeclaredFlag): boolean => variable.endsWith('_node_taints');

/** The collection writes the taints in front of the labels. */
function insertKey(settings: Setting[], key: Setting, declared: DeclaredFlag): void {
  const labels = isCollections(declared) ? settings.findIndex(({ flag }) => flag === 'node-label') : -1;
  settings.splice(labels < 0 ? settings.length : labels, 0, key);
}

/** A playbook restarts k3s if any byte differs. The collection writes JSON strings, and the others use `to_nice_yaml`. */
function configKey(declared: DeclaredFlag, values: readonly string[], replaced?: Setting): Setting {
  const { flag, form } = declared;
  const key = replaced !== undefined && appends(replaced) ? `${flag}+` : flag;
  if (form === 'literal' && values.length === 1) return { flag, values, text: `${key}: ${values[0]}\n` };
  const style = isCollections(declared)
    ? ({ defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN' } as const)
    : { indentSeq: false, singleQuote: true };
  const value = form === 'list' || (values.length > 1 && flag.endsWith('-arg')) ? values : values.join(',');
  // The library takes an IPv4 address for a YAML 1.1 number, and would quote it.
  const version = values.some((each) => /^(?:yes|no|on|off|[\d:_]+)$/i.test(each)) ? '1.1' : '1.2';
  return { flag, values, text: stringify({ [key]: value }, { ...style, version, lineWidth: 0 }) };
}
