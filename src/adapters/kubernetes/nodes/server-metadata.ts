// The annotations that k3s keeps on the Node of a server.

const ETCD_PREFIX = 'etcd.k3s.cattle.io/';
/** k3s finds the etcd member of a Node by these two annotations, provided that the Node has the etcd label. */
export const MEMBER_NAME = `${ETCD_PREFIX}node-name`;
export const MEMBER_ADDRESS = `${ETCD_PREFIX}node-address`;
/** The value "true" makes k3s remove the etcd member. */
export const REMOVAL_REQUEST = `${ETCD_PREFIX}remove`;
/** Names the last removed member. While it is set, k3s ignores the next removal request. */
export const LAST_REMOVED_MEMBER = `${ETCD_PREFIX}removed-node-name`;

/** The annotations that k3s leaves on the Node of a demoted server. */
export const SERVER_ANNOTATIONS = [
  REMOVAL_REQUEST,
  LAST_REMOVED_MEMBER,
  MEMBER_NAME,
  MEMBER_ADDRESS,
  `${ETCD_PREFIX}local-snapshots-timestamp`,
  `${ETCD_PREFIX}s3-snapshots-timestamp`,
  'k3s.io/encryption-config-hash',
];
