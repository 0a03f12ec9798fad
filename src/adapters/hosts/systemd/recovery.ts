// The datastore steps of `recover` on a systemd host. The cluster reset runs in a unit of its own, so that it outlives
// the SSH connection.

import { asset } from '#assets.js';
import type { DatastoreAction } from '#core/operations/step.js';
import type { Known } from '#core/state/observed/known.js';
import { backupName, type SourceEvidence } from '#core/state/recovery/request.js';
import { quote } from '#core/text/quoting.js';
import {
  copyArguments,
  DATASTORE_SCRIPT,
  type DatastoreQuery,
  datastoreResult,
  GRACE_SECONDS,
  inspectArguments,
  parseInspection,
  RESET_JOB,
} from '../recovery/datastore.js';
import { HostError } from '../remote/command.js';
import { remoteScript } from '../remote/script.js';
import { valueOfFlag } from './config/service-settings.js';
import { type K3sService, quoteUnitWord } from './config/settings-files.js';
import { unitVariables } from './config/unit-variables.js';
import { ensureFiles } from './files.js';
import { type Machine, persistentUnits } from './machine.js';

const UNIT_FILE = `/run/systemd/system/${RESET_JOB}.service`;
const SCRIPT_FILE = `/run/${RESET_JOB}.sh`;

const RESET_FUNCTIONS = remoteScript('adapters/hosts/systemd/recovery-reset.sh', { UNIT_FILE, SCRIPT_FILE, RESET_JOB });

function findServerService(machine: Machine): K3sService {
  const service = persistentUnits(machine).findLast(({ role }) => role === 'server');
  if (service === undefined) throw new HostError(`${machine.host.name} has no unit that starts k3s server.`);
  return service;
}

export async function inspectDatastore(machine: Machine, query: DatastoreQuery): Promise<Known<SourceEvidence>> {
  const service = findServerService(machine);
  // Only systemd can expand a variable. The script then uses the token that k3s stored.
  const setting = (flag: string): string =>
    quote((valueOfFlag(service, flag) ?? '').replace(/^\$(?:\w+|\{\w+\})$/, ''));
  const script = `K3S_TOKEN=${setting('token')} K3S_TOKEN_FILE=${setting('token-file')} sh ${inspectArguments(machine.dataDir, query)}`;
  return parseInspection(await machine.connection.run(script, '', query.timeoutSeconds));
}

export async function changeDatastore(machine: Machine, step: DatastoreAction): Promise<void> {
  const running = machine.units.find(({ runs }) => runs !== null)?.unit;
  if (running !== undefined) throw new HostError(`${running} is still running. Stop it, then retry.`);
  let script = `sh ${copyArguments(machine.dataDir, step)}`;
  if (step.action === 'undo-reset') script = `${RESET_FUNCTIONS}end_reset\n${script}`;
  if (step.action === 'reset-cluster') {
    await ensureFiles(machine, [
      { path: SCRIPT_FILE, mode: '600', text: asset(`node/${DATASTORE_SCRIPT}`) },
      { path: UNIT_FILE, mode: '600', text: resetUnit(findServerService(machine), machine.dataDir, step) },
    ]);
    script = `${RESET_FUNCTIONS}run_reset`;
  }
  const result = datastoreResult(await machine.connection.run(script, '', step.timeoutSeconds + GRACE_SECONDS));
  if (!result.ok) throw new HostError(result.reason);
}

/** A unit with the server's command line and environment, so that systemd expands both as it does for the server. */
export function resetUnit(service: K3sService, dataDir: string, { id, timeoutSeconds }: DatastoreAction): string {
  const wrapper = ['/bin/sh', SCRIPT_FILE, 'reset', `${dataDir}/server`, backupName(id)].map(quoteUnitWord).join(' ');
  const lines = service.files.flatMap(({ kind, path, head, settings }) => {
    // k3s reads config.yaml by itself.
    if (kind === 'config') return [];
    if (kind === 'environment') return `EnvironmentFile=-${path.replaceAll('%', '%%')}`;
    const program = head.slice(head.lastIndexOf('ExecStart=')).replace(/^ExecStart=\s*[-+!]*/, '');
    return `ExecStart=${wrapper} ${program}${settings.map(({ text }) => text).join('')}`;
  });
  const variables = unitVariables(service).map(({ text }) => `Environment=${text}`);
  return ['[Service]', 'Type=oneshot', `TimeoutStartSec=${timeoutSeconds}`, ...variables, ...lines, ''].join('\n');
}
