import type { Warning } from '#core/messages/problem.js';
import { hasNewSshAddress } from '../addresses.js';
import type { Cluster, Fleet } from '../fleet.js';
import type { ReadFleet } from '../read-fleet.js';
import { PREFIX } from '../variables.js';
import { findBaseCluster } from './continuity.js';
import type { Edit } from './edit.js';
import { encryptedEdits } from './encrypted-edits.js';
import { lostFirstServerFlags } from './first-server-flags.js';
import { formerServerReferences } from './former-servers.js';
import { pairHosts, removedHosts } from './host-pairs.js';
import { unknownLostHosts } from './lost-hosts.js';
import { findLostSwitch } from './lost-switch.js';
import { checkPin } from './pin-checks.js';
import { arcVariablesOnFormerServers, lateLanAddresses, recreatedContainers } from './playbook-effects.js';
import { nativeHostsWithoutDomain, removedHeadscaleHosts } from './playbook-rejections.js';
import { possibleRenames, takenAddresses } from './possible-renames.js';
import { rejectedServerCount } from './pyratlabs-rejections.js';
import { removalProblems, stillListed } from './removals.js';
import { settingEdits } from './setting-edits.js';
import { movesOnOldVersion, versionEdits } from './version-edits.js';

/** Adds the findings that need both commits' inventories. `changed` lists the files that differ. */
export function checkEdit(head: ReadFleet, base: ReadFleet | null, changed: readonly string[]): Fleet {
  const { fleet, inventory } = head;
  const baseInventory = base?.inventory ?? null;
  if (base === null || baseInventory === null || inventory === null) return fleet;
  const members = new Set(fleet.clusters.flatMap(({ hosts }) => hosts.map(({ name }) => name)));
  const clusters = fleet.clusters.map((after): Cluster => {
    const before = findBaseCluster(after, fleet, base.fleet);
    if (before === null || !after.valid) return after;
    const pairs = pairHosts(before, after);
    const kept = after.hosts.flatMap((host) => {
      const old = pairs.get(host.name);
      return old === undefined ? [] : [{ old, host }];
    });
    // The planner handles a move to another cluster, and a name that passes to another machine.
    const removed = removedHosts(before, pairs).filter(({ name }) => !members.has(name));
    const edit: Edit = { before, after, baseInventory, inventory, kept, removed };
    const lostSwitch = findLostSwitch(edit, head.paths);
    // The errors of a disabled cluster do not fail every run, so this one must not pass for disabled.
    if (lostSwitch !== null) return { ...after, isEnabled: null, valid: false, problems: [lostSwitch], warnings: [] };
    const pin = checkPin(edit, members);
    const problems = [...removalProblems(edit), ...pin.problems];
    if (problems.length > 0) return { ...after, valid: false, problems, warnings: [] };
    const versions = versionEdits(edit);
    const warnings = [
      ...encryptedEdits(edit, changed),
      ...pin.warnings,
      ...stillListed(edit),
      ...unknownLostHosts(edit),
      ...possibleRenames(edit),
      ...takenAddresses(edit),
      ...movesOnOldVersion(edit),
      ...lateLanAddresses(edit),
      ...versions.warnings,
      ...settingEdits(edit),
      ...sshAddresses(edit),
      ...lostFirstServerFlags(edit),
      ...formerServerReferences(edit),
      ...after.warnings,
      ...rejectedServerCount(edit),
      ...nativeHostsWithoutDomain(edit),
      ...removedHeadscaleHosts(edit),
      ...arcVariablesOnFormerServers(edit),
      ...recreatedContainers(edit),
    ];
    return { ...after, warnings, versionChanges: versions.changes };
  });
  return { ...fleet, clusters };
}

/** Warns that a server's new SSH address does not change the join URLs that point to it. */
function sshAddresses({ after, kept, inventory }: Edit): readonly Warning[] {
  return kept.flatMap(({ old, host }) => {
    if (after.hosts.length === 1 || !hasNewSshAddress(old, host)) return [];
    const variable = inventory
      .namesOf(host.name)
      .find((name) => inventory.valuesOf(host.name, name)[0]?.written === old.address);
    const hint = variable === undefined ? '' : `, but ${variable} is still ${old.address}`;
    const message = `The SSH address of ${host.name} changed${hint}. Join URLs with ${old.address} are kept unless the cluster reports that the node no longer has that address. To choose the join address, set ${PREFIX}node_address.`;
    const { file, line } = host.sources.get('ansible_host') ?? host.location;
    return [{ code: 'ssh-address', message, file, line, hosts: [host.name] }];
  });
}
