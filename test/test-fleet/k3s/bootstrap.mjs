// The bootstrap data: files that all servers share, stored in the datastore and encrypted with the server token.

import { createCipheriv, createDecipheriv, createHash, pbkdf2Sync, randomBytes } from 'node:crypto';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { ETCD_CA, PEER_CA, SERVER_CA } from './certificates.mjs';
import * as etcd from './etcd.mjs';
import { AGENT_CA, DATA, fatal, IS_RESET, log, SERVER, secretOf, unixTime } from './settings.mjs';

const FILES = {
  ServerCA: SERVER_CA.cert,
  ServerCAKey: SERVER_CA.key,
  ETCDServerCA: ETCD_CA.cert,
  ETCDServerCAKey: ETCD_CA.key,
  ETCDPeerCA: PEER_CA.cert,
  ETCDPeerCAKey: PEER_CA.key,
  PasswdFile: `${SERVER}/cred/passwd`,
};
export const TOKEN_FILE = `${SERVER}/token`;
const CLOCK_SKEW_MS = 3000;

const read = (path) => (existsSync(path) ? readFileSync(path, 'utf8') : '');
const sha256 = (text) => createHash('sha256').update(text).digest('hex');
const keyOf = (secret) => btoa(`/bootstrap/${sha256(secret).slice(0, 12)}`);

export const hasAllFiles = () => Object.values(FILES).every(existsSync);
/** Replaces k3s's client certificates, and is the same on all servers of a cluster. */
export const apiToken = () => sha256(read(FILES.ServerCAKey));
export const serverCa = () => read(FILES.ServerCA);
export const secretInTokenFile = () => secretOf(read(TOKEN_FILE));
export const secretInPasswdFile = () => /^(.*),server,server,/m.exec(read(FILES.PasswdFile))?.[1] ?? '';

export function writeTokenFiles(secret) {
  for (const path of [TOKEN_FILE, `${SERVER}/node-token`]) {
    writeFileSync(path, `K10${sha256(serverCa())}::server:${secret}\n`, { mode: 0o600 });
  }
}

/** Without a separate agent token, the file is a link to the server's. */
export function writeAgentTokenFile({ token, agentToken }) {
  const path = `${SERVER}/agent-token`;
  rmSync(path, { force: true });
  if (agentToken === token) symlinkSync(TOKEN_FILE, path);
  else writeFileSync(path, `K10${sha256(serverCa())}::node:${agentToken}\n`, { mode: 0o600 });
}

export function writeAgentCa(content) {
  mkdirSync(`${DATA}/agent`, { recursive: true });
  writeFileSync(AGENT_CA, content, { mode: 0o600 });
}

export function writePasswdFile(secret) {
  writeFileSync(FILES.PasswdFile, `${secret},server,server,k3s:server\n`, { mode: 0o600 });
}

/** Null if the datastore has no bootstrap data. Exits if it belongs to another token. */
export async function loadBootstrap(secret, url) {
  const { kvs = [] } = await etcd.call('kv/range', { key: btoa('/bootstrap/'), range_end: btoa('/bootstrap0') }, url);
  if (kvs.length === 0) return null;
  const found = kvs.find(({ key }) => key === keyOf(secret));
  if (found === undefined) fatal('bootstrap data already found and encrypted with different token');
  return JSON.parse(decrypt(secret, atob(found.value)));
}

/** Updates the disk from the datastore, or fills a new datastore from the disk. */
export async function syncBootstrap(secret, url) {
  const stored = await loadBootstrap(secret, url);
  if (stored !== null) return reconcileFiles(stored);
  await saveBootstrap(secret, url);
}

/** Changes this server's files and the datastore. The other servers update their files at their next start. */
export async function rotateToken(newSecret, url) {
  const oldSecret = secretInPasswdFile();
  await saveBootstrap(newSecret, url);
  writeTokenFiles(newSecret);
  if (oldSecret !== newSecret) await etcd.call('kv/deleterange', { key: keyOf(oldSecret) }, url);
}

async function saveBootstrap(secret, url) {
  writePasswdFile(secret);
  const entryOf = ([name, path]) => [name, { Timestamp: statSync(path).mtime, Content: readFileSync(path, 'base64') }];
  const data = JSON.stringify(Object.fromEntries(Object.entries(FILES).map(entryOf)));
  await etcd.call('kv/put', { key: keyOf(secret), value: btoa(encrypt(secret, data)) }, url);
}

/** Writes bootstrap data to disk. Only a reset overwrites a newer file. */
export function reconcileFiles(stored) {
  const changed = Object.entries(stored)
    .map(([name, file]) => ({
      path: FILES[name],
      time: new Date(file.Timestamp),
      text: Buffer.from(file.Content, 'base64').toString(),
    }))
    .filter(({ path, text }) => read(path) !== text);
  if (IS_RESET) {
    const backup = `${SERVER}/tls-${unixTime()}`;
    log(`Cluster reset: backing up certificates directory to ${backup}`);
    cpSync(`${SERVER}/tls`, backup, { recursive: true });
  } else if (hasAllFiles()) {
    const newer = changed.find(({ path, time }) => statSync(path).mtime - time >= CLOCK_SKEW_MS);
    if (newer !== undefined) fatal(`${newer.path} newer than datastore and could cause a cluster outage`);
  }
  for (const { path, time, text } of changed) {
    writeFileSync(path, text, { mode: 0o600 });
    utimesSync(path, time, time);
  }
}

const deriveKey = (secret, salt) => pbkdf2Sync(secret, salt, 4096, 32, 'sha1');

/** k3s's format: the salt, a colon, and the base64 of nonce, ciphertext and tag. */
function encrypt(secret, text) {
  const [salt, nonce] = [randomBytes(8).toString('hex'), randomBytes(12)];
  const cipher = createCipheriv('aes-256-gcm', deriveKey(secret, salt), nonce);
  const sealed = Buffer.concat([nonce, cipher.update(text), cipher.final(), cipher.getAuthTag()]);
  return `${salt}:${sealed.toString('base64')}`;
}

function decrypt(secret, value) {
  const [salt, encoded] = value.split(':');
  const sealed = Buffer.from(encoded, 'base64');
  const cipher = createDecipheriv('aes-256-gcm', deriveKey(secret, salt), sealed.subarray(0, 12));
  cipher.setAuthTag(sealed.subarray(-16));
  return Buffer.concat([cipher.update(sealed.subarray(12, -16)), cipher.final()]).toString();
}
