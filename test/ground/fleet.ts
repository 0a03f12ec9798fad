import { randomInt } from 'node:crypto';
import { readFile, rm } from 'node:fs/promises';
import { request } from 'node:https';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { parse, stringify } from 'yaml';
import { command, tryCommand, until } from '../helpers/command.js';
import { docker } from '../helpers/docker.js';
import { isAlive, temporaryFolder } from '../helpers/temporary.js';
import { createCertificate } from './certificate.js';
import { DOCKER, loadNodeImage, mayRunDocker } from './engine.js';
import { hostImage } from './image.js';
import { Machine, standIn } from './machine.js';
import { collectionCompose } from './tools/collection-compose.js';
import { collectionNative } from './tools/collection-native.js';
import { example } from './tools/example.js';
import { installScript } from './tools/install-script.js';
import { k3sAnsible, k3sAnsibleOld } from './tools/k3s-ansible.js';
import { pyratLabs } from './tools/pyratlabs.js';
import { technoTim } from './tools/techno-tim.js';
import { type Cluster, file, first, type Left, type Node, type Role, type Tool } from './tools/tool.js';

const TOOLS = {
  'k3s-ansible': k3sAnsible,
  'k3s-ansible-1.1': k3sAnsibleOld,
  'techno-tim': technoTim,
  pyratlabs: pyratLabs,
  'install-script': installScript,
  'collection-native': collectionNative,
  'collection-compose': collectionCompose,
  example,
} as const satisfies Record<string, Tool>;

export type ToolName = keyof typeof TOOLS;
export const TOOL_NAMES = Object.keys(TOOLS) as readonly ToolName[];
/** Whether a tool has k3s run by systemd, and not in containers. */
export const isNative = (name: ToolName): boolean => !('compose' in TOOLS[name]);

/** The program where k3s runs on the host itself, under all its names. */
const K3S: Left = {
  files: {},
  enabled: [],
  links: Object.fromEntries(
    ['k3s', 'kubectl', 'crictl', 'ctr'].map((name) => [`/usr/local/bin/${name}`, '/opt/stand-in/k3s/k3s']),
  ),
};

/** An edit of the inventory: nodes that get a role, or leave. */
export type Roles = Readonly<Record<string, Role | 'gone'>>;

export interface FleetOptions {
  readonly tool: ToolName;
  readonly servers: number;
  readonly agents: number;
  /** Every disk is as fast as memory, whatever else this machine does. */
  readonly hasFastDisks?: boolean;
  /** Additional k3s settings of a node, written to `config.yaml.d`. Only for systemd layouts. */
  readonly k3sConfig?: (node: Node) => Readonly<Record<string, unknown>>;
}

/** On every container and network: the process that it belongs to. */
const LABEL = 'fleet-role.ground';

/** How long a machine that does much else may take for one step, in milliseconds. */
const PATIENCE = 180_000;

/**
 * Machines `mini-1` … on a network of their own, provisioned as a tool does it, whose k3s has formed one cluster: the
 * first ones are servers, each with a vote, the others agents, all Ready. Whoever asks for it closes it.
 */
export async function createFleet(options: FleetOptions): Promise<Fleet> {
  const fleet = await Fleet.prepare(options);
  try {
    await fleet.start();
  } catch (error) {
    await fleet.close();
    throw error;
  }
  return fleet;
}

export class Fleet {
  readonly cluster: Cluster;
  readonly machines = new Map<string, Machine>();
  /** The key that the user `fleet`, who may use sudo, is let in with on every machine. */
  readonly privateKeyFile: string;
  readonly #folder: string;
  readonly #network: string;
  readonly #tool: Tool;
  readonly #options: FleetOptions;

  private constructor(folder: string, network: string, cluster: Cluster, options: FleetOptions) {
    this.#folder = folder;
    this.#network = network;
    this.cluster = cluster;
    this.#tool = TOOLS[options.tool];
    this.#options = options;
    this.privateKeyFile = join(folder, 'key');
  }

  /** A fleet without machines, which only `createFleet` has a use for. */
  static async prepare(options: FleetOptions): Promise<Fleet> {
    const { servers, agents } = options;
    await sweep();
    const folder = await temporaryFolder('ground');
    await command('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', 'fleet', '-f', join(folder, 'key')]);
    const [network, prefix] = await makeNetwork();
    const nodes = Array.from({ length: servers + agents }, (_, index) => {
      const role: Role = index < servers ? 'server' : 'agent';
      return { name: `mini-${index + 1}`, address: `${prefix}.${index + 1}`, role };
    });
    return new Fleet(folder, network, { nodes, token: 'fleet-token', virtual: `${prefix}.200` }, options);
  }

  /** Starts all machines, the first server before those that join it, and waits until they are one cluster. */
  async start(): Promise<void> {
    const { nodes } = this.cluster;
    const begin = first(this.cluster);
    const servers = nodes.filter((node) => node.role === 'server');
    const certificate = await createCertificate(this.cluster, this.#folder);
    await Promise.all(nodes.map((node) => this.#make(node, certificate)));
    if (this.#tool.hasVirtualAddress) await this.#addVirtualAddress();
    await this.#boot(begin);
    await this.until('the first server answers', async () => (await this.get('/api/v1/namespaces')) !== null);
    await Promise.all(nodes.filter((node) => node !== begin).map((node) => this.#boot(node)));
    // A server alone is on SQLite with most of these tools.
    if (servers.length > 1) await this.untilVoters(servers.map((node) => node.name));
    await Promise.all(servers.map((node) => this.#end(node)));
    const names = nodes.map((node) => node.name);
    await this.until('all nodes are Ready', async () => String(await this.ready()) === String(names));
  }

  /** Makes the machine of a node, which is off, with what the tool puts on a new one. */
  async #make(node: Node, shared: Left['files']): Promise<void> {
    const { name, address } = node;
    const network = this.#network;
    const runsDocker = this.#tool.compose !== undefined;
    const create = [
      '--label',
      `${LABEL}=${process.pid}`,
      ...(this.#options.hasFastDisks ? ['--tmpfs', '/var/lib/rancher/k3s'] : []),
      ...(runsDocker ? await mayRunDocker() : []),
    ];
    const machine = await Machine.create({ name, address, create, network, container: `${network}-${name}` });
    this.machines.set(name, machine);
    const login = {
      '/etc/ssh/fleet-keys': file(await readFile(`${this.privateKeyFile}.pub`, 'utf8')),
      '/etc/ssh/sshd_config.d/fleet.conf': file('AuthorizedKeysFile /etc/ssh/fleet-keys\n'),
    };
    const { files, enabled } = this.#tool.begins?.(this.cluster, node)?.left ?? this.leaves(name);
    const settings = this.#options.k3sConfig?.(node) ?? {};
    const config =
      Object.keys(settings).length === 0
        ? {}
        : { '/etc/rancher/k3s/config.yaml.d/50-site.yaml': file(stringify(settings)) };
    const host = runsDocker ? DOCKER : K3S;
    await machine.provision({
      files: { ...files, ...login, ...shared, ...config, ...host.files },
      enabled: [...enabled, ...host.enabled],
      links: host.links,
    });
  }

  /** Boots it for the first time, and has the tool run there what it runs on a new host. */
  async #boot(node: Node): Promise<void> {
    const machine = this.machine(node.name);
    await machine.start();
    const begins = this.#tool.begins?.(this.cluster, node) ?? null;
    if (begins === null) return;
    const booted = async () => (await machine.try('systemctl is-system-running --wait')).code === 0;
    await this.until(`${node.name} has booted`, booted);
    if (this.#tool.compose !== undefined) await loadNodeImage(machine, this.#tool.compose.images);
    await machine.run(begins.run);
  }

  async #addVirtualAddress(): Promise<void> {
    const addresses = this.cluster.nodes.map((node) => node.address);
    await docker([
      ...['run', '-d', '--label', `${LABEL}=${process.pid}`, '--name', `${this.#network}-virtual`],
      ...['--network', this.#network, '--ip', this.cluster.virtual, ...(await standIn()), await hostImage()],
      ...['/opt/stand-in/bin/node', '/opt/stand-in/k3s/virtual.mjs', ...addresses],
    ]);
  }

  async #end(node: Node): Promise<void> {
    if ((this.#tool.begins?.(this.cluster, node) ?? null) === null) return;
    const machine = this.machine(node.name);
    await machine.provision(this.leaves(node.name));
    if (this.#tool.ends !== undefined) await machine.run(this.#tool.ends);
  }

  machine(name: string): Machine {
    const machine = this.machines.get(name);
    if (machine === undefined) throw new Error(`there is no machine ${name}`);
    return machine;
  }

  /** The cluster as an inventory would declare it after this edit. */
  declared(roles: Roles = {}): Cluster {
    const nodes = this.cluster.nodes.flatMap((node) => {
      const role = roles[node.name] ?? node.role;
      return role === 'gone' ? [] : [{ ...node, role }];
    });
    return { ...this.cluster, nodes };
  }

  /** The inventory in the tool's own layout, after an edit of these nodes' roles. */
  inventory(roles: Roles = {}): string {
    return this.#tool.inventory(this.declared(roles));
  }

  /** What the inventory calls a node: its name, or its address with tools that list addresses. */
  calls(name: string): string {
    return this.inventory().includes(name) ? name : this.machine(name).address;
  }

  /** What the tool's next run would leave on a host, after an edit of these nodes' roles. */
  leaves(name: string, roles: Roles = {}): Left {
    const cluster = this.declared(roles);
    const node = cluster.nodes.find((each) => each.name === name);
    if (node === undefined) throw new Error(`there is no node ${name}`);
    return this.#tool.leaves(cluster, node);
  }

  /**
   * The tool's own files on a host, and what it would write there after an edit: configuration by what it says, the rest by
   * its bytes; null for a file that is not there.
   */
  async files(name: string, roles: Roles = {}): Promise<Record<'found' | 'wanted', Readonly<Record<string, unknown>>>> {
    const wanted = this.leaves(name, roles).files;
    const paths = (['server', 'agent'] as const).flatMap((role) =>
      Object.keys(this.leaves(name, { ...roles, [name]: role }).files),
    );
    const told = (path: string, text: string | null): unknown =>
      path.endsWith('.yaml') && text ? parse(text) : (text ?? null);
    const read = async (path: string) => [path, told(path, await this.machine(name).read(path))] as const;
    const found = await Promise.all([...new Set(paths)].map(read));
    const written = found.map(([path]) => [path, told(path, wanted[path]?.text ?? null)] as const);
    return { found: Object.fromEntries(found), wanted: Object.fromEntries(written) };
  }

  /** Has the tool run for a host that is an agent after this edit, or a server that runs already. */
  async provision(name: string, roles: Roles): Promise<void> {
    const { files, enabled } = this.leaves(name, roles);
    // The collection leaves a role that is written.
    const written = Object.entries(files).filter(([path]) => !path.endsWith('/fleet-role'));
    const machine = this.machine(name);
    await machine.provision({ files: Object.fromEntries(written), enabled });
    const cluster = this.declared(roles);
    const node = cluster.nodes.find((each) => each.name === name) as Node;
    const start = `systemctl daemon-reload; systemctl restart ${enabled.join(' ')} || true`;
    await machine.run((this.#tool.compose && this.#tool.begins?.(cluster, node)?.run) ?? start);
  }

  /** A server's disk is replaced: it starts again without the cluster's data. */
  async loseDatastore(name: string): Promise<void> {
    const { compose } = this.#tool;
    const data = '/var/lib/rancher/k3s/server/db';
    await this.machine(name).run(
      compose === undefined
        ? `systemctl stop k3s; rm -rf ${data}; systemctl start --no-block k3s`
        : `docker exec ${compose.container} rm -rf ${data}; docker restart -t 5 ${compose.container}`,
    );
  }

  /** Lines for `ssh-known-hosts`. */
  async knownHosts(): Promise<string> {
    const lines = [...this.machines.values()].map(async (machine) => {
      const [type, key] = ((await machine.read('/etc/ssh/ssh_host_ed25519_key.pub')) ?? '').split(' ');
      return `${machine.address} ${type} ${key}\n`;
    });
    return (await Promise.all(lines)).join('');
  }

  /** What kubectl says on a server; null when it fails. */
  async kubectl(words: string, through = first(this.cluster).name): Promise<string | null> {
    const { compose } = this.#tool;
    const program = compose === undefined ? 'k3s' : `docker exec ${compose.container}`;
    const { code, stdout } = await this.machine(through).try(`${program} kubectl ${words}`);
    return code === 0 ? stdout : null;
  }

  /** What a server's API answers, as this machine reaches it; null when it does not. Costs less than kubectl. */
  async get<T>(path: string, through = first(this.cluster).name): Promise<T | null> {
    const options = {
      auth: `server:${this.cluster.token}`,
      rejectUnauthorized: false,
      signal: AbortSignal.timeout(5000),
    };
    const url = `https://${this.machine(through).address}:6443${path}`;
    return new Promise((resolve) => {
      const asked = request(url, options, (response) => {
        const answer = response.statusCode === 200 ? json(response) : Promise.resolve(null);
        answer.then((value) => resolve(value as T | null)).catch(() => resolve(null));
      });
      asked.on('error', () => resolve(null)).end();
    });
  }

  /** The node names of all voters as a server lists them, sorted; null when it does not answer. */
  async voters(through?: string): Promise<readonly string[] | null> {
    const list = await this.get<{ members: { name?: string; isLearner?: boolean }[] }>('/db/info', through);
    const names = list?.members.filter((each) => !each.isLearner).map((each) => each.name ?? '');
    return names?.map((name) => name.replace(/-[0-9a-f]{8}$/, '')).sort() ?? null;
  }

  /** The names of the Nodes that are Ready, sorted. */
  async ready(through?: string): Promise<readonly string[]> {
    type Node = { metadata: { name: string }; status: { conditions: { type: string; status: string }[] } };
    const list = await this.get<{ items: Node[] }>('/api/v1/nodes', through);
    const isReady = (node: Node) =>
      node.status.conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
    return (list?.items ?? [])
      .filter(isReady)
      .map((node) => node.metadata.name)
      .sort();
  }

  untilVoters(names: readonly string[], through?: string): Promise<void> {
    return this.until(`${names} vote`, async () => String(await this.voters(through)) === String([...names].sort()));
  }

  /** Waits until it holds; throws with the last lines of every machine's k3s. */
  async until(what: string, condition: () => Promise<boolean>): Promise<void> {
    try {
      await until(
        what,
        () => condition().then((holds) => holds || new Promise((resolve) => setTimeout(resolve, 2000, false))),
        PATIENCE,
      );
    } catch (error) {
      const logs = [...this.machines.values()].map(async (machine) => {
        const services = "journalctl --no-pager -o cat -n 15 -u 'k3s*'";
        const { stdout } = await machine.try(
          `${services}; for id in $(docker ps -aq); do docker logs -n 15 $id 2>&1; done`,
        );
        return `--- ${machine.name}\n${stdout}`;
      });
      throw new Error(`${what}: waited in vain\n${(await Promise.all(logs)).join('')}`, { cause: error });
    }
  }

  /** Removes the machines, with all they had, and the network. */
  async close(): Promise<void> {
    await removeNetwork(this.#network);
    await rm(this.#folder, { recursive: true, force: true });
  }
}

/** Makes a network on a part of 10.0.0.0/8 that nobody here uses: its name, and the first three numbers of its addresses. */
async function makeNetwork(): Promise<readonly [string, string]> {
  for (let attempt = 0; ; attempt++) {
    const prefix = `10.${randomInt(90, 250)}.${randomInt(1, 250)}`;
    const name = `ground-${prefix}`;
    const options = ['--label', `${LABEL}=${process.pid}`, '--subnet', `${prefix}.0/24`, '--gateway', `${prefix}.254`];
    const made = await tryCommand('docker', ['network', 'create', ...options, name]);
    if (made.code === 0) return [name, prefix];
    if (attempt === 10) throw new Error(`no network could be made: ${made.stderr}`);
  }
}

async function removeNetwork(name: string): Promise<void> {
  const ids = (await docker(['ps', '-aq', '--filter', `name=^${name}-`])).trim().split('\n').filter(Boolean);
  if (ids.length > 0) await docker(['rm', '-f', '-v', ...ids]);
  await docker(['network', 'rm', name]);
}

/** Removes what test runs that were killed have left. */
async function sweep(): Promise<void> {
  const format = `{{.Name}} {{.Label "${LABEL}"}}`;
  const lines = (await docker(['network', 'ls', '--filter', `label=${LABEL}`, '--format', format])).trim().split('\n');
  for (const [name = '', owner = ''] of lines.filter(Boolean).map((line) => line.split(' '))) {
    if (!isAlive(Number(owner))) await removeNetwork(name);
  }
}
