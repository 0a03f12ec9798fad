// The image and the manifests of the pods that tests run.

import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { command } from '../helpers/command.js';
import { docker } from '../helpers/docker.js';
import { staticBusybox } from '../helpers/stand-in.js';

/** A static /busybox that sleeps until it is stopped. k3s/config/containerd.toml also uses it for pod sandboxes. */
export const WORKLOAD_IMAGE = 'localhost/fleet-role-workload:1';
/** k3s imports the archives in this directory when it starts. */
export const IMAGE_ARCHIVE = '/var/lib/rancher/k3s/agent/images/workload.tar';
/** A runner's job ends when a file with the runner's name appears in this directory of its node. */
export const FINISHED_JOBS = '/run/finished-jobs';

export const PODS = '/api/v1/namespaces/default/pods';
export const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
export const DAEMON_SETS = '/apis/apps/v1/namespaces/default/daemonsets';
export const STATEFUL_SETS = '/apis/apps/v1/namespaces/default/statefulsets';
export const DNS_DEPLOYMENT = '/apis/apps/v1/namespaces/kube-system/deployments/coredns';
export const DNS_PODS = '/api/v1/namespaces/kube-system/pods?labelSelector=k8s-app=kube-dns';
export const RUNNERS = '/apis/actions.github.com/v1alpha1/namespaces/default/ephemeralrunners';
export const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

export interface Pod {
  readonly name: string;
  readonly uid: string;
  readonly node: string | null;
  readonly phase: string;
  readonly isTerminating: boolean;
}

export interface PodObject {
  readonly metadata: { readonly name: string; readonly uid: string; readonly deletionTimestamp?: string };
  readonly spec: { readonly nodeName?: string };
  readonly status: {
    readonly phase: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

export function podOf({ metadata: { name, uid, deletionTimestamp }, spec, status }: PodObject): Pod {
  return {
    name,
    uid,
    node: spec.nodeName ?? null,
    phase: status.phase,
    isTerminating: deletionTimestamp !== undefined,
  };
}

export async function saveWorkloadImage(archive: string): Promise<void> {
  const start = `CMD ${JSON.stringify(['/busybox', 'sh', '-c', 'trap exit TERM; /busybox sleep 86400 & wait'])}`;
  const script = 'docker image inspect "$0" || tar -C "$(dirname "$1")" -ch busybox | docker import -c "$2" - "$0"';
  const lock = join(tmpdir(), 'fleet-role-workload.lock');
  await command('flock', [lock, 'sh', '-c', script, WORKLOAD_IMAGE, await staticBusybox(), start]);
  await docker(['save', '-o', archive, WORKLOAD_IMAGE]);
}

export const CLAIM_SPEC = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } };
const CONTAINER = { name: 'main', image: WORKLOAD_IMAGE, imagePullPolicy: 'Never' };
const POD_SPEC = {
  automountServiceAccountToken: false,
  terminationGracePeriodSeconds: 2,
  tolerations: [{ key: 'node-role.kubernetes.io/master', operator: 'Exists' }],
};

/** The EphemeralRunner resource of Actions Runner Controller, without a schema. */
export const RUNNER_DEFINITION = {
  metadata: { name: 'ephemeralrunners.actions.github.com' },
  spec: {
    group: 'actions.github.com',
    scope: 'Namespaced',
    names: { plural: 'ephemeralrunners', kind: 'EphemeralRunner' },
    versions: [
      {
        name: 'v1alpha1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
};

export function busyRunner(name: string): object {
  const status = { runnerId: 1, jobRequestId: 1 };
  return { apiVersion: 'actions.github.com/v1alpha1', kind: 'EphemeralRunner', metadata: { name }, status };
}

export function runnerPod(name: string, nodeName: string): object {
  const job = ['/busybox', 'sh', '-c', 'until [ -e "/jobs/$0" ]; do /busybox sleep 1; done', name];
  return {
    metadata: { name, labels: { app: name, 'actions-ephemeral-runner': 'True' } },
    spec: {
      ...POD_SPEC,
      nodeName,
      restartPolicy: 'Never',
      containers: [{ ...CONTAINER, command: job, volumeMounts: [{ name: 'jobs', mountPath: '/jobs' }] }],
      volumes: [{ name: 'jobs', hostPath: { path: FINISHED_JOBS, type: 'DirectoryOrCreate' } }],
    },
  };
}

export function deployment(name: string, preferredNode: string): object {
  const labels = { app: name };
  const preference = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [preferredNode] }] };
  const affinity = { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }] } };
  const template = { metadata: { labels }, spec: { ...POD_SPEC, affinity, containers: [CONTAINER] } };
  return { metadata: { name }, spec: { replicas: 1, selector: { matchLabels: labels }, template } };
}

/** The selector and pod template of a workload whose pods have the label `app`. */
export function podTemplate(app: string, container: object = {}, spec: object = {}): object {
  const template = {
    metadata: { labels: { app } },
    spec: { ...POD_SPEC, containers: [{ ...CONTAINER, ...container }], ...spec },
  };
  return { selector: { matchLabels: { app } }, template };
}

/** A pod without a controller. With an `owner` of that kind, it stands for a controller's pod. */
export function singlePod(name: string, spec: object, container: object = {}, owner?: object): object {
  const { template } = podTemplate(name, container, spec);
  const ownerReferences = owner && [{ name, uid: '1', controller: true, ...owner }];
  return { metadata: { ...template.metadata, name, ownerReferences }, spec: template.spec };
}

/** The fleet's API server has no Jobs, so a pod with this owner stands for a Job's. */
export const JOB = { apiVersion: 'batch/v1', kind: 'Job' };

/** Two replicas on different nodes, each of which takes this long to become ready. It has no budget. */
export function slowDeployment(name: string, initialDelaySeconds: number): object {
  const term = { labelSelector: { matchLabels: { app: name } }, topologyKey: 'kubernetes.io/hostname' };
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
  const readinessProbe = {
    exec: { command: ['/busybox', 'true'] },
    initialDelaySeconds,
    periodSeconds: 5,
    timeoutSeconds: 30,
  };
  return { metadata: { name }, spec: { replicas: 2, ...podTemplate(name, { readinessProbe }, { affinity }) } };
}

/** On a node that has this release of the stand-in, its probe passes ten more times, and so fails after 50 seconds. */
export function daemonSetBrokenBy(name: string, release: string): object {
  const script =
    '/busybox grep -qF "$0" /host/k3s || exit 0; echo >>/dev/shm/probes; [ $(/busybox wc -l </dev/shm/probes) -le 10 ]';
  const exec = { command: ['/busybox', 'sh', '-c', script, release] };
  const readinessProbe = { exec, periodSeconds: 5, failureThreshold: 1, timeoutSeconds: 30 };
  const container = { readinessProbe, volumeMounts: [{ name: 'bin', mountPath: '/host' }] };
  const volumes = [{ name: 'bin', hostPath: { path: '/usr/local/bin' } }];
  return { metadata: { name }, spec: podTemplate(name, container, { volumes }) };
}

/** A StatefulSet with one pod, which appends a line to the file `starts` in its volume of the default class. */
export function statefulSet(name: string, spec: object = {}): object {
  const script = 'trap exit TERM; echo started >>/data/starts; /busybox sleep 86400 & wait';
  const container = { command: ['/busybox', 'sh', '-c', script], volumeMounts: [{ name: 'data', mountPath: '/data' }] };
  const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: CLAIM_SPEC }];
  return { metadata: { name }, spec: { ...podTemplate(name, container, spec), volumeClaimTemplates } };
}
