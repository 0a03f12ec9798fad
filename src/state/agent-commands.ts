import type { HostFacts } from './host-facts.js';

// A job that gets root on one agent can add a command to its unit. A provisioning tool adds it to all of them.

function commandsOf({ current }: HostFacts): readonly string[] {
  return current?.agentCommands ?? [];
}

/** The commands that more than half of the running systemd agents have, and at least two. */
export function commonCommands(hosts: readonly HostFacts[]): ReadonlySet<string> {
  const agents = hosts.filter((host) => host.runsUnderSystemd && host.service('agent')?.state === 'running');
  const copies = Map.groupBy(agents.flatMap(commandsOf), (command) => command);
  return new Set(
    [...copies].flatMap(([command, { length }]) => (length > Math.max(1, agents.length / 2) ? command : [])),
  );
}

/** Orders agents as templates: by the fewest commands of their own, and then by the most common ones. */
export function byAgreement(agents: readonly HostFacts[]): readonly HostFacts[] {
  const common = commonCommands(agents);
  const unusual = (host: HostFacts): number => commandsOf(host).filter((command) => !common.has(command)).length;
  return agents.toSorted((a, b) => unusual(a) - unusual(b) || commandsOf(b).length - commandsOf(a).length);
}
