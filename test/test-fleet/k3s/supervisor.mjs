// A server's port 6443: k3s's own endpoints, and a proxy to the API server for everything else.

import { randomBytes } from 'node:crypto';
import https from 'node:https';
import { json } from 'node:stream/consumers';
import { loadBootstrap, rotateToken, serverCa } from './bootstrap.mjs';
import { SERVING } from './certificates.mjs';
import { HttpError } from './client.mjs';
import * as etcd from './etcd.mjs';
import * as api from './kubernetes.mjs';
import { listen } from './listener.mjs';
import { verifyPassword } from './node-password.mjs';
import { criticalOptions, isOn, LOCAL_API_PORT, PORT } from './settings.mjs';
import { handleSnapshot } from './snapshots.mjs';
import { KINE_URL } from './sqlite.mjs';

const REASONS = { 400: 'BadRequest', 401: 'Unauthorized', 403: 'Forbidden', 503: 'ServiceUnavailable' };

/** By path: the roles that may call it, and whether it needs etcd or else the API server. */
const ROUTES = {
  '/db/info': { roles: ['server', 'loopback'], needsEtcd: true, handle: listMembers },
  '/db/snapshot': { roles: ['server'], needsEtcd: true, handle: handleSnapshot },
  '/v1-k3s/server-bootstrap': { roles: ['server'], needsEtcd: true, handle: serveBootstrap },
  '/v1-k3s/member': { roles: ['server'], needsEtcd: true, handle: addMember },
  '/v1-k3s/token': { roles: ['server'], handle: rotate },
  '/v1-k3s/node': { roles: ['server', 'agent'], handle: admitAgent },
  '/v1-k3s/apiservers': { roles: ['server', 'agent'], handle: listApiServers },
};

/** `server` is the state that server.mjs keeps. */
export function startSupervisor(server) {
  return listen((request, response) => serve(server, request, response).catch((error) => sendError(response, error)));
}

async function serve(server, request, response) {
  const [path] = request.url.split('?');
  if (path === '/ping') return response.end('pong');
  if (path === '/cacerts') return response.end(SERVING.tls.ca);
  const route = ROUTES[path];
  if (route !== undefined) authorize(server, request, route.roles);
  if (route?.needsEtcd && server.datastore === 'sqlite') throw new HttpError(400, 'etcd datastore disabled');
  if (!route?.needsEtcd && isOn('disable-apiserver')) throw new HttpError(503, 'apiserver disabled');
  if (!route?.needsEtcd && !server.isApiReady) throw new HttpError(503, 'apiserver not ready');
  if (route === undefined) return proxy(request, response);
  const result = await route.handle(request.method === 'POST' ? await json(request) : {}, server);
  response.writeHead(200, { 'content-type': 'application/json' });
  response.end(`${typeof result === 'string' ? result : JSON.stringify(result)}\n`);
}

/** The admin kubeconfig has none of these roles. */
function authorize(server, request, roles) {
  if (roles.includes('loopback') && /^(::ffff:)?127\.|^::1$/.test(request.socket.remoteAddress)) return;
  const [scheme, credentials] = (request.headers.authorization ?? '').split(' ');
  if (scheme !== 'Basic') throw new HttpError(403, 'forbidden');
  const secret = atob(credentials).replace(/^\w+:/, '');
  if (secret === server.token || (secret === server.agentToken && roles.includes('agent'))) return;
  throw new HttpError(401, 'not authorized');
}

function sendError(response, { status, message }) {
  if (response.headersSent) return response.destroy();
  const code = status || 500;
  const reason = REASONS[code] ?? 'InternalError';
  response.writeHead(code, { 'content-type': 'application/json' });
  response.end(JSON.stringify({ kind: 'Status', apiVersion: 'v1', status: 'Failure', message, reason, code }));
}

const agent = new https.Agent({ keepAlive: true, rejectUnauthorized: false, timeout: 60_000 });

function proxy(request, response) {
  const { method, url: path, headers } = request;
  const upstream = https.request({ host: '127.0.0.1', port: LOCAL_API_PORT, agent, method, path, headers }, (reply) => {
    response.writeHead(reply.statusCode, reply.headers).flushHeaders();
    reply.on('error', () => response.destroy()).pipe(response);
  });
  upstream.on('error', (error) => sendError(response, new HttpError(503, error.message)));
  response.on('close', () => response.writableFinished || upstream.destroy());
  request.pipe(upstream);
}

/** k3s's format: IDs are bare 64-bit numbers, and empty fields are omitted. */
async function listMembers() {
  const { members } = await etcd
    .call('cluster/member/list', { linearizable: true })
    .catch((error) => Promise.reject(new Error(`failed to get etcd MemberList: ${error.message}`)));
  return JSON.stringify({ members }).replace(/"ID":"(\d+)"/g, '"ID":$1');
}

async function serveBootstrap(_body, { token }) {
  const data = await loadBootstrap(token).catch(() => null);
  if (data === null) throw new HttpError(503, 'bootstrap data is not available');
  return data;
}

/** k3s reads its password file only at its start, so this server accepts only the old token until it restarts. */
async function rotate({ newToken }, { datastore }) {
  await rotateToken(newToken || randomBytes(16).toString('hex'), datastore === 'etcd' ? etcd.LOCAL_ETCD : KINE_URL);
  return '';
}

function addMember({ peer, critical }) {
  const own = criticalOptions();
  const different = Object.keys(own).filter((name) => own[name] !== critical[name]);
  if (different.length > 0) {
    throw new HttpError(400, `critical configuration value mismatch between servers: ${different.join(', ')}`);
  }
  // etcd's refusals, such as a second learner, are transient.
  return etcd.addLearner(peer).catch((error) => Promise.reject(new HttpError(503, error.message)));
}

async function admitAgent({ name, password }, { apiToken }) {
  if (await verifyPassword(name, password)) return { apiToken, serverCa: serverCa() };
  const hint = "duplicate hostname or contents of '/etc/rancher/node/password' may not match server node-passwd entry";
  throw new HttpError(403, `Node password rejected, ${hint}`);
}

async function listApiServers() {
  const slice = await api.get('/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes');
  return (slice?.endpoints ?? []).map(({ addresses }) => `${addresses[0]}:${PORT}`);
}
