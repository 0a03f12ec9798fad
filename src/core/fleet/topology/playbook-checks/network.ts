import type { Warning } from '#core/messages/problem.js';
import { PREFIX } from '../../variables.js';
import { type CheckedHost, type HostFix, rejectHosts, textOf } from './rejection.js';

const ADDRESS = 'etcd_lan_address';
const PEERS = 'etcd_peers_over_lan';

/**
 * Mirrors the collection's tasks/native/main.yml, which rejects Docker's host network. A native host inherits that mode
 * if it joins a group of Docker hosts.
 */
export function checkNetworkMode(hosts: readonly CheckedHost[]): readonly Warning[] {
  const affected = hosts.filter((host) => host.runtime === 'native' && textOf(host, 'network_mode') === 'host');
  return rejectHosts(hosts, affected, {
    short: 'network_mode',
    reason: (names) => `Docker's host network is selected for ${names}, where k3s runs under systemd`,
    value: 'bridge',
  });
}

/** Every Docker host that uses the LAN checks the addresses of the whole cluster, so one fault stops them all. */
export function checkLanAddresses(hosts: readonly CheckedHost[]): readonly Warning[] {
  const onLan = hosts.filter(({ etcdLan }) => etcdLan !== null);
  const isChecked = hosts.some(
    (host) => host.runtime === 'compose' && (host.etcdLan !== null || textOf(host, ADDRESS) !== ''),
  );
  if (!isChecked) return [];
  const users = Map.groupBy(hosts.filter(mayVote), (host) => textOf(host, ADDRESS));
  const faultOf = (host: CheckedHost): HostFix | null =>
    addressFault(host, onLan.length > 0, users.get(textOf(host, ADDRESS))?.[0] !== host);
  const offLan = hosts.filter((host) => onLan.length > 0 && host.etcdLan === null && textOf(host, PEERS) !== null);
  return [
    ...rejectHosts(hosts, offLan, FAULTS.peersDiffer),
    ...[...Map.groupBy(hosts, faultOf)].flatMap(([fault, affected]) =>
      fault === null ? [] : rejectHosts(hosts, affected, fault),
    ),
  ];
}

function mayVote({ role, eligible }: CheckedHost): boolean {
  return role === 'server' || eligible === true;
}

const setAddress = (names: string): string => `Set ${PREFIX}${ADDRESS} for ${names} to the host's own IPv4 address`;

const FAULTS = {
  peersDiffer: {
    short: PEERS,
    reason: (names) => `etcd peers use the LAN on other hosts, but not on ${names}`,
    value: true,
  },
  unused: {
    short: ADDRESS,
    reason: (names) => `a LAN address is set for ${names}, and only a server or an eligible host may have one`,
    value: '',
  },
  nativeAddress: {
    short: ADDRESS,
    reason: (names) => `a LAN address is set for ${names}, and a systemd host cannot have one`,
    value: '',
  },
  nativeStandby: {
    short: 'voter_eligible',
    reason: (names) => `etcd peers use the LAN, so ${names} cannot vote while k3s runs there under systemd`,
    value: false,
  },
  nativeServer: {
    short: 'node_role',
    reason: (names) => `etcd peers use the LAN, so ${names} cannot vote while k3s runs there under systemd`,
    value: (names) => `Replace ${names} with a Docker server, or turn ${PREFIX}${PEERS} off for the whole cluster`,
  },
  missing: {
    short: ADDRESS,
    reason: (names) => `etcd peers use the LAN, and no address is set for ${names}`,
    value: setAddress,
  },
  malformed: { short: ADDRESS, reason: (names) => `the LAN address of ${names} is not valid`, value: setAddress },
  duplicate: { short: ADDRESS, reason: (names) => `another host has the LAN address of ${names}`, value: setAddress },
  bridged: {
    short: 'network_mode',
    reason: (names) => `the LAN address of ${names} needs Docker's host network`,
    value: 'host',
  },
  outside: {
    short: ADDRESS,
    reason: (names) => `the LAN address of ${names} is not in ${PREFIX}lan_cidr, or that variable is not set`,
    value: (names) => `Correct that address, or set ${PREFIX}lan_cidr to the network that contains it, for ${names}`,
  },
} as const satisfies Record<string, HostFix>;

/** Mirrors the rules of the collection's filter cluster_etcd_lan_problems. Returns the first that the host breaks. */
function addressFault(host: CheckedHost, peersUseLan: boolean, isDuplicate: boolean): HostFix | null {
  const address = textOf(host, ADDRESS);
  if (!mayVote(host)) return address ? FAULTS.unused : null;
  if (host.runtime === 'native') {
    if (address) return FAULTS.nativeAddress;
    if (!peersUseLan) return null;
    return host.role === 'server' ? FAULTS.nativeServer : FAULTS.nativeStandby;
  }
  // A value that cannot be resolved is not checked.
  if (address === null) return null;
  if (address === '') return peersUseLan ? FAULTS.missing : null;
  const number = parseIPv4(address);
  if (number === null) return FAULTS.malformed;
  if (isDuplicate) return FAULTS.duplicate;
  if ((textOf(host, 'network_mode') ?? 'host') !== 'host') return FAULTS.bridged;
  return isOutside(number, textOf(host, 'lan_cidr')) ? FAULTS.outside : null;
}

function isOutside(address: number, cidr: string | null): boolean {
  // The collection also accepts a netmask after the slash, which is not checked here.
  if (cidr === null || /\/.*\./.test(cidr)) return false;
  const [, network = '', bits = '32'] = /^([\d.]+)(?:\/(\d+))?$/.exec(cidr) ?? [];
  const start = parseIPv4(network);
  if (start === null || Number(bits) > 32) return true;
  const size = 2 ** (32 - Number(bits));
  return Math.floor(address / size) !== Math.floor(start / size);
}

/** Null unless the text is four decimal octets without leading zeros. */
function parseIPv4(text: string): number | null {
  const octets = text.split('.');
  const isValid = octets.length === 4 && octets.every((each) => /^(?:0|[1-9]\d*)$/.test(each) && Number(each) < 256);
  return isValid ? octets.reduce((sum, each) => sum * 256 + Number(each), 0) : null;
}
