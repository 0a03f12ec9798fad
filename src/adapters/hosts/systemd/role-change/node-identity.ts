// Replaces the peer's own addresses and names in a configuration that was copied from it.
//
// For example, the server n2 has `etcd-arg: listen-metrics-urls=http://10.0.0.2:2381`. The promoted n4 cannot listen
// there, so it gets its own address in the same subnet, 10.0.0.4. That address is the counterpart of 10.0.0.2.

import { BlockList, isIP } from 'node:net';
import { type ConfigProblem, configFailure } from '#core/state/role-change/config-problem.js';
import { mapValues, valueOfFlag, valuesOfFlag } from '../config/service-settings.js';
import type { K3sService } from '../config/settings-files.js';
import type { Machine } from '../machine.js';

/** Maps each address and name of the peer to this host's equivalent, or to null if it has none. */
type Counterparts = ReadonlyMap<string, string | null>;

interface InterfaceAddress {
  readonly device: string;
  readonly address: string;
  readonly prefix: number;
}

/** Parses `ip -o addr`. Virtual addresses move between hosts, so secondary and single-host addresses are omitted. */
function parseInterfaces({ files }: Machine): readonly InterfaceAddress[] {
  const lines = (files.get('addresses')?.text ?? '').matchAll(/^\d+: (\S+)\s+inet(6?) ([\da-f.:]+)\/(\d+) (.*)$/gm);
  return [...lines].flatMap(([, device = '', ipv6Suffix, address = '', prefix, flags = '']) => {
    const isSingleHost = prefix === (ipv6Suffix ? '128' : '32');
    // A VPN device or DHCP can give a host a single-host address of its own.
    const mayBeOwn = /^(tailscale|wg)/.test(device) || flags.includes('dynamic');
    const isVirtual = flags.includes('secondary') || (isSingleHost && !mayBeOwn);
    return isVirtual ? [] : { device, address, prefix: Number(prefix) };
  });
}

function isInSubnet(candidate: string, { address, prefix }: InterfaceAddress): boolean {
  const family = isIP(address) === 6 ? 'ipv6' : 'ipv4';
  const subnet = new BlockList();
  subnet.addSubnet(address, prefix, family);
  return subnet.check(candidate, family);
}

/** Matches an empty value, and the wildcard and loopback addresses, which mean the same on every host. */
export const NOT_HOST_SPECIFIC = /^(|0\.0\.0\.0|::1?|127\..*|localhost)$/;

/**
 * `template` is the peer's service, and `own` this host's. The first match for an address wins, so the sources go from
 * the most reliable to the least: the same flag on both hosts, the same subnet or device, and then the hosts' names.
 */
export function findCounterparts(
  peer: Machine,
  template: K3sService,
  machine: Machine,
  own: K3sService | null,
): Counterparts {
  const pairs = new Map<string, string | null>();
  const add = (from: string, candidates: readonly string[]): void => {
    if (NOT_HOST_SPECIFIC.test(from)) return;
    // `isIP` tells IPv4 addresses, IPv6 addresses and names apart.
    const ofSameKind = candidates.find((each) => each !== '' && isIP(each) === isIP(from));
    pairs.set(from, pairs.get(from) ?? ofSameKind ?? null);
  };
  for (const flag of ['node-ip', 'node-external-ip', 'bind-address', 'node-internal-dns', 'node-external-dns']) {
    for (const value of valuesOfFlag(template, flag)) add(value, own === null ? [] : valuesOfFlag(own, flag));
  }
  const local = parseInterfaces(machine);
  for (const remote of parseInterfaces(peer)) {
    const inSubnet = local.filter(({ address }) => isInSubnet(address, remote));
    const onDevice = local.filter(({ device }) => device === remote.device);
    const candidates = [...inSubnet, ...onDevice].map(({ address }) => address);
    add(remote.address, candidates);
  }
  const ownNodeName = (own && valueOfFlag(own, 'node-name')) ?? machine.hostname;
  add(valueOfFlag(template, 'node-name') ?? peer.hostname, [ownNodeName]);
  add(peer.hostname, [machine.hostname]);
  add(peer.host.address, [machine.host.address]);
  return pairs;
}

/** Component arguments that describe the node itself. Others, such as an OIDC issuer, may rightly name the peer. */
const SELF_ARGUMENT = /^-*(?:[\w-]*(?:address|listen|advertise|hostname)[\w-]*|name)=/;
const COMPONENT_FLAG = /^(?:etcd|kube-(?!proxy)[\w-]+)-arg$/;

function describesNodeItself(flag: string, value: string): boolean {
  if (COMPONENT_FLAG.test(flag)) return SELF_ARGUMENT.test(value);
  return flag === 'tls-san' || flag === 'etcd-s3-folder';
}

/** Matches a whole address or name, so that 10.0.0.2 does not match in 10.0.0.20. */
function wholeNamePattern(name: string): string {
  const boundary = isIP(name) === 6 ? '[\\w:]' : '[\\w.-]';
  return `(?<!${boundary})${RegExp.escape(name)}(?!${boundary}|=)`;
}

/**
 * Replaces the peer's addresses and names where they stand for the node itself. `joinUrl` may rightly name the peer.
 */
export function withOwnIdentity(
  service: K3sService,
  counterparts: Counterparts,
  joinUrl: string,
): { readonly service: K3sService; readonly problems: readonly ConfigProblem[] } {
  if (counterparts.size === 0) return { service, problems: [] };
  const problems: ConfigProblem[] = [];
  const pattern = new RegExp([...counterparts.keys()].map(wholeNamePattern).join('|'), 'g');
  const joinHosts = [joinUrl, valueOfFlag(service, 'server') ?? ''].flatMap((url) =>
    URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, '') : [],
  );
  const sans = valuesOfFlag(service, 'tls-san');
  const translate = (flag: string, name: string): string => {
    const own = counterparts.get(name) ?? null;
    if (flag === 'tls-san') {
      // An extra name in a certificate does no harm, so the peer's name stays unless it clearly stands for the node.
      const keepsPeerName = own === null || sans.includes(own) || joinHosts.includes(name);
      return keepsPeerName ? name : own;
    }
    if (own === null) problems.push(missingCounterpart(flag, name));
    return own ?? name;
  };
  const translated = mapValues(service, ({ flag, values }) =>
    values.map((value) =>
      describesNodeItself(flag, value) ? value.replace(pattern, (name) => translate(flag, name)) : value,
    ),
  );
  return { service: translated, problems };
}

export function missingCounterpart(flag: string, name: string): ConfigProblem {
  return configFailure(
    'peer-identity',
    `${flag} cannot be copied from another node, because it contains that node's address ${name}, and the matching address of this host is unknown.`,
    'Set node-ip on both hosts, or use a value that is valid on every server.',
  );
}
