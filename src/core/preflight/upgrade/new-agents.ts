import { isNewerMinor, oldestOf } from '#core/fleet/k3s-version.js';
import { spellForInventory } from '#core/fleet/tools/advice.js';
import { APPLY, quoteCommands } from '#core/operations/remedy.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { type HostProbes, measured } from '#core/state/observed/preflight-evidence.js';
import { findUnstartedRelease } from '#core/state/upgrade/progress.js';
import { type CheckResult, createResultBuilder } from '../check.js';
import type { Scope } from '../scope.js';
import type { Start } from '../starts.js';
import { adviseOnSkew, type Fix } from './skew.js';

/**
 * A host keeps its release when it becomes an agent. Its kubelet must not be newer than any server, and a release that
 * has never started there would not start in that role either.
 */
export function checkNewAgents(scope: Scope, starts: readonly Start[], probes: HostProbes): readonly CheckResult[] {
  const { facts } = scope;
  const staying = scope.servers.filter(({ desiredRole }) => desiredRole === 'server');
  const oldest = oldestOf([...staying, ...scope.joining].map((host) => host.nodeVersion));
  return scope.changing.flatMap((host): readonly CheckResult[] => {
    const { name, desiredRole } = host;
    if (desiredRole !== 'agent' || !scope.has(host, 'prepare-service')) return [];
    const fail = (evidence: string, fix: Fix): readonly CheckResult[] => [
      { ...createResultBuilder('version-skew')('failure', [name], evidence), ...fix, bindsRepair: true },
    ];
    const unstarted = host.isMember ? findUnstartedRelease(facts, host) : null;
    if (unstarted !== null) {
      const fix = `Keep ${name} a server until it works: declare ${spellForInventory(host.host, host.nodeVersion)} again, and run ${quoteCommands(APPLY)}.`;
      const actions = [{ kind: 'declare', host: name, role: 'server' }, APPLY] as const;
      return fail(`k3s ${unstarted} has never started on ${name}, and would not as an agent.`, { fix, actions });
    }
    const installed = findInstalledRelease(host, starts, probes);
    if (!isNewerMinor(installed, oldest)) return [];
    // If the oldest server would be a new one that has missed an upgrade, that host has to catch up.
    const behind = scope.joining.find((each) => each.node?.version === oldest);
    const advice =
      (host.isMember ? adviseOnSkew(facts, name, installed) : null) ??
      (behind && adviseOnSkew(facts, behind.name, oldest));
    const evidence = `${name} would be an agent with k3s ${installed}, while a server would run ${oldest}.`;
    return fail(evidence, advice ?? { fix: `Install the same k3s version on ${name} as on the oldest server.` });
  });
}

/** Empty if it is unknown, as for an image that the run has yet to build. */
function findInstalledRelease(host: HostFacts, starts: readonly Start[], probes: HostProbes): string {
  const start = starts.findLast((each) => each.host === host);
  const image = start && valueOr(start.evidence, null)?.image;
  if (image) return image.state === 'ready' ? valueOr(image.version, '') : '';
  const probed = measured(probes, host.name, ({ version }) => version);
  return valueOr(probed, host.nodeVersion);
}
