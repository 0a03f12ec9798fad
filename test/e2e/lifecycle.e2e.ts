import { basename, dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, inject } from 'vitest';
import { blocks, read } from '../docs/markdown.js';
import type { ActionResult } from '../helpers/action.js';
import { plainEvent, pullRequestEvent, pushEvent } from '../helpers/events.js';
import { MERGE_METHODS } from '../helpers/merges.js';
import { runCollectionPlaybook } from '../test-fleet/collection-playbook.js';
import { type Cost, withCost } from '../test-fleet/cost.js';
import { type Fleet, isNative, type Roles } from '../test-fleet/fleet.js';
import { k3sSource } from '../test-fleet/programs.js';
import { DIRECTORY } from '../test-fleet/tools/collection-compose.js';
import { rejectedOptions } from '../test-fleet/tools/collection-mac.js';
import { DOMAIN, type Role } from '../test-fleet/tools/tool.js';
import {
  composeServices,
  expectAsProvisioned,
  expectOverride,
  fileTimes,
  instances,
  joinUrls,
  OVERRIDE,
  overrideEntries,
  readableTokens,
  restartedSince,
  roleDirectory,
  roleFile,
  runInNode,
  runningServices,
} from './host-state.js';
import { ADMIN_KUBECONFIGS, leftoverKeys } from './leftover-keys.js';
import { killDuringCopy, readVolume, writeVolume } from './local-volumes.js';
import { inMacTerminal } from './mac-login.js';
import { ManagedFleet } from './managed-fleet.js';
import { expectMergesToMatchChecks, REVIEWED } from './merges.js';
import { rerunLimits } from './playbook-advice.js';
import { announcedRestarts, expectQuietPlaybook } from './playbook-run.js';
import { expectRefusal, expectResult, stages, stepsOf } from './scenario.js';
import { expectSettingToArrive } from './setting-edit.js';

// One fleet from adoption to controller off, through the bundle and the events of a workflow.

const tool = inject('tool');
const workloads = tool === 'k3s-ansible';
const isCollection = tool.startsWith('collection-');
const buildsImages = isCollection && !isNative(tool);
/** The agent that is promoted is the collection's standby: it has the server's volume, but no image or container. */
const eligible = tool === 'collection-mac' ? ['mini-4'] : [];
const hasVolumes = tool === 'collection-mac';
/** The collection pins k3s v1.34.1, which keeps running after its member's removal. */
const outlivesRemoval = tool === 'collection-mac' && !k3sSource(true).isReal;
const isFullSuite = inject('isFullSuite');
/**
 * Under Compose, the default suite leaves several operations to other scenarios. `collection-mixed` has a rollout, a
 * status, a purge and playbook runs. `carry-volumes` moves volumes back.
 */
const coversEveryOperation = isFullSuite || isNative(tool);
const stage = stages();

const HOSTS = ['mini-1', 'mini-2', 'mini-3', 'mini-4', 'mini-5'];
/** Demotes the first server, which the other hosts join through. mini-5 stays an agent. */
const MOVED: Roles = { 'mini-1': 'agent', 'mini-4': 'server' };
const SERVERS = ['mini-2', 'mini-3', 'mini-4'];
/** On Macs, a second move follows the rejoin of mini-2, and leaves that server alone. */
const SECOND_MOVE: Roles = { 'mini-3': 'agent', 'mini-5': 'server' };
const LATEST: Roles = tool === 'collection-mac' ? { ...MOVED, ...SECOND_MOVE } : MOVED;
/** A server that no stage demotes or rejoins until then. */
const WITNESS = 'mini-3';
/** The ConfigMap that records the last apply. */
const RECORD = 'fleet-role';

let managed: ManagedFleet;
let fleet: Fleet;
let move: ActionResult;
let moveCost: Cost;
let rejoin: ActionResult;
let turningOff: ActionResult;
let adoptionRecord: unknown;
/** When the provisioning tool last wrote its files. */
let provisionedAt: number;
beforeAll(async () => {
  managed = await ManagedFleet.start({ tool, servers: 3, agents: 2, workloads, eligible });
  fleet = managed.fleet;
  provisionedAt = Date.now();
});
afterAll(() => managed?.close());

async function push(roles: Roles, inputs: Readonly<Record<string, string>> = {}): Promise<ActionResult> {
  const before = await managed.git('rev-parse', 'HEAD');
  return managed.run(pushEvent({ before, after: await managed.commit(roles) }), { inputs });
}

function expectCheckRun(mode: string, headSha: string, hosts: readonly string[]): void {
  const { checkRuns, violations } = managed.github;
  const runs = checkRuns.filter((run) => run.name === `fleet-role ${mode}` && run.headSha === headSha);
  expect.soft(runs).toMatchObject([{ status: 'completed', conclusion: 'success' }]);
  for (const name of hosts) expect.soft(runs[0]?.summary).toContain(fleet.calls(name));
  expect.soft(violations).toEqual([]);
}

/** Polls while a run is in progress; false if the run ends before the condition holds. */
async function happensDuring(run: Promise<unknown>, condition: () => Promise<boolean>): Promise<boolean> {
  const ended = run.then(() => true);
  while (!(await condition())) if (await Promise.race([ended, sleep(1000, false)])) return false;
  return true;
}

async function cordoned(): Promise<readonly string[] | undefined> {
  type Nodes = { items: { metadata: { name: string }; spec: { unschedulable?: boolean } }[] };
  const nodes = await fleet.get<Nodes>('/api/v1/nodes', WITNESS);
  return nodes?.items.filter(({ spec }) => spec.unschedulable).map(({ metadata }) => metadata.name);
}

async function memberNames(through: string): Promise<readonly string[]> {
  const info = await fleet.get<{ members: { name: string }[] }>('/db/info', through);
  if (info === null) throw new Error(`${through} returned no member list`);
  return info.members.map(({ name }) => name).sort();
}

async function clusterId(through: string): Promise<string> {
  const namespace = await fleet.get<{ metadata: { uid: string } }>('/api/v1/namespaces/kube-system', through);
  if (namespace === null) throw new Error(`${through} did not return the kube-system namespace`);
  return namespace.metadata.uid;
}

const nodePassword = (name: string, role: Role): Promise<string> =>
  runInNode(fleet.machine(name), tool, role, 'grep . /etc/rancher/node/password');
const configMaps = (): Promise<string | null> =>
  fleet.kubectl('get configmap --namespace=kube-system --output=name', 'mini-2');

stage('a cluster that has never been managed is not written to', async () => {
  const before = await fileTimes(fleet);
  await managed.setController(false);
  await managed.commit(MOVED);
  expectResult(await push({}), 'unchanged');
  expect(await fileTimes(fleet)).toEqual(before);
  expect(await configMaps()).not.toContain('fleet-role');
});

stage('turning the controller on adopts the running cluster', async () => {
  await managed.setController(true);
  const before = await instances(fleet, tool);
  const run = await push({}, { rollout: 'true' });
  expectResult(run, 'applied');
  if (buildsImages) expect.soft(await instances(fleet, tool), 'guarded nodes are not restarted').toEqual(before);
  expect.soft(run.log).toMatch(/\n1\/\d+ +\S.*\n::group::Full report\n.*\n::endgroup::\n/s);
  expect(await fleet.voters()).toEqual(HOSTS.slice(0, 3));
  for (const { name, role } of fleet.cluster.nodes) expect(await roleFile(fleet.machine(name), tool), name).toBe(role);
  if (!isNative(tool)) for (const machine of fleet.machines.values()) await expectOverride(machine);
  adoptionRecord = (await fleet.get<{ data: unknown }>(`/api/v1/namespaces/kube-system/configmaps/${RECORD}`))?.data;
  expect(JSON.stringify(adoptionRecord)).toContain(await managed.git('rev-parse', 'HEAD'));
});

if (buildsImages) {
  stage("the playbook keeps the adoption's files and restarts nothing", () =>
    expectQuietPlaybook(fleet, managed.inventory),
  );
}

if (coversEveryOperation) {
  stage('status reports a healthy cluster whose agents could be promoted', async () => {
    const commit = await managed.git('rev-parse', 'HEAD');
    const run = await managed.run(plainEvent('workflow_dispatch', commit), { inputs: { mode: 'status' } });
    expect
      .soft({ exitCode: run.exitCode, result: run.outputs.result }, run.log)
      .toEqual({ exitCode: 0, result: 'healthy' });
    expect
      .soft(JSON.parse(run.outputs.status || '{}').clusters, run.log)
      .toMatchObject([
        { faultTolerance: 1, lastApplied: { commit }, candidates: [{ verdict: 'pass' }, { verdict: 'pass' }] },
      ]);
  });
}

if (tool === 'k3s-ansible' || (buildsImages && isFullSuite)) {
  stage('a server with disable-etcd is refused by name', async () => {
    const path = '/etc/rancher/k3s/config.yaml.d/split.yaml';
    const machine = fleet.machine('mini-2');
    await runInNode(machine, tool, 'server', `mkdir -p ${dirname(path)} && echo 'disable-etcd: true' >${path}`);
    expectRefusal(await push({}), 'unsupported-server', ['mini-2']);
    await runInNode(machine, tool, 'server', `rm ${path}`);
  });
}

if (hasVolumes) {
  stage('an application writes to a local-path volume on each host that moves', async () => {
    await writeVolume(fleet.machine('mini-1'), 'server', 'first on mini-1');
    await writeVolume(fleet.machine('mini-4'), 'agent', 'first on mini-4');
  });
}

if (tool === 'collection-mac') {
  for (const method of isFullSuite ? MERGE_METHODS : (['squash'] as const)) {
    stage(`a merge changes no role that its check did not show, or that has been reverted (${method})`, async () => {
      const before = await fileTimes(fleet);
      await expectMergesToMatchChecks(managed, MOVED, method);
      expect(await fileTimes(fleet)).toEqual(before);
    });
  }
}

stage('a pull request gets a check run with the plan and changes no host', async () => {
  const before = await fileTimes(fleet);
  const baseSha = await managed.git('rev-parse', 'HEAD');
  await managed.git('switch', '--create', 'move');
  const headSha = await managed.commit(MOVED);
  await managed.git('switch', 'main');
  const run = await managed.run(pullRequestEvent({ baseSha, headSha }));
  expectResult(run, 'planned');
  expect(stepsOf(run)).toContain(`await-voter ${fleet.calls('mini-4')}`);
  expect(stepsOf(run)).toContain(`remove-member ${fleet.calls('mini-1')}`);
  expectCheckRun('plan', headSha, ['mini-1', 'mini-4']);
  expect(await fileTimes(fleet)).toEqual(before);
});

/** The drain of mini-1 leaves its runner pod alone until the job ends, then evicts the Deployment's pod. */
async function expectDrainToWait(run: Promise<ActionResult>): Promise<void> {
  const isDraining = await happensDuring(run, async () => (await cordoned())?.includes('mini-1') === true);
  if (!isDraining) expect.fail(`mini-1 was never cordoned:\n${(await run).log}`);
  // A drain that did not wait would evict the pod during this time.
  await sleep(15_000);
  expect.soft(await fleet.pods('job-1')).toMatchObject([{ node: 'mini-1', phase: 'Running', isTerminating: false }]);
  expect.soft(await fleet.voters(WITNESS)).toContain('mini-1');
  await fleet.finishRunner('job-1');
  expect.soft((await run).log).toMatch(/1 runner pod on mini-1.*default\/job-1/);
  expect
    .soft(await fleet.pods('web'))
    .toMatchObject([{ node: expect.stringMatching(/^mini-[2-5]$/), phase: 'Running' }]);
}

const COUNT_KUBECTL = 'wc -l </opt/stand-in/starts/kubectl';

/**
 * Lets k3s on mini-1 outlive its removal. Five seconds after that removal, while the run still waits for etcd to settle,
 * this returns how often kubectl had started there by the removal. It returns nothing if the API server has exited.
 */
async function watchRemoval(): Promise<string> {
  const tombstone = '/var/lib/docker/volumes/github-runner_k3s-data/_data/server/db/etcd/tombstone';
  const script = `echo lingering >/opt/stand-in/release
    until [ -e ${tombstone} ]; do sleep 0.5; done
    count=$(${COUNT_KUBECTL}) && sleep 5 && pgrep -x kube-apiserver >/dev/null && echo "$count"`;
  return (await fleet.machine('mini-1').try(script, '', 1_200_000)).stdout;
}

/** The killed run has fenced the standby. The playbook would take an empty role file there for none, and start k3s. */
async function expectFenceToSurvivePlaybook(name: string): Promise<void> {
  const machine = fleet.machine(name);
  expect(await roleFile(machine, tool)).toBe('fenced');
  await expect(runCollectionPlaybook(fleet, managed.inventory, [name])).rejects.toThrow('unknown role "fenced"');
  expect(await roleFile(machine, tool)).toBe('fenced');
  expect((await runningServices(machine)).filter((service) => /^k3s(-agent)?$/.test(service))).toEqual([]);
}

stage(
  `a push moves the first server${workloads ? ', waits for its runner and moves its Deployment' : ''}`,
  async () => {
    const passwords = [await nodePassword('mini-1', 'server'), await nodePassword('mini-4', 'agent')];
    if (buildsImages) expect(await fleet.machine('mini-4').run('docker images --quiet github-runner-k3s')).toBe('');
    if (workloads) {
      await Promise.all([fleet.startRunner('job-1', 'mini-1'), fleet.deploy('web', 'mini-1')]);
      expect(await fleet.pods('web')).toMatchObject([{ node: 'mini-1' }]);
    }
    const before = await managed.git('rev-parse', 'HEAD');
    await managed.git('merge', '--no-ff', '--no-edit', 'move');
    const after = await managed.git('rev-parse', 'HEAD');
    const head = await managed.git('rev-parse', 'move');
    managed.github.pulls.push({ number: 7, base: 'main', head, mergeCommit: after });
    if (hasVolumes) {
      await killDuringCopy(managed, 'mini-4', head);
      await expectFenceToSurvivePlaybook('mini-4');
    }
    const removal = outlivesRemoval ? watchRemoval() : null;
    [move, moveCost] = await withCost(fleet, async () => {
      const running = managed.run(pushEvent({ before, after }), { inputs: REVIEWED });
      if (workloads) await expectDrainToWait(running);
      return running;
    });
    expectResult(move, 'applied');
    if (removal !== null) {
      const count = await fleet.machine('mini-1').run(COUNT_KUBECTL);
      expect.soft(await removal, 'the removed server kept running, and its API was not asked').toBe(count);
    }
    expectCheckRun('apply', after, ['mini-1', 'mini-4']);
    expect(await fleet.voters(WITNESS)).toEqual(SERVERS);
    expect(await fleet.ready(WITNESS)).toEqual(HOSTS);
    expect(await cordoned()).toEqual([]);
    expect([await nodePassword('mini-1', 'agent'), await nodePassword('mini-4', 'server')]).toEqual(passwords);
  },
);

if (buildsImages) {
  stage("the server's other services have moved with it, and the report leaves nothing to a person", async () => {
    // The playbook starts and removes the actuator, which is in none of the project's Compose files.
    const servicesOn = async (name: string) =>
      (await runningServices(fleet.machine(name))).filter((service) => service !== 'role-actuator');
    expect.soft(await servicesOn('mini-4')).toEqual(['docker-prune', 'k3s', 'kubeconfig-mirror']);
    expect.soft(await servicesOn('mini-1')).toEqual(['docker-prune', 'k3s-agent']);
    expect.soft(await fleet.machine('mini-4').read(`${DIRECTORY}/kubeconfig/kubeconfig.yaml`)).toMatch(/server/);
    expect.soft(move.outputs.plan).not.toMatch(/role-flags|missing-services/);
  });
}

// Real k3s does not count its kubectl, and takes more rounds of every wait.
if (!k3sSource(!isNative(tool)).isReal && (tool === 'k3s-ansible' || tool === 'collection-mac')) {
  // The ceilings are above the benchmark's counts. This move also changes every join URL and moves pods or volumes, and
  // a busy machine needs more rounds of each wait.
  stage('that move starts a bounded number of commands on the hosts', async () => {
    const ceilings = { ssh: 270, kubectl: 320, ...(tool === 'collection-mac' && { docker: 750 }) };
    for (const [program, ceiling] of Object.entries(ceilings)) {
      expect.soft(moveCost[program], program).toBeGreaterThan(0);
      expect.soft(moveCost[program], program).toBeLessThanOrEqual(ceiling);
    }
  });
}

if (hasVolumes) {
  stage('the volumes survive that move, whose first run was killed while it copied one', async () => {
    for (const [name, role] of Object.entries(MOVED)) {
      expect(await readVolume(fleet.machine(name), role)).toBe(`701 0:0\n640 999:998\nfirst on ${name}\n`);
      expect(await fleet.machine(name).run('docker ps --all --quiet --filter name=fleet-role')).toBe('');
      await writeVolume(fleet.machine(name), role, `second on ${name}`);
    }
  });
}

stage('the snapshot is on a server that stays, and the log says where', async () => {
  const steps = stepsOf(move);
  const host = ['mini-2', 'mini-3'].find((name) => steps.includes(`snapshot ${fleet.calls(name)}`));
  expect.soft(host, steps.join('\n')).toBeDefined();
  if (host === undefined) return;
  // The killed run has saved one too.
  const newest = hasVolumes ? ' | sort | tail -n 1' : '';
  const script = `find /var/lib/rancher/k3s/server -type f -name 'fleet-role*' -size +0${newest}`;
  const path = (await runInNode(fleet.machine(host), tool, 'server', script)).trim();
  expect.soft(path).toMatch(/^\S+\/snapshots\/\S+$/);
  expect.soft(move.log).toContain(dirname(path));
  expect.soft(move.log).toContain(basename(path));
});

stage('the agents are repointed to the new first server', async () => {
  const { address } = fleet.machine('mini-2');
  const targets = tool === 'techno-tim' ? [fleet.cluster.virtual] : [address, 'mini-2', `mini-2.${DOMAIN}`];
  for (const name of ['mini-1', 'mini-5']) {
    const urls = await joinUrls(fleet.machine(name), tool, 'agent');
    expect.soft(urls, name).toEqual([expect.toBeOneOf(targets.map((host) => `https://${host}:6443`))]);
  }
});

if (buildsImages && coversEveryOperation) {
  stage('a rollout recreates the agent whose container still has the old K3S_URL', async () => {
    expect.soft(move.outputs.plan).toContain('restart-pending');
    expect.soft(await managed.apply(MOVED, { rollout: 'true' })).toMatch(/exit 0$/);
    const url = await runInNode(fleet.machine('mini-5'), tool, 'agent', 'echo "$K3S_URL"');
    expect.soft(url).toBe(`https://mini-2.${DOMAIN}:6443\n`);
  });
}

if (isCollection && isFullSuite) {
  stage('a swap of eligible hosts is not undone, and an inventory edit accepts it', async () => {
    // With the record of the adoption restored, the move looks like the work of the collection's controller.
    const patch = JSON.stringify({ data: adoptionRecord });
    expect(
      await fleet.kubectl(`patch configmap ${RECORD} --namespace=kube-system --patch='${patch}'`, WITNESS),
    ).not.toBeNull();
    // That controller would not have updated the role that fleet-role applied to the standby.
    for (const machine of eligible.map((name) => fleet.machine(name)))
      await machine.run(`echo agent >${await roleDirectory(machine)}/applied-role`);
    const swapped = Object.keys(MOVED);
    for (const name of swapped) await managed.setHostVariables(name, { github_runner_cluster_voter_eligible: true });
    const before = await instances(fleet, tool);
    const run = await push({});
    expectRefusal(run, 'swapped', swapped);
    expect(run.outputs['failure-reason']).toMatch(/mini-4.*hosts\.yml:\d+/);
    expect(await managed.apply(MOVED)).toMatch(/exit 0$/);
    expect(await instances(fleet, tool)).toEqual(before);
    for (const name of swapped) await managed.setHostVariables(name, {});
    // The systemd servers list mini-1 in their TLS SANs for as long as it is a standby.
    if (isNative(tool)) expectResult(await managed.dispatch(MOVED), 'applied');
  });
}

stage('no file that the move wrote shows the token to other users', async () => {
  expect.soft(await readableTokens(fleet, provisionedAt)).toEqual([]);
});

if (coversEveryOperation) {
  stage('the command that status advises leaves no CA key or admin credential on the demoted host', async () => {
    const scan = () => leftoverKeys(fleet, tool, 'mini-1', WITNESS);
    const warnings = async () => {
      const [{ problems }] = JSON.parse((await managed.dispatch(MOVED, { mode: 'status' })).outputs.status).clusters;
      return problems.filter(({ code }) => code.startsWith('leftover-'));
    };
    const found = await scan();
    for (const name of [/server-ca\.key/, /snap\/db/, /\.yaml/]) expect(found).toMatch(name);
    if (buildsImages) expect(found.split('\n')).toEqual(expect.arrayContaining(ADMIN_KUBECONFIGS));
    const [{ remedy }] = await warnings();
    expect(remedy.actions).toEqual([{ kind: 'purge-keys', host: fleet.calls('mini-1') }]);
    const inputs = { mode: 'purge-keys', host: fleet.calls('mini-1') };
    const unconfirmed = await managed.dispatch(MOVED, inputs);
    expectRefusal(unconfirmed, 'unconfirmed', []);
    expect(await scan()).toBe(found);

    const before = await instances(fleet, tool);
    const run = await managed.dispatch(MOVED, {
      ...inputs,
      confirm: JSON.parse(unconfirmed.outputs.plan).clusters[0].name,
    });
    expectResult(run, 'applied');
    expect.soft(run.log).toContain('keeps the server token');
    expect.soft(await scan()).toBe('');
    expect.soft(await warnings()).toEqual([]);
    expect.soft(await instances(fleet, tool)).toEqual(before);
  });
}

stage('the files are as the provisioning tool would leave them', async () => {
  for (const name of HOSTS) {
    // A changed variable makes Compose recreate the container, so a host that keeps its role keeps these for now.
    const deferred = ['K3S_TLS_SAN_LIST', 'K3S_JOIN_SERVER_URL', 'K3S_AGENT_SERVER_URL'];
    // examples/node leaves the other role's URL empty, and fleet-role sets both.
    const unused = tool !== 'example' ? [] : [name === 'mini-1' ? 'K3S_JOIN_SERVER_URL' : 'K3S_AGENT_SERVER_URL'];
    await expectAsProvisioned(fleet, name, MOVED, name in MOVED ? unused : deferred);
  }
});

/** The hosts on which a playbook run must restart nothing. Without a rollout, the move has announced the others. */
const settledHosts = (): readonly string[] =>
  coversEveryOperation ? HOSTS : HOSTS.filter((name) => !announcedRestarts(move).includes(name));

if (buildsImages) {
  stage('the playbook restarts no node that the move has not announced', async () => {
    expect(settledHosts()).toEqual(expect.arrayContaining(Object.keys(MOVED)));
    await expectQuietPlaybook(fleet, managed.inventory, settledHosts());
  });
}

if (coversEveryOperation) {
  stage("the provisioning tool's next run causes no drift", async () => {
    for (const name of rerunLimits(fleet, tool)) {
      await fleet.provision(name, MOVED);
      const through = SERVERS.includes(name) ? name : WITNESS;
      await fleet.until(`${name} is back`, async () => String(await fleet.ready(through)) === String(HOSTS));
      await fleet.until(
        `${through} is ready`,
        async () => (await fleet.kubectl('get --raw /readyz', through)) !== null,
      );
    }
    provisionedAt = Date.now();
    expectResult(await managed.dispatch(MOVED, { mode: 'drift' }), 'unchanged');
    expect(await fleet.voters(WITNESS)).toEqual(SERVERS);
  });
}

stage('a dispatched rejoin returns the first server to the same cluster after it lost its datastore', async () => {
  const id = await clusterId(WITNESS);
  const password = await nodePassword('mini-2', 'server');
  const [oldMember, ...others] = await memberNames(WITNESS);
  await fleet.loseDatastore('mini-2');

  const head = await managed.git('rev-parse', 'HEAD');
  const inputs = { mode: 'rejoin', host: fleet.calls('mini-2') };
  const running = managed.run(plainEvent('workflow_dispatch', head), { inputs });
  const isRemoved = async (): Promise<boolean> => String(await memberNames(WITNESS).catch(() => [])) === String(others);
  const wasRemoved = await happensDuring(running, isRemoved);
  rejoin = await running;
  expectResult(rejoin, 'applied');
  expect(wasRemoved, 'the old member is removed before the new one is added').toBe(true);
  expectCheckRun('rejoin', head, ['mini-2']);
  for (const name of SERVERS)
    expect({ voters: await fleet.voters(name), clusterId: await clusterId(name) }, name).toEqual({
      voters: SERVERS,
      clusterId: id,
    });
  const [newMember, ...unchanged] = await memberNames('mini-2');
  expect(newMember).not.toBe(oldMember);
  expect(unchanged).toEqual(others);
  expect(await nodePassword('mini-2', 'server')).toBe(password);
  expect(await cordoned()).toEqual([]);
});

if (buildsImages) {
  stage('the rejoin leaves the first server as the playbook would', async () => {
    const hosts = ['mini-2', ...Object.keys(MOVED)];
    expect.soft(announcedRestarts(rejoin).filter((name) => hosts.includes(name))).toEqual([]);
    await expectQuietPlaybook(fleet, managed.inventory, hosts);
  });
}

if (tool === 'collection-mac') {
  stage('the next move restarts only the two nodes that its check names, although it ends with a rollout', async () => {
    const before = await instances(fleet, tool);
    const proposal = await managed.propose(async () => {
      await managed.addFile('inventory/group_vars/github_runner_cluster.yml', 'fleet_role_rollout: true\n');
      // By default, the servers that stay would get the new server's name as a SAN, and restart for that.
      const sans = { github_runner_cluster_tls_sans: SERVERS.map((name) => `${name}.${DOMAIN}`) };
      for (const name of ['mini-2', 'mini-4']) await managed.setHostVariables(name, sans);
      await managed.commit(LATEST);
    });
    expectResult(proposal.run, 'planned');
    const stopped = stepsOf(proposal.run).flatMap((step) => /^(?:stop|restart)-service (.*)/.exec(step)?.[1] ?? []);
    expect.soft([...new Set(stopped)].sort()).toEqual(Object.keys(SECOND_MOVE));
    expect.soft(managed.lastCheckRun.summary).not.toContain('may restart');
    expectResult(await managed.merge(proposal), 'applied');
    expect(await restartedSince(fleet, tool, before)).toEqual(Object.keys(SECOND_MOVE));
    expect(await fleet.voters('mini-2')).toEqual(['mini-2', 'mini-4', 'mini-5']);
  });
}

stage("turning the controller off removes fleet-role's files and restarts nothing", async () => {
  const before = await instances(fleet, tool);
  const kept = isCollection ? ['mini-2', 'mini-3', ...eligible] : [];
  if (isCollection) {
    await managed.setHostVariables('mini-2', { github_runner_cluster_voter_pinned: true });
    await managed.setHostVariables('mini-3', { github_runner_cluster_voter_eligible: true });
  }
  await managed.setController(false);
  turningOff = await push(LATEST);
  expectResult(turningOff, 'applied');
  expect(await instances(fleet, tool)).toEqual(before);
  expect(await configMaps()).not.toContain('fleet-role');

  for (const { name, role } of fleet.declared(LATEST).nodes) {
    const machine = fleet.machine(name);
    const keeps = kept.includes(name);
    // The collection records an eligible host's role in that file, and its units do not start without it.
    const keepsRole = (keeps && name !== 'mini-2') || tool === 'collection-native';
    expect.soft(await roleFile(machine, tool), name).toBe(keepsRole ? role : null);
    if (isNative(tool)) {
      const left = await machine.try('ls -d /etc/github-runner /etc/systemd/system/*.d/fleet-role.conf');
      expect.soft(left.stdout, name).toBe('');
      continue;
    }
    if (buildsImages && !keeps) expect.soft(await machine.run(`ls -A ${await roleDirectory(machine)}`), name).toBe('');
    expect.soft(await overrideEntries(machine), name).toHaveLength(keeps ? 1 : 0);
    expect.soft((await machine.read(OVERRIDE)) !== null, `${name} has the override`).toBe(keeps);
    expect.soft((await composeServices(machine))[role], name).toMatchObject({ network_mode: 'host' });
  }
});

stage('the next run reports no change', async () => {
  const before = await fileTimes(fleet);
  const run = await push(LATEST);
  expectResult(run, 'unchanged');
  expect(run.outputs.changed).toBe('false');
  expect(await fileTimes(fleet)).toEqual(before);
});

if (buildsImages) {
  stage('the playbook then recreates an agent as announced, and leaves the standby running', async () => {
    // These hosts lose the override.
    expect.soft(announcedRestarts(turningOff)).toEqual(expect.arrayContaining(['mini-1', 'mini-5']));
    if (eligible.length > 0) await expectQuietPlaybook(fleet, managed.inventory, eligible);
    await runCollectionPlaybook(fleet, managed.inventory, ['mini-1']);
    expect(await overrideEntries(fleet.machine('mini-1'))).toEqual([]);
    await runInNode(fleet.machine('mini-1'), tool, 'agent', '[ ! -e /etc/github-runner ]');
  });
}

if (!isNative(tool) && isFullSuite) {
  stage('turning the controller on again lists an override that mounts the role directory read-only', async () => {
    const before = await instances(fleet, tool);
    await managed.setController(true);
    expectResult(await push(LATEST), 'applied');
    expect(await instances(fleet, tool)).toEqual(before);
    for (const machine of fleet.machines.values()) await expectOverride(machine);
  });
}

if (coversEveryOperation) {
  stage('the move can be reverted, although the keys of the former server were purged', async () => {
    if (isNative(tool)) {
      await managed.setController(true);
      expectResult(await push(LATEST), 'applied');
    }
    const id = await clusterId('mini-2');
    expectResult(await push({}), 'applied');
    expect(await fleet.voters('mini-1')).toEqual(HOSTS.slice(0, 3));
    expect(await fleet.ready('mini-1')).toEqual(HOSTS);
    expect(await clusterId('mini-1')).toBe(id);
  });
}

if (hasVolumes && coversEveryOperation) {
  stage('the revert brings the changed files back, and no earlier copy was deleted', async () => {
    for (const { name, role } of fleet.declared({}).nodes.filter((node) => node.name in MOVED)) {
      expect(await readVolume(fleet.machine(name), role)).toBe(`701 0:0\n640 999:998\nsecond on ${name}\n`);
      expect(await readVolume(fleet.machine(name), role, 'storage.retired')).toContain(`first on ${name}`);
    }
  });
}

stage('no file that was written since the last playbook run shows the token to other users', async () => {
  expect.soft(await readableTokens(fleet, provisionedAt)).toEqual([]);
});

if (tool === 'k3s-ansible') {
  stage('a merged setting of the agents is reported until the advised restart has brought it to them', () =>
    expectSettingToArrive(managed, ['mini-4', 'mini-5']),
  );
}

if (tool === 'collection-mac') {
  stage("the manual's clean-up leaves nothing of the project on a Mac that runs the role actuator", async () => {
    const machine = fleet.machine('mini-3');
    expect(await runningServices(machine)).toContain('role-actuator');
    const cleanUp = blocks('sh', read('docs/reference/hosts.md')).find((block) => block.includes('compose --project'));
    await inMacTerminal(fleet, 'mini-3', cleanUp);
    // The manual leaves the unnamed volumes of a recreated container to `docker volume prune`.
    const left = `docker ps --all --quiet; docker volume ls --quiet | grep -vxE '[0-9a-f]{64}'; ls -d ${DIRECTORY} 2>/dev/null || :`;
    expect(await machine.run(left)).toBe('');
  });

  stage('no script used an option that macOS lacks', async () => {
    expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
  });
}
