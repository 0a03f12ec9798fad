import { type JoinTarget, listDifferences } from '#core/fleet/critical-flags.js';
import type { Role } from '#core/fleet/fleet.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { rankAsTemplates } from '#core/state/role-change/agent-commands.js';

// A host that changes role has no configuration for its new role. fleet-role derives one from a peer: another host
// that the provisioning tool has configured for that role.

/** The peers, best first. A peer runs the host's desired role, or did until this run changed it. */
export function listConfigPeers(facts: Facts, host: HostFacts): readonly HostFacts[] {
  const role = host.desiredRole as Role;
  const runsRole = (other: HostFacts): boolean => other.service(role)?.state === 'running';
  const ranRole = (other: HostFacts): boolean => other.entry.before?.role === role && other.did('prepare-service');
  // Provisioning tools configure the bootstrap server differently from the other servers. The best peer therefore has
  // this host's bootstrap status both before and after the edit.
  const similarity = (other: HostFacts): number =>
    Number(wasBootstrap(other) === host.host.bootstrap) + Number(other.host.bootstrap === host.host.bootstrap);
  const sameRuntime = facts.hosts.filter((other) => other !== host && other.runsUnderSystemd === host.runsUnderSystemd);
  const running = sameRuntime.filter(runsRole).toSorted((a, b) => similarity(b) - similarity(a));
  const preferred = role === 'agent' ? rankAsTemplates(running) : running;
  return [...preferred, ...sameRuntime.filter(ranRole)];
}

/** The best peer. If the servers differ in a flag that k3s compares at a join, one that suits the `targets` is better. */
export function chooseConfigPeer(facts: Facts, host: HostFacts, targets: readonly JoinTarget[]): HostFacts | undefined {
  const peers = listConfigPeers(facts, host);
  const suitsTargets = (peer: HostFacts): boolean =>
    targets.every(({ flags }) => listDifferences(flags, peer.service('server')?.criticalFlags ?? {}).length === 0);
  return peers.find(suitsTargets) ?? peers[0];
}

/** Whether the provisioning tool configured the host as the bootstrap server. */
export function wasBootstrap({ host, entry }: HostFacts): boolean {
  return (entry.before ?? host).bootstrap;
}

/** Refuses the promotion of a systemd host that has neither a server configuration nor a peer to derive one from. */
export function checkServerPeer(facts: Facts, host: HostFacts): Refusal | null {
  if (host.current?.needsServerPeer !== true || listConfigPeers(facts, host).length > 0) return null;
  const message = `${host.name} cannot be promoted: it has no server configuration, and no other server runs under systemd to copy it from. ${adviseEligibility(host)}. Run your playbook for that host only. Then promote it in a separate commit. Or promote another host.`;
  return { code: 'no-peer', message, hosts: [host.name] };
}

/** The collection installs a server configuration in advance on an agent that is declared eligible. */
function adviseEligibility({ host, entry }: HostFacts): string {
  const variable = 'github_runner_cluster_voter_eligible: true';
  if (host.eligible !== true) return `Set ${variable} for ${host.name} while it is still an agent`;
  if (entry.before?.eligible === true) return `Declare ${host.name} an agent again`;
  return `Merge ${variable} first, while ${host.name} is still an agent`;
}
