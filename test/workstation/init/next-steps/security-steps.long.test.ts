import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { WORKFLOW_PATH } from '#workstation/init/workflow/render-workflow.js';
import { ROOT, unwrapped, Workstation } from '../../../helpers/workstation.js';
import { INI } from '../layouts.js';

const COMMIT = 'a'.repeat(40);

async function setUp() {
  const user = await Workstation.create();
  onTestFinished(() => user.close());
  await user.commit({ 'hosts.ini': INI });
  const init = async (...args: readonly string[]): Promise<string> => {
    const passwords = ['FLEET_ROLE_VAULT_PASSWORD=one', 'FLEET_ROLE_BECOME_PASSWORD=two'];
    const { code, stdout, stderr } = await user.run(
      ['init', '--yes', '--network', 'tailscale', ...args],
      '.',
      passwords,
    );
    expect(code, stderr).toBe(0);
    return unwrapped(stdout);
  };
  return { user, init, workflow: () => readFileSync(join(user.repository, WORKFLOW_PATH), 'utf8') };
}

test('an installed release pins itself, and names every secret that it needs', async () => {
  const { user, init, workflow } = await setUp();
  const release = join(user.home, 'release');
  for (const path of ['dist', 'action.yml']) cpSync(join(ROOT, path), join(release, path), { recursive: true });
  const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const origin = { repository: 'github:octo/fleet-role', gitHead: COMMIT };
  await user.write(join(release, 'package.json'), JSON.stringify({ ...manifest, ...origin }));
  await user.install(release);
  const printed = await init();
  expect(workflow()).toContain(`uses: octo/fleet-role@${COMMIT}\n`);
  expect(printed).toContain(
    'needs FLEET_SSH_KEY, FLEET_KNOWN_HOSTS, FLEET_VAULT_PASSWORD, FLEET_BECOME_PASSWORD, TS_OAUTH_CLIENT_ID and TS_OAUTH_SECRET.',
  );
  expect(printed).not.toMatch(/full commit SHA/);
});

test('init advises pinning a tag, also in a workflow that the user has edited', async () => {
  const { user, init, workflow } = await setUp();
  expect(await init('--action', 'octo/fleet-role@v1')).toContain('pin octo/fleet-role@v1 to a full commit SHA');

  const edited = workflow()
    .replace(/github-action@.*/, 'github-action@v4')
    .replace('  plan:\n', `$&    env:\n      KEY: \${{ secrets.AGE_KEY }}\n`);
  await user.write(WORKFLOW_PATH, edited);
  const printed = await init();
  expect(printed).toContain('pin octo/fleet-role@v1 and tailscale/github-action@v4 to');
});
