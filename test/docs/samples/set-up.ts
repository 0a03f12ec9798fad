// The screen of a whole set-up on simulated hosts. git is real. GitHub accepts everything, and so do the hosts' files,
// because this is only a sample: test/e2e/init-github.e2e.ts tests the steps with the real gh and sshd.

import { vi } from 'vitest';
import { GitHubRepository } from '#workstation/environment/github-cli.js';
import * as authorizedKeys from '#workstation/init/access/authorized-keys.js';
import * as knownHosts from '#workstation/init/access/known-hosts.js';
import * as workflowKey from '#workstation/init/access/workflow-key.js';
import * as workflowRuns from '#workstation/init/pull-request/workflow-runs.js';
import type { Session } from '../session.js';

export function runSetUp(session: Session, options = ''): Promise<string> {
  session.shell(`git clone -q --bare . ../origin; git remote add origin ../origin
    git config user.name docs; git config user.email docs@example.org`);
  const prepare = () => {
    vi.spyOn(GitHubRepository, 'open').mockResolvedValue({
      name: 'octo/fleet',
      defaultBranch: 'main',
      isPrivate: true,
      isProtected: async () => false,
      list: async () => [],
      send: async () => ({ html_url: 'https://github.com/octo/fleet/pull/1' }),
      setSecret: async () => {},
      lacksAction: async () => false,
      hasRunner: async () => true,
    });
    vi.spyOn(workflowKey, 'generateKey').mockReturnValue({ publicKey: 'ssh-ed25519 AAAA…', privateKey: '' });
    vi.spyOn(authorizedKeys, 'editAuthorizedKeys').mockImplementation(async (_, logins) =>
      logins.map((login) => ({ login, isVerified: true, isChanged: true, problem: null, tagged: [] })),
    );
    vi.spyOn(knownHosts, 'updateKnownHosts').mockResolvedValue({ text: 'keys', missing: [] });
    for (const name of ['awaitPlan', 'testAccess'])
      vi.spyOn(workflowRuns, name).mockResolvedValue({ conclusion: 'success' });
  };
  return session.run(`init ${options}`.trim(), { prepare, env: { ANSIBLE_REMOTE_USER: 'fleet' } });
}
