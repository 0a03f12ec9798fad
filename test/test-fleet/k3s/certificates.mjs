// A cluster's certificate authorities, and the certificates that a node renews at its start.

import { execFileSync } from 'node:child_process';
import { createPrivateKey, randomBytes, X509Certificate } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { ADDRESS, DATA, HOME, NODE, option, optionList, RUN, SERVER } from './settings.mjs';

const pair = (name, ca) => ({ cert: `${SERVER}/tls/${name}.crt`, key: `${SERVER}/tls/${name}.key`, ca });

export const SERVER_CA = pair('server-ca');
export const ETCD_CA = pair('etcd/server-ca');
export const PEER_CA = pair('etcd/peer-ca');
export const SERVING = pair('serving-kube-apiserver', SERVER_CA);
const LISTENER = { cert: `${RUN}/listener.crt`, key: `${RUN}/listener.key`, ca: SERVER_CA };
export const ETCD_SERVER = pair('etcd/server-client', ETCD_CA);
export const ETCD_CLIENT = pair('etcd/client', ETCD_CA);
export const ETCD_PEER = pair('etcd/peer-server-client', PEER_CA);

const KUBELET_CLIENT = { cert: `${DATA}/agent/client-kubelet.crt`, key: `${DATA}/agent/client-kubelet.key` };

const DAY = 86_400_000;
const LIFETIME = 365 * DAY;
const RENEWAL_WINDOW = 120 * DAY;
/** Replaces a year of waiting: the next start issues certificates that expire at this time, and removes the file. */
const NEXT_EXPIRY = `${DATA}/next-expiry`;

const REQUEST = 'req -config /dev/null -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes'.split(' ');
/** Only `openssl ca` accepts an exact expiry. */
const SIGNING_CONFIG = `[ca]
default_ca = ca
database = index
serial = serial
new_certs_dir = .
default_md = sha256
copy_extensions = copy
policy = policy
[policy]
commonName = supplied
`;

const openssl = (args, cwd) => execFileSync(`${HOME}/bin/openssl`, args, { stdio: 'pipe', cwd });
const read = (path) => new X509Certificate(readFileSync(path));

function createAuthority({ cert, key }) {
  const subject = ['-subj', `/CN=k3s-ca@${Date.now()}`, '-addext', 'basicConstraints=critical,CA:TRUE'];
  openssl([...REQUEST, '-x509', ...subject, '-days', '3650', '-keyout', key, '-out', cert]);
}

function createLeaf({ cert, key, ca }, hosts, expiresAt) {
  const folder = `${RUN}/signing`;
  mkdirSync(folder, { recursive: true });
  const files = { config: SIGNING_CONFIG, index: '', serial: `01${randomBytes(7).toString('hex')}` };
  for (const [name, text] of Object.entries(files)) writeFileSync(`${folder}/${name}`, text);
  const names = hosts.map((host) => `${isIP(host) ? 'IP' : 'DNS'}:${host}`);
  const subject = ['-subj', '/CN=k3s', '-addext', `subjectAltName=${names}`];
  openssl([...REQUEST, ...subject, '-keyout', key, '-out', 'request'], folder);
  const issuer = ca ? ['-cert', ca.cert, '-keyfile', ca.key] : ['-selfsign', '-keyfile', key];
  const end = new Date(expiresAt).toISOString().replace(/^20|\.\d+|[-T:]/g, '');
  openssl(
    ['ca', '-batch', '-notext', '-config', 'config', ...issuer, '-enddate', end, '-in', 'request', '-out', cert],
    folder,
  );
  rmSync(folder, { recursive: true });
}

/** As in k3s, a certificate is kept until it nears its expiry, lacks a name or has another CA. */
function needsRenewal({ cert, key, ca }, hosts) {
  if (![cert, key].every((path) => existsSync(path) && readFileSync(path).length > 0)) return true;
  const leaf = read(cert);
  return (
    Date.parse(leaf.validTo) - Date.now() <= RENEWAL_WINDOW ||
    !hosts.every((host) => (isIP(host) ? leaf.checkIP(host) : leaf.checkHost(host))) ||
    !leaf.verify(read(ca.cert).publicKey) ||
    // The process was killed between writing the key and the certificate.
    !leaf.checkPrivateKey(createPrivateKey(readFileSync(key)))
  );
}

function takeNextExpiry() {
  if (!existsSync(NEXT_EXPIRY)) return null;
  const time = Date.parse(readFileSync(NEXT_EXPIRY, 'utf8').trim());
  rmSync(NEXT_EXPIRY);
  return time;
}

/** The names that this server contributes. (pkg/cli/server/server.go, pkg/cluster/https.go) */
export function ownNames() {
  const advertised = option('advertise-address') || optionList('node-external-ip')[0];
  const configured = [option('bind-address'), advertised, ...optionList('node-ip'), ...optionList('tls-san')];
  return [...new Set(['localhost', '127.0.0.1', '::1', NODE, ADDRESS, ...configured.filter(Boolean)])];
}

/** Returns the TLS options of the supervisor's port with these names. */
export function issueListenerCertificate(names) {
  if (names.every((name) => ownNames().includes(name))) return SERVING.tls;
  createLeaf(LISTENER, names, Date.parse(new X509Certificate(SERVING.tls.cert).validTo));
  return { cert: readFileSync(LISTENER.cert, 'utf8'), key: readFileSync(LISTENER.key, 'utf8'), ca: SERVING.tls.ca };
}

/** Keeps existing authorities. */
export function issueCertificates() {
  for (const ca of [SERVER_CA, ETCD_CA, PEER_CA]) if (!existsSync(ca.cert)) createAuthority(ca);
  const hosts = ownNames();
  const forced = takeNextExpiry();
  for (const each of [SERVING, ETCD_SERVER, ETCD_CLIENT, ETCD_PEER]) {
    if (forced !== null || needsRenewal(each, hosts)) createLeaf(each, hosts, forced ?? Date.now() + LIFETIME);
    // As in k3s, the process keeps working if the files are replaced or moved.
    const [cert, key, ca] = [each.cert, each.key, each.ca.cert].map((path) => readFileSync(path, 'utf8'));
    each.tls = { cert, key, ca };
  }
}

/**
 * An agent gets a new certificate at every start. The stand-in authenticates with a token instead, so the certificate
 * is self-signed, and `onExpiry` must give up that token.
 */
export function issueAgentCertificate(onExpiry) {
  const expiresAt = takeNextExpiry() ?? Date.now() + LIFETIME;
  createLeaf(KUBELET_CLIENT, [NODE], expiresAt);
  if (expiresAt - Date.now() < DAY) setTimeout(onExpiry, expiresAt - Date.now());
}
