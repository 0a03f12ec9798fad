// What a provisioning tool is to a test: the inventory that it reads, and what it leaves on a host of a role.

import type { Machine } from '../machine.js';

export type Role = 'server' | 'agent';

export interface Node {
  readonly name: string;
  readonly address: string;
  readonly role: Role;
  /** Whether the collection's controller may make it a server. */
  readonly isEligible?: boolean;
  /** In the collection's Compose layouts: this host runs k3s under systemd instead. */
  readonly isNative?: boolean;
  /** The collection's `bootstrap`, `voter_pinned` and `compose_files`. */
  readonly isBootstrap?: boolean;
  readonly isPinned?: boolean;
  readonly composeFiles?: readonly string[];
  readonly tlsSans?: readonly string[];
  /** The collection's `k3s_version`. Null if the inventory leaves it to the default. */
  readonly k3sVersion?: string | null;
  /** The collection's `k3s_kube_reserved_memory`, likewise. */
  readonly reservedMemory?: string | null;
}

/** A cluster as its inventory declares it: all nodes in inventory order. */
export interface Cluster {
  readonly nodes: readonly Node[];
  readonly token: string;
  /** Variables that replace or extend those in the collection's `.env`. */
  readonly env?: Readonly<Record<string, string>>;
  /** The major version of the collection on its Compose hosts. Default: 4. */
  readonly release?: 2 | 4;
  /** The collection's `server_stability_window`, in seconds. Null if it has the default. */
  readonly stabilityWindow?: number | null;
  /** Whether the collection's own role controller is on. Default: true. */
  readonly hasController?: boolean;
  /** Whether the collection's etcd members use a second network. */
  readonly hasEtcdLan?: boolean;
  /** The collection's `node_taints` on every agent. */
  readonly agentTaints?: readonly string[];
  /** Set if the inventory lists the hosts by DNS names. Only this machine resolves them, so SSH goes through it. */
  readonly jumpHost?: string | undefined;
  /** An address that always leads to a server that answers, for the tools that want one. */
  readonly virtual: string;
}

export interface LeftFile {
  readonly text: string;
  readonly mode: number;
}

/** What the tool has written on a host once it has run: files by path, the units that start with the machine. */
export interface Left {
  readonly files: Readonly<Record<string, LeftFile>>;
  readonly enabled: readonly string[];
  /** Symbolic links: path to target. */
  readonly links?: Readonly<Record<string, string>> | undefined;
}

/** One `ansible-playbook` run on machines that exist. */
export interface Run {
  readonly cluster: Cluster;
  /** `site.yml` stands for the tool's main playbook. */
  readonly playbook: string;
  /** When `ansible-playbook` started, in milliseconds. */
  readonly startedAt: number;
  /** The hosts that `--limit` selects, in inventory order. */
  readonly nodes: readonly Node[];
  readonly machineOf: (node: Node) => Machine;
  /** Writes files and enables units. Returns whether a file has changed. */
  readonly write: (node: Node, left: Left) => Promise<boolean>;
  /** Runs a shell command as root. Returns whether it succeeded. */
  readonly sh: (node: Node, script: string) => Promise<boolean>;
}

export interface Tool {
  readonly inventory: (cluster: Cluster) => string;
  /** What its next run would write for this node of this cluster, whatever the host was before. */
  readonly leaves: (cluster: Cluster, node: Node) => Left;
  /**
   * How it sets up a new host, where that is more than to leave its files and to boot: what is there at first, and a shell
   * command for root. Null: it is no more.
   */
  readonly begins?: (cluster: Cluster, node: Node) => { readonly left: Left; readonly run: string } | null;
  /** What it runs on such hosts once all servers have joined and `leaves` is in place. */
  readonly ends?: string;
  /**
   * What a later run does, where that is more than to write `leaves` and to restart k3s on each host in turn. Throws where
   * the playbook fails.
   */
  readonly rerun?: (run: Run) => Promise<void>;
  /** Where the tool puts k3s, if `/usr/local/bin/k3s` is only a link to it. */
  readonly binary?: string;
  /** What the hosts have in every role. `mounts` maps paths on a host to local ones. */
  readonly platform?: Left & { readonly mounts: Readonly<Record<string, string>> };
  /** Whether nodes join through `virtual`. */
  readonly hasVirtualAddress?: boolean;
  /** Where k3s runs in Docker: the names of the images that are loaded in advance, and of the server's container. */
  readonly compose?: { readonly images: readonly string[]; readonly container: string };
}

export const file = (text: string, mode = 0o644): LeftFile => ({ text, mode });

/** A start that the guards skip is not a failure, and the fixtures ignore one that fails. */
export const restart = ({ enabled }: Left): string =>
  `systemctl daemon-reload; systemctl restart ${enabled.join(' ')} || true`;

export const servers = (cluster: Cluster): readonly Node[] => cluster.nodes.filter((node) => node.role === 'server');
export const agents = (cluster: Cluster): readonly Node[] => cluster.nodes.filter((node) => node.role === 'agent');

/** The server through which these tools let all others join: the declared one, or else the first of the inventory. */
export function first(cluster: Cluster): Node {
  const node = cluster.nodes.find(({ isBootstrap }) => isBootstrap) ?? servers(cluster)[0];
  if (node === undefined) throw new Error('a cluster without a server');
  return node;
}

/** Every machine is known by its name, and by its name in this domain, as on a tailnet. */
export const DOMAIN = 'example.ts.net';

/** The host's `ansible_host`. */
export const sshAddress = ({ jumpHost }: Cluster, { name, address }: Node): string =>
  jumpHost === undefined ? address : `${name}.${DOMAIN}`;

export const SYSTEMD = '/etc/systemd/system';

/** What all of these units have in common, in the order of k3s's own install script. */
export const SERVICE = `KillMode=process
Delegate=yes
LimitNOFILE=1048576
LimitNPROC=infinity
LimitCORE=infinity
TasksMax=infinity
TimeoutStartSec=0
Restart=always
RestartSec=5s
`;
