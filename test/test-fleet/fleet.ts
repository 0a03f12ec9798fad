import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { command, tryCommand, until } from '../helpers/command.js';
import { docker } from '../helpers/docker.js';
import { isAlive, temporaryFolder } from '../helpers/temporary.js';
import { type ApiResponse, type Credentials, credentialsIn, send } from './api-client.js';
import { dockerService, loadNodeImage, mayRunDocker } from './engine.js';
import { hostImage } from './image.js';
import { Machine } from './machine.js';
import { type K3sSource, k3sSource, mount, REAL_K3S_OPTIONS, scriptMounts, standInOptions } from './programs.js';
import { runOn } from './run.js';
import { collectionCompose } from './tools/collection-compose.js';
import { collectionMac } from './tools/collection-mac.js';
import { collectionNative } from './tools/collection-native.js';
import { example } from './tools/example.js';
import { installScript } from './tools/install-script.js';
import { k3sAnsible, k3sAnsibleOld } from './tools/k3s-ansible.js';
import { pyratLabs } from './tools/pyratlabs.js';
import { technoTim } from './tools/techno-tim.js';
import { type Cluster, DOMAIN, file, first, type Left, type Node, type Role, type Tool } from './tools/tool.js';
import * as workloads from './workloads.js';

const TOOLS = {
  'k3s-ansible': k3sAnsible,
  'k3s-ansible-1.1': k3sAnsibleOld,
  'techno-tim': technoTim,
  pyratlabs: pyratLabs,
  'install-script': installScript,
  'collection-native': collectionNative,
  'collection-compose': collectionCompose,
  'collection-mac': collectionMac,
  example,
} as const satisfies Record<string, Tool>;

export type ToolName = keyof typeof TOOLS;
export const TOOL_NAMES = Object.keys(TOOLS) as readonly ToolName[];
/** Whether a layout runs k3s under systemd rather than in Compose. */
export const isNative = (name: ToolName): boolean => !('compose' in TOOLS[name]);

/** Installs k3s on a host under all its names. */
function k3sFiles({ supplied }: K3sSource, { binary }: Tool): Left {
  // Real k3s is a binary. It is only written, and never read as text.
  const program = readFileSync(supplied ?? new URL('k3s/k3s', import.meta.url)) as unknown as string;
  const names = ['kubectl', 'crictl', 'ctr', ...(binary === undefined ? [] : ['k3s'])];
  const links = Object.fromEntries(names.map((name) => [`/usr/local/bin/${name}`, binary ?? 'k3s']));
  return { files: { [binary ?? '/usr/local/bin/k3s']: file(program, 0o755) }, enabled: [], links };
}

interface NodeObject {
  readonly metadata: { readonly name: string };
  readonly spec: { readonly taints?: readonly { readonly key: string }[] };
  readonly status: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

/** An edit of the inventory: nodes that get a role, or leave. */
export type Roles = Readonly<Record<string, Role | 'gone'>>;

export interface FleetOptions {
  readonly tool: ToolName;
  readonly servers: number;
  readonly agents: number;
  /** The major version of the collection. Default: 4. Only for the collection's Compose layouts. */
  readonly release?: 2 | 4;
  /** Hosts that are voter-eligible and run an actuator. Only for the collection's Compose layouts. */
  readonly eligible?: readonly string[];
  /** Hosts that run k3s under systemd beside the Compose hosts. Only for the collection's Compose layouts. */
  readonly native?: readonly string[];
  /** Whether the collection's own role controller is on. Default: true. Only for the collection's Compose layouts. */
  readonly hasController?: boolean;
  /** Gives every host a second address, which the etcd members use. Only for the collection's Compose layouts. */
  readonly hasEtcdLan?: boolean;
  /** The taints that the inventory gives to every agent. Only for the collection's Compose hosts. */
  readonly agentTaints?: readonly string[];
  /** Variables of every host's `.env`. Only for the collection's Compose layouts. */
  readonly env?: Readonly<Record<string, string>>;
  /** Lists the hosts by DNS names that their nodes do not have, behind this jump host. Only for k3s-ansible. */
  readonly jumpHost?: string | undefined;
  /** Runs kubelets, containerd, the scheduler and the controller manager. Only for systemd layouts. */
  readonly workloads?: boolean;
  /** Keeps k3s's data in memory and lets etcd call fsync, so that disk latency can be measured. */
  readonly hasFastDisks?: boolean;
  /** Keeps Debian's default SSH key exchange, so that the duration of a login can be measured. */
  readonly hasDefaultKeyExchange?: boolean;
  /** Additional k3s settings of a node, written to `config.yaml.d`. Only for systemd layouts. */
  readonly k3sConfig?: (node: Node) => Readonly<Record<string, unknown>>;
}

function sshdSettings({ hasDefaultKeyExchange }: FleetOptions): string {
  const settings = [
    'AuthorizedKeysFile .ssh/authorized_keys /etc/ssh/fleet-keys',
    // At this level, sshd logs each command, which cost.ts counts.
    'LogLevel VERBOSE',
    // Debian's default, sntrup761x25519, takes about a twentieth of the CPU time of a scenario.
    ...(hasDefaultKeyExchange ? [] : ['KexAlgorithms curve25519-sha256']),
  ];
  return `${settings.join('\n')}\n`;
}

/** The label of every container and network. Its value is the ID of the owning process. */
const LABEL = 'fleet-role.test-fleet';

/** In milliseconds. Several fleets may share the CPU. */
const WAIT_TIMEOUT = 300_000;

/** Provisions `mini-1`, `mini-2`, … (servers first) and waits until all are Ready. The caller closes the fleet. */
export async function createFleet(options: FleetOptions): Promise<Fleet> {
  // Real k3s runs its own pods in every fleet. This variable rehearses that with the stand-in.
  const addsWorkloads = process.env.FLEET_ROLE_WORKLOADS === '1' && isNative(options.tool);
  const fleet = await Fleet.prepare(addsWorkloads ? { ...options, workloads: true } : options);
  try {
    await fleet.start();
  } catch (error) {
    await fleet.close();
    throw error;
  }
  return fleet;
}

export class Fleet {
  cluster: Cluster;
  readonly machines = new Map<string, Machine>();
  /** The SSH key of the user `fleet`, who has sudo on every machine. */
  readonly privateKeyFile: string;
  readonly #folder: string;
  readonly #network: string;
  readonly #tool: Tool;
  readonly #options: FleetOptions;
  readonly #k3s: K3sSource;
  /** From the admin kubeconfig of the first server. */
  #admin: Credentials = {};

  private constructor(folder: string, network: string, cluster: Cluster, options: FleetOptions, k3s: K3sSource) {
    this.#folder = folder;
    this.#network = network;
    this.cluster = cluster;
    this.#tool = TOOLS[options.tool];
    this.#options = options;
    this.#k3s = k3s;
    this.privateKeyFile = join(folder, 'key');
  }

  /** Creates the network and the key, but no machines. Tests use `createFleet`. */
  static async prepare(options: FleetOptions): Promise<Fleet> {
    const { servers, agents } = options;
    if (!isNative(options.tool) && (options.workloads || options.k3sConfig)) {
      throw new Error(`The options workloads and k3sConfig need a systemd layout, but ${options.tool} uses Compose.`);
    }
    const k3s = k3sSource(!isNative(options.tool));
    await sweep();
    const folder = await temporaryFolder('test-fleet');
    await command('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', 'fleet', '-f', join(folder, 'key')]);
    const [network, prefix] = await makeNetwork();
    const nodes = Array.from({ length: servers + agents }, (_, index) => {
      const role: Role = index < servers ? 'server' : 'agent';
      const name = `mini-${index + 1}`;
      const [isEligible, isNative] = [options.eligible, options.native].map((names) => names?.includes(name) ?? false);
      return { name, address: `${prefix}.${index + 1}`, role, isEligible, isNative };
    });
    const { release = 4, env = {}, hasController = true, hasEtcdLan = false, agentTaints = [] } = options;
    const cluster = {
      nodes,
      token: 'fleet-token',
      virtual: `${prefix}.200`,
      release,
      env,
      hasController,
      hasEtcdLan,
      agentTaints,
      jumpHost: options.jumpHost,
    };
    return new Fleet(folder, network, cluster, options, k3s);
  }

  /** Starts all machines, the first server before those that join it, and waits until they are one cluster. */
  async start(): Promise<void> {
    const { nodes } = this.cluster;
    const begin = first(this.cluster);
    const servers = nodes.filter((node) => node.role === 'server');
    const shared = this.#options.hasFastDisks ? { '/opt/stand-in/fast-disk': file('') } : {};
    if (this.#options.workloads) await workloads.saveWorkloadImage(this.#workloadArchive);
    await Promise.all(nodes.map((node) => this.#make(node, shared)));
    if (this.#tool.hasVirtualAddress) await this.#addVirtualAddress();
    const isListening = async () => (await this.#request('GET', '/ping', begin.name)).status === 200;
    const firstServer = this.#boot(begin).then(() => this.until('the first server listens', isListening));
    await Promise.all(nodes.map((node) => (node === begin ? firstServer : this.#boot(node, firstServer))));
    await this.until('the admin kubeconfig exists', () => this.#loadCredentials());
    // In most layouts a single server uses SQLite.
    if (servers.length > 1) await this.untilVoters(servers.map((node) => node.name));
    await Promise.all(servers.map((node) => this.#end(node)));
    const names = nodes.map((node) => node.name);
    await this.until('all nodes are Ready', async () => String(await this.ready()) === String(names));
    for (const { name } of servers) {
      await this.until(`${name} is ready`, async () => (await this.#request('GET', '/readyz', name)).status === 200);
      if (this.toolOf(name).compose !== undefined) continue;
      const isActive = `systemctl is-active ${this.leaves(name)
        .enabled.filter((unit) => unit.startsWith('k3s'))
        .join(' ')}`;
      await this.until(`k3s is active on ${name}`, async () => (await this.machine(name).try(isActive)).code === 0);
    }
    const hasPods = this.#options.workloads || this.#k3s.isReal;
    if (hasPods) await this.until('the DNS pod is ready', () => this.#isDnsReadyOrDisabled());
  }

  async #isDnsReadyOrDisabled(): Promise<boolean> {
    const deployment = JSON.parse(await this.#requestAny('GET', workloads.DNS_DEPLOYMENT, undefined, 404));
    return deployment.reason === 'NotFound' || deployment.status.readyReplicas > 0;
  }

  async #loadCredentials(): Promise<boolean> {
    const kubeconfig = await this.kubectl('config view --raw --minify -o json');
    if (kubeconfig !== null) this.#admin = credentialsIn(kubeconfig);
    return kubeconfig !== null;
  }

  /** The layout of one host. */
  toolOf(name: string): Tool {
    return this.#options.native?.includes(name) ? collectionNative : this.#tool;
  }

  get #workloadArchive(): string {
    return join(this.#folder, 'workload.tar');
  }

  /** The options of `docker create` for a machine in this layout. */
  async #createOptions(tool: Tool): Promise<readonly string[]> {
    const { hasFastDisks, workloads: hasWorkloads = false } = this.#options;
    const { isReal } = k3sSource(tool.compose !== undefined);
    const options = [
      `--label=${LABEL}=${process.pid}`,
      ...(isReal ? [...REAL_K3S_OPTIONS, ...scriptMounts()] : await standInOptions(hasWorkloads)),
      ...Object.entries(tool.platform?.mounts ?? {}).map(([target, source]) => mount(source, target)),
    ];
    if (hasFastDisks) options.push('--tmpfs=/var/lib/rancher/k3s:exec');
    if (tool.compose !== undefined) options.push(...(await mayRunDocker()));
    if (hasWorkloads) options.push(`--volume=${this.#workloadArchive}:${workloads.IMAGE_ARCHIVE}:ro`);
    return options;
  }

  /** Creates a stopped machine with the tool's initial files. */
  async #make(node: Node, shared: Left['files']): Promise<void> {
    const { name, address } = node;
    const network = this.#network;
    const tool = this.toolOf(name);
    const runsDocker = tool.compose !== undefined;
    const machine = await Machine.create({
      name,
      address,
      create: await this.#createOptions(tool),
      network,
      container: `${network}-${name}`,
      sharesMounts: this.#k3s.isReal,
    });
    this.machines.set(name, machine);
    const login = {
      '/etc/ssh/fleet-keys': file(await readFile(`${this.privateKeyFile}.pub`, 'utf8')),
      '/etc/ssh/sshd_config.d/fleet.conf': file(sshdSettings(this.#options)),
    };
    const { files, enabled } = tool.begins?.(this.cluster, node)?.left ?? this.leaves(name);
    const settings = this.#options.k3sConfig?.(node) ?? {};
    const config =
      Object.keys(settings).length === 0
        ? {}
        : { '/etc/rancher/k3s/config.yaml.d/50-site.yaml': file(stringify(settings)) };
    const host = runsDocker ? dockerService(this.#k3s.isReal) : k3sFiles(this.#k3s, this.#tool);
    await machine.provision({
      files: { ...files, ...login, ...shared, ...config, ...host.files, ...tool.platform?.files },
      enabled: [...enabled, ...host.enabled, ...(tool.platform?.enabled ?? [])],
      links: host.links,
    });
  }

  /** Boots a new machine and runs the tool's setup on it. k3s does not start until `firstServer` has resolved. */
  async #boot(node: Node, firstServer?: Promise<void>): Promise<void> {
    const machine = this.machine(node.name);
    const tool = this.toolOf(node.name);
    const begins = tool.begins?.(this.cluster, node) ?? null;
    if (begins === null) await firstServer;
    await machine.start();
    if (begins === null) return;
    // A privileged machine also starts units that configure the kernel. If one fails, the boot ends as degraded.
    const state = async () => (await machine.try('systemctl is-system-running --wait')).stdout.trim();
    const booted = async () => ['running', 'degraded'].includes(await state());
    await this.until(`${node.name} has booted`, booted);
    if (tool.compose !== undefined) await loadNodeImage(machine, tool.compose.images, this.#k3s.supplied);
    await firstServer;
    await machine.run(begins.run);
  }

  async #addVirtualAddress(): Promise<void> {
    const addresses = this.cluster.nodes.map((node) => node.address);
    await docker([
      'run',
      '-d',
      '--label',
      `${LABEL}=${process.pid}`,
      '--name',
      `${this.#network}-virtual`,
      '--network',
      this.#network,
      '--ip',
      this.cluster.virtual,
      ...scriptMounts(),
      await hostImage(),
      '/opt/stand-in/bin/node',
      '/opt/stand-in/k3s/virtual.mjs',
      ...addresses,
    ]);
  }

  async #end(node: Node): Promise<void> {
    if ((this.toolOf(node.name).begins?.(this.cluster, node) ?? null) === null) return;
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

  /** The name of the machine that the inventory, and so a message, calls `host`. */
  machineCalled(host: string): string {
    const name = [...this.machines.keys()].find((each) => this.calls(each) === host);
    if (name === undefined) throw new Error(`the inventory has no host ${host}`);
    return name;
  }

  /** What the tool's next run would leave on a host, after an edit of these nodes' roles. */
  leaves(name: string, roles: Roles = {}): Left {
    const cluster = this.declared(roles);
    const node = cluster.nodes.find((each) => each.name === name);
    if (node === undefined) throw new Error(`there is no node ${name}`);
    return this.toolOf(name).leaves(cluster, node);
  }

  /** The tool's files on a host, as found and as wanted after an edit. YAML is parsed; a missing file is null. */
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

  /** Runs one of the tool's playbooks again, limited to one host or, for `all`, without a limit. */
  async provision(name: string, roles: Roles, playbook = 'site.yml'): Promise<void> {
    const { rerun } = this.toolOf(name);
    if (rerun) return rerun(runOn(this.machines, this.declared(roles), name, playbook));
    const { files, enabled } = this.leaves(name, roles);
    const machine = this.machine(name);
    await machine.provision({ files, enabled });
    const cluster = this.declared(roles);
    const node = cluster.nodes.find((each) => each.name === name) as Node;
    const start = `systemctl daemon-reload; systemctl restart ${enabled.join(' ')} || true`;
    await machine.run((this.#tool.compose && this.#tool.begins?.(cluster, node)?.run) ?? start);
  }

  /** Runs the installer's uninstall script, which leaves a host without k3s. Only for layouts that have one. */
  async uninstall(name: string): Promise<void> {
    await this.machine(name).run('for script in /usr/local/bin/k3s*-uninstall.sh; do "$script" || exit; done');
  }

  /** A server's disk is replaced: it starts again without the cluster's data. */
  async loseDatastore(name: string): Promise<void> {
    const { compose } = this.toolOf(name);
    const data = '/var/lib/rancher/k3s/server/db';
    await this.machine(name).run(
      compose === undefined
        ? `systemctl stop k3s; rm -rf ${data}; systemctl start --no-block k3s`
        : `docker exec ${compose.container} rm -rf ${data}; docker restart -t 5 ${compose.container}`,
    );
  }

  /** Replaces the token in the inventory and in every systemd node's configuration. Nothing restarts. */
  async replaceToken(token: string): Promise<void> {
    const old = this.cluster.token;
    const script = `grep -rlF '${old}' /etc/rancher/k3s /etc/systemd/system | xargs sed -i 's/${old}/${token}/' &&
      systemctl daemon-reload`;
    await Promise.all([...this.machines.values()].map((machine) => machine.run(script)));
    this.cluster = { ...this.cluster, token };
  }

  /** Lines for `ssh-known-hosts`. */
  async knownHosts(): Promise<string> {
    const lines = [...this.machines.values()].map(async (machine) => {
      const [type, key] = ((await machine.read('/etc/ssh/ssh_host_ed25519_key.pub')) ?? '').split(' ');
      const byName = this.cluster.jumpHost === undefined ? '' : `${machine.name}.${DOMAIN} ${type} ${key}\n`;
      return `${machine.address} ${type} ${key}\n${byName}`;
    });
    return (await Promise.all(lines)).join('');
  }

  /** The output of kubectl on a server, or null if it fails. */
  async kubectl(words: string, through = first(this.cluster).name): Promise<string | null> {
    const { compose } = this.toolOf(through);
    const program = compose === undefined ? 'k3s' : `docker exec ${compose.container}`;
    const { code, stdout } = await this.machine(through).try(`${program} kubectl ${words}`);
    return code === 0 ? stdout : null;
  }

  /** k3s's own endpoints take the server token, and the Kubernetes API takes the admin's credentials. */
  #request(method: string, path: string, through: string, object?: object): Promise<ApiResponse> {
    const credentials = path.startsWith('/db/') ? { auth: `server:${this.cluster.token}` } : this.#admin;
    const node = this.cluster.nodes.find((each) => each.name === through);
    const port = (node && this.#options.k3sConfig?.(node)['https-listen-port']) ?? 6443;
    return send(method, `https://${this.machine(through).address}:${port}${path}`, credentials, object);
  }

  /** Tries all machines until one responds with success or with the status `tolerated`. Returns the body. */
  async #requestAny(method: string, path: string, object?: object, tolerated?: number): Promise<string> {
    let body = '';
    await this.until(`${method} ${path}`, async () => {
      for (const name of this.machines.keys()) {
        const response = await this.#request(method, path, name, object);
        body = response.body;
        if ([200, 201, 202, tolerated].includes(response.status)) return true;
        if ([400, 422].includes(response.status)) throw new Error(body);
      }
      return false;
    });
    return body;
  }

  /** A server's JSON response, or null if the request fails. Cheaper than kubectl. */
  // biome-ignore lint/suspicious/noExplicitAny: Like JSON.parse.
  async get<T = any>(path: string, through = first(this.cluster).name): Promise<T | null> {
    const { status, body } = await this.#request('GET', path, through);
    return status === 200 && /^[{[]/.test(body) ? JSON.parse(body) : null;
  }

  /** One attempt to create an object through one server. Returns whether the server acknowledged it. */
  async tryCreate(path: string, object: object, through: string): Promise<boolean> {
    return (await this.#request('POST', path, through, object)).status === 201;
  }

  /** Creates an object in the collection at `path`, unless it exists. */
  async create(path: string, object: object): Promise<void> {
    await this.#requestAny('POST', path, object, 409);
  }

  /** The pods of a runner or a Deployment. */
  async pods(name: string): Promise<readonly workloads.Pod[]> {
    return JSON.parse(await this.#requestAny('GET', `${workloads.PODS}?labelSelector=app=${name}`)).items.map(
      workloads.podOf,
    );
  }

  /** Starts a runner pod with a job that lasts until `finishRunner`. */
  async startRunner(name: string, node: string): Promise<void> {
    await this.create(workloads.DEFINITIONS, workloads.RUNNER_DEFINITION);
    await this.create(workloads.RUNNERS, workloads.busyRunner(name));
    await this.create(workloads.PODS, workloads.runnerPod(name, node));
    await this.#untilRunning(name, node);
  }

  /** Lets the job exit, then deletes the runner as its controller would. Throws if the job was interrupted before. */
  async finishRunner(name: string): Promise<void> {
    const [pod] = await this.pods(name);
    if (!pod?.node || pod.phase !== 'Running' || pod.isTerminating)
      throw new Error(`The job of ${name} was interrupted.`);
    await this.machine(pod.node).run(`touch ${workloads.FINISHED_JOBS}/${name}`);
    // A waiting drain may delete the pod as soon as it has succeeded.
    await this.until(`${name} succeeds`, async () =>
      (await this.pods(name)).every(({ phase }) => phase === 'Succeeded'),
    );
    for (const path of [workloads.PODS, workloads.RUNNERS])
      await this.#requestAny('DELETE', `${path}/${name}`, undefined, 404);
  }

  /** Starts a Deployment whose only pod runs on `node` and may move to any other. */
  async deploy(name: string, node: string): Promise<void> {
    // The not-ready taint of a new Node outlasts its condition, and would send the pod elsewhere.
    await this.until(`${node} is schedulable`, async () => {
      const { spec }: NodeObject = JSON.parse(await this.#requestAny('GET', `/api/v1/nodes/${node}`));
      return !spec.taints?.some(({ key }) => key.startsWith('node.kubernetes.io/'));
    });
    await this.create(workloads.DEPLOYMENTS, workloads.deployment(name, node));
    await this.#untilRunning(name, node);
  }

  #untilRunning(name: string, node: string): Promise<void> {
    if (!this.#options.workloads) throw new Error(`${name} cannot run: create the fleet with "workloads: true".`);
    const isRunning = (pod: workloads.Pod): boolean => pod.node === node && pod.phase === 'Running';
    return this.until(`${name} runs on ${node}`, async () => (await this.pods(name)).some(isRunning));
  }

  /** The node names of all voters as a server lists them, sorted; null when it does not answer. */
  async voters(through?: string): Promise<readonly string[] | null> {
    const list = await this.get<{ members: { name?: string; isLearner?: boolean }[] }>('/db/info', through);
    const names = list?.members.filter((each) => !each.isLearner).map((each) => each.name ?? '');
    return names?.map((name) => name.replace(/-[0-9a-f]{8}$/, '')).sort() ?? null;
  }

  /** The names of the Nodes that are Ready, sorted. */
  async ready(through?: string): Promise<readonly string[]> {
    const list = await this.get<{ items: NodeObject[] }>('/api/v1/nodes', through);
    const isReady = (node: NodeObject) =>
      node.status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
    return (list?.items ?? [])
      .filter(isReady)
      .map((node) => node.metadata.name)
      .sort();
  }

  untilVoters(names: readonly string[], through?: string): Promise<void> {
    return this.until(`${names} vote`, async () => String(await this.voters(through)) === String([...names].sort()));
  }

  /** Polls a condition. On failure, throws with the end of every machine's logs. */
  async until(what: string, condition: () => Promise<boolean>): Promise<void> {
    try {
      await until(
        what,
        () => condition().then((holds) => holds || new Promise((resolve) => setTimeout(resolve, 1000, false))),
        WAIT_TIMEOUT,
      );
    } catch (error) {
      const logs = [...this.machines.values()].map(async (each) => `--- ${each.name}\n${await each.logs(10)}`);
      throw new Error(`${what}: waited in vain\n${(await Promise.all(logs)).join('')}`, { cause: error });
    }
  }

  /** Removes the machines, their volumes and the network. Keeps their logs if FLEET_ROLE_E2E_LOGS names a directory. */
  async close(): Promise<void> {
    const directory = process.env.FLEET_ROLE_E2E_LOGS;
    if (directory) {
      await mkdir(directory, { recursive: true });
      for (const machine of this.machines.values()) {
        await writeFile(join(directory, `${machine.container}.log`), await machine.logs(20_000));
      }
    }
    await removeNetwork(this.#network);
    await rm(this.#folder, { recursive: true, force: true });
  }
}

/** Creates a network on an unused /24. Returns its name and its first three octets. */
export async function makeNetwork(): Promise<readonly [string, string]> {
  for (let attempt = 0; ; attempt++) {
    const prefix = `10.${randomInt(90, 250)}.${randomInt(1, 250)}`;
    const name = `test-fleet-${prefix}`;
    const options = ['--label', `${LABEL}=${process.pid}`, '--subnet', `${prefix}.0/24`, '--gateway', `${prefix}.254`];
    const made = await tryCommand('docker', ['network', 'create', ...options, name]);
    if (made.code === 0) return [name, prefix];
    if (attempt === 10) throw new Error(`no network could be made: ${made.stderr}`);
  }
}

/** Removes a network, and the containers whose names start with its name. */
export async function removeNetwork(name: string): Promise<void> {
  const ids = (await docker(['ps', '-aq', '--filter', `name=^${name}-`])).trim().split('\n').filter(Boolean);
  if (ids.length > 0) await docker(['rm', '-f', '-v', ...ids]);
  await docker(['network', 'rm', name]);
}

/** Removes the fleets of test runs that were killed. */
async function sweep(): Promise<void> {
  const format = `{{.Name}} {{.Label "${LABEL}"}}`;
  const lines = (await docker(['network', 'ls', '--filter', `label=${LABEL}`, '--format', format])).trim().split('\n');
  for (const [name = '', owner = ''] of lines.filter(Boolean).map((line) => line.split(' '))) {
    // Another test file may be removing the same network.
    if (!isAlive(Number(owner))) await removeNetwork(name).catch(() => {});
  }
}
