import type { Role } from '#core/fleet/fleet.js';
import type { ManualAction } from '#core/operations/remedy.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { formatList } from '#core/text/lists.js';

// The actions of a remedy that the operator does by hand. They have no command, so the advice's text describes them.

/** Boot the machine, or repair the connection to it. */
export function reconnect({ name }: HostFacts): ManualAction {
  return { kind: 'reconnect', host: name };
}

export function powerOff({ name }: Pick<HostFacts, 'name'>): ManualAction {
  return { kind: 'power-off', host: name };
}

/** Advises giving up machines that still answer SSH. `then` says what the operator does next. */
export function describePowerOff(names: readonly string[], then = 'run this again.'): string {
  const [are, them] = names.length === 1 ? ['is', 'it'] : ['are', 'them'];
  return `Only if ${formatList(names)} ${are} beyond repair, power ${them} off and ${then}`;
}

export function installK3s({ name }: HostFacts): ManualAction {
  return { kind: 'install', host: name };
}

/** Commit this role for the host. The role `nobody` removes the host from the inventory. */
export function declareRole({ name }: Pick<HostFacts, 'name'>, role: Role | 'nobody'): ManualAction {
  return { kind: 'declare', host: name, role };
}
