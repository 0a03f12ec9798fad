import { expect } from 'vitest';
import type { ActionResult } from '../helpers/action.js';
import { runCollectionPlaybook } from '../test-fleet/collection-playbook.js';
import type { Fleet } from '../test-fleet/fleet.js';
import type { Machine } from '../test-fleet/machine.js';
import { CONTAINERS, roleDirectory } from './host-state.js';

// An owner runs the collection's playbook on Compose hosts, after an operation of fleet-role.

const ANNOUNCEMENTS = ['restart-pending', 'guards-not-in-force', 'playbook-recreates'];

/** The hosts whose k3s container the next playbook run recreates, according to this run's report. */
export function announcedRestarts({ outputs }: ActionResult): readonly string[] {
  const [{ notes, warnings }] = JSON.parse(outputs.plan ?? '').clusters;
  return [...notes, ...warnings].flatMap(({ code, hosts }) => (ANNOUNCEMENTS.includes(code) ? hosts : []));
}

/** The running k3s containers with their start times, and the contents of the role directory. */
async function readHost(machine: Machine) {
  const ids = `docker ps --quiet --filter 'name=^/${CONTAINERS.server}(-agent)?$'`;
  return {
    containers: await machine.run(`${ids} | xargs -r docker inspect --format '{{.Name}} {{.Id}} {{.State.StartedAt}}'`),
    roleFiles: (await machine.try(`cd ${await roleDirectory(machine)} && grep -r '' . | sort`)).stdout,
  };
}

/** Runs the playbook on these hosts, and asserts that it restarts no k3s and changes no file of a role directory. */
export async function expectQuietPlaybook(
  fleet: Fleet,
  inventory: string,
  hosts: readonly string[] = [...fleet.machines.keys()],
): Promise<void> {
  const read = () => Promise.all(hosts.map(async (name) => ({ name, ...(await readHost(fleet.machine(name))) })));
  expect(hosts).not.toEqual([]);
  const before = await read();
  await runCollectionPlaybook(fleet, inventory, hosts);
  expect.soft(await read(), 'after the playbook').toEqual(before);
}
