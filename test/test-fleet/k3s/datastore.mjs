// Chooses and starts a server's datastore from its disk, join URL, token and flags.

import { reconcileFiles } from './bootstrap.mjs';
import { callSupervisor } from './client.mjs';
import * as member from './etcd-member.mjs';
import { retry } from './loops.mjs';
import { criticalOptions, fatal, IS_RESET, isOn, log, NODE, option, RELEASE, token } from './settings.mjs';
import { hasSqlite, migrateToEtcd, startKine } from './sqlite.mjs';

/** Returns 'etcd' or 'sqlite'. etcd data on disk comes first, then a join URL with a token, then `cluster-init`. */
export async function startDatastore() {
  const url = option('server');
  const wasRemoved = member.isInitialized() && member.hasTombstone();
  if (wasRemoved) await discardRemovedMember(url);
  if (member.isInitialized()) member.startEtcd();
  else if (url !== '' && token() !== '') await join(url);
  else if (isOn('cluster-init') || (wasRemoved && url === '')) {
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

/** k3s exits if the join URL does not respond. */
async function requireServer(url) {
  await callSupervisor(url, '/ping').catch((error) =>
    fatal(`failed to validate token: failed to get CA certs: ${error.message}`),
  );
}

/** Joins as a learner. Transient errors are retried indefinitely. */
async function join(url) {
  await requireServer(url);
  const name = member.memberName();
  const peer = member.PEER_URL;
  const call = (path, body) =>
    callSupervisor(url, path, { auth: `server:${token()}`, body }).catch((error) => {
      if (error.status >= 400 && error.status < 500) fatal(`${url}: ${error.message}`);
      throw error;
    });
  const peers = await retry(`admission by ${url}`, async () => {
    const { members } = JSON.parse(await call('/db/info'));
    reconcileFiles(JSON.parse(await call('/v1-k3s/server-bootstrap')));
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
