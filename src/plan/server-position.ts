import { parseJoinUrl } from '../fleet/join-url.js';
import type { ServerPosition } from '../operations/step.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { isDriftCheck } from '../state/run.js';
import type { Desired } from '../state/state.js';

// k3s-ansible and the PyratLabs role configure the first server differently from the others. A peer in the same
// position need not exist: a cluster grows from one server, or its first server is lost. The step then says which
// position the host has, and the host's files are rewritten for it.

/** Undefined if the tool has no such positions, or if the inventory overrides what the tool would write. */
export function computeServerPosition({ state, joinUrls }: Facts, subject: HostFacts): ServerPosition | undefined {
  const { host, desiredRole } = subject;
  const { servers, hosts } = state.desired.cluster;
  const { tool, provisioning, bootstrap: isFirst } = host;
  if (desiredRole !== 'server' || !servers.includes(host.name) || (tool !== 'pyratlabs' && tool !== 'k3s-ansible'))
    return undefined;
  const isOverridden =
    hosts.some((each) => each.provisioning.choosesPrimary) ||
    provisioning.settingsAs('server').flags.some(({ flag }) => flag === 'server' || flag === 'cluster-init');
  // The inventory does not know a virtual address that is set elsewhere, so a rewrite would drop it from the TLS SANs.
  if (isOverridden || joinUrls.undeclaredFor(subject)) return undefined;
  const endpoint = parseJoinUrl(hosts.find(({ joinUrl }) => joinUrl !== null)?.joinUrl ?? '')?.host ?? '';
  return { isFirst, initsEtcd: isFirst && (servers.length > 1 || provisioning.declaresEtcd), endpoint };
}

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
  const form = host.current?.serverForm;
  const followsUnfinished = facts.members.record?.pending?.commits.some((commit) => commit !== intent.head);
  if (form === undefined || !(changesPositions(desired) || followsUnfinished) || isDriftCheck(intent)) return undefined;
  // Without a datastore, cluster-init would start a second cluster if nothing guarded the unit.
  if (!host.isHealthyVoter || !host.hasEtcdDatastore || !host.service('server')?.guarded) return undefined;
  const position = computeServerPosition(facts, host);
  if (position === undefined || (!position.isFirst && facts.joinUrls.desiredFor(host) === '')) return undefined;
  return form.joins === position.isFirst || form.initsEtcd !== position.initsEtcd ? position : undefined;
}
