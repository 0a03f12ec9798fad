// Dispatches each step that uses the Kubernetes API to the file that implements it.

import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { takeBack, takeOut } from './drain/cordon.js';
import { drain } from './drain/drain-node.js';
import { returnToService } from './drain/uncordon.js';
import {
  awaitVoter,
  cancelMemberRemoval,
  clearRemovalAnnotations,
  confirmMemberRemoved,
  removeServerMetadata,
  requestMemberRemoval,
} from './etcd/members.js';
import { awaitStableVoters } from './etcd/voter-health.js';
import { Servers } from './kubectl/failover.js';
import { deleteNode } from './nodes/delete-node.js';
import { deletePasswordSecret } from './nodes/node-password.js';
import { syncLabels } from './nodes/patch-node.js';
import { awaitNode, recordNodeBeforeRestart } from './nodes/readiness.js';
import { syncTaints } from './nodes/taints.js';
import type { StepOptions } from './options.js';
import { awaitWorkloads } from './pods/await-workloads.js';
import { recordBaseline } from './pods/record-baseline.js';
import { tryPod } from './pods/trial-pod.js';
import type { StepContext } from './step-context.js';

/** Steps are idempotent: one that is already complete succeeds. */
export async function executeStep(context: StepContext, options: StepOptions): Promise<StepResult> {
  const { through, step, node, voters } = context;
  const servers = new Servers(() => through);
  if (step.action === 'settle') return awaitStableVoters(voters, step.seconds, context.watch.health, options);
  if (node === null) return failed(`The node name of ${step.host} is unknown because k3s has never run on it.`);
  // An override accepts what has failed by now, and not what fails while the first drain waits for a job.
  const turn = 'turn' in step ? step.turn : undefined;
  if (turn?.isOverridden && turn.release !== '' && options.workloads.isEmpty)
    await recordBaseline(servers, node, options, turn);
  const tried = 'trial' in step && step.trial ? await tryPod(servers, node, step.trial, options) : OK;
  if (!tried.ok) return tried;
  switch (step.action) {
    case 'drain': {
      // A drain can last for hours, so losing the lock ends it as a cancellation does.
      const { lockLoss } = context;
      const signal = lockLoss === undefined ? options.signal : AbortSignal.any([options.signal, lockLoss]);
      const result = await drain(servers, node, step, { ...options, signal });
      return lockLoss?.aborted ? failed(String(lockLoss.reason)) : result;
    }
    case 'record-node':
      return recordNodeBeforeRestart(servers, node, step.before);
    case 'take-out':
      return takeOut(servers, node, options.clock());
    case 'take-back':
      return takeBack(servers, node, options.run);
    case 'uncordon':
      return { ...tried, ...(await returnToService(servers, node, options, step.precedesWait)) };
    case 'await-workloads':
      return { ...tried, ...(await awaitWorkloads(servers, node, step, options)) };
    case 'remove-member':
      return requestMemberRemoval(servers, node, step.member);
    case 'cancel-removal':
      return cancelMemberRemoval(servers, node);
    case 'confirm-removed':
      return confirmMemberRemoved(context, step.member, options);
    case 'await-voter':
      return awaitVoter(context, step.identity, options);
    case 'await-ready':
      return awaitNode(servers, node, step, context, options);
    case 'clean-node':
      if (step.of === 'removal') return clearRemovalAnnotations(servers, node);
      return removeServerMetadata(servers, node, options);
    case 'sync-labels':
      return syncLabels(servers, node, step);
    case 'sync-taints':
      return syncTaints(servers, node, step);
    case 'reset-node-password':
      return deletePasswordSecret(servers, node);
    case 'delete-node':
      return deleteNode(servers, node, options);
  }
}
