import { expect, onTestFinished, test } from 'vitest';
import { inventory } from '../../helpers/unreachable-fleet.js';
import { unwrapped, Workstation } from '../../helpers/workstation.js';

test.each([['plan'], ['apply', '--yes', '--ssh-config=none'], ['status', '--ssh-config=none']])(
  '%s warns, also without an edit, while the playbook would remove the guards',
  { timeout: 60_000 },
  async (...args) => {
    const user = await Workstation.create();
    onTestFinished(() => user.close());
    await user.commit({ 'hosts.yml': inventory(['n1']), 'group_vars/all.yml': 'fleet_role_enabled: true\n' });
    const { stdout, stderr } = await user.run(args);
    expect(unwrapped(stdout + stderr)).toMatch(
      /group_vars\/all\.yml:1.* would remove the guards from n1|remove the guards from n1.*group_vars\/all\.yml:1/,
    );
    expect(unwrapped(stdout + stderr)).toContain(
      `github_runner_cluster_compose_files: "{{ ['docker-compose.fleet-role.yml'] if`,
    );
  },
);
