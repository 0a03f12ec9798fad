// A server's kube-apiserver, kube-controller-manager and kube-scheduler.

import { mkdirSync, writeFileSync } from 'node:fs';
import { ETCD_CA, ETCD_CLIENT, SERVER_CA, SERVING } from './certificates.mjs';
import { COMPONENT_KUBECONFIG, request } from './kubernetes.mjs';
import { retry } from './loops.mjs';
import { superviseProgram } from './processes.mjs';
import { ADDRESS, HAS_WORKLOADS, LOCAL_API_PORT, RUN } from './settings.mjs';

/** Each API group costs start-up time. */
const UNUSED_GROUPS = [
  'autoscaling/v1',
  'autoscaling/v2',
  'certificates.k8s.io/v1',
  'flowcontrol.apiserver.k8s.io/v1',
  'rbac.authorization.k8s.io/v1',
  'admissionregistration.k8s.io/v1',
  ...(HAS_WORKLOADS ? [] : ['resource.k8s.io/v1', 'storage.k8s.io/v1', 'node.k8s.io/v1']),
];

/** Admission plugins that need a disabled API group or a controller that does not run. */
const UNUSED_PLUGINS = [
  'ServiceAccount',
  'PersistentVolumeClaimResize',
  'RuntimeClass',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionWebhook',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionWebhook',
  ...(HAS_WORKLOADS ? [] : ['DefaultStorageClass', 'TaintNodesByCondition']),
];

const CONTROLLERS = [
  'deployment',
  'replicaset',
  'statefulset',
  'daemonset',
  'job',
  'ttl-after-finished',
  'disruption',
  'nodelifecycle',
  'taint-eviction-controller',
  'podgc',
  'persistentvolume-binder',
  'pvc-protection',
  'pv-protection',
];

/** Resolves once the API server is ready. */
export async function startControlPlane(datastoreUrl, apiToken) {
  mkdirSync(RUN, { recursive: true });
  writeFileSync(`${RUN}/tokens`, `${apiToken},system:admin,admin,system:masters\n`, { mode: 0o600 });
  superviseProgram('kube-apiserver', {
    'etcd-servers': datastoreUrl,
    ...(datastoreUrl.startsWith('https:') && {
      'etcd-cafile': ETCD_CA.cert,
      'etcd-certfile': ETCD_CLIENT.cert,
      'etcd-keyfile': ETCD_CLIENT.key,
    }),
    'etcd-healthcheck-timeout': '5s',
    'etcd-readycheck-timeout': '5s',
    'etcd-count-metric-poll-period': 0,
    'bind-address': '127.0.0.1',
    'secure-port': LOCAL_API_PORT,
    'advertise-address': ADDRESS,
    'service-cluster-ip-range': '10.43.0.0/24',
    'tls-cert-file': SERVING.cert,
    'tls-private-key-file': SERVING.key,
    'token-auth-file': `${RUN}/tokens`,
    'anonymous-auth': false,
    'authorization-mode': 'AlwaysAllow',
    'service-account-issuer': 'https://127.0.0.1',
    'service-account-key-file': SERVER_CA.cert,
    'service-account-signing-key-file': SERVER_CA.key,
    'runtime-config': UNUSED_GROUPS.map((group) => `${group}=false`),
    'disable-admission-plugins': UNUSED_PLUGINS,
    'enable-priority-and-fairness': false,
    'watch-cache': false,
    profiling: false,
  });
  await retry('the API server', () => request('GET', '/readyz'));
  if (!HAS_WORKLOADS) return;
  const flags = { kubeconfig: COMPONENT_KUBECONFIG, 'secure-port': 0, 'leader-elect-retry-period': '4s' };
  superviseProgram('kube-controller-manager', { ...flags, controllers: CONTROLLERS });
  superviseProgram('kube-scheduler', flags);
}
