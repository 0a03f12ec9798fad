// Node passwords: a file on the node, and its hash in a Secret.

import { randomBytes, scryptSync } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import * as api from './kubernetes.mjs';

const FILE = '/etc/rancher/node/password';
const SECRETS = '/api/v1/namespaces/kube-system/secrets';
const secretName = (node) => `${node}.node-password.k3s`;

/** This node's password, created at its first start outside the data directory. */
export function nodePassword() {
  if (!existsSync(FILE)) {
    mkdirSync(dirname(FILE), { recursive: true });
    writeFileSync(FILE, randomBytes(16).toString('hex'), { mode: 0o600 });
  }
  return readFileSync(FILE, 'utf8').trim();
}

/** The Secret's value, in the format of pkg/authenticator/hash/scrypt.go. */
function hashOf(password, salt) {
  const key = scryptSync(password, Buffer.from(salt, 'hex'), 64, { N: 1 << 15, r: 8, p: 1, maxmem: 1 << 26 });
  return btoa(`$1:${salt}:15:8:1:${key.toString('base64').replaceAll('=', '')}`);
}

/** Whether the password matches the stored one. The first password of a node is stored. */
export async function verifyPassword(node, password) {
  const name = secretName(node);
  const hash = hashOf(password, randomBytes(8).toString('hex'));
  const secret = { metadata: { name }, type: 'k3s.cattle.io/node-password', immutable: true, data: { hash } };
  const stored = (await api.create(SECRETS, secret)) ?? (await api.get(`${SECRETS}/${name}`));
  return stored.data.hash === hash || stored.data.hash === hashOf(password, atob(stored.data.hash).split(':')[1]);
}

export const deletePassword = (node) => api.remove(`${SECRETS}/${secretName(node)}`);
