import { type Inventory, putBack } from './events.js';
import { hasBrokenRelease, isOperable, k3sOf, machineOf, quiesce } from './fleet.js';
import type { World } from './world.js';

// An edit of the version has no structured remedy, so the operator reads the message.

/** Returns whether the message has led to a change. */
export async function followVersionAdvice(world: World, message: string): Promise<boolean> {
  const { state, inventory, history } = world;
  if (inventory.version === undefined || history.head !== history.tip) return false;
  const crashed = Object.keys(state.machines).filter((name) =>
    (['server', 'agent'] as const).some(
      (role) => machineOf(state, name)[role] === 'loops' && hasBrokenRelease(state, name, role),
    ),
  );
  const byHand = crashed.find((name) => isOperable(state, name) && message.includes(name));
  if (byHand !== undefined && message.includes('#put-the-old-release-back-on-a-host')) {
    world.story.push(`put the old release back on ${byHand}`);
    world.state = quiesce(putBack(state, byHand, k3sOf(machineOf(state, byHand)).running));
    return true;
  }
  // The k3s log has shown the operator whether a release is at fault.
  const isAtFault = crashed.length > 0 || inventory.version === state.brokenRelease;
  const edited = readEdit(inventory, isAtFault ? message : message.replace(/If the new release is at fault.*/, ''));
  return JSON.stringify(edited) !== JSON.stringify(inventory) && world.commit(edited);
}

function readEdit(inventory: Inventory, text: string): Inventory {
  const [, version, hosts] = /[Dd]eclare (v[\w.]+\+k3s\d)(?: again)?(?: for ([^.]*?)(?:, and |\.))?/.exec(text) ?? [];
  const named = hosts?.match(/n\d/g)?.map((name) => [name, version]);
  if (named) return { ...inventory, versions: { ...inventory.versions, ...Object.fromEntries(named) } };
  const minor = /Upgrade to (v1\.\d+) first/.exec(text)?.[1];
  const common = version ?? (minor && `${minor}.30+k3s1`);
  return common ? { ...inventory, version: common, versions: {} } : inventory;
}
