import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';
import type { Refusal } from './refusal.js';
import { APPLY, MANUAL, quoteCommands, type Remedy, rejoin, remedyOf, STATUS } from './remedy.js';
import type { Step } from './step.js';

// A declared server without k3s. Provisioning tools start k3s as they install it, which bootstraps a second cluster on
// the first server, and joins any other without the safety rules. The host is therefore fenced before the installation.

export function isBareServer(host: HostFacts): boolean {
  return host.desiredRole === 'server' && host.current !== null && !host.isProvisioned;
}

function isFenced({ current }: HostFacts): boolean {
  return current?.hasGuards === true && current.roleFile === 'nobody';
}

/** systemd applies a drop-in to a unit that is installed later. A host without a Compose project has an obstacle. */
function canFence({ state }: Facts, { current }: HostFacts): boolean {
  return current?.obstacle === null && !state.intent.skipGuards;
}

/** Fences the bare servers of a cluster that responds. Nothing runs on them, so this needs no preflight check. */
export function planBareServers(facts: Facts): readonly Step[] {
  if (facts.members.identity === null) return [];
  return facts.hosts
    .filter((host) => isBareServer(host) && canFence(facts, host))
    .flatMap(({ name, current }) => {
      const common = { host: name, why: 'k3s must not start when the provisioning tool installs it.' };
      const steps: Step[] = [];
      if (!current?.hasGuards) steps.push({ ...common, action: 'install-guards' });
      if (current?.roleFile !== 'nobody') steps.push({ ...common, action: 'write-role', role: 'nobody' });
      return steps;
    });
}

/** The installation is advised only once the fence has been observed. */
export function refuseBareServer(facts: Facts, host: HostFacts): Refusal {
  const { name } = host;
  const refuse = (fix: string, remedy: Remedy): Refusal => ({
    code: 'not-provisioned',
    message: `k3s is not installed on the server ${name}. ${fix}`,
    hosts: [name],
    remedy,
  });
  const join = host.isMember ? rejoin(name) : APPLY;
  const install = `install k3s with your provisioning tool, for that host only (--limit ${name}). k3s will not start, so the tool may fail while it waits for it. Then run ${quoteCommands(join)}.`;
  const risk = host.host.bootstrap
    ? 'would bootstrap a second cluster'
    : 'could start a second cluster or join etcd unchecked';
  const warning = `Do not run your playbook yet: it ${risk} there.`;
  if (facts.members.identity === null)
    return refuse(`${warning} Restore the cluster first, then run ${quoteCommands(STATUS)}.`, remedyOf(STATUS));
  if (isFenced(host)) {
    // A dry run only predicts the fence that it plans.
    const lead =
      host.did('write-role') || host.did('install-guards')
        ? `Once the step that fences it is done, and not after a dry run,`
        : 'It is fenced, so';
    return refuse(`${lead} ${install}`, remedyOf({ kind: 'install', host: name }, join));
  }
  if (canFence(facts, host))
    return refuse(
      `${warning} First run ${quoteCommands(join)}, which fences the host and stops with the next step.`,
      remedyOf(join),
    );
  const cause = host.current?.obstacle ?? 'The input install-guards is never.';
  return refuse(
    `${warning} The host cannot be fenced. ${cause} Fix that, or declare ${name} as an agent, install k3s and promote it in a later commit.`,
    { ...MANUAL, fallback: [{ kind: 'declare', host: name, role: 'agent' }, APPLY] },
  );
}
