// The routes by which the workflow can reach the hosts, and which one to suggest. For example, an address in
// 100.64.0.0/10 suggests Tailscale, and one in 192.168.0.0/16 a self-hosted runner.

import { BlockList, isIP } from 'node:net';
import { PREFIX } from '#core/fleet/variables.js';
import type { Project } from '#workstation/inventory-editor/project.js';

/** How the job that logs in reaches the hosts. With `terminal`, there is no such job. */
export const NETWORKS = {
  headscale: 'A GitHub-hosted runner that joins your Headscale network',
  tailscale: 'A GitHub-hosted runner that joins your tailnet',
  'self-hosted': 'A self-hosted runner, not in a pod of this cluster',
  public: 'A GitHub-hosted runner, over the internet',
  terminal: 'None: GitHub only plans; I apply from this terminal',
} as const;

export type Network = keyof typeof NETWORKS;

export function isNetwork(name: string): name is Network {
  return Object.hasOwn(NETWORKS, name);
}

const TAILNET = ['100.64.0.0/10', 'fd7a:115c:a1e0::/48'];
const PRIVATE = [
  '10.0.0.0/8',
  '172.16.0.0/12',
  '192.168.0.0/16',
  '127.0.0.0/8',
  '169.254.0.0/16',
  'fc00::/7',
  'fe80::/10',
  '::1/128',
];

/** What the collection's variables say about the mesh network. */
interface Mesh {
  readonly isHeadscale: boolean;
  /** Headscale's URL. */
  readonly loginServer: string | null;
  readonly domain: string | null;
}

export function readMesh({ inventory, fleet }: Project): Mesh {
  const textOf = (short: string): string | null => {
    const found = inventory.resolve(fleet.clusters[0]?.servers[0] ?? '', PREFIX + short);
    return found?.kind === 'known' && typeof found.value === 'string' && !found.isConfidential ? found.value : null;
  };
  return {
    isHeadscale: textOf('mesh')?.startsWith('headscale') === true,
    // The URL becomes part of a command line in the workflow.
    loginServer: /^https?:\/\/[\w.:/[\]-]+$/.exec(textOf('headscale_url') ?? '')?.[0] ?? null,
    domain: textOf('tailnet_domain')?.replace(/^\.+/, '') || null,
  };
}

/** Names are not resolved, because the workstation's DNS says nothing about a runner's. */
export function suggestNetwork(addresses: readonly string[], mesh: Mesh): Network {
  const domains = ['ts.net', ...(mesh.domain === null ? [] : [mesh.domain])];
  const isOnMesh = (address: string): boolean =>
    domains.some((each) => address.endsWith(`.${each}`)) || isWithin(TAILNET, address);
  if (addresses.some(isOnMesh)) return mesh.isHeadscale ? 'headscale' : 'tailscale';
  const isPublic = (address: string): boolean => isIP(address) !== 0 && !isWithin(PRIVATE, address);
  // There are no addresses if the connection settings are encrypted.
  return addresses.length > 0 && addresses.every(isPublic) ? 'public' : 'self-hosted';
}

function isWithin(subnets: readonly string[], address: string): boolean {
  const family = (text: string): 'ipv4' | 'ipv6' => (isIP(text) === 6 ? 'ipv6' : 'ipv4');
  const list = new BlockList();
  for (const [start = '', bits] of subnets.map((subnet) => subnet.split('/')))
    list.addSubnet(start, Number(bits), family(start));
  return list.check(address, family(address));
}
