import { minorReleaseOf, oldestOf } from '#core/fleet/k3s-version.js';
import { commandFor, formatIgnoreOption } from '#core/messages/option-names.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { stateBeforeRestart } from '#core/state/restart/maintenance-progress.js';
import { ignoresCheck } from '#core/state/restart/overridable-checks.js';
import { findPeerFaults, findUpgradeFaults } from '#core/state/upgrade/faults.js';
import { serverVersions } from '#core/state/upgrade/out-of-turn.js';
import { runsOlderVersion, targetVersionOf } from '#core/state/upgrade/progress.js';
import { refuse } from '../node-restart-checks.js';
import { declareAgainFor } from './go-back-advice.js';

// Whether a node on which an upgrade has failed may get the declared release, ahead of all other nodes.

/** An agent that an upgrade has left down may get a later patch release before the servers, but no minor release. */
export function checkAgentAheadOfServers(facts: Facts, host: HostFacts): readonly Refusal[] {
  const target = targetVersionOf(host);
  const oldest = oldestOf(serverVersions(facts).values());
  if (host.hasServer || (minorReleaseOf(target) ?? 0) <= (minorReleaseOf(oldest) ?? 0)) return [];
  const previous = stateBeforeRestart(facts, host).version ?? oldest;
  const upgrade = host.entry.isOutOfTurn ? commandFor('upgrade', host.name) : commandFor('upgrade');
  const message = `The agent ${host.name} has to work before the servers are upgraded, but cannot run ${target} while they run ${oldest}. Until they are, ${declareAgainFor([host], previous)}, and run ${upgrade}.`;
  return refuse('servers-first', host, message);
}

/**
 * The preflight checks never hold back the repair of the node in progress. But if the declared version has changed,
 * that repair installs another release, which may be unable to read the node's datastore, or to work with the servers.
 */
export function checkPathOfFailedNode(facts: Facts, host: HostFacts): readonly Refusal[] {
  const ahead = runsOlderVersion(host) ? checkAgentAheadOfServers(facts, host) : [];
  if (ahead.length > 0) return ahead;
  const [fault] = [...findUpgradeFaults(facts, host), ...findPeerFaults(facts, host)];
  if (fault?.needsRestore) return refuse('preflight', host, `On ${host.name}, ${fault.message}`);
  if (fault === undefined || ignoresCheck(facts.state.intent, 'upgrade-path')) return [];
  const message = `On ${host.name}, ${fault.message} To proceed anyway, add ${formatIgnoreOption('upgrade-path')}.`;
  return refuse('preflight', host, message);
}
