// The steps that let a GitHub-hosted runner join a Headscale network: a key to log in with, and a policy
// that admits it. If the collection (exadev.github_runner) runs Headscale, the steps are spelled out for its setup.

import { join, quote } from 'shlex';
import { allHosts, type Host } from '#core/fleet/fleet.js';
import { PREFIX } from '#core/fleet/variables.js';
import { locationOf } from '#core/messages/problem.js';
import { formatList } from '#core/text/lists.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import type { Login } from '../access/logins.js';
import type { Step } from './common-steps.js';
import { RUNNER_TAG, sshGrant } from './ssh-grant.js';

const POLICY = `${PREFIX}headscale_policy`;

/** A tagged key belongs to no user, and the collection creates none. */
const CREATE_KEY = `headscale preauthkeys create --tags ${RUNNER_TAG} --reusable --ephemeral --expiration 365d`;

/** The bootstrap server of a cluster whose Headscale the collection runs. */
export function findHeadscaleBootstrap({ fleet }: Project): Host | undefined {
  return allHosts(fleet).find(({ bootstrap, headscale }) => bootstrap && headscale !== null);
}

/** The collection's Headscale has no program on the host. It runs in a container, or in a static pod inside one. */
export function headscaleKeyStep(project: Project): Step {
  const bootstrap = findHeadscaleBootstrap(project);
  const purpose = 'create a key for the workflow. It expires in a year';
  if (bootstrap === undefined) return [`On the Headscale server, ${purpose}:`, CREATE_KEY];

  // Headscale runs on the bootstrap server, unless that names another host for it.
  const name = bootstrap.headscale?.host ?? bootstrap.name;
  const setting = (host: string, short: string): string => {
    const found = project.inventory.resolve(host, PREFIX + short);
    return found?.kind === 'known' && typeof found.value === 'string' ? found.value : '';
  };
  const context = setting(name, 'docker_context');
  const docker = context ? ['docker', '--context', context] : ['docker'];
  const exec = (container: string): string => join([...docker, 'exec', container]);
  if (bootstrap.hostsHeadscale) {
    const inPod = `crictl exec "$(crictl ps -q --name "^headscale$")" ${CREATE_KEY}`;
    return [
      `No runner can join while k3s is down on ${name}, so keep a way to run the CLI. On ${name}, ${purpose}:`,
      `${exec(bootstrap.containers.k3s)} sh -c ${quote(inPod)}`,
    ];
  }
  const container = [name, bootstrap.name].map((host) => setting(host, 'headscale_container_name')).find(Boolean);
  return [`On ${name}, ${purpose}:`, `${exec(container ?? 'github-runner-headscale')} ${CREATE_KEY}`];
}

/**
 * The steps that admit the runner. The collection's playbook rewrites the policy on every run, so the grant goes into
 * its variable.
 * @param base the fleet branch.
 */
export function headscalePolicySteps(project: Project, logins: readonly Login[], base: string): readonly Step[] {
  // Headscale rejects a policy with an undefined tag, so a placeholder tag that was left in would stop it. The grant
  // uses "*" instead.
  const { grant, names } = sshGrant(logins, '*');
  const narrowingAdvice =
    names.length === 0
      ? ''
      : ` In the grant for ${RUNNER_TAG}, "*" is every device: replace it with the mesh addresses of ${formatList(names)}.`;
  const entries = [`"tagOwners": {"${RUNNER_TAG}": []},`, `"grants": [${grant}],`];
  const bootstrap = findHeadscaleBootstrap(project);
  if (bootstrap === undefined)
    return [
      [
        `If Headscale has a policy, merge these entries into it. Grants need Headscale 0.29.${narrowingAdvice}`,
        ...entries,
      ],
    ];

  // The collection runs Headscale. The inventory may already replace its default policy.
  const [policy] = project.inventory.valuesOf(bootstrap.name, POLICY);
  const admitsRunner = policy !== undefined && /tag:ci(?![\w-])/.test(JSON.stringify(policy.written));
  if (admitsRunner) return [];
  const edit =
    policy === undefined
      ? "Add this to the group_vars of the cluster's group"
      : `Merge these entries into ${POLICY} (${locationOf(policy)})`;
  const step: Step = [
    `Let the runner reach the hosts. ${edit}, push that to ${base} as a separate commit, and run your playbook. Leave init's variables out of that run: until they are applied, it could recreate containers without a drain.${narrowingAdvice}`,
    ...(policy === undefined ? wholePolicy(grant) : entries),
  ];
  return [step];
}

/** The variable replaces the collection's default, so it repeats the entries that the nodes and pods need. */
function wholePolicy(grant: string): readonly string[] {
  // The names of the collection's variables, which Ansible fills in when it renders this template.
  const tag = `${PREFIX}mesh_tag`;
  const pods = `${PREFIX}pod_cidr`;
  const owner = `${PREFIX}headscale_tag_owner`;
  return [
    `${POLICY}: >-`,
    '  {{ {',
    `  "tagOwners": {"${RUNNER_TAG}": [], ${tag}: [${owner}] | select | list},`,
    `  "autoApprovers": {"routes": {${pods}: [${tag}]} },`,
    `  "grants": [${grant},`,
    `    {"ip": ["*"], "src": [${tag}, ${pods}],`,
    `     "dst": [${tag}, ${pods}]}]`,
    '  } }}',
  ];
}
