import type { Change } from '#core/fleet/diff/change.js';
import type { Host, Service } from '#core/fleet/fleet.js';
import type { Problem, Warning } from '#core/messages/problem.js';
import type { Note, Refusal } from '#core/operations/refusal.js';
import { formatActionCommands, MANUAL } from '#core/operations/remedy.js';
import type { Impact } from '#core/plan/outline/impact.js';
import { type ClusterPlan, type Plan, toleranceOf } from '#core/plan/plan.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import type { CheckOutcome } from '#core/preflight/check.js';
import { quorumOf } from '#core/state/etcd/members.js';
import { describeStep } from '../step-descriptions.js';

/**
 * Version 1 of the `plan` output, as specified by `docs/plan.schema.json`. An unreadable cluster has only `problems`.
 * An invalid cluster has no changes, steps or refusals.
 */
export function planToJson({ mode, base, head, inventory, observed, clusters }: Plan): object {
  return {
    version: 1,
    mode,
    base,
    head,
    inventory,
    observed,
    clusters: clusters.map((cluster) => clusterToJson(cluster, observed)),
  };
}

function clusterToJson(
  { cluster, preview, base, purpose, impact, changes, steps, refusals, notes, preflight, drift }: ClusterPlan,
  observed: boolean,
): object {
  const { name, valid, isEnabled, datastore, bootstrap, servers, problems, warnings, hosts } = cluster;
  return {
    name,
    valid,
    base,
    preview,
    controller: isEnabled,
    datastore,
    bootstrap,
    servers,
    problems: problems.map(inventoryProblemToJson),
    warnings: warnings.map(inventoryProblemToJson),
    hosts: hosts.map((host) => hostToJson(host, isEnabled === true)),
    purpose: purpose.map(({ kind, hosts, isResumed = false }) => ({ kind, hosts, resumed: isResumed })),
    impact: impactToJson(impact),
    changes: changes.map(changeToJson),
    steps: steps.map((step) => stepToJson(step, observed)),
    refusals: refusals.map(refusalToJson),
    notes: notes.map(noticeToJson),
    ...(drift && { drift: { severity: drift.severity, servers: drift.servers } }),
    preflight: {
      ran: preflight.ran,
      results: preflight.results.map(checkToJson),
      waivedFor: preflight.waivedFor ?? [],
    },
  };
}

function impactToJson({ drained, restarted, stopped, started, interrupted, availability }: Impact): object {
  return { drained, restarted, stopped, started, interrupted, lowestTolerance: availability?.lowestTolerance ?? null };
}

function inventoryProblemToJson({ code, message, file, line, hosts }: Problem | Warning): object {
  return { code, message, file, line, hosts };
}

function hostToJson(host: Host, isEnabled: boolean): object {
  const { name, nodeName, address, role, bootstrap, joinUrl, tlsSans, eligible, pinned, runtime, directory } = host;
  const { type, host: connectionHost, port, user, become } = host.connection;
  return {
    name,
    nodeName,
    address,
    role,
    bootstrap,
    joinUrl,
    tlsSans,
    eligible,
    pinned,
    runtime,
    // The key file and SSH options are omitted because they describe the runner, not the fleet.
    connection: { type, host: connectionHost, port, user, become },
    directory,
    file: host.location.file,
    line: host.location.line,
    composeProject: host.composeProject,
    publishesLabels: isEnabled || eligible === true || pinned,
    roleFile: isEnabled ? role : null,
    joinUrlFile: isEnabled ? host.joinUrlFile : null,
  };
}

function changeToJson({ host, kind, cause, role, joinUrl }: Change): object {
  const { commit, file, line, reason } = cause;
  return { host, kind, cause: { commit, file, line, reason }, role, joinUrl };
}

function stepToJson(step: PlannedStep, observed: boolean): object {
  const { number, action, host, state, why, voters } = step;
  const voterCounts = voters && {
    before: voters.before,
    after: voters.after,
    healthy: voters.healthy,
    quorum: quorumOf(voters.after.length),
    tolerance: toleranceOf(voters),
  };
  return {
    number,
    action,
    host,
    role: 'role' in step ? step.role : null,
    state,
    words: describeStep(step),
    why,
    voters: voterCounts,
    service: serviceOf(step),
    value: findStepValue(step, observed),
    detail: `${describeStep(step)}. ${why}`,
  };
}

function serviceOf(step: PlannedStep): Service | null {
  if (!('role' in step) || step.action === 'write-role') return null;
  return step.role === 'server' ? 'k3s' : 'k3s-agent';
}

/** What the step writes or waits for. A fenced host has an empty role file. */
function findStepValue(step: PlannedStep, observed: boolean): string | null {
  if (step.action === 'write-role') return step.role === 'nobody' ? '' : step.role;
  if (step.action === 'clean-node') return step.of === 'removal' ? 'stale' : 'server';
  if (step.action === 'set-datastore-aside') return 'db';
  if ('version' in step) return step.version ?? null;
  if ('url' in step) return step.url;
  // An offline plan has only placeholders for cluster IDs and member names.
  if (!observed) return null;
  if ('identity' in step) return step.identity;
  return 'member' in step ? step.member : null;
}

function checkToJson({ code, status, effect, hosts, evidence, fix }: CheckOutcome): object {
  return { code, status, effect, hosts, evidence, fix };
}

function noticeToJson({ code, message, hosts }: Refusal | Note): object {
  return { code, message, hosts };
}

function refusalToJson(refusal: Refusal): object {
  const { remedy = MANUAL } = refusal;
  return { ...noticeToJson(refusal), commands: formatActionCommands(remedy.actions), remedy };
}
