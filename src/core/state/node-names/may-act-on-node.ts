import { requestsRollout } from '#core/operations/rollout.js';
import type { DesiredHost } from '../desired.js';
import { pendingActivation } from '../restart/rollout.js';
import { isNodeOperation } from '../run-kind.js';
import type { NameSources } from './sources.js';

/**
 * Whether a step of this run may act on the host, and so use the node name `node` that it reports. A wrong name does
 * harm only then, so the rules for node names ask for more proof.
 *
 * For example, an apply that only promotes n4 leaves the working agent n5 alone. This is true for n4, and false for n5.
 */
export function mayActOnNode(sources: NameSources, entry: DesiredHost, node: string): boolean {
  const { role } = entry.host;
  const works = sources.servicesOf(entry)?.[role].state === 'running' && sources.isReady(node);
  const declaresServer = role === 'server';
  const changesRole = declaresServer !== sources.isMember(node);
  if (declaresServer && isRewind(sources)) return true;
  return entry.leaving || changesRole || !works || mayRestartInRollout(sources, entry) || isSelected(sources, entry);
}

/**
 * A rewind stops every server, and a stopped server needs more proof of its name. If that proof were first asked for
 * after the stop, a server that lacks it could not rejoin.
 */
function isRewind({ state: { intent } }: NameSources): boolean {
  return intent.recovery?.rewinds === true && !intent.recovery.abandons;
}

/** The operator has asked for a rollout, or the host has a change that the run activates with a restart. */
function mayRestartInRollout(sources: NameSources, entry: DesiredHost): boolean {
  const { state } = sources;
  return (
    requestsRollout(state.intent.rollout) ||
    pendingActivation(state, entry.host.role, sources.observationOf(entry)) !== null
  );
}

/** The command is `restart`, `upgrade`, `drain` or `uncordon`, and applies to every host or to this one. */
function isSelected({ state: { intent } }: NameSources, { host }: DesiredHost): boolean {
  return isNodeOperation(intent) && (intent.host ?? host.name) === host.name;
}
