import { PREFIX } from '#core/fleet/variables.js';
import { formatList } from '#core/text/lists.js';
import type { Login } from '../access/logins.js';
import { reads } from '../access/secret-store.js';
import type { DraftedWorkflow } from '../workflow/draft-workflow.js';
import { HOSTED, hostsLabels, isHosted, type Labels } from '../workflow/runners.js';
import type { Step } from './common-steps.js';
import { findHeadscaleBootstrap, headscalePolicySteps } from './headscale-steps.js';
import { RUNNER_TAG, sshGrant } from './ssh-grant.js';

/** What the user should settle about the runner's route before init changes anything. */
export function routeDoubts(workflow: DraftedWorkflow, isPrivate: boolean): readonly Step[] {
  const { project, names, spec, access, text, isProtected } = workflow;
  const { network, runsOn = HOSTED, branch } = spec;
  if (network === 'self-hosted' && !isPrivate)
    return [
      [
        "This repository is public, so anyone's pull request can target the runner that gets the key. Choose another route with --network.",
      ],
    ];
  const steps: Step[] = [];
  if (isProtected && network !== 'terminal' && !isHosted(hostsLabels(spec)))
    steps.push([
      `A workflow on any branch can use your runner, and leave a program there that takes the key. Go on only if each job gets a fresh runner, or if its runner group admits only ${names.path} on ${branch}. Otherwise, choose another route with --network.`,
    ]);
  if (!joinsMesh(text)) return steps;
  const url = `HEADSCALE_URL${names.suffix}`;
  if (isProtected && reads(text, url))
    steps.push([
      `Every writer can edit the variable ${url}, and so have the Headscale key sent to another server. To avoid that, run init again with the URL in ${PREFIX}headscale_url, in the group_vars of your hosts.`,
    ]);
  if (!isHosted(runsOn))
    steps.push([
      `Each job logs the runner's machine in to the mesh and out again. If ${runsOn} is on the mesh already, that would disconnect it: run init again with --runs-on, but without --network.`,
    ]);
  if (network === 'headscale' && findHeadscaleBootstrap(project))
    steps.push(...headscalePolicySteps(project, access.logins, branch));
  return steps;
}

/** The entries for an access policy that is not in the repository, and that init therefore cannot check. */
export function policySteps({ project, spec, access, text }: DraftedWorkflow): readonly Step[] {
  if (!joinsMesh(text)) return [];
  if (spec.network === 'tailscale') return [grantStep(access.logins)];
  const isExternal = spec.network === 'headscale' && !findHeadscaleBootstrap(project);
  return isExternal ? headscalePolicySteps(project, access.logins, spec.branch) : [];
}

function joinsMesh(workflow: string): boolean {
  return workflow.includes('tailscale/github-action');
}

export function registrationStep(labels: Labels): Step {
  return [
    `The workflow needs a runner labelled ${formatList(labels)}. If it has none, an administrator registers one under the repository's Settings > Actions > Runners, and adds "--labels ${labels}" to config.sh. It must reach the hosts, and may be on one of them, but not in a pod of this cluster.`,
  ];
}

function grantStep(logins: readonly Login[]): Step {
  const { grant, names } = sshGrant(logins, 'tag:HOSTS');
  const replace = names.length === 0 ? '' : ` Replace tag:HOSTS with the tag or the addresses of ${formatList(names)}.`;
  return [
    `Add these entries to your Tailscale policy, so that the runner may reach the hosts.${replace} LAN addresses also need a subnet router. Tailscale SSH needs a rule under "ssh", and admits the runner only to hosts that have a tag.`,
    `"tagOwners": {"${RUNNER_TAG}": ["autogroup:admin"]},`,
    `"grants": [${grant}],`,
  ];
}
