import { afterAll, beforeAll, expect } from 'vitest';
import { plainEvent, pushEvent } from '../helpers/events.js';
import { createAgeKey } from '../helpers/sops.js';
import { TestUser } from '../helpers/test-user.js';
import type { UnreachableFleet } from '../helpers/unreachable-fleet.js';
import { unwrapped, type Workstation } from '../helpers/workstation.js';
import type { Fleet } from '../test-fleet/fleet.js';
import { leftoverKeys } from './leftover-keys.js';
import { INVENTORY, NewUser } from './new-user.js';
import { hasReceived, recordSessions } from './received.js';
import { stages } from './scenario.js';
import { expectFormToRunPlaybook } from './workflow-playbook.js';

// From an inventory to an adopted cluster: a user without root installs fleet-role, logs in to gh, runs init and merges.
// act runs the workflow.

const AGENT_TOKEN = 'only-for-agents';
const S3_KEY = 'key-of-the-snapshot-bucket';
const stage = stages();

let newUser: NewUser;
let fleet: Fleet;
let origin: UnreachableFleet;
let user: Workstation;
let account: TestUser;
let ageKey: string;

/** The login user is stored under SOPS instead. */
const inventory = (roles = {}) => fleet.inventory(roles).replace(/^ *ansible_user: .*\n/m, '');

beforeAll(async () => {
  account = await TestUser.create({ root: false, sudo: 'none' });
  newUser = await NewUser.create(
    {
      tool: 'k3s-ansible',
      servers: 1,
      agents: 1,
      k3sConfig: ({ role }) =>
        role === 'server' ? { 'agent-token': AGENT_TOKEN, 'etcd-s3-secret-key': S3_KEY } : { token: AGENT_TOKEN },
    },
    account,
  );
  ({ fleet, origin, workstation: user } = newUser);
  const { key, encrypt } = await createAgeKey(user);
  ageKey = key;
  expect(inventory()).not.toContain('ansible_user');
  await user.commit({
    [INVENTORY]: inventory(),
    'ansible/group_vars/all.sops.yml': await encrypt('ansible_user: fleet\n'),
  });
  await user.git('push', '--quiet', 'origin', 'main');
  await recordSessions(fleet.machine('mini-2'));
});
afterAll(async () => {
  await newUser?.close();
  await account?.remove();
});

const status = async () => JSON.parse((await user.run(['status', '--json'])).stdout).clusters[0];

stage('init refuses an inventory that contradicts the running cluster', async () => {
  await user.write(INVENTORY, inventory({ 'mini-1': 'agent', 'mini-2': 'server' }));
  expect(await user.run(['init', '--yes', '--observe'])).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('role-differs'),
  });
  await user.write(INVENTORY, inventory());
  expect(await user.git('status', '--porcelain')).toBe('');
});

stage('init opens a pull request that plans the adoption, and tests the access', async () => {
  const output = await newUser.init(['Age key', `${ageKey}\r`]);
  expect(output).not.toContain('Warning:');
  expect(await user.git('status', '--porcelain')).toBe('');
  expect(origin.github.checkRuns.at(-1)).toMatchObject({
    name: `fleet-role status ${INVENTORY}`,
    conclusion: 'success',
  });
  expect(origin.github.comments).toMatchObject([{ body: expect.stringContaining('Start managing') }]);
  expect(origin.github.comments[0].body).not.toMatch(/connection settings|cannot reach|encrypted/);
});

stage('a dry run works before the merge, and nothing is adopted', async () => {
  const event = plainEvent('workflow_dispatch', await user.git('rev-parse', 'HEAD'), 'refs/heads/fleet-role-init');
  expect(await newUser.workflow(event, { mode: 'dry-run' })).toContain('result=planned');
  expect(await status()).toMatchObject({
    lastApplied: { state: 'none' },
    hosts: [{ guards: 'none' }, { guards: 'none' }],
  });
});

stage('one merge adopts the cluster', async () => {
  const { before, after } = await newUser.github.merge();
  expect(await newUser.workflow(pushEvent({ before, after }))).toContain('result=applied');
  expect(await status()).toMatchObject({
    healthy: true,
    lastApplied: { commit: after },
    hosts: [{ guards: 'active' }, { guards: 'active' }],
  });
});

stage("no command so far, nor drift, a dry run or a refused move, sends the agent a server's secret", async () => {
  const agent = fleet.machine('mini-2');
  expect(await user.run(['drift'])).toMatchObject({ code: 0 });
  // Only a server on etcd can be moved.
  await fleet
    .machine('mini-1')
    .run("echo 'cluster-init: true' >>/etc/rancher/k3s/config.yaml && systemctl restart k3s");
  await fleet.untilVoters(['mini-1']);
  await fleet.until('the cluster is healthy', async () => (await status()).healthy);
  const dropIns = '/etc/systemd/system/k3s-agent.service.d';
  await agent.run(
    `mkdir -p ${dropIns} && cat >${dropIns}/site.conf && systemctl daemon-reload`,
    '[Service]\nExecStopPost=/bin/sync\n',
  );
  const swapped = (await user.git('show', `HEAD:${INVENTORY}`)).replace(/(?<=^ {4})(?:server|agent)(?=:)/gm, (group) =>
    group === 'server' ? 'agent' : 'server',
  );
  await user.commit({ [INVENTORY]: swapped });
  const { code, stdout, stderr } = await user.run(['apply', '--dry-run']);
  expect(code, stdout + stderr).toBe(0);
  expect(unwrapped(stdout)).toContain('Promote mini-2');
  expect.soft(unwrapped(stdout)).toContain('mini-1 would get ExecStopPost=/bin/sync');
  const data = '/var/lib/rancher/k3s/server';
  await agent.run(`mkdir -p ${data} && mount -t tmpfs -o size=8m tmpfs ${data}`);
  expect(await user.run(['apply', '--yes'])).toMatchObject({ code: 1, stdout: expect.stringContaining('disk-space') });

  // The adoption has sent this line in base64, which shows that the search works.
  expect(await hasReceived(agent, 'ExecCondition=/bin/sh /etc/github-runner')).toBe(true);
  for (const secret of [fleet.cluster.token, S3_KEY]) expect(await hasReceived(agent, secret), secret).toBe(false);
});

stage('with an agent token, the demoted server has no CA key left, and can be promoted again', async () => {
  await fleet.machine('mini-2').run('umount /var/lib/rancher/k3s/server');
  const moves = [
    ['mini-1', 'mini-2'],
    ['mini-2', 'mini-1'],
  ];
  const manifests = '/var/lib/rancher/k3s/server/manifests';
  for (const [agent, server] of moves) {
    await fleet.machine(agent).run(`mkdir -p ${manifests} && echo '# only on ${agent}' >${manifests}/own.yaml`);
    const { code, stdout, stderr } = await user.run(['apply', '--yes']);
    expect(code, stdout + stderr).toBe(0);
    expect.soft(unwrapped(stdout)).toMatch(new RegExp(`permanently deletes .* on ${agent}\\..*Drained`));
    expect.soft(unwrapped(stdout)).not.toMatch(/keys stay|server token/);
    expect(await fleet.voters(server)).toEqual([server]);
    expect(await fleet.ready(server)).toEqual(['mini-1', 'mini-2']);
    expect.soft(await leftoverKeys(fleet, 'k3s-ansible', agent, server)).toBe('');
    expect.soft(unwrapped(stdout)).toContain(`manifests stay on ${agent}, in ${manifests}.demoted`);
    await fleet.machine(agent).run(`grep -q 'only on ${agent}' ${manifests}.demoted/own.yaml`);
    await user.git('revert', '--no-edit', 'HEAD');
  }
});

stage("with the example's lines, the form brings a setting to the agent through Ansible", async () => {
  // The previous stage has ended with a move that it has not applied.
  await user.git('reset', '--hard', 'HEAD^');
  await expectFormToRunPlaybook(newUser, 'mini-2', AGENT_TOKEN);
});
