import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { WORKFLOW_PATH } from '#workstation/init/workflow/render-workflow.js';
import { command } from '../helpers/command.js';
import { plainEvent, pushEvent } from '../helpers/events.js';
import { withPlaybookLines } from '../helpers/playbook-lines.js';
import { encrypted } from '../helpers/playbooks.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { AGENT_PLAYBOOK } from '../test-fleet/tools/k3s-ansible.js';
import { writeFiles } from '../workstation/init/layouts.js';
import type { NewUser } from './new-user.js';

// An owner follows examples/workflow, and finishes a setting of the agents from the form. act and Ansible are real.

const PASSWORD = 'password-of-the-vault';
const ANSIBLE = '/opt/fleet-role-ansible/bin';

/** Stands in for `python3 -m venv DIRECTORY`. Its pip reaches no index, and links to the installed Ansible instead. */
const PYTHON = `#!/bin/sh -e
[ "$1 $2" = '-m venv' ]
mkdir -p "$3/bin"
printf '#!/bin/sh\\nln -s ${ANSIBLE}/ansible* "\${0%%/*}"\\n' >"$3/bin/pip"
chmod +x "$3/bin/pip"
`;
const GALAXY = 'namespace: k3s\nname: orchestration\nversion: 1.3.0\nreadme: README.md\nauthors: []\n';

/** Returns the collection's source, as `ansible-galaxy` takes it, and a directory with `python3`. */
async function createStandIns(): Promise<{ source: string; programs: string }> {
  const folder = await temporaryFolder('playbook');
  onTestFinished(() => rm(folder, { recursive: true }));
  writeFiles(folder, { 'galaxy.yml': GALAXY, 'playbooks/site.yml': AGENT_PLAYBOOK, 'bin/python3': PYTHON });
  const script = `chmod +x bin/python3; git init -q; git add .
    git -c user.name=a -c user.email=a@example.org commit -qm Release; git rev-parse HEAD`;
  const commit = await command('sh', ['-ec', script], { cwd: folder });
  return { source: `git+file://${folder},${commit.trim()}`, programs: join(folder, 'bin') };
}

/** The workstation's commit has to be applied, and becomes `main`. The agent has joined with `agentToken`. */
export async function expectFormToRunPlaybook(newUser: NewUser, agent: string, agentToken: string): Promise<void> {
  const { fleet, origin, workstation: user } = newUser;
  const { source, programs } = await createStandIns();
  // The installed Ansible has no plugin for SOPS, so the login user is repeated here.
  const variables =
    'ansible_user: fleet\nagent_config_yaml: |\n  token: {{ joins_with }}\n  kubelet-arg: max-pods=200\n';
  await user.git('switch', '--quiet', '--force-create', 'main');
  await user.commit({
    'ansible/group_vars/agent/main.yml': variables,
    'ansible/group_vars/agent/vault.yml': encrypted(`joins_with: ${agentToken}\n`, PASSWORD),
  });
  await user.git('push', '--quiet', 'origin', 'main');
  const replies = [
    ['Vault password', `${PASSWORD}\r`],
    ['Continue?', '\r'],
  ] as const;
  const { code, output } = await user.terminal(['init', '-J', ...newUser.sshConfig], replies);
  expect(code, output).toBe(0);
  const { before } = await newUser.github.merge();
  await user.git('switch', '--quiet', 'main');
  await user.git('pull', '--quiet', 'origin', 'main');

  const edited = withPlaybookLines(`${await user.git('show', `HEAD:${WORKFLOW_PATH}`)}\n`);
  await user.commit({ [WORKFLOW_PATH]: edited.replace(/git\+https:\S+/, source) });
  await user.git('push', '--quiet', 'origin', 'main');
  const after = await user.git('rev-parse', 'HEAD');
  const applied = await newUser.workflow(pushEvent({ before, after }));
  expect(applied).toContain('only-outdated: true');
  expect(applied).not.toContain('Success - Main Install Ansible');

  const form = { mode: 'restart', 'only-outdated': 'true' };
  const log = await newUser.workflow(plainEvent('workflow_dispatch', after), form, programs);
  expect(log).toMatch(new RegExp(`${agent} +: ok=1 +changed=1`));
  expect(origin.github.checkRuns.at(-1)).toMatchObject({ title: `Done: Your command ran for ${agent}.` });
  expect(await fleet.kubectl(`get node ${agent} -o yaml`)).toContain('max-pods=200');
  expect(await fleet.machine(agent).read('/etc/rancher/k3s/config.yaml')).toContain(`token: ${agentToken}`);
  expect(log).not.toContain(agentToken);
}
