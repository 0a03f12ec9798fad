// `fleet-role recover HOST` rebuilds the control plane of a cluster that has lost quorum from one server, or from a
// snapshot on it. With `allow-rollback`, it restores a snapshot on a working cluster too. In order, it:
//
// 1. checks that the host is a server of a managed cluster, and that the commit is the one that the operator means;
// 2. observes the hosts, inspects their datastores, and plans;
// 3. asks for the cluster's name, unless `confirm` gives it;
// 4. stops the servers, resets the cluster on the host, and joins the other servers to it;
// 5. verifies that all servers hold the same data.
//
// With `abandon`, it gives up an unfinished recovery instead. `planRecovery` decides the steps.

import { randomUUID } from 'node:crypto';
import { UserError } from '#core/messages/errors.js';
import { optionValue } from '#core/messages/option-names.js';
import type { PlanInput } from '#core/plan/inputs/plan-inputs.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { adviseAfterFailure } from '#core/plan/recovery/after-failure.js';
import { EXPERIMENTAL_RECOVERY_NOTICE } from '#core/report/commands/recover.js';
import { buildDocument } from '#core/report/document.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import type { Failure, RunReport } from '#core/report/run-report.js';
import { SAME_COMMAND } from '#core/report/summary/unfinished-run.js';
import type { Settings } from '#core/settings/settings.js';
import { factsOf, planAssessed } from '#engine/reconcile/assess/assess.js';
import type { Clients } from '#engine/reconcile/clients.js';
import type { RunFailure } from '#engine/reconcile/executor/ending.js';
import { applyCluster } from '#engine/reconcile/executor/execute.js';
import { skipLeaderless } from '#engine/reconcile/observe/leaderless.js';
import {
  assessRecovery,
  type RecoveryAssessment,
  type RecoveryOptions,
} from '#engine/reconcile/recovery/gather-evidence.js';
import { adviseOnDivergence, verifyReplication } from '#engine/reconcile/recovery/verify-replication.js';
import { checkSource, describeRiskOfRecording } from './commit-checks/local-commit.js';
import { askForName, refuseAsUnconfirmed, requireManagedAndNamed } from './confirmation/confirm-destructive.js';
import { withClients } from './execution/clients.js';
import { adviseRetry, toFailure } from './execution/failures.js';
import { type CommandContext, createPreview, createReport } from './invocation/context.js';
import { findClusterOfHost } from './invocation/select-clusters.js';

export async function recover(context: CommandContext): Promise<RunReport> {
  const { settings, io } = context;
  const declared = selectCluster(context);
  const { name } = declared.desired.cluster;
  await checkSource(context);
  return withClients({ ...context, inputs: [declared] }, async (access) => {
    let report: (() => RunReport) | null = null;
    const showWait = (waitsFor: string, waitLimit?: number): void => {
      // The first observation may have to wait too, as for a server that has crashed lately. It has no plan to report.
      if (report === null) io.wait?.(waitsFor, waitLimit);
      else io.progress(report, { waitsFor, waitLimit });
    };
    const clients = skipLeaderless(access.clients(showWait));
    const observe = async (input: PlanInput, options: RecoveryOptions): Promise<RecoveryAssessment> =>
      assessRecovery(await access.assess(input, clients), options, clients);

    // The first observation chooses the recovery. The later ones get its request, so that they continue the same one.
    let assessment = await io.during(`Observing ${name}`, () => observe(declared, createRecoveryOptions(settings)));
    const { request } = assessment;
    const plan = planAssessed(assessment);
    report = () => createReport(context, [plan]);
    const preview = createPreview(context, [plan]);
    if (settings.dryRun || plan.steps.length === 0 || io.signal.aborted)
      return { ...preview, cancelled: io.signal.aborted };

    if (settings.confirm === null) {
      const risk = await describeRiskOfRecording(context);
      const warning = risk === null ? EXPERIMENTAL_RECOVERY_NOTICE : `${EXPERIMENTAL_RECOVERY_NOTICE} ${risk}`;
      const question = `${warning} ${settings.abandon ? 'Abandon the recovery of' : 'Recover'} ${name}?`;
      const isConfirmed = await askForName(io, preview, question, name);
      if (!isConfirmed) return createPreview(context, [refuseAsUnconfirmed(plan)]);
      // Quorum may have returned while the prompt was waiting.
      assessment = await io.during(`Observing ${name}`, () => observe(declared, request));
    } else {
      // No prompt shows the plan, so it goes to the log.
      io.logger.info(toTerminal(buildDocument(preview), { columns: 80, colours: false }));
    }

    const result = await io.during('Checking the cluster', () =>
      applyCluster(assessment, {
        ...clients,
        assess: (input) => observe(input, request),
        signal: io.signal,
        retryTimeoutSeconds: settings.stepTimeout,
        progress(current, change) {
          report = () => createReport(context, [current()]);
          io.progress(report, { change });
        },
      }),
    );

    const failures = result.failures.map((failure) => describeFailure(failure, assessment));
    const hasFinished = !io.signal.aborted && failures.length === 0 && result.plan.refusals.length === 0;
    if (hasFinished && !settings.abandon)
      failures.push(...(await verifyVoters(context, clients, declared, result.plan)));
    return { ...createReport(context, [result.plan]), failures, isFinished: true, cancelled: io.signal.aborted };
  });
}

/** @throws UserError unless the host is a server of a managed cluster, which `confirm` names if it is set. */
function selectCluster(context: CommandContext): PlanInput {
  const input = findClusterOfHost(context);
  const { host, abandon, snapshot } = context.settings;
  const { servers, valid } = input.desired.cluster;
  if (valid && !abandon && !servers.includes(host ?? ''))
    throw new UserError(
      `${host} is declared as an agent. If this commit is not the latest, pull first. Otherwise, recover from one of the servers: ${servers.join(', ')}.${snapshot === null ? '' : ' Copy the snapshot there first.'}`,
    );
  requireManagedAndNamed(context, input);
  return input;
}

/** `run` identifies this run in the markers that it writes on the hosts, so that it notices a takeover by another. */
export function createRecoveryOptions({ snapshot, allowRollback, abandon, stepTimeout }: Settings): RecoveryOptions {
  const rewinds = snapshot !== null && allowRollback;
  return { run: randomUUID(), snapshot, rewinds, abandons: abandon, timeoutSeconds: stepTimeout };
}

/** Returns a failure unless the voters at the end of the `executed` plan hold the same data. */
async function verifyVoters(
  { io }: CommandContext,
  clients: Clients,
  { desired }: PlanInput,
  executed: ClusterPlan,
): Promise<readonly Failure[]> {
  const voters = executed.steps.findLast((step) => step.voters !== null)?.voters?.after ?? [];
  const servers = desired.cluster.hosts.filter(({ name }) => voters.includes(name));
  const verified = await io.during('Verifying the replication', () => verifyReplication(servers, clients));
  if (verified.ok) return [];
  return [{ step: null, cause: verified.reason, fix: adviseOnDivergence(), isFinal: true }];
}

/** After most failures, the same command continues the recovery. `adviseAfterFailure` knows the exceptions. */
function describeFailure(failure: RunFailure, assessment: RecoveryAssessment): Failure {
  const { request } = assessment;
  const advice = failure.kind === 'step' ? adviseAfterFailure(factsOf(assessment), request, failure.step) : null;
  if (advice !== null) return { ...toFailure(failure, advice[0]), alternative: advice[1], isFinal: true };
  const alternative = request.abandons ? undefined : `To give the recovery up, add ${optionValue('abandon', true)}.`;
  return { ...toFailure(failure, adviseRetry(SAME_COMMAND)), alternative };
}
