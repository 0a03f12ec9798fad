import { canFenceBeforeInstallation } from '../diagnosis/host/installation.js';
import type { Step } from '../operations/step.js';
import type { Facts } from '../state/facts.js';
import { isBareServer } from '../state/host-facts.js';

// A declared server without k3s. Provisioning tools start k3s as they install it, which bootstraps a second cluster on
// the first server, and joins any other without the safety rules. The host is therefore fenced before the installation.

/** Fences the bare servers of a cluster that responds. Nothing runs on them, so this needs no preflight check. */
export function planFencesBeforeInstallation(facts: Facts): readonly Step[] {
  if (facts.members.identity === null) return [];
  return facts.hosts
    .filter((host) => isBareServer(host) && canFenceBeforeInstallation(facts, host))
    .flatMap(({ name, current, hasFenceFile }) => {
      const common = { host: name, why: 'k3s must not start when the provisioning tool installs it.' };
      const steps: Step[] = [];
      if (!current?.hasGuards) steps.push({ ...common, action: 'install-guards' });
      if (!hasFenceFile) steps.push({ ...common, action: 'write-role', role: 'nobody' });
      return steps;
    });
}
