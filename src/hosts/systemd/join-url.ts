import { filesOf, withJoinUrl } from './derive-config.js';
import { ensureFiles } from './files.js';
import type { Machine } from './machine.js';
import { deriveFromPeer, filesNamedIn, joinFile, joinFileOf, persistentUnits, withSans } from './prepare.js';

/** `example` is the server whose place this one takes; null where it keeps its own. */
export async function writeJoinUrl(machine: Machine, url: string, example: Machine | null): Promise<void> {
  // An agent cannot start without a URL, so an idle agent unit on the only server keeps the one it has.
  const units = persistentUnits(machine).filter(({ role }) => url !== '' || role === 'server');
  const changed = units.flatMap((unit) => {
    const takesPlace = unit.role === 'server' && !machine.hasOwnGuards;
    const made = takesPlace ? deriveFromPeer(machine, unit, 'server', example) : null;
    const joining = withJoinUrl(made ?? unit, url, false) ?? made;
    if (joining === null) return [];
    return machine.hasOwnGuards ? withSans(joining, machine.host.tlsSans) : joining;
  });
  const named = example === null ? [] : await Promise.all(changed.map((unit) => filesNamedIn(unit, machine, example)));
  // Tools give no URL to the server that they take for the first: ours says whom it would join, should it be rejoined.
  const isOurs = !machine.hasOwnGuards && units.some(({ role }) => role === 'server');
  return ensureFiles(machine, [
    ...named.flat(),
    ...changed.flatMap(filesOf),
    ...(isOurs ? [joinFile(url, joinFileOf(machine).token)] : []),
  ]);
}
