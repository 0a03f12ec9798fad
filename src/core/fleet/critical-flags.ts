// The flags that a joining server must share with the server that it joins (`CriticalControlArgs` in k3s).
//
// k3s compares them only at a join, so running servers can differ unnoticed. For example, someone adds
// `--disable servicelb` to n1 alone. All servers keep working, until a rejoin of n3 through n1 makes k3s exit on n3.

import type { Flag } from './node-flags.js';

/**
 * The effective value of each critical flag, in a form that is equal wherever k3s finds it equal. A flag whose value
 * could not be read is absent. An empty value is a default that k3s derives from other settings.
 */
export type CriticalFlags = Readonly<Record<string, string>>;

/** A server that another may join, and the flags that it runs with. */
export interface JoinTarget {
  readonly name: string;
  readonly flags: CriticalFlags;
}

export const CRITICAL_SWITCHES: readonly string[] = [
  'disable-cloud-controller',
  'disable-helm-controller',
  'disable-network-policy',
  'embedded-registry',
  'flannel-external-ip',
  'flannel-ipv6-masq',
  'secrets-encryption',
  'supervisor-metrics',
];

const DEFAULTS: Readonly<Record<string, string>> = {
  'cluster-domain': 'cluster.local',
  'egress-selector-mode': 'agent',
  'flannel-backend': 'vxlan',
  'secrets-encryption-provider': 'aescbc',
};

/** The default ranges of an IPv4 node, and of an IPv6 node. */
const DEFAULT_RANGES = {
  'cluster-cidr': ['10.42.0.0/16', 'fd00:42::/56'],
  'service-cidr': ['10.43.0.0/16', 'fd00:43::/112'],
};

/** Of the components that `disable` lists, k3s compares only this one. */
const NO_SERVICELB = 'disable=servicelb';

export const CRITICAL_FLAG_NAMES: readonly string[] = [
  ...CRITICAL_SWITCHES,
  ...Object.keys(DEFAULTS),
  ...Object.keys(DEFAULT_RANGES),
  'cluster-dns',
  'disable',
];

/** These shape the pods' network or the stored secrets, so even an only server cannot change them by a restart. */
export const NEEDS_MIGRATION = /^(?:cluster-|service-cidr|flannel-|secrets-encryption)/;

const BOOLEAN = /^(?:true|t|1|false|f|0)$/i;
/** Anything else, such as `$CIDR`, is resolved by a shell or by Compose. */
const LITERAL = /^[\w.:/, -]*$/;

/** `flags` are those that k3s gets, in increasing precedence. */
export function criticalFlagsOf(flags: readonly Flag[]): CriticalFlags {
  const valuesOf = (name: string): readonly string[] =>
    flags.flatMap(({ flag, value }) => (flag === name ? value : []));
  const itemsOf = (name: string): readonly string[] =>
    valuesOf(name).flatMap((value) => value.split(',').map((item) => item.trim()));
  const addressesOf = (name: string): string => itemsOf(name).map(normalizeAddress).join();

  const critical = new Map([[NO_SERVICELB, String(itemsOf('disable').includes('servicelb'))]]);
  for (const name of CRITICAL_SWITCHES) critical.set(name, String(/^[t1]/i.test(valuesOf(name).at(-1) ?? '')));
  for (const [name, fallback] of Object.entries(DEFAULTS)) critical.set(name, valuesOf(name).at(-1) ?? fallback);
  for (const [name, defaults] of Object.entries(DEFAULT_RANGES))
    critical.set(name, defaults.includes(addressesOf(name)) ? '' : addressesOf(name));
  const serviceRanges = critical.get('service-cidr') ? [addressesOf('service-cidr')] : DEFAULT_RANGES['service-cidr'];
  const isDefaultDns = serviceRanges.map(deriveClusterDns).includes(addressesOf('cluster-dns'));
  critical.set('cluster-dns', isDefaultDns ? '' : addressesOf('cluster-dns'));

  for (const { flag, value } of flags) {
    if (!LITERAL.test(value)) critical.delete(flag === 'disable' ? NO_SERVICELB : flag);
  }
  return Object.fromEntries(critical);
}

/** As `CriticalFlags` names them, so `disable` appears with its value. */
const COMPARED_NAMES = Object.keys(criticalFlagsOf([]));

/** The critical flags that a text names, such as a template that cannot be evaluated. */
export function listCriticalFlagsIn(text: string): readonly string[] {
  const words = new Set(text.match(/[a-z][a-z\d-]*/g));
  return COMPARED_NAMES.filter((name) => name.split('=').every((word) => words.has(word)));
}

/** k3s parses addresses and ranges, so `FD00:0::/56` equals `fd00::/56`, and `10.42.0.1/16` equals `10.42.0.0/16`. */
function normalizeAddress(text: string): string {
  const [address = '', prefix] = text.split('/');
  const asUrl = `http://[${address}]`;
  if (URL.canParse(asUrl)) return text.replace(address, new URL(asUrl).hostname.slice(1, -1));
  if (prefix === undefined) return text;
  const network = address.split('.').map((octet, index) => {
    const size = 2 ** Math.min(8, Math.max(0, 8 * (index + 1) - Number(prefix)));
    return Number(octet) - (Number(octet) % size);
  });
  return `${network.join('.')}/${prefix}`;
}

/** By default, the cluster's DNS has the tenth address of each service range. */
function deriveClusterDns(serviceRanges: string): string {
  return serviceRanges.replace(/::\/\d+/g, '::a').replace(/(\d+)\/\d+/g, (_, octet) => String(Number(octet) + 10));
}

/**
 * Reads the arguments of `k3s server`. The annotation `k3s.io/node-args` has split each of them at its "=", so a switch
 * may be followed by its value.
 */
export function parseCriticalFlags(words: readonly string[]): CriticalFlags {
  const flags = words.flatMap((word, index) => {
    const [, flag = '', attached] = /^--?([\w-]+)(?:=(.*))?$/.exec(word) ?? [];
    if (!CRITICAL_FLAG_NAMES.includes(flag)) return [];
    const next = words[index + 1] ?? '';
    const isBareSwitch = CRITICAL_SWITCHES.includes(flag) && !BOOLEAN.test(next);
    return { flag, value: attached ?? (isBareSwitch ? 'true' : next) };
  });
  return criticalFlagsOf(flags);
}

/** The flags that are known on both sides, and differ. */
export function listDifferences(one: CriticalFlags, other: CriticalFlags): readonly string[] {
  return Object.keys(one).filter((name) => name in other && one[name] !== other[name]);
}

/** For example, "with --flannel-backend=vxlan and without --embedded-registry". */
export function describeFlags(flags: CriticalFlags, names: readonly string[]): string {
  const describe = (name: string): string => {
    const value = flags[name];
    if (value === 'true') return `with --${name}`;
    if (value === 'false') return `without --${name}`;
    return value === '' ? `with the default --${name}` : `with --${name}=${value}`;
  };
  return names.map(describe).join(' and ');
}
