import type { ServerPosition } from '../../operations/step.js';
import { filesOf, withJoinHost, withJoinUrl } from './derive-config.js';
import { ensureFiles } from './files.js';
import type { Machine } from './machine.js';
import { namedFiles } from './named-files.js';
import { deriveFromPeer, joinFile, joinFileOf, persistentUnits, withSans } from './prepare.js';
import { inPosition, inToolOrder } from './tool-layout.js';

/** `template` is the server that this one replaces, if any. */
export async function writeJoinUrl(
  machine: Machine,
  url: string,
  template: Machine | null,
  position?: ServerPosition,
): Promise<void> {
  // An agent cannot start without a URL, so an idle agent unit on the only server keeps the one it has.
  const units = persistentUnits(machine).filter(({ role }) => url !== '' || role === 'server');
  const server = units.find(({ runs }) => runs === 'server');
  const placed = position && server && inToolOrder(machine, await inPosition(machine, server, position, url, machine));
  const changed = units.flatMap((unit) => {
    if (placed && unit === server) return placed;
    const mayReplacePeer = unit.role === 'server' && !machine.hasOwnGuards;
    const derived = mayReplacePeer ? deriveFromPeer(machine, unit, 'server', template) : null;
    const joining = withJoinUrl(derived ?? unit, url, false) ?? derived;
    // The collection also installs a server unit on agents, without a configuration.
    if (joining === null) return machine.hasOwnGuards ? withJoinHost(unit, url) : [];
    return machine.hasOwnGuards ? withSans(joining, machine.host.tlsSans) : joining;
  });
  const referenced =
    template === null ? [] : await Promise.all(changed.map((unit) => namedFiles(unit, machine, template, false)));
  // Provisioning tools give the first server no join URL. The join file supplies one for a later rejoin.
  const usesJoinFile = !machine.hasOwnGuards && units.some(({ role }) => role === 'server');
  const join = usesJoinFile ? [joinFile(url, joinFileOf(machine).token)] : [];
  const files = [...referenced.flatMap((each) => each.files), ...changed.flatMap(filesOf)];
  // The guards take the join file as proof of membership, so it exists before the unit gets cluster-init.
  return ensureFiles(machine, position?.isFirst ? [...join, ...files] : [...files, ...join]);
}
