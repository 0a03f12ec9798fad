// A server: what k3s makes of disk, URL and token when it starts, what it does while it runs, and its port 6443.

import { randomBytes, randomUUID } from 'node:crypto';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:https';
import { dirname } from 'node:path';
import { answerApi, statusOf } from './api.mjs';
import { callSupervisor } from './client.mjs';
import { holdsLease, Leader, removals } from './controller.mjs';
import * as etcd from './etcd.mjs';
import * as nodes from './nodes.mjs';
import * as me from './settings.mjs';
import { handleSnapshot } from './snapshots.mjs';
import { ApiError, FileBackend, Store } from './store.mjs';

const { ADDRESS, fatal, isOn, log, NODE, option, PORT, RELEASE, SERVER, sleep, TIMES } = me;
const SQLITE = `${SERVER}/db/state.db`;
const TLS = '/opt/stand-in/tls';

/** What must be equal on all servers of a cluster; else k3s refuses the one that joins. */
const CRITICAL = [
  ...['agent-token', 'cluster-cidr', 'cluster-dns', 'cluster-domain', 'disable-cloud-controller'],
  ...['disable-helm-controller', 'disable-network-policy', 'egress-selector-mode', 'embedded-registry'],
  ...['flannel-backend', 'flannel-external-ip', 'flannel-ipv6-masq', 'secrets-encryption', 'service-cidr'],
];
const critical = () =>
  Object.fromEntries([
    ...CRITICAL.map((name) => [name, option(name)]),
    ['disable=servicelb', String(me.optionList('disable').includes('servicelb'))],
  ]);

/** What this process serves: `store` is null until the API is up. */
const server = { store: null, hasEtcd: true, token: '', agentToken: '' };

/** Runs a server until the process ends; `up` is called once its API answers. */
export async function runServer(up) {
  mkdirSync(`${SERVER}/db`, { recursive: true });
  const kept = existsSync(`${SERVER}/token`) ? me.secretOf(readFileSync(`${SERVER}/token`, 'utf8')) : '';
  server.token = me.token() || kept || randomBytes(16).toString('hex');
  server.agentToken = me.token('agent-token') || server.token;
  for (const name of ['token', 'node-token'])
    writeFileSync(`${SERVER}/${name}`, `K10stand-in::server:${server.token}\n`, { mode: 0o600 });
  for (const folder of ['tls', 'cred']) mkdirSync(`${SERVER}/${folder}`, { recursive: true });
  const bound = option('bind-address');
  for (const host of ['', '0.0.0.0', '::'].includes(bound) ? [undefined] : new Set([bound, '127.0.0.1']))
    createServer({ cert: readFileSync(`${TLS}/crt`), key: readFileSync(`${TLS}/key`) }, serve).listen(PORT, host);

  let stop = null;
  process.once('SIGTERM', async () => {
    await stop?.();
    process.exit(0);
  });
  const begun = await begin();
  stop = begun.stop;
  const store = new Store(begun.backend);
  await answers(store);
  const metadata = { name: 'kube-system', uid: randomUUID() };
  const known = await store.get('namespaces', '', 'kube-system');
  if (known === null)
    await store.put('namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata }, '0').catch(() => {});
  await store.put('settings', { metadata: { name: 'critical' }, critical: critical() }, null);
  // It verifies itself against its own file before its API is up, so it starts with a wrong password, too.
  if (!(await nodes.checkPassword(store, NODE, nodes.nodePassword()))) log('event NodePasswordValidationFailed');

  const isMember = server.hasEtcd ? etcd.memberName() : null;
  const roles = ['control-plane', 'master', ...(server.hasEtcd ? ['etcd'] : [])];
  const labels = Object.fromEntries(roles.map((role) => [`${nodes.ROLE}/${role}`, 'true']));
  const annotations = server.hasEtcd ? { [nodes.MEMBER_NAME]: isMember, [nodes.MEMBER_ADDRESS]: ADDRESS } : {};
  const kubelet = nodes.kubeletMarks();
  await nodes.registerNode(store, {
    name: NODE,
    address: ADDRESS,
    ...kubelet,
    labels: { ...kubelet.labels, ...labels },
    annotations,
  });
  await Promise.all([nodes.beat(store, NODE), nodes.serves(store, ADDRESS)]);
  server.store = store;
  writeKubeconfig();
  up();

  every(TIMES.heartbeat, async () => {
    await Promise.all([nodes.beat(store, NODE), nodes.serves(store, ADDRESS)]);
    // One that is no member any more must not put its name back; etcd answers it for a moment still.
    if (server.hasEtcd && !(await etcd.members()).some((each) => each.name === isMember)) return;
    await store.update('nodes', '', NODE, (node) => {
      Object.assign(node.metadata.labels, labels);
      Object.assign(node.metadata.annotations, annotations);
    });
  });
  if (!server.hasEtcd) return;
  const leader = new Leader();
  every(TIMES.leaderTick, () => leader.tick(store));
  every(TIMES.controllerTick, async () => {
    if (await holdsLease(store)) await removals(store);
  });
}

/** What it starts from: what is on disk beats every flag; then a server to join, if there is a token; then cluster-init. */
async function begin() {
  const url = option('server');
  let fresh = !etcd.hasEtcd();
  if (!fresh && etcd.hasTombstone()) {
    if (url === '' && RELEASE.removedFirst === 'refuse') {
      fatal(
        'tombstone file has been detected but --server is empty: backup and delete server/db to start a new cluster',
      );
    }
    if (url === '' && RELEASE.removedFirst === 'crash') fatal('panic: removed member cannot be started from its data');
    if (url !== '') await mustAnswer(url);
    etcd.backUp();
    fresh = true;
    if (url === '') return newCluster();
  }
  if (!fresh) return { backend: etcd.etcdBackend, stop: etcd.startEtcd(null) };
  if (url !== '' && me.token() !== '') return join(url);
  if (isOn('cluster-init')) return newCluster();
  log('no datastore, no server to join and no cluster-init: SQLite');
  server.hasEtcd = false;
  return { backend: new FileBackend(SQLITE), stop: null };
}

/** k3s ends where nobody answers at the URL, and its unit starts it again. */
async function mustAnswer(url) {
  await callSupervisor(url, '/ping').catch((error) =>
    fatal(`failed to validate token: failed to get CA certs: ${error.message}`),
  );
}

async function newCluster() {
  log('a new etcd cluster');
  const stop = etcd.startEtcd(null);
  if (existsSync(SQLITE)) {
    await answers(new Store(etcd.etcdBackend));
    await new Store(new FileBackend(SQLITE)).copyTo(etcd.etcdBackend);
    renameSync(SQLITE, `${SQLITE}.migrated`);
  }
  return { backend: etcd.etcdBackend, stop };
}

/** Joins through the one server of the URL. What may pass is tried again for ever. */
async function join(url) {
  await mustAnswer(url);
  const name = etcd.memberName();
  const peer = `http://${ADDRESS}:2380`;
  for (;;) {
    try {
      const { members } = JSON.parse(await callSupervisor(url, '/db/info', { auth: `server:${server.token}` }));
      if (members.some((each) => each.name !== name && each.name?.replace(/-[0-9a-f]{8}$/, '') === NODE)) {
        etcd.forgetName();
        return fatal('duplicate node name found, please use a unique name for this node');
      }
      // One without a name at our address is what an earlier try left.
      const mine = members.some((each) => each.name === name || (!each.name && each.peerURLs.includes(peer)));
      if (!mine)
        await callSupervisor(url, '/v1-k3s/member', {
          auth: `server:${server.token}`,
          body: { peer, critical: critical() },
        });
      const others = members.filter((each) => each.name && each.name !== name);
      const stop = etcd.startEtcd(others.map((each) => `${each.name}=${each.peerURLs[0]}`));
      return { backend: etcd.etcdBackend, stop };
    } catch (error) {
      if (error.status === 401 || error.status === 400) return fatal(`${url}: ${error.message}`);
      log(`waits to join ${url}: ${error.message}`);
      await sleep(TIMES.retry);
    }
  }
}

/** Waits until the datastore answers and this member may ask it; a learner may not. */
async function answers(store) {
  while (
    !(await store.get('namespaces', '', 'kube-system').then(
      () => true,
      () => false,
    ))
  )
    await sleep(200);
}

/** Does it again and again; what fails is tried the next time. */
async function every(milliseconds, work) {
  for (;;) {
    await sleep(milliseconds);
    await work().catch((error) => log(error.message));
  }
}

function writeKubeconfig() {
  const ca = readFileSync(`${TLS}/crt`).toString('base64');
  const usual = '/etc/rancher/k3s/k3s.yaml';
  const file = option('write-kubeconfig') || usual;
  const one = { name: 'default' };
  const config = {
    ...{ apiVersion: 'v1', kind: 'Config', 'current-context': 'default' },
    clusters: [
      {
        ...one,
        cluster: {
          'certificate-authority-data': ca,
          server: `https://${option('bind-address') || '127.0.0.1'}:${PORT}`,
        },
      },
    ],
    contexts: [{ ...one, context: { cluster: 'default', user: 'default' } }],
    users: [{ ...one, user: { token: server.token } }],
  };
  for (const path of [usual, file]) {
    mkdirSync(dirname(path), { recursive: true });
    rmSync(path, { force: true });
  }
  writeFileSync(file, `${JSON.stringify(config, null, 2)}\n`);
  chmodSync(file, Number.parseInt(option('write-kubeconfig-mode') || '600', 8));
  if (file !== usual) symlinkSync(file, usual);
}

async function serve(request, response) {
  const send = (status, answer) => {
    if (response.headersSent) return response.end();
    const type = typeof answer === 'string' ? 'text/plain' : 'application/json';
    response
      .writeHead(status, { 'content-type': type })
      .end(typeof answer === 'string' ? answer : JSON.stringify(answer));
  };
  try {
    const parts = [];
    for await (const part of request) parts.push(part);
    send(200, await answer(request, Buffer.concat(parts).toString(), response));
  } catch (error) {
    if (error.status === undefined) log(`${request.method} ${request.url}: ${error.message}`);
    send(error.status ?? 500, request.url.startsWith('/v1-k3s') ? error.message : statusOf(error));
  }
}

async function answer(request, body, response) {
  const path = request.url.split('?')[0];
  if (path === '/ping') return 'pong';
  const local = /^(::ffff:)?127\.|^::1$/.test(request.socket.remoteAddress);
  const [scheme, value = ''] = (request.headers.authorization ?? '').split(' ');
  const secret = scheme === 'Basic' ? atob(value).replace(/^\w+:/, '') : value;
  if (path.startsWith('/db/') && scheme !== 'Basic' && !(local && path === '/db/info'))
    throw new ApiError('Forbidden', 403, 'forbidden');
  const mayServe = local || secret === server.token;
  if (!mayServe && !(path.startsWith('/v1-k3s/node') && secret === server.agentToken)) {
    throw new ApiError('Unauthorized', 401, 'Unauthorized');
  }
  if (path === '/db/info') return memberList();
  if (path === '/db/snapshot') return handleSnapshot(JSON.parse(body));
  if (path.startsWith('/openapi')) return '';
  if (server.store === null)
    throw new ApiError('ServiceUnavailable', 503, 'the server is currently unable to handle the request');
  switch (path) {
    case '/readyz':
    case '/livez':
      await server.store.get('namespaces', '', 'kube-system');
      return 'ok';
    case '/v1-k3s/member':
      return addMember(JSON.parse(body));
    case '/v1-k3s/node':
      return addNode(JSON.parse(body));
    case '/v1-k3s/node/heartbeat':
      await nodes.beat(server.store, JSON.parse(body).name);
      return JSON.stringify(await nodes.endpoints(server.store));
  }
  const found = await answerApi(server.store, request, body, response);
  if (found === null) throw new ApiError('NotFound', 404, 'the server could not find the requested resource');
  return found;
}

/** The member list as k3s writes it: the ids are bare numbers, and what is false is left out. */
async function memberList() {
  if (!server.hasEtcd) throw new ApiError('BadRequest', 400, 'etcd datastore disabled');
  // k3s asks for a list that a quorum stands behind; the gateway of etcd 3.4 gives any.
  await etcd.etcdBackend.range('/registry/namespaces/');
  const members = (await etcd.members()).map(({ id, name, peerUrls, clientUrls, learner }) => {
    const rest = {
      ...(name === '' ? {} : { name }),
      peerURLs: peerUrls,
      ...(clientUrls.length === 0 ? {} : { clientURLs: clientUrls }),
      ...(learner ? { isLearner: true } : {}),
    };
    return `{"ID":${id},${JSON.stringify(rest).slice(1)}`;
  });
  return `{"members":[${members.join(',')}]}`;
}

async function addMember({ peer, critical: theirs }) {
  if (!server.hasEtcd) throw new ApiError('BadRequest', 400, 'etcd datastore disabled');
  const ours = critical();
  const differ = Object.keys(ours).filter((name) => ours[name] !== theirs[name]);
  if (differ.length > 0) {
    throw new ApiError(
      'BadRequest',
      400,
      `critical configuration value mismatch between servers: ${differ.join(', ')}`,
    );
  }
  await etcd.addLearner(peer);
  return '';
}

/** An agent starts: its password is checked before anything else. It is told all servers' addresses. */
async function addNode({ password, ...node }) {
  if (!(await nodes.checkPassword(server.store, node.name, password))) {
    const why = "duplicate hostname or contents of '/etc/rancher/node/password' may not match server node-passwd entry";
    throw new ApiError(
      'Forbidden',
      403,
      `Node password rejected, ${why}, try enabling a unique node name with the --with-node-id flag`,
    );
  }
  await nodes.registerNode(server.store, node);
  await nodes.beat(server.store, node.name);
  return JSON.stringify(await nodes.endpoints(server.store));
}
