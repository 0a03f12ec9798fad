import { expect, inject, test } from 'vitest';
import { runCollectionPlaybook } from '../test-fleet/collection-playbook.js';
import type { Fleet } from '../test-fleet/fleet.js';
import { DIRECTORY, publishBaseImage } from '../test-fleet/tools/collection-compose.js';
import { rejectedOptions } from '../test-fleet/tools/collection-mac.js';
import { nodeStates, whileWriting } from './api-writer.js';
import { instances, restartedSince } from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { expectRefusal, expectResult } from './scenario.js';

const tool = inject('tool');
/** With real k3s, the image of the release to upgrade to. */
const NEXT_IMAGE = process.env.FLEET_ROLE_K3S_NEXT_IMAGE;
const PIN = NEXT_IMAGE?.split(':').at(-1) ?? 'v1.33.6-k3s2';

const onEachHost = (fleet: Fleet, script: string): Promise<readonly string[]> =>
  Promise.all([...fleet.machines.values()].map((machine) => machine.run(script)));

/** The files of each project with their mode, owner and content, and the images that Compose would start. */
const readProjects = (fleet: Fleet): Promise<readonly string[]> =>
  onEachHost(
    fleet,
    `find ${DIRECTORY} -type f ! -path '*/kubeconfig/*' -printf '%m %u:%g ' -exec cksum {} ';' | sort
    docker image ls --format '{{.Repository}} {{.ID}}' 'github-runner-*' | sort`,
  );

test('an upgrade needs no playbook run, recreates one container at a time, and leaves the playbook nothing to do', async () => {
  // The playbook lists the override on an eligible agent, as it does on the servers.
  const managed = await ManagedFleet.create({ tool, servers: 3, agents: 1, eligible: ['mini-4'] });
  const { fleet } = managed;
  const upgrade = { mode: 'upgrade' };
  expectResult(await managed.dispatch({}), 'applied');
  for (const [name, machine] of fleet.machines) {
    await managed.setHostVariables(name, { github_runner_cluster_k3s_version: PIN });
    if (name !== 'mini-4') await publishBaseImage(machine, PIN, NEXT_IMAGE);
  }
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
  expect(await onEachHost(fleet, 'docker image ls --quiet fleet-role-staged')).toEqual(Array(4).fill(''));

  const upgraded = [await instances(fleet, tool), await readProjects(fleet)];
  await runCollectionPlaybook(fleet, managed.inventory);
  expect([await instances(fleet, tool), await readProjects(fleet)]).toEqual(upgraded);
  expectResult(await managed.dispatch({}, upgrade), 'unchanged');
  expectResult(await managed.dispatch({}, { mode: 'restart', host: 'mini-4' }), 'applied');
  if (tool === 'collection-mac') expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
});
