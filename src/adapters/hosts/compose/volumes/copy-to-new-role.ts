// Copies a node's local-path volumes to the data directory of its next role, if the two services have separate ones.
//
// That happens while the host is fenced, so neither a reboot nor a playbook starts k3s meanwhile. The holder file names
// the role that has the data, and tells a later run where to continue. In a promotion, it has these contents in turn:
//
//   agent           The agent has the data.
//   agent copying   The server's older `storage` is set aside, and the agent's is copied to `storage.partial`.
//   server copied   The copy is complete. It becomes `storage`, and the agent's is set aside.
//   server          The server has the data.
//
// A run that finds `copying` copies again, or discards the partial copy if the host stays an agent. A run that finds
// `copied` finishes the renames first, whichever role it wants.

import { ROLES, type Role } from '#core/fleet/fleet.js';
import { commandFor } from '#core/messages/option-names.js';
import { failed, IDLE, OK, type StepResult } from '#core/operations/step-result.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { valueOr } from '#core/state/observed/known.js';
import { inRoleDirectory } from '#core/state/role-directory.js';
import { quote } from '#core/text/quoting.js';
import { capitalize } from '#core/text/sentences.js';
import { asUnknown, describeFailure } from '../../remote/command.js';
import { remoteScript } from '../../remote/script.js';
import type { ConnectedHost } from '../../runtime.js';
import { BUILD_SECONDS } from '../image.js';
import { observe } from '../observe.js';
import { HOLDER_FILE, otherRole, type Project, runInProject } from '../project.js';
import { NO_SPACE, reclaimCommand, runArguments, type StorageContainer } from './helper-container.js';
import { readLayout, readStorage } from './inspect.js';
import { writeHolderScript } from './owning-role.js';

/** The size of the volumes has no limit. SSH notices a host that is lost. */
const COPY_SECONDS = 24 * 3600;
const JOB_FUNCTIONS = remoteScript('adapters/hosts/compose/volumes/storage-job.sh');

const notCopied = (why: string): StepResult => failed(`The local-path volumes could not be copied: ${why}.`);

/** Leaves the node's current local-path volumes with `role`. Does nothing if they are there. */
export async function carryVolumes(own: ConnectedHost, role: Role, observed: ReachedHost): Promise<StepResult> {
  const { storage, services, roleFile } = observed;
  if (services.kind === 'unknown') return notCopied(services.why);
  if (!storage?.isSeparate || (storage.holder === role && storage.phase === null)) return IDLE;
  if (roleFile !== 'nobody') return notCopied('the host is no longer fenced. Run this again');
  const { holder, phase } = storage;
  if (holder === null) return carryFromUnknown(own, role, observed);
  // The change was rolled back during its copy, so the data is still in the right place.
  if (holder === role && phase === 'copying') {
    return withContainer(own, otherRole(role), (container, project) =>
      run(own, container, job(container, 'discard') + writeHolderScript(project, role, null)),
    );
  }
  if (ROLES.some((each) => mayWrite(observed, each)))
    return refuseRunning(own, phase === 'copied' ? holder : role, observed);
  if (phase !== 'copied') return copy(own, role, observed);
  // An earlier run has completed its copy. If that was for the other role, the data is copied back afterwards.
  const published = await withContainer(own, holder, (container, project) => publish(own, holder, container, project));
  return published.ok && holder !== role ? copy(own, role, observed) : published;
}

/** Copies the volumes to `role`. The copy is put in place only if k3s cannot have changed the originals meanwhile. */
async function copy(own: ConnectedHost, role: Role, before: ReachedHost): Promise<StepResult> {
  return withContainer(own, role, async (container, project) => {
    const stage = writeHolderScript(project, otherRole(role), 'copying') + job(container, 'stage');
    const staged = await run(own, container, stage);
    if (!staged.ok) return staged;
    const after = await observe(own);
    if (after.kind !== 'reached') return failed(after.message);
    if (after.services.kind === 'unknown') return notCopied(after.services.why);
    if (after.roleFile !== 'nobody' || ROLES.some((each) => mayWrite(after, each) || mayHaveRun(before, after, each)))
      return notCopied('k3s was started meanwhile. Run this again');
    return publish(own, role, container, project);
  });
}

/** Puts a complete copy in place, and sets the originals aside. */
function publish(own: ConnectedHost, role: Role, container: StorageContainer, project: Project): Promise<StepResult> {
  const script =
    writeHolderScript(project, role, 'copied') + job(container, 'publish') + writeHolderScript(project, role, null);
  return run(own, container, script);
}

/** Whether pods of this role may be running. Pods end with their container, and one that its guards hold has none. */
function mayWrite({ services }: ReachedHost, role: Role): boolean {
  return services.kind === 'unknown' || ['running', 'starting'].includes(services.value[role].state);
}

/** Whether the container was started between two observations. One that predates the guards ignores the fence. */
function mayHaveRun(before: ReachedHost, after: ReachedHost, role: Role): boolean {
  const [first, last] = [before, after].map(({ services }) => valueOr(services, null)?.[role]);
  return last?.guarded === false && first?.instance !== '' && first?.instance !== last.instance;
}

/** Something has started k3s despite the fence. Its pods may have written data that is newer than the holder's. */
function refuseRunning(own: ConnectedHost, role: Role, observed: ReachedHost): Promise<StepResult> {
  return withContainer(own, role, async (container) => {
    const stored = await readStorage(own, container, 'list');
    if (stored.kind === 'unknown') return notCopied(stored.why);
    if (stored.value('from-volume').length === 0) return IDLE;
    const remove = inRoleDirectory(own.host, observed, `rm ${HOLDER_FILE}`);
    return notCopied(
      `k3s was started despite the fence. Run "${remove}" on the host, and run this again. ${capitalize(commandFor('status'))} then shows how to restore what is left in ${container.from.source}`,
    );
  });
}

/** An earlier release has fenced and stopped the host. Only the data itself can show which role has it. */
function carryFromUnknown(own: ConnectedHost, role: Role, observed: ReachedHost): Promise<StepResult> {
  return withContainer(own, role, async (container) => {
    const stored = await readStorage(own, container, 'list');
    if (stored.kind === 'unknown') return notCopied(stored.why);
    if (stored.value('from-volume').length === 0) return IDLE;
    if (stored.value('to-volume').length === 0)
      return carryVolumes(own, role, {
        ...observed,
        storage: { holder: otherRole(role), isSeparate: true, phase: null },
      });
    const write = inRoleDirectory(own.host, observed, `echo ROLE >${HOLDER_FILE}`);
    return notCopied(
      `${container.from.source} and ${container.to.source} both have volumes, and nothing shows which are newer. Run "${write}" on the host, where ROLE is the one that last ran pods, server or agent. Then run this again`,
    );
  });
}

/**
 * Calls `work` with the mounts for a change to `role`. If that role's volume is missing, Compose creates it first, and
 * `mayCreate` is false in the one retry that follows.
 */
async function withContainer(
  own: ConnectedHost,
  role: Role,
  work: (container: StorageContainer, project: Project) => Promise<StepResult>,
  mayCreate = true,
): Promise<StepResult> {
  const layout = await readLayout(own, role).catch(asUnknown);
  if (layout.kind === 'unknown') return notCopied(layout.why);
  const { container, project } = layout.value;
  if (container === null) return IDLE;
  if (container.to.state === 'known') return work(container, project);
  if (!mayCreate) return notCopied(`Compose did not create the volume ${container.to.source}`);
  const create = `compose up --no-start --no-deps ${quote(project.definitions[role]?.service ?? '')}`;
  const created = await run(own, container, create, BUILD_SECONDS);
  return created.ok ? withContainer(own, role, work, false) : created;
}

function job(container: StorageContainer, operation: 'stage' | 'publish' | 'discard'): string {
  return `${JOB_FUNCTIONS}run_job ${runArguments(container, operation)}\n`;
}

async function run(
  own: ConnectedHost,
  container: StorageContainer,
  script: string,
  seconds = COPY_SECONDS,
): Promise<StepResult> {
  const result = await runInProject(own, script, seconds);
  // The last operation of a copy says whether there was any data.
  if (result.kind === 'done') return /^published$/m.test(result.stdout) ? OK : IDLE;
  const fix =
    result.kind === 'exited' && result.code === NO_SPACE
      ? `Free some space, then run this again. To delete the copies that were set aside, run "${reclaimCommand(own.host, container)}" there`
      : 'Fix that, then run this again';
  return notCopied(`${describeFailure(result)}. ${fix}`);
}
