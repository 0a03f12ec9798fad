// The part of `prepare-service`, and of its preflight check, that works in the data directory of a Compose host.
// data-directory/manifests.ts does the work, and this file tells it how to enter the container.

import { dockerCommand } from '#core/fleet/fleet.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { type Known, known } from '#core/state/observed/known.js';
import { type ConfigProblem, configFailure } from '#core/state/role-change/config-problem.js';
import {
  checkDataDirectory,
  copyManifests,
  type DataDirectory,
  setManifestsAside,
} from '../data-directory/manifests.js';
import { checkSnapshotDir, listSnapshotFiles } from '../probes/snapshot-files.js';
import { HostError } from '../remote/command.js';
import type { ConnectedHost, PrepareStep } from '../runtime.js';
import { inspectProject } from './inspect-project.js';
import { CONTAINER_DATA_DIR, type Container, type Project } from './project.js';
import { checkPublishedPorts } from './published-ports.js';

/** The volumes of a stopped container are reached through a temporary container of the same image. */
function dataDirectoryIn({ host, connection }: ConnectedHost, container: Container): DataDirectory {
  const { id, image, state, nodeName } = container;
  const docker = dockerCommand(host);
  const runOptions = ['--rm', '-i', '--network=none', '--user=0', `--volumes-from=${id}`, '--entrypoint=/bin/sh'];
  const shell =
    state === 'running' ? [...docker, 'exec', '-i', id, '/bin/sh'] : [...docker, 'run', ...runOptions, image];
  return {
    host: host.name,
    connection,
    shell,
    path: CONTAINER_DATA_DIR,
    identity: [host.address, nodeName].filter(Boolean),
  };
}

/** Throws a HostError if the project cannot be inspected or used. */
async function requireProject(peer: ConnectedHost): Promise<Project> {
  const project = await inspectProject(peer);
  const error = project.dockerError ?? project.composeError;
  if (error !== null) throw new HostError(`The Compose project on ${peer.host.name} cannot be used: ${error}.`);
  return project;
}

async function templateDirectory(template: ConnectedHost | null, { role }: PrepareStep): Promise<DataDirectory | null> {
  if (template?.host.runtime !== 'compose') return null;
  const container = (await requireProject(template)).containers[role];
  return container && dataDirectoryIn(template, container);
}

/** Completes `prepare-service` once the container of the new role exists. */
export async function moveManifests(
  own: ConnectedHost,
  step: PrepareStep,
  template: ConnectedHost | null,
): Promise<StepResult> {
  const [{ containers }, peer] = await Promise.all([requireProject(own), templateDirectory(template, step)]);
  const container = containers.server ?? containers.agent;
  if (container === null) return failed(`Compose did not create a k3s container on ${own.host.name}.`);
  const directory = dataDirectoryIn(own, container);
  if (step.role === 'agent') await setManifestsAside(directory, peer);
  else if (peer !== null) await copyManifests(directory, peer, step.wasServer === true);
  return OK;
}

/** The Compose files configure both roles, so only the service, its ports and the data directory need checking. */
export async function checkProject(
  own: ConnectedHost,
  step: PrepareStep,
  template: ConnectedHost | null,
): Promise<Known<readonly ConfigProblem[]>> {
  if (step.toEtcd) return known([]);
  const [project, peer] = await Promise.all([requireProject(own), templateDirectory(template, step)]);
  const { containers, definitions } = project;
  if (definitions[step.role] === null) {
    const evidence = `The Compose files on ${own.host.name} define no service that runs k3s ${step.role}.`;
    return known([configFailure('no-template', evidence, 'Add that service.')]);
  }
  const container = containers.server ?? containers.agent;
  return known([
    ...(await checkPublishedPorts(own, project, step.role)),
    ...(await checkDataDirectory(step, container && dataDirectoryIn(own, container), peer)),
    ...(step.role === 'server' ? await checkSnapshots(own, project, template) : []),
  ]);
}

/**
 * Checks that a custom etcd-snapshot-dir exists. Without a server container, the setting is assumed to be the peer's,
 * so a missing directory is only a warning.
 */
async function checkSnapshots(
  own: ConnectedHost,
  { containers, definitions }: Project,
  template: ConnectedHost | null,
): Promise<readonly ConfigProblem[]> {
  const source = containers.server === null ? template : own;
  const container = containers.server ?? containers.agent;
  if (source?.host.runtime !== 'compose' || container === null) return [];
  const server = containers.server ?? (await requireProject(source)).containers.server;
  if (server === null) return [];
  const state = server.state === 'running' ? 'running' : 'stopped';
  const { snapshotDir } = await listSnapshotFiles(source.connection, source.host, { name: server.name, state });
  // If the directory is a mount point, Docker creates it.
  if (definitions.server?.volumes.some(({ target }) => target === snapshotDir)) return [];
  const problems = await checkSnapshotDir(dataDirectoryIn(own, container), snapshotDir);
  return source === own ? problems : problems.map((problem) => ({ ...problem, severity: 'warning' }));
}
