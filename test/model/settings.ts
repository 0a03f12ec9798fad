import type { Role } from '#core/fleet/fleet.js';
import type { Inventory } from './events.js';
import { hasKubelet, machineOf, type State } from './fleet.js';
import { type Effect, Violation } from './oracles.js';

// Judgements about k3s's settings, from the model's own state. Each declared setting is one label, so a node has the
// declared settings exactly if its annotation has the same labels.

const labelsIn = (words: readonly string[] = []): string =>
  words.filter((_, index) => words[index - 1] === '--node-label').join();

/** The working nodes in their declared role whose annotation has other settings than the inventory. */
export function listOutdatedNodes(state: State, { servers, agents, settings }: Inventory): readonly string[] {
  const differs = (name: string, role: Role): boolean => {
    const { args, takenOut } = state.nodes[name] ?? {};
    if (args?.[0] !== role || takenOut || machineOf(state, name)[role] !== 'runs') return false;
    return hasKubelet(state, name) && labelsIn(args) !== labelsIn(settings?.[role]);
  };
  return [...servers.filter((name) => differs(name, 'server')), ...agents.filter((name) => differs(name, 'agent'))];
}

/** Throws unless a status or a drift check of a healthy cluster has named exactly the outdated nodes. */
export function checkOutdatedNamed(
  findings: readonly { code: string; hosts: readonly string[] }[],
  state: State,
  inventory: Inventory,
): void {
  const named = findings.flatMap(({ code, hosts }) => (code === 'settings-outdated' ? hosts : [])).toSorted();
  const outdated = listOutdatedNodes(state, inventory).toSorted();
  if (named.join() !== outdated.join())
    throw new Violation('false report', `the settings are outdated on ${outdated}, and not on ${named}`);
}

/** Throws if a report says of an outdated node that it has the declared settings. */
export function checkSettingsClaim(text: string, state: State, inventory: Inventory): void {
  const claim = /every host (.*?)matches the inventory in [^.]*settings/.exec(text);
  const hidden = claim && listOutdatedNodes(state, inventory).find((name) => !claim[1].includes(name));
  if (hidden) throw new Violation('false report', `${hidden} lacks its settings, but: ${claim[0]}`);
}

/** Throws if a new `restart --only-outdated` has drained a node that had its settings. */
export function checkOnlyOutdatedDrained(effects: readonly Effect[], inventory: Inventory): void {
  const needless = effects.find(
    ({ step, machine, before }) => step.action === 'drain' && !listOutdatedNodes(before, inventory).includes(machine),
  );
  if (needless) throw new Violation('harm', `${needless.machine} is drained although it has its settings`);
}
