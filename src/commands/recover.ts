import { randomUUID } from 'node:crypto';
import { UserError } from '../errors.js';
import { optionValue } from '../options.js';
import { makePlan } from '../plan/make-plan.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { PlanInput } from '../plan/plan-inputs.js';
import { adviseAfterFailure } from '../plan/recovery/after-failure.js';
import type { RunFailure } from '../reconcile/ending.js';
import { applyCluster } from '../reconcile/execute.js';
import { skipLeaderless } from '../reconcile/leaderless.js';
import { assessRecovery, type RecoveryAssessment } from '../reconcile/recovery.js';
import { DIVERGENCE_ADVICE, verifyReplication } from '../reconcile/replication.js';
import { documentOf } from '../report/document.js';
import { EXPERIMENTAL } from '../report/recovery.js';
import type { Failure, RunReport } from '../report/run.js';
import { toTerminal } from '../report/terminal.js';
import { Facts } from '../state/facts.js';
import { toFailure } from './apply.js';
import { withClients } from './clients.js';
import { type CommandContext, createReport } from './context.js';
import { askForName, clusterOfHost, requireManagedAndNamed, unconfirmed } from './destructive.js';
import { checkSource } from './source.js';

/** Rebuilds the control plane of a cluster that has lost quorum from one server, or from a snapshot on it. */
export async function recover(context: CommandContext): Promise<RunReport> {
  const { settings, io } = context;
  const declared = selectCluster(context);
  const { name } = declared.desired.cluster;
  await checkSource(context);
  return withClients({ ...context, inputs: [declared] }, async (access) => {
    const { snapshot, abandon: abandons, stepTimeout: timeoutSeconds } = settings;
    const options = { run: randomUUID(), snapshot, abandons, timeoutSeconds };
    const reportOf = (current: ClusterPlan): RunReport => createReport(context, [current]);
    const preview = (current: ClusterPlan): RunReport => ({ ...reportOf(current), dryRun: true, isFinished: true });
    const clients = skipLeaderless(
      access.clients((waitsFor, waitLimit) => io.progress({ ...reportOf(plan), waitsFor, waitLimit })),
    );

    const observe = async (): Promise<RecoveryAssessment> =>
      assessRecovery(await access.assess(declared, clients), options, clients);
    let assessment = await io.during(`Observing ${name}`, observe);
    let plan = makePlan(assessment.input, assessment.intent, assessment.observed);
    const { request } = assessment;
    const assess = async (input: PlanInput): Promise<RecoveryAssessment> =>
      assessRecovery(await access.assess(input, clients), request, clients);
    if (settings.dryRun || plan.steps.length === 0 || io.signal.aborted)
      return { ...preview(plan), cancelled: io.signal.aborted };

    if (settings.confirm !== null)
      io.logger.info(toTerminal(documentOf(preview(plan)), { columns: 80, colours: false }));
    else {
      const question = `${EXPERIMENTAL} ${abandons ? 'Abandon the recovery of' : 'Recover'} ${name}?`;
      if (!(await askForName(io, preview(plan), question, name))) return preview(unconfirmed(plan));
      // Quorum may have returned while the prompt was waiting.
      assessment = await io.during(`Observing ${name}`, () => assess(declared));
    }
    const applied = await io.during('Checking the cluster', () =>
      applyCluster(assessment, {
        ...clients,
        assess,
        signal: io.signal,
        retryTimeoutSeconds: timeoutSeconds,
        progress(current) {
          plan = current;
          io.progress(reportOf(plan));
        },
      }),
    );
    const failures = applied.failures.map((each) => withAdvice(each, assessment));
    if (!abandons && !io.signal.aborted && failures.length + applied.plan.refusals.length === 0) {
      const voters = applied.plan.steps.findLast((step) => step.voters !== null)?.voters?.after ?? [];
      const servers = declared.desired.cluster.hosts.filter((host) => voters.includes(host.name));
      const verified = await io.during('Verifying the replication', () => verifyReplication(servers, clients));
      if (!verified.ok)
        failures.push({ step: null, reason: verified.reason, advice: DIVERGENCE_ADVICE, isFinal: true });
    }
    return { ...reportOf(applied.plan), failures, isFinished: true, cancelled: io.signal.aborted };
  });
}

function withAdvice(failure: RunFailure, { input, intent, observed, request }: RecoveryAssessment): Failure {
  const facts = new Facts({ desired: input.desired, intent, observed });
  const advice = failure.kind === 'step' ? adviseAfterFailure(facts, request, failure.step) : null;
  if (advice !== null) return { ...toFailure(failure, advice), isFinal: true };
  const effect = request.abandons
    ? ''
    : `, which continues the recovery. To give it up, add ${optionValue('abandon', true)}`;
  return toFailure(failure, `Fix the cause and run the same command again${effect}.`);
}

/** @throws UserError unless the host is a server of a managed cluster, which `confirm` names if it is set. */
function selectCluster(context: CommandContext): PlanInput {
  const input = clusterOfHost(context);
  const { host, abandon } = context.settings;
  const { servers, valid } = input.desired.cluster;
  if (valid && !abandon && !servers.includes(host ?? ''))
    throw new UserError(`${host} is declared as an agent. Recover from one of the servers: ${servers.join(', ')}.`);
  requireManagedAndNamed(context, input);
  return input;
}
