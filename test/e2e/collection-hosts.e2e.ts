import { afterAll, beforeAll, expect } from 'vitest';
import type { ActionResult } from '../helpers/action.js';
import { plainEvent } from '../helpers/events.js';
import { commandBlocks } from '../helpers/paste.js';
import { unwrapped } from '../helpers/workstation.js';
import type { Fleet } from '../test-fleet/fleet.js';
import { DIRECTORY, K3S_PIN, lanAddress, publishBaseImage } from '../test-fleet/tools/collection-compose.js';
import { rejectedOptions } from '../test-fleet/tools/collection-mac.js';
import { CONTAINERS, composeEnv, expectAsProvisioned, instances } from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { expectResult, stages, stepsOf } from './scenario.js';

// What goes wrong on the collection's own hosts: images, tokens, regrading, etcd over the LAN, Docker contexts and
// sleep. mini-4 is a standby, because only the playbook can give a new server its LAN address.

const TOOL = 'collection-mac';
const MOVE = { 'mini-1': 'agent', 'mini-4': 'server' } as const;
const LEVEL = '/var/lib/rancher/k3s/regrade-level';
const AGENT_TAINTS = ['pool=runners:PreferNoSchedule', 'ci=true:PreferNoSchedule'];
const stage = stages();

let managed: ManagedFleet;
let fleet: Fleet;
let adoption: string;
beforeAll(async () => {
  managed = await ManagedFleet.start({
    tool: TOOL,
    servers: 3,
    agents: 1,
    eligible: ['mini-4'],
    hasEtcdLan: true,
    agentTaints: AGENT_TAINTS,
  });
  fleet = managed.fleet;
  expectResult(await managed.dispatch({}), 'applied');
  adoption = await managed.git('rev-parse', 'HEAD');
});
afterAll(() => managed?.close());

const shell = (name: string, script: string) => fleet.machine(name).run('su fleet', `cd ${DIRECTORY} && ${script}`);
const setVariable = (name: string, variable: string, value: string) =>
  shell(name, `sed -i 's/^${variable}=.*/${variable}=${value}/' .env`);
const clusterOf = (run: ActionResult) => JSON.parse(run.outputs.plan ?? '').clusters[0];
const findings = (run: ActionResult, wanted: string) =>
  clusterOf(run)
    .preflight.results.filter(({ status, code }) => status === wanted && /image|token|version/.test(code))
    .map(({ code, hosts }) => `${code} ${hosts}`);

const peerAddressOn = async (name: string) => (await composeEnv(fleet.machine(name))).K3S_ETCD_PEER_ADDRESS;

async function expectMembersOnLan(servers: readonly string[]): Promise<void> {
  const info = await fleet.get<{ members: { peerURLs: string[] }[] }>('/db/info', 'mini-2');
  const urls = servers.map((name) => `https://${lanAddress(fleet.machine(name))}:2380`);
  expect(info?.members.flatMap(({ peerURLs }) => peerURLs).sort()).toEqual(urls);
}

async function expectAgentTaintsOnlyOn(agent: string): Promise<void> {
  for (const [name, machine] of fleet.machines) {
    const wanted = name === agent ? AGENT_TAINTS : [];
    const { taints = [] } = JSON.parse(await fleet.kubectl(`get node ${name} -o json`, 'mini-2')).spec;
    expect(taints.map(({ key, value, effect }) => `${key}=${value}:${effect}`).sort(), name).toEqual(wanted.toSorted());
    expect((await composeEnv(machine)).K3S_NODE_TAINTS?.split(' ') ?? [], name).toEqual(wanted);
  }
}

stage('a dry run builds nothing, and says what the apply will build', async () => {
  const objects = () => shell('mini-4', '(docker images -q; docker volume ls -q; docker ps -aq) | sort');
  const before = await objects();
  const run = await managed.dispatch(MOVE, { 'dry-run': 'true' });
  expectResult(run, 'planned');
  expect(findings(run, 'warning')).toEqual([]);
  expect(run.outputs.plan).toMatch(/image \S+ on mini-4 does not exist yet/);
  expect(findings(run, 'pass')).toEqual(['image mini-1', 'image mini-4', 'token mini-1', 'token mini-4']);
  expect(clusterOf(run).notes).toContainEqual(
    expect.objectContaining({ code: 'restart-pending', hosts: ['mini-2', 'mini-3'] }),
  );
  expect(await objects()).toBe(before);
});

stage('a failed build, another k3s version and a wrong token each stop the move before the drain', async () => {
  const before = await instances(fleet, TOOL);
  await shell('mini-1', 'mv k3s/Dockerfile Dockerfile');
  await publishBaseImage(fleet.machine('mini-4'), 'v1.35.0-k3s1');
  await setVariable('mini-4', 'K3S_VERSION', 'v1.35.0-k3s1');
  await setVariable('mini-4', 'K3S_TOKEN', 'mistyped');
  const run = await managed.dispatch(MOVE);
  expect(run.outputs.result, run.log).toBe('refused');
  expect(findings(run, 'failure')).toEqual(['image mini-1', 'token mini-4', 'version-skew mini-4']);
  expect(run.log + run.outputs.plan).not.toMatch(new RegExp(`mistyped|${fleet.cluster.token}`));
  expect(await instances(fleet, TOOL)).toEqual(before);

  await shell('mini-1', 'mv Dockerfile k3s/');
  await shell('mini-1', /"(cd [^"]+ build k3s-agent)"/.exec(run.log)?.[1] ?? 'false');
  // The server image of mini-4 stays stale.
  await setVariable('mini-4', 'K3S_VERSION', K3S_PIN);
  await setVariable('mini-4', 'K3S_TOKEN', fleet.cluster.token);
});

stage('an etcd-only server is named as regraded', async () => {
  await shell('mini-1', `docker exec ${CONTAINERS.server} sh -c 'echo etcd-only >${LEVEL}'`);
  expect(clusterOf(await managed.dispatch(MOVE)).refusals).toMatchObject([
    { code: 'unsupported-server', hosts: ['mini-1'], message: expect.stringContaining('fleet-regrade up') },
  ]);
});

stage("a stale image is rebuilt, and a demotion ends regrading's level, cordon and taint", async () => {
  await shell('mini-1', `docker exec ${CONTAINERS.server} sh -c 'echo control-plane >${LEVEL}'`);
  await fleet.kubectl('taint node mini-1 node-role.kubernetes.io/control-plane=true:NoSchedule');
  await fleet.kubectl('cordon mini-1');
  const run = await managed.dispatch(MOVE);
  expectResult(run, 'applied');
  expect(await shell('mini-4', `docker exec ${CONTAINERS.server} k3s --version`)).toContain(K3S_PIN.replace('-', '+'));
  expect(unwrapped(run.log)).toContain('the workflow (`mode: apply`, `rollout: true`');
  expect(await fleet.kubectl('get node mini-1 -o jsonpath={.spec}', 'mini-2')).not.toMatch(
    /unschedulable|control-plane/,
  );
  const levels = await fleet.machine('mini-1').run('cd /var/lib/docker/volumes/*_k3s-data/_data && ls regrade*');
  expect(levels).toBe('regrade-level.demoted\n');
});

stage('the standby has joined etcd over the LAN, and the demoted host has no peer address', async () => {
  await expectMembersOnLan(['mini-2', 'mini-3', 'mini-4']);
  expect(await peerAddressOn('mini-1')).toBe('');
});

stage("the agents' taints have moved with the role", () => expectAgentTaintsOnlyOn('mini-1'));

stage('after a rollout, the playbook recreates no container', async () => {
  const run = await managed.dispatch(MOVE, { rollout: 'true' });
  expectResult(run, 'applied');
  expect(stepsOf(run)).toEqual(expect.arrayContaining(['drain mini-2', 'drain mini-3']));
  const before = await instances(fleet, TOOL);
  for (const { name, role } of fleet.declared(MOVE).nodes) {
    // The LAN settings reach only the server's service, so their removal does not recreate an agent.
    const lan = ['COMPOSE_FILE', 'K3S_ETCD_LAN_ADDRESS', 'K3S_ETCD_PEER_ADDRESS'];
    await expectAsProvisioned(fleet, name, MOVE, role === 'server' ? ['K3S_AGENT_SERVER_URL'] : lan);
    await shell(name, `docker compose --profile ${role} up -d`);
  }
  expect(await instances(fleet, TOOL)).toEqual(before);
});

stage('a sleeping agent fails neither an apply nor the refusal of an older commit', async () => {
  await fleet.machine('mini-1').run('systemctl stop ssh');
  const run = await managed.dispatch(MOVE);
  expectResult(run, 'unchanged');
  expect(clusterOf(run).notes).toContainEqual(expect.objectContaining({ hosts: ['mini-1'] }));
  const older = await managed.run(plainEvent('workflow_dispatch', adoption), { inputs: { mode: 'apply' } });
  expect(clusterOf(older).refusals).toMatchObject([{ code: 'rollback' }]);
  await fleet.machine('mini-1').run('systemctl start ssh');
});

stage('after "compose down" on two servers, the printed command restores quorum', async () => {
  const down = ['mini-3', 'mini-4'];
  await Promise.all(down.map((name) => shell(name, "docker compose --profile '*' down")));
  const { log } = await managed.dispatch(MOVE, { mode: 'status' });
  expect(unwrapped(log)).not.toContain('fleet-role recover');
  for (const name of down)
    await shell(name, commandBlocks(log, 'cd').find((each) => each.endsWith('--detach k3s')) ?? 'false');
  await fleet.until('status is healthy', async () => (await managed.dispatch(MOVE, { mode: 'status' })).exitCode === 0);
});

stage('a revert returns the demoted host to the LAN, and the standby keeps its peer address', async () => {
  expectResult(await managed.dispatch({}), 'applied');
  await expectMembersOnLan(['mini-1', 'mini-2', 'mini-3']);
  await expectAgentTaintsOnlyOn('mini-4');
  for (const name of ['mini-1', 'mini-4'])
    expect(await peerAddressOn(name), name).toBe(lanAddress(fleet.machine(name)));
  expectResult(await managed.dispatch({}, { mode: 'drift' }), 'unchanged');
});

stage('an engine without the project leaves the state unknown', async () => {
  // To Compose, another project name is as empty as another engine.
  const elsewhere = { github_runner_cluster_compose_project: 'elsewhere' };
  for (const name of fleet.machines.keys()) {
    await managed.setHostVariables(name, elsewhere);
    await shell(
      name,
      `for each in ${Object.values(CONTAINERS).join(' ')}; do docker rename $each hidden-$each || :; done`,
    );
  }
  const { log, exitCode } = await managed.dispatch({}, { mode: 'status' });
  expect(exitCode).toBe(1);
  expect(unwrapped(log)).toContain('the Docker context colima has no container or volume');
  expect(unwrapped(log)).not.toMatch(/fleet-role recover|lost quorum/);
  expect(unwrapped(log)).not.toContain('The host has no k3s container');
  expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
});
