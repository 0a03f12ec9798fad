import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, inject } from 'vitest';
import { parseDocument } from 'yaml';
import type { ActionResult } from '../helpers/action.js';
import { type ActionEvent, plainEvent, pullRequestEvent, pushEvent } from '../helpers/events.js';
import { guideRecipe } from '../helpers/playbooks.js';
import { unwrapped, type Workstation } from '../helpers/workstation.js';
import { runCollectionPlaybook, SHORT_WINDOW } from '../test-fleet/collection-playbook.js';
import type { Fleet, Roles } from '../test-fleet/fleet.js';
import { rejectedOptions } from '../test-fleet/tools/collection-mac.js';
import { BROKEN_DOCKER, type Operator, replaceDeadServer, returnDeadServer } from './dead-server.js';
import { CONTAINERS, fileTimes, lastArguments, OVERRIDE, overrideEntries } from './host-state.js';
import { ADMIN_KUBECONFIGS, leftoverKeys } from './leftover-keys.js';
import { readVolume, writeVolume } from './local-volumes.js';
import { INVENTORY, NewUser } from './new-user.js';
import { collectionProgram } from './playbook-program.js';
import { announcedRestarts, expectQuietPlaybook } from './playbook-run.js';
import { describeRun, expectResult, stages, stepsOf } from './scenario.js';

// The collection's own shape of fleet, with its controller off: Docker on Macs, and Linux agents under systemd. The user
// follows what fleet-role prints, and runs the playbook in between.

const stage = stages();
const isFullSuite = inject('isFullSuite');
/** The full suite has a fourth Mac, which first takes the place of mini-3. */
const DOCKER = ['mini-1', 'mini-2', 'mini-3', ...(isFullSuite ? ['mini-6'] : [])];
const THIRD_SERVER = isFullSuite ? 'mini-6' : 'mini-3';
/** mini-4 is a standby, so the playbook has written a server's configuration there. */
const NATIVE = ['mini-4', 'mini-5'];
const HOSTS = [...DOCKER, ...NATIVE].sort();
const SWAPPED: Roles = isFullSuite ? { 'mini-3': 'agent', 'mini-6': 'server' } : {};
/** The first server becomes an agent, so every other host gets a new join URL. */
const MOVED: Roles = { ...SWAPPED, 'mini-1': 'agent', 'mini-4': 'server' };
const MOVED_SERVERS = ['mini-2', 'mini-4', THIRD_SERVER].sort();
const VARIABLES = 'ansible/group_vars/all.yml';

let newUser: NewUser;
let fleet: Fleet;
let user: Workstation;
let move: ActionResult;
beforeAll(async () => {
  const shape = { servers: 3, agents: HOSTS.length - 3, native: NATIVE, eligible: ['mini-4'], hasController: false };
  newUser = await NewUser.create({ tool: inject('tool'), ...shape });
  ({ fleet, workstation: user } = newUser);
});
afterAll(() => newUser?.close());

/** Per host, a value that changes when its k3s restarts. The collection's other containers do not count. */
async function nodeInstances(): Promise<Record<string, string>> {
  const containers = `$(docker ps --quiet --filter 'name=^/${CONTAINERS.server}(-agent)?$')`;
  const read = async (name: string) => {
    const script = NATIVE.includes(name)
      ? "systemctl show --state=active --property=InvocationID --value 'k3s*.service'"
      : `docker inspect --format '{{.Id}} {{.State.StartedAt}}' ${containers}`;
    return [name, await fleet.machine(name).run(`${script} | grep .`)];
  };
  return Object.fromEntries(await Promise.all(HOSTS.map(read)));
}

/** Asserts that k3s has restarted on exactly these hosts. The message has the last error of any other that has. */
async function expectRestarts(before: Record<string, string>, expected: readonly string[]): Promise<void> {
  const after = await nodeInstances();
  const restarted = HOSTS.filter((name) => after[name] !== before[name]);
  const lastError = async (name: string) =>
    `${name}: ${(await fleet.machine(name).logs(200)).match(/^.*(?:level=fatal|Error).*$/gm)?.at(-1) ?? 'no error'}\n`;
  const errors = await Promise.all(restarted.filter((name) => !expected.includes(name)).map(lastError));
  expect(restarted, `${errors.join('')}k3s restarted on [${restarted}]`).toEqual(expected);
}

async function run(event: ActionEvent, inputs: Record<string, string> = {}): Promise<ActionResult> {
  const ssh = {
    'ssh-private-key': newUser.github.secrets.get('FLEET_SSH_KEY'),
    'ssh-known-hosts': newUser.github.variables.get('FLEET_KNOWN_HOSTS'),
  };
  return newUser.origin.run(event, { inputs: { ...ssh, ...inputs } });
}

const tip = (): Promise<string> => newUser.origin.repository.git('rev-parse', 'main');
const dispatch = async (inputs: Record<string, string>) => run(plainEvent('workflow_dispatch', await tip()), inputs);

/** Commits files to the branch of a pull request. */
async function propose(files: Record<string, string>): Promise<{ baseSha: string; headSha: string }> {
  const headSha = await user.commit(files);
  await user.git('push', '--quiet', 'origin', 'HEAD');
  return { baseSha: await tip(), headSha };
}

async function merge({ baseSha, headSha }: { baseSha: string; headSha: string }): Promise<ActionResult> {
  await newUser.origin.repository.setBranch('main', headSha);
  return run(pushEvent({ before: baseSha, after: headSha }));
}

async function followPurgeAdvice({ log, outputs }: ActionResult): Promise<void> {
  const [, host] = /`mode: purge-keys`, `host: (\S+)`/.exec(unwrapped(log));
  const confirm = JSON.parse(outputs.plan).clusters[0].name;
  expectResult(await dispatch({ mode: 'purge-keys', host, confirm }), 'applied');
}

async function expectHarmlessPlaybookRun(): Promise<void> {
  const before = await nodeInstances();
  await runCollectionPlaybook(fleet, join(user.repository, INVENTORY));
  await expectRestarts(before, []);
  for (const name of DOCKER)
    expect(await overrideEntries(fleet.machine(name)), `COMPOSE_FILE of ${name}`).toHaveLength(1);
  const status = await dispatch({ mode: 'status' });
  const [{ hosts, problems }] = JSON.parse(status.outputs.status ?? '').clusters;
  const guards = hosts.map(({ name, guards }) => `${name} ${guards}`);
  expect(guards, `${status.log}\nguards: ${guards}`).toEqual(HOSTS.map((name) => `${name} active`));
  const messages = problems.filter(({ code }) => code !== 'no-recent-snapshot').map(({ message }) => message);
  expect(messages, messages.join('\n')).toEqual([]);
}

stage('init opens the pull request that adopts the cluster', async () => {
  const output = unwrapped(await newUser.init());
  expect(output).toMatch(/The access test passed.* Merge https.* drains and recreates/);
  expect(output).not.toContain('rollout');
});

stage('the merge adopts it through the generated workflow, and recreates the Docker nodes', async () => {
  const before = await nodeInstances();
  const log = await newUser.workflow(pushEvent(await newUser.github.merge()));
  await expectRestarts(before, DOCKER);
  for (const name of DOCKER) expect.soft(log).toContain(`Cordon ${name}, wait for its runner jobs and drain it`);
  expect.soft(log).not.toContain('--rollout');
  expect(await fleet.kubectl('get nodes -o yaml')).not.toContain('fleet-role/before-restart:');
});

stage('the playbook restarts no node and removes no guard', expectHarmlessPlaybookRun);

stage('the first server then loses its datastore, starts no second cluster, and rejoins by a dispatch', async () => {
  const mac = fleet.machine('mini-1');
  const identity = async (name: string) => (await fleet.get('/api/v1/namespaces/kube-system', name)).metadata.uid;
  const starts = async () => (await mac.run(`docker logs ${CONTAINERS.server} 2>&1`)).split('starts: server').length;
  const [uid, before] = [await identity('mini-2'), await starts()];
  await fleet.loseDatastore('mini-1');
  await fleet.until('k3s has started again', async () => (await starts()) > before);
  expect(await lastArguments(mac, 'server')).toContain('--server https://mini-2');
  expect(await lastArguments(mac, 'server')).not.toContain('--cluster-init');
  const rejoin = await dispatch({ mode: 'rejoin', host: 'mini-1' });
  expectResult(rejoin, 'applied');
  expect([await identity('mini-1'), await fleet.voters('mini-1')]).toEqual([uid, ['mini-1', 'mini-2', 'mini-3']]);
  const settled = DOCKER.filter((name) => !announcedRestarts(rejoin).includes(name));
  await expectQuietPlaybook(fleet, join(user.repository, INVENTORY), settled);
});

if (isFullSuite) {
  stage('a merge moves a server between two Macs, and neither it nor the playbook restarts a third', async () => {
    const before = await nodeInstances();
    const applied = await merge(await propose({ [INVENTORY]: fleet.inventory(SWAPPED) }));
    expectResult(applied, 'applied');
    expect(await fleet.voters('mini-2')).toEqual(['mini-1', 'mini-2', 'mini-6']);
    await expectRestarts(before, ['mini-3', 'mini-6']);
    await followPurgeAdvice(applied);
    await expectHarmlessPlaybookRun();
  });
}

stage('a pull request gets a check run, and its merge moves a server from Docker to systemd', async () => {
  const pullRequest = await propose({ [INVENTORY]: fleet.inventory(MOVED) });
  const planned = await run(pullRequestEvent(pullRequest));
  expectResult(planned, 'planned');
  const checkRun = newUser.origin.github.checkRuns.at(-1);
  expect(checkRun).toMatchObject({ name: 'fleet-role plan', headSha: pullRequest.headSha, conclusion: 'success' });
  expect.soft(checkRun?.title).toMatch(/Promote mini-4.*demote mini-1/);
  expect.soft(checkRun?.summary).not.toContain('rollout: true');
  const before = await nodeInstances();
  move = await merge(pullRequest);
  expectResult(move, 'applied');
  await expectRestarts(before, [...DOCKER, 'mini-4'].sort());
  const drains = (result: ActionResult) => stepsOf(result).filter((step) => step.startsWith('drain'));
  expect.soft(drains(move)).toEqual(drains(planned));
  expect(await fleet.voters('mini-2')).toEqual(MOVED_SERVERS);
  expect(await fleet.ready('mini-2')).toEqual(HOSTS);
});

stage('the advised purge leaves no key, and the playbook then restarts no node and removes no guard', async () => {
  const scan = () => leftoverKeys(fleet, inject('tool'), 'mini-1', 'mini-2');
  const found = await scan();
  for (const name of [/server-ca\.key/, /snap\/db/, /\.yaml/]) expect(found).toMatch(name);
  expect(found.split('\n')).toEqual(expect.arrayContaining(ADMIN_KUBECONFIGS));
  await followPurgeAdvice(move);
  expect.soft(await scan()).toBe('');
  await expectHarmlessPlaybookRun();
});

stage('a dispatched rejoin returns the systemd server to the same cluster', async () => {
  const identity = async (name: string) => (await fleet.get('/api/v1/namespaces/kube-system', name)).metadata.uid;
  const password = () => fleet.machine('mini-4').run('grep . /etc/rancher/node/password');
  const before = [await identity('mini-2'), await password()];
  await fleet.loseDatastore('mini-4');
  expectResult(await dispatch({ mode: 'rejoin', host: 'mini-4' }), 'applied');
  expect(await fleet.voters('mini-4')).toEqual(MOVED_SERVERS);
  expect([await identity('mini-4'), await password()]).toEqual(before);
});

if (isFullSuite) {
  stage("the guide's recipe takes the place of a rollout, and restarts only the nodes that have changed", async () => {
    const sans = 'github_runner_cluster_tls_sans: [mini-2.example.ts.net, api.example.org]\n';
    await newUser.origin.repository.setBranch(
      'main',
      (await propose({ 'ansible/host_vars/mini-2.yml': sans })).headSha,
    );
    const before = await nodeInstances();
    const applied = await dispatch({ mode: 'apply', rollout: 'none' });
    expect
      .soft(unwrapped(applied.log))
      .toMatch(/unless you follow \S*docs\/guide\/run-your-playbook.md#one-node-at-a-time/);
    await fleet.machine('mini-4').run("echo '# outdated' >>/etc/rancher/k3s/server.yaml");
    const program = await user.write('../playbook/ansible-playbook', await collectionProgram(fleet), 0o700);
    const path = `PATH=${dirname(program)}:${dirname(process.execPath)}:${process.env.PATH}`;
    const recipe = guideRecipe('exadev.github_runner.site', INVENTORY);
    const { code, stdout, stderr } = await user.run([...recipe, '--yes', ...newUser.sshConfig], '.', [path]);
    expect(code, stdout + stderr).toBe(0);
    await expectRestarts(before, ['mini-2', 'mini-4']);
    expect(unwrapped(stdout)).toMatch(/k3s restarted on mini-[24] and mini-[24]\. k3s did not restart on mini-6, /);
    await expectHarmlessPlaybookRun();
  });

  const moves: Record<string, Roles> = {
    'a systemd agent that is no standby replaces a Docker server': { ...MOVED, 'mini-6': 'agent', 'mini-5': 'server' },
    'a Docker agent replaces a systemd server, with no systemd agent to copy from': MOVED,
    'the move of the first server is reverted': SWAPPED,
  };
  for (const [title, roles] of Object.entries(moves)) {
    stage(`${title}, and the playbook restarts no node`, async () => {
      const applied = await merge(await propose({ [INVENTORY]: fleet.inventory(roles) }));
      expectResult(applied, 'applied');
      const servers = fleet.declared(roles).nodes.flatMap(({ name, role }) => (role === 'server' ? name : []));
      expect(await fleet.voters('mini-2')).toEqual(servers);
      await followPurgeAdvice(applied);
      await expectHarmlessPlaybookRun();
    });
  }
}

stage('a Mac without Docker is replaced by the command that drift prints, and returns as an agent', async () => {
  const edit = async (args: readonly string[]) => {
    const { code, stdout, stderr } = await user.run(args);
    expect(code, stdout + stderr).toBe(0);
    await newUser.origin.repository.setBranch('main', (await propose({})).headSha);
  };
  const operator: Operator = { fleet, run, tip, edit };
  // The fourth Mac has been an agent before, so both of its containers have volumes, and the server's are current.
  const mac = fleet.machine(THIRD_SERVER);
  if (isFullSuite) await writeVolume(mac, 'server', 'rows');
  await replaceDeadServer(operator, THIRD_SERVER, 'mini-2', BROKEN_DOCKER);
  move = await returnDeadServer(operator, THIRD_SERVER, 'mini-2', BROKEN_DOCKER);
  if (isFullSuite) expect(await readVolume(mac, 'agent')).toContain('rows');
});

if (isFullSuite) {
  stage('after the purge of that Mac, the playbook restarts no node', async () => {
    await followPurgeAdvice(move);
    // Status advises this edit for a lost host that has returned.
    const variables = parseDocument(await readFile(join(user.repository, VARIABLES), 'utf8'));
    expect(variables.delete('fleet_role_lost_hosts')).toBe(true);
    expectResult(await merge(await propose({ [VARIABLES]: String(variables) })), 'unchanged');
    await expectHarmlessPlaybookRun();
  });
}

stage('while one Mac does not answer, the edit that turns fleet-role off changes no file', async () => {
  const before = await fileTimes(fleet);
  const variables = await readFile(join(user.repository, VARIABLES), 'utf8');
  await fleet.machine(THIRD_SERVER).disconnect();
  const refused = await merge(await propose({ [VARIABLES]: variables.replace(': true', ': false') }));
  await fleet.machine(THIRD_SERVER).connect();
  expect([refused.exitCode, refused.outputs.result], describeRun(refused)).toEqual([1, 'refused']);
  expect(unwrapped(refused.log), describeRun(refused)).toContain(`${THIRD_SERVER} does not answer SSH`);
  expect(await fileTimes(fleet)).toEqual(before);
});

stage('once that Mac is back, the apply removes the override and recreates nothing', async () => {
  const before = await nodeInstances();
  const off = await dispatch({ mode: 'apply' });
  expectResult(off, 'applied');
  await expectRestarts(before, []);
  for (const name of DOCKER) {
    expect(await overrideEntries(fleet.machine(name)), `COMPOSE_FILE of ${name}`).toEqual([]);
    expect(await fleet.machine(name).read(OVERRIDE), `the override on ${name}`).toBeNull();
  }
  expect(unwrapped(off.log), describeRun(off)).toMatch(
    new RegExp(`next playbook run.* recreate.* ${DOCKER.join(', ')}`),
  );
});

stage('a playbook run for one host then recreates only that node, without the override', async () => {
  const before = await nodeInstances();
  await runCollectionPlaybook(fleet, join(user.repository, INVENTORY), ['mini-3'], [SHORT_WINDOW]);
  await expectRestarts(before, ['mini-3']);
  expect(await overrideEntries(fleet.machine('mini-3'))).toEqual([]);
});

stage('no script used an option that macOS lacks', async () => {
  expect(await rejectedOptions(DOCKER.map((name) => fleet.machine(name)))).toEqual([]);
});
