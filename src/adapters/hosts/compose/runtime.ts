import { dockerCommand, type Host, type Role } from '#core/fleet/fleet.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { valueOr } from '#core/state/observed/known.js';
import { quote } from '#core/text/quoting.js';
import { upgradeScript } from '../format-migration/compose.js';
import { moveToVolumeScript } from '../format-migration/role-volume.js';
import { type RestartHistory, survivesStart } from '../probes/crash-loop.js';
import { buildRecoveryFile } from '../recovery/files.js';
import { asFailure, HostError, onHostError, outputOf, toStepResult } from '../remote/command.js';
import { fieldIn } from '../remote/output.js';
import { runRestart } from '../remote/restart.js';
import type { ConnectedHost, Runtime } from '../runtime.js';
import type { Result } from '../ssh/connection.js';
import { inspectStart } from './image.js';
import { inspectProject } from './inspect-project.js';
import { checkProject, moveManifests } from './manifests.js';
import { observe } from './observe.js';
import { HOLDER_FILE, type Project, projectPreamble, readRestarts, runInProject } from './project.js';
import { listKeys, purgeKeys } from './purge-keys.js';
import { changeDatastore, inspectDatastore } from './recovery.js';
import { fenceText, type RoleFiles, writeRoleFilesScript } from './role-files.js';
import { declaredNames } from './server-settings.js';
import { type ProjectStep, planWork } from './step-scripts.js';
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
        const project = await inspectBeforeWrite(own);
        // A role file that the collection wrote needs no `write-role`, so the servers may not be recorded yet.
        const servers = project.files.get('servers') ?? declaredNames(own.host).join(' ');
        const files = { sqlite: step.onSqlite ? '' : null, cluster: step.identity, servers };
        return runStep(own, writeRoleFilesScript(project, files));
      }
      case 'mark-recovery':
      case 'unmark-recovery':
      case 'record-recovery': {
        const { name, text } = buildRecoveryFile(step);
        return runStep(own, writeRoleFilesScript(await inspectBeforeWrite(own), { [name]: text }, { syncs: true }));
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

/**
 * The project as it is just before a step, because the step before may have listed the override that says where the role
 * directory is. Files that are stranded outside that directory are first moved into it.
 */
async function inspectBeforeWrite(own: ConnectedHost): Promise<Project> {
  const project = await inspectProject(own);
  const move = moveToVolumeScript(own.host, project);
  if (move === '') return project;
  const moved = await runStep(own, move, 120);
  if (!moved.ok) throw new HostError(moved.reason);
  return inspectProject(own);
}

/** Executes a step whose script depends on the current state of the project (see step-scripts.ts). */
async function inspectAndExecute(
  own: ConnectedHost,
  step: ProjectStep,
  observed: ReachedHost,
  template: ConnectedHost | null,
): Promise<StepResult> {
  const changesGuards = step.action === 'install-guards' || step.action === 'remove-guards';
  if (changesGuards) own.inspections?.memory.forget();
  let project = await inspectBeforeWrite(own);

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

/** Writes a role file that allows neither role, after recording which role has the node's volumes. */
async function fence(own: ConnectedHost, observed: ReachedHost): Promise<StepResult> {
  const project = await inspectBeforeWrite(own);
  const write = writeRoleFilesScript(project, { ...buildRoleFiles(own.host, ''), role: fenceText(own.host) });
  return runStep(own, recordHolderScript(project, observed) + write, 120);
}

/** Null removes the role file, which allows both roles. */
async function writeRole(own: ConnectedHost, role: Role | null, observed: ReachedHost): Promise<StepResult> {
  // Whichever plan lifts a fence, a reboot can start the role from then on, so its volumes must be in place.
  const liftsFence = role !== null && observed.roleFile === 'nobody';
  if (liftsFence && observed.storage?.holder !== null) {
    const carried = await carryVolumes(own, role, observed);
    if (!carried.ok) return carried;
  }
  const files = { ...buildRoleFiles(own.host, role), [HOLDER_FILE]: null };
  return runStep(own, writeRoleFilesScript(await inspectBeforeWrite(own), files), 120);
}

/** The role file and the two files that accompany it. The empty role is that of a fence, and null removes all three. */
function buildRoleFiles(host: Host, role: Role | '' | null): RoleFiles {
  // The guards probe these servers before a first bootstrap, in projects without K3S_TLS_SAN_LIST.
  const servers = role === null ? null : declaredNames(host).join(' ');
  return { servers, 'applied-role': host.eligible === true ? role : null, role };
}

async function runStep(own: ConnectedHost, script: string, seconds = 60): Promise<StepResult> {
  return toStepResult(await runInProject(own, script, seconds));
}
