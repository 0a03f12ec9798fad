// `k3s server`: starts the supervisor, the datastore, the control plane and the node, in that order.

import { createHash, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { startControlPlane } from './control-plane.mjs';
import { startControllers } from './controller.mjs';
import { startDatastore } from './datastore.mjs';
import { checkQuorum, LOCAL_ETCD } from './etcd.mjs';
import { manageLearners, updateVoterConditions } from './etcd-leader.mjs';
import { memberName } from './etcd-member.mjs';
import { useApiToken, writeKubeconfig } from './kubernetes.mjs';
import { every, retry } from './loops.mjs';
import { nodePassword, verifyPassword } from './node-password.mjs';
import { log, NODE, option, PORT, SERVER, secretOf, TIMES, token } from './settings.mjs';
import { KINE_URL } from './sqlite.mjs';
import { startSupervisor } from './supervisor.mjs';

const KUBECONFIG = '/etc/rancher/k3s/k3s.yaml';

/** Resolves once the server is up. */
export async function runServer(startNode) {
  for (const folder of ['db', 'tls', 'cred', 'manifests']) mkdirSync(`${SERVER}/${folder}`, { recursive: true });
  const server = { ...loadTokens(), datastore: null, isApiReady: false };
  startSupervisor(server);
  useApiToken(server.apiToken);

  server.datastore = await startDatastore();
  writeAdminKubeconfig();
  const hasEtcd = server.datastore === 'etcd';
  const datastoreUrl = hasEtcd ? LOCAL_ETCD : KINE_URL;
  await retry('the datastore', () => checkQuorum(datastoreUrl));
  if (hasEtcd) every(TIMES.learnerTick, manageLearners);

  await startControlPlane(datastoreUrl, server.apiToken);
  server.isApiReady = true;
  // Unlike an agent, a server starts even with a wrong node password.
  const isVerified = await retry('the node password', () => verifyPassword(NODE, nodePassword()));
  if (!isVerified) log('event NodePasswordValidationFailed', 'warning');
  await startNode();
  await startControllers(hasEtcd ? memberName() : null);
  if (hasEtcd) every(TIMES.conditionTick, updateVoterConditions);
}

/** `apiToken` replaces k3s's client certificates, and is the same on all servers of a cluster. */
function loadTokens() {
  const stored = existsSync(`${SERVER}/token`) ? secretOf(readFileSync(`${SERVER}/token`, 'utf8')) : '';
  const secret = token() || stored || randomBytes(16).toString('hex');
  for (const name of ['token', 'node-token']) {
    writeFileSync(`${SERVER}/${name}`, `K10stand-in::server:${secret}\n`, { mode: 0o600 });
  }
  const apiToken = createHash('sha256').update(secret).digest('hex');
  return { token: secret, agentToken: token('agent-token') || secret, apiToken };
}

function writeAdminKubeconfig() {
  const file = option('write-kubeconfig') || KUBECONFIG;
  const url = `https://${option('bind-address') || '127.0.0.1'}:${PORT}`;
  mkdirSync(dirname(KUBECONFIG), { recursive: true });
  rmSync(KUBECONFIG, { force: true });
  writeKubeconfig(file, url, Number.parseInt(option('write-kubeconfig-mode') || '600', 8));
  if (file !== KUBECONFIG) symlinkSync(file, KUBECONFIG);
}
