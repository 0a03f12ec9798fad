// The work of the server whose member leads etcd: promoting learners and writing the EtcdIsVoter condition.

import { ETCD_LABEL } from './controller.mjs';
import * as etcd from './etcd.mjs';
import * as api from './kubernetes.mjs';
import { log, TIMES } from './settings.mjs';

/** By member ID: a learner's raft index, and when it last advanced. */
const progress = new Map();

async function isLeader() {
  const { leader, header } = await etcd.recentStatus();
  return leader === header.member_id;
}

/** Promotes learners that have caught up, and removes those that have stalled. */
export async function manageLearners() {
  if (!(await isLeader())) return progress.clear();
  for (const member of (await etcd.members()).filter((each) => each.learner)) {
    // A member has no name until it has started. etcd refuses to promote one that is behind.
    if (member.name !== '' && (await etcd.promote(member.id).catch(() => null)) !== null) {
      log(`promoted learner ${member.name}`);
      continue;
    }
    const index = await etcd.raftIndex(member);
    if (index > (progress.get(member.id)?.index ?? -1)) progress.set(member.id, { index, since: Date.now() });
    if (Date.now() - progress.get(member.id).since < TIMES.learnerStall) continue;
    log(`removing learner ${member.name || member.id} due to no raft progress`);
    await etcd.remove(member.id);
  }
}

/** Only Nodes with the etcd label are updated. */
export async function updateVoterConditions() {
  if (!(await isLeader())) return;
  const nodes = await api.list(`${api.NODES}?labelSelector=${ETCD_LABEL}=true`);
  const members = await etcd.members();
  const update = async (node) => {
    const member = members.find((each) => etcd.hasAddress(each, node.status.addresses[0].address));
    await api.setCondition(node, 'EtcdIsVoter', ...(await conditionOf(member)));
  };
  await Promise.all(nodes.map(update));
}

async function conditionOf(member) {
  if (member === undefined) return ['False', 'NotAMember'];
  if (member.learner) return ['False', 'MemberIsLearner'];
  return (await etcd.responds(member)) ? ['True', 'MemberNotLearner'] : ['False', 'Unhealthy'];
}
