import { afterAll, beforeAll, expect, inject } from 'vitest';
import type { ActionResult } from '../helpers/action.js';
import { plainEvent } from '../helpers/events.js';
import { unwrapped, Workstation } from '../helpers/workstation.js';
import { type Fleet, isNative, type Roles } from '../test-fleet/fleet.js';
import { rejectedOptions } from '../test-fleet/tools/collection-mac.js';
import { DOMAIN } from '../test-fleet/tools/tool.js';
import {
  CONTAINERS,
  expectAsProvisioned,
  fileTimes,
  joinUrls,
  roleDirectory,
  roleFile,
  runInNode,
} from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { announcedRestarts, expectQuietPlaybook } from './playbook-run.js';
import { expectRefusal, expectResult, stages, stepsOf } from './scenario.js';

// One fleet loses two of its three servers. The full suite does so twice, and restores a snapshot the second time.
//
// With k3s-ansible, the inventory lists the hosts by DNS names, and the certificate has only that of the first server.
// That server is moved before the outage, and in the full suite also rejoined, so that every kind of join meets those
// names. There and on Macs, the working cluster is then rewound to the snapshot that the move has saved.

const tool = inject('tool');
const stage = stages();
const hasSshNames = tool === 'k3s-ansible';
const isRewound = hasSshNames || tool === 'collection-mac';
const MOVED: Roles = { 'mini-1': 'agent', 'mini-4': 'server' };
const SERVERS = isRewound ? ['mini-2', 'mini-3', 'mini-4'] : ['mini-1', 'mini-2', 'mini-3'];
const AGENT = isRewound ? 'mini-1' : 'mini-4';
const [FIRST, SURVIVOR, LAST] = SERVERS;
const LOST = [FIRST, LAST];
const DATA = '/var/lib/rancher/k3s/server';
const JOIN_FILE = '/etc/github-runner/join.env';
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const OBJECTS = Array.from({ length: 20 }, (_, index) => `object-${index + 10}`);

let managed: ManagedFleet;
let fleet: Fleet;
let cluster: string;
beforeAll(async () => {
  managed = await ManagedFleet.start({ tool, servers: 3, agents: 1, jumpHost: hasSshNames ? SURVIVOR : undefined });
  fleet = managed.fleet;
});
afterAll(() => managed?.close());

const inputsOf = (more = {}) => ({
  mode: 'recover',
  host: fleet.calls(SURVIVOR),
  'force-unreachable': 'true',
  confirm: cluster,
  ...more,
});
const recover = (inputs = {}, diesAt?: RegExp) => managed.dispatch({}, inputsOf(inputs), diesAt);
const onSurvivor = (script: string) => runInNode(fleet.machine(SURVIVOR), tool, 'server', script);
const write = (name: string) =>
  fleet.create(CONFIG_MAPS, { metadata: { name, labels: { written: 'yes' } }, data: { name } });
const objectsOn = async (name: string) =>
  (await fleet.get(`${CONFIG_MAPS}?labelSelector=written`, name))?.items.map(({ data }) => data.name);

async function powerOff(): Promise<void> {
  // The read shows that the survivor has every write.
  expect(await objectsOn(SURVIVOR)).toEqual(expect.arrayContaining(OBJECTS));
  await Promise.all(LOST.map((name) => fleet.machine(name).kill()));
  // The collection's units wait for their join host, which may have left the tailnet.
  if (tool === 'collection-native') await onSurvivor(`echo ${FIRST} >/opt/stand-in/deleted-devices`);
}

async function powerOn(): Promise<void> {
  if (tool === 'collection-native') await onSurvivor('rm /opt/stand-in/deleted-devices');
  const isUp = 'systemctl is-active ssh && { ! systemctl is-enabled docker || systemctl is-active docker; }';
  await Promise.all(LOST.map((name) => fleet.machine(name).start()));
  for (const name of LOST) {
    await fleet.until(`${name} has booted`, async () => (await fleet.machine(name).try(isUp)).code === 0);
  }
}

async function expectOneCluster(): Promise<void> {
  for (const name of SERVERS) {
    await fleet.until(`${name} responds`, async () => (await objectsOn(name)) !== undefined);
    expect({ voters: await fleet.voters(name), objects: await objectsOn(name) }, name).toEqual({
      voters: SERVERS,
      objects: OBJECTS,
    });
  }
}

stage('the cluster is adopted, and an application writes to it', async () => {
  const adoption = await managed.dispatch({});
  expectResult(adoption, 'applied');
  cluster = JSON.parse(adoption.outputs.plan).clusters[0].name;
  for (const name of OBJECTS) await write(name);
});

if (hasSshNames) {
  /** Only this file differs after an adoption by 92881695. The certificate lacks the name in it. */
  const writeReleasedUrl = () =>
    fleet.machine('mini-1').run(`echo K3S_URL=https://mini-2.${DOMAIN}:6443 >${JOIN_FILE}`);

  stage('an apply corrects the join URL that 92881695 gave the first server, and restarts nothing', async () => {
    await writeReleasedUrl();
    expect(stepsOf(await managed.dispatch({}))).toEqual(['write-join-url mini-1']);
    const { address } = fleet.machine('mini-2');
    expect(await fleet.machine('mini-1').read(JOIN_FILE)).toBe(`K3S_URL=https://${address}:6443\n`);
  });

  if (inject('isFullSuite')) {
    stage('the first server rejoins, although it still has that URL', async () => {
      await writeReleasedUrl();
      const identities = async () => [
        (await fleet.get('/api/v1/namespaces/kube-system', 'mini-1')).metadata.uid,
        await fleet.machine('mini-1').run('grep . /etc/rancher/node/password'),
      ];
      const before = await identities();
      await fleet.loseDatastore('mini-1');
      expectResult(await managed.dispatch({}, { mode: 'rejoin', host: 'mini-1' }), 'applied');
      expect(await fleet.voters('mini-1')).toEqual(['mini-1', 'mini-2', 'mini-3']);
      expect(await identities()).toEqual(before);
    });
  }
}

if (isRewound) {
  let snapshot: string;
  const rewind = (inputs = {}) =>
    recover({ host: fleet.calls(FIRST), snapshot, 'allow-rollback': 'true', 'force-unreachable': 'false', ...inputs });
  const onFirst = (script: string) => runInNode(fleet.machine(FIRST), tool, 'server', script);

  stage('the first server moves, and the new one adds the endpoint to the certificate', async () => {
    expectResult(await managed.dispatch(MOVED), 'applied');
    fleet.cluster = fleet.declared(MOVED);
    await expectOneCluster();
    snapshot = (await onFirst(`cd ${DATA}/db/snapshots && ls fleet-role-* | tail -n 1`)).trim();
    if (!hasSshNames) return;
    for (const name of ['mini-2', 'mini-3']) await expectAsProvisioned(fleet, name, {}, []);
    expect((await fleet.files('mini-4')).found['/etc/rancher/k3s/config.yaml']).toMatchObject({
      server: `https://${fleet.machine('mini-2').address}:6443`,
      'tls-san': `mini-2.${DOMAIN}`,
    });
  });

  stage('a rewind to a damaged snapshot is refused, with every server still running', async () => {
    await onFirst(`cd ${DATA}/db/snapshots && head -c 4128 ${snapshot} >damaged`);
    const before = await fileTimes(fleet);
    expectRefusal(await rewind({ snapshot: 'damaged' }), 'unusable-snapshot', [fleet.calls(FIRST)]);
    expect(await fileTimes(fleet)).toEqual(before);
    for (const name of SERVERS) expect(await objectsOn(name), name).toEqual(OBJECTS);
  });

  stage('one rewind to the snapshot from before the move brings a deleted object back', async () => {
    await fleet.kubectl(`delete configmap ${OBJECTS[0]}`);
    await write('after-the-snapshot');
    expect(await objectsOn(FIRST)).not.toContain(OBJECTS[0]);
    const run = await rewind();
    expectResult(run, 'applied');
    await expectOneCluster();
    // The move held the lock when it saved that snapshot.
    expect(run.log).not.toContain('to release the lock');
    expect(stepsOf(run)[0]).toBe(`snapshot ${fleet.calls(FIRST)}`);

    const [, undo] = /--snapshot (\S+) --allow-rollback/.exec(run.outputs.plan) ?? [];
    expect(await onFirst(`grep -c after-the-snapshot ${DATA}/db/snapshots/${undo}`)).toMatch(/^[1-9]/);
    const { data } = await fleet.get('/api/v1/namespaces/kube-system/configmaps/fleet-role', FIRST);
    expect([data.commit, data.pending]).toEqual([await managed.git('rev-parse', 'HEAD'), undefined]);
    const { items } = await fleet.get('/api/v1/nodes', FIRST);
    const namesWhere = (test) => items.filter(test).map(({ metadata }) => metadata.name);
    expect({
      servers: namesWhere(({ metadata }) => 'node-role.kubernetes.io/control-plane' in metadata.labels),
      cordoned: namesWhere(({ spec }) => spec.unschedulable),
      ready: await fleet.ready(FIRST),
    }).toEqual({ servers: SERVERS, cordoned: [], ready: [AGENT, ...SERVERS] });
  });
}

if (inject('isFullSuite')) {
  stage('a cluster with quorum is not recovered', async () => {
    const before = await fileTimes(fleet);
    expectRefusal(
      await recover(),
      'has-quorum',
      SERVERS.map((name) => fleet.calls(name)),
    );
    expect(await fileTimes(fleet)).toEqual(before);
  });

  stage('nor is it from an inventory that lacks the servers which run', async () => {
    const control = (verb: string) =>
      fleet.machine(SURVIVOR).run(isNative(tool) ? `systemctl ${verb} k3s` : `docker ${verb} ${CONTAINERS.server}`);
    const expectRouteFrom = async (name: string, roles: Roles) => {
      const run = await managed.dispatch({ [FIRST]: 'gone', [LAST]: 'gone', ...roles }, inputsOf());
      expectRefusal(run, 'has-quorum', [fleet.calls(SURVIVOR)]);
      expect(unwrapped(run.log)).toContain(`${fleet.calls(name)} reaches its API`);
    };
    await control('stop');
    await expectRouteFrom(AGENT, { [SURVIVOR]: 'server', [AGENT]: 'agent' });
    if (isNative(tool)) await expectRouteFrom(SURVIVOR, { [SURVIVOR]: 'server', [AGENT]: 'gone' });
    await control('start');
    await expectOneCluster();
  });
}

stage('without a confirmation, the plan is only shown', async () => {
  await powerOff();
  const run = await recover({ confirm: '' });
  expectRefusal(run, 'unconfirmed', []);
  expect(unwrapped(run.log)).toMatch(/experimental.*will be lost.*behind a network partition/s);
  expect(await roleFile(fleet.machine(SURVIVOR), tool)).toBe('server');
});

stage('the survivor gets every object back, although the first run is killed after the reset', async () => {
  const killed = await recover({}, /^\d+\/\d+ .*Record the recovery/m);
  expect(killed.exitCode, killed.log).toBeNull();
  expectRefusal(await managed.dispatch({}), 'recovery-pending', [fleet.calls(SURVIVOR)]);
  const resumed = Math.floor(Date.now() / 1000);
  expectResult(await recover(), 'applied');
  expect({ voters: await fleet.voters(SURVIVOR), objects: await objectsOn(SURVIVOR) }).toEqual({
    voters: [SURVIVOR],
    objects: OBJECTS,
  });
  // A second reset would have renamed the member again.
  expect(Number(await onSurvivor(`date -r ${DATA}/db/etcd/name +%s`))).toBeLessThan(resumed);
  expect(await onSurvivor(`ls ${DATA}/db.before-recovery-*/etcd/member`)).toBe('snap\nwal\n');
  const [url] = await joinUrls(fleet.machine(AGENT), tool, 'agent');
  expect(url).toMatch(new RegExp(`//(${SURVIVOR}|${fleet.machine(SURVIVOR).address}|${fleet.cluster.virtual})`));
});

stage('the next apply rejoins the old servers', async () => {
  await powerOn();
  expectResult(await managed.dispatch({}), 'applied');
  await expectOneCluster();
});

if (!isNative(tool)) {
  stage("the playbook keeps the recovery's record, and restarts no node unannounced", async () => {
    const run = await managed.dispatch({});
    expectResult(run, 'unchanged');
    const hosts = [...fleet.machines.keys()].filter((name) => !announcedRestarts(run).includes(name));
    await expectQuietPlaybook(fleet, managed.inventory, hosts);
  });
}

if (inject('isFullSuite') && ['k3s-ansible', 'collection-compose'].includes(tool)) {
  let snapshot: string;

  stage('a damaged snapshot is refused', async () => {
    await onSurvivor('k3s etcd-snapshot save --name=chosen');
    snapshot = (await onSurvivor(`cd ${DATA}/db/snapshots && head -c 4128 chosen-* >truncated && ls chosen-*`)).trim();
    await write('after-the-snapshot');
    await powerOff();
    expectRefusal(await recover({ snapshot: 'truncated' }), 'unusable-snapshot', [SURVIVOR]);
  });

  stage('an abandoned restore is undone, once the name of the cluster is typed', async () => {
    const machine = fleet.machine(SURVIVOR);
    const server = isNative(tool) ? DATA : '/var/lib/docker/volumes/github-runner_k3s-data/_data/server';
    const member = await machine.read(`${server}/db/etcd/name`);
    // A directory in place of the temporary file makes the step after the restore fail.
    const unwritable = isNative(tool)
      ? '/etc/github-runner/recovered.fleet-role'
      : `${await roleDirectory(machine)}/.recovered.new`;
    await machine.run(`mkdir ${unwritable}`);
    const failed = await recover({ snapshot });
    await machine.run(`rm -r ${unwritable}`);
    expect(failed.outputs['failed-step'], failed.log).toBe(`record-recovery ${SURVIVOR}`);
    expect(await machine.read(`${server}/db/etcd/name`)).not.toBe(member);

    const user = await Workstation.create();
    try {
      await user.install(await user.pack());
      const { repository, 'ssh-known-hosts': keys } = await managed.localInputs();
      await user.write('../.ssh/known_hosts', keys);
      // As with `ssh -i`, the option below does not apply to a jump host.
      if (hasSshNames) await user.write('../.ssh/config', `IdentityFile ${fleet.privateKeyFile}\n`);
      const args = [
        'recover',
        SURVIVOR,
        '--abandon',
        '--yes',
        '--repository',
        repository,
        '--ssh-private-key',
        fleet.privateKeyFile,
      ];
      for (const [answer, status] of [
        ['yes', 1],
        [cluster, 0],
      ]) {
        const { code, output } = await user.terminal(args, [[`Type ${cluster} to continue: `, `${answer}\r`]]);
        expect({ code, output }).toEqual({ code: status, output: expect.stringContaining('experimental') });
      }
    } finally {
      await user.close();
    }
    expect({ member: await machine.read(`${server}/db/etcd/name`), roleFile: await roleFile(machine, tool) }).toEqual({
      member,
      roleFile: 'server',
    });
  });

  stage('a snapshot is restored once, although a run is killed at each step', async () => {
    const seen = new Set<string>();
    const killWhen = (log: string): boolean => {
      const step = [...log.matchAll(/^\d+\/\d+ +(.*?)(?: on| from)? mini-\d/gm)].find(([, each]) => !seen.has(each));
      return step !== undefined && seen.add(step[1]).size > 0;
    };
    const restores = async (): Promise<number> =>
      Number(
        await fleet
          .machine(SURVIVOR)
          .run("find /var/lib/rancher /var/lib/docker/volumes -name 'etcd-old-*' 2>/dev/null | wc -l"),
      );
    const before = await restores();
    let run: ActionResult;
    do
      run = await managed.run(plainEvent('workflow_dispatch', await managed.commit()), {
        inputs: inputsOf({ snapshot }),
        killWhen,
      });
    while (run.exitCode === null);
    expectResult(run, 'applied');
    expect([...seen]).toEqual(
      expect.arrayContaining(['Copy the datastore', 'Restore etcd', 'Remove the recovery marker']),
    );
    expect({ restores: await restores(), objects: await objectsOn(SURVIVOR) }).toEqual({
      restores: before + 1,
      objects: OBJECTS,
    });
  });

  stage('old servers that come back with a quorum of their own are reported, fenced and rejoined', async () => {
    await powerOn();
    await fleet.until('the old cluster responds', async () => (await objectsOn(FIRST))?.includes('after-the-snapshot'));
    const status = await managed.dispatch({}, { mode: 'status' });
    expect({ exitCode: status.exitCode, log: unwrapped(status.log) }).toEqual({
      exitCode: 1,
      log: expect.stringContaining(`${FIRST}, ${LAST} have a datastore from before`),
    });
    const run = await managed.dispatch({});
    expectResult(run, 'applied');
    expect(stepsOf(run)).not.toContain(`stop-service ${SURVIVOR}`);
    await expectOneCluster();
  });

  stage('servers that lost their datastores rejoin as part of the recovery', async () => {
    await Promise.all(LOST.map((name) => fleet.loseDatastore(name)));
    expectResult(await recover({ 'force-unreachable': 'false' }), 'applied');
    await expectOneCluster();
  });
}

if (inject('isFullSuite')) {
  stage('after a power cut has damaged two databases, the advice leads to the third', async () => {
    const server = isNative(tool) ? DATA : '/var/lib/docker/volumes/github-runner_k3s-data/_data/server';
    const database = `${server}/db/etcd/member/snap/db`;
    // A running etcd keeps writing to the file that it has open, and would repair the meta pages of that one.
    const damage = `cp ${database} ${database}.torn && dd if=/dev/zero of=${database}.torn bs=8192 count=1 conv=notrunc &&
    mv ${database}.torn ${database}`;
    await Promise.all(
      LOST.map((name) => {
        const { compose } = fleet.toolOf(name);
        const restart = compose ? `docker restart -t 0 ${compose.container}` : 'systemctl kill --signal=KILL k3s';
        return fleet.machine(name).run(`${damage} && ${restart}`);
      }),
    );
    const advice = `fleet-role recover ${fleet.calls(SURVIVOR)}`;
    const [status, refused] = [
      await managed.dispatch({}, { mode: 'status' }),
      await recover({ host: fleet.calls(FIRST), 'force-unreachable': 'false' }),
    ];
    expect(unwrapped(status.log)).toContain(
      `database is damaged on ${LOST.map((name) => fleet.calls(name)).join(', ')}.`,
    );
    expect(unwrapped(status.log)).toContain(advice);
    expectRefusal(refused, 'unusable-survivor', [fleet.calls(FIRST)]);
    expect(unwrapped(refused.log)).toContain(advice);
    expect(await roleFile(fleet.machine(SURVIVOR), tool)).toBe('server');
    expectResult(await recover({ 'force-unreachable': 'false' }), 'applied');
    await expectOneCluster();
  });

  stage('turning the controller off removes the record of the recovery', async () => {
    expect(String(await fileTimes(fleet)).match(/\/recover(ed|ing) /g)).toEqual(Array(4).fill('/recovered '));
    await managed.setController(false);
    expectResult(await managed.dispatch({}), 'applied');
    expect(String(await fileTimes(fleet))).not.toMatch(/\/recover|\/reset/);
  });
}

if (tool === 'collection-mac') {
  stage('no script used an option that macOS lacks', async () => {
    expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
  });
}
