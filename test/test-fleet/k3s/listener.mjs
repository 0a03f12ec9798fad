// The TLS listeners of a server's port 6443. As with k3s's dynamic listener, their certificate has the names of every
// server that the cluster has had: each server adds its own to a Secret, and serves all that it finds there.

import { once } from 'node:events';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import https from 'node:https';
import { issueListenerCertificate, ownNames } from './certificates.mjs';
import * as api from './kubernetes.mjs';
import { option, PORT, SERVER } from './settings.mjs';

const SECRETS = '/api/v1/namespaces/kube-system/secrets';
const SECRET = 'k3s-serving';
const NAME_PREFIX = 'listener.cattle.io/cn-';
/** Keeps the names across a restart, and while the API is down. */
const CACHE = `${SERVER}/tls/dynamic-cert.json`;

const listeners = [];
let names = [];

const annotationsOf = (all) => Object.fromEntries(all.map((name) => [NAME_PREFIX + name.replace(/[:*]/g, '0'), name]));
const namesIn = (secret) =>
  Object.entries(secret?.metadata.annotations ?? {}).flatMap(([key, name]) =>
    key.startsWith(NAME_PREFIX) ? name : [],
  );

/** With `bind-address`, k3s listens on that address and on loopback. */
export async function listen(handler) {
  const cached = existsSync(CACHE) ? namesIn(JSON.parse(readFileSync(CACHE, 'utf8'))) : [];
  names = [...new Set([...ownNames(), ...cached])];
  const options = { ...issueListenerCertificate(names), keepAliveTimeout: 120_000 };
  const bound = option('bind-address');
  for (const host of ['', '0.0.0.0', '::'].includes(bound) ? [undefined] : new Set([bound, '127.0.0.1'])) {
    listeners.push(https.createServer(options, handler).listen(PORT, host));
    await once(listeners.at(-1), 'listening');
  }
}

export async function shareNames() {
  const secret = await api.get(`${SECRETS}/${SECRET}`);
  const shared = namesIn(secret);
  const metadata = { name: SECRET, annotations: annotationsOf(names) };
  if (secret === null) await api.create(SECRETS, { metadata });
  else if (names.some((name) => !shared.includes(name))) await api.patch(`${SECRETS}/${SECRET}`, { metadata });
  if (shared.every((name) => names.includes(name))) return;

  const merged = [...new Set([...names, ...shared])];
  const certificate = issueListenerCertificate(merged);
  for (const listener of listeners) listener.setSecureContext(certificate);
  names = merged;
  writeFileSync(`${CACHE}.new`, JSON.stringify({ metadata: { annotations: annotationsOf(names) } }));
  renameSync(`${CACHE}.new`, CACHE);
}
