import { execFileSync } from 'node:child_process';
import { realpathSync, rmSync } from 'node:fs';
import { onTestFinished, vi } from 'vitest';
import { GitHubRepository } from '#workstation/environment/github-cli.js';
import { draftWorkflow } from '#workstation/init/workflow/draft-workflow.js';
import { DEFAULT_NAMES } from '#workstation/init/workflow/workflow-names.js';
import { Checkout } from '#workstation/inventory-editor/checkout.js';
import { readProject } from '#workstation/inventory-editor/project.js';
import { commitOf, NO_INPUTS } from '../../../helpers/commit-files.js';
import { Protection } from '../../../helpers/github-protection.js';
import { temporaryFolder } from '../../../helpers/temporary.js';
import { writeFiles } from '../layouts.js';

export function repositoryWith(settings: Partial<Protection>, isAdministrator = true, server = 'github.com') {
  const protection = Object.assign(new Protection(), settings);
  const github = new GitHubRepository(server, { full_name: 'octo/fleet', default_branch: 'main' });
  vi.spyOn(github, 'send').mockImplementation(async (method, path) => {
    const [status, answer] = protection.answer(method, path.split('?')[0], {}, isAdministrator);
    if (status !== 200) throw new Error(`${answer.message} (HTTP ${status})`);
    return answer;
  });
  return github;
}

/** The workflow that init drafts for inventory.yml. Without `protection`, it does not ask GitHub. */
export async function draftFor(
  protection: Partial<Protection> | null,
  { server = 'github.com', files = {}, vaultPassword = null, sops = undefined, options = {} } = {},
): Promise<string> {
  const root = realpathSync(await temporaryFolder('draft'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const all = { 'inventory.yml': 'server: { hosts: { n1: } }\nagent: { hosts: { n2: } }\n', ...files };
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  writeFiles(root, all);
  const inputs = { ...NO_INPUTS, inventory: 'inventory.yml', vaultPassword, sops };
  const project = await readProject(new Checkout(root), commitOf(all), inputs);
  const session = {
    io: { temp: root, logger: { debug() {} } },
    checkout: project.checkout,
    options,
    questions: null,
    settings: { vaultPassword, becomePassword: null },
  };
  const given = { network: 'public', action: 'OWNER/fleet-role@SHA', branch: 'main', sshUser: 'ops' };
  const github = protection && repositoryWith(protection, true, server);
  return (await draftWorkflow(session, github, project, DEFAULT_NAMES, given)).text;
}
