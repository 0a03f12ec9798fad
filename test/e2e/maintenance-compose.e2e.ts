import { afterAll, beforeAll, expect, inject } from 'vitest';
import { crashingRelease } from '../helpers/mirror.js';
import { runCollectionPlaybook } from '../test-fleet/collection-playbook.js';
import type { Fleet } from '../test-fleet/fleet.js';
import { DIRECTORY, publishBaseImage, publishBaseImageWith } from '../test-fleet/tools/collection-compose.js';
import { rejectedOptions } from '../test-fleet/tools/collection-mac.js';
import { volumePath } from '../test-fleet/tools/collection-project.js';
import { PODS, singlePod } from '../test-fleet/workloads.js';
import { nodeStates, whileWriting } from './api-writer.js';
import { instances, restartedSince, runInNode } from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { expectRefusal, expectResult, stages } from './scenario.js';
import {
  expectAgentToCatchUp,
  expectMergeToUpgrade,
  expectWayBackFromCrash,
  stallUpgrade,
  type UpgradingFleet,
} from './version-merges.js';

const tool = inject('tool');
const stage = stages();
/** With real k3s, the image of the release to upgrade to. */
const NEXT_IMAGE = process.env.FLEET_ROLE_K3S_NEXT_IMAGE;
const PIN = NEXT_IMAGE?.split(':').at(-1) ?? 'v1.33.6-k3s2';

const onEachHost = (fleet: Fleet, script: string): Promise<readonly string[]> =>
  Promise.all([...fleet.machines.values()].map((machine) => machine.run(script)));

/** The files of each project with their mode, owner and content, and the images that Compose would start. */
const readProjects = (fleet: Fleet): Promise<readonly string[]> =>
  onEachHost(
    fleet,
    `find ${DIRECTORY} ${volumePath('fleet-role')} -type f ! -path '*/kubeconfig/*' -printf '%m %u:%g ' -exec cksum {} ';' | sort
    docker image ls --format '{{.Repository}} {{.ID}}' 'github-runner-*' | sort`,
  );

let managed: ManagedFleet;
let fleet: Fleet;
let upgrading: UpgradingFleet;
beforeAll(async () => {
  // The playbook lists the override on an eligible agent, as it does on the servers.
  managed = await ManagedFleet.start({ tool, servers: 3, agents: 1, eligible: ['mini-4'] });
  ({ fleet } = managed);
  upgrading = { managed, inputs: { 'step-timeout': '5m' }, declare, countStarts };
});
afterAll(() => managed?.close());

const asTag = (version: string): string => version.replace('+', '-');

function declare(version: string, upgradesOnApply = true): Promise<void> {
  const variables = `github_runner_cluster_k3s_version: ${asTag(version)}\nfleet_role_upgrade: ${upgradesOnApply}\n`;
  return managed.addFile('inventory/group_vars/github_runner_cluster.yml', variables);
}

/** The engine keeps only its latest events, so each host writes down the starts of its containers as they happen. */
function watchStarts(): Promise<unknown> {
  const events = "docker events --filter type=container --filter event=start --format '{{.Actor.Attributes.name}}'";
  return onEachHost(fleet, `setsid ${events} </dev/null >/var/tmp/starts 2>&1 &`);
}

async function countStarts(host: string): Promise<number> {
  return Number(await fleet.machine(host).run("grep -cxE 'github-runner-k3s(-agent)?' /var/tmp/starts; :"));
}

async function expectPlaybookToChangeNothing(): Promise<void> {
  expect(await onEachHost(fleet, 'docker image ls --quiet fleet-role-staged')).toEqual(Array(4).fill(''));
  const upgraded = [await instances(fleet, tool), await readProjects(fleet)];
  await runCollectionPlaybook(fleet, managed.inventory);
  expect([await instances(fleet, tool), await readProjects(fleet)]).toEqual(upgraded);
}

stage(
  'an upgrade needs no playbook run, recreates one container at a time, and leaves the playbook nothing to do',
  async () => {
    const upgrade = { mode: 'upgrade' };
    expectResult(await managed.dispatch({}), 'applied');
    await declare(PIN, false);
    for (const [name, machine] of fleet.machines)
      if (name !== 'mini-4') await publishBaseImage(machine, PIN, NEXT_IMAGE);
    const before = [await instances(fleet, tool), await readProjects(fleet)];
    const refused = await managed.dispatch({}, upgrade);
    expectRefusal(refused, 'preflight', ['mini-4']);
    // The other hosts have built the new image, which nothing but the upgrade would start.
    expect([await instances(fleet, tool), await readProjects(fleet)]).toEqual(before);

    await publishBaseImage(fleet.machine('mini-4'), PIN, NEXT_IMAGE);
    await fleet.machine('mini-4').run('su fleet', /"(cd [^"]+ build k3s-agent)"/.exec(refused.log)?.[1] ?? 'false');
    expect(await readProjects(fleet)).toEqual(before[1]);
    await whileWriting(fleet, async () => {
      const killed = await managed.dispatch({}, upgrade, /(?:^\d+\/\d+ .*Wait for the k3s server on[\s\S]*){2}/m);
      expect(killed.exitCode, killed.log).toBeNull();
      const halfWay = await instances(fleet, tool);
      expectResult(await managed.dispatch({}, upgrade), 'applied');
      expect(await restartedSince(fleet, tool, halfWay)).toEqual([expect.stringMatching(/mini-[123]/), 'mini-4']);
    });
    expect(await nodeStates(fleet)).toEqual(Array(4).fill({ version: PIN.replace('-k3s', '+k3s'), cordoned: false }));
    await expectPlaybookToChangeNothing();
    expectResult(await managed.dispatch({}, upgrade), 'unchanged');
    expectResult(await managed.dispatch({}, { mode: 'restart', host: 'mini-4' }), 'applied');
    if (tool === 'collection-mac') expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
  },
);

stage("a restart is refused once a pod's hostPath has files that a new container would lack", async () => {
  const restart = { mode: 'restart', host: 'mini-4' };
  const volumes = [{ name: 'data', hostPath: { path: '/srv/db' } }];
  await fleet.create(PODS, singlePod('db', { nodeName: 'mini-4', volumes }));
  expectResult(await managed.dispatch({}, { ...restart, 'dry-run': 'true' }), 'planned');

  await runInNode(fleet.machine('mini-4'), tool, 'agent', 'mkdir -p /srv/db && echo rows >/srv/db/table');
  const before = await instances(fleet, tool);
  const refused = await managed.dispatch({}, restart);
  expectRefusal(refused, 'preflight', ['mini-4']);
  expect(refused.summary.replaceAll('`', '')).toMatch(/local-volumes failed.*\/srv\/db \(pod default\/db\)/s);
  expect(await instances(fleet, tool)).toEqual(before);
  await fleet.kubectl('delete pod db --force');
});

// With real k3s there is only one next image, and the stage above has installed it.
if (NEXT_IMAGE === undefined) {
  stage('a merged release that crashes is rolled back on the first server, and its revert passes', async () => {
    const crashing = 'v1.33.6+k3s3';
    await declare(PIN);
    expectResult(await managed.dispatch({}), 'unchanged');
    for (const machine of fleet.machines.values())
      await publishBaseImageWith(machine, asTag(crashing), crashingRelease(crashing));
    await watchStarts();
    await expectWayBackFromCrash(upgrading, crashing);
    expect(await onEachHost(fleet, `grep ^K3S_VERSION= ${DIRECTORY}/.env`)).toEqual(
      Array(4).fill(`K3S_VERSION=${PIN}\n`),
    );
  });

  stage('a release that has stalled recreates each container once, and leaves the playbook nothing to do', async () => {
    const version = 'v1.33.6+k3s4';
    const proposal = await stallUpgrade(upgrading, version);
    for (const machine of fleet.machines.values()) await publishBaseImage(machine, asTag(version));
    await expectMergeToUpgrade(upgrading, proposal, version);
    await expectPlaybookToChangeNothing();
    if (tool === 'collection-mac') expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
  });

  stage('an agent catches up while a server is down and its promotion is pending', () =>
    expectAgentToCatchUp(upgrading, {
      older: PIN.replace('-k3s', '+k3s'),
      variables: { github_runner_cluster_k3s_version: PIN },
      stopServer: 'docker stop github-runner-k3s',
    }),
  );
}
