// Shows that a node can start a pod. After some upgrades, the old pods keep running, but new ones get no network
// (k3s issue 10869). Few pods move under systemd, so no workload would reveal that.
//
// The kubelet sets up a pod's network sandbox before it looks for the image. The trial pod has no image, so it goes from
// ContainerCreating to ErrImageNeverPull, and nothing is pulled or run. It belongs to a Job with a deadline, so that
// Kubernetes deletes it if the run is killed.

import { randomUUID } from 'node:crypto';
import { oneLine } from '#adapters/hosts/remote/output.js';
import { runningTime } from '#adapters/os/running-time.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { valueOr } from '#core/state/observed/known.js';
import { isActivePod, SYSTEM_NAMESPACE } from '#core/state/pods/workloads.js';
import type { Servers } from '../kubectl/failover.js';
import { create } from '../kubectl/kubectl.js';
import { poll } from '../kubectl/poll.js';
import { runQuery } from '../kubectl/query.js';
import { table } from '../kubectl/table.js';
import type { StepOptions } from '../options.js';
import { podQuery } from './workloads.js';

const LABEL = 'fleet-role/trial';
const IN_NAMESPACE = `--namespace=${SYSTEM_NAMESPACE}`;
/** Without a pod or a word from the kubelet by then, admission has probably rejected the pod. */
const SILENCE_SECONDS = 60;

/** Fails only if the kubelet has reported that it cannot create the pod's sandbox. */
export async function startTrialPod(servers: Servers, node: string, options: StepOptions): Promise<StepResult> {
  const id = randomUUID();
  const [created] = await servers.run([create(buildJob(id, node, options.stepTimeoutSeconds + SILENCE_SECONDS))]);
  if (created?.kind !== 'ok') return OK;
  const silenceEndsAt = runningTime(options) + Math.min(SILENCE_SECONDS, options.stepTimeoutSeconds) * 1000;
  let error = '';
  const result = await poll(options.stepTimeoutSeconds, options, async () => {
    const [pod] = valueOr(await runQuery(servers, podQuery(`--selector=${LABEL}=${id}`)), []);
    if (pod && (!isActivePod(pod) || !['', 'ContainerCreating'].includes(pod.waitingReason))) return OK;
    if (pod) error = (await readSandboxError(servers, pod.uid)) || error;
    if (error === '' && runningTime(options) >= silenceEndsAt) return OK;
    options.progress(`Waiting for ${node} to start a pod.`);
    return failed(`${node} cannot start a pod on its new release. The kubelet reports: ${error}`);
  });
  await servers.execute(['delete', 'jobs.batch,pods', IN_NAMESPACE, `--selector=${LABEL}`, '--wait=false']);
  return result;
}

/** Empty if there is none. A network plugin's error can have several lines, so the output is not parsed as a table. */
async function readSandboxError(servers: Servers, uid: string): Promise<string> {
  const selector = `--field-selector=involvedObject.uid=${uid},reason=FailedCreatePodSandBox`;
  const [events] = await servers.run([{ args: ['get', 'events', IN_NAMESPACE, selector, table(['.message'])] }]);
  return events?.kind === 'ok' ? oneLine(events.text.split('\n', 1).join()) : '';
}

/** The pod meets the Pod Security Standard `restricted`. */
function buildJob(id: string, nodeName: string, activeDeadlineSeconds: number): object {
  const labels = { [LABEL]: id };
  const securityContext = {
    runAsNonRoot: true,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    seccompProfile: { type: 'RuntimeDefault' },
  };
  const spec = {
    nodeName,
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 0,
    automountServiceAccountToken: false,
    tolerations: [{ operator: 'Exists' }],
    containers: [{ name: 'trial', image: 'fleet-role.invalid/trial', imagePullPolicy: 'Never', securityContext }],
  };
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: `fleet-role-trial-${id.slice(0, 8)}`, namespace: SYSTEM_NAMESPACE, labels },
    spec: {
      activeDeadlineSeconds,
      backoffLimit: 0,
      ttlSecondsAfterFinished: 0,
      template: { metadata: { labels }, spec },
    },
  };
}
