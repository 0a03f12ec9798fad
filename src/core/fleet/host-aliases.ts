// The names and addresses under which a playbook, a template or a variable may refer to a host.

import { type Inventory, isOwn } from '#core/inventory/inventory.js';
import type { Host } from './fleet.js';
import { isLoopback } from './join-urls.js';

const IP_ADDRESS = /^\d+(?:\.\d+){3}$|^[\da-f]*:[\da-f]*:[\da-f:]*$/i;
const ADDRESS_VARIABLE = /(?:^|_)(?:ip(?:v?[46])?|addr(?:ess)?)$/;
/** Such a variable may be set on one host, as for the first server's kube-vip, but its address is not that host's. */
const OTHER_MACHINE =
  /(?:^|_)(?:(?:kube)?vip|virtual|floating|keepalived|lb|load_?balancer|registration|endpoint|gateway)_/;

export const isIpAddress = (text: string): boolean => IP_ADDRESS.test(text);

type NamedHost = Pick<Host, 'name' | 'nodeName' | 'address' | 'connection' | 'otherAddresses'>;

/**
 * A host's names and addresses, in lower case. An alias that one of `others` has too, as behind a NAT gateway, does not
 * identify the host and is omitted.
 */
export function listHostAliases(host: NamedHost, others: readonly NamedHost[] = []): readonly string[] {
  const { name, nodeName, address, connection, otherAddresses = {} } = host;
  const shortName = IP_ADDRESS.test(name) ? name : name.replace(/\..*/, '');
  const all = [name, shortName, nodeName ?? name, address, connection.host, ...Object.values(otherAddresses)];
  const shared = new Set(others.flatMap((other) => listHostAliases(other)));
  return [...new Set(all.map((alias) => alias.toLowerCase()))].filter(
    (alias) => !shared.has(alias) && !isLoopback(alias) && alias !== '0.0.0.0',
  );
}

/** The one host to which the inventory gives this name or address. `JoinUrls.targetOf` adds what the cluster shows. */
export function findHostAt<H extends NamedHost>(hosts: readonly H[], address: string): H | undefined {
  const wanted = address.toLowerCase();
  const atNodeAddress = hosts.find((host) => host.address.toLowerCase() === wanted);
  if (atNodeAddress !== undefined) return atNodeAddress;
  const [owner, ...others] = hosts.filter((host) => listHostAliases(host).includes(wanted));
  return others.length === 0 ? owner : undefined;
}

/** Nodes may reach a host on another network than SSH does, at an address in a variable such as its `private_ip`. */
export function readOtherAddresses(inventory: Inventory, host: string): Readonly<Record<string, string>> {
  const names = [...inventory.ownNamesOf(host)].filter(
    (name) => ADDRESS_VARIABLE.test(name) && !OTHER_MACHINE.test(name),
  );
  const entries = names.flatMap((name) => {
    const [variable] = inventory.valuesOf(host, name);
    if (variable === undefined || !isOwn(variable) || typeof variable.written !== 'string') return [];
    const address = variable.written.replace(/\/\d+$/, '');
    return IP_ADDRESS.test(address) ? [[name, address.toLowerCase()]] : [];
  });
  return Object.fromEntries(entries);
}

/** Whether a text has an alias as a whole word. `blue.lan` and `hostvars.blue.ip` name blue, but `blue-2` does not. */
export function mentions(text: string, aliases: readonly string[]): boolean {
  // A word is an IPv6 address, or a name or address with its dots and hyphens.
  const words = text.toLowerCase().match(/(?:[\da-f]{0,4}:){2,7}[\da-f]{1,4}(?![\w.])|\w[\w.-]*/g) ?? [];
  return words.some((word) =>
    aliases.some((alias) => `${word}.`.startsWith(`${alias}.`) || word.includes(`.${alias}.`)),
  );
}
