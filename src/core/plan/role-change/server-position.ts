import { parseJoinUrl } from '#core/fleet/join-urls.js';
import type { ServerPosition } from '#core/operations/step.js';
import type { Desired } from '#core/state/desired.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDriftCheck } from '#core/state/run-kind.js';

// k3s-ansible and the PyratLabs role configure the first server differently from the others: it has no `server` flag,
// and may have `cluster-init`. Whether a server is the first is its position. A peer in the same position to copy from
// need not exist: a cluster grows from one server, or its first server is lost. The step therefore says which position
// the host has, and the host's files are rewritten for it.

/** Undefined if the tool has no such positions, or if the inventory overrides what the tool would write. */
export function computeServerPosition({ state, joinUrls }: Facts, hostFacts: HostFacts): ServerPosition | undefined {
  const { host } = hostFacts;
  const { servers, hosts } = state.desired.cluster;
  if (hostFacts.desiredRole !== 'server' || !servers.includes(host.name)) return undefined;
  if (host.tool !== 'pyratlabs' && host.tool !== 'k3s-ansible') return undefined;
  const isOverridden =
    hosts.some((each) => each.provisioning.choosesPrimary) ||
    host.provisioning.settingsAs('server').flags.some(({ flag }) => flag === 'server' || flag === 'cluster-init');
  if (isOverridden) return undefined;
  // The inventory does not know a virtual address that is set elsewhere, so a rewrite would drop it from the TLS SANs.
  if (joinUrls.undeclaredFor(hostFacts)) return undefined;

  const isFirst = host.bootstrap;
  const initsEtcd = isFirst && (servers.length > 1 || host.provisioning.declaresEtcd);
  const anyJoinUrl = hosts.find(({ joinUrl }) => joinUrl !== null)?.joinUrl ?? '';
  return { isFirst, initsEtcd, endpoint: parseJoinUrl(anyJoinUrl)?.host ?? '' };
}

/** The edit changes the first server, or whether that is the only server. */
export function changesPositions({ cluster, base }: Desired): boolean {
  if (base === null) return false;
  return base.bootstrap !== cluster.bootstrap || (base.servers.length === 1) !== (cluster.servers.length === 1);
}

/**
 * The position for which a running server's files must be rewritten. A playbook may order its hosts differently from
 * the inventory, so the files change only after an edit that moves the positions, or after an unfinished apply.
 */
export function findPositionToWrite(facts: Facts, host: HostFacts): ServerPosition | undefined {
  const { desired, intent } = facts.state;
  const written = host.current?.serverForm;
  if (written === undefined || isDriftCheck(intent)) return undefined;
  const followsUnfinishedApply = facts.members.record?.pending?.commits.some((commit) => commit !== intent.head);
  if (!changesPositions(desired) && !followsUnfinishedApply) return undefined;
  // Without a datastore, cluster-init would start a second cluster if nothing guarded the unit.
  if (!host.isHealthyVoter || !host.hasEtcdDatastore || !host.service('server')?.guarded) return undefined;

  const position = computeServerPosition(facts, host);
  if (position === undefined) return undefined;
  // Any server but the first needs a URL to join through.
  if (!position.isFirst && facts.joinUrls.desiredFor(host) === '') return undefined;
  const isWrittenAsFirst = !written.joins;
  const isUpToDate = isWrittenAsFirst === position.isFirst && written.initsEtcd === position.initsEtcd;
  return isUpToDate ? undefined : position;
}
