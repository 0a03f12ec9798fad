// Parses the lines `certificate PATH BASE64` of node-facts.sh. Hosts may have no openssl, so they send the certificates
// as they are. docs/development/k3s-facts.md says why other certificates are left out.

import { X509Certificate } from 'node:crypto';
import type { Role } from '#core/fleet/fleet.js';
import type { CaBundle, Certificate, ReachedHost } from '#core/state/observed/host.js';
import { valuesIn } from '../remote/output.js';
import { sha256 } from '../sha256.js';

/** These paths start at the data directory. */
export const TRUSTED_CA = 'agent/server-ca.crt';
export const SERVER_CA = 'server/tls/server-ca.crt';

/** The certificates that k3s needs in each role and renews at a start, in every supported release. */
export const RENEWED_CERTIFICATES: { readonly [R in Role]: readonly string[] } = {
  server: [
    'client-admin',
    'client-auth-proxy',
    'client-controller',
    'client-k3s-cloud-controller',
    'client-kube-apiserver',
    'client-scheduler',
    'client-supervisor',
    'serving-kube-apiserver',
    'etcd/client',
    'etcd/peer-server-client',
  ].map((name) => `server/tls/${name}.crt`),
  agent: ['client-kubelet', 'serving-kubelet', 'client-kube-proxy', 'client-k3s-controller'].map(
    (name) => `agent/${name}.crt`,
  ),
};

/** Until k3s has run this long, its files may be those of an earlier run, which it is about to replace. */
const RENEWAL_SECONDS = 30;

interface RunningNode {
  readonly role: Role;
  readonly dataDir: string;
  /** NaN if it is not known. */
  readonly ageSeconds: number;
}

/**
 * Of the certificates that a restart would renew, the one that expires first. `facts` is the output of node-facts.sh.
 */
export function firstExpiryIn(facts: string, { role, dataDir, ageSeconds }: RunningNode): Certificate | undefined {
  if (Math.abs(ageSeconds) < RENEWAL_SECONDS) return undefined;
  return RENEWED_CERTIFICATES[role]
    .flatMap((path) =>
      readFile(facts, path, ({ validTo }) => ({ path: `${dataDir}/${path}`, expiresAt: Date.parse(validTo) })),
    )
    .filter(({ expiresAt }) => Number.isFinite(expiresAt))
    .sort((one, other) => one.expiresAt - other.expiresAt)[0];
}

export function bundlesIn(facts: string): Pick<ReachedHost, 'trustedBundle' | 'serverBundle'> {
  return { trustedBundle: bundleIn(facts, TRUSTED_CA), serverBundle: bundleIn(facts, SERVER_CA) };
}

function bundleIn(facts: string, path: string): CaBundle | undefined {
  const authorities = readFile(facts, path, ({ publicKey, validFrom }) => ({
    key: sha256(publicKey.export({ type: 'spki', format: 'der' })),
    issuedAt: Date.parse(validFrom),
  }));
  const [signer] = authorities;
  return signer && { keys: authorities.map(({ key }) => key), issuedAt: signer.issuedAt };
}

/** Applies `read` to each certificate of one file. A damaged file counts as empty. */
function readFile<T>(facts: string, path: string, read: (certificate: X509Certificate) => T): readonly T[] {
  const encoded = valuesIn(facts.split('\n'), `certificate ${path}`);
  try {
    return encoded.map((each) => read(new X509Certificate(Buffer.from(each, 'base64'))));
  } catch {
    return [];
  }
}
