// Observes a Compose host: inspect-project.ts asks Docker, probe.ts looks inside the containers, and observation.ts
// combines the answers.

import type { Host } from '#core/fleet/fleet.js';
import type { HostObservation } from '#core/state/observed/host.js';
import { confirmingTimeouts } from '../remote/command.js';
import type { ConnectedHost } from '../runtime.js';
import { locateDatastore } from './datastore.js';
import { asUnreachable, PROJECT_SECONDS, readProject } from './inspect-project.js';
import { buildObservation, isUnprobed } from './observation.js';
import { parseProbe, probeScript, volumeProbeScript } from './probe.js';
import { listContainers, type Project, projectPreamble } from './project.js';

/** A container in a crash loop can exit between its inspection and its probe. */
const ATTEMPTS = 3;

/** Observes a Compose host in two commands: one inspects the project, and one probes its containers. */
export async function observe(own: ConnectedHost, attempts = ATTEMPTS): Promise<HostObservation> {
  const { connection, host, inspections } = own;
  const project = await readProject(own);
  if ('kind' in project) return project;
  inspections?.recordProject(project);
  if (project.dockerError !== null) return buildObservation(host, project, '');

  const containers = listContainers(project);
  // A container's arguments never change, so what an earlier probe has read from them is not read again.
  const remembered = containers.map((each) => inspections?.memory.definitionOf(each) ?? '');
  const script = buildProbeScript(host, project, remembered);
  const result = await confirmingTimeouts(connection).run(script, '', PROJECT_SECONDS);
  if (result.kind !== 'done') return asUnreachable(host, result);
  const hasExited = containers.some((each) => isUnprobed(each, parseProbe(each.role, result.stdout)));
  if (hasExited && attempts > 1) return observe(own, attempts - 1);
  for (const each of containers) inspections?.memory.rememberDefinition(each, result.stdout);

  return buildObservation(host, project, [result.stdout, ...remembered].join('\n'));
}

/** `remembered` has, for each container, the probe's earlier lines about its arguments, or an empty string. */
function buildProbeScript(host: Host, project: Project, remembered: readonly string[]): string {
  const location = locateDatastore(project);
  const probes = listContainers(project).map((container, index) => ({
    container,
    readsDefinition: remembered[index] === '',
    readsDatastore: container.role === location.kind,
  }));
  const volumeProbe =
    location.kind === 'volume'
      ? volumeProbeScript(location.source, location.image, project.definitions.server?.service ?? '')
      : '';
  return `${projectPreamble(host, ':')}${probeScript(probes)}${volumeProbe}`;
}
