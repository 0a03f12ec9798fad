import { memoize } from '#core/cache/memoize.js';
import { isComparable, listDifferingFlags } from '#core/fleet/compare-flags.js';
import type { DeclaredFlag } from '#core/fleet/node-flags.js';
import type { HostFacts } from '../host-facts.js';

// A node is outdated if k3s last started there without a setting that the inventory declares for it.

/** All declared flags of a working node, or none unless one of them can be compared with its annotation. */
export function listComparedFlags(facts: HostFacts): readonly DeclaredFlag[] {
  const { host, node } = facts;
  // A playbook of the owner's own may have kept one of k3s-ansible's variables without using it.
  if (host.tool === 'unknown' || node?.flags === undefined) return [];
  if (!facts.isInService || facts.isTakenOut || facts.runningRole !== facts.desiredRole) return [];
  const { flags } = host.provisioning.settingsAs(host.role);
  return flags.some(isComparable) ? flags : [];
}

export const listOutdatedFlags = memoize((host: HostFacts): readonly string[] => {
  const configured = host.service(host.host.role)?.listFlags?.();
  return listDifferingFlags(listComparedFlags(host), host.node?.flags ?? [], configured);
});

export function hasOutdatedSettings(host: HostFacts): boolean {
  return listOutdatedFlags(host).length > 0;
}
