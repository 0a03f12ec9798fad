import { isOlderThan } from '../../../fleet/k3s-version.js';
import { spellForInventory } from '../../../fleet/tools/advice.js';
import { BY_SNAPSHOT, mayGoBackInPlace } from '../../../fleet/upgrade/upgrade-path.js';
import { manualLink } from '../../../messages/manual.js';
import type { Note } from '../../../operations/refusal.js';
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
import { neverStartedRelease, runsOlderVersion } from '../../../state/upgrade/progress.js';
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

/** After an upgrade has been abandoned, only a run for the node itself replaces a release that does not start there. */
export function abandonedReleaseNotes(facts: Facts): readonly (Note & { readonly remedy: Remedy })[] {
  return facts.hosts
    .filter((host) => neverStartedRelease(facts, host))
    .map((host) => {
      const previous = host.node?.version ?? '';
      const edit = runsOlderVersion(host) ? `declare ${spellForInventory(host.host, previous)} again, and ` : '';
      const commands = [{ kind: 'maintenance', mode: 'upgrade', host: host.name }, APPLY] as const;
      const message = `An abandoned upgrade has left ${facts.members.record?.haltedUpgrade} on ${host.name}, where it does not start. To go back, ${edit}run ${quoteCommands(...commands)}.`;
      return {
        code: 'maintenance-pending',
        message,
        hosts: [host.name],
        remedy: edit ? MANUAL : remedyOf(...commands),
      };
    });
}

/** For a run whose upgrade of `host` has taken the API down. No command can then reach the record, or the lock. */
export function manualWayBackNote({ name, node }: HostFacts): Note {
  const guide = manualLink('docs/upgrade-k3s.md#put-the-old-release-back-on-a-host');
  const message = `If the new release is at fault, put ${node?.version} back on ${name} by hand: see ${guide}.`;
  return { code: 'maintenance-pending', message, hosts: [name], remedy: MANUAL };
}
