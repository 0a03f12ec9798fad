import { isOlderThan, minorReleaseOf, oldestOf, parseK3sVersion, versionsDiffer } from '../../fleet/k3s-version.js';
import { spellForInventory } from '../../fleet/tools/advice.js';
import { mayGoBackInPlace } from '../../fleet/upgrade/upgrade-path.js';
import { APPLY, quoteCommands } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { serverVersions } from '../../state/upgrade/out-of-turn.js';
import { type CheckResult, createResultBuilder } from '../check.js';
import type { Scope } from '../scope.js';

// A role change while the nodes run different minor releases, as after an upgrade that some of them have missed.

type Fix = Pick<CheckResult, 'fix' | 'actions'>;

/** Null if `installed` is not the release that the node runs, or if no upgrade would end the skew. */
export function adviseOnSkew(facts: Facts, name: string, installed: string): Fix | null {
  const host = facts.host(name);
  const running = host?.node?.version;
  if (!running || versionsDiffer(running, installed)) return null;
  const servers = [...serverVersions(facts).values()];
  const oldest = oldestOf(servers);
  const isBehind = isOlderThan(running, oldest) && !mayGoBackInPlace(oldest, running, true);
  if (host.runningRole === 'agent' && isBehind) return adviseCatchingUp(host, oldest);
  if (new Set(servers.map(minorReleaseOf)).size < 2) return null;
  const upgrade = { kind: 'maintenance', mode: 'upgrade' } as const;
  const reverts = facts.hosts
    .filter((each) => each.changesMembership)
    .map((each) => ({ kind: 'declare', host: each.name, role: each.isMember ? 'server' : 'agent' }) as const);
  const fix = `Only some servers have been upgraded. Revert the role change, and run ${quoteCommands(APPLY, upgrade)} before you make it again.`;
  return { fix, actions: [...reverts, APPLY, upgrade] };
}

function adviseCatchingUp({ name, host }: HostFacts, version: string): Fix {
  const upgrade = { kind: 'maintenance', mode: 'upgrade', host: name } as const;
  const declared = parseK3sVersion(host.k3sVersion?.text ?? '')?.text ?? '';
  const run = `run ${quoteCommands(upgrade)}, then run this again.`;
  if (declared !== '' && (!isOlderThan(declared, version) || mayGoBackInPlace(version, declared, true)))
    return { fix: `To let ${name} catch up, ${run}`, actions: [upgrade] };
  return { fix: `Declare ${spellForInventory(host, version)} for ${name}, and ${run}` };
}

/** A server keeps its release as an agent, whose kubelet must not be newer than any server. */
export function checkDemotedVersions(scope: Scope, imageResults: readonly CheckResult[]): readonly CheckResult[] {
  const staying = scope.servers.filter(({ desiredRole }) => desiredRole === 'server');
  const oldest = oldestOf([...staying, ...scope.joining].map(({ node }) => node?.version ?? ''));
  return scope.changing.flatMap((host) => {
    const { name, node, isMember, desiredRole } = host;
    const running = node?.version ?? '';
    const isAhead = (minorReleaseOf(running) ?? 0) > (minorReleaseOf(oldest) ?? Infinity);
    if (!isAhead || !isMember || desiredRole !== 'agent' || !scope.has(host, 'prepare-service')) return [];
    const advice = adviseOnSkew(scope.facts, name, running);
    const isReported = imageResults.some(({ status, hosts }) => status === 'failure' && hosts.includes(name));
    if (advice === null || isReported) return [];
    const evidence = `${name} would be an agent with k3s ${running}, while a server runs ${oldest}.`;
    return { ...createResultBuilder('version-skew')('failure', [name], evidence), ...advice };
  });
}
