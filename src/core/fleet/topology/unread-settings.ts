import type { Inventory } from '#core/inventory/inventory.js';
import type { Problem, Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import type { SharedAddress } from '../fleet.js';
import { findHostAt } from '../host-aliases.js';
import { isJoinable, isLoopback, parseJoinUrl } from '../join-urls.js';
import { FLAG_VARIABLES, PREFIX, ROLE_SOURCE, VERSION_VARIABLES } from '../variables.js';
import type { DeclaredHost } from './declared-host.js';
import { mergeByLocation } from './validate.js';

// Variables that probably mean something to the user's playbook, but do not change what fleet-role does.

/** The values of `k3s_state` with which the PyratLabs role leaves a host without a running k3s. */
const INACTIVE_STATES = ['uninstalled', 'stopped', 'downloaded'];

export function inactiveHosts(hosts: readonly DeclaredHost[]): readonly Warning[] {
  const byState = Map.groupBy(hosts, ({ read }) => read.reader.textIfKnown('k3s_state')?.toLowerCase() ?? '');
  return [...byState].flatMap(([state, users]): readonly Warning[] => {
    if (!INACTIVE_STATES.includes(state) || users[0] === undefined) return [];
    const names = users.map(({ name }) => name);
    const message = `k3s_state is ${state} for ${listNames(names)}, but fleet-role still counts every host of the cluster as a running node. To drain and remove a node, take it out of the cluster's groups. Apply that edit before you run the playbook.`;
    return [{ code: 'inactive-host', message, ...users[0].read.reader.location('k3s_state'), hosts: names }];
  });
}

const GARBLED = [
  {
    names: FLAG_VARIABLES,
    pattern: /\u00a0/,
    text: 'contains a no-break space, which does not separate k3s settings. Replace it with an ordinary space',
  },
  {
    names: VERSION_VARIABLES,
    pattern: /^[\w.+-]+\s+[#;]/,
    text: 'ends in a comment, which Ansible takes as part of the version. Put the comment on its own line',
  },
];

/** Values that look right, but that neither k3s nor fleet-role can use. */
export function garbledValues(inventory: Inventory, hosts: readonly DeclaredHost[]): readonly Warning[] {
  const found = GARBLED.flatMap(({ names, pattern, text }) =>
    hosts.flatMap((host) =>
      names
        .flatMap((name) => inventory.valuesOf(host.name, name)[0] ?? [])
        .filter(({ written }) => typeof written === 'string' && pattern.test(written))
        .map(
          ({ name, file, line }): Problem => ({
            code: 'bad-value',
            message: `${name} ${text}.`,
            file,
            line,
            hosts: [host.name],
          }),
        ),
    ),
  );
  return mergeByLocation(found);
}

/** A variable's name must match `SHARED_ADDRESS` and `API`, and must not match `OTHER_PURPOSE`. */
const SHARED_ADDRESS =
  /(?:^|_)(?:(?:kube)?vip|virtual_(?:ip|ipaddress|address)|floating_ip|endpoint|lb|load_?balancer|registration|server_url|k3s_url)(?:_|$)/i;
const API =
  /(?:^|_)(?:k3s|k8s|kube\w*|api(?:server)?|control_?plane|cluster|master|keepalived)(?:_|$)|^(?:vip|virtual|lb)(?:_|$)/i;
const OTHER_PURPOSE =
  /ingress|traefik|metal_?lb|service|dns|datastore|etcd|s3|registry|proxmox|bgp|range|pool|cidr|version|tag|image|interface|iface/i;

/** A variable that seems to hold a shared API address, although nodes would join a single server. */
export function findSharedAddress(inventory: Inventory, hosts: readonly DeclaredHost[]): SharedAddress | undefined {
  // An empty api_endpoint says that there is no such address.
  const isDeclared = ({ name, read, serverUrl, sources }: DeclaredHost): boolean =>
    !sources.has(ROLE_SOURCE) ||
    serverUrl !== null ||
    read.reader.isSet(read.endpointVariable) ||
    inventory.valuesOf(name, 'api_endpoint').length > 0;
  if (hosts.length < 2 || hosts.some(isDeclared)) return undefined;
  // The first host is a server, and the last an agent if there is one.
  for (const host of [...hosts.slice(0, 1), ...hosts.slice(-1)]) {
    for (const name of inventory.namesOf(host.name).filter(suggestsSharedAddress)) {
      const shared = readSharedAddress(inventory, hosts, host, name);
      if (shared !== undefined) return shared;
    }
  }
  return undefined;
}

function suggestsSharedAddress(name: string): boolean {
  const words = name.replace(/([a-z0-9])([A-Z])/g, '$1_$2');
  return SHARED_ADDRESS.test(words) && API.test(words) && !OTHER_PURPOSE.test(words) && !name.startsWith(PREFIX);
}

/** Undefined unless the variable has an address that is in use, and that is no host's own. */
function readSharedAddress(
  inventory: Inventory,
  hosts: readonly DeclaredHost[],
  { name: host, read }: DeclaredHost,
  name: string,
): SharedAddress | undefined {
  // The value may be a URL, or an address with a port or a prefix length.
  const text = read.reader.textIfKnown(name)?.replace(/\/\d+$/, '') ?? '';
  const address = (parseJoinUrl(text) ?? parseJoinUrl(`https://${text}`))?.host ?? text;
  if (!/[.:]/.test(address) || !isJoinable(address) || isLoopback(address) || findHostAt(hosts, address))
    return undefined;
  // A playbook may have a default address for a feature that is off, as with `kube_vip_enabled: false`.
  const feature = name.replace(/_(?:address|ip|vip)$/, '');
  const switches = [`${feature}_enabled`, `enable_${feature}`, `use_${feature}`];
  if (switches.some((each) => inventory.valuesOf(host, each)[0]?.written === false)) return undefined;

  const port = /[^:]:(\d+)\/?$/.exec(text.replace(address, 'host'))?.[1];
  const isConfidential = inventory.resolve(host, name)?.isConfidential === true;
  // A template would fail on a host that lacks the variable, such as an agent if only the servers' group sets it.
  const isSetForAll = hosts.every((each) => each.read.reader.textIfKnown(name) === address);
  const canCopy = !isConfidential && (port === undefined || Number(port) === read.settings.apiPort);
  let endpoint: string | null = null;
  if (isSetForAll) endpoint = `{{ ${name} }}`;
  else if (canCopy) endpoint = address;
  return { variable: name, address, endpoint, isConfidential, ...read.reader.location(name) };
}

export function undeclaredEndpoint(shared: SharedAddress | undefined): readonly Warning[] {
  if (shared === undefined) return [];
  const { variable, endpoint, file, line } = shared;
  const fix = endpoint === null ? 'api_endpoint to its hostname or IP address' : `api_endpoint: "${endpoint}"`;
  const message = `${variable} looks like a shared address of the API, but fleet-role does not read it, so an offline plan assumes that nodes join one server. If they join through that address, set ${fix}.`;
  return [{ code: 'undeclared-endpoint', message, file, line, hosts: [] }];
}
