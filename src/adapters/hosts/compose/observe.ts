// Observes a Compose host: inspect-project.ts asks Docker, probe.ts looks inside the containers, and observation.ts
// combines the answers.

import type { Host } from '#core/fleet/fleet.js';
import type { HostObservation, ReachedHost } from '#core/state/observed/host.js';
import { confirmingTimeouts } from '../remote/command.js';
import type { ConnectedHost } from '../runtime.js';
import { locateDatastore } from './datastore.js';
import { asUnreachable, PROJECT_SECONDS, readProject } from './inspect-project.js';
import { buildObservation, isUnprobed } from './observation.js';
import { parseProbe, probeScript, volumeProbeScript } from './probe.js';
import {
  INSTALLED_ENTRYPOINT,
  listContainers,
  mayReplaceEntrypoint,
  type Project,
  projectPreamble,
} from './project.js';

/** A container in a crash loop can exit between its inspection and its probe. */
const ATTEMPTS = 3;

/**
 * Observes a Compose host in two commands: one inspects the project, and one probes its containers. `managesEntrypoint` is
 * set if installing the guards may replace the services' entrypoint (see entrypoint.ts).
 */
export async function observe(
  own: ConnectedHost,
  managesEntrypoint = false,
  attempts = ATTEMPTS,
): Promise<HostObservation> {
  const { connection, host, inspections } = own;
  const project = await readProject(own);
  if ('kind' in project) return project;
  inspections?.recordProject(project);
  const replacesEntrypoint = managesEntrypoint && mayReplaceEntrypoint(project);
  if (project.dockerError !== null) return buildObservation(host, project, '', replacesEntrypoint);

  const containers = listContainers(project);
  // A container's arguments never change, so what an earlier probe has read from them is not read again.
  const remembered = containers.map((each) => inspections?.memory.definitionOf(each) ?? '');
  const script = buildProbeScript(host, project, remembered);
  const result = await confirmingTimeouts(connection).run(script, '', PROJECT_SECONDS);
  if (result.kind !== 'done') return asUnreachable(host, result);
  const hasExited = containers.some((each) => isUnprobed(each, parseProbe(each.role, result.stdout)));
  if (hasExited && attempts > 1) return observe(own, managesEntrypoint, attempts - 1);
  for (const each of containers) inspections?.memory.rememberDefinition(each, result.stdout);

  const observed = buildObservation(host, project, [result.stdout, ...remembered].join('\n'), replacesEntrypoint);
  return managesEntrypoint ? withEntrypointDifference(observed, project) : observed;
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

/** Reports the guards as missing if a service should start through our entrypoint and does not, or the reverse. */
function withEntrypointDifference(observed: ReachedHost, project: Project): ReachedHost {
  // An entrypoint that has guards of its own also has settings that fleet-role's lacks, so it is never replaced.
  const isWanted = mayReplaceEntrypoint(project) && !observed.hasForeignGuards;
  const differs = Object.values(project.definitions).some(
    (each) => each !== null && (each.entrypoint === INSTALLED_ENTRYPOINT) !== isWanted,
  );
  if (!differs) return observed;
  const difference = `a service ${isWanted ? 'does not start' : 'would restart'} through ${INSTALLED_ENTRYPOINT}`;
  const guardDifferences = [...(observed.guardDifferences ?? []), difference];
  return { ...observed, hasGuards: false, hasEarlierGuards: false, guardDifferences };
}
