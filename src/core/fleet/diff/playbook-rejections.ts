import type { Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import type { Host } from '../fleet.js';
import { DOMAIN } from '../tools/collection-settings.js';
import { formatAssignment, rejection } from '../topology/playbook-checks/rejection.js';
import { PREFIX, ROLE_SOURCE } from '../variables.js';
import type { Edit } from './edit.js';

// Assertions of the exadev.github_runner playbook that an added or a removed host fails.

const STANDBY = `${PREFIX}headscale_standby_host`;

/**
 * Warns if the edit adds a native host without the tailnet's domain. The playbook may set the domain outside the
 * inventory, so there is no warning if a native host of the base lacks it too.
 */
export function nativeHostsWithoutDomain({ before, after, kept, inventory }: Edit): readonly Warning[] {
  const lacksDomain = ({ name, runtime, sources }: Host): boolean =>
    runtime === 'native' && !sources.has(ROLE_SOURCE) && !inventory.valuesOf(name, DOMAIN)[0]?.written;
  const existing = new Set(kept.map(({ host }) => host));
  const added = after.hosts.filter((host) => !existing.has(host) && lacksDomain(host));
  const worksWithout = before.hosts.some(({ runtime, sources }) => runtime === 'native' && !sources.has(DOMAIN));
  if (added[0] === undefined || worksWithout) return [];
  const hosts = added.map(({ name }) => name);
  const fix = `Set ${DOMAIN} for ${listNames(hosts)} to the domain of the cluster's tailnet`;
  return [rejection(added[0].location, hosts, "a systemd host needs the tailnet's domain", fix)];
}

/** The playbook runs tasks on both Headscale hosts, which must be in the inventory but need not be in the cluster. */
export function removedHeadscaleHosts({ after, removed, inventory }: Edit): readonly Warning[] {
  const member = after.hosts.find(({ headscale }) => headscale?.isInCluster === false);
  if (member === undefined) return [];
  return [`${PREFIX}headscale_host`, STANDBY].flatMap((name) => {
    const variable = inventory.resolve(member.name, name);
    const host = removed.find((each) => variable?.kind === 'known' && variable.value === each.name)?.name;
    if (variable === null || host === undefined || inventory.groups.hosts.has(host)) return [];
    const reason = `${name} is ${host}, which this edit removes from the inventory`;
    const location = { file: variable.file, line: variable.line };
    const fix =
      name === STANDBY
        ? `Set ${formatAssignment(location, name, '')} for the whole cluster`
        : `List ${host} in a group outside the cluster, or first move Headscale to another host`;
    return rejection(location, [host], reason, fix);
  });
}
