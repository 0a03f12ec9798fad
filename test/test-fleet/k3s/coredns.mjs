// The cluster's DNS. Kubernetes schedules and replaces its pod as it does k3s's CoreDNS, but the pod answers no query.

import { kubeletVersion } from './release.mjs';

const IMAGE = process.env.STAND_IN_DNS_IMAGE ?? 'localhost/fleet-role-workload:1';
const POD_LABELS = { 'k8s-app': 'kube-dns' };
const LABELS = { ...POD_LABELS, 'kubernetes.io/name': 'CoreDNS' };
const SELECTOR = { matchLabels: POD_LABELS };
const READY_PORT = 8181;
/** The delay stands for the pull of the image and for CoreDNS's first list of Services. */
const SCRIPT = `trap exit TERM; (/busybox sleep 3; /busybox httpd -f -p ${READY_PORT}) & wait`;

const toleration = (role) => ({ key: `node-role.kubernetes.io/${role}`, operator: 'Exists', effect: 'NoSchedule' });
const spread = (topologyKey, whenUnsatisfiable) => ({
  topologyKey,
  whenUnsatisfiable,
  maxSkew: 1,
  labelSelector: SELECTOR,
});

const podSpec = () => ({
  priorityClassName: 'system-cluster-critical',
  nodeSelector: { 'kubernetes.io/os': 'linux' },
  tolerations: [{ key: 'CriticalAddonsOnly', operator: 'Exists' }, toleration('control-plane'), toleration('master')],
  topologySpreadConstraints: [
    spread('kubernetes.io/hostname', 'DoNotSchedule'),
    spread('topology.kubernetes.io/zone', 'ScheduleAnyway'),
  ],
  dnsPolicy: 'Default',
  containers: [
    {
      name: 'coredns',
      image: IMAGE,
      imagePullPolicy: 'Never',
      command: ['/busybox', 'sh', '-c', SCRIPT],
      // A real release changes the image's tag. The test fleet has no registry, so this changes the template instead.
      env: [{ name: 'RELEASE', value: kubeletVersion() }],
      resources: { requests: { cpu: '100m', memory: '70Mi' } },
      readinessProbe: { tcpSocket: { port: READY_PORT }, periodSeconds: 2, timeoutSeconds: 30 },
    },
  ],
});

export const dnsObjects = () => [
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'coredns', namespace: 'kube-system', labels: LABELS },
    spec: {
      selector: SELECTOR,
      // With the default of one replica, a rollout removes the old pod before the new one is ready.
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
      revisionHistoryLimit: 0,
      template: { metadata: { labels: POD_LABELS }, spec: podSpec() },
    },
  },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: {
      name: 'kube-dns',
      namespace: 'kube-system',
      labels: { ...LABELS, 'kubernetes.io/cluster-service': 'true' },
    },
    spec: {
      selector: POD_LABELS,
      clusterIP: '10.43.0.10',
      ports: [{ name: 'dns', port: 53, protocol: 'UDP' }],
    },
  },
];
