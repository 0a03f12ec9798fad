import { explainTimeout } from '../diagnosis/views/waits.js';
import type { Host } from '../fleet/fleet.js';
import type { Note } from '../operations/refusal.js';
import type { Step } from '../operations/step.js';
import { isHostStep, isRunnerStep, restartsService } from '../operations/step-properties.js';
import { failed, OK, type StepResult } from '../operations/step-result.js';
import { apiServersFor, awaitedHosts, watchedServers } from '../plan/watched-servers.js';
import { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { RETIRED_STORAGE } from '../state/node-storage.js';
import { recoveryFilesOf } from '../state/recovery-history.js';
import { isMaintenance } from '../state/run.js';
import { overrideOf } from '../state/turn-checks.js';
import { reachBeforeWriting } from './join-url-checks.js';
import { executeRunnerStep, withCheckpoints } from './maintenance.js';
import { observe } from './observe.js';
import type { StepContext } from './step-context.js';

export async function executeStep(step: Step, context: StepContext): Promise<StepResult> {
  const host = context.facts.hosts.find(({ name }) => name === step.host);
  if (host === undefined) throw new Error(`A step targets ${step.host}, which is not in this cluster.`);
  const recorded = await recordBaselineOfUndrained(step, host, context);
  if (!recorded.ok) return recorded;
  // A drain can take hours, so the checks before the restart need a new observation of every host.
  const isTurn = isMaintenance(context.facts.state.intent) || host.pendingActivation !== null;
  if (step.action === 'drain' && isTurn) context.observations.clear();
  return withCheckpoints(step, host, context, async () => {
    const { clock, debug } = context.clients;
    const startedAt = clock();
    const result = await dispatch(step, host, context);
    debug?.(`${step.action} ${step.host} took ${clock() - startedAt} ms`);
    return result;
  });
}

/** A drain records the baseline itself. */
async function recordBaselineOfUndrained(step: Step, host: HostFacts, context: StepContext): Promise<StepResult> {
  const { nodeName } = host.host;
  if (!restartsService(step) || host.did('drain') || !host.isInService || nodeName === null) return OK;
  return context.clients.cluster.recordBaseline(apiServersFor(context.facts, host.name), nodeName);
}

async function dispatch(step: Step, host: HostFacts, context: StepContext): Promise<StepResult> {
  const { facts, clients, observations, holdsLock } = context;
  if (isRunnerStep(step)) return executeRunnerStep(step, host, context);
  if (step.action === 'snapshot') return saveSnapshot(host.host, context);
  if (!isHostStep(step)) {
    // The way to a new server's kubectl is known only once its service has been observed.
    const isObserved = observations.has(step.host) && host.isUp('server');
    if (step.action === 'await-ready' && step.role === 'server' && !isObserved) await clients.hosts.observe(host.host);
    const watched = watchedServers(facts, step).map((each) => each.host);
    const result = await clients.cluster.executeStep(
      apiServersFor(facts, step.host),
      step,
      host.host.nodeName,
      watched,
    );
    if (result.ok || !result.hasTimedOut) return result;
    if (step.action === 'await-workloads') return reportUnready(step, result.reason, context);
    return failed(`${result.reason} ${await observeCause(awaitedHosts(facts, step), context)}`);
  }
  const { hosts } = clients;
  // Without the lock, only the marker on the host shows that another run has begun.
  const cached = holdsLock ? observations.get(step.host) : undefined;
  const current = cached ?? (await hosts.observe(host.host));
  if (current.kind !== 'reached') return failed(current.message);
  if (current.services.kind === 'known' && recoveryFilesOf(current).marker?.run !== host.recovery.marker?.run)
    return failed(`Another run has begun, taken over or ended a recovery on ${step.host}.`);
  if (current.services.kind === 'unknown' && !holdsLock) return failed(current.services.why);
  const reached = await reachBeforeWriting(facts, step, clients);
  if (!reached.ok) return reached;
  const like = 'like' in step ? facts.hosts.find(({ name }) => name === step.like) : undefined;
  observations.delete(step.host);
  const result = await hosts.executeStep(host.host, step, current, like?.host ?? null);
  if (step.action === 'carry-volumes' && result.ok && !result.wasIdle) context.notes.push(describeCopy(step));
  return result;
}

function describeCopy({ host, role }: Step & { readonly action: 'carry-volumes' }): Note {
  const former = role === 'server' ? 'agent' : 'server';
  const message = `The local-path volumes on ${host} were copied to its ${role}. The originals stay in ${RETIRED_STORAGE} in the ${former}'s data directory until you delete them: see docs/role-change.md#volumes.`;
  return { code: 'leftover-volumes', message, hosts: [host] };
}

function reportUnready(
  step: Step & { readonly action: 'await-workloads' },
  reason: string,
  { notes }: StepContext,
): StepResult {
  const message = `${reason} "kubectl describe pod" shows why a pod is not ready.`;
  if (step.ifUnready === 'fails') return failed(`${message} To continue regardless, add ${overrideOf('workloads')}.`);
  notes.push({ code: 'workloads-not-ready', message, hosts: [step.host] });
  return OK;
}

/** The API shows only that a node is missing. The hosts show why. */
async function observeCause(names: readonly string[], { facts, clients }: StepContext): Promise<string> {
  const { desired, intent, observed } = facts.state;
  const others = new Map([...observed.hosts].filter(([name]) => !names.includes(name)));
  const now = new Facts({ desired, intent, observed: await observe(desired, clients, observed, others) });
  return explainTimeout(now, facts, names);
}

async function saveSnapshot(server: Host, { clients, notes, snapshots }: StepContext): Promise<StepResult> {
  const result = await clients.cluster.snapshot(server, server.nodeName ?? server.name);
  if (result.kind === 'failed') return failed(result.reason);
  const pruning = result.pruneError === null ? '' : ` Older snapshots were not pruned (${result.pruneError}).`;
  const message = `An etcd snapshot was saved on ${server.name}: ${result.location}.${pruning}`;
  snapshots.push(`${server.name}:${result.location}`);
  notes.push({ code: 'snapshot-saved', message, hosts: [server.name] });
  return OK;
}
