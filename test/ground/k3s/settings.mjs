// What this k3s was started as, and the times of k3s, shortened so that a test does not wait for them.

import { existsSync, readFileSync } from 'node:fs';
import { hostname, networkInterfaces } from 'node:os';
import { readOptions } from './options.mjs';

export const [program, command, ...args] = process.argv.slice(2);

const isNode = command === 'server' || command === 'agent';
let options = new Map();
try {
  if (isNode) options = readOptions(command, args);
} catch (error) {
  fatal(error.message);
}

/** The value that counts, '' for none; all values; whether a switch is on. */
export const option = (name) => options.get(name)?.at(-1) ?? '';
export const optionList = (name) => (options.get(name) ?? []).flatMap((value) => value.split(',')).filter(Boolean);
export const isOn = (name) => /^(true|1|t)$/i.test(option(name));

/** The secret in a token file, in `K10…::server:SECRET` as in a plain one. */
export const secretOf = (token) => token.trim().replace(/^K10[^:]*::[^:]*:/, '');
export const token = (name = 'token') =>
  secretOf(option(name) || (option(`${name}-file`) === '' ? '' : readFileSync(option(`${name}-file`), 'utf8')));

/** Where nothing is said: the address of the machine itself, as k3s takes that of the default route. */
const ownAddress = () =>
  Object.entries(networkInterfaces())
    .filter(([name]) => !/^(lo|docker|br-|veth)/.test(name))
    .flatMap(([, addresses]) => addresses)
    .find((each) => each.family === 'IPv4')?.address;

export const NODE = (option('node-name') || hostname()).toLowerCase();
export const ADDRESS = optionList('node-ip')[0] ?? ownAddress() ?? '127.0.0.1';
export const PORT = Number(option('https-listen-port') || 6443);
export const DATA = option('data-dir') || '/var/lib/rancher/k3s';
export const SERVER = `${DATA}/server`;

/**
 * What releases do differently. `removeStays`: a removal leaves `remove` on the Node, and a leader is removed without
 * handing over. `removedFirst`: what a tombstone means to a server that has none to join.
 */
const RELEASES = {
  worst: { version: 'v1.33.6+k3s1', removeStays: false, removedFirst: 'new cluster' },
  old: { version: 'v1.32.9+k3s1', removeStays: true, removedFirst: 'crash' },
  new: { version: 'v1.33.8+k3s1', removeStays: false, removedFirst: 'refuse' },
};
const RELEASE_FILE = '/opt/stand-in/release';
export const RELEASE = RELEASES[existsSync(RELEASE_FILE) ? readFileSync(RELEASE_FILE, 'utf8').trim() : 'worst'];

/** Milliseconds; k3s's own in brackets. */
export const TIMES = {
  /** How often the etcd leader's k3s looks at learners and conditions (15 s). */
  leaderTick: 1000,
  /** How long a learner may stay without progress before it is evicted (5 min). */
  learnerStall: 15_000,
  /** How often the controllers look at the Nodes (k3s watches). */
  controllerTick: 1000,
  /** How long the lease of the controllers counts without renewal (45 s). */
  lease: 5000,
  /** How often a node says that it lives (10 s), and how long it is believed (40 s). */
  heartbeat: 2000,
  heartbeatGrace: 12_000,
  /** How long the agents are told of a server that says nothing more (15 s). */
  endpoint: 8000,
  /** How often what k3s tries for ever is tried (1 s). */
  retry: 1000,
};

export const sleep = (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds));

/** Writes a line in k3s's log format. */
export function log(text, level = 'info') {
  const time = new Date().toISOString().replace(/\.\d+/, '');
  process.stderr.write(`time="${time}" level=${level} msg=${JSON.stringify(text)}\n`);
}

export function fatal(text) {
  log(text, 'fatal');
  process.exit(1);
}
