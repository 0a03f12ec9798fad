// Chooses and starts a server's datastore from its disk, join URL, token and flags.

import { once } from 'node:events';
import { cpSync, existsSync, rmSync } from 'node:fs';
import { hasAllFiles, loadBootstrap, reconcileFiles } from './bootstrap.mjs';
import { callSupervisor, trustCluster } from './client.mjs';
import * as member from './etcd-member.mjs';
import { retry } from './loops.mjs';
import { RELEASE } from './release.mjs';
import { criticalOptions, fatal, fullToken, IS_RESET, isOn, log, NODE, option, SERVER, token } from './settings.mjs';
import {
  hasSqlite,
  DIRECTORY as KINE_DIRECTORY,
  KINE_URL,
  migrateToEtcd,
  startKine,
  startPrivateEtcd,
} from './sqlite.mjs';

/**
 * Puts the cluster's bootstrap files on disk, and returns how the server starts: 'restart', 'join', 'init' or 'sqlite'.
 * etcd data on disk comes first, then a join URL with a token, then `cluster-init`.
 */
export async function prepareDatastore(secret) {
  const url = option('server');
  const wasRemoved = member.isInitialized() && member.hasTombstone();
  if (wasRemoved) await discardRemovedMember(url);
  if (member.isInitialized()) {
    await restoreMissingFiles(member.DIRECTORY, secret);
    return 'restart';
  }
  if (url !== '' && token() !== '') {
    await requireServer(url);
    reconcileFiles(JSON.parse(await retry(`the bootstrap data of ${url}`, () => call('/v1-k3s/server-bootstrap'))));
    return 'join';
  }
  if (hasSqlite()) await restoreMissingFiles(KINE_DIRECTORY, secret);
  return isOn('cluster-init') || (wasRemoved && url === '') ? 'init' : 'sqlite';
}

/** Reads a temporary copy of the datastore, which needs neither certificates nor quorum. */
async function restoreMissingFiles(directory, secret) {
  if (hasAllFiles()) return;
  const copy = `${SERVER}/db/etcd-tmp`;
  rmSync(copy, { recursive: true, force: true });
  if (existsSync(directory)) cpSync(directory, copy, { recursive: true });
  const etcd = startPrivateEtcd({ 'data-dir': copy, 'force-new-cluster': true });
  reconcileFiles((await retry('the temporary etcd', () => loadBootstrap(secret, KINE_URL))) ?? {});
  etcd.kill('SIGKILL');
  await once(etcd, 'close');
  rmSync(copy, { recursive: true });
}

/** Returns 'etcd' or 'sqlite'. */
export async function startDatastore(mode) {
  if (mode === 'restart') member.startEtcd();
  else if (mode === 'join') await join(option('server'));
  else if (mode === 'init') {
    log('Starting etcd for new cluster');
    member.startEtcd();
    if (hasSqlite()) await migrateToEtcd();
  } else {
    log('Using SQLite');
    startKine();
    return 'sqlite';
  }
  return 'etcd';
}

export async function discardRemovedMember(url) {
  if (url !== '') await requireServer(url);
  else if (RELEASE.removedFirst === 'crash' && !IS_RESET)
    fatal('panic: removed member cannot be started from its data');
  else if (RELEASE.removedFirst === 'refuse') {
    fatal('tombstone file has been detected but --server is empty: backup and delete server/db to start a new cluster');
  }
  member.backUp();
}

/** k3s exits if the join URL does not respond, or if the certificate there lacks its name. */
async function requireServer(url) {
  await trustCluster(url, fullToken()).catch((error) => fatal(`failed to validate token: ${error.message}`));
}

/** Calls the server at the join URL. A rejection is fatal. */
function call(path, body) {
  return callSupervisor(option('server'), path, { auth: `server:${token()}`, body }).catch((error) => {
    if (error.status >= 400 && error.status < 500) fatal(`${option('server')}: ${error.message}`);
    throw error;
  });
}

/** Joins as a learner. Transient errors are retried indefinitely. */
async function join(url) {
  const name = member.memberName();
  const peer = member.PEER_URL;
  const peers = await retry(`admission by ${url}`, async () => {
    const { members } = JSON.parse(await call('/db/info'));
    if (members.some((each) => each.name !== name && each.name?.replace(/-[0-9a-f]{8}$/, '') === NODE)) {
      member.forgetName();
      fatal('duplicate node name found, please use a unique name for this node');
    }
    // An unnamed member at this address is left from an earlier attempt.
    const isSelf = (each) => each.name === name || (!each.name && each.peerURLs.includes(peer));
    if (members.some(isSelf)) return members.filter((each) => !isSelf(each));
    const added = JSON.parse(await call('/v1-k3s/member', { peer, critical: criticalOptions() }));
    return added.members.filter((each) => !isSelf(each));
  });
  member.startEtcd(peers.map((each) => `${each.name}=${each.peerURLs[0]}`));
}
