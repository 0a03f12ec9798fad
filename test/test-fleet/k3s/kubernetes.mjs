// This node's client of the Kubernetes API.

import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { stringify } from 'yaml';
import { send } from './client.mjs';
import { AGENT_CA, DATA, LOCAL_API_PORT } from './settings.mjs';

const LOCAL_API = `https://127.0.0.1:${LOCAL_API_PORT}`;
/** All components share the kubelet's kubeconfig, which is at k3s's path (pkg/agent/config). */
export const COMPONENT_KUBECONFIG = `${DATA}/agent/kubelet.kubeconfig`;
export const NODES = '/api/v1/nodes';
export const leasesIn = (namespace) => `/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases`;
export const microTime = () => new Date().toISOString().replace('Z', '000Z');

let token = '';

/** Sets the bearer token of this process and of the components that it starts. */
export function useApiToken(value) {
  token = value;
  writeKubeconfig(COMPONENT_KUBECONFIG, LOCAL_API, 0o600);
}

export function writeKubeconfig(file, server, mode) {
  const name = 'default';
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': name,
    clusters: [{ name, cluster: { 'certificate-authority-data': readFileSync(AGENT_CA, 'base64'), server } }],
    contexts: [{ name, context: { cluster: name, user: name } }],
    users: [{ name, user: { token } }],
  };
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, stringify(config));
  chmodSync(file, mode);
}

export function request(method, path, body) {
  const type = method === 'PATCH' ? 'application/strategic-merge-patch+json' : 'application/json';
  const headers = { authorization: `Bearer ${token}`, 'content-type': type };
  return send(`${LOCAL_API}${path}`, { method, headers, body, timeout: 15_000 });
}

const nullOn = (status) => (error) => (error.status === status ? null : Promise.reject(error));

export const list = async (path) => JSON.parse(await request('GET', path)).items;
/** Returns null if the object exists already. */
export const create = (path, object) => request('POST', path, object).then(JSON.parse, nullOn(409));
// These return null if the object does not exist.
export const get = (path) => request('GET', path).then(JSON.parse, nullOn(404));
export const patch = (path, changes) => request('PATCH', path, changes).then(JSON.parse, nullOn(404));
export const remove = (path) => request('DELETE', path).then(JSON.parse, nullOn(404));

/** Sets one condition of a Node, unless it already has that status and reason. */
export async function setCondition(node, type, status, reason) {
  const current = node.status.conditions?.find((each) => each.type === type);
  if (current?.status === status && current.reason === reason) return;
  const lastTransitionTime = current?.status === status ? current.lastTransitionTime : new Date().toISOString();
  const conditions = [{ type, status, reason, lastTransitionTime }];
  await patch(`${NODES}/${node.metadata.name}/status`, { status: { conditions } });
}
