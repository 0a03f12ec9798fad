import { isOlderThan, minorReleaseOf, oldestOf, versionsDiffer } from '#core/fleet/k3s-version.js';
import { spellForInventory } from '#core/fleet/tools/advice.js';
import { mayGoBackInPlace } from '#core/fleet/upgrade/upgrade-path.js';
import { commandFor } from '#core/messages/option-names.js';
import { APPLY, quoteCommands } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { serverVersions } from '#core/state/upgrade/out-of-turn.js';
import { isHalted, targetVersionOf } from '#core/state/upgrade/progress.js';
import type { CheckResult } from '../check.js';

// A role change while the nodes run different minor releases, as after an upgrade that some of them have missed.

export type Fix = Pick<CheckResult, 'fix' | 'actions'>;

/** Null if `installed` is not the release that the node runs, or if no upgrade would end the skew. */
export function adviseOnSkew(facts: Facts, name: string, installed: string): Fix | null {
  const host = facts.host(name);
  const running = host?.node?.version;
  if (!running || versionsDiffer(running, installed)) return null;
  const servers = [...serverVersions(facts).values()];
  const oldest = oldestOf(servers);
  const isBehind = isOlderThan(running, oldest) && !mayGoBackInPlace(oldest, running, true);
  if (host.runningRole === 'agent' && isBehind) return adviseCatchingUp(facts, host, oldest);
  // A rejoin has no role change to revert, and no upgrade can continue before it. Its host may get any release.
  if (host.needsRejoin || new Set(servers.map(minorReleaseOf)).size < 2) return null;
  const upgrade = { kind: 'maintenance', mode: 'upgrade' } as const;
  const reverts = facts.hosts
    .filter((each) => each.changesMembership)
    .map((each) => ({ kind: 'declare', host: each.name, role: each.isMember ? 'server' : 'agent' }) as const);
  const fix = `Only some servers have been upgraded. Revert the role change, and run ${quoteCommands(APPLY, upgrade)} before you make it again.`;
  return { fix, actions: [...reverts, APPLY, upgrade] };
}

/** For a host that is to join servers of which the oldest runs `oldest`, if `adviseOnSkew` has no advice. */
export function adviseOnOtherRelease(joining: HostFacts, installed: string, oldest: string): string {
  const { name, host, nodeVersion } = joining;
  if (mayGoBackInPlace(installed, oldest, true) && mayGoBackInPlace(oldest, installed, true))
    return `After this change, declare the newer release for every node, and run ${commandFor('upgrade')}.`;
  const isAhead = joining.isUp('agent') && nodeVersion === installed && isOlderThan(oldest, installed);
  if (!isAhead) return `Install k3s ${oldest} on ${name}, and run this again.`;
  const downgrade = { kind: 'maintenance', mode: 'upgrade', host: name, ignorePreflight: ['upgrade-path'] } as const;
  return `Declare ${spellForInventory(host, oldest)} for ${name}, and run ${quoteCommands(downgrade)} before you run this again.`;
}

function adviseCatchingUp(facts: Facts, agent: HostFacts, version: string): Fix {
  const { name, host } = agent;
  const upgrade = { kind: 'maintenance', mode: 'upgrade', host: name } as const;
  const declared = targetVersionOf(agent);
  const run = `run ${quoteCommands(upgrade)}, then run this again.`;
  // An agent that catches up gets no newer release than the servers run, so a later one cannot be advised instead.
  const warning = isHalted(facts, version)
    ? `The upgrade to ${version} has failed or was abandoned, so first fix any fault that it had on ${name}. `
    : '';
  if (declared !== '' && (!isOlderThan(declared, version) || mayGoBackInPlace(version, declared, true)))
    return { fix: `${warning}To let ${name} catch up, ${run}`, actions: [upgrade] };
  return { fix: `${warning}Declare ${spellForInventory(host, version)} for ${name}, and ${run}` };
}
