// k3s stores a hash of each node's password when the node first connects, and from then on rejects any other password
// under that node name.

import { scryptSync } from 'node:crypto';
import type { StepResult } from '#core/operations/step-result.js';
import type { Servers } from '../kubectl/failover.js';

export function passwordSecretOf(node: string): string {
  return `${node}.node-password.k3s`;
}

/** Makes k3s accept the next password with which the node connects. */
export function deletePasswordSecret(servers: Servers, node: string): Promise<StepResult> {
  return servers.execute(['delete', 'secret', passwordSecretOf(node), '--namespace=kube-system', '--ignore-not-found']);
}

/** k3s's format: version, salt, and scrypt's log2(N), r and p, then the key (pkg/authenticator/hash/scrypt.go). */
const HASH = /^\$1:([\da-f]+):15:8:1:([\w+/]{86})$/;
const COST = { N: 2 ** 15, r: 8, p: 1, maxmem: 64 * 2 ** 20 };

/** By salt and password. scrypt is slow by design, and the planner tests the same passwords after every step. */
const derivedKeys = new Map<string, Buffer>();

/** A test for passwords against a Secret's base64 `hash`; undefined if that is missing or in an unknown format. */
export function passwordVerifier(encodedHash: string | undefined): ((password: string) => boolean) | undefined {
  const [, salt, expected] = HASH.exec(Buffer.from(encodedHash ?? '', 'base64').toString()) ?? [];
  if (salt === undefined || expected === undefined) return undefined;
  return (password) => {
    const id = `${salt} ${password}`;
    const key = derivedKeys.get(id) ?? scryptSync(password, Buffer.from(salt, 'hex'), 64, COST);
    derivedKeys.set(id, key);
    return key.equals(Buffer.from(expected, 'base64'));
  };
}
