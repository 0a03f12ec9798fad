// `k3s server`: starts the supervisor, the datastore, the control plane and the node, in that order.

import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as bootstrap from './bootstrap.mjs';
import { issueCertificates } from './certificates.mjs';
import { trust } from './client.mjs';
import { startControlPlane } from './control-plane.mjs';
import { startControllers } from './controller.mjs';
import { prepareDatastore, startDatastore } from './datastore.mjs';
import { checkQuorum, LOCAL_ETCD, LOCAL_GRPC, reclaimSpace } from './etcd.mjs';
import { manageLearners, updateVoterConditions } from './etcd-leader.mjs';
import { checkMembership, exitWithoutQuorum, memberName } from './etcd-member.mjs';
import { useApiToken, writeKubeconfig } from './kubernetes.mjs';
import { shareNames } from './listener.mjs';
import { every, retry } from './loops.mjs';
import { deletePassword, nodePassword, verifyPassword } from './node-password.mjs';
import { applyPackagedManifests } from './packaged.mjs';
import { RELEASE } from './release.mjs';
import { checkResetOptions, clearResetFlag, resetCluster } from './reset.mjs';
import {
  API_DOWN,
  fatal,
  HAS_WORKLOADS,
  IS_RESET,
  isOn,
  log,
  NODE,
  option,
  PORT,
  SERVER,
  TIMES,
  token,
} from './settings.mjs';
import { KINE_URL } from './sqlite.mjs';
import { startSupervisor } from './supervisor.mjs';

const KUBECONFIG = '/etc/rancher/k3s/k3s.yaml';

/** Resolves once the server is up. */
export async function runServer(startNode) {
  checkResetOptions();
  for (const folder of ['db', 'tls/etcd', 'cred', 'manifests']) mkdirSync(`${SERVER}/${folder}`, { recursive: true });
  const server = { ...loadTokens(), datastore: null, isApiReady: false };
  if (IS_RESET) bootstrap.writePasswdFile(server.token);
  const mode = IS_RESET ? null : await prepareDatastore(server.token);
  issueCertificates();
  trust(bootstrap.serverCa());
  server.apiToken = bootstrap.apiToken();
  await startSupervisor(server);
  if (IS_RESET) return resetCluster(server.token);
  if (!existsSync(bootstrap.TOKEN_FILE)) bootstrap.writeTokenFiles(server.token);
  bootstrap.writeAgentCa(bootstrap.serverCa());
  useApiToken(server.apiToken);

  server.datastore = await startDatastore(mode);
  writeAdminKubeconfig();
  const hasEtcd = server.datastore === 'etcd';
  const wasReset = hasEtcd && clearResetFlag();
  const datastoreUrl = hasEtcd ? LOCAL_ETCD : KINE_URL;
  await retry('the datastore', () => checkQuorum(datastoreUrl));
  if (hasEtcd) await retry('the defragmentation', reclaimSpace);
  if (mode === 'restart' && RELEASE.needsBootstrapData) {
    const stored = await retry('the bootstrap data', () => bootstrap.loadBootstrap(server.token, datastoreUrl));
    if (stored === null) fatal('failed to reconcile with local datastore: no bootstrap data found in datastore');
  }
  await retry('the bootstrap data', () => bootstrap.syncBootstrap(server.token, datastoreUrl));
  bootstrap.writeTokenFiles(server.token);
  bootstrap.writeAgentTokenFile(server);
  if (hasEtcd) await retry('etcd', checkMembership);
  if (hasEtcd) void every(TIMES.learnerTick, manageLearners);
  if (isOn('disable-apiserver')) return;

  if (mode === 'join') await sleep(TIMES.apiDelay);
  while (existsSync(API_DOWN)) await sleep(TIMES.retry);
  await startControlPlane(hasEtcd ? LOCAL_GRPC : KINE_URL, server.apiToken);
  server.isApiReady = true;
  if (hasEtcd) exitWithoutQuorum();
  void every(TIMES.namesTick, shareNames);
  if (wasReset) await retry('the deletion of the node password', () => deletePassword(NODE));
  // Unlike an agent, a server starts even with a wrong node password.
  const isVerified = await retry('the node password', () => verifyPassword(NODE, nodePassword()));
  if (!isVerified) log('event NodePasswordValidationFailed', 'warning');
  await startNode();
  if (HAS_WORKLOADS) await retry('the packaged manifests', applyPackagedManifests);
  await startControllers(hasEtcd ? memberName() : null);
  if (hasEtcd) void every(TIMES.conditionTick, updateVoterConditions);
}

function loadTokens() {
  // A reset overwrites the token file before it reads it.
  const stored = IS_RESET ? bootstrap.secretInPasswdFile() : bootstrap.secretInTokenFile();
  const secret = token() || stored || randomBytes(16).toString('hex');
  return { token: secret, agentToken: token('agent-token') || secret };
}

function writeAdminKubeconfig() {
  const file = option('write-kubeconfig') || KUBECONFIG;
  const url = `https://${option('bind-address') || '127.0.0.1'}:${PORT}`;
  mkdirSync(dirname(KUBECONFIG), { recursive: true });
  rmSync(KUBECONFIG, { force: true });
  writeKubeconfig(file, url, Number.parseInt(option('write-kubeconfig-mode') || '600', 8));
  if (file !== KUBECONFIG) symlinkSync(file, KUBECONFIG);
}
