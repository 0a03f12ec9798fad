import type { Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import { TLS_SANS } from '../../tools/collection-settings.js';
import { type CheckedHost, formatAssignment, lineOf, rejectHosts, rejection, textOf } from './rejection.js';

/** The collection's tasks/main.yml looks for a Docker server's node name anywhere in the text of its SAN list. */
export function checkTlsSans(hosts: readonly CheckedHost[]): readonly Warning[] {
  const servers = hosts.filter(({ role, runtime }) => role === 'server' && runtime === 'compose');
  const omitted = servers.filter((host) => !listsNodeName(host));
  const { declared = [], derived = [] } = Object.groupBy(omitted, ({ reader }) =>
    reader.texts(TLS_SANS)?.length ? 'declared' : 'derived',
  );
  const reason = (names: readonly string[]): string => `the TLS SANs omit the node name of ${listNames(names)}`;
  const additions = [...Map.groupBy(declared, (host) => lineOf(host, TLS_SANS)).values()].flatMap((group) => {
    const names = group.map(({ name }) => name);
    const fix = `Add ${group.flatMap(missingSans).join(', ')} to ${TLS_SANS}`;
    return group.slice(0, 1).map(({ reader }) => rejection(reader.location(TLS_SANS), names, reason(names), fix));
  });
  // A derived list has addresses, so it omits the name of a host with an IP address. If that is true of every server,
  // the playbook has never accepted this cluster, and something else provisions it.
  const overrides = (derived.length === servers.length ? [] : derived).map((host) => {
    const fix = `Set ${formatAssignment(host.location, TLS_SANS, [...host.tlsSans, ...missingSans(host)])} for ${host.name}`;
    return rejection(host.location, [host.name], reason([host.name]), fix);
  });
  return [...additions, ...overrides, ...checkAddressesInSans(hosts)];
}

/**
 * The playbook accepts a list that has `n2` but not its address `n2.example.net`. A server that joins through that
 * address verifies it, and exits. A list without the node name is left to the playbook's own rule.
 */
function checkAddressesInSans(hosts: readonly CheckedHost[]): readonly Warning[] {
  const servers = hosts.filter(({ role }) => role === 'server');
  // All servers share one certificate, to which k3s adds their node names.
  const names = servers.flatMap((host) => [...host.tlsSans, nodeNameOf(host)]).map((name) => name.toLowerCase());
  const isCovered = (address: string): boolean =>
    names.includes(address) || names.includes(address.replace(/^[^.]+/, '*'));
  const omitted = servers.filter((host) => listsNodeName(host) && !isCovered(host.address.toLowerCase()));
  return [...Map.groupBy(omitted, (host) => lineOf(host, TLS_SANS)).values()].flatMap((group) => {
    const affected = group.map(({ name }) => name);
    const message = `A server may be unable to join through ${listNames(affected)}, because the TLS SANs omit the address in the join URL. Add ${group.map(({ address }) => address).join(', ')} to ${TLS_SANS}.`;
    return group
      .slice(0, 1)
      .map(({ reader }) => ({ code: 'collection-rejects', message, ...reader.location(TLS_SANS), hosts: affected }));
  });
}

function listsNodeName(host: CheckedHost): boolean {
  return host.tlsSans.some((san) => san.includes(nodeNameOf(host)));
}

function nodeNameOf({ nodeName, name }: CheckedHost): string {
  return nodeName ?? name;
}

/** Other nodes join through the address, and the playbook wants the node name. */
function missingSans(host: CheckedHost): readonly string[] {
  const wanted = host.address.includes(nodeNameOf(host)) ? [host.address] : [host.address, nodeNameOf(host)];
  return wanted.filter((san) => !host.tlsSans.includes(san));
}

/**
 * Mirrors the collection's tasks/etcd_timing.yml, which requires the same timing on all servers. A promoted host lacks
 * it if each server sets it for itself.
 */
export function checkEtcdTiming(hosts: readonly CheckedHost[]): readonly Warning[] {
  const servers = hosts.filter(({ role }) => role === 'server');
  return ['etcd_heartbeat_interval', 'etcd_election_timeout'].flatMap((short) => {
    const byValue = Map.groupBy(servers, (host) => textOf(host, short));
    if (byValue.size < 2 || byValue.has(null)) return [];
    const byFrequency = [...byValue].sort(([, a], [, b]) => b.length - a.length);
    const mostCommon = byFrequency[0]?.[0];
    // After growth from one server, the new servers without a value are the majority. The bootstrap server's value is
    // then the one to keep.
    const bootstrap = servers.find((host) => host.bootstrap);
    const wanted = mostCommon || (bootstrap && textOf(bootstrap, short)) || '';
    if (!/^\d*$/.test(wanted)) return [];
    const differing = servers.filter((host) => textOf(host, short) !== wanted);
    return rejectHosts(hosts, differing, {
      short,
      reason: (names) => `the etcd timing of ${names} differs from that of the other servers`,
      value: wanted === '' ? '' : Number(wanted),
    });
  });
}
