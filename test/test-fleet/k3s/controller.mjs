// k3s's Node controllers: role metadata, etcd member removal and Node deletion.

import * as etcd from './etcd.mjs';
import { monitorHollowNodes } from './hollow-node.mjs';
import * as api from './kubernetes.mjs';
import { every, everyHeartbeat, retry } from './loops.mjs';
import { deletePassword } from './node-password.mjs';
import { RELEASE } from './release.mjs';
import { ADDRESS, HAS_WORKLOADS, log, NODE, TIMES } from './settings.mjs';

const ROLE = 'node-role.kubernetes.io';
export const ETCD_LABEL = `${ROLE}/etcd`;
const MEMBER_NAME = 'etcd.k3s.cattle.io/node-name';
const MEMBER_ADDRESS = 'etcd.k3s.cattle.io/node-address';
const REMOVE = 'etcd.k3s.cattle.io/remove';
const REMOVED_NAME = 'etcd.k3s.cattle.io/removed-node-name';
const FINALIZER = 'wrangler.cattle.io/node';

const patchMetadata = (name, metadata) => api.patch(`${api.NODES}/${name}`, { metadata });
const annotate = (name, annotations) => patchMetadata(name, { annotations });

/** Resolves once this server's Node has its role labels. `member` is the etcd member name, or null on SQLite. */
export async function startControllers(member) {
  void every(TIMES.controllerTick, async () => {
    if (!(await holdsLease())) return;
    const nodes = await api.list(api.NODES);
    for (const { metadata } of nodes) {
      const handle = metadata.deletionTimestamp === undefined ? syncNode : finalizeNode;
      await handle({ labels: {}, annotations: {}, finalizers: [], ...metadata }).catch((error) =>
        log(`error syncing ${metadata.name}: ${error.message}`, 'error'),
      );
    }
    if (!HAS_WORKLOADS) await monitorHollowNodes(nodes);
  });
  await retry('the Node of this server', () => syncOwnMetadata(member));
  void everyHeartbeat(() => syncOwnMetadata(member));
}

async function syncOwnMetadata(member) {
  const roles = ['control-plane', 'master', ...(member === null ? [] : ['etcd'])];
  const labels = Object.fromEntries(roles.map((role) => [`${ROLE}/${role}`, 'true']));
  const annotations = member === null ? {} : { [MEMBER_NAME]: member, [MEMBER_ADDRESS]: ADDRESS };
  const { metadata } = JSON.parse(await api.request('GET', `${api.NODES}/${NODE}`));
  const current = { ...metadata.labels, ...metadata.annotations };
  if (Object.entries({ ...labels, ...annotations }).every(([key, value]) => current[key] === value)) return;
  // A removed member still gets responses for a moment, and must not restore its annotations.
  if (member !== null && !(await etcd.members()).some((each) => each.name === member)) return;
  await patchMetadata(NODE, { labels, annotations, resourceVersion: metadata.resourceVersion });
}

/** The last known state of the Lease, and when it must be read again. */
let election = { isLeader: false, validUntil: 0 };

/** Acquires or renews the Lease `k3s-etcd`, whose holder runs the cluster-wide controllers. */
async function holdsLease() {
  if (Date.now() < election.validUntil) return election.isLeader;
  const leases = api.leasesIn('kube-system');
  const lease = await api.get(`${leases}/k3s-etcd`);
  const expiry = lease === null ? 0 : Date.parse(lease.spec.renewTime) + TIMES.lease;
  if (Date.now() < expiry && lease.spec.holderIdentity !== NODE) {
    election = { isLeader: false, validUntil: expiry };
    return false;
  }
  const next = {
    metadata: { name: 'k3s-etcd', resourceVersion: lease?.metadata.resourceVersion },
    spec: { holderIdentity: NODE, renewTime: api.microTime() },
  };
  const written = await (lease === null ? api.create(leases, next) : api.patch(`${leases}/k3s-etcd`, next));
  election = { isLeader: written !== null, validUntil: Date.now() + TIMES.lease / 3 };
  return election.isLeader;
}

function memberOf({ name, annotations }) {
  const member = annotations[MEMBER_NAME];
  const address = annotations[MEMBER_ADDRESS];
  if (member === undefined) throw new Error(`node name annotation for node ${name} not found`);
  if (address === undefined) throw new Error(`node address annotation for node ${name} not found`);
  return [member, address];
}

/** Adds the finalizer and carries out a requested member removal. */
async function syncNode(metadata) {
  const { name, labels, annotations, finalizers } = metadata;
  if (!finalizers.includes(FINALIZER)) await patchMetadata(name, { finalizers: [FINALIZER] });
  // k3s silently ignores the request on a Node without the etcd label.
  if (labels[ETCD_LABEL] === undefined || annotations[REMOVE]?.toLowerCase() !== 'true') return;
  const [member, address] = memberOf(metadata);
  const removed = annotations[REMOVED_NAME];
  if (removed === member) return;
  if (removed !== undefined) {
    // The record of an earlier removal cancels the request.
    log(`resetting removed node flag of ${name}`);
    await annotate(name, { [REMOVE]: null, [REMOVED_NAME]: null });
    return;
  }
  try {
    await removeMember(member, address);
  } catch (error) {
    if (!error.message.includes('not enough started members')) throw error;
    log(`refused to remove ${member}: ${error.message}`);
    await annotate(name, { [REMOVE]: null });
    return;
  }
  const request = RELEASE.removeStays ? {} : { [REMOVE]: null };
  await annotate(name, { [REMOVED_NAME]: member, ...request, [MEMBER_NAME]: null, [MEMBER_ADDRESS]: null });
}

/** Deleting a Node deletes its password and removes its etcd member, unless a removal is already recorded. */
async function finalizeNode(metadata) {
  if (metadata.labels[ETCD_LABEL] !== undefined && metadata.annotations[REMOVED_NAME] === undefined) {
    await removeMember(...memberOf(metadata));
  }
  await deletePassword(metadata.name);
  await patchMetadata(metadata.name, { '$deleteFromPrimitiveList/finalizers': [FINALIZER] });
  await api.remove(`${api.leasesIn('kube-node-lease')}/${metadata.name}`);
}

/** Removes the member with exactly this name and address, if there is one. */
async function removeMember(name, address) {
  const members = await etcd.members();
  const found = members.find((member) => member.name === name && etcd.hasAddress(member, address));
  if (found === undefined) return;
  const { leader, header } = await etcd.status();
  if (leader === found.id && !RELEASE.removeStays) {
    const others = members.filter((each) => !each.learner && each.id !== leader);
    const next = others.find((each) => each.id === header.member_id) ?? others[0];
    if (next !== undefined) await etcd.moveLeader(found.clientUrls[0], next.id);
  }
  log(`removing etcd member ${name}`);
  await etcd.remove(found.id);
}
