// The datastore steps of `recover` on a Compose host. Each runs in a one-off container of the server service, which has
// that service's volumes, network and environment.

import { asset } from '#assets.js';
import type { DatastoreAction } from '#core/operations/step.js';
import { failed, type StepResult } from '#core/operations/step-result.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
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
import { asUnknown } from '../remote/command.js';
import { remoteScript } from '../remote/script.js';
import type { ConnectedHost } from '../runtime.js';
import { inspectProject } from './inspect-project.js';
import { CONTAINER_DATA_DIR, type Container, HOST_DIRECTORY, isUp, ROLE_MOUNT, runInProject } from './project.js';

const WRAPPER = 'reset-container.sh';
const CONTAINER = `"$project-${RESET_JOB}"`;
/**
 * The role directory of the reset container. It allows the server role and has no join URL. It is on the host even if the
 * node's own is a volume, because Compose has to read a file in it.
 */
const DIRECTORY = `${HOST_DIRECTORY}/reset`;
const RESET_FUNCTIONS = remoteScript('adapters/hosts/compose/recovery-reset.sh', {
  RESET_JOB,
  DIRECTORY,
  HOST_DIRECTORY,
});

interface Server {
  readonly service: string;
  readonly container: Container;
}

async function findServer(own: ConnectedHost): Promise<Known<Server>> {
  const project = await inspectProject(own);
  const [definition, container] = [project.definitions.server, project.containers.server];
  if (definition === null || container === null)
    return unknown(project.dockerError ?? project.composeError ?? 'the Compose project has no server container');
  // A one-off container would get an empty volume of its own.
  if (
    !definition.volumes.some(({ source, target }) => source && `${CONTAINER_DATA_DIR}/server/`.startsWith(`${target}/`))
  )
    return unknown(`the service ${definition.service} has no named volume or bind mount for ${CONTAINER_DATA_DIR}`);
  return known({ service: definition.service, container });
}

/** The command that starts `sh` in a one-off container. `options` are those of `run`, and `files` those of Compose. */
function shellIn({ service }: Server, options = '--rm', files = ''): string {
  return `compose ${files} run ${options} --no-deps -T --entrypoint /bin/sh ${quote(service)}`;
}

export async function inspectDatastore(own: ConnectedHost, query: DatastoreQuery): Promise<Known<SourceEvidence>> {
  const server = await findServer(own);
  if (server.kind === 'unknown') return server;
  const script = `${shellIn(server.value)} ${inspectArguments(CONTAINER_DATA_DIR, query)}`;
  return parseInspection(await runInProject(own, script, query.timeoutSeconds));
}

export async function changeDatastore(own: ConnectedHost, step: DatastoreAction): Promise<StepResult> {
  const found = await findServer(own).catch(asUnknown);
  if (found.kind === 'unknown') return failed(`The datastore cannot be reached: ${found.why}.`);
  const server = found.value;
  const run = async (script: string): Promise<StepResult> =>
    datastoreResult(await runInProject(own, script, step.timeoutSeconds + GRACE_SECONDS));
  if (isUp(server.container))
    return failed(`The container ${server.container.name} is still running. Stop it, then retry.`);
  if (step.action !== 'reset-cluster') {
    // A container outlives a killed run, and two copies must not write to the same directory.
    const copy = `"$project-fleet-role-copy"`;
    const endReset = step.action === 'undo-reset' ? `${RESET_FUNCTIONS}end_reset\n` : '';
    const remove = `docker rm --force --volumes ${copy} >/dev/null 2>&1`;
    return run(
      `${endReset}${remove}\n${shellIn(server, `--name ${copy}`)} ${copyArguments(CONTAINER_DATA_DIR, step)}\nstatus=$?\n${remove}\nexit $status`,
    );
  }
  // The reset runs the server's own command line, so that k3s gets the same flags.
  const format = '[{{json .Config.Entrypoint}},{{json .Config.Cmd}}]';
  const inspected = await runInProject(own, `docker inspect --format '${format}' ${server.container.id}`, 60);
  if (inspected.kind !== 'done') return datastoreResult(inspected);
  const entrypointAndCommand: readonly (readonly string[] | null)[] = JSON.parse(inspected.stdout);
  const command = entrypointAndCommand.flatMap((words) => words ?? []);
  return run(resetScript(server, command, step));
}

/** Starts the reset, unless that of a killed run is still going on, and waits for it. */
function resetScript(server: Server, command: readonly string[], { id, timeoutSeconds }: DatastoreAction): string {
  const files = [WRAPPER, DATASTORE_SCRIPT].map(
    (name) => `printf '%s' ${quote(asset(`node/${name}`))} >${DIRECTORY}/${name} || exit 1`,
  );
  // Unlike `run --volume`, an override file replaces a mount that has the same target.
  const override = {
    volumes: [{ type: 'bind', source: `./${DIRECTORY}`, target: ROLE_MOUNT, read_only: true }],
    environment: { K3S_JOIN_SERVER_URL: '', K3S_URL: '' },
  };
  const start = shellIn(
    server,
    `--detach --name ${CONTAINER}`,
    `--project-directory . --file - --file ${DIRECTORY}/compose.json`,
  );
  const args = [
    `${ROLE_MOUNT}/${WRAPPER}`,
    String(timeoutSeconds),
    `${CONTAINER_DATA_DIR}/server`,
    backupName(id),
    ...command,
  ];
  const launch = [
    ...files,
    `printf '%s' ${quote(JSON.stringify({ services: { [server.service]: override } }))} >${DIRECTORY}/compose.json || exit 1`,
    `compose --profile '*' config | ${start} ${args.map(quote).join(' ')} >/dev/null || exit 1`,
  ];
  return `${RESET_FUNCTIONS}launch() {\n${launch.join('\n')}\n}\nrun_reset ${backupName(id)}`;
}
