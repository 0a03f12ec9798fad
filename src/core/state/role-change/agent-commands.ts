import type { HostFacts } from '../host-facts.js';

// A demoted systemd server gets its agent unit from another agent, the template, whose extra commands (such as an
// `ExecStartPre`) then run as root on it too. A job that gets root on one agent can add a command to that unit, whereas
// a provisioning tool adds it to all of them. A command is therefore trusted only if most agents have it.

function commandsOf({ current }: HostFacts): readonly string[] {
  return current?.agentCommands ?? [];
}

/** The commands that more than half of the running systemd agents have, and at least two. */
export function findCommonCommands(hosts: readonly HostFacts[]): ReadonlySet<string> {
  const agents = hosts.filter((host) => host.runsUnderSystemd && host.service('agent')?.state === 'running');
  const copies = Map.groupBy(agents.flatMap(commandsOf), (command) => command);
  const threshold = Math.max(1, agents.length / 2);
  return new Set([...copies].filter(([, { length }]) => length > threshold).map(([command]) => command));
}

/** Orders agents as templates: by the fewest commands of their own, and then by the most common ones. */
export function rankAsTemplates(agents: readonly HostFacts[]): readonly HostFacts[] {
  const common = findCommonCommands(agents);
  const countUnusual = (host: HostFacts): number => commandsOf(host).filter((command) => !common.has(command)).length;
  return agents.toSorted((a, b) => countUnusual(a) - countUnusual(b) || commandsOf(b).length - commandsOf(a).length);
}
