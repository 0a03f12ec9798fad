// Parses `fleet_role_clusters`, which pins the groups of each cluster so that they are not guessed:
//
//   fleet_role_clusters:
//     k3s_cluster: { servers: [master], agents: [node] }

import { isDeepStrictEqual } from 'node:util';
import type { Inventory, Variable } from '#core/inventory/inventory.js';
import { NOT_SHOWN } from '#core/inventory/quoting.js';
import { isValueMap, type Value } from '#core/inventory/value.js';
import { parseValue } from '#core/inventory/yaml.js';
import type { Problem, ProblemCode, SourceLocation } from '#core/messages/problem.js';
import type { Pin } from '../fleet.js';
import { quoteFrom } from '../variable-reader.js';
import { PINS } from '../variables.js';

export interface NamedPin {
  readonly name: string;
  readonly pin: Pin;
  readonly location: SourceLocation;
}

export type Pins = { readonly pins: readonly NamedPin[] } | { readonly problem: Problem };

/** The keys that a pin may and must have, for each value of `roles`. */
const KEYS = new Map<Value | undefined, { readonly required?: string; readonly allowed: readonly string[] }>([
  [undefined, { required: 'servers', allowed: ['servers', 'agents', 'exclude'] }],
  ['order', { required: 'hosts', allowed: ['hosts'] }],
  ['k3s_control_node', { allowed: ['hosts', 'agents', 'exclude'] }],
  ['k3s_role', { allowed: ['hosts', 'agents', 'exclude'] }],
]);

/** The groups through which a host can become a member. */
export function memberGroupsOf({ hosts = [], servers = [], agents = [] }: Pin): readonly string[] {
  return [...hosts, ...servers, ...agents];
}

/**
 * As the only entry of `agents`, this leaves the agents to discovery. It is for a cluster that has no agents yet, and
 * so no agent group to name.
 */
export const AUTO = 'auto';

export function hasAutoAgents({ groups }: Inventory, { agents }: Pin): boolean {
  return agents?.join() === AUTO && groups.get(AUTO) === undefined;
}

/** Collects the pins that apply to any host; null if there are none. An invalid pin never falls back to discovery. */
export function readPins(inventory: Inventory): Pins | null {
  if (!inventory.defines(PINS)) return null;
  const pins = new Map<string, NamedPin>();
  const seen = new Set<Value>();
  for (const host of inventory.groups.hosts.keys()) {
    const variable = inventory.resolve(host, PINS);
    // Most hosts inherit the same assignment, which is parsed only once.
    if (variable === null || seen.has(variable.written)) continue;
    seen.add(variable.written);
    const location = { file: variable.file, line: variable.line };
    const invalid = (why: string, code: ProblemCode = 'bad-value'): Pins => ({
      problem: { code, message: `${PINS} ${why}.`, ...location, hosts: [] },
    });
    if (variable.kind === 'unresolved') return invalid(variable.why, variable.code);
    // An INI inventory has the mapping on one line.
    const value = typeof variable.value === 'string' ? (parseValue(variable.value) ?? null) : variable.value;
    if (!isValueMap(value) || Object.keys(value).length === 0) return invalid(`must be a mapping such as ${EXAMPLE}`);
    for (const [name, entry] of Object.entries(value)) {
      if (!/^[\p{L}\p{N}_][\p{L}\p{N}_. -]*$/u.test(name))
        return invalid(`has the cluster name ${quoteFrom(variable, name)}. Use letters, digits, "_", "-" and "."`);
      const parsed = parsePin(entry, variable);
      if ('fault' in parsed)
        return invalid(`has an invalid entry ${variable.isConfidential ? NOT_SHOWN : name}: ${parsed.fault}`);
      const first = pins.get(name) ?? { name, pin: parsed, location };
      if (!isDeepStrictEqual(first.pin, parsed))
        return invalid(
          `has another entry for ${name} at ${first.location.file}:${first.location.line}. Set it once, for the group all`,
          'setting-differs',
        );
      pins.set(name, first);
    }
  }
  return { pins: [...pins.values()] };
}

const EXAMPLE = '{"k3s_cluster": {"servers": ["server"], "agents": ["agent"]}}';

function parsePin(entry: Value, variable: Variable): Pin | { readonly fault: string } {
  if (!isValueMap(entry)) return { fault: `each key must be a cluster's name, as in ${EXAMPLE}` };
  const { roles, ...lists } = entry;
  const keys = KEYS.get(roles);
  if (keys === undefined)
    return { fault: 'roles must be order, k3s_control_node or k3s_role. Omit it to use servers and agents' };
  const unknown = Object.keys(lists).find((key) => !keys.allowed.includes(key));
  if (unknown !== undefined)
    return { fault: `the key ${quoteFrom(variable, unknown)} does not apply. Use ${keys.allowed.join(', ')}` };
  const pin: Record<string, Value> = roles === undefined ? {} : { roles };
  for (const key of keys.allowed) {
    const names = [lists[key] ?? []].flat();
    if (!names.every((name) => typeof name === 'string')) return { fault: `${key} must be a list of group names` };
    if (names.length > 0) pin[key] = names;
    else if (key === keys.required) return { fault: `${key} must name at least one group` };
  }
  return pin;
}
