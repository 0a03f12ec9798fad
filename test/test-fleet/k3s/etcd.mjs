// A client of etcd's HTTP gateway, where 64-bit numbers are strings and keys and values are base64.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { ETCD_CLIENT, ETCD_PEER } from './certificates.mjs';
import { send } from './client.mjs';
import { DATA, HOME, TIMES } from './settings.mjs';

/** As in k3s, port 2379 serves only gRPC, and HTTP is on loopback. */
export const LOCAL_GRPC = 'https://127.0.0.1:2379';
export const LOCAL_ETCD = 'https://127.0.0.1:2382';

const etcdctl = (url, ...args) =>
  promisify(execFile)(`${HOME}/k3s/etcdctl`, [`--endpoints=${url}`, ...args], { env: { K3S_DATA_DIR: DATA } });

export const call = async (path, body = {}, url = LOCAL_ETCD, timeout = 5000) =>
  JSON.parse(await send(`${url}/v3/${path}`, { body, timeout, ...ETCD_CLIENT.tls }));

/** A linearizable read: it fails on a learner and without quorum. */
export const checkQuorum = (url) => call('kv/range', { key: btoa('health') }, url);
export const status = () => call('maintenance/status');

let latest = { at: 0 };
/** Several loops ask which member leads, so they share one answer for a moment. */
export function recentStatus() {
  if (Date.now() - latest.at > TIMES.statusAge) latest = { at: Date.now(), answer: status() };
  return latest.answer;
}

export const responds = ({ peerUrls: [url] }) =>
  send(`${url}/version`, { timeout: 5000, ...ETCD_PEER.tls }).then(
    () => true,
    () => false,
  );
/** 0 if the member does not respond. */
export const raftIndex = async ({ clientUrls: [url] }) =>
  url === undefined
    ? 0
    : etcdctl(url, 'endpoint', 'status', '--write-out=json').then(
        ({ stdout }) => JSON.parse(stdout)[0].Status.raftIndex,
        () => 0,
      );
/** `url` must be the current leader's. */
export const moveLeader = (url, id) => etcdctl(url, 'move-leader', BigInt(id).toString(16));
export const addLearner = (peerUrl) => call('cluster/member/add', { peerURLs: [peerUrl], isLearner: true });
export const setPeerUrl = (id, peerUrl) => call('cluster/member/update', { ID: id, peerURLs: [peerUrl] });
export const promote = (id) => call('cluster/member/promote', { ID: id });
export const remove = (id) => call('cluster/member/remove', { ID: id }, LOCAL_ETCD, 10_000);

export async function members() {
  return (await call('cluster/member/list')).members.map((member) => ({
    id: member.ID,
    name: member.name ?? '',
    peerUrls: member.peerURLs ?? [],
    clientUrls: member.clientURLs ?? [],
    learner: member.isLearner === true,
  }));
}

export const hasAddress = (member, address) => member.peerUrls.some((url) => new URL(url).hostname === address);

/** At each start, k3s defragments its member and disarms that member's NOSPACE alarm. */
export async function reclaimSpace() {
  const { header } = await status();
  await call('maintenance/defragment', {}, LOCAL_ETCD, 30_000);
  await call('maintenance/alarm', { action: 'DEACTIVATE', memberID: header.member_id, alarm: 'NOSPACE' });
}

/** The bytes of a snapshot file. */
export async function etcdSnapshot() {
  const lines = (await send(`${LOCAL_ETCD}/v3/maintenance/snapshot`, { body: {}, ...ETCD_CLIENT.tls }))
    .trim()
    .split('\n');
  return Buffer.concat(lines.map((line) => Buffer.from(JSON.parse(line).result.blob ?? '', 'base64')));
}
