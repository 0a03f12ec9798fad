import type { Role } from '../../fleet/fleet.js';
import { newSetting, type Setting, type SettingsFile, spacedAs, type TextFile, textOf } from './settings.js';

/** A k3s systemd service, as written by the host's provisioning tool. */
export interface K3sService {
  readonly role: Role;
  /** For example, `k3s-agent.service`. */
  readonly unit: string;
  /** The unit file. */
  readonly path: string;
  /** The k3s settings in increasing precedence: environment, config.yaml, command line. */
  readonly files: readonly SettingsFile[];
  /** Related files without k3s settings: drop-ins, and the unit file if a drop-in overrides its command. */
  readonly others: readonly TextFile[];
}

/**
 * Node-specific flags, which a node keeps when its role changes: the flags of `k3s agent` (pkg/cli/cmds/agent.go)
 * except those for joining. `resolv-conf` is omitted because provisioning tools set it per role.
 */
const NODE_FLAGS: ReadonlySet<string> = new Set([
  'data-dir',
  'node-name',
  'with-node-id',
  'node-label',
  'node-taint',
  'node-ip',
  'node-external-ip',
  'node-internal-dns',
  'node-external-dns',
  'bind-address',
  'flannel-iface',
  'flannel-conf',
  'flannel-cni-conf',
  'kubelet-arg',
  'kube-proxy-arg',
  'protect-kernel-defaults',
  'selinux',
  'rootless',
  'lb-server-port',
  'docker',
  'container-runtime-endpoint',
  'image-service-endpoint',
  'default-runtime',
  'pause-image',
  'snapshotter',
  'private-registry',
  'disable-default-registry-endpoint',
  'airgap-extra-registry',
  'nonroot-devices',
  'image-credential-provider-bin-dir',
  'image-credential-provider-config',
  'prefer-bundled-bin',
  'vpn-auth',
  'vpn-auth-file',
  'debug',
  'v',
  'vmodule',
  'log',
  'alsologtostderr',
  'enable-pprof',
]);

/** Labels and taints that belong to the server role instead of the node. */
const SERVER_ROLE_KEY = /^(node-role\.kubernetes\.io\/|CriticalAddonsOnly\b)/;

function isNodeSetting({ flag, values }: Setting): boolean {
  if ((flag === 'node-taint' || flag === 'node-label') && values.every((value) => SERVER_ROLE_KEY.test(value)))
    return false;
  // Upper-case names are environment variables such as HTTP_PROXY.
  return NODE_FLAGS.has(flag) || /^[A-Z]/.test(flag);
}

/** The effective value of a flag, or null if it is not set. */
export function valueOfFlag(service: K3sService, flag: string): string | null {
  const settings = service.files.flatMap((file) => file.settings);
  return settings.findLast((setting) => setting.flag === flag)?.values.at(-1) ?? null;
}

/** Whether a boolean flag is on. On the command line it needs no value. */
export function isFlagOn(service: K3sService, flag: string): boolean {
  const setting = service.files.flatMap((file) => file.settings).findLast((each) => each.flag === flag);
  return setting !== undefined && !/^(?:false|f|0|no|off)$/i.test(setting.values.at(-1) ?? 'true');
}

/** Derives the service for the role of `peer`: a copy of the peer's files with the node-specific settings of `own`. */
export function deriveConfig(peer: K3sService, own: K3sService | null): K3sService {
  const unplaced = new Set(
    (own?.files ?? []).flatMap((from) => from.settings.filter(isNodeSetting).map((setting) => ({ from, setting }))),
  );
  const files = peer.files.map((file) => {
    const settings = file.settings.flatMap((setting) => {
      // This is the only server flag that is specific to the machine.
      const address = setting.flag === 'advertise-address' && own !== null ? valueOfFlag(own, 'node-ip') : null;
      if (setting.flag === 'advertise-address') return address === null ? [] : [withValue(setting, address)];
      if (!isNodeSetting(setting)) return [setting];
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
  // Settings that the peer lacks go into the same file as before, or else into a file of the same kind.
  for (const { from, setting } of unplaced) {
    if (setting.flag === 'data-dir' && setting.values[0] === DEFAULT_DATA_DIR) continue;
    const sameKind = files.filter(({ kind }) => kind === from.kind);
    const file =
      sameKind.find(({ path }) => path === from.path) ?? (from.kind === 'config' ? sameKind[0] : sameKind.at(-1));
    const command = files.find(({ kind }) => kind === 'command');
    if (file !== undefined) file.settings.push(spacedAs(setting, file));
    else command?.settings.push(newSetting(command, setting.flag, setting.values.join(',')));
  }
  return { ...peer, files };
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
  const fileWith = (flag: string) => service.files.find(({ settings }) => settings.some((each) => each.flag === flag));
  const old = fileWith('server') === undefined && isNew ? 'cluster-init' : 'server';
  // The exadev.github_runner collection has a dedicated file for the join URL.
  const own = service.files.find(({ path }) => path.endsWith('/10-join.yaml'));
  const target = fileWith(old) ?? own ?? (service.role === 'agent' ? service.files.at(-1) : undefined);
  if (target === undefined) return null;
  const hostOf = (address: string): string => (URL.canParse(address) ? new URL(address).hostname : '');
  const [former, host] = [hostOf(valueOfFlag(service, 'server') ?? ''), hostOf(url)];
  // k3s-io/k3s-ansible adds the join host to every server's TLS SANs.
  const files = replaceTlsSan(service, former, host).files.map((file) => {
    const settings = file.settings.flatMap((each) => {
      if (each.flag !== old) return [each];
      const value = old === 'server' ? each.values[0] : undefined;
      if (!value || url === '') return url === '' ? [] : [newSetting(file, 'server', url, each)];
      return [withValue(each, url)];
    });
    if (file === target && fileWith(old) === undefined && url !== '') settings.push(newSetting(file, 'server', url));
    // The collection's Tailscale wrapper waits for this host.
    const head = file.head.replace(/(GITHUB_RUNNER_JOIN_HOST=)[^"\s]*/, (_, name) => `${name}${host}`);
    return { ...file, head, settings };
  });
  return { ...service, files };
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
    const settings = file === secret ? [newSetting(file, 'token', token)] : [];
    return { ...file, path: renameUnit(file.path), mode: null, head: '', settings };
  });
  const joins = [newSetting(command, 'server', url), ...config];
  const head = renameUnit(command.head).replace(/server$/, 'agent');
  const files = [
    ...empty,
    { ...command, path: renameUnit(command.path), head, settings: joins, tail: renameUnit(command.tail) },
  ];
  return { role: 'agent', unit, path: renameUnit(server.path), files, others: [] };
}

/**
 * Removes leftover server flags from an agent's config.yaml. Both roles read that file, and an agent exits on a
 * server-only flag (ValidFlags in pkg/configfilearg/defaultparser.go).
 */
export function withoutServerFlags(agent: K3sService): K3sService {
  const own = agent.files.filter(({ kind }) => kind !== 'config').flatMap(({ settings }) => settings);
  const isAgentSetting = ({ flag }: Setting): boolean =>
    NODE_FLAGS.has(flag) || (JOIN_FLAGS.has(flag) && !own.some((each) => each.flag === flag));
  const files = agent.files.map((file) =>
    file.kind === 'config' ? { ...file, settings: file.settings.filter(isAgentSetting) } : file,
  );
  return { ...agent, files };
}

const JOIN_FLAGS: ReadonlySet<string> = new Set(['server', 'token', 'token-file', 'resolv-conf']);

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
