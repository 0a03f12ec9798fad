import { type Inventory, powerOff, reconnect } from './events.js';
import { hasKubelet, hasQuorum, isOperable, k3sOf, machineOf, nodeNameOf, quiesce, type State } from './fleet.js';
import { checkDataKept, checkNoSecondCluster, serverDefect, Violation } from './oracles.js';
import { rankOf } from './releases.js';
import type { World } from './world.js';

// The steps of "Keep what works" in docs/trouble/troubleshooting.md, which the operator takes when the advice has run out.

/** Returns whether the manual allows the procedure for this cluster. */
export async function keepWhatWorks(world: World): Promise<boolean> {
  world.story.push('The operator keeps what works.');
  for (const command of ['pull', 'switch']) world.history.git([command]);
  const sleeping = Object.keys(world.state.machines).filter((name) => machineOf(world.state, name).at === 'cut');
  world.state = quiesce({ ...sleeping.reduce(reconnect, world.state), routes: undefined });

  const { quorum, voters, datastore, lastApplied } = await world.status();
  const hasMajority = datastore === 'sqlite' || (voters !== null && voters.healthy > voters.total / 2);
  if (quorum !== true || !hasMajority || lastApplied.state !== 'found') return false;
  // The operator finds the applications only in the real cluster.
  if (!hasQuorum(world.state, 0)) return false;

  if (world.abandon !== undefined) await world.run(world.abandon);
  const before = quiesce(world.state);
  const { servers, agents } = world.inventory;
  const hosts = [...new Set([...servers, ...agents, ...Object.keys(before.nodes)])];
  const broken = hosts.filter((name) => !works(before, name));
  world.story.push(`power-off ${broken}`);
  world.state = quiesce(broken.reduce(powerOff, before));
  checkNoSecondCluster(before, world.state, 'the last resort');
  checkDataKept(before, world.state, 'the last resort');
  if (!hasQuorum(world.state, 0)) throw new Violation('lost quorum', 'the last resort powers off a majority');

  if (await world.commit(describeWhatRuns(world, hosts), world.appliedCommit))
    await world.run({ kind: 'apply', forceUnreachable: true });
  else world.story.push('The edit is rejected.');
  return true;
}

/** k3s keeps running in a hung Docker engine, but status does not show such a node as running. */
const works = (state: State, name: string): boolean =>
  name in state.nodes && hasKubelet(state, name) && isOperable(state, name);

function describeWhatRuns({ state, inventory }: World, hosts: readonly string[]): Inventory {
  const working = hosts.filter((name) => works(state, name));
  const voters = working.filter((name) => serverDefect(state, name) === null);
  const spare = working.find((name) => !voters.includes(name));
  const odd = spare === undefined ? voters.slice(0, -1) : [...voters, spare];
  const servers = voters.length % 2 === 1 ? voters : odd;
  const agents = hosts.filter((name) => name in state.nodes && !servers.includes(name));
  const off = agents.filter((name) => !working.includes(name)).map((name) => [name, nodeNameOf(state, name)]);
  const lost = inventory.lost?.filter((name) => !working.includes(name));
  const roles = { servers, agents, lost, nodeNames: { ...inventory.nodeNames, ...Object.fromEntries(off) } };
  if (inventory.version === undefined) return roles;
  const running = (name: string) => k3sOf(machineOf(state, name)).running;
  const [version] = voters.map(running).sort((one, other) => rankOf(other) - rankOf(one));
  const versions = working.filter((name) => running(name) !== version).map((name) => [name, running(name)]);
  return { ...roles, version, versions: Object.fromEntries(versions) };
}
