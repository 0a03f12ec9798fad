import { asset } from '#assets.js';
import { dockerCommand, type Host, type Role } from '#core/fleet/fleet.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { valueOr } from '#core/state/observed/known.js';
import { quote } from '#core/text/quoting.js';
import { upgradeScript } from '../format-migration/compose.js';
import { type RestartHistory, survivesStart } from '../probes/crash-loop.js';
import { buildRecoveryFile } from '../recovery/files.js';
import { asFailure, onHostError, outputOf, toStepResult } from '../remote/command.js';
import { fieldIn } from '../remote/output.js';
import { runRestart } from '../remote/restart.js';
import type { ConnectedHost, Runtime } from '../runtime.js';
import type { Result } from '../ssh/connection.js';
import { writeRoleFilesScript } from './files.js';
import { inspectStart } from './image.js';
import { inspectProject } from './inspect-project.js';
import { checkProject, moveManifests } from './manifests.js';
import { observe } from './observe.js';
import { HOLDER_FILE, projectDirectory, projectPreamble, readRestarts, runInProject } from './project.js';
import { listKeys, purgeKeys } from './purge-keys.js';
import { changeDatastore, inspectDatastore } from './recovery.js';
import { declaredNames } from './server-settings.js';
import { type ProjectStep, planWork, recordServersScript } from './step-scripts.js';
import { carryVolumes } from './volumes/copy-to-new-role.js';
import { inspectStorage, listLeftoverVolumes } from './volumes/inspect.js';
import { recordHolderScript } from './volumes/owning-role.js';

/** k3s in the containers of a Compose project, one service for each role. */
export const compose: Runtime = {
  observe,

  inspectStart,

  listKeys,

  inspectStorage,

  listLeftoverVolumes,

  checkConfig: checkProject,

  inspectDatastore: ({ connection, host }, query) => inspectDatastore({ connection, host }, query),

  async executeStep(own, step, observed, template) {
    switch (step.action) {
      case 'write-role':
        return step.role === 'nobody' ? fence(own, observed) : writeRole(own, step.role, observed);
      case 'carry-volumes':
        return carryVolumes(own, step.role, observed);
      case 'write-identity': {
        // A role file that the collection wrote needs no `write-role`, so the servers may not be recorded yet.
        const recordServers = `[ ! -e fleet-role.d/servers ] || exit 0\n${recordServersScript(own.host)}`;
        const files = { sqlite: step.onSqlite ? '' : null, cluster: step.identity };
        return runStep(own, writeRoleFilesScript(files) + recordServers);
      }
      case 'mark-recovery':
      case 'unmark-recovery':
      case 'record-recovery': {
        const { name, text } = buildRecoveryFile(step);
        const sync = text === null ? 'sync fleet-role.d' : `sync fleet-role.d fleet-role.d/${name}`;
        return runStep(own, writeRoleFilesScript({ [name]: text }) + sync);
      }
      case 'back-up-datastore':
      case 'reset-cluster':
      case 'undo-reset':
        return changeDatastore(own, step);
      case 'purge-keys':
        return purgeKeys(own, step.paths ?? [], observed);
      default:
        return inspectAndExecute(own, step, observed, template);
    }
  },

  execPrefix(host, container) {
    return [...dockerCommand(host), 'exec', '-i', container];
  },
};

/** Executes a step whose script depends on the current state of the project (see step-scripts.ts). */
async function inspectAndExecute(
  own: ConnectedHost,
  step: ProjectStep,
  observed: ReachedHost,
  template: ConnectedHost | null,
): Promise<StepResult> {
  const changesGuards = step.action === 'install-guards' || step.action === 'remove-guards';
  if (changesGuards) own.inspections?.memory.forget();
  let project = await inspectProject(own);

  // A project in an earlier stored format is upgraded before its guards change.
  const upgrade = changesGuards ? upgradeScript(project) : '';
  if (upgrade !== '') {
    const upgraded = await runStep(own, upgrade);
    if (!upgraded.ok) return upgraded;
    // The upgrade can shift the line numbers of .env.
    project = await inspectProject(own);
  }

  const peer = template?.host.runtime === 'compose' ? await inspectProject(template) : null;
  const work = planWork(step, { host: own.host, observed, project, peerEnv: peer?.env ?? [] });
  if ('script' in work && step.action === 'restart-service')
    return watchStart(own, step, await runRestart(own.connection, projectPreamble(own.host) + work.script, step));
  if ('script' in work && step.action === 'start-service')
    return watchStart(own, step, await runInProject(own, work.script, work.seconds ?? 60));
  const result = 'script' in work ? await runStep(own, work.script, work.seconds) : work.result;
  if (!result.ok || step.action !== 'prepare-service') return result;

  // A server that keeps its datastore also keeps its manifests.
  const keepsDatastore = step.role === 'server' && valueOr(observed.datastore, null) !== 'none';
  return keepsDatastore ? OK : moveManifests(own, step, template).catch(notMoved);
}

/** Outside an upgrade, no server is watched for a crash loop: it may exit until etcd has quorum. */
async function watchStart(
  own: ConnectedHost,
  step: { role: Role; version?: string },
  start: Result,
): Promise<StepResult> {
  const result = toStepResult(start);
  if (start.kind !== 'done' || (step.role === 'server' && step.version === undefined)) return result;
  const id = fieldIn(start.stdout, 'started');
  const inspect = `docker inspect --format '{{.State.Status}} {{.RestartCount}}' ${quote(id)}`;
  const read = async (): Promise<RestartHistory> => {
    const [status = '', count] = outputOf(await runInProject(own, inspect, 30)).split(' ');
    return { state: 'running', ...readRestarts(status, Number(count) || 0) };
  };
  const crashed = failed(`The k3s container keeps exiting after its start. Run "docker logs ${id}" for details.`);
  return { ...result, ...(await survivesStart(read).then((hasStarted) => (hasStarted ? OK : crashed), asFailure)) };
}

const notMoved = onHostError(({ message }) => failed(`The manifests could not be moved. ${message}`));

/** Empties the role file, after recording which role has the node's volumes. */
async function fence({ connection, host }: ConnectedHost, observed: ReachedHost): Promise<StepResult> {
  // A host may be fenced before its playbook has created the project.
  const createDirectory = `mkdir -p ${projectDirectory(host)}\n`;
  const script = recordHolderScript(observed) + roleFileScript(host, '') + readBackScript('', observed);
  return toStepResult(await connection.run(createDirectory + projectPreamble(host) + script, '', 120));
}

/** Null removes the role file, which allows both roles. */
async function writeRole(own: ConnectedHost, role: Role | null, observed: ReachedHost): Promise<StepResult> {
  // Whichever plan lifts a fence, a reboot can start the role from then on, so its volumes must be in place.
  const liftsFence = role !== null && observed.roleFile === 'nobody';
  if (liftsFence && observed.storage?.holder !== null) {
    const carried = await carryVolumes(own, role, observed);
    if (!carried.ok) return carried;
  }
  const removeHolderFile = writeRoleFilesScript({ [HOLDER_FILE]: null });
  return runStep(own, roleFileScript(own.host, role) + removeHolderFile + readBackScript(role, observed), 120);
}

/** Writes the role file and the two files that accompany it. The empty role is a fence, and null removes all three. */
function roleFileScript(host: Host, role: Role | '' | null): string {
  // The guards probe these servers before a first bootstrap, in projects without K3S_TLS_SAN_LIST.
  const servers = role === null ? null : declaredNames(host).join(' ');
  return writeRoleFilesScript({ servers, 'applied-role': host.eligible === true ? role : null, role });
}

/** Waits until the container of `role` reads the new role file. For a fence, that is the server's container. */
function readBackScript(role: Role | '' | null, { services }: ReachedHost): string {
  const service = valueOr(services, null)?.[role || 'server'];
  if (role === null || !service?.guarded || service.name === '') return '';
  return `${asset('adapters/hosts/compose/role-read-back.sh')}await_role ${quote(service.name)} ${quote(role)}`;
}

async function runStep(own: ConnectedHost, script: string, seconds = 60): Promise<StepResult> {
  return toStepResult(await runInProject(own, script, seconds));
}
