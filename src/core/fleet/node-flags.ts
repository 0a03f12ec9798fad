import { formatList } from '#core/text/lists.js';

/**
 * Node flags, which a host never copies from its peer: the flags of `k3s agent` (pkg/cli/cmds/agent.go)
 * except those for joining. `resolv-conf` is omitted because provisioning tools set it per role.
 */
export const NODE_FLAGS: ReadonlySet<string> = new Set([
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

export const DEFAULT_DATA_DIR = '/var/lib/rancher/k3s';

export const SHORT_FLAGS: Readonly<Record<string, string>> = {
  c: 'config',
  d: 'data-dir',
  i: 'node-ip',
  l: 'log',
  o: 'write-kubeconfig',
  s: 'server',
  t: 'token',
};

/** One value of a k3s flag. */
export interface Flag {
  readonly flag: string;
  readonly value: string;
}

/** A flag in a host's files: on the unit's command line, in k3s's main configuration file, or in a drop-in of that. */
export interface ConfiguredFlag extends Flag {
  readonly place: 'command' | 'config' | 'drop-in';
}

/** Stands for the name of a flag if an unresolved template could produce any flag. */
export const ANY_FLAG = '';

export interface DeclaredFlag extends Flag {
  /** If false, `value` is a template, and serves only for comparisons. */
  readonly isKnown: boolean;
  /** How it is written in YAML. A `literal` is a boolean or a number. */
  readonly form: 'list' | 'text' | 'literal';
  readonly variable: string;
}

/** The k3s settings that the inventory gives a host in one role. The values may be secrets. */
export interface RoleSettings {
  readonly flags: readonly DeclaredFlag[];
  /** The flags in all its groups' variables, including those that are overridden. */
  readonly inherited: readonly DeclaredFlag[];
}

/** How a host's declared flags differ between its old role and its new one. */
export interface FlagChange {
  readonly add: readonly DeclaredFlag[];
  readonly remove: readonly DeclaredFlag[];
  /** All flags of the new role, in the inventory's order. */
  readonly order: readonly DeclaredFlag[];
}

export function hasFlag(flags: readonly Flag[], { flag, value }: Flag): boolean {
  return flags.some((each) => each.flag === flag && each.value === value);
}

/** Such as `--disable and --node-label`. */
export function formatFlags(names: readonly string[]): string {
  return formatList([...new Set(names)].map((name) => `--${name}`));
}

/** Commas separate labels and taints, but are part of a value such as `eviction-hard=a<1,b<2`. */
export function itemsIn(flag: string, value: string): readonly string[] {
  return flag === 'node-label' || flag === 'node-taint' ? value.split(',') : [value];
}

export function isListFlag(flag: string): boolean {
  return /^node-(?:label|taint)$|-arg$|^airgap-extra-registry$/.test(flag);
}

/**
 * Whether both set the same thing: a single-valued flag, a label, a component's argument, or a taint with its effect.
 */
export function replaces(one: Flag, other: Flag): boolean {
  const keyOf = ({ flag, value }: Flag): string => value.replace(flag === 'node-taint' ? /=[^:]*/ : /=.*/, '');
  return one.flag === other.flag && (!isListFlag(one.flag) || keyOf(one) === keyOf(other));
}

/** The change to one flag. A value that a new one replaces is not listed as removed. */
export function changedValues({ add, remove }: FlagChange, flag: string): Record<'add' | 'remove', readonly string[]> {
  const valuesOf = (flags: readonly Flag[]): readonly string[] => [
    ...new Set(flags.flatMap((each) => (each.flag === flag ? each.value : []))),
  ];
  return { add: valuesOf(add), remove: valuesOf(remove.filter((old) => !add.some((each) => replaces(each, old)))) };
}

export function parseLabel(text: string): readonly [key: string, value: string] {
  const [key = '', value = ''] = text.split('=');
  return [key, value];
}

/** Sorts a flag's values as the inventory lists them. The values that it does not list come first. */
export function inDeclaredOrder(flag: string, values: readonly string[], { order }: FlagChange): readonly string[] {
  const rank = (value: string): number => order.findIndex((each) => each.flag === flag && each.value === value);
  return values.toSorted((a, b) => rank(a) - rank(b));
}
