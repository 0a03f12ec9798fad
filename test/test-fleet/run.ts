import type { Machine } from './machine.js';
import type { Cluster, Node, Run } from './tools/tool.js';

/** Gives a tool's `rerun` the machines. `limit` is a node's name or `all`. */
export function runOn(machines: ReadonlyMap<string, Machine>, cluster: Cluster, limit: string, playbook: string): Run {
  const nodes = cluster.nodes.filter(({ name }) => limit === 'all' || name === limit);
  if (nodes.length === 0) throw new Error(`--limit ${limit} selects no host`);
  const machineOf = ({ name }: Node): Machine => machines.get(name) as Machine;
  return {
    cluster,
    playbook,
    startedAt: Date.now(),
    nodes,
    machineOf,
    async write(node, left) {
      const machine = machineOf(node);
      const differs = Object.entries(left.files).map(async ([path, { text }]) => (await machine.read(path)) !== text);
      const hasChanged = (await Promise.all(differs)).includes(true);
      await machine.provision(left);
      return hasChanged;
    },
    sh: async (node, script) => (await machineOf(node).try(script)).code === 0,
  };
}
