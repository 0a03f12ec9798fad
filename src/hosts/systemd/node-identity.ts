import { BlockList, isIP } from 'node:net';
import { type ConfigProblem, configFailure } from '../../state/config-problem.js';
import { type K3sService, mapValues, valueOfFlag, valuesOfFlag } from './derive-config.js';
import type { Machine } from './machine.js';

/** Maps each address and name of the peer to this host's equivalent, or to null if it has none. */
export type Counterparts = ReadonlyMap<string, string | null>;

interface InterfaceAddress {
  readonly device: string;
  readonly address: string;
  readonly prefix: number;
}

/** Parses `ip -o addr`. Virtual addresses move between hosts, so secondary and single-host addresses are omitted. */
function interfacesOf({ files }: Machine): readonly InterfaceAddress[] {
  const lines = (files.get('addresses')?.text ?? '').matchAll(/^\d+: (\S+)\s+inet(6?) ([\da-f.:]+)\/(\d+) (.*)$/gm);
  return [...lines].flatMap(([, device = '', six, address = '', prefix, flags = '']) => {
    const isSingle = prefix === (six ? '128' : '32') && !/^(tailscale|wg)/.test(device) && !flags.includes('dynamic');
    return isSingle || flags.includes('secondary') ? [] : { device, address, prefix: Number(prefix) };
  });
}

function isInSubnet(candidate: string, { address, prefix }: InterfaceAddress): boolean {
  const family = isIP(address) === 6 ? 'ipv6' : 'ipv4';
  const subnet = new BlockList();
  subnet.addSubnet(address, prefix, family);
  return subnet.check(candidate, family);
}

export function counterpartsOf(
  peer: Machine,
  template: K3sService,
  machine: Machine,
  own: K3sService | null,
): Counterparts {
  const pairs = new Map<string, string | null>();
  const add = (from: string, candidates: readonly string[]): void => {
    if (/^(|0\.0\.0\.0|::1?|127\..*|localhost)$/.test(from)) return;
    pairs.set(from, pairs.get(from) ?? candidates.find((each) => each !== '' && isIP(each) === isIP(from)) ?? null);
  };
  for (const flag of ['node-ip', 'node-external-ip', 'bind-address', 'node-internal-dns', 'node-external-dns']) {
    for (const value of valuesOfFlag(template, flag)) add(value, own === null ? [] : valuesOfFlag(own, flag));
  }
  const local = interfacesOf(machine);
  for (const remote of interfacesOf(peer)) {
    const inSubnet = local.filter(({ address }) => isInSubnet(address, remote));
    const onDevice = local.filter(({ device }) => device === remote.device);
    add(
      remote.address,
      [...inSubnet, ...onDevice].map(({ address }) => address),
    );
  }
  add(valueOfFlag(template, 'node-name') ?? peer.hostname, [
    (own && valueOfFlag(own, 'node-name')) ?? machine.hostname,
  ]);
  add(peer.hostname, [machine.hostname]);
  add(peer.host.address, [machine.host.address]);
  return pairs;
}

/** Component arguments that describe the node itself. Others, such as an OIDC issuer, may rightly name the peer. */
const SELF_ARGUMENT = /^-*(?:[\w-]*(?:address|listen|advertise|hostname)[\w-]*|name)=/;
const COMPONENT_FLAG = /^(?:etcd|kube-(?!proxy)[\w-]+)-arg$/;

/** Matches a whole address or name, so that 10.0.0.2 does not match in 10.0.0.20. */
function patternOf(name: string): string {
  const boundary = isIP(name) === 6 ? '[\\w:]' : '[\\w.-]';
  return `(?<!${boundary})${name.replace(/[^\w]/g, '\\$&')}(?!${boundary}|=)`;
}

/** Replaces the peer's addresses and names where they stand for the node itself. `joinUrl` may rightly name the peer. */
export function withOwnIdentity(
  service: K3sService,
  counterparts: Counterparts,
  joinUrl: string,
): { readonly service: K3sService; readonly problems: readonly ConfigProblem[] } {
  if (counterparts.size === 0) return { service, problems: [] };
  const problems: ConfigProblem[] = [];
  const pattern = new RegExp([...counterparts.keys()].map(patternOf).join('|'), 'g');
  const joinHosts = [joinUrl, valueOfFlag(service, 'server') ?? ''].flatMap((url) =>
    URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, '') : [],
  );
  const sans = valuesOfFlag(service, 'tls-san');
  const translate = (flag: string, name: string): string => {
    const own = counterparts.get(name) ?? null;
    // An extra name in a certificate does no harm.
    if (flag === 'tls-san') return own === null || sans.includes(own) || joinHosts.includes(name) ? name : own;
    if (own === null) problems.push(missingCounterpart(flag, name));
    return own ?? name;
  };
  const translated = mapValues(service, (setting) => {
    const { flag } = setting;
    const values = setting.values.map((value) => {
      const isSelf = COMPONENT_FLAG.test(flag)
        ? SELF_ARGUMENT.test(value)
        : ['tls-san', 'etcd-s3-folder'].includes(flag);
      return isSelf ? value.replace(pattern, (name) => translate(flag, name)) : value;
    });
    return values;
  });
  return { service: translated, problems };
}

export function missingCounterpart(flag: string, name: string): ConfigProblem {
  return configFailure(
    'peer-identity',
    `The peer's ${flag} contains its own address ${name}, and this host has no known equivalent.`,
    'Set node-ip on both hosts, or use a value that is valid on every server.',
  );
}
