import type { Role } from '../../fleet/fleet.js';
import { newSetting, type Setting, type SettingsFile, spacedAs, type TextFile, textOf } from './settings.js';

/** One way in which systemd starts k3s on a host, as its provisioning tool left it. */
export interface K3sService {
  readonly role: Role;
  /** `k3s-agent.service`. */
  readonly unit: string;
  /** The unit file. */
  readonly path: string;
  /** What k3s is told, in the order in which it counts it, a later one wins: environment, config.yaml, last the command. */
  readonly files: readonly SettingsFile[];
  /** Files beside them without a setting of k3s: drop-ins of the tool, and the unit where a drop-in has the command. */
  readonly others: readonly TextFile[];
}

/**
 * What `k3s agent` takes and is not about joining (pkg/cli/cmds/agent.go): it describes the node and stays with it.
 * `resolv-conf` is left out, since tools give each role its own.
 */
const OF_NODE: ReadonlySet<string> = new Set([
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

/** Labels and taints that say what a server is, and so come and go with the role. */
const OF_ROLE = /^(node-role\.kubernetes\.io\/|CriticalAddonsOnly\b)/;

function isOfNode({ flag, values }: Setting): boolean {
  if ((flag === 'node-taint' || flag === 'node-label') && values.every((value) => OF_ROLE.test(value))) return false;
  // HTTP_PROXY and the like.
  return OF_NODE.has(flag) || /^[A-Z]/.test(flag);
}

/** The value that k3s takes for a flag; null when nothing sets it. */
export function valueOfFlag(service: K3sService, flag: string): string | null {
  const settings = service.files.flatMap((file) => file.settings);
  return settings.findLast((setting) => setting.flag === flag)?.values.at(-1) ?? null;
}

/** Whether a boolean flag is on. On the command line it needs no value. */
export function isFlagOn(service: K3sService, flag: string): boolean {
  const setting = service.files.flatMap((file) => file.settings).findLast((each) => each.flag === flag);
  return setting !== undefined && !/^(?:false|f|0|no|off)$/i.test(setting.values.at(-1) ?? 'true');
}

/**
 * The service that `own` becomes in the role of `peer`, as the tool that made both would have written it: the peer's
 * files, in which everything that describes the node is the node's own.
 */
export function deriveConfig(peer: K3sService, own: K3sService | null): K3sService {
  const left = new Set(
    (own?.files ?? []).flatMap((from) => from.settings.filter(isOfNode).map((setting) => ({ from, setting }))),
  );
  const files = peer.files.map((file) => {
    const settings = file.settings.flatMap((setting) => {
      // The one flag of a server that names the machine.
      const address = setting.flag === 'advertise-address' && own !== null ? valueOfFlag(own, 'node-ip') : null;
      if (setting.flag === 'advertise-address') return address === null ? [] : [withValue(setting, address)];
      if (!isOfNode(setting)) return [setting];
      const isData = setting.flag === 'data-dir';
      const same = [...left].filter(
        (mine) => mine.setting.flag === setting.flag && (mine.from.kind === file.kind || isData),
      );
      for (const mine of same) left.delete(mine);
      // Its data stays where it is, which may be where k3s has it by itself.
      if (isData) return [withValue(setting, (own && valueOfFlag(own, 'data-dir')) ?? DATA_DIR)];
      return same.map((mine) => spacedAs(mine.setting, file, setting));
    });
    return { ...file, settings };
  });
  // What the peer has not there stands in the same file, or at least in the same kind of place.
  for (const { from, setting } of left) {
    if (setting.flag === 'data-dir' && setting.values[0] === DATA_DIR) continue;
    const alike = files.filter(({ kind }) => kind === from.kind);
    const file = alike.find(({ path }) => path === from.path) ?? (from.kind === 'config' ? alike[0] : alike.at(-1));
    const command = files.find(({ kind }) => kind === 'command');
    if (file !== undefined) file.settings.push(spacedAs(setting, file));
    else command?.settings.push(newSetting(command, setting.flag, setting.values.join(',')));
  }
  return { ...peer, files };
}

/** Where k3s has its data unless it is told. */
const DATA_DIR = '/var/lib/rancher/k3s';

function withValue(setting: Setting, value: string): Setting {
  return { ...setting, values: [value], text: setting.text.replace(setting.values[0] ?? '', () => value) };
}

/** What tools tell their first server otherwise than the rest. */
const OF_FIRST: ReadonlySet<string> = new Set(['server', 'cluster-init', 'token', 'token-file', '']);

/** Whether two servers have the same files, and are told the same but for whom they join and what is each node's own. */
export function hasSameSettings(one: K3sService, other: K3sService): boolean {
  const told = ({ files }: K3sService): string => {
    const settings = files.flatMap((file) =>
      file.settings.filter((each) => !OF_FIRST.has(each.flag) && !isOfNode(each)),
    );
    const paths = files.flatMap(({ path, mode }) => (mode === null ? [] : path));
    return JSON.stringify([paths, settings.map(({ flag, values }) => `${flag} ${values}`).sort()]);
  };
  return told(one) === told(other);
}

/** The service whose certificates name `to` where they named `from`. */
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
 * The service with this join URL ("": with none), written where its tool keeps it; null where the tool keeps none, as for
 * a server that began the cluster. A new service joins even where the peer began the cluster.
 */
export function withJoinUrl(service: K3sService, url: string, isNew: boolean): K3sService | null {
  const holding = (flag: string) => service.files.find(({ settings }) => settings.some((each) => each.flag === flag));
  const old = holding('server') === undefined && isNew ? 'cluster-init' : 'server';
  // The collection exadev.github_runner has a file for nothing else.
  const own = service.files.find(({ path }) => path.endsWith('/10-join.yaml'));
  const place = holding(old) ?? own ?? (service.role === 'agent' ? service.files.at(-1) : undefined);
  if (place === undefined) return null;
  const hostOf = (address: string): string => (URL.canParse(address) ? new URL(address).hostname : '');
  const [former, host] = [hostOf(valueOfFlag(service, 'server') ?? ''), hostOf(url)];
  // k3s-io/k3s-ansible names the host that all join through in the certificates of every server.
  const files = replaceTlsSan(service, former, host).files.map((file) => {
    const settings = file.settings.flatMap((each) => {
      if (each.flag !== old) return [each];
      const value = old === 'server' ? each.values[0] : undefined;
      if (!value || url === '') return url === '' ? [] : [newSetting(file, 'server', url, each)];
      return [withValue(each, url)];
    });
    if (file === place && holding(old) === undefined && url !== '') settings.push(newSetting(file, 'server', url));
    // The collection's Tailscale wrapper waits for this host.
    const head = file.head.replace(/(GITHUB_RUNNER_JOIN_HOST=)[^"\s]*/, (_, name) => `${name}${host}`);
    return { ...file, head, settings };
  });
  return { ...service, files };
}

/**
 * The service that stands in for a peer where a fleet has no agent yet: the unit has the name that the tool which made
 * this server gives it, so that its next run takes it over. It joins with `token`, which stands where only root reads it.
 */
export function firstAgent(server: K3sService, url: string, token: string): K3sService {
  const command = server.files.at(-1) as SettingsFile;
  const config = command.settings.filter(({ flag }) => flag === 'config');
  // PyratLabs/ansible-role-k3s has one unit for both roles, and names the configuration file that k3s reads anyway;
  // techno-tim/k3s-ansible has no environment file beside it, as k3s's own installer has, which the others run.
  const environment = server.files.find(({ path }) => path === `${server.path}.env`);
  const unit = config.length > 0 ? server.unit : environment !== undefined ? 'k3s-agent.service' : 'k3s-node.service';
  const here = (text: string): string => text.replaceAll(server.unit, unit);
  const secret = environment ?? server.files.find(({ kind }) => kind === 'config');
  const empty = server.files.slice(0, -1).map((file) => {
    const settings = file === secret ? [newSetting(file, 'token', token)] : [];
    return { ...file, path: here(file.path), mode: null, head: '', settings };
  });
  const joins = [newSetting(command, 'server', url), ...config];
  const head = here(command.head).replace(/server$/, 'agent');
  const files = [...empty, { ...command, path: here(command.path), head, settings: joins, tail: here(command.tail) }];
  return { role: 'agent', unit, path: here(server.path), files, others: [] };
}

/**
 * An agent without what a former server has left in its config.yaml: k3s reads that file in both roles, and an agent ends
 * at a flag that only servers have (ValidFlags in pkg/configfilearg/defaultparser.go).
 */
export function withoutServerFlags(agent: K3sService): K3sService {
  const own = agent.files.filter(({ kind }) => kind !== 'config').flatMap(({ settings }) => settings);
  const isOfAgent = ({ flag }: Setting): boolean =>
    OF_NODE.has(flag) || (OF_JOINING.has(flag) && !own.some((each) => each.flag === flag));
  const files = agent.files.map((file) =>
    file.kind === 'config' ? { ...file, settings: file.settings.filter(isOfAgent) } : file,
  );
  return { ...agent, files };
}

const OF_JOINING: ReadonlySet<string> = new Set(['server', 'token', 'token-file', 'resolv-conf']);

/** What k3s reads unless it is told another file. */
export const DEFAULT_CONFIG = '/etc/rancher/k3s/config.yaml';

/** The files of a service as they should lie on its host; text null: there is to be none. */
export function filesOf(service: K3sService): readonly TextFile[] {
  const files = service.files.map((file) => {
    const text = textOf(file);
    const isThere = file.mode !== null || file.settings.length > 0;
    // An empty config.yaml says nothing, and most tools leave an agent none.
    return {
      path: file.path,
      mode: file.mode ?? '600',
      text: isThere && (text || file.kind !== 'config') ? text : null,
    };
  });
  // The unit last: whoever finds it finds the rest.
  return [...service.others, ...files];
}
