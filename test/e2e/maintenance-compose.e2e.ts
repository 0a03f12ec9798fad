import { expect, inject, test } from 'vitest';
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

test('an upgrade builds each image before the first drain, and recreates one container at a time', async () => {
  const managed = await ManagedFleet.create({ tool, servers: 3, agents: 1 });
  const { fleet } = managed;
  const pin = (name: string) =>
    fleet.machine(name).run('su fleet', `sed -i 's/^K3S_VERSION=.*/K3S_VERSION=${PIN}/' ${DIRECTORY}/.env`);
  const upgrade = { mode: 'upgrade' };
  expectResult(await managed.dispatch({}), 'applied');
  for (const [name, machine] of fleet.machines) {
    await publishBaseImage(machine, PIN, NEXT_IMAGE);
    await managed.setHostVariables(name, { github_runner_cluster_k3s_version: PIN });
    if (name !== 'mini-4') await pin(name);
  }
  const before = await instances(fleet, tool);
  expectRefusal(await managed.dispatch({}, upgrade), 'preflight', ['mini-4']);
  // mini-1 now has the new image, which a restart must not put into service.
  expectRefusal(await managed.dispatch({}, { mode: 'restart', host: 'mini-1' }), 'preflight', ['mini-1']);
  expect(await instances(fleet, tool)).toEqual(before);

  await pin('mini-4');
  await whileWriting(fleet, async () => {
    const killed = await managed.dispatch({}, upgrade, /(?:^\d+\/\d+ .*Wait for the k3s server on[\s\S]*){2}/m);
    expect(killed.exitCode, killed.log).toBeNull();
    const halfWay = await instances(fleet, tool);
    expectResult(await managed.dispatch({}, upgrade), 'applied');
    expect(await restartedSince(fleet, tool, halfWay)).toEqual([expect.stringMatching(/mini-[123]/), 'mini-4']);
  });
  expect(await nodeStates(fleet)).toEqual(Array(4).fill({ version: PIN.replace('-k3s', '+k3s'), cordoned: false }));
  expectResult(await managed.dispatch({}, upgrade), 'unchanged');
  expectResult(await managed.dispatch({}, { mode: 'restart', host: 'mini-4' }), 'applied');
  if (tool === 'collection-mac') expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
});
