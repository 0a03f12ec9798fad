// A client of etcd's HTTP gateway, where 64-bit numbers are strings and keys and values are base64.

import { send } from './client.mjs';

export const LOCAL_ETCD = 'http://127.0.0.1:2379';

export const call = async (path, body = {}, url = LOCAL_ETCD, timeout = 5000) =>
  JSON.parse(await send(`${url}/v3/${path}`, { body, timeout }));

/** A linearizable read: it fails on a learner and without quorum. */
export const checkQuorum = (url) => call('kv/range', { key: btoa('health') }, url);
export const status = (url) => call('maintenance/status', {}, url);
/** `url` must be the current leader's. */
export const moveLeader = (url, id) => call('maintenance/transfer-leadership', { targetID: id }, url);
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

/** The bytes of a snapshot file. */
export async function etcdSnapshot() {
  const lines = (await send(`${LOCAL_ETCD}/v3/maintenance/snapshot`, { body: {} })).trim().split('\n');
  return Buffer.concat(lines.map((line) => Buffer.from(JSON.parse(line).result.blob ?? '', 'base64')));
}
