import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { compareClocks } from '#core/state/observed/clocks.js';
import { formatAge } from '#core/text/time.js';
import { type ClusterDetector, type Finding, finding } from '../finding.js';

// The time that most machines agree on counts as right. The machine that runs fleet-role is one of them.

/** Such as `about 5 minutes ahead of`. */
function describeError(milliseconds: number): string {
  const duration = formatAge(Math.abs(milliseconds) / 1000, Math.round);
  return `about ${duration} ${milliseconds > 0 ? 'ahead of' : 'behind'}`;
}

export function wrongClock(facts: Facts, { name, runsUnderSystemd }: HostFacts): Finding | null {
  const { hostErrors, isCertain } = compareClocks(facts);
  const error = hostErrors.get(name);
  if (error === undefined) return null;
  const cause = `The clock of ${name} is ${describeError(error)}`;
  const how = runsUnderSystemd
    ? 'with NTP, for example with "sudo timedatectl set-ntp true".'
    : "with NTP. On a Mac, k3s uses the clock of Docker's virtual machine.";
  if (isCertain)
    return finding(`${cause} the others, so tokens and certificates may be rejected.`, `Synchronize it ${how}`);
  // No majority agrees on a time, so either clock may be the wrong one.
  return finding(`${cause} that of the machine that runs fleet-role.`, `Synchronize whichever is wrong ${how}`);
}

export const wrongClocks: ClusterDetector = (facts) => {
  const ofHosts = facts.hosts.flatMap((host) => {
    const found = wrongClock(facts, host);
    return found === null ? [] : { ...found, hosts: [host.name] };
  });
  const { runnerError } = compareClocks(facts);
  if (runnerError === 0) return ofHosts;
  const cause = `The clock of the machine that runs fleet-role is ${describeError(runnerError)} the hosts' clocks.`;
  return [
    ...ofHosts,
    {
      ...finding(cause, 'Synchronize that machine with NTP. If its clock is right, synchronize the hosts.'),
      hosts: [],
    },
  ];
};
