import { isIP } from 'node:net';
import { NODE_FLAGS } from '../../fleet/node-flags.js';
import { hasRoleKey } from '../../state/taint.js';
import { K3S_CONTAINERD } from '../pod-processes.js';
import {
  appends,
  type K3sService,
  newSetting,
  type Setting,
  type SettingsFile,
  spacedAs,
  type TextFile,
  textOf,
  withValues,
} from './settings.js';
import { addUnitVariables, assignment, editUnitVariables, unitVariables } from './unit-variables.js';

export type { K3sService };

/** Flags whose values belong partly to the role and partly to the node. */
const MIXED_FLAGS: readonly string[] = ['node-taint', 'node-label'];
/** Variables that configure etcd, or the collection's join. */
const ROLE_VARIABLE = /^(?:ETCD_|GITHUB_RUNNER_JOIN_HOST$)/;

/** k3s splits the values of list flags at commas. */
const itemsOf = ({ values }: Setting): readonly string[] => values.flatMap((value) => value.split(','));

export function isNodeSetting(setting: Setting): boolean {
  const { flag } = setting;
  if (MIXED_FLAGS.includes(flag)) return !itemsOf(setting).every(hasRoleKey);
  // Other names are environment variables such as HTTP_PROXY.
  return NODE_FLAGS.has(flag) || (/^[A-Z]|_proxy$/.test(flag) && !ROLE_VARIABLE.test(flag));
}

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

/** The effective values of a list flag. A config.yaml key replaces earlier values, and the command line adds to them. */
export function valuesOfFlag({ files }: Pick<K3sService, 'files'>, flag: string): readonly string[] {
  let values: readonly string[] = [];
  for (const { kind, settings } of files) {
    for (const setting of settings.filter((each) => each.flag === flag))
      values = [...(kind === 'command' || appends(setting) ? values : []), ...itemsOf(setting)];
  }
  return values;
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
      const [only] = values;
      if (only === undefined) return [];
      const isInPlace =
        values.length === 1 && setting.values.length === 1 && setting.text.split(`${setting.values}`).length === 2;
      return isInPlace ? withValue(setting, only) : withValues(setting, file, values);
    });
    return { ...file, settings };
  });
  return { ...service, files };
}

/** Keeps only the role's taints and labels, or only the node's, in the settings that have both. */
function unmixed(service: K3sService, keep: 'role' | 'node'): K3sService {
  return mapValues(service, (setting) =>
    MIXED_FLAGS.includes(setting.flag) && itemsOf(setting).some(hasRoleKey)
      ? itemsOf(setting).filter((item) => hasRoleKey(item) === (keep === 'role'))
      : setting.values,
  );
}

/** Joins the role's list and the node's list in config.yaml, where the later key would replace the earlier one. */
function withJoinedLists(service: K3sService, flag: string): K3sService {
  const configs = service.files.filter(({ kind }) => kind === 'config');
  const [role = [], node = []] = [false, true].map((isNode) => {
    const files = configs.map((file) => ({
      ...file,
      settings: file.settings.filter((each) => isNodeSetting(each) === isNode),
    }));
    return valuesOfFlag({ files }, flag);
  });
  const all = configs.flatMap(({ settings }) => settings).filter((each) => each.flag === flag);
  if (valuesOfFlag({ files: configs }, flag).length === role.length + node.length) return service;
  return mapValues(service, (setting) =>
    setting === all[0] ? [...role, ...node] : all.includes(setting) ? [] : setting.values,
  );
}

/** The socket of the containerd that runs the node's pods. */
export function containerdOf(services: readonly K3sService[]): string {
  const [endpoint] = services.flatMap((service) => valueOfFlag(service, 'container-runtime-endpoint') ?? []);
  return endpoint?.replace('unix://', '') ?? K3S_CONTAINERD;
}

/** Whether a boolean flag is on. On the command line it needs no value. */
export function isFlagOn(service: K3sService, flag: string): boolean {
  const setting = settingsOf(service).findLast((each) => each.flag === flag);
  return setting !== undefined && !/^(?:false|f|0|no|off)$/i.test(setting.values.at(-1) ?? 'true');
}

/**
 * Derives the service for the role of `peer`: a copy of the peer's files with the node-specific settings of `own`.
 * `counterparts` maps the peer's addresses to this host's.
 */
export function deriveConfig(
  peer: K3sService,
  own: K3sService | null,
  counterparts: ReadonlyMap<string, string | null> = new Map(),
): K3sService {
  // With etcd-s3, the AWS variables are the credentials for snapshots.
  const usesS3 = [peer, own].some((service) => service !== null && isFlagOn(service, 'etcd-s3'));
  const staysWithNode = (setting: Setting): boolean =>
    isNodeSetting(setting) && !(usesS3 && setting.flag.startsWith('AWS_'));
  const ownFiles = own === null ? [] : unmixed(own, 'node').files;
  const unplaced = new Set(
    ownFiles.flatMap((from) => from.settings.filter(staysWithNode).map((setting) => ({ from, setting }))),
  );
  const files = unmixed(peer, 'role').files.map((file) => {
    const settings = file.settings.flatMap((setting) => {
      if (setting.flag === 'advertise-address') {
        const [theirs = ''] = setting.values;
        const candidates = ['advertise-address', 'node-ip'].flatMap((flag) => valuesOfFlag({ files: ownFiles }, flag));
        const address = counterparts.get(theirs) ?? candidates.find((each) => isIP(each) === isIP(theirs));
        return address === undefined ? [] : [withValue(setting, address)];
      }
      if (!staysWithNode(setting)) return [setting];
      const isData = setting.flag === 'data-dir';
      const same = [...unplaced].filter(
        (entry) => entry.setting.flag === setting.flag && (entry.from.kind === file.kind || isData),
      );
      for (const entry of same) unplaced.delete(entry);
      // The node keeps its data directory, even if that is the default.
      if (isData) return [withValue(setting, (own && valueOfFlag(own, 'data-dir')) ?? DEFAULT_DATA_DIR)];
      return same.map((entry) => spacedAs(entry.setting, file, setting));
    });
    return { ...file, settings };
  });
  const variables = new Set(
    own === null
      ? []
      : unitVariables(own)
          .filter(staysWithNode)
          .map(({ text }) => text),
  );
  // Settings that the peer lacks go into the same file as before, or else into a file of the same kind.
  for (const { from, setting } of unplaced) {
    if (setting.flag === 'data-dir' && setting.values[0] === DEFAULT_DATA_DIR) continue;
    const sameKind = files.filter(({ kind }) => kind === from.kind);
    const file =
      sameKind.find(({ path }) => path === from.path) ?? (from.kind === 'config' ? sameKind[0] : sameKind.at(-1));
    if (file !== undefined) file.settings.push(spacedAs(setting, file));
    else variables.add(assignment(setting.text.replace(/=.*/s, '').trim(), setting.values[0] ?? ''));
  }
  // A variable that both hosts have stays where the peer has it.
  const derived = editUnitVariables({ ...peer, files }, (variable) =>
    !staysWithNode(variable) || variables.delete(variable.text) ? variable.text : null,
  );
  return MIXED_FLAGS.reduce(withJoinedLists, addUnitVariables(derived, [...variables]));
}

const DEFAULT_DATA_DIR = '/var/lib/rancher/k3s';

function withValue(setting: Setting, value: string): Setting {
  return { ...setting, values: [value], text: setting.text.replace(setting.values[0] ?? '', () => value) };
}

/** Flags that provisioning tools set differently on the first server. */
const BOOTSTRAP_FLAGS: ReadonlySet<string> = new Set(['server', 'cluster-init', 'token', 'token-file', '']);

/** Whether two servers have the same files and settings, ignoring bootstrap and node-specific flags. */
export function hasSameSettings(one: K3sService, other: K3sService): boolean {
  const fingerprint = ({ files }: K3sService): string => {
    const settings = files.flatMap((file) =>
      file.settings.filter((each) => !BOOTSTRAP_FLAGS.has(each.flag) && !isNodeSetting(each)),
    );
    const paths = files.flatMap(({ path, mode }) => (mode === null ? [] : path));
    return JSON.stringify([paths, settings.map(({ flag, values }) => `${flag} ${values}`).sort()]);
  };
  return fingerprint(one) === fingerprint(other);
}

export function replaceTlsSan(service: K3sService, from: string, to: string): K3sService {
  if (from === '' || to === '') return service;
  const files = service.files.map((file) => {
    const settings = file.settings.map((each) =>
      each.flag === 'tls-san' && String(each.values) === from ? withValue(each, to) : each,
    );
    return { ...file, settings };
  });
  return { ...service, files };
}

/**
 * Sets the join URL where the provisioning tool stores it. An empty URL removes it. Returns null if there is no such
 * place, as on a bootstrap server. With `isNew`, the URL replaces a `cluster-init` copied from the peer.
 */
export function withJoinUrl(service: K3sService, url: string, isNew: boolean): K3sService | null {
  if (!unitVariables(service).some(({ flag }) => flag === 'server')) return withJoinSetting(service, url, isNew);
  const word = url === '' ? null : assignment('K3S_URL', url);
  const edited = editUnitVariables(service, ({ flag, text }) => (flag === 'server' ? word : text));
  return valuesOfFlag(edited, 'server').length === 0 ? edited : withJoinSetting(edited, url, isNew);
}

function withJoinSetting(service: K3sService, url: string, isNew: boolean): K3sService | null {
  const fileWith = (flag: string) => service.files.find(({ settings }) => settings.some((each) => each.flag === flag));
  const old = fileWith('server') === undefined && isNew ? 'cluster-init' : 'server';
  // The exadev.github_runner collection has a dedicated file for the join URL.
  const own = service.files.find(({ path }) => path.endsWith('/10-join.yaml'));
  const target = fileWith(old) ?? own ?? (service.role === 'agent' ? service.files.at(-1) : undefined);
  if (target === undefined) return null;
  const [former, host] = [hostOf(valueOfFlag(service, 'server') ?? ''), hostOf(url)];
  // k3s-io/k3s-ansible adds the join host to every server's TLS SANs.
  const files = replaceTlsSan(service, former, host).files.map((file) => {
    const settings = file.settings.flatMap((each) => {
      if (each.flag !== old) return [each];
      if (url === '' && file.path === own?.path) return [CLUSTER_INIT];
      const value = old === 'server' ? each.values[0] : undefined;
      if (!value || url === '') return url === '' ? [] : [newSetting(file, 'server', url, each)];
      return [withValue(each, url)];
    });
    if (file === target && fileWith(old) === undefined && url !== '') settings.push(newSetting(file, 'server', url));
    return { ...file, settings };
  });
  return withJoinHost({ ...service, files }, url);
}

export const CLUSTER_INIT: Setting = { flag: 'cluster-init', values: ['true'], text: 'cluster-init: true\n' };

export function hostOf(url: string): string {
  return URL.canParse(url) ? new URL(url).hostname : '';
}

/** Updates the host that the collection's Tailscale wrapper waits for. */
export function withJoinHost(service: K3sService, url: string): K3sService {
  const repoint = (text: string): string => text.replace(/(?<=GITHUB_RUNNER_JOIN_HOST=)[^"\s]*/, () => hostOf(url));
  return {
    ...service,
    files: service.files.map((file) => ({ ...file, head: repoint(file.head), tail: repoint(file.tail) })),
  };
}

/**
 * Builds an agent template for a cluster without agents. The unit is named as the server's provisioning tool would name
 * it, so that the tool's next run adopts it. `token` goes into a file that only root can read.
 */
export function firstAgent(server: K3sService, url: string, token: string): K3sService {
  const command = server.files.at(-1) as SettingsFile;
  const config = command.settings.filter(({ flag }) => flag === 'config');
  // PyratLabs/ansible-role-k3s uses one unit for both roles and always passes --config. techno-tim/k3s-ansible has no
  // environment file next to the unit. The other tools run the k3s install script, which creates one.
  const environment = server.files.find(({ path }) => path === `${server.path}.env`);
  const unit = config.length > 0 ? server.unit : environment !== undefined ? 'k3s-agent.service' : 'k3s-node.service';
  const renameUnit = (text: string): string => text.replaceAll(server.unit, unit);
  const secret = environment ?? server.files.find(({ kind }) => kind === 'config');
  const empty = server.files.slice(0, -1).map((file) => {
    const location = file.settings.filter(({ flag }) => flag === 'config');
    const settings = file === secret ? [...location, newSetting(file, 'token', token)] : location;
    return { ...file, path: renameUnit(file.path), mode: null, head: '', settings };
  });
  const joins = [newSetting(command, 'server', url), ...config];
  const head = renameUnit(command.head).replace(/server$/, 'agent');
  const files = [
    ...empty,
    { ...command, path: renameUnit(command.path), head, settings: joins, tail: renameUnit(command.tail) },
  ];
  const agent: K3sService = { role: 'agent', unit, path: renameUnit(server.path), files, others: [] };
  const location = unitVariables(server).flatMap(({ flag, text }) => (flag === 'config' ? text : []));
  return addUnitVariables(
    editUnitVariables(agent, () => null),
    location,
  );
}

/**
 * Removes leftover server flags from an agent's config.yaml. Both roles read that file, and an agent exits on a
 * server-only flag (ValidFlags in pkg/configfilearg/defaultparser.go).
 */
export function withoutServerFlags(agent: K3sService): K3sService {
  const own = agent.files.filter(({ kind }) => kind !== 'config').flatMap(({ settings }) => settings);
  const isAgentSetting = ({ flag }: Setting): boolean =>
    NODE_FLAGS.has(flag) || (JOIN_FLAGS.has(flag) && !own.some((each) => each.flag === flag && each.values.length > 0));
  const files = agent.files.map((file) =>
    file.kind === 'config' ? { ...file, settings: file.settings.filter(isAgentSetting) } : file,
  );
  return mapValues({ ...agent, files }, (setting, { kind }) =>
    kind === 'config' && MIXED_FLAGS.includes(setting.flag)
      ? itemsOf(setting).filter((item) => !hasRoleKey(item))
      : setting.values,
  );
}

const JOIN_FLAGS: ReadonlySet<string> = new Set([
  'server',
  'token',
  'token-file',
  'resolv-conf',
  'disable-apiserver-lb',
]);

export const DEFAULT_CONFIG = '/etc/rancher/k3s/config.yaml';

/** The desired files of a service. A null text means that the file must not exist. */
export function filesOf(service: K3sService): readonly TextFile[] {
  const files = service.files.map((file) => {
    const text = textOf(file);
    const exists = file.mode !== null || file.settings.length > 0;
    // An empty config.yaml has no effect, and most tools do not create one on agents.
    return {
      path: file.path,
      mode: file.mode ?? '600',
      text: exists && (text || file.kind !== 'config') ? text : null,
    };
  });
  // The unit is written last, so that it never exists without its other files.
  return [...service.others, ...files];
}
