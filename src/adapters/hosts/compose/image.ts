// Checks, before a node is stopped, the image and the token with which its service will start. If the request allows
// it, a missing or stale image is built or pulled at that point, while the node still runs.
//
// An image is *stale* if it has the wrong k3s version, and building or pulling it again should correct that. For
// example, the agent n4 has been upgraded since its server image was built. Compose never rebuilds an image that
// exists, so a promotion would start n4 with the older k3s. In an upgrade, every image without the target version is
// stale, and the new one is staged beside it (see upgrade-image.ts).
//
// Any other image that exists is *ready*, which means only that there is nothing to build or pull. Its version may
// still be wrong. This file reports that version, and the preflight checks judge it.

import type { Host } from '#core/fleet/fleet.js';
import { versionsDiffer } from '#core/fleet/k3s-version.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import type { ImageEvidence, StartEvidence } from '#core/state/observed/preflight-evidence.js';
import { quote } from '#core/text/quoting.js';
import { installedVersion } from '../probes/preflight.js';
import { parseTokenDigest, TOKEN_DIGEST } from '../probes/token-digest.js';
import { describeFailure } from '../remote/command.js';
import { fieldIn } from '../remote/output.js';
import type { ConnectedHost, StartRequest } from '../runtime.js';
import { composeCommand } from './advice.js';
import { inspectProject } from './inspect-project.js';
import { currentContainer, loadServiceScript, type Project, runInProject } from './project.js';
import { type ImageUpgrade, selectImageScript, stageImageCommand, stageImageScript } from './upgrade-image.js';

export const BUILD_SECONDS = 900;
const INSPECT_SECONDS = 90;
/** Prints a digest of the token on its input, and the k3s version. It runs in a temporary container of the image. */
const SCRIPT_IN_IMAGE = `${TOKEN_DIGEST}token_digest token\necho "version $(k3s --version 2>&1 | head -n 1)"`;
/** As a list of wanted versions, this accepts every image. */
const ANY_VERSION: readonly string[] = [];

type StartStep = StartRequest['step'];
type Inspection = StartEvidence & { readonly image: ImageEvidence };

/** Reads the image and the token that a service will start with. No node container is touched. */
export async function inspectStart(target: ConnectedHost, request: StartRequest): Promise<Known<StartEvidence>> {
  const project = await inspectProject(target);
  const service = project.definitions[request.step.role]?.service;
  // The configuration check reports a missing service.
  if (service === undefined) return known({ image: null, token: null });
  const found = await inspectImage(target, project, service, request.step, request.versions);
  if (found.kind === 'unknown' || found.value.image.state === 'ready') return found;
  // The image is missing or stale. `builds` is the permission to build or pull it.
  return request.builds ? buildOrPull(target, project, service, request, found.value) : found;
}

/** Builds or pulls a missing or stale image, and inspects the result. `before` is the inspection that called for it. */
async function buildOrPull(
  target: ConnectedHost,
  project: Project,
  service: string,
  { step, progress }: StartRequest,
  before: Inspection,
): Promise<Known<Inspection>> {
  const { host, inspections } = target;
  const { image } = before;
  // An image's source is `build` or `pull`, which is also the subcommand of `docker compose` that obtains it.
  const subcommand = image.source;
  progress(`${subcommand === 'build' ? 'Building' : 'Pulling'} the image ${image.name} on ${host.name}.`);
  const upgrade = describeUpgrade(host, project, step);
  const script = upgrade ? stageImageScript(upgrade, subcommand) : `compose ${subcommand} ${quote(service)} >&2`;
  const result = await runInProject(target, script, BUILD_SECONDS);
  // The run caches the host's list of images, which may have changed.
  inspections?.memory.forget();
  if (result.kind !== 'done') return known({ ...before, image: { ...image, error: describeFailure(result) } });

  // Building or pulling once more would give the same version, so any version counts as ready here. The preflight
  // checks decide whether the node may start with it.
  const after = await inspectImage(target, project, service, step, ANY_VERSION);
  const isMissing = after.kind === 'known' && after.value.image.state === 'missing';
  if (isMissing) return unknown(`the image ${image.name} does not exist after "docker compose ${subcommand}"`);
  return after;
}

/** `wantedVersions` has the target of an upgrade, or else the k3s versions that the servers run. */
async function inspectImage(
  target: ConnectedHost,
  project: Project,
  service: string,
  step: StartStep,
  wantedVersions: readonly string[],
): Promise<Known<Inspection>> {
  const { host } = target;
  // If the service's image is missing, the token's digest is computed in the image of the host's current container.
  const fallbackImage = currentContainer(project)?.image ?? '';
  const upgrade = describeUpgrade(host, project, step);
  const select = upgrade ? selectImageScript(upgrade) : loadServiceScript(service);
  const inspect = `inspect_image ${quote(fallbackImage)} ${quote(SCRIPT_IN_IMAGE)}`;
  const result = await runInProject(target, select + inspect, INSPECT_SECONDS);
  if (result.kind !== 'done') return unknown(describeFailure(result));

  const field = (key: string): string => fieldIn(result.stdout, key);
  const name = field('image');
  const source = field('source') === 'build' ? 'build' : 'pull';
  const exists = field('id') !== '';
  const version = exists ? installedVersion(field('version')) : unknown('its image does not exist yet');
  const mayReplace = upgrade !== null || (source === 'build' && !isInUse(project, step, name));
  const isStale = mayReplace && hasWrongVersion(version, wantedVersions);
  const stateIfExists = isStale ? 'stale' : 'ready';
  return known({
    image: {
      name,
      source,
      state: exists ? stateIfExists : 'missing',
      version,
      command: upgrade ? stageImageCommand(upgrade, source) : composeCommand(host, project, source, service),
      error: null,
    },
    token: parseTokenDigest(result.stdout, 'token', `the service ${service} does not take it from K3S_TOKEN`),
  });
}

/** Whether the version is known to differ from every wanted one. An empty list accepts any version. */
function hasWrongVersion(version: Known<string>, wantedVersions: readonly string[]): boolean {
  if (version.kind === 'unknown' || wantedVersions.length === 0) return false;
  return wantedVersions.every((wanted) => versionsDiffer(wanted, version.value));
}

/** For example, n4 runs as an agent, so its server's image is not in use unless both services share one. */
function isInUse(project: Project, step: StartStep, name: string): boolean {
  const current = currentContainer(project);
  return current?.role === step.role || current?.imageName === name;
}

/** Null unless the step is an upgrade: a restart that has a target version. */
function describeUpgrade(host: Host, project: Project, step: StartStep): ImageUpgrade | null {
  if (step.action !== 'restart-service' || step.version === undefined) return null;
  return { host, project, role: step.role, version: step.version };
}
