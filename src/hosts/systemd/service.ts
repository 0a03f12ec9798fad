import { setTimeout } from 'node:timers/promises';
import type { Role } from '../../fleet/fleet.js';
import type { ReachedHost } from '../../plan/observation.js';
import { firstLine } from '../output.js';
import { SET_DATASTORE_ASIDE } from '../scripts.js';
import { HostError, run } from './commands.js';
import { hasGuards, installGuards, isGuarded } from './guards.js';
import { type Machine, systemctl, type Unit } from './machine.js';
import { persistentUnits } from './prepare.js';

/** Seconds until a start counts as one: k3s that takes longer to join is on its way, one that ends at once is not. */
const START_SECONDS = 20;
const STEADY_SECONDS = 4;

export async function start(machine: Machine, role: Role): Promise<void> {
  const other = machine.units.find(({ runs }) => runs !== null && runs !== role);
  if (other !== undefined)
    throw new HostError(`${other.unit} still runs k3s ${other.runs} there, and both have the same ports and data.`);
  const found = persistentUnits(machine).findLast((each) => each.role === role);
  if (found === undefined)
    throw new HostError(`It has no unit that starts k3s ${role}. Run its provisioning tool for it.`);
  const { unit } = found;
  // The unit may be new, and its data elsewhere than the guards were told.
  if (!isGuarded(found) || !hasGuards(machine)) await installGuards(machine);
  await systemctl(machine, 'enable', unit);
  if (found.runs === role) return;
  // A server that cannot join never says that it is up.
  await systemctl(machine, 'start --no-block', unit);
  let steady = 0;
  for (let second = 0; second < START_SECONDS && steady < STEADY_SECONDS; second += 1) {
    await setTimeout(1000);
    const said = (await systemctl(machine, 'show -p ActiveState -p Result -p NRestarts', unit)).split('\n');
    if (said.includes('Result=exec-condition')) throw await ended(machine, unit, 'was not let start');
    if (said.includes('ActiveState=failed') || !said.includes('NRestarts=0'))
      throw await ended(machine, unit, 'ends as soon as it starts');
    steady = said.includes('ActiveState=active') ? steady + 1 : 0;
  }
}

/** Says what the journal says, without a token that k3s might print. */
async function ended({ connection }: Machine, unit: string, what: string): Promise<HostError> {
  const journal = await run(connection, 'read -r unit && journalctl --no-pager -o cat -n 50 -u "$unit"', [unit]).catch(
    () => '',
  );
  const line = journal
    .split('\n')
    .findLast((each) => /fleet-role: |level=(fatal|error)|^(Error|FATA|flag|Incorrect)/.test(each));
  const said = firstLine((line ?? '').replace(/K10\w+::\S+/g, '***'));
  return new HostError(`${unit} ${what}${said === '' ? '' : `: ${said}`}. Look at journalctl -u ${unit}.`);
}

export async function stop(machine: Machine, role: Role, seen: ReachedHost): Promise<void> {
  const units = machine.units.filter((unit) => unit.runs === role || (unit.runs === null && unit.role === role));
  const before = seen.services.kind === 'known' ? seen.services.value[role].instance : '';
  // systemd counts its own restarts from the last start by somebody.
  const isStarted = ({ runs, properties }: Unit): boolean =>
    runs !== null && properties.get('InvocationID') !== before && properties.get('NRestarts') === '0';
  const other = units.find(isStarted);
  if (other !== undefined) throw new HostError(`Somebody started ${other.unit} since this run looked. Run this again.`);
  for (const { unit, path } of units) {
    // Disabled first: a reboot must not bring it back.
    if (!path.startsWith('/run/')) await systemctl(machine, 'disable', unit);
    await systemctl(machine, 'stop', unit, 120);
  }
}

export async function setDatastoreAside({ connection, dataDir, units }: Machine): Promise<void> {
  const running = units.find(({ runs }) => runs !== null)?.unit;
  if (running !== undefined)
    throw new HostError(`${running} runs k3s there, and its data is moved only while it is stopped.`);
  await run(connection, `read -r server && set -- "$server"\n${SET_DATASTORE_ASIDE}`, [`${dataDir}/server`]);
}
