// `k3s server --cluster-reset`: makes this server the only etcd member, with its own data or a snapshot's, and exits.

import { existsSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { forgetServers } from './agent.mjs';
import { syncBootstrap, TOKEN_FILE, writeTokenFiles } from './bootstrap.mjs';
import { discardRemovedMember } from './datastore.mjs';
import * as etcd from './etcd.mjs';
import * as member from './etcd-member.mjs';
import { retry } from './loops.mjs';
import { shutDown } from './processes.mjs';
import { fatal, IS_RESET, isOn, log, option, SERVER, TIMES } from './settings.mjs';

const RESET_FLAG = `${SERVER}/db/reset-flag`;
const SNAPSHOT = option('cluster-reset-restore-path');

/** The checks that k3s makes before it writes to the server directory. */
export function checkResetOptions() {
  if (!IS_RESET) {
    if (SNAPSHOT !== '') fatal('invalid flag use; --cluster-reset required with --cluster-reset-restore-path');
    return;
  }
  if (option('server') !== '') {
    fatal('cannot perform cluster-reset while server URL is set - remove server from configuration before resetting');
  }
  // `token-file` does not count here.
  if (SNAPSHOT !== '' && option('token') === '' && !existsSync(TOKEN_FILE)) {
    fatal(`${TOKEN_FILE} does not exist, please pass --token to complete the restoration`);
  }
}

/** Never returns. As in k3s, the token is verified last, when the data and the token file are already replaced. */
export async function resetCluster(secret) {
  forgetServers();
  if (member.hasTombstone()) await discardRemovedMember('');
  if (SNAPSHOT !== '') member.restore(snapshotFile());
  else if (existsSync(RESET_FLAG)) {
    fatal(
      'Managed etcd cluster membership was previously reset, please remove the cluster-reset flag and start k3s ' +
        `normally. If you need to perform another cluster reset, you must first manually delete the ${RESET_FLAG} file`,
    );
  }
  member.forgetName();
  writeFileSync(RESET_FLAG, '', { mode: 0o600 });
  log('Starting etcd for new cluster, cluster-reset=true');
  member.startEtcd();
  writeTokenFiles(secret);
  await sleep(TIMES.resetCheck);
  await retry('the reset', becomeOnlyMember);
  await syncBootstrap(secret);
  process.once('exit', () =>
    log('Managed etcd cluster membership has been reset, restart without --cluster-reset flag now.'),
  );
  await shutDown();
}

/** Removes the flag at a normal start, and returns whether there was one. */
export function clearResetFlag() {
  const wasReset = existsSync(RESET_FLAG);
  rmSync(RESET_FLAG, { force: true });
  return wasReset;
}

function snapshotFile() {
  if (isOn('etcd-s3')) {
    log(`Retrieving etcd snapshot ${SNAPSHOT} from S3`);
    fatal('failed to initialize S3 client: the stand-in has no S3');
  }
  // The server directory is k3s's working directory.
  const path = resolve(SERVER, SNAPSHOT);
  if (!existsSync(path)) fatal(`etcd: snapshot path does not exist: ${SNAPSHOT}`);
  if (statSync(path).isDirectory()) fatal(`etcd: snapshot path must be a file, not a directory: ${SNAPSHOT}`);
  if (path.endsWith('.zip')) fatal('stand-in: compressed snapshots are not implemented');
  return path;
}

/** Also moves the member to this process's address. */
async function becomeOnlyMember() {
  await etcd.checkQuorum();
  const [self, ...others] = await etcd.members();
  if (others.length > 0) throw new Error('etcd still has more than one member');
  if (!self.peerUrls.includes(member.PEER_URL)) await etcd.setPeerUrl(self.id, member.PEER_URL);
  await member.checkMembership();
}
