// Node passwords: a file on the node, and its hash in a Secret.

import { randomBytes, scrypt } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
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

/** Cached, so that a client that times out on a busy machine does not cause the same work again. */
const keys = new Map();
const SALT = randomBytes(8).toString('hex');
const COST = { N: 1 << 15, r: 8, p: 1, maxmem: 1 << 26 };

/** The Secret's value, in the format of pkg/authenticator/hash/scrypt.go. */
async function hashOf(password, salt) {
  const id = `${salt} ${password}`;
  if (!keys.has(id)) keys.set(id, promisify(scrypt)(password, Buffer.from(salt, 'hex'), 64, COST));
  return btoa(`$1:${salt}:15:8:1:${(await keys.get(id)).toString('base64').replaceAll('=', '')}`);
}

/** Whether the password matches the stored one. The first password of a node is stored. */
export async function verifyPassword(node, password) {
  const name = secretName(node);
  const stored = (await api.get(`${SECRETS}/${name}`))?.data.hash;
  if (stored !== undefined) return stored === (await hashOf(password, atob(stored).split(':')[1]));
  const data = { hash: await hashOf(password, SALT) };
  await api.create(SECRETS, { metadata: { name }, type: 'k3s.cattle.io/node-password', immutable: true, data });
  return verifyPassword(node, password);
}

export const deletePassword = (node) => api.remove(`${SECRETS}/${secretName(node)}`);
