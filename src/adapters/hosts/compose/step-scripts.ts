// Builds the shell script for each step that depends on the current state of a Compose project. runtime.ts inspects the
// project just before, and runs the script.
//
// A role change does not edit a container. It stops the old role's container and creates one for the other service,
// which gets the node's identity: its node password and its Tailscale state. In these scripts, `$new` is the container
// of the step's role and `$spare` that of the other role. containers.sh defines `make` and `copy_identity`.

import type { Host, Role } from '#core/fleet/fleet.js';
import { urlForContainer } from '#core/fleet/tools/collection-settings.js';
import { assertNever } from '#core/messages/errors.js';
import type { DatastoreAction, RecoveryFileAction } from '#core/operations/step.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { ReachedHost, ServiceObservation } from '#core/state/observed/host.js';
import { valueOr } from '#core/state/observed/known.js';
import { quote } from '#core/text/quoting.js';
import { SET_DATASTORE_ASIDE } from '../data-directory/set-datastore-aside.js';
import { BACKUP_SECONDS, backUpScript } from '../data-directory/sqlite-backup.js';
import { K3S_CONTAINERD, releaseVirtualAddressScript } from '../pods/pod-processes.js';
import { remoteScript } from '../remote/script.js';
import type { HostStep, PrepareStep } from '../runtime.js';
import {
  type EnvVariable,
  editsForJoinUrl,
  editsForPeerAddress,
  editsForRole,
  joinUrlIn,
  type NodeSettings,
} from './env.js';
import { editEnvScript, installOverrideScript, removeManagedFilesScript } from './files.js';
import { BUILD_SECONDS } from './image.js';
import {
  CONTAINER_DATA_DIR,
  type Container,
  currentContainer,
  HOLDER_FILE,
  instanceOf,
  isFence,
  isUp,
  listContainers,
  otherRole,
  type Project,
} from './project.js';
import { areServicesMounted } from './role-directory.js';
import { writeRoleFilesScript } from './role-files.js';
import { declaredNames, editsForServerSettings } from './server-settings.js';
import { installImageScript, requireImageScript } from './upgrade-image.js';
import { HELPER_OPTIONS } from './volumes/helper-container.js';
import { recordHolderScript } from './volumes/owning-role.js';

/** k3s stops etcd first and the rest five seconds later. Pods on a busy node can take longer. */
const STOP = 'docker stop -t 60';
const CONTAINER_FUNCTIONS = remoteScript('adapters/hosts/compose/containers.sh');
const IDENTITY_DIRECTORIES = ['/etc/rancher/node', '/var/lib/tailscale'];
/** Starts `$new`, and names it for the watch that may follow. */
const START = 'docker restart -t 60 "$new" >/dev/null || exit 1\necho "started $new"\n';

/** A script to run, with its time limit if that is not the default, or the result of a step that needs no script. */
type Work = { readonly script: string; readonly seconds?: number } | { readonly result: StepResult };

/** The steps that runtime.ts does not execute by itself. */
export type ProjectStep = Exclude<
  HostStep,
  RecoveryFileAction | DatastoreAction | { readonly action: 'purge-keys' | 'carry-volumes' }
>;

type StepOf<A> = Extract<ProjectStep, { readonly action: A }>;

interface WorkContext {
  readonly host: Host;
  /** The state from which the step was planned. */
  readonly observed: ReachedHost;
  /** The state just before the step. */
  readonly project: Project;
  /** The `.env` of the peer that serves as the template. Empty if there is none. */
  readonly peerEnv: readonly EnvVariable[];
}

const NOTHING_TO_DO: Work = { result: OK };
const refuse = (reason: string): Work => ({ result: failed(reason) });
const NO_SERVER_TO_BACK_UP = refuse('The datastore cannot be backed up, because the server has no container.');

export function planWork(step: ProjectStep, context: WorkContext): Work {
  const { observed, project } = context;
  const error = project.dockerError ?? project.composeError;
  if (error !== null) return refuse(`${error}.`);
  switch (step.action) {
    case 'install-guards':
      return observed.obstacle === null ? { script: installOverrideScript(project) } : refuse(observed.obstacle);
    case 'write-join-url':
      return writeJoinUrl(context, step.url);
    case 'prepare-service':
      return prepareService(context, step);
    case 'protect-secrets':
      return refuse('Only a systemd host has files for this step to repair.');
    case 'clean-agent':
      return cleanAgent(context);
    case 'start-service':
      return startService(context, step.role);
    case 'stop-service':
      return refuseIfStartedSince(context, step.role) ?? stopService(context, step);
    case 'restart-service':
      return refuseIfStartedSince(context, step.role) ?? restartService(context, step);
    case 'set-datastore-aside':
      return setDatastoreAside(context);
    case 'remove-guards':
      return removeGuards(context);
    // A container's SANs are variables, which only a rollout changes. runtime.ts executes the other two steps.
    case 'write-tls-sans':
    case 'write-role':
    case 'write-identity':
      return NOTHING_TO_DO;
    default:
      return assertNever(step);
  }
}

function writeJoinUrl({ host, project }: WorkContext, url: string): Work {
  const role = currentContainer(project)?.role ?? host.role;
  // The step was planned although the file has this URL, so the service ignores the file. If `.env` has no variable for
  // the URL either, nothing that fleet-role can write would take effect.
  if (project.files.get('join-url') === url && joinUrlIn(project.env, role) === undefined) {
    const variable = role === 'server' ? 'K3S_JOIN_SERVER_URL' : 'K3S_URL';
    return refuse(
      `The ${role} on ${host.name} takes its join URL from neither .env nor the file join-url. Set ${variable} to "${url}" in its Compose file and recreate the container.`,
    );
  }
  const edits = editsForJoinUrl(project.env, role, urlForContainer(host, role, url));
  return { script: writeRoleFilesScript(project, { 'join-url': url }) + editEnvScript(edits) };
}

/**
 * Configures the new role, and creates its container without starting it. The manifests are then moved in that
 * container's volumes, and a service that Compose cannot create fails here, while the host is still fenced.
 */
function prepareService(context: WorkContext, step: PrepareStep): Work {
  const { host, observed, project } = context;
  if (project.definitions[step.role] === null)
    return refuse(`The Compose files define no service that runs k3s ${step.role}. Add one, then retry.`);
  // The first server joins through the file alone, provided that its new container will read the role directory.
  const joinUrl = areServicesMounted(project) ? urlForContainer(host, step.role, step.joinUrl) : step.joinUrl;
  const settings = { ...step, joinUrl, nodeName: observed.nodeName, agentContainer: host.containers['k3s-agent'] };
  const edits =
    writeRoleFilesScript(project, { 'join-url': step.joinUrl }) + configureScript(context, step.role, settings);
  const create = runsK3s(context, step.role) ? '' : createContainerScript(project, step.role);
  return { script: edits + create, seconds: BUILD_SECONDS };
}

/** Makes `.env` an agent's again, and stops a server container that its guards keep idle. */
function cleanAgent(context: WorkContext): Work {
  const { host, observed, project, peerEnv } = context;
  const { nodeName } = observed;
  const joinUrl = observed.joinUrl || (joinUrlIn(peerEnv, 'agent')?.value ?? '');
  const settings = { joinUrl, nodeName, tlsSans: host.tlsSans, agentContainer: host.containers['k3s-agent'] };
  const isServerIdle = observedService(context, 'server')?.state === 'held';
  const stop = isServerIdle ? `${STOP} ${project.containers.server?.id} || exit 1\n` : '';
  return { script: stop + configureScript(context, 'agent', settings), seconds: 120 };
}

/**
 * Creates the container even if `prepareService` has just done so. A start also follows a plain stop or an interrupted
 * run, and the container may then have outdated settings, or a network that no longer exists.
 */
function startService(context: WorkContext, role: Role): Work {
  const { project } = context;
  if (runsK3s(context, role) && observedService(context, role)?.state === 'running') return NOTHING_TO_DO;
  if (runsK3s(context, otherRole(role))) {
    const name = project.containers[otherRole(role)]?.name;
    return refuse(`The container ${name} is still running k3s, and a host can run only one role. Stop it, then retry.`);
  }
  const start = createContainerScript(project, role) + START;
  return { script: start + switchOtherServicesScript(project, role), seconds: BUILD_SECONDS };
}

/**
 * Stops the services that run only beside the other role, and starts those of this role, such as the collection's
 * kubeconfig-mirror. The node works without them, so a failure is left to the report on missing services.
 */
function switchOtherServicesScript({ definitions, otherServices }: Project, role: Role): string {
  const command = (owner: Role, words: string): string => {
    const shared = definitions[otherRole(owner)]?.profiles ?? [];
    const own = definitions[owner]?.profiles.filter((profile) => !shared.includes(profile)) ?? [];
    const names = otherServices
      .filter(({ profiles }) => profiles.length > 0 && profiles.every((profile) => own.includes(profile)))
      .map(({ service }) => quote(service));
    const options = own.map((profile) => `--profile ${quote(profile)}`);
    return names.length === 0 ? '' : `compose ${options.join(' ')} ${words} ${names.join(' ')} >&2 || :\n`;
  };
  return command(otherRole(role), 'stop') + command(role, 'up --detach --no-deps');
}

/** Null unless the container has been started since the step was planned. A stop must not undo that start. */
function refuseIfStartedSince(context: WorkContext, role: Role): Work | null {
  const container = context.project.containers[role];
  const before = observedService(context, role);
  if (container === null || !isUp(container) || before === undefined || !isStartedSince(before, container)) return null;
  return refuse(
    `The container ${container.name} was started after this run observed the host. Retry to plan from the current state.`,
  );
}

function stopService({ observed, project }: WorkContext, { role, backsUp }: StepOf<'stop-service'>): Work {
  const container = project.containers[role];
  if (backsUp)
    return container ? { script: stopAndBackUpScript(container), seconds: BACKUP_SECONDS } : NO_SERVER_TO_BACK_UP;
  const stop = stopScript(container);
  if (stop === '') return NOTHING_TO_DO;
  // Once a fenced host has stopped, only the holder file shows which role has its volumes (see owning-role.ts).
  const lacksHolderFile = isFence(project.files.get('role')) && !project.files.has(HOLDER_FILE);
  const recordHolder = lacksHolderFile ? recordHolderScript(project, observed) : '';
  return { script: recordHolder + stop, seconds: 120 };
}

/** Recreates the container, so that it gets the current image, mounts and variables. An upgrade has a `version`. */
function restartService(context: WorkContext, step: StepOf<'restart-service'>): Work {
  const { host, project } = context;
  const { role, version, backsUp } = step;
  const edits = role === 'server' ? editsForServerSettings(host, project) : [];
  const upgrade = version === undefined ? null : { host, project, role, version };
  const isCrashing = step.replacesFailed === true || observedService(context, role)?.isCrashLooping === true;
  const requireImage = upgrade === null ? '' : requireImageScript(upgrade, isCrashing, step.keepsRelease);
  const configure = upgrade === null ? editEnvScript(edits) : installImageScript(upgrade, edits);
  // This tells a later run which names of the SAN list came from the inventory.
  const servers = declaredNames(host).join(' ');
  const isRecorded = role === 'agent' || project.files.get('servers') === servers;
  const recordServers = isRecorded ? '' : writeRoleFilesScript(project, { servers });
  let recreate = configure + recordServers + createContainerScript(project, role);
  if (backsUp) {
    if (project.containers.server === null) return NO_SERVER_TO_BACK_UP;
    recreate = stopAndBackUpScript(project.containers.server, recreate, step.keepsBackups);
  }
  return { script: requireImage + recreate + START };
}

/** On a Mac, only a container can reach the server's volumes. */
function stopAndBackUpScript({ id, image }: Container, afterCopy = '', keepsEarlier = false): string {
  const server = {
    dataDir: CONTAINER_DATA_DIR,
    shell: `docker run --rm --volumes-from ${id} ${HELPER_OPTIONS} ${quote(image)}`,
    stop: `${STOP} ${id}`,
    isStopped: `[ "$(docker inspect --format '{{.State.Running}}' ${id})" = false ]`,
    start: `docker restart -t 60 ${id}`,
  };
  return backUpScript(server, afterCopy, keepsEarlier);
}

/** Works in temporary containers that have the volumes of the server's container, which is created if it is missing. */
function setDatastoreAside(context: WorkContext): Work {
  const { project } = context;
  const { server } = project.containers;
  if (runsK3s(context, 'server'))
    return refuse(`The datastore cannot be moved while ${server?.name} is running. Stop it, then retry.`);
  const selectContainer = server === null ? createContainerScript(project, 'server') : `new=${server.id}\n`;
  const image = server === null ? `"$(docker inspect --format '{{.Image}}' "$new")"` : quote(server.image);
  const program = `--entrypoint /bin/sh ${image}`;
  // Pods end with their container, but kube-vip's address on the host's network stays.
  const releaseAddress = `[ "$(docker inspect --format '{{.HostConfig.NetworkMode}}' "$new")" != host ] ||
docker run --rm --network host --cap-add NET_ADMIN --user 0 --volumes-from "$new" ${program} -c ${quote(releaseVirtualAddressScript(K3S_CONTAINERD))} sh ${CONTAINER_DATA_DIR} || exit 1\n`;
  const setAside = `docker run --rm --network none --user 0 --volumes-from "$new" ${program} -c ${quote(SET_DATASTORE_ASIDE)} sh ${CONTAINER_DATA_DIR}/server`;
  return { script: selectContainer + releaseAddress + setAside, seconds: BUILD_SECONDS };
}

function removeGuards(context: WorkContext): Work {
  const { host, project } = context;
  // Without its guards, an idle container would start k3s at the next reboot, so it is stopped first.
  const idle = listContainers(project).filter(({ role }) => !runsK3s(context, role));
  return { script: idle.map(stopScript).join('') + removeManagedFilesScript(host, project), seconds: 120 };
}

/** The service as it was when the step was planned. Undefined if that was unknown. */
function observedService({ observed }: WorkContext, role: Role): ServiceObservation | undefined {
  return valueOr(observed.services, null)?.[role];
}

/** Assumes that k3s is running if the container is up and was not observed to be blocked by its guards. */
function runsK3s(context: WorkContext, role: Role): boolean {
  const container = context.project.containers[role];
  return container !== null && isUp(container) && observedService(context, role)?.state !== 'held';
}

function configureScript({ host, project: { env }, peerEnv }: WorkContext, role: Role, settings: NodeSettings): string {
  return editEnvScript([...editsForRole(env, role, settings, peerEnv), ...editsForPeerAddress(env, role, host)]);
}

/**
 * Creates the container `$new` from the current configuration, with the node's identity. An identity that is not on a
 * volume would be lost with the old container, so it is first saved in the other service's container. The old container
 * is stopped only after that.
 *
 * Compose would keep an unchanged container, even one whose network `docker compose down` has removed and which can
 * therefore never start. Only `$spare` is kept, because it may hold the only current identity.
 */
function createContainerScript({ containers, definitions }: Project, role: Role): string {
  const make = (each: Role, option = ''): string =>
    `$(make ${quote(definitions[each]?.service ?? '')}${option}) || exit 1\n`;
  const old = containers[role];
  const isMounted = (path: string): boolean => old?.mounts.some(({ Destination }) => Destination === path) === true;
  const wouldLoseIdentity = old !== null && !IDENTITY_DIRECTORIES.every(isMounted);
  const selectSpare = wouldLoseIdentity
    ? `spare=${make(otherRole(role))}copy_identity ${old.id} "$spare"\n`
    : `spare=${containers[otherRole(role)]?.id ?? ''}\n`;
  const restoreIdentity = '[ -z "$spare" ] || copy_identity "$spare" "$new"\n';
  return `${CONTAINER_FUNCTIONS}${selectSpare}${stopScript(old)}new=${make(role, ' --force-recreate')}${restoreIdentity}`;
}

/** Empty unless the container is up. */
function stopScript(container: Container | null): string {
  return container === null || !isUp(container) ? '' : `${STOP} ${container.id} || exit 1\n`;
}

/** Whether the container was started manually since it was observed. A manual start resets Docker's restart count. */
function isStartedSince(before: ServiceObservation, container: Container): boolean {
  return before.instance !== instanceOf(container) && container.restarts <= before.restarts;
}
