import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from 'vitest';
import { until } from '../helpers/command.js';
import { crashingRelease, Mirror, releaseThatExitsOnce, standInRelease } from '../helpers/mirror.js';
import {
  DIRECTORY,
  publishBaseImage,
  publishBaseImageWith,
  withoutBaseImage,
} from '../test-fleet/tools/collection-compose.js';
import { rejectedOptions } from '../test-fleet/tools/collection-mac.js';
import { nodeStates } from './api-writer.js';
import { instances, runInNode, untilScriptsEnd } from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { REVIEWED } from './merges.js';
import { expectQuietPlaybook } from './playbook-run.js';
import { expectResult, stages } from './scenario.js';
import { expectMergeToBackUp, expectWayBack, readRestoreCommands, skipWaits } from './sqlite-backup.js';
import { expectCrashToBeRolledBack, expectHealthy, expectRevertToEndOutage } from './version-merges.js';

const tool = 'collection-mac';

const EXIT_RECORD = '/var/lib/rancher/k3s/exited';

/** The switch as `init` writes it, with which the playbook keeps the override. */
const ENABLED = `fleet_role_enabled: true
github_runner_cluster_compose_files: "{{ ['docker-compose.fleet-role.yml'] if fleet_role_enabled | default(false) | bool else [] }}"
`;

const DATASTORES = [
  ['sqlite', 'state.db'],
  ['etcd', 'etcd/member'],
];

/** The real kubelet reports another version only if that differs in nothing but the k3s revision. */
const nextRevision = (version: string): string => version.replace('+k3s1', '+k3s2');
const crashingRevision = (version: string, revision = 3): string => version.replace('+k3s1', `+k3s${revision}`);
const asTag = (version: string): string => version.replace('+', '-');

// In the default suite, `mac-faults` adopts and restarts an only server on etcd.
describe.for(inject('isFullSuite') ? DATASTORES : DATASTORES.slice(0, 1))('a Mac on %s', ([datastore, path]) => {
  const stage = stages();
  let managed: ManagedFleet;
  beforeAll(async () => {
    const env = { K3S_DATASTORE: datastore };
    // Without its controller the collection lists no override, so only a new container has active guards.
    managed = await ManagedFleet.start({ tool, servers: 1, agents: 0, env, hasController: false });
    await managed.addFile('inventory/group_vars/all.yml', ENABLED);
  });
  afterAll(() => managed?.close());
  const readNode = () => managed.fleet.get('/api/v1/nodes/mini-1');

  stage('the only server is adopted and rolled out', async () => {
    const { fleet } = managed;
    await managed.setHostVariables('mini-1', { github_runner_cluster_datastore: datastore });
    const inServer = (script: string) => runInNode(fleet.machine('mini-1'), tool, 'server', script);
    const [{ metadata }, containers] = [await readNode(), await instances(fleet, tool)];

    const adoption = await managed.dispatch({});
    expectResult(adoption, 'applied');
    expect(adoption.log).toContain('rollout');
    expect(await instances(fleet, tool)).toEqual(containers);

    const rollout = { rollout: 'true' };
    expectResult(await managed.dispatch({}, rollout), 'applied');
    expect(await inServer('cat /etc/github-runner/role')).toBe('server\n');
    expect(await inServer('cd /var/lib/rancher/k3s/server/db; ls -d etcd/member state.db || true')).toBe(`${path}\n`);
    const node = await readNode();
    expect(node.metadata.uid).toBe(metadata.uid);
    expect(node.spec).not.toHaveProperty('unschedulable');
    expect(await fleet.ready()).toEqual(['mini-1']);

    expectResult(await managed.dispatch({}, rollout), 'unchanged');
    await expectQuietPlaybook(fleet, managed.inventory);
    expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
  });

  const declare = (release: string) =>
    managed.addFile(
      'inventory/group_vars/github_runner_cluster.yml',
      `github_runner_cluster_k3s_version: ${asTag(release)}\nfleet_role_upgrade: true\n`,
    );

  stage('a merged release that crashes is rolled back while the API is down, without a build', async () => {
    const [{ version }] = await nodeStates(managed.fleet);
    const [machine, crashing] = [managed.fleet.machine('mini-1'), crashingRevision(version)];
    await declare(version);
    expectResult(await managed.dispatch({}), 'unchanged');
    await publishBaseImageWith(machine, asTag(crashing), crashingRelease(crashing));
    await withoutBaseImage(machine, () => expectCrashToBeRolledBack({ managed, inputs: {}, declare }, crashing));
    expect(await rejectedOptions([machine])).toEqual([]);
  });

  if (datastore !== 'sqlite') {
    stage('the merge of a revert ends the outage that a killed run has left', async () => {
      const [{ version }] = await nodeStates(managed.fleet);
      const crashing = crashingRevision(version, 4);
      await publishBaseImageWith(managed.fleet.machine('mini-1'), asTag(crashing), crashingRelease(crashing));
      await expectRevertToEndOutage({ managed, inputs: {}, declare }, crashing);
    });
    return;
  }

  stage('a job that is killed between the stop and the start leaves it running', async () => {
    const { fleet } = managed;
    const [[{ version: old }], machine] = [await nodeStates(fleet), fleet.machine('mini-1')];
    const version = nextRevision(old);
    await publishBaseImage(machine, asTag(version));
    const proposal = await managed.propose(() => declare(version));
    const isRunning = async () =>
      (await machine.try("docker inspect --format '{{.State.Running}}' github-runner-k3s")).stdout.trim() === 'true';

    let isStopped = false;
    const [killed] = await Promise.all([
      managed.merge(proposal, { inputs: REVIEWED, killWhen: () => isStopped }),
      until('the container has stopped', async () => !(await isRunning()), 600_000).then(() => {
        isStopped = true;
      }),
    ]);
    expect([killed.exitCode, await isRunning()], killed.log).toEqual([null, false]);
    await untilScriptsEnd(fleet);
    expect(await isRunning(), await machine.run('docker ps --all')).toBe(true);
    await fleet.until(
      'the Node has the new release',
      async () => (await readNode())?.status.nodeInfo.kubeletVersion === version,
    );
    expect(await rejectedOptions([machine])).toEqual([]);

    const subject = { managed, inputs: {}, declare };
    const started = await instances(fleet, tool);
    await skipWaits(subject);
    expectResult(await managed.dispatch({}, { mode: 'upgrade' }), 'applied');
    expect((await managed.dispatch({})).exitCode).toBe(0);
    expect(await instances(fleet, tool)).toEqual(started);
    await expectHealthy(subject, version);
  });

  stage('a merge upgrades it although k3s exits once, and a deleted object comes back from the backup', async () => {
    const { fleet } = managed;
    const [{ version }] = await nodeStates(fleet);
    const [machine, next] = [fleet.machine('mini-1'), version.replace('+k3s2', '+k3s5')];
    await publishBaseImageWith(machine, asTag(next), releaseThatExitsOnce(next, EXIT_RECORD));
    const subject = { managed, inputs: {}, declare };
    const backup = await expectMergeToBackUp(subject, next);
    expect(await runInNode(machine, tool, 'server', `cat ${EXIT_RECORD}`)).toBe('exit\n');
    await expectQuietPlaybook(fleet, managed.inventory);
    expect(await rejectedOptions(fleet.machines.values())).toEqual([]);

    const { restore, start } = readRestoreCommands('compose', backup);
    const editEnv = `cd ${DIRECTORY} && /bin/sed -i 's/^K3S_VERSION=.*/K3S_VERSION=${asTag(version)}/' .env\n`;
    await expectWayBack(subject, version, restore + editEnv + start);
  });
});

test.runIf(inject('isFullSuite'))('under systemd, a server and its agent are upgraded and taken back', async () => {
  const mirror = await Mirror.start();
  onTestFinished(() => mirror.close());
  const managed = await ManagedFleet.create({ tool: 'k3s-ansible', servers: 1, agents: 1 });
  const [{ version }] = await nodeStates(managed.fleet);
  mirror.publish(version, standInRelease(version));
  mirror.publish(nextRevision(version), releaseThatExitsOnce(nextRevision(version), EXIT_RECORD));
  const declare = (release: string) =>
    managed.addFile('inventory/group_vars/k3s_cluster.yml', `k3s_version: ${release}\nfleet_role_upgrade: true\n`);
  const subject = { managed, inputs: { 'k3s-mirror': mirror.url }, declare };
  await declare(version);
  expectResult(await managed.dispatch({}), 'applied');

  const crashing = [crashingRevision(version), crashingRevision(version, 4)];
  for (const each of crashing) mirror.publish(each, crashingRelease(each));
  await expectCrashToBeRolledBack(subject, crashing[0]);
  await expectRevertToEndOutage(subject, crashing[1]);
  const backup = await expectMergeToBackUp(subject, nextRevision(version));
  const { restore, start } = readRestoreCommands('systemd', backup);
  await expectWayBack(subject, version, restore + start);
});
