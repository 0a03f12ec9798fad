// Local-path volumes. k3s runs one provisioner, which starts a helper pod on a volume's node. Here each node serves the
// claims that the scheduler has assigned to it.

import { chmodSync, mkdirSync } from 'node:fs';
import { create, list } from './kubernetes.mjs';
import { DATA, NODE } from './settings.mjs';

const STORAGE = `${DATA}/storage`;

export const STORAGE_CLASS = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: {
    name: 'local-path',
    annotations: { 'storageclass.kubernetes.io/is-default-class': 'true', defaultVolumeType: 'local' },
  },
  provisioner: 'rancher.io/local-path',
  reclaimPolicy: 'Delete',
  volumeBindingMode: 'WaitForFirstConsumer',
};

const needsVolumeHere = ({ metadata: { annotations = {} }, spec }) =>
  !spec.volumeName &&
  annotations['volume.kubernetes.io/storage-provisioner'] === STORAGE_CLASS.provisioner &&
  annotations['volume.kubernetes.io/selected-node'] === NODE;

export async function provisionVolumes() {
  const claims = await list('/api/v1/persistentvolumeclaims');
  await Promise.all(claims.filter(needsVolumeHere).map(provision));
}

async function provision({ metadata: { name, namespace, uid }, spec }) {
  const volume = `pvc-${uid}`;
  const path = `${STORAGE}/${volume}_${namespace}_${name}`;
  mkdirSync(path, { recursive: true });
  chmodSync(path, 0o777);
  chmodSync(STORAGE, 0o700);
  const annotations = {
    'pv.kubernetes.io/provisioned-by': STORAGE_CLASS.provisioner,
    'local.path.provisioner/selected-node': NODE,
  };
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [NODE] }];
  await create('/api/v1/persistentvolumes', {
    metadata: { name: volume, annotations },
    spec: {
      local: { path },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', name, namespace, uid },
      accessModes: spec.accessModes,
      capacity: spec.resources.requests,
      storageClassName: spec.storageClassName,
      persistentVolumeReclaimPolicy: STORAGE_CLASS.reclaimPolicy,
    },
  });
}
