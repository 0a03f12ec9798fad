import type { Machine, ModelNode, State } from './fleet.js';
import type { Violation } from './oracles.js';

// Faults of fleet-role that random sequences meet, and that have yet to be fixed. A sequence that ends in one is an
// expected failure. Each has a test in `known-faults.test.ts` that fails once the fault is fixed: then delete its entry.

interface KnownFault {
  /** Matches the violation's message. */
  readonly violation: RegExp;
  /** Whether this machine is the cause, in the state in which the sequence has ended. */
  readonly isOn: (machine: Machine, node: ModelNode | undefined, state: State) => boolean;
}

export const KNOWN_FAULTS = {
  'no advice replaces a crashing release on a node that no upgrade is working on': {
    violation: /^dead end/,
    // A node that fails in an upgrade stays cordoned, until a rewind or a removal replaces its Node. A server
    // without a datastore is in a rejoin.
    isOn: ({ k3s, server, agent, data }, node, { brokenRelease }) =>
      [server, agent].includes('loops') &&
      k3s.installed === brokenRelease &&
      (k3s.fromPlaybook === brokenRelease || !node?.cordoned || (server === 'loops' && data === null)),
  },
  "the only advice for another recovery's files is to delete them, even from a read-only disk": {
    violation: /^dead end.*stray-recovery/,
    isOn: ({ death, record, marker }) => death === 'read-only disk' && Boolean(record ?? marker),
  },
  'a half-finished rejoin advises an apply that a taken-out server blocks': {
    violation: /^bad advice: apply is refused in favour of uncordon \(taken-out\)/,
    isOn: ({ roleFile, data }, node) => roleFile === 'nobody' && data === null && node?.previouslyRemoved === true,
  },
} satisfies Record<string, KnownFault>;

/** The name of the known fault that explains this violation, if any does. */
export function findKnownFault({ message }: Violation, state: State): string | undefined {
  const explains = ({ violation, isOn }: KnownFault): boolean =>
    violation.test(message) &&
    Object.entries(state.machines).some(([name, machine]) => isOn(machine, state.nodes[name], state));
  return Object.entries(KNOWN_FAULTS).find(([, fault]) => explains(fault))?.[0];
}
