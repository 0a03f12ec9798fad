/** How many hosts have a role, and what gives it to them, such as `in the group server`. */
type Source = readonly [hosts: number, reason: string];

/** Such as `Found 3 servers in the group master, and 2 agents in the group node.` */
export function describeRoles(servers: Source, agents: Source = [0, '']): string {
  const describe = (role: string, [hosts, reason]: Source): string =>
    hosts === 0 ? `no ${role}s` : `${hosts} ${role}${hosts === 1 ? '' : 's'} ${reason}`;
  return `Found ${describe('server', servers)}, and ${describe('agent', agents)}.`;
}

export function inGroups(names: readonly string[]): string {
  const last = names.at(-1);
  return names.length === 1 ? `in the group ${last}` : `in the groups ${names.slice(0, -1).join(', ')} and ${last}`;
}
