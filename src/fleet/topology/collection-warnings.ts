import type { Warning } from '../../problem.js';
import type { ClusterSettings } from '../fleet.js';
import { ENABLED, PREFIX } from '../variables.js';
import { type DeclaredHost, ROLE_SOURCE } from './declared-host.js';

const SWITCH = `${PREFIX}role_controller`;
const DRY_RUN = 'github_runner_arc_role_controller_dry_run';

/** Warnings about the exadev.github_runner role controller, for inventories in that collection's layout. */
export function collectionWarnings(hosts: readonly DeclaredHost[], settings: ClusterSettings): readonly Warning[] {
  const first = hosts.find((host) => host.collectionController && !host.sources.has(ROLE_SOURCE));
  if (first === undefined || !settings.controller) return [];
  const warnings: Warning[] = [];
  const eligible = hosts.filter((host) => host.eligible === true).map(({ name }) => name);
  const reader = first.read.lenientReader;
  const rejected = rejectedSetting(settings, reader.integer(`${PREFIX}voters`, 3, 0, 99), eligible.length);
  if (rejected !== null) {
    const message = `${SWITCH} also turns on the collection's own role controller, and its playbook then fails because ${rejected}. To enable only fleet-role, replace this variable with ${ENABLED}: true.`;
    warnings.push({ code: 'collection-rejects', message, ...reader.location(SWITCH), hosts: [] });
  }
  const active = hosts.find(({ read }) => !read.lenientReader.boolean(DRY_RUN, true));
  if (active !== undefined && eligible.length > 0) {
    const message = `${DRY_RUN} is false, so the collection's role controller may swap servers at any time. fleet-role applies nothing after a swap until you update the inventory to match. Set the variable to true to disable automatic swaps.`;
    warnings.push({ code: 'collection-swaps', message, ...active.read.reader.location(DRY_RUN), hosts: eligible });
  }
  return warnings;
}

/** The first check of the collection's tasks/voters.yml that these settings fail. */
function rejectedSetting({ datastore, maxServers }: ClusterSettings, voters: number, eligible: number): string | null {
  if (datastore !== 'etcd') return 'the datastore is not etcd';
  if (voters < 3 || voters % 2 === 0) return `${PREFIX}voters is not an odd number of at least 3`;
  if (maxServers <= voters) return `${PREFIX}max_servers is below ${voters + 1}`;
  return eligible > 0 && eligible < voters ? `fewer than ${voters} hosts are eligible` : null;
}
