import { BlockList, isIP } from 'node:net';

/** How the job that logs in reaches the hosts. */
export const NETWORKS = {
  tailscale: 'A GitHub-hosted runner that joins your tailnet',
  'self-hosted': 'A self-hosted runner outside the cluster',
  public: 'A GitHub-hosted runner, over the internet',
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

/** Names are not resolved, because the workstation's DNS says nothing about a runner's. */
export function suggestNetwork(addresses: readonly string[]): Network {
  if (addresses.some((address) => address.endsWith('.ts.net') || isWithin(TAILNET, address))) return 'tailscale';
  return addresses.every((address) => isIP(address) !== 0 && !isWithin(PRIVATE, address)) ? 'public' : 'self-hosted';
}

function isWithin(subnets: readonly string[], address: string): boolean {
  const family = (text: string): 'ipv4' | 'ipv6' => (isIP(text) === 6 ? 'ipv6' : 'ipv4');
  const list = new BlockList();
  for (const [start = '', bits] of subnets.map((subnet) => subnet.split('/')))
    list.addSubnet(start, Number(bits), family(start));
  return list.check(address, family(address));
}
