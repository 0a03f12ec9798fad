import type { ServerPosition } from '#core/operations/step.js';
import { planNamedFiles } from '../config/named-files.js';
import { filesOf } from '../config/service-settings.js';
import type { K3sService } from '../config/settings-files.js';
import { ensureFiles } from '../files.js';
import { type Machine, persistentUnits } from '../machine.js';
import { deriveFromPeer } from '../role-change/plan-preparation.js';
import { withSans } from '../role-change/tls-sans.js';
import { inPosition, inToolOrder } from '../role-change/tool-layout.js';
import { buildJoinFile, parseJoinFile, withJoinHost, withJoinUrl } from './settings.js';

/**
 * Executes the step `write-join-url`: gives each unit the new URL, without a restart. An empty URL makes the host the
 * bootstrap server. Tools configure that server differently, so a host that takes or leaves that place copies the files
 * of `template`, or is rewritten for its `position` (see tool-layout.ts).
 */
export async function writeJoinUrl(
  machine: Machine,
  url: string,
  template: Machine | null,
  position?: ServerPosition,
): Promise<void> {
  // An agent cannot start without a URL, so an idle agent unit on the only server keeps the one it has.
  const units = persistentUnits(machine).filter(({ role }) => url !== '' || role === 'server');
  const server = units.find(({ runs }) => runs === 'server');
  let repositioned: K3sService | undefined;
  if (position && server)
    repositioned = inToolOrder(machine, await inPosition(machine, server, position, url, machine));
  const changed = units.flatMap((unit) => {
    if (repositioned && unit === server) return repositioned;
    return withNewUrl(machine, unit, url, template) ?? [];
  });
  const referenced =
    template === null ? [] : await Promise.all(changed.map((unit) => planNamedFiles(unit, machine, template, false)));
  // Provisioning tools give the first server no join URL. The join file supplies one for a later rejoin.
  const usesJoinFile = !machine.hasCollectionGuards && units.some(({ role }) => role === 'server');
  const join = usesJoinFile ? [buildJoinFile(url, parseJoinFile(machine).token)] : [];
  const files = [...referenced.flatMap((each) => each.files), ...changed.flatMap(filesOf)];
  // The guards take the join file as proof of membership, so it must exist before the unit gets cluster-init.
  return ensureFiles(machine, position?.isFirst ? [...join, ...files] : [...files, ...join]);
}

/** Null if the unit has no place for the URL, and so stays as it is. */
function withNewUrl(machine: Machine, unit: K3sService, url: string, template: Machine | null): K3sService | null {
  if (machine.hasCollectionGuards) {
    const joining = withJoinUrl(unit, url, false);
    // The collection also installs a server unit on agents, without a configuration.
    return joining === null ? withJoinHost(unit, url) : withSans(joining, machine.host.tlsSans);
  }
  const derived = unit.role === 'server' ? deriveFromPeer(machine, unit, 'server', template) : null;
  return withJoinUrl(derived ?? unit, url, false) ?? derived;
}
