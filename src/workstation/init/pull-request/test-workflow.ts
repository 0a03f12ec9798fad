// The last step of the set-up: the pull request's plan has to pass, and the workflow has to reach the hosts.

import { quote } from 'shlex';
import { UserError } from '#core/messages/errors.js';
import { say, show } from '#workstation/terminal/print.js';
import type { KeyOutcome } from '../access/authorized-keys.js';
import type { SecretStore } from '../access/secret-store.js';
import { stepBlocks } from '../next-steps/common-steps.js';
import { policySteps, registrationStep } from '../next-steps/network-steps.js';
import { actionAccessAdvice } from '../next-steps/workflow-steps.js';
import type { InitSession } from '../session.js';
import type { DraftedWorkflow } from '../workflow/draft-workflow.js';
import { hostsLabels } from '../workflow/runners.js';
import type { Proposal } from './open-pull-request.js';
import { awaitPlan, hasFailed, type Run, type RunTarget, readFailure, testAccess } from './workflow-runs.js';

/** A manual run of the user's own workflow could do anything, such as rejoin a server. */
export function canTest({ isGenerated, spec }: DraftedWorkflow): boolean {
  return isGenerated && spec.network !== 'terminal';
}

/** An environment rejects the pull request's branch, and admitting it even briefly would give every writer the key. */
export function isTestedByMerge({ spec }: DraftedWorkflow, proposal: Proposal | null): boolean {
  return proposal !== null && spec.environment !== undefined;
}

export async function testWorkflow(
  { checkout, progress }: InitSession,
  workflow: DraftedWorkflow,
  proposal: Proposal | null,
  store: SecretStore,
  outcomes: readonly KeyOutcome[],
): Promise<void> {
  const { spec, names, access, project } = workflow;
  const { github } = store;
  const branch = proposal?.head ?? spec.branch;
  const target: RunTarget = { github, path: names.path, branch, commit: checkout.git('rev-parse', 'HEAD') ?? '' };
  const scope = `--repo ${checkout.originName()}${spec.environment === undefined ? '' : ` --env ${quote(spec.environment)}`}`;
  const ifWrong = `init keeps the stored secrets. To correct one, run "gh secret set NAME ${scope}".`;
  const expectSuccess = async (what: string, start: () => Promise<Run | null>, ifNoReport: string): Promise<void> => {
    const passed = (run: Run | null): string | undefined =>
      run === null || hasFailed(run) ? undefined : `The ${what} passed on ${branch}`;
    const run = await progress.during(`Waiting for the ${what} on GitHub`, start, passed);
    if (run === null)
      return say(
        `GitHub cannot run the ${what} until ${names.path} is on ${github.defaultBranch}. After that merge, pull and run init again to test it.`,
      );
    if (!hasFailed(run)) return;
    const reason = await readFailure(github, run);
    say(...(reason ?? [`The job left no report, so read its log. ${ifNoReport}`]));
    if (reason?.some((line) => /sudo|Vault|SOPS/.test(line))) say(ifWrong);
    throw new UserError(`The ${what} failed: ${run.html_url}\nFix that, and run this again.`);
  };

  if (proposal !== null)
    await expectSuccess('plan', () => awaitPlan(target, proposal.existing), actionAccessAdvice(spec));
  if (!canTest(workflow)) return;
  const labels = hostsLabels(spec);
  if (spec.network === 'self-hosted' && !(await github.hasRunner(labels))) show(stepBlocks([registrationStep(labels)]));
  if (isTestedByMerge(workflow, proposal))
    return say(
      `Only ${spec.branch} can use the environment ${spec.environment}, so the merge tests the access to the hosts.`,
    );
  const hasNewHost = outcomes.some(({ isChanged }) => isChanged);
  if (hasNewHost && proposal === null) show(stepBlocks(policySteps(workflow)));
  // On the fleet branch, an earlier manual run may have been any command.
  const validSince = proposal === null || hasNewHost ? Number.POSITIVE_INFINITY : (await store.load()).updatedAt;
  // The status of a cluster with a dead server is a failure, even if this pull request replaces that server.
  const mode = access.logins.some(({ isLost }) => isLost) ? 'dry-run' : 'status';
  await expectSuccess('access test', () => testAccess(target, mode, validSince), ifWrong);
  if (proposal === null && checkout.git('diff', '--name-only', `origin/${branch}`, '--', ...project.source.files))
    say(`Your inventory differs from that on ${branch}, so the test has not covered any host that you are adding.`);
}
