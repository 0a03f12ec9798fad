import { canFenceBeforeInstallation, needsGuardsBeforeInstallation } from '#core/diagnosis/host/installation.js';
import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import { step } from '../host-plan.js';

// Provisioning tools start k3s as soon as they install it. On the first server in the inventory, that bootstraps a
// second cluster, and any other server joins etcd without the safety rules. A host that is declared a server and has no
// k3s yet is therefore fenced before the installation. A later apply lets it join. An agent gets the role
// file of an agent, because a clone that has not pulled may still list it as the first server.

/** Fences such hosts if their cluster responds. Nothing runs on them, so this needs no preflight check. */
export function planFencesBeforeInstallation(facts: Facts): readonly Step[] {
  if (!facts.members.isApiUp) return [];
  const steps: Step[] = [];
  for (const host of facts.hosts) {
    if (!needsGuardsBeforeInstallation(facts, host) || !canFenceBeforeInstallation(host)) continue;
    const isServer = host.desiredRole === 'server';
    const role = isServer ? 'nobody' : 'agent';
    const why = `${isServer ? 'k3s' : 'A k3s server'} must not start when the provisioning tool installs it.`;
    if (!host.current?.hasGuards) steps.push(step(host, { action: 'install-guards' }, why));
    if (host.current?.roleFile !== role) steps.push(step(host, { action: 'write-role', role }, why));
  }
  return steps;
}
