import { dirname } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished } from 'vitest';
import { USER_PATH } from '../helpers/command.js';
import { plainEvent, scheduleEvent } from '../helpers/events.js';
import { guideRecipeInputs } from '../helpers/playbooks.js';
import { unwrapped, Workstation } from '../helpers/workstation.js';
import { runCollectionPlaybook, SHORT_WINDOW, updateCollection } from '../test-fleet/collection-playbook.js';
import type { Fleet, Roles } from '../test-fleet/fleet.js';
import { DIRECTORY } from '../test-fleet/tools/collection-compose.js';
import { rejectedOptions } from '../test-fleet/tools/collection-mac.js';
import {
  CONTAINERS,
  expectOverride,
  expectToIdle,
  HOST_ROLE_DIRECTORY,
  instances,
  lastArguments,
  readRoleFile,
  restartedSince,
} from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { collectionProgram } from './playbook-program.js';
import { expectQuietPlaybook } from './playbook-run.js';
import { describeRun, expectResult, stages, stepsOf } from './scenario.js';

// A fleet of Macs starts with the collection's release 2, whose role directory is fleet-role.d on the host. Its owner
// then updates the collection, whose playbook moves that directory to a volume, and changes one of the new settings.

const TOOL = 'collection-mac';
const MOVED: Roles = { 'mini-3': 'agent', 'mini-4': 'server' };
const HOSTS = ['mini-1', 'mini-2', 'mini-3', 'mini-4'];
const SERVERS = ['mini-1', 'mini-2', 'mini-4'];
const stage = stages();

let managed: ManagedFleet;
let fleet: Fleet;
/** The cluster's identity, as the servers recorded it under release 2. */
let identities: readonly (string | null)[];
beforeAll(async () => {
  managed = await ManagedFleet.start({ tool: TOOL, servers: 3, agents: 1, release: 2 });
  fleet = managed.fleet;
});
afterAll(() => managed?.close());

const onServers = (name: string) => Promise.all(SERVERS.map((each) => readRoleFile(fleet.machine(each), name)));
const nightly = async () => managed.run(scheduleEvent(await managed.git('rev-parse', 'HEAD')));
const clusterUid = async (name: string) => (await fleet.get('/api/v1/namespaces/kube-system', name)).metadata.uid;
const leaseHolder = () => fleet.kubectl('get lease fleet-regrade -n kube-system -o jsonpath={.spec.holderIdentity}');

async function readStatus() {
  const run = await managed.dispatch(MOVED, { mode: 'status' });
  const [{ hosts, problems }] = JSON.parse(run.outputs.status ?? '').clusters;
  return {
    run,
    hosts,
    problems: problems.filter(({ code }) => !['no-recent-snapshot', 'leftover-keys'].includes(code)),
  };
}

stage('release 2 is adopted in fleet-role.d', async () => {
  expectResult(await managed.dispatch({}), 'applied');
  for (const { name, role } of fleet.cluster.nodes) {
    expect(await fleet.machine(name).read(`${HOST_ROLE_DIRECTORY}/role`), name).toBe(`${role}\n`);
    expect(await fleet.machine(name).run('docker volume ls --quiet --filter name=fleet-role'), name).toBe('');
  }
});

stage('no member is removed while its container misses the fence', async () => {
  const machine = fleet.machine('mini-3');
  // The container keeps the directory that it mounted, as it would keep a cached file.
  await machine.run('su fleet', `cd ${DIRECTORY} && mv fleet-role.d mounted && cp -a mounted fleet-role.d`);
  const run = await managed.dispatch(MOVED);
  expect(run.exitCode, describeRun(run)).toBe(1);
  expect.soft(unwrapped(run.log)).toContain('does not see the change to the file role');
  expect(await fleet.voters()).toEqual(HOSTS);
  await machine.run(`docker restart ${CONTAINERS.server}`);
  await fleet.until('mini-3 serves the API', async () => (await fleet.kubectl('get --raw /readyz', 'mini-3')) === 'ok');
});

stage('the next apply finishes that move', async () => {
  expectResult(await managed.dispatch(MOVED), 'applied');
  expect(await fleet.voters()).toEqual(SERVERS);
  identities = await onServers('cluster');
  expect(identities).toEqual(Array(3).fill(expect.stringMatching(/\S/)));
});

stage("the new release's playbook keeps only the role and the join URL", async () => {
  await updateCollection(fleet, managed.inventory);
  await fleet.until('all nodes are Ready', async () => String(await fleet.ready()) === String(HOSTS));
  expect(await onServers('role')).toEqual(Array(3).fill('server'));
  expect(await onServers('cluster')).toEqual(Array(3).fill(null));
  // Each host that has changed its role has a stopped container with the old mount.
  for (const [name, machine] of fleet.machines)
    expect((await machine.read(`${HOST_ROLE_DIRECTORY}/role`)) !== null, name).toBe(name in MOVED);
});

stage('the nightly check and status name the hosts that need an apply', async () => {
  const drift = await nightly();
  expect.soft(drift.exitCode, describeRun(drift)).toBe(1);
  for (const name of SERVERS) expect.soft(stepsOf(drift).join(), describeRun(drift)).toContain(name);
  const { run, problems } = await readStatus();
  const named = problems.flatMap(({ hosts }) => hosts);
  expect.soft(named, describeRun(run)).toEqual(expect.arrayContaining(SERVERS));
});

stage('one apply repairs the fleet, which keeps its identity and restarts nothing', async () => {
  const [uid, before] = [await clusterUid('mini-2'), await instances(fleet, TOOL)];
  expectResult(await managed.dispatch(MOVED), 'applied');
  expect.soft(await restartedSince(fleet, TOOL, before)).toEqual([]);
  expect.soft(await onServers('cluster')).toEqual(identities);
  // Only this file keeps the first server from bootstrapping again.
  expect.soft(await readRoleFile(fleet.machine('mini-1'), 'join-url')).toMatch(/^https:..mini-2/);
  for (const name of SERVERS) expect([await clusterUid(name), await fleet.voters(name)], name).toEqual([uid, SERVERS]);
  for (const machine of fleet.machines.values()) await expectOverride(machine);

  const night = await nightly();
  expect.soft([night.exitCode, night.outputs.result], describeRun(night)).toEqual([0, 'unchanged']);
  const { run, hosts, problems } = await readStatus();
  expect.soft(problems, describeRun(run)).toEqual([]);
  expect.soft(hosts).toMatchObject(HOSTS.map((name) => ({ name, guards: 'active' })));
});

stage('a container of release 2 still idles in the role that its host has left', async () => {
  const machine = fleet.machine('mini-4');
  await machine.run(`docker start ${CONTAINERS.agent}`);
  await expectToIdle(machine, 'agent', 'role mismatch');
  await machine.run(`docker stop ${CONTAINERS.agent}`);
});

stage('the next playbook run restarts nothing', () => expectQuietPlaybook(fleet, managed.inventory));

/** The two rules of the playbook that the restart has to get past. A slow machine may outlast the default window. */
async function expectPlaybookToRefuse(): Promise<void> {
  const run = (...variables: string[]) => runCollectionPlaybook(fleet, managed.inventory, ['mini-1'], variables);
  const setHolder = (holderIdentity: string) => {
    const spec = {
      holderIdentity,
      leaseDurationSeconds: 600,
      renewTime: new Date().toISOString().replace('Z', '000Z'),
    };
    return fleet.kubectl(`patch lease fleet-regrade -n kube-system --patch '${JSON.stringify({ spec })}'`);
  };
  await expect(run('github_runner_cluster_server_stability_window=86400')).rejects.toThrow('stability window');
  await setHolder('another-run');
  await expect(run(SHORT_WINDOW)).rejects.toThrow('another-run holds the Lease');
  await setHolder('');
}

stage("a setting of the servers arrives by the restart that its pull request's check advises", async () => {
  const setting = 'github_runner_cluster_k3s_kube_reserved_memory: 2Gi\n';
  const proposal = await managed.propose(() =>
    managed.addFile('inventory/group_vars/github_runner_cluster.yml', setting),
  );
  expect.soft(JSON.parse(proposal.run.outputs.plan).clusters[0].warnings, describeRun(proposal.run)).toMatchObject([
    {
      code: 'setting-change',
      hosts: expect.arrayContaining(SERVERS),
      message: expect.stringContaining('docs/guide/run-your-playbook.md#one-node-at-a-time'),
    },
  ]);
  expectResult(await managed.merge(proposal), 'unchanged');
  await expectPlaybookToRefuse();

  const runner = await Workstation.create();
  onTestFinished(() => runner.close());
  const program = await runner.write('../playbook/ansible-playbook', await collectionProgram(fleet), 0o700);
  const run = await managed.run(plainEvent('workflow_dispatch', await managed.git('rev-parse', 'HEAD')), {
    inputs: guideRecipeInputs('exadev.github_runner.site', 'inventory'),
    env: { PATH: `${dirname(program)}:${USER_PATH}` },
  });
  expectResult(run, 'applied');
  for (const name of SERVERS) expect(await lastArguments(fleet.machine(name), 'server'), name).toContain('memory=2Gi');
  expect.soft(unwrapped(run.log)).toContain('k3s did not restart on mini-3');
  expect(await fleet.voters()).toEqual(SERVERS);
  expect.soft(await leaseHolder()).toBe('');
  await expectQuietPlaybook(fleet, managed.inventory);
});

stage('no script used an option that macOS lacks', async () => {
  expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
});
