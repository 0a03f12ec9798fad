// The variable names and conventions of earlier releases, which must keep working.

import type { Inventory } from '#core/inventory/inventory.js';
import type { Warning } from '#core/messages/problem.js';
import type { Host, Role } from './fleet.js';
import type { VariableReader } from './variable-reader.js';

const CONTROLLER = 'github_runner_cluster_controller';
const ELIGIBLE = 'github_runner_cluster_server_eligible';
const PINNED = 'github_runner_cluster_server_pinned';
const RUNTIME = 'github_runner_cluster_runtime';

/** The deprecated name of each renamed inventory variable, by its current name. */
export const DEPRECATED_NAMES: ReadonlyMap<string, string> = new Map([
  ['github_runner_cluster_role_controller', CONTROLLER],
  ['fleet_role_enabled', CONTROLLER],
  ['github_runner_cluster_voter_eligible', ELIGIBLE],
  ['github_runner_cluster_voter_pinned', PINNED],
  ['github_runner_cluster_node_mode', RUNTIME],
  ['k3s_server_location', 'github_runner_cluster_data_dir'],
]);

/** Reads a variable under its current and its deprecated name. Different values are a problem. */
export function readRenamed<T>(reader: VariableReader, name: string, read: (name: string) => T): T {
  const oldName = DEPRECATED_NAMES.get(name);
  if (oldName === undefined || !reader.isSet(oldName)) return read(name);
  const value = read(oldName);
  if (reader.isSet(name) && read(name) !== value) {
    const message = `${oldName} and ${name} have different values for ${reader.host}; keep only ${name}.`;
    reader.problem('conflicting-variables', oldName, message);
  }
  return value;
}

/** One warning per deprecated variable that these hosts use. */
export function deprecationWarnings(hosts: readonly Pick<Host, 'name' | 'sources'>[]): readonly Warning[] {
  // Of two current names, the later one is recommended.
  const replacements = new Map([...DEPRECATED_NAMES].map(([name, oldName]) => [oldName, name]));
  return [...replacements].flatMap(([oldName, name]) => {
    const users = hosts.filter(({ sources }) => sources.has(oldName));
    const source = users[0]?.sources.get(oldName);
    if (source === undefined) return [];
    const message = `${oldName} is deprecated. Rename it to ${name}, and check that the plan shows no role change.`;
    const { file, line } = source;
    return [{ code: 'deprecated-variable', message, file, line, hosts: users.map((host) => host.name) }];
  });
}

type Candidate = Pick<Host, 'sources' | 'eligible' | 'pinned' | 'runtime'>;

/**
 * Returns a function that gives the role that a host's variables imply, or null if its position in the list decides.
 * Under the current names, pins and eligibility select no server, and native hosts are agents. The deprecated names
 * keep their own rules, so that upgrading fleet-role moves no server: pins and eligibility do select servers, and
 * native hosts are chosen by position.
 */
export function impliedRoles(hosts: readonly Candidate[], isEnabled: boolean): (host: Candidate) => Role | null {
  const eligible = (host: Candidate): boolean | null => (host.sources.has(ELIGIBLE) ? host.eligible : null);
  const isOptIn = hosts.some((host) => eligible(host) === true);
  return (host) => {
    if (isEnabled && host.sources.has(CONTROLLER)) {
      if (host.pinned && host.sources.has(PINNED)) return 'server';
      // Hosts are eligible by default, unless any host is marked as eligible.
      const isEligible = eligible(host) ?? !isOptIn;
      if (!isEligible) return 'agent';
    }
    return host.runtime === 'native' && !host.sources.has(RUNTIME) ? 'agent' : null;
  };
}

/** The deprecated pin has no effect unless the deprecated controller variable or fleet_role_enabled is on. */
export function isPinActive({ pinned, sources }: Candidate, isEnabled: boolean): boolean {
  return (
    pinned &&
    (sources.has('github_runner_cluster_voter_pinned') ||
      (isEnabled && (sources.has(CONTROLLER) || sources.has('fleet_role_enabled'))))
  );
}

/** Whether the inventory was written for the release that found files and groups by fixed names. */
export function usesDeprecatedController(inventory: Inventory): boolean {
  return inventory.defines(CONTROLLER);
}

/** Where that release looked for the inventory, in order. */
export const FIXED_INVENTORY_PATHS: readonly string[] = [
  'inventory.yml',
  'inventory.yaml',
  'inventory.ini',
  'inventory/hosts.yml',
  'inventory/hosts.yaml',
  'inventory/hosts.ini',
  'inventory/hosts',
  'inventory',
  'hosts.yml',
  'hosts.yaml',
  'hosts.ini',
  'hosts',
];
