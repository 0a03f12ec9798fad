import { asset } from '../../assets.js';
import { assertNever } from '../../errors.js';
import { urlForContainer } from '../../fleet/collection-settings.js';
import { dockerCommand, type Host, type Role } from '../../fleet/fleet.js';
import type { DatastoreAction, RecoveryFileAction } from '../../operations/step.js';
import { failed, OK, type StepResult } from '../../operations/step-result.js';
import { type ReachedHost, type ServiceObservation, valueOr } from '../../state/observation.js';
import { quote } from '../../text/quoting.js';
import { upgradeScript } from '../format-migration/compose.js';
import { K3S_CONTAINERD, releaseVirtualAddressScript } from '../pod-processes.js';
import { recoveryFileOf } from '../recovery/files.js';
import { describeFailure } from '../remote-command.js';
import { remoteScript } from '../remote-script.js';
import type { HostStep, Runtime } from '../runtime.js';
import { SET_DATASTORE_ASIDE } from '../set-aside.js';
import { carryVolumes } from './carry-volumes.js';
import {
  type EnvVariable,
  editsForJoinUrl,
  editsForPeerAddress,
  editsForRole,
  joinUrlIn,
  type NodeSettings,
} from './env.js';
import { editEnvScript, installOverrideScript, removeManagedFilesScript, writeRoleFilesScript } from './files.js';
import { BUILD_SECONDS, inspectStart } from './image.js';
import { inspectStorage, listLeftoverVolumes } from './inspect-storage.js';
import { listKeys, purgeKeys } from './leftover-keys.js';
import { checkProject, moveManifests } from './manifests.js';
import { currentContainer, inspectProject, instanceOf, isUp, observe } from './observe.js';
import {
  type Container,
  DATA,
  HOLDER_FILE,
  otherRole,
  type Project,
  projectDirectory,
  projectPreamble,
} from './project.js';
import { changeDatastore, inspectDatastore } from './recovery.js';
import { declaredNames, editsForServerSettings } from './server-settings.js';
import { recordHolderScript } from './storage-holder.js';

/** k3s stops etcd first and the rest five seconds later. Pods on a busy node can take longer. */
const STOP = 'docker stop -t 60';

/** k3s in the containers of a Compose project, one service for each role. */
export const compose: Runtime = {
  observe,

  inspectStart,

  listKeys,

  inspectStorage,

  listLeftoverVolumes,

  checkConfig: checkProject,

  inspectDatastore: (connection, host, query) => inspectDatastore({ connection, host }, query),

  async executeStep(connection, host, step, observed, template, inspections) {
    const own = { connection, host, inspections };
    const run = async (script: string, seconds = 60): Promise<StepResult> => {
      // A host is fenced before its playbook has created the project.
      const directory =
        step.action === 'write-role' && step.role === 'nobody' ? `mkdir -p ${projectDirectory(host)}\n` : '';
      const result = await connection.run(`${directory}${projectPreamble(host)}${script}`, '', seconds);
      return result.kind === 'done' ? OK : failed(`${describeFailure(result)}.`);
    };
    switch (step.action) {
      case 'write-role': {
        const role = step.role === 'nobody' ? '' : step.role;
        // The servers to probe before a first bootstrap, for projects without K3S_TLS_SAN_LIST.
        const servers = role === null ? null : declaredNames(host).join(' ');
        const write = writeRoleFilesScript({ servers, 'applied-role': host.eligible === true ? role : null, role });
        if (role === '') return run(recordHolderScript(observed) + write + readBackScript(role, observed), 120);
        // Whichever plan lifts a fence, a reboot can start the role from then on, so its volumes must be in place.
        const liftsFence = role !== null && observed.roleFile === 'nobody' && observed.storage?.holder !== null;
        const carried = liftsFence ? await carryVolumes(own, role, observed) : OK;
        if (!carried.ok) return carried;
        return run(write + writeRoleFilesScript({ [HOLDER_FILE]: null }) + readBackScript(role, observed), 120);
      }
      case 'carry-volumes':
        return carryVolumes(own, step.role, observed);
      case 'write-identity':
        // A role file that the collection wrote needs no `write-role`, so the servers may not be recorded yet.
        return run(
          `${writeRoleFilesScript({ cluster: step.identity })}[ ! -e fleet-role.d/servers ] || exit 0\n${recordServersScript(host)}`,
        );
      case 'mark-recovery':
      case 'unmark-recovery':
      case 'record-recovery': {
        const { name, text } = recoveryFileOf(step);
        return run(
          `${writeRoleFilesScript({ [name]: text })}sync fleet-role.d${text === null ? '' : ` fleet-role.d/${name}`}`,
        );
      }
      case 'back-up-datastore':
      case 'reset-cluster':
      case 'undo-reset':
        return changeDatastore(own, step);
      case 'purge-keys':
        return purgeKeys(own, step.paths, observed);
      default: {
        const changesGuards = ['install-guards', 'remove-guards'].includes(step.action);
        if (changesGuards) inspections?.memory.forget();
        const found = await inspectProject(own);
        if ('kind' in found) return failed(found.message);
        const upgrade = changesGuards ? upgradeScript(found) : '';
        const upgraded = upgrade === '' ? OK : await run(upgrade);
        if (!upgraded.ok) return upgraded;
        // The upgrade can shift the line numbers of .env.
        const project = upgrade === '' ? found : await inspectProject(own);
        if ('kind' in project) return failed(project.message);
        const peer = template?.host.runtime === 'compose' ? await inspectProject(template) : null;
        if (peer !== null && 'kind' in peer) return failed(peer.message);
        const work = workFor(host, step, observed, project, peer?.env ?? []);
        const result = 'script' in work ? await run(work.script, work.seconds) : work.result;
        if (!result.ok || step.action !== 'prepare-service') return result;
        const keepsDatastore = step.role === 'server' && valueOr(observed.datastore, null) !== 'none';
        return keepsDatastore ? OK : moveManifests(own, step, template);
      }
    }
  },

  execPrefix(host, container) {
    return [...dockerCommand(host), 'exec', '-i', container];
  },
};

/** Tells a later run which names of the SAN list came from the inventory. */
function recordServersScript(host: Host): string {
  return writeRoleFilesScript({ servers: declaredNames(host).join(' ') });
}

/** Waits until the container that the role file concerns reads its new content. A fence concerns the server. */
function readBackScript(role: Role | '' | null, { services }: ReachedHost): string {
  const service = valueOr(services, null)?.[role || 'server'];
  if (role === null || !service?.guarded || service.name === '') return '';
  return `${asset('hosts/compose/role-read-back.sh')}await_role ${quote(service.name)} ${quote(role)}`;
}

/** Starts `$new`, which is already up if its guards block it. A server may rightly exit until etcd has quorum. */
function startScript(role: Role): string {
  const watch = role === 'agent' ? `${asset('hosts/compose/watch-start.sh')}watch_start "$new"` : '';
  return `docker restart -t 60 "$new" || exit 1\n${watch}`;
}

type Work = { readonly script: string; readonly seconds?: number } | { readonly result: StepResult };

const CONTAINER_FUNCTIONS = remoteScript('hosts/compose/containers.sh');

const IDENTITY_DIRECTORIES = ['/etc/rancher/node', '/var/lib/tailscale'];

function workFor(
  host: Host,
  step: Exclude<HostStep, RecoveryFileAction | DatastoreAction | { readonly action: 'purge-keys' | 'carry-volumes' }>,
  observed: ReachedHost,
  project: Project,
  peer: readonly EnvVariable[],
): Work {
  const { containers, definitions, dockerError, composeError } = project;
  const error = dockerError ?? composeError;
  if (error !== null) return { result: failed(`${error}.`) };
  const before = valueOr(observed.services, null);
  /** Assumes that k3s is running if the container is up and was not observed to be blocked by its guards. */
  const isRunning = (role: Role): boolean =>
    containers[role] !== null && isUp(containers[role]) && before?.[role].state !== 'held';
  const service = (role: Role): string => quote(definitions[role]?.service ?? '');
  /**
   * Creates the container `$new` from the current configuration, with the node's identity. An identity that is not on a
   * volume is saved in the other service's container while the old container is replaced.
   */
  const make = (role: Role, stop = ''): string => {
    const [old, spare] = [containers[role], containers[otherRole(role)]];
    const isIdentityMounted = IDENTITY_DIRECTORIES.every((path) =>
      old?.mounts.some((mount) => mount.Destination === path),
    );
    const keep = `spare=$(make ${service(otherRole(role))}) || exit 1\ncopy_identity ${old?.id} "$spare"\n`;
    const before = old !== null && !isIdentityMounted ? keep : `spare=${spare?.id ?? ''}\n`;
    return `${CONTAINER_FUNCTIONS}${before}${stop}new=$(make ${service(role)}) || exit 1\n[ -z "$spare" ] || copy_identity "$spare" "$new"\n`;
  };
  const configure = (role: Role, settings: NodeSettings): string =>
    editEnvScript([
      ...editsForRole(project.env, role, settings, peer),
      ...editsForPeerAddress(project.env, role, host),
    ]);

  switch (step.action) {
    case 'install-guards':
      return observed.obstacle === null
        ? { script: installOverrideScript(project) }
        : { result: failed(observed.obstacle) };
    case 'write-join-url': {
      const role = currentContainer(project)?.role ?? host.role;
      // The file has this URL already, so the service reads another source, and .env does not have that either.
      if (project.files.get('join-url') === step.url && joinUrlIn(project.env, role) === undefined) {
        const variable = role === 'server' ? 'K3S_JOIN_SERVER_URL' : 'K3S_URL';
        return {
          result: failed(
            `The ${role} on ${host.name} takes its join URL from neither .env nor fleet-role.d/join-url. Set ${variable} to "${step.url}" in its Compose file and recreate the container.`,
          ),
        };
      }
      const inEnv = urlForContainer(host, role, step.url);
      return {
        script:
          writeRoleFilesScript({ 'join-url': step.url }) + editEnvScript(editsForJoinUrl(project.env, role, inEnv)),
      };
    }
    case 'prepare-service': {
      if (definitions[step.role] === null) {
        return {
          result: failed(`The Compose files define no service that runs k3s ${step.role}. Add one, then retry.`),
        };
      }
      const settings = { ...step, nodeName: observed.nodeName, agentContainer: host.containers['k3s-agent'] };
      const edits = writeRoleFilesScript({ 'join-url': step.joinUrl }) + configure(step.role, settings);
      return { script: `${edits}${isRunning(step.role) ? '' : make(step.role)}`, seconds: BUILD_SECONDS };
    }
    case 'protect-secrets':
      return { result: failed('Only a systemd host has files for this step to repair.') };
    case 'clean-agent': {
      const { nodeName } = observed;
      const joinUrl = observed.joinUrl || (joinUrlIn(peer, 'agent')?.value ?? '');
      const settings = { joinUrl, nodeName, tlsSans: host.tlsSans, agentContainer: host.containers['k3s-agent'] };
      const idle = before?.server.state === 'held' ? `${STOP} ${containers.server?.id} || exit 1\n` : '';
      return { script: idle + configure('agent', settings), seconds: 120 };
    }
    case 'start-service':
      if (isRunning(step.role) && before?.[step.role].state === 'running') return { result: OK };
      if (isRunning(otherRole(step.role))) {
        const name = containers[otherRole(step.role)]?.name;
        return {
          result: failed(
            `The container ${name} is still running k3s, and a host can run only one role. Stop it, then retry.`,
          ),
        };
      }
      return { script: `${make(step.role)}${startScript(step.role)}`, seconds: BUILD_SECONDS };
    case 'stop-service':
    case 'restart-service': {
      const container = containers[step.role];
      if (container !== null && isUp(container) && before !== null && isStartedSince(before[step.role], container)) {
        return {
          result: failed(
            `The container ${container.name} was started after this run observed the host. Retry to plan from the current state.`,
          ),
        };
      }
      const stop = container === null || !isUp(container) ? '' : `${STOP} ${container.id} || exit 1\n`;
      const record =
        project.files.get('role') === '' && !project.files.has(HOLDER_FILE) ? recordHolderScript(observed) : '';
      if (step.action === 'stop-service') return stop === '' ? { result: OK } : { script: record + stop, seconds: 120 };
      const edits =
        step.role === 'server' ? editEnvScript(editsForServerSettings(host, project)) + recordServersScript(host) : '';
      return { script: `${edits}${make(step.role, stop)}${startScript(step.role)}`, seconds: BUILD_SECONDS };
    }
    case 'set-datastore-aside': {
      if (isRunning('server'))
        return {
          result: failed(
            `The datastore cannot be moved while ${containers.server?.name} is running. Stop it, then retry.`,
          ),
        };
      const container = containers.server === null ? make('server') : `new=${containers.server.id}\n`;
      const image =
        containers.server === null
          ? `"$(docker inspect --format '{{.Image}}' "$new")"`
          : quote(containers.server.image);
      const program = `--entrypoint /bin/sh ${image}`;
      const script = `docker run --rm --network none --user 0 --volumes-from "$new" ${program} -c ${quote(SET_DATASTORE_ASIDE)} sh ${DATA}/server`;
      // Pods end with their container, but an address on the host's network stays.
      const release = `[ "$(docker inspect --format '{{.HostConfig.NetworkMode}}' "$new")" != host ] ||
docker run --rm --network host --cap-add NET_ADMIN --user 0 --volumes-from "$new" ${program} -c ${quote(releaseVirtualAddressScript(K3S_CONTAINERD))} sh ${DATA} || exit 1\n`;
      return { script: `${container}${release}${script}`, seconds: BUILD_SECONDS };
    }
    case 'remove-guards': {
      // Without its guards, a blocked container would start k3s at the next reboot.
      const held = Object.values(containers).filter((each) => each !== null && isUp(each) && !isRunning(each.role));
      const stop = held.map((each) => `${STOP} ${each?.id} || exit 1\n`).join('');
      return { script: stop + removeManagedFilesScript(host, project), seconds: 120 };
    }
    // A container's SANs are variables, which only a rollout changes.
    case 'write-tls-sans':
    case 'write-role':
    case 'write-identity':
      return { result: OK };
    default:
      return assertNever(step);
  }
}

/** Whether the container was started manually since it was observed. A manual start resets Docker's restart count. */
function isStartedSince(before: ServiceObservation, project: Container): boolean {
  return before.instance !== instanceOf(project) && project.restarts <= before.restarts;
}
