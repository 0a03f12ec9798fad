// Shows that a node can start a pod. After some upgrades, the old pods keep running, but new ones get no network
// (k3s issue 10869). Few pods move under systemd, so no workload would reveal that.
//
// The kubelet sets up a pod's network sandbox before it looks for the image. The trial pod has no image, so it goes from
// ContainerCreating to ErrImageNeverPull, and nothing is pulled or run. It belongs to a Job with a deadline, so that
// Kubernetes deletes it if the run is killed.

import { randomUUID } from 'node:crypto';
import { oneLine } from '#adapters/hosts/remote/output.js';
import { runningTime } from '#adapters/os/running-time.js';
import type { Trial } from '#core/operations/step.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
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
/** A webhook whose pod has just been evicted rejects every pod for a while. The Job's controller tries again. */
const ADMISSION_SECONDS = 60;

/** Passes once the pod has its sandbox, or if admission is seen to reject a first one or its Job. */
export async function tryPod(servers: Servers, node: string, kind: Trial, options: StepOptions): Promise<StepResult> {
  const { stepTimeoutSeconds, workloads } = options;
  const id = randomUUID();
  const name = `fleet-role-trial-${id.slice(0, 8)}`;
  const patience = workloads.wasTrialRejected ? 0 : Math.min(ADMISSION_SECONDS, stepTimeoutSeconds);
  const patienceEndsAt = runningTime(options) + patience * 1000;
  let [hasJob, rejection] = [false, ''];
  const result = await poll(stepTimeoutSeconds, options, async () => {
    const [created] = hasJob ? [] : await servers.run([create(buildJob(name, id, node, stepTimeoutSeconds + 60))]);
    hasJob = created === undefined || created.kind === 'ok' || created.why.includes('(AlreadyExists)');
    const pods = await runQuery(servers, podQuery(`--selector=${LABEL}=${id}`));
    rejection = '';
    if (pods.kind === 'unknown') return failed(`Could not list the pods: ${pods.why}`);
    const pod = pods.value.find(isActivePod) ?? pods.value[0];
    if (pod && isActivePod(pod) && !['', 'ContainerCreating'].includes(pod.waitingReason)) return OK;
    if (!hasJob && created?.kind === 'refused') rejection = created.why;
    else if (!pod) rejection = await readEvent(servers, `involvedObject.name=${name},reason=FailedCreate`);
    if (rejection !== '' && kind === 'first' && runningTime(options) >= patienceEndsAt) return OK;

    options.progress(`Waiting for ${node} to start a pod.`);
    if (!pod || (isActivePod(pod) && pod.waitingReason === ''))
      return failed(`${node} has not begun to start a pod on its new release${rejection && `: ${rejection}`}`);
    // A network plugin may take minutes to give up, and the kubelet has no event until then.
    const event = await readEvent(servers, `involvedObject.uid=${pod.uid},reason=FailedCreatePodSandBox`);
    const silence = isActivePod(pod) ? 'Its network plugin seems to hang' : 'The kubelet has rejected the pod';
    const cause = event ? `The kubelet reports: ${event}` : `${silence}, so read the k3s log there`;
    return { ok: false, reason: `${node} cannot start a pod on its new release. ${cause}`, failsTrial: true };
  });
  await servers.execute(['delete', 'jobs.batch,pods', IN_NAMESPACE, `--selector=${LABEL}`, '--wait=false']);
  if (!result.ok || rejection === '' || workloads.wasTrialRejected) return result;
  workloads.wasTrialRejected = true;
  return { ok: true, rejection };
}

/** Empty if there is none. A network plugin's error can have several lines, so the output is not parsed as a table. */
async function readEvent(servers: Servers, fields: string): Promise<string> {
  const selector = `--field-selector=${fields}`;
  const [events] = await servers.run([{ args: ['get', 'events', IN_NAMESPACE, selector, table(['.message'])] }]);
  return events?.kind === 'ok' ? oneLine(events.text.split('\n', 1).join()) : '';
}

/** The pod meets the Pod Security Standard `restricted`. */
function buildJob(name: string, id: string, nodeName: string, activeDeadlineSeconds: number): object {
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
    metadata: { name, namespace: SYSTEM_NAMESPACE, labels },
    spec: { activeDeadlineSeconds, ttlSecondsAfterFinished: 0, template: { metadata: { labels }, spec } },
  };
}
