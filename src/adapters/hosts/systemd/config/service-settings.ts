// Reads and changes the settings of a whole k3s service, across its unit, config.yaml and environment files.

import {
  CRITICAL_FLAG_NAMES,
  CRITICAL_SWITCHES,
  type CriticalFlags,
  criticalFlagsOf,
} from '#core/fleet/critical-flags.js';
import type { ConfiguredFlag } from '#core/fleet/node-flags.js';
import { K3S_CONTAINERD } from '../../pods/pod-processes.js';
import {
  appends,
  type K3sService,
  type Setting,
  type SettingsFile,
  type TextFile,
  textOf,
  withValue,
  withValues,
} from './settings-files.js';
import { unitVariables } from './unit-variables.js';

export const DEFAULT_CONFIG = '/etc/rancher/k3s/config.yaml';

/** k3s splits the values of list flags at commas. */
export const splitItems = ({ values }: Setting): readonly string[] => values.flatMap((value) => value.split(','));

/** All settings in increasing precedence. */
export function settingsOf(service: K3sService): readonly Setting[] {
  return [...unitVariables(service), ...service.files.flatMap((file) => file.settings)];
}

/** The effective value of a flag, or null if it is not set. */
export function valueOfFlag(service: K3sService, flag: string): string | null {
  return (
    settingsOf(service)
      .findLast((setting) => setting.flag === flag)
      ?.values.at(-1) ?? null
  );
}

/**
 * The effective values of a list flag. A config.yaml key replaces earlier values, and the command line adds to them.
 */
export function valuesOfFlag({ files }: Pick<K3sService, 'files'>, flag: string): readonly string[] {
  let values: readonly string[] = [];
  for (const { kind, settings } of files) {
    for (const setting of settings.filter((each) => each.flag === flag))
      values = [...(kind === 'command' || appends(setting) ? values : []), ...splitItems(setting)];
  }
  return values;
}

/** Whether a boolean flag is on. On the command line it needs no value. */
export function isFlagOn(service: K3sService, flag: string): boolean {
  const setting = settingsOf(service).findLast((each) => each.flag === flag);
  return setting !== undefined && !/^(?:false|f|0|no|off)$/i.test(setting.values.at(-1) ?? 'true');
}

/** The text of the command line's flags. In a unit, `$$` is a dollar sign, which is left out. */
export function commandLineOf({ files }: K3sService): string {
  return (files.at(-1)?.settings ?? []).map(({ text }) => text.replaceAll('$$', '')).join('');
}

/** The first variable on the command line. systemd expands `$NAME` only as a word of its own, and `${NAME}` anywhere. */
export function findCommandVariable(service: K3sService): string | undefined {
  return /(?<=\s)\$\w+(?=\s|$)|\$\{\w+\}/.exec(commandLineOf(service))?.[0];
}

/** The flags that k3s compares at a join. Undefined for an agent, and if a variable or a missing file may hide some. */
export function readCriticalFlags(service: K3sService): CriticalFlags | undefined {
  if (service.role !== 'server' || findCommandVariable(service) !== undefined || !hasConfigFile(service))
    return undefined;
  const flags = CRITICAL_FLAG_NAMES.flatMap((flag) => {
    const values = CRITICAL_SWITCHES.includes(flag) ? [String(isFlagOn(service, flag))] : valuesOfFlag(service, flag);
    return values.map((value) => ({ flag, value }));
  });
  return criticalFlagsOf(flags);
}

/** Undefined if a variable on the command line may hide some. */
export function listConfiguredFlags(service: K3sService): readonly ConfiguredFlag[] | undefined {
  if (findCommandVariable(service) !== undefined) return undefined;
  const main = service.files.find(({ kind }) => kind === 'config');
  return service.files.flatMap((file) => {
    if (file.kind === 'environment') return [];
    const place = file.kind === 'config' && file !== main ? 'drop-in' : file.kind;
    return file.settings.flatMap(({ flag, values }) =>
      (values.length === 0 ? ['true'] : values).map((value) => ({ flag, value, place })),
    );
  });
}

export function findContainerdSocket(services: readonly K3sService[]): string {
  const [endpoint] = services.flatMap((service) => valueOfFlag(service, 'container-runtime-endpoint') ?? []);
  return endpoint?.replace('unix://', '') ?? K3S_CONTAINERD;
}

/**
 * False if the service names a configuration file that does not exist. A host can have a unit whose configuration was
 * never written.
 */
export function hasConfigFile(service: K3sService): boolean {
  const config = settingsOf(service).find(({ flag }) => flag === 'config')?.values[0];
  return config === undefined || service.files.some(({ path, mode }) => path === config && mode !== null);
}

/** Changes the values of settings. A setting that loses all its values is removed. */
export function mapValues(
  service: K3sService,
  change: (setting: Setting, file: SettingsFile) => readonly string[],
): K3sService {
  const files = service.files.map((file) => {
    const settings = file.settings.flatMap((setting) => {
      const values = change(setting, file);
      if (String(values) === String(setting.values)) return setting;
      const [first] = values;
      if (first === undefined) return [];
      // A single value can be replaced within the source text, provided that it occurs there exactly once.
      const isSingle = values.length === 1 && setting.values.length === 1;
      const occursOnce = setting.text.split(`${setting.values}`).length === 2;
      return isSingle && occursOnce ? withValue(setting, first) : withValues(setting, file, values);
    });
    return { ...file, settings };
  });
  return { ...service, files };
}

/** The desired files of a service. A null text means that the file must not exist. */
export function filesOf(service: K3sService): readonly TextFile[] {
  const files = service.files.map((file) => {
    const text = textOf(file);
    const isAbsent = file.mode === null && file.settings.length === 0;
    // An empty config.yaml has no effect, and most tools do not create one on agents.
    const isEmptyConfig = file.kind === 'config' && text === '';
    return { path: file.path, mode: file.mode ?? '600', text: isAbsent || isEmptyConfig ? null : text };
  });
  // The unit is written last, so that it never exists without its other files.
  return [...service.others, ...files];
}

/** The changes that delete a service: its unit, its environment file, its drop-ins and the k3s configuration. */
export function deletionsFor(service: K3sService): readonly TextFile[] {
  const files = service.files.filter(({ path, kind }) => kind === 'config' || path.startsWith(service.path));
  return [...service.others, ...files].map(({ path }) => ({ path, mode: '600', text: null }));
}
