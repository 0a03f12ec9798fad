import type { Facts } from '#core/state/facts.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { listObjects } from '#core/state/pods/workloads.js';
import { type Fault, warning } from './fault.js';

/**
 * Warns about local-path volumes that are still in the data directory of a host's former role. An earlier release, or
 * the collection's controller, changed roles without copying them.
 */
export function checkLeftoverVolumes({ hosts }: Facts, { volumes }: StatusEvidence): readonly Fault[] {
  return hosts.flatMap(({ name, host, runningRole }) => {
    const found = volumes?.get(name);
    if (found?.kind === 'unknown') {
      const cause = `${name} could not be checked for volumes that a role change left behind: ${found.why}.`;
      return warning('leftover-volumes', [name], `${cause} Fix that, then run this again.`);
    }
    return (found?.value ?? []).map(({ source, names, isDuplicate, command }) => {
      const place = source.startsWith('/') ? source : `the Docker volume ${source}`;
      const directories = listObjects(names.map((each) => `storage/${each}`));
      const cause = `A role change on ${name} left data behind in ${place}: ${directories}.`;
      const fix = isDuplicate
        ? 'The node has other data there now. Copy what you still need. To set the old data aside, run:'
        : 'Its pods need a restart once the data is restored. To restore the data, run:';
      const action = { kind: 'move-volumes', host: name, role: runningRole ?? host.role, command } as const;
      return warning('leftover-volumes', [name], `${cause} ${fix}`, action);
    });
  });
}
