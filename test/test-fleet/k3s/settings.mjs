// The options, paths and intervals of this k3s process.

import { existsSync, readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { mergeArguments, readOptions } from './options.mjs';

export const [program, command, ...args] = process.argv.slice(2);

const isNode = command === 'server' || command === 'agent';
let options = new Map();
try {
  if (isNode) options = readOptions(command, args);
} catch (error) {
  fatal(error.message);
}

export const MERGED_ARGUMENTS = isNode ? mergeArguments(command, args) : [];

/** The effective value of an option, or '' if it is not set. */
export const option = (name) => options.get(name)?.at(-1) ?? '';
export const optionList = (name) => (options.get(name) ?? []).flatMap((value) => value.split(',')).filter(Boolean);
export const isOn = (name) => /^(true|1|t)$/i.test(option(name));

/** The secret in a token file, in `K10…::server:SECRET` as in a plain one. */
export const secretOf = (token) => token.trim().replace(/^K10[^:]*::[^:]*:/, '');
/** The file takes precedence over the value. */
export const fullToken = (name = 'token') =>
  option(`${name}-file`) === '' ? option(name) : readFileSync(option(`${name}-file`), 'utf8');
export const token = (name) => secretOf(fullToken(name));

/** The default node IP: the address of the machine's own interface. */
const ownAddress = () =>
  Object.entries(networkInterfaces())
    .filter(([name]) => !/^(lo|docker|br-|veth|flannel|cni)/.test(name))
    .flatMap(([, addresses]) => addresses)
    .find((each) => each.family === 'IPv4')?.address;

const flannelAddress = () =>
  networkInterfaces()[option('flannel-iface')]?.find((each) => each.family === 'IPv4')?.address;

// k3s parses each item of these lists, even an empty one (ParseStringSliceToIPs in pkg/util/net.go).
for (const name of ['node-ip', 'node-external-ip']) {
  const invalid = (options.get(name) ?? []).flatMap((value) => value.split(',')).find((each) => isIP(each) === 0);
  if (invalid !== undefined) fatal(`invalid ${name}: invalid ip format '${invalid}'`);
}

export const IS_RESET = isOn('cluster-reset');
export const NODE = (option('node-name') || hostname()).toLowerCase();
export const ADDRESS = optionList('node-ip')[0] ?? flannelAddress() ?? ownAddress() ?? '127.0.0.1';
export const PORT = Number(option('https-listen-port') || 6443);
export const DATA = option('data-dir') || '/var/lib/rancher/k3s';
export const SERVER = `${DATA}/server`;

/** The API server on a server, and the load balancer on an agent. */
export const LOCAL_API_PORT = 6444;
export const HOME = '/opt/stand-in';
export const RUN = '/run/stand-in';
export const AGENT_CA = `${DATA}/agent/server-ca.crt`;
/** While this file exists, a starting server does not start its API server. */
export const API_DOWN = `${HOME}/api-down`;
export const WORKLOAD_IMAGE = '/var/lib/rancher/k3s/agent/images/workload.tar';
export const HAS_WORKLOADS = existsSync(`${HOME}/bin/containerd`);
export const HAS_FAST_DISK = existsSync(`${HOME}/fast-disk`);

const CRITICAL_SWITCHES = `disable-cloud-controller disable-helm-controller disable-network-policy embedded-registry
  flannel-external-ip flannel-ipv6-masq secrets-encryption supervisor-metrics`.split(/\s+/);

/** With their defaults. Another agent token fails earlier in k3s, which fetches the target's configuration with it. */
const CRITICAL = {
  'agent-token': '',
  'cluster-domain': 'cluster.local',
  'egress-selector-mode': 'agent',
  'flannel-backend': 'vxlan',
  'secrets-encryption-provider': 'aescbc',
};

/** The options that a joining server must share with the cluster (CriticalControlArgs in pkg/daemons/config). */
export function criticalOptions() {
  const serviceRanges = optionList('service-cidr').join() || '10.43.0.0/16';
  return {
    ...Object.fromEntries(CRITICAL_SWITCHES.map((name) => [name, isOn(name)])),
    ...Object.fromEntries(Object.entries(CRITICAL).map(([name, fallback]) => [name, option(name) || fallback])),
    'cluster-cidr': optionList('cluster-cidr').join() || '10.42.0.0/16',
    'service-cidr': serviceRanges,
    'cluster-dns':
      optionList('cluster-dns').join() || serviceRanges.replace(/0\/\d+/g, '10').replace(/::\/\d+/g, '::a'),
    'disable=servicelb': optionList('disable').some((each) => each.trim() === 'servicelb'),
  };
}

/** In milliseconds. The real values are in parentheses. */
export const TIMES = {
  /** How often the etcd leader checks learners, and updates conditions (both 15 s). */
  learnerTick: 1500,
  conditionTick: 3000,
  /** How long a learner may make no progress before it is removed (5 min). */
  learnerStall: 60_000,
  /** How often the controllers list the Nodes and claims (k3s watches them). */
  controllerTick: 2000,
  /** How often a server reads the other servers' certificate names (k3s watches them). */
  namesTick: 8000,
  /** The duration of the controllers' Lease (45 s). */
  lease: 12_000,
  /** How often a node renews its Lease (10 s), and how long it stays Ready without a renewal (50 s). */
  heartbeat: 4000,
  heartbeatGrace: 30_000,
  /** How long after its start a node changes to the real interval, which costs less. */
  startup: 45_000,
  settledHeartbeat: 10_000,
  /** How long etcd's status is reused. Less than `conditionTick`, so that no report of a lost leader counts twice. */
  statusAge: 2900,
  /** How long a reset waits before it first checks the membership (5 s). */
  resetCheck: 1000,
  /** How long etcd may have no leader before k3s exits (10 s or more, by the leases that it holds). */
  leaderless: 15_000,
  /** How long a new member votes before its API server starts (up to 5 s, and a defragmentation). */
  apiDelay: 3000,
  retry: 500,
  shutdown: 4000,
};

export const unixTime = () => Math.floor(Date.now() / 1000);

/** Writes a line in k3s's log format. */
export function log(text, level = 'info') {
  const time = new Date().toISOString().replace(/\.\d+/, '');
  process.stderr.write(`time="${time}" level=${level} msg=${JSON.stringify(text)}\n`);
}

export function fatal(text) {
  log(text, 'fatal');
  process.exit(1);
}
