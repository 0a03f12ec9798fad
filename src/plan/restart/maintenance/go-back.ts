import { isOlderThan } from '../../../fleet/k3s-version.js';
import { BY_SNAPSHOT, mayGoBackInPlace } from '../../../fleet/upgrade/upgrade-path.js';
import { manualLink } from '../../../messages/manual.js';
import {
  APPLY,
  MANUAL,
  type MaintenanceCommand,
  quoteCommands,
  type Remedy,
  remedyOf,
} from '../../../operations/remedy.js';
import type { MaintenanceRecord } from '../../../operations/restart-record.js';
import type { Facts } from '../../../state/facts.js';
import type { HostFacts } from '../../../state/host-facts.js';
import { isLeftForLater, listUnfinishedHosts } from './select-hosts.js';

// The way back from an unfinished upgrade. Once the old version is declared again, the same command installs it, first
// on the node that failed. That is not safe for a datastore which a new minor release has used, so those clusters are
// sent to their snapshot.

export const GO_BACK = 'docs/upgrade-k3s.md#go-back';

export interface RecordAdvice {
  readonly text: string;
  readonly remedy: Remedy;
}

/** The version that the nodes ran before the upgrade; null if no node shows it any more. */
export function findPreviousVersion(facts: Facts, record: MaintenanceRecord): string | null {
  const waiting = listUnfinishedHosts(facts, record).find((host) => !isLeftForLater(facts, host));
  const version = record.active?.version ?? waiting?.node?.version ?? '';
  return record.target?.split(', ').some((target) => isOlderThan(version, target)) ? version : null;
}

/**
 * How the nodes return to the version that `previousOf` gives for each. The text is an imperative clause, which begins
 * with `edit` if the inventory has to change first.
 */
export function adviseGoingBack(
  { hosts }: Facts,
  upgrade: MaintenanceCommand,
  previousOf: (host: HostFacts) => string,
  edit = '',
): RecordAdvice {
  const newer = hosts.filter((host) => isOlderThan(previousOf(host), host.node?.version ?? ''));
  const hasUsedDatastore = (host: HostFacts): boolean =>
    host.desiredRole === 'server' && !mayGoBackInPlace(host.node?.version ?? '', previousOf(host), host.isMember);
  if (newer.some(hasUsedDatastore))
    return { text: `go back by snapshot: see ${manualLink(BY_SNAPSHOT)}.`, remedy: MANUAL };
  const downgrade = newer.length === 0 ? upgrade : { ...upgrade, ignorePreflight: ['upgrade-path'] };
  // The apply of the reverted commit is refused while a node is down, and an upgrade records no commit.
  return {
    text: `${edit}run ${quoteCommands(downgrade, APPLY)}: see ${manualLink(GO_BACK)}.`,
    remedy: remedyOf(downgrade, APPLY),
  };
}
