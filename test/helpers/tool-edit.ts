import { stringify } from 'yaml';
import { checkEdit } from '#core/fleet/diff/check-edit.js';
import { declareClusters } from '#core/fleet/topology/clusters.js';
import { CommitReader } from '#core/inventory/commit-reader.js';
import { Inventory } from '#core/inventory/inventory.js';
import { assumeBase } from '#core/plan/inputs/offline-assumptions.js';
import { planInputs } from '#core/plan/inputs/plan-inputs.js';
import { makePlan } from '#core/plan/make-plan.js';
import { known, valueOr } from '#core/state/observed/known.js';
import { INTENT } from '../model/requests.js';
import { NO_INPUTS } from './commit-files.js';

const SIGNS = {
  'k3s-ansible': { api_endpoint: "{{ hostvars[groups['server'][0]].ansible_host }}", k3s_version: 'v1.33.6+k3s1' },
  'techno-tim': { apiserver_endpoint: '10.0.0.200' },
  pyratlabs: {},
  collection: {},
};
type Tool = keyof typeof SIGNS;

/** By `all`, `server`, `agent` or a host's name. */
type Variables = Readonly<Record<string, object>>;

function read(tool: Tool, roles: string, variables: Variables) {
  const hostsIn = (letters: string) =>
    Object.fromEntries(
      [...roles].flatMap((letter, index) => {
        const role = letter === 's' ? 'server' : 'agent';
        const ofRole = {
          pyratlabs: { k3s_control_node: letter === 's' },
          collection: { github_runner_cluster_node_role: role },
        }[tool];
        const own = { ansible_host: `10.0.0.${index + 1}`, ...ofRole, ...variables[`n${index + 1}`] };
        return letters.includes(letter) ? [[`n${index + 1}`, own]] : [];
      }),
    );
  const [server, agent] = { 'k3s-ansible': ['server', 'agent'], 'techno-tim': ['master', 'node'] }[tool] ?? [
    'red',
    'blue',
  ];
  const children = {
    [server]: { hosts: hostsIn('s'), vars: variables.server },
    [agent]: { hosts: hostsIn('a'), vars: variables.agent },
  };
  const vars = { fleet_role_enabled: true, ...SIGNS[tool], ...variables.all };
  const text = stringify({ [tool === 'collection' ? 'github_runner_cluster' : 'k3s_cluster']: { children, vars } });
  const inventory = new Inventory(['hosts.yml'], new CommitReader(new Map([['hosts.yml', Buffer.from(text)]]), null));
  return {
    inventory,
    paths: ['hosts.yml'],
    fleet: { commit: roles, inventory: 'hosts.yml', ...declareClusters(inventory, NO_INPUTS) },
  };
}

/** An edit in a tool's layout. `-ssa` omits n1, and declares n2 and n3 as servers and n4 as an agent. */
export function toolEdit(tool: Tool, from: string, to: string, before: Variables = {}, after = before) {
  const base = read(tool, from, before);
  const head = checkEdit(read(tool, to, after), base, []);
  return planInputs(head, { commit: 'base', fleet: base.fleet, unreadable: null })[0];
}

export const offlinePlan = (...edit: Parameters<typeof toolEdit>) => makePlan(toolEdit(...edit), INTENT, null);

/** A healthy fleet at the base of the edit, with changes to what is observed on its hosts and Nodes. */
export function observedBase({ desired }, onHosts: Variables = {}, onNodes: Variables = {}) {
  const base = assumeBase(desired);
  const merged = (map, changes: Variables) =>
    new Map([...map].map(([name, each]) => [name, { ...each, ...changes[name] }]));
  const servers = [...base.servers].map(
    ([name, each]) => [name, { ...each, nodes: known(merged(valueOr(each.nodes, []), onNodes)) }] as const,
  );
  return { ...base, hosts: merged(base.hosts, onHosts), servers: new Map(servers) };
}
