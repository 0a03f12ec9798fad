import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, inject } from 'vitest';
import { command } from '../helpers/command.js';
import { plainEvent } from '../helpers/events.js';
import { crashingRelease, Mirror, standInRelease } from '../helpers/mirror.js';
import { guideRecipeInputs } from '../helpers/playbooks.js';
import { validStatus } from '../helpers/status-schema.js';
import type { Fleet } from '../test-fleet/fleet.js';
import {
  DAEMON_SETS,
  DEPLOYMENTS,
  daemonSetBrokenBy,
  JOB,
  PODS,
  STATEFUL_SETS,
  singlePod,
  slowDeployment,
  statefulSet,
} from '../test-fleet/workloads.js';
import { nodeStates, whileWriting } from './api-writer.js';
import { dnsDeployment, dnsPods, provideDnsImage, whileWatchingDns } from './cluster-dns.js';
import { instances, restartedSince } from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { fewestReady, readyPods } from './ready-pods.js';
import { describeRun, expectRefusal, expectResult, stages, stepsOf } from './scenario.js';
import {
  expectAgentToCatchUp,
  expectMergeToUpgrade,
  expectWayBackFromCrash,
  stallUpgrade,
  type UpgradingFleet,
} from './version-merges.js';

const tool = inject('tool');
const stage = stages();
const real = process.env.FLEET_ROLE_K3S_NEXT_BINARY;

/** The stand-in's last release needs this image, which no node has at first. */
const DNS_IMAGE = 'localhost/fleet-role-dns:2';
const DNS_WORKLOAD = 'Deployment kube-system/coredns';
/** A continued upgrade first checks the previous server again, so the wait alone does not show a restart. */
const AFTER_SERVER_RESTART = /^\d+\/\d+ .*Restart the k3s server[\s\S]*^\d+\/\d+ .*Wait for the k3s server/m;

/** Like k3s-ansible's site.yml, it always restarts k3s. The hosts have no Python, so the task is raw. */
const PLAYBOOK = `- hosts: k3s_cluster
  gather_facts: false
  become: true
  tasks:
    - name: Restart k3s
      ansible.builtin.raw: systemctl restart k3s-agent && echo restarted >>/var/log/restarts
`;

let managed: ManagedFleet;
let fleet: Fleet;
let mirror: Mirror;
let oldVersion: string;
let version: string;
let upgrading: UpgradingFleet;
beforeAll(async () => {
  mirror = await Mirror.start();
  managed = await ManagedFleet.start({ tool, servers: 3, agents: 1, workloads: true });
  ({ fleet } = managed);
  oldVersion = (await nodeStates(fleet))[0].version;
  version = real ? (await command(real, ['--version'])).split(' ')[2] : revision(3);
  mirror.publish(version, real ? await readFile(real) : standInRelease(version));
  // The step-timeout is the shortest that the Action accepts.
  upgrading = { managed, inputs: { 'k3s-mirror': mirror.url, 'step-timeout': '5m' }, declare, countStarts };
});
afterAll(() => Promise.all([managed?.close(), mirror?.close()]));

const dispatch = async (inputs: Record<string, string>, options = {}) =>
  managed.run(plainEvent('workflow_dispatch', await managed.commit()), { inputs, ...options });
const upgrade = (options = {}) => dispatch({ mode: 'upgrade', ...upgrading.inputs }, options);
const onAll = (script: string) => Promise.all([...fleet.machines.values()].map((machine) => machine.run(script)));
/** The real kubelet reports another version only if that differs in nothing but the k3s revision. */
const revision = (number: number): string => oldVersion.replace('+k3s1', `+k3s${number}`);

function declare(release: string, upgradesOnApply = true): Promise<void> {
  const variables = `k3s_version: ${release}\nfleet_role_upgrade: ${upgradesOnApply}\n`;
  return managed.addFile('inventory/group_vars/k3s_cluster.yml', variables);
}

/** systemd gives each start of a unit an ID of its own, which it adds to its messages about the unit. */
async function countStarts(host: string): Promise<number> {
  const ids = 'journalctl -q -u k3s -u k3s-agent -o cat --output-fields=INVOCATION_ID';
  return Number(await fleet.machine(host).run(`${ids} | sort -u | grep -c .`));
}

stage('an adoption with fleet_role_upgrade restarts no node that runs the declared version', async () => {
  await declare(oldVersion);
  const before = await instances(fleet, tool);
  expectResult(await managed.dispatch({}, upgrading.inputs), 'applied');
  expect([await instances(fleet, tool), mirror.requests]).toEqual([before, []]);
});

stage('a DNS pod is ready throughout a drain that is killed during the DNS handover', async () => {
  const deployment = await dnsDeployment(fleet);
  await fleet.until('a DNS pod is ready', async () => (await dnsPods(fleet)).some(({ isReady }) => isReady));
  const [{ node }] = await dnsPods(fleet);
  // Only a drain that empties the node moves the DNS pod.
  const drain = { mode: 'drain', host: node };
  await whileWatchingDns(fleet, async () => {
    const killWhen = (log: string) => log.includes('Waiting for a DNS pod on a node other than');
    const killed = await dispatch(drain, { killWhen });
    expect(killed.exitCode, describeRun(killed)).toBeNull();
    expect(await dnsDeployment(fleet)).toEqual(deployment);
    await fleet.until('the handover has left two DNS pods', async () => (await dnsPods(fleet)).length === 2);
    // Only the full suite spends the minute in which the killed run's lock expires.
    if (!inject('isFullSuite')) await managed.deleteLocks();
    expectResult(await dispatch(drain), 'applied');
    expectResult(await dispatch({ mode: 'uncordon', host: node }), 'applied');
  });
  expect(await dnsDeployment(fleet)).toEqual(deployment);
  expect(await dnsPods(fleet)).toMatchObject([{ isReady: true, hasOwner: true }]);
});

/** Runs the command that status prints for a DNS outage, and returns its output. */
async function followDnsAdvice(): Promise<string> {
  const { outputs } = await dispatch({ mode: 'status' });
  expect(outputs.result).toBe('unhealthy');
  const [advised] = validStatus(outputs.status).clusters[0].problems.find(({ code }) => code === 'dns-down').commands;
  return fleet.machine(advised.host).run(advised.command);
}

stage('the command that status prints restores DNS that was scaled to 0', async () => {
  await fleet.machine('mini-1').run('k3s kubectl scale deployment -n kube-system coredns --replicas=0');
  await fleet.until('no DNS pod is ready', async () => !(await dnsPods(fleet)).some(({ isReady }) => isReady));
  await followDnsAdvice();
  await fleet.until('a DNS pod is ready', async () => (await dnsPods(fleet)).some(({ isReady }) => isReady));
});

/** A run that ignores DNS gets this far, and would then wait for the job until the test times out. */
const hasReachedJob = (log: string): boolean => /default\/job\S* \(running a job\)/.test(log);

/** The shortest `step-timeout` is five minutes, so this cancels the run once DNS alone has held it for ten seconds. */
async function expectUpgradeToWaitForDns(): Promise<void> {
  const awaitsOnlyDns = (line: string) => line.includes(`Waiting for ${DNS_WORKLOAD}`) && !line.includes('default/web');
  let deadline: number | undefined;
  const killWhen = (log: string) => {
    if (log.split('\n').some(awaitsOnlyDns)) deadline ??= Date.now() + 10_000;
    return hasReachedJob(log) || (deadline !== undefined && Date.now() > deadline);
  };
  const run = await upgrade({ killWhen, signal: 'SIGINT' });
  expect(run.log.split(/^\d+\/\d+ /m).at(-1), describeRun(run)).toContain(`Waiting for ${DNS_WORKLOAD}`);
  expect(run.exitCode).not.toBe(0);
}

async function expectUpgradeToFailOnDns(): Promise<void> {
  const run = await upgrade({ killWhen: hasReachedJob });
  expect([run.exitCode, run.outputs['failure-reason']], describeRun(run)).toEqual([
    1,
    expect.stringContaining(DNS_WORKLOAD),
  ]);
}

async function expectStopAfterFirstServer(): Promise<void> {
  const running = await instances(fleet, tool);
  await expectUpgradeToFailOnDns();
  expect(await followDnsAdvice()).toContain(DNS_IMAGE);
  await expectUpgradeToWaitForDns();
  expect(await restartedSince(fleet, tool, running)).toEqual([expect.stringMatching(/mini-[123]/)]);
  expect((await nodeStates(fleet)).filter(({ cordoned }) => cordoned)).toEqual([]);
}

/**
 * Runs `work` while the agent has a job, which ends once the output that `work` passes on shows a wait for it. Returns
 * the fewest ready replicas of `web` that were seen.
 */
async function withJobAndReplicas(
  name: string,
  work: (onOutput: (text: string) => void) => Promise<void>,
): Promise<number> {
  await fleet.startRunner(name, 'mini-4');
  await fleet.until('both replicas are ready', async () => (await readyPods(fleet, 'web')) === 2);
  let job: Promise<void> | undefined;
  const onOutput = (text: string) => {
    if (hasReachedJob(text)) job ??= fleet.finishRunner(name);
  };
  const fewest = await fewestReady(fleet, 'web', () => work(onOutput));
  await expect(job).resolves.toBeUndefined();
  return fewest;
}

/** Asserts that the release was downloaded once, and that the upgrade has left only the previous binary behind. */
async function expectUpgraded(from: string, to: string): Promise<void> {
  expect(await dnsPods(fleet)).toMatchObject([{ isReady: true, hasOwner: true }]);
  expect(await nodeStates(fleet)).toEqual(Array(4).fill({ version: to, cordoned: false }));
  expect(mirror.requests.filter((path) => path.startsWith(to) && !path.endsWith('.txt'))).toHaveLength(1);
  expect(await fleet.kubectl('get nodes -o yaml')).not.toContain('fleet-role/ready-before:');
  const previous = await onAll('/usr/local/bin/k3s.previous --version');
  expect(previous).toEqual(Array(4).fill(expect.stringContaining(` version ${from} `)));
  expect(await onAll('ls -A /usr/local/bin /var/tmp | grep -e staged -e upload; :')).toEqual(Array(4).fill(''));
}

// The crashing release and the old one on the mirror are stand-ins, which cannot replace real k3s.
if (!real) {
  stage('a merged release that crashes is rolled back on the first server, and its revert passes', async () => {
    const crashing = revision(2);
    mirror.publish(crashing, crashingRelease(crashing));
    // The mirror lacks the old release until afterwards, so the rollback has to use the binary that it kept.
    const crashed = await expectWayBackFromCrash(upgrading, crashing);
    mirror.publish(oldVersion, standInRelease(oldVersion));
    expect(await fleet.machine(crashed).run('journalctl -u k3s -o cat')).toContain(`panic: ${crashing} cannot start`);
    expect(await onAll('/usr/local/bin/k3s --version')).toEqual(Array(4).fill(expect.stringContaining(oldVersion)));
  });

  stage(
    'a merged release that breaks a DaemonSet stops at the first server, and the printed way back works',
    async () => {
      const harmful = revision(5);
      mirror.publish(harmful, standInRelease(harmful));
      await fleet.create(DAEMON_SETS, daemonSetBrokenBy('network', harmful));
      await fleet.until('the DaemonSet is ready', async () => (await readyPods(fleet, 'network')) === 4);
      await declare(harmful);
      const run = await managed.dispatch({}, upgrading.inputs);
      expect([run.exitCode, run.outputs['failure-reason']], describeRun(run)).toEqual([
        1,
        expect.stringContaining('DaemonSet default/network'),
      ]);
      expect(run.log).toContain('Watching the pods on the new release');
      expect((await nodeStates(fleet)).filter((node) => node.version === harmful)).toHaveLength(1);

      const { healthy, problems } = validStatus((await dispatch({ mode: 'status' })).outputs.status).clusters[0];
      const advice = expect.stringContaining(`declare ${oldVersion} again`);
      expect([healthy, problems[0]]).toMatchObject([false, { code: 'bad-release', message: advice }]);
      await declare(oldVersion);
      expectResult(
        await dispatch({ mode: 'upgrade', 'ignore-preflight': 'upgrade-path', ...upgrading.inputs }),
        'applied',
      );
      expectResult(await managed.dispatch({}, upgrading.inputs), 'unchanged');
      expect(await nodeStates(fleet)).toEqual(Array(4).fill({ version: oldVersion, cordoned: false }));
      expect(await readyPods(fleet, 'network')).toBe(4);
      // The stand-in has no garbage collector, and every later run would answer for the pods that are left.
      await fleet
        .machine('mini-1')
        .run('k3s kubectl delete daemonset network && k3s kubectl delete pods -l app=network');
    },
  );
}

/**
 * Starts five pods on mini-3. `db` has a local volume and a budget that allows no eviction, `photos` has only the
 * volume, and `broker` only such a budget. `shell` has no controller, and `backup` runs a Job. Returns a function that
 * lists the pods with their UIDs.
 */
async function startPodsThatCannotLeave() {
  const kubectl = (words: string) => fleet.machine('mini-1').run(`k3s kubectl ${words}`);
  const names = ['db', 'photos', 'broker', 'shell', 'backup'];
  // Each volume is created where its pod first runs, so nothing but the volume ties the pod to that node.
  await kubectl('cordon mini-1 mini-2 mini-4');
  for (const name of ['db', 'photos']) await fleet.create(STATEFUL_SETS, statefulSet(name));
  await fleet.deploy('broker', 'mini-3');
  await fleet.create(PODS, singlePod('shell', { restartPolicy: 'Never' }));
  await fleet.create(PODS, singlePod('backup', { restartPolicy: 'Never' }, {}, JOB));
  for (const name of names) await fleet.until(`${name} is ready`, async () => (await readyPods(fleet, name)) === 1);
  await kubectl('uncordon mini-1 mini-2 mini-4');
  for (const name of ['db', 'broker']) {
    await kubectl(`create pdb ${name} --selector=app=${name} --min-available=1`);
    await kubectl(`wait pdb/${name} --for=jsonpath={.status.currentHealthy}=1`);
  }
  return {
    list: () => Promise.all(names.map((name) => fleet.pods(name))),
    remove: () =>
      kubectl('delete --wait=false pdb/db pdb/broker statefulset/db statefulset/photos deployment/broker pod/backup'),
  };
}

stage('a stalled release restarts each node once, and spares a job, a replica and pods that cannot leave', async () => {
  const proposal = await stallUpgrade(upgrading, version, { 'k3s-mirror': `${mirror.url}/empty` });
  const staying = await startPodsThatCannotLeave();
  const pods = await staying.list();
  await fleet.create(DEPLOYMENTS, slowDeployment('web', 20));
  const fewest = await withJobAndReplicas('job', async (onOutput) => {
    const run = await expectMergeToUpgrade(upgrading, proposal, version, { onOutput });
    expect(run.leftInTemp).toEqual([]);
    expect(run.summary.replaceAll('`', '')).toMatch(
      /stayed on mini-3.*backup \(runs a Job.*broker-\S+ \(is blocked by.*db-0 \(has a vol.*photos-0 \(has a vol.*shell \(has no/,
    );
  });
  expect(fewest).toBe(1);
  expect(await staying.list()).toEqual(pods);
  const starts = await fleet.machine('mini-3').run('cat /var/lib/rancher/k3s/storage/*/starts');
  expect(starts.trim().split('\n')).toEqual(['started', 'started']);
  await staying.remove();
  await expectUpgraded(oldVersion, version);
});

stage('a move is refused for the pod without a controller, and changes no node', async () => {
  const [running, shell] = [await instances(fleet, tool), await fleet.pods('shell')];
  const run = await managed.dispatch({ 'mini-3': 'agent', 'mini-4': 'server' }, upgrading.inputs);
  expectRefusal(run, 'preflight', ['mini-3']);
  expect(run.summary.replaceAll('`', '')).toMatch(/bare-pods failed.*default\/shell \(has no controller\)/);
  expect([await instances(fleet, tool), await fleet.pods('shell')]).toEqual([running, shell]);
  expect((await nodeStates(fleet)).filter(({ cordoned }) => cordoned)).toEqual([]);
  await fleet.machine('mini-1').run('k3s kubectl delete pod shell');
  expectResult(await managed.dispatch({}, upgrading.inputs), 'unchanged');
});

// With real k3s there is only one next release, and the merge above has installed it.
if (inject('isFullSuite') && !real) {
  stage('an agent catches up while a server is down and its promotion is pending', () => {
    mirror.publish(oldVersion, standInRelease(oldVersion));
    const variables = { k3s_version: oldVersion };
    return expectAgentToCatchUp(upgrading, { older: oldVersion, variables, stopServer: 'systemctl stop k3s' });
  });

  stage('without fleet_role_upgrade, it takes an upgrade, which waits for DNS and survives a kill', async () => {
    const next = revision(4);
    mirror.publish(next, standInRelease(next, DNS_IMAGE));
    await declare(next, false);
    const [running, requests] = [await instances(fleet, tool), [...mirror.requests]];
    const merged = await managed.dispatch({}, upgrading.inputs);
    expect(merged.exitCode, describeRun(merged)).toBe(0);
    expect([await instances(fleet, tool), mirror.requests]).toEqual([running, requests]);

    const fewest = await withJobAndReplicas('job-2', (onOutput) =>
      whileWriting(fleet, async () => {
        await expectStopAfterFirstServer();
        await provideDnsImage(fleet, DNS_IMAGE);
        const killed = await upgrade({ killWhen: (log: string) => AFTER_SERVER_RESTART.test(log) });
        expect(killed.exitCode, describeRun(killed)).toBeNull();
        expect((await onAll('ls -A /usr/local/bin')).filter((names) => names.includes('.k3s.staged'))).toHaveLength(2);
        const halfWay = await instances(fleet, tool);
        const resumed = await upgrade({ onOutput });
        expectResult(resumed, 'applied');
        expect(resumed.leftInTemp).toEqual([]);
        expect(await restartedSince(fleet, tool, halfWay)).toHaveLength(2);
      }),
    );
    expect(fewest).toBe(1);
    await expectUpgraded(version, next);
  });
}

stage('a drain waits for the job on a server, which stays out through a power cycle until its uncordon', async () => {
  const host = 'mini-2';
  const cordoned = async () => (await nodeStates(fleet)).map(({ cordoned }) => cordoned);
  await fleet.startRunner('build', host);
  let job: Promise<void> | undefined;
  const onOutput = (text: string) => {
    if (text.includes('default/build (running a job)')) job ??= fleet.finishRunner('build');
  };
  expectResult(await dispatch({ mode: 'drain', host }, { onOutput }), 'applied');
  await expect(job).resolves.toBeUndefined();
  expectRefusal(await dispatch({ mode: 'drain', host: 'mini-3' }), 'taken-out', ['mini-3']);
  expectResult(await managed.dispatch({}), 'unchanged');

  await fleet.machine(host).kill();
  await fleet.until('etcd has a leader', async () => (await fleet.kubectl('get --raw /readyz')) === 'ok');
  const { problems } = validStatus((await dispatch({ mode: 'status' })).outputs.status).clusters[0];
  expect(problems.filter(({ hosts }) => hosts.includes(host))).toMatchObject([
    { code: 'taken-out', commands: [{ command: `fleet-role uncordon ${host}` }] },
  ]);
  const serving = [...(await fleet.pods('web')), ...(await dnsPods(fleet))].filter(({ node }) => node !== host);
  expect([serving.length, await readyPods(fleet, 'web')]).toEqual([3, 2]);

  await fleet.machine(host).start();
  await fleet.until('k3s is starting', () => fleet.machine(host).isListening(6443));
  expect(await cordoned()).toEqual([false, true, false, false]);
  expectResult(await dispatch({ mode: 'uncordon', host }), 'applied');
  expect(await cordoned()).not.toContain(true);
  expect(await fleet.kubectl('get nodes -o yaml')).not.toMatch(/^ +fleet-role\//m);
});

stage("the guide's recipe runs ansible-playbook on one drained node", async () => {
  await managed.addFile('collections/ansible_collections/k3s/orchestration/playbooks/site.yml', PLAYBOOK);
  await managed.addFile('known_hosts', await fleet.knownHosts());
  const env = {
    ANSIBLE_COLLECTIONS_PATH: 'collections',
    LC_ALL: 'C.UTF-8',
    ANSIBLE_PRIVATE_KEY_FILE: fleet.privateKeyFile,
    ANSIBLE_SSH_ARGS: '-F none -o UserKnownHostsFile=known_hosts',
  };
  const recipe = guideRecipeInputs('k3s.orchestration.site', 'inventory');
  const upgraded = await instances(fleet, tool);
  const run = await dispatch({ ...recipe, host: 'mini-4' }, { env });
  expectResult(run, 'applied');
  expect(run).toMatchObject({ log: expect.stringContaining('| PLAY RECAP'), leftInTemp: [] });
  expect(run.log).not.toContain('version-change');
  expect(stepsOf(run)).toEqual(expect.arrayContaining(['drain mini-4', 'run-command mini-4']));
  expect(await restartedSince(fleet, tool, upgraded)).toEqual(['mini-4']);
  expect(run.log).toMatch(/k3s restarted on .*mini-4\./);
  expect(await fleet.machine('mini-4').read('/var/log/restarts')).toBe('restarted\n');
});

if (inject('isFullSuite')) {
  stage('the printed commands bring DNS and a Deployment back from a server that has just died', async () => {
    const kubectl = (words: string) => fleet.machine('mini-1').run(`k3s kubectl ${words}`);
    const hasDns = async () => (await dnsPods(fleet)).some(({ node, isReady }) => isReady && node !== 'mini-2');
    await kubectl('cordon mini-1 mini-3 mini-4');
    await fleet.deploy('stuck', 'mini-2');
    // Without a time limit, only the printed command can move the pod.
    const tolerations = [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' }];
    await kubectl(`patch deployment stuck -p '${JSON.stringify({ spec: { template: { spec: { tolerations } } } })}'`);
    await kubectl('delete pod -n kube-system -l k8s-app=kube-dns');
    await kubectl('rollout status deployment stuck');
    await kubectl('rollout status deployment -n kube-system coredns');
    await kubectl('uncordon mini-1 mini-3 mini-4');
    await fleet.machine('mini-2').kill();
    await fleet.until('mini-2 is NotReady', async () => String(await fleet.ready()) === 'mini-1,mini-3,mini-4');

    expect(await followDnsAdvice()).toContain('deleted');
    await fleet.until('DNS is back', hasDns);

    await managed.edit(['move', 'mini-2', 'mini-4', '--lost']);
    const event = plainEvent('workflow_dispatch', await managed.git('rev-parse', 'HEAD'));
    const run = await managed.run(event, { inputs: { mode: 'apply' } });
    expectResult(run, 'applied');
    const { message } = JSON.parse(run.outputs.plan).clusters[0].notes.find(({ code }) => code === 'pods-stranded');
    expect(message).toContain('default/stuck-');
    const [, advised, host] = /"(.+)" on (\S+)\./.exec(message);
    await fleet.machine(host).run(advised);
    await kubectl('rollout status deployment stuck --timeout=60s');
  });
}
