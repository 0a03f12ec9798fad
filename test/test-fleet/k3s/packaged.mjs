// The manifests that k3s ships. Every server writes and applies its own release's at each start, so the first server
// of an upgrade changes them for the whole cluster.

import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { stringify } from 'yaml';
import { dnsObjects } from './coredns.mjs';
import { create, patch, remove } from './kubernetes.mjs';
import { STORAGE_CLASS } from './local-path.mjs';
import { optionList, SERVER } from './settings.mjs';

const COLLECTIONS = {
  Deployment: '/apis/apps/v1/namespaces/kube-system/deployments',
  Service: '/api/v1/namespaces/kube-system/services',
  StorageClass: '/apis/storage.k8s.io/v1/storageclasses',
};

const pathOf = ({ kind, metadata }) => `${COLLECTIONS[kind]}/${metadata.name}`;

/** A field that the manifest omits, such as `replicas`, keeps the user's value. */
const apply = async (object) => (await patch(pathOf(object), object)) ?? create(COLLECTIONS[object.kind], object);

export async function applyPackagedManifests() {
  for (const [name, objects] of Object.entries({ coredns: dnsObjects(), 'local-storage': [STORAGE_CLASS] })) {
    const file = `${SERVER}/manifests/${name}.yaml`;
    if (!optionList('disable').includes(name)) {
      writeFileSync(file, objects.map((object) => stringify(object)).join('---\n'), { mode: 0o600 });
      if (!existsSync(`${file}.skip`)) await Promise.all(objects.map(apply));
    } else if (existsSync(file)) {
      await Promise.all(objects.map(pathOf).map(remove));
      rmSync(file);
    }
  }
}
