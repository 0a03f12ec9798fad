// The names and addresses under which a playbook, a template or a variable may refer to a host.

import { type Inventory, isOwn } from '../inventory/inventory.js';
import type { Host } from './fleet.js';
import { isLoopback } from './join-urls.js';

const IP_ADDRESS = /^\d+(?:\.\d+){3}$|^[\da-f]*:[\da-f]*:[\da-f:]*$/i;
const ADDRESS_VARIABLE = /(?:^|_)(?:ip(?:v?[46])?|addr(?:ess)?)$/;

/**
 * A host's names and addresses, in lower case. An alias that one of `others` has too, as behind a NAT gateway, does not
 * identify the host and is omitted.
 */
export function listHostAliases(inventory: Inventory, host: Host, others: readonly Host[] = []): readonly string[] {
  const { name, nodeName, address, connection } = host;
  const shortName = IP_ADDRESS.test(name) ? name : name.replace(/\..*/, '');
  const all = [name, shortName, nodeName ?? name, address, connection.host, ...ownAddresses(inventory, name)];
  const shared = new Set(others.flatMap((other) => listHostAliases(inventory, other)));
  return [...new Set(all.map((alias) => alias.toLowerCase()))].filter(
    (alias) => !shared.has(alias) && !isLoopback(alias) && alias !== '0.0.0.0',
  );
}

/** Nodes may reach a host on another network than SSH does, at an address in a variable such as its `private_ip`. */
function ownAddresses(inventory: Inventory, host: string): readonly string[] {
  return inventory.namesOf(host).flatMap((name) => {
    const [variable] = ADDRESS_VARIABLE.test(name) ? inventory.valuesOf(host, name) : [];
    if (variable === undefined || !isOwn(variable) || typeof variable.written !== 'string') return [];
    const address = variable.written.replace(/\/\d+$/, '');
    return IP_ADDRESS.test(address) ? address : [];
  });
}

/** Whether a text has an alias as a whole word. `blue.lan` and `hostvars.blue.ip` name blue, but `blue-2` does not. */
export function mentions(text: string, aliases: readonly string[]): boolean {
  // A word is an IPv6 address, or a name or address with its dots and hyphens.
  const words = text.toLowerCase().match(/(?:[\da-f]{0,4}:){2,7}[\da-f]{1,4}(?![\w.])|\w[\w.-]*/g) ?? [];
  return words.some((word) =>
    aliases.some((alias) => `${word}.`.startsWith(`${alias}.`) || word.includes(`.${alias}.`)),
  );
}
