import { type Inventory, putBack } from './events.js';
import {
  hasBrokenRelease,
  isOperable,
  k3sOf,
  machineAt,
  machineOf,
  quiesce,
  type State,
  votersOf,
  withMachine,
} from './fleet.js';
import { minorOf } from './releases.js';
import type { World } from './world.js';

// An edit of the version has no structured remedy, so the operator reads the message.

/** Returns whether the message has led to a change. */
export async function followVersionAdvice(world: World, message: string, pullsFirst: () => boolean): Promise<boolean> {
  const { state, inventory } = world;
  if (inventory.version === undefined) return false;
  if (putReleaseBack(world, message)) return true;
  const crashed = listCrashed(state);
  // A server's release has to work in both roles, so the operator corrects what breaks it on agents.
  const changesRole = (name: string) =>
    inventory.servers.includes(name) || k3sOf(machineOf(state, name)).running === state.brokenRelease;
  if (
    state.breaksOnlyAgents &&
    crashed.some((name) => changesRole(name) && message.includes(name) && /keeps exiting/.test(message))
  ) {
    world.story.push('fix the error in the log');
    world.state = quiesce({ ...state, brokenRelease: undefined });
    return true;
  }
  const [, installed, spare] =
    /(?:the servers|a server would) run (v\S+\d).* (?:Install the same|Pin the servers') k3s version on (\w+)/.exec(
      message,
    ) ??
    /Install k3s (v\S+) on (\w+)/.exec(message) ??
    [];
  if (spare !== undefined) {
    const name = machineAt(state, spare);
    world.story.push(`install ${installed} on ${name}`);
    world.state = withMachine(state, name, { k3s: { ...k3sOf(machineOf(state, name)), installed } });
    return true;
  }
  // The k3s log has shown the operator whether a release is at fault.
  const isAtFault = crashed.length > 0 || inventory.version === state.brokenRelease;
  const edited =
    readStep(state, inventory, message) ??
    readEdit(inventory, isAtFault ? message : message.replace(/If the new release is at fault.*/, ''));
  if (JSON.stringify(edited) === JSON.stringify(inventory)) return false;
  return pullsFirst() || world.commit(edited);
}

function listCrashed(state: State): string[] {
  return Object.keys(state.machines).filter((name) =>
    (['server', 'agent'] as const).some(
      (role) => machineOf(state, name)[role] === 'loops' && hasBrokenRelease(state, name, role),
    ),
  );
}

/** Returns whether the message has advised that for a host whose release is at fault. */
export function putReleaseBack(world: World, message: string): boolean {
  const { state } = world;
  const mentioned = message.match(/n\d/g)?.map((host) => machineAt(state, host)) ?? [];
  const name = listCrashed(state).find((each) => isOperable(state, each) && mentioned.includes(each));
  if (name === undefined || !message.includes('#put-the-old-release-back-on-a-host')) return false;
  const role = machineOf(state, name).server === 'loops' ? 'server' : 'agent';
  world.story.push(`put the old release back on ${name}`);
  world.state = quiesce(putBack(state, name, findWorkingRelease(state, name), role));
  return true;
}

/** A host without a Node has never worked. It gets the servers' release, or the patch before that if it is the one at fault. */
function findWorkingRelease(state: State, name: string): string {
  const server = Object.values(state.machines).find((each) => each.server === 'runs');
  const { running } = k3sOf(state.nodes[name] === undefined && server ? server : machineOf(state, name));
  return running === state.brokenRelease ? running.replace(/\d+(?=\+)/, (patch) => String(Number(patch) - 1)) : running;
}

/** A playbook may have taken a server past the minor release to upgrade to. The operator declares it for the others. */
function readStep(state: State, inventory: Inventory, text: string): Inventory | null {
  const minor = Number(/Upgrade to v1\.(\d+) first/.exec(text)?.[1]);
  const minorOn = (name: string) => minorOf(k3sOf(machineOf(state, name)).running);
  if (!votersOf(state, 0).some(({ host }) => minorOn(host) > minor)) return null;
  const behind = [...inventory.servers, ...inventory.agents].filter((name) => minorOn(name) <= minor);
  const steps = behind.map((name) => [name, `v1.${minor}.30+k3s1`]);
  return { ...inventory, versions: { ...inventory.versions, ...Object.fromEntries(steps) } };
}

function readEdit(inventory: Inventory, text: string): Inventory {
  const [, forAll, rest] = /declare (v\S+) again for the cluster, (.*)/.exec(text) ?? [];
  if (forAll !== undefined) return readEdit({ ...inventory, version: forAll }, rest);
  const [, version, hosts] = /[Dd]eclare (v[\w.]+\+k3s\d)(?: again)?(?: for ([^.]*?)(?:, and |\.))?/.exec(text) ?? [];
  const named = hosts?.match(/n\d/g)?.map((name) => [name, version]);
  if (named) return { ...inventory, versions: { ...inventory.versions, ...Object.fromEntries(named) } };
  if (text.includes('Upgrade the servers to that version first')) {
    const ofAgents = Object.entries(inventory.versions ?? {}).filter(([name]) => !inventory.servers.includes(name));
    return { ...inventory, versions: Object.fromEntries(ofAgents) };
  }
  if (text.includes(' Declare a later release. '))
    return { ...inventory, version: inventory.version.replace(/\d+(?=\+)/, (patch) => String(Number(patch) + 1)) };
  const minor = /Upgrade to (v1\.\d+) first/.exec(text)?.[1];
  const common = version ?? (minor && `${minor}.30+k3s1`);
  return common ? { ...inventory, version: common, versions: {} } : inventory;
}
