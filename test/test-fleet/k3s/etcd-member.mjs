// This server's etcd process and its data directory.

import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { parse, stringify } from 'yaml';
import { ETCD_PEER, ETCD_SERVER } from './certificates.mjs';
import { LOCAL_ETCD, LOCAL_GRPC, members, recentStatus } from './etcd.mjs';
import { every } from './loops.mjs';
import { startProgram } from './processes.mjs';
import { RELEASE, readRelease } from './release.mjs';
import {
  ADDRESS,
  fatal,
  HAS_FAST_DISK,
  HOME,
  IS_RESET,
  log,
  NODE,
  optionList,
  SERVER,
  TIMES,
  unixTime,
} from './settings.mjs';

export const DIRECTORY = `${SERVER}/db/etcd`;
const NAME = `${DIRECTORY}/name`;
const TOMBSTONE = `${DIRECTORY}/tombstone`;
export const PEER_URL = `https://${ADDRESS}:2380`;
const LOCAL_PEER = 'https://127.0.0.1:2380';

const transportSecurity = ({ cert, key, ca }) => ({
  'cert-file': cert,
  'key-file': key,
  'client-cert-auth': true,
  'trusted-ca-file': ca.cert,
});

/** No other server can connect during a reset. */
const RESET_FLAGS = {
  'force-new-cluster': true,
  'listen-client-urls': LOCAL_GRPC,
  'advertise-client-urls': LOCAL_GRPC,
  'listen-peer-urls': LOCAL_PEER,
};

/** What etcd logs when it learns that it was removed. */
const REMOVED = /permanently removed from the cluster|data-dir used by this member must be removed/;

/** As in k3s, only the write-ahead log counts. */
export const isInitialized = () => existsSync(`${DIRECTORY}/member/wal`);
export const hasTombstone = () => existsSync(TOMBSTONE);

/** The member name on disk, or a new one: the node name and eight hexadecimal digits. */
export function memberName() {
  if (!existsSync(NAME)) {
    mkdirSync(DIRECTORY, { recursive: true, mode: 0o700 });
    writeFileSync(NAME, `${NODE}-${randomBytes(4).toString('hex')}`);
  }
  return readFileSync(NAME, 'utf8').trim();
}

export const forgetName = () => rmSync(NAME, { force: true });

/** Moves a removed member's data aside, and keeps at most six such backups. */
export function backUp() {
  renameSync(DIRECTORY, `${SERVER}/db/etcd-backup-${unixTime()}`);
  const old = readdirSync(`${SERVER}/db`).filter((name) => name.startsWith('etcd-backup-'));
  for (const name of old.sort().slice(0, -6)) rmSync(`${SERVER}/db/${name}`, { recursive: true });
}

/** Replaces the data with a snapshot's. As in k3s, the old data is moved before the snapshot's hash is checked. */
export function restore(snapshot) {
  // This also creates the directory on a host that has none.
  const name = memberName();
  const old = `${DIRECTORY}-old-${unixTime()}`;
  renameSync(DIRECTORY, old);
  log(`Pre-restore etcd database moved to ${old}`);
  const flags = [
    `--name=${name}`,
    `--data-dir=${DIRECTORY}`,
    `--initial-advertise-peer-urls=${PEER_URL}`,
    `--initial-cluster=${name}=${PEER_URL}`,
    // k3s passes no token here, whereas a new cluster has etcd's default. The cluster IDs therefore differ.
    '--initial-cluster-token=',
  ];
  const result = spawnSync(`${HOME}/bin/etcdutl`, ['snapshot', 'restore', snapshot, ...flags], {
    encoding: 'utf8',
    env: {},
  });
  if (result.status !== 0) fatal(result.error?.message ?? result.stderr.trim().split('\n').at(-1));
}

/** Throws unless a member has both this server's name and its address. */
export async function checkMembership() {
  const self = `${memberName()}=${PEER_URL}`;
  const found = (await members()).flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`));
  if (found.includes(self)) return;
  const [minor, patch] = RELEASE.version.match(/\d+/g).slice(1).map(Number);
  // k3s corrected a typing error in these patch releases.
  const isCorrected = minor > 35 || patch >= { 33: 11, 34: 7, 35: 4 }[minor];
  const verdict = isCorrected ? 'is not' : 'is a not';
  throw new Error(`this server ${verdict} a member of the etcd cluster. Found [${found.join(' ')}], expect: ${self}`);
}

/**
 * Starts etcd. `peers` are the members to join, as `name=peerURL`. k3s exits when etcd does. If the member was
 * removed, it writes a tombstone first, and some releases then keep running.
 */
export function startEtcd(peers = []) {
  const name = memberName();
  const config = {
    name,
    'data-dir': DIRECTORY,
    logger: 'zap',
    'log-outputs': ['stderr'],
    'log-level': 'warn',
    'listen-client-urls': `${LOCAL_GRPC},https://${ADDRESS}:2379`,
    'listen-client-http-urls': LOCAL_ETCD,
    'advertise-client-urls': `https://${ADDRESS}:2379`,
    'listen-peer-urls': `${LOCAL_PEER},${PEER_URL}`,
    'client-transport-security': transportSecurity(ETCD_SERVER),
    'peer-transport-security': transportSecurity(ETCD_PEER),
    'initial-advertise-peer-urls': PEER_URL,
    'listen-metrics-urls': 'http://127.0.0.1:2381',
    'initial-cluster': [...peers, `${name}=${PEER_URL}`].join(),
    'initial-cluster-state': peers.length === 0 ? 'new' : 'existing',
    'heartbeat-interval': 500,
    'election-timeout': 5000,
    'unsafe-no-fsync': !HAS_FAST_DISK,
    ...(IS_RESET && RESET_FLAGS),
    ...Object.fromEntries(
      optionList('etcd-arg')
        .map((each) => each.split('='))
        .map(([key, value]) => [key, parse(value)]),
    ),
  };
  writeFileSync(`${DIRECTORY}/config`, stringify(config), { mode: 0o600 });
  const child = startProgram('etcd', { 'config-file': `${DIRECTORY}/config` });
  let isRemoved = false;
  child.stderr.on('data', (text) => {
    if (isRemoved || !REMOVED.test(text)) return;
    isRemoved = true;
    writeFileSync(TOMBSTONE, '', { mode: 0o600 });
    log('This node has been removed from the cluster - please restart k3s to rejoin the cluster');
    if (!readRelease().outlivesRemoval) setTimeout(fatal, 2000, 'leaderelection lost for k3s');
  });
  child.once('close', (code) => isRemoved || fatal(`etcd exited with ${code}`));
}

/** Counts etcd's own reports instead of time, so that a busy or paused machine does not end k3s. */
export function exitWithoutQuorum() {
  let reports = 0;
  void every(TIMES.conditionTick, async () => {
    if (hasTombstone()) return;
    reports = (await recentStatus()).leader === undefined ? reports + 1 : 0;
    if (reports * TIMES.conditionTick > TIMES.leaderless) fatal('leaderelection lost for k3s');
  });
}
