import { isOlderThan, minorReleaseOf, oldestOf, parseK3sVersion, versionsDiffer } from '../../fleet/k3s-version.js';
import { spellForInventory } from '../../fleet/tools/advice.js';
import { mayGoBackInPlace } from '../../fleet/upgrade/upgrade-path.js';
import { APPLY, quoteCommands } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { valueOr } from '../../state/observed/known.js';
import { type HostProbes, measured } from '../../state/observed/preflight-evidence.js';
import { serverVersions } from '../../state/upgrade/out-of-turn.js';
import { findUnstartedRelease } from '../../state/upgrade/progress.js';
import { type CheckResult, createResultBuilder } from '../check.js';
import type { Scope } from '../scope.js';
import type { Start } from '../starts.js';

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

/**
 * A host keeps its release when it becomes an agent. Its kubelet must not be newer than any server, and a release that
 * has never started there would not start in that role either.
 */
export function checkNewAgents(scope: Scope, starts: readonly Start[], probes: HostProbes): readonly CheckResult[] {
  const { facts } = scope;
  const staying = scope.servers.filter(({ desiredRole }) => desiredRole === 'server');
  const oldest = oldestOf([...staying, ...scope.joining].map(({ node }) => node?.version ?? ''));
  return scope.changing.flatMap((host): readonly CheckResult[] => {
    const { name, node, desiredRole } = host;
    if (desiredRole !== 'agent' || !scope.has(host, 'prepare-service')) return [];
    const fail = (evidence: string, fix: Fix): readonly CheckResult[] => [
      { ...createResultBuilder('version-skew')('failure', [name], evidence), ...fix, bindsRepair: true },
    ];
    const unstarted = host.isMember ? findUnstartedRelease(facts, host) : null;
    if (unstarted !== null) {
      const fix = `Keep ${name} a server until it works: declare ${spellForInventory(host.host, node?.version ?? '')} again, and run ${quoteCommands(APPLY)}.`;
      const actions = [{ kind: 'declare', host: name, role: 'server' }, APPLY] as const;
      return fail(`k3s ${unstarted} has never started on ${name}, and would not as an agent.`, { fix, actions });
    }
    const installed = findInstalledRelease(host, starts, probes);
    if ((minorReleaseOf(installed) ?? 0) <= (minorReleaseOf(oldest) ?? Infinity)) return [];
    const advice = host.isMember ? adviseOnSkew(facts, name, installed) : null;
    const evidence = `${name} would be an agent with k3s ${installed}, while the servers run ${oldest} or later.`;
    return fail(evidence, advice ?? { fix: `Install the same k3s version on ${name} as on the oldest server.` });
  });
}

/** Empty if it is unknown, as for an image that the run has yet to build. */
function findInstalledRelease(host: HostFacts, starts: readonly Start[], probes: HostProbes): string {
  const start = starts.findLast((each) => each.host === host);
  const image = start && valueOr(start.evidence, null)?.image;
  if (image) return image.state === 'ready' ? valueOr(image.version, '') : '';
  const probed = measured(probes, host.name, ({ version }) => version);
  return valueOr(probed, host.node?.version ?? '');
}
