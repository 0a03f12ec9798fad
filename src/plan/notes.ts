import type { HostFacts } from './facts.js';
import { Facts } from './facts.js';
import type { Note } from './refusal.js';
import { SAFETY_RULES } from './rules/membership.js';
import { type ClusterState, hostsToContact } from './state.js';

/** What readers should know beside steps and refusals. Notes never change what is done. */
export function notesOf(world: ClusterState): readonly Note[] {
  const { cluster } = world.desired;
  if (!cluster.valid || !world.observed.observed) return [];
  const notes: Note[] = [];
  const facts = new Facts(world, SAFETY_RULES);
  const contacted = new Set(hostsToContact(world.desired).map(({ host }) => host.name));
  const hosts = facts.hosts.filter(({ name }) => contacted.has(name));
  const about = (code: Note['code'], which: (host: HostFacts) => boolean, message: (names: string) => string): void => {
    const names = hosts.filter(which).map(({ name }) => name);
    if (names.length > 0) notes.push({ code, message: message(names.join(', ')), hosts: names });
  };
  about(
    'unreachable',
    (host) => host.desiredRole === 'nobody' && host.current === null,
    (names) =>
      `${names} left the inventory and cannot be reached. What runs there must not be started again before fleet-role has reached it.`,
  );
  const isEmpty = (host: HostFacts): boolean =>
    host.current !== null && host.desiredRole !== 'nobody' && !host.isProvisioned;
  if (hosts.length > 0 && hosts.every(isEmpty)) {
    const message = `There is no cluster ${cluster.name} yet. The fleet's own provisioning begins it; fleet-role takes over from there.`;
    notes.push({ code: 'no-cluster', message, hosts: cluster.servers });
  } else {
    about(
      'not-provisioned',
      isEmpty,
      (names) => `k3s is not installed on ${names} yet; the fleet's own provisioning does that.`,
    );
  }
  about(
    'guards-not-in-force',
    (host) => cluster.controller === true && host.desiredRole === 'server' && host.service('server')?.guarded === false,
    (names) =>
      `${names} would start again as ${names.includes(',') ? 'servers' : 'a server'} whatever the inventory says, until k3s has restarted there with the guards. Run this once with rollout: true; it restarts one server after the other.`,
  );
  about(
    'restart-pending',
    (host) => cluster.controller === true && host.desiredRole === 'agent' && host.current?.hasStaleJoinUrl === true,
    (names) =>
      `The new join URL is in .env on ${names}, but a running agent container keeps the old one until it is recreated. Run fleet-role with rollout: true to drain and recreate these agents one at a time, or run your playbook.`,
  );
  const ghosts = facts.members.all.filter((member) => member.name !== '' && facts.members.hostOf(member) === null);
  if (ghosts.length > 0) {
    const names = ghosts.map(({ nodeName, name }) => nodeName ?? name).join(', ');
    const message = `The cluster counts ${names} as a server, and no host of the inventory is it. To have it taken out, list its machine as an agent (and set force-unreachable where it is gone).`;
    notes.push({ code: 'ghost-member', message, hosts: [] });
  }
  return notes;
}
