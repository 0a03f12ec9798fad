// A cluster's certificate authorities, and the certificates that each server issues to itself at its start.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { ADDRESS, HOME, NODE, option, optionList, SERVER } from './settings.mjs';

const pair = (name, ca) => ({ cert: `${SERVER}/tls/${name}.crt`, key: `${SERVER}/tls/${name}.key`, ca });

export const SERVER_CA = pair('server-ca');
export const ETCD_CA = pair('etcd/server-ca');
export const PEER_CA = pair('etcd/peer-ca');
export const SERVING = pair('serving-kube-apiserver', SERVER_CA);
export const ETCD_SERVER = pair('etcd/server-client', ETCD_CA);
export const ETCD_CLIENT = pair('etcd/client', ETCD_CA);
export const ETCD_PEER = pair('etcd/peer-server-client', PEER_CA);

const REQUEST = 'req -x509 -config /dev/null -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes'.split(' ');

function create({ cert, key, ca }, extension) {
  const issuer = ca ? ['-CA', ca.cert, '-CAkey', ca.key] : [];
  const subject = ca ? ['-subj', '/CN=k3s', '-days', '365'] : ['-subj', `/CN=k3s-ca@${Date.now()}`, '-days', '3650'];
  const args = [...REQUEST, ...issuer, ...subject, '-addext', extension, '-keyout', key, '-out', cert];
  execFileSync(`${HOME}/bin/openssl`, args, { stdio: 'pipe' });
}

/** Keeps existing authorities. */
export function issueCertificates() {
  for (const ca of [SERVER_CA, ETCD_CA, PEER_CA]) {
    if (!existsSync(ca.cert)) create(ca, 'basicConstraints=critical,CA:TRUE');
  }
  const hosts = ['localhost', '127.0.0.1', '::1', NODE, ADDRESS, option('bind-address'), ...optionList('tls-san')];
  const names = hosts.filter(Boolean).map((host) => `${isIP(host) ? 'IP' : 'DNS'}:${host}`);
  for (const each of [SERVING, ETCD_SERVER, ETCD_CLIENT, ETCD_PEER]) {
    create(each, `subjectAltName=${names}`);
    // As in k3s, the process keeps working if the files are replaced or moved.
    const [cert, key, ca] = [each.cert, each.key, each.ca.cert].map((path) => readFileSync(path, 'utf8'));
    each.tls = { cert, key, ca };
  }
}
