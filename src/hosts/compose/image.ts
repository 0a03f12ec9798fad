// Checks, before a node is stopped, the image and the token with which its service will start. If the request allows
// it, a missing or stale image is built or pulled at that point, while the node still runs.

import { asset } from '../../assets.js';
import { versionsDiffer } from '../../fleet/k3s-version.js';
import { type Known, known, unknown, valueOr } from '../../state/observed/known.js';
import type { ImageEvidence, StartEvidence } from '../../state/observed/preflight-evidence.js';
import { quote } from '../../text/quoting.js';
import { installedVersion } from '../probes/preflight.js';
import { parseTokenDigest, TOKEN_DIGEST } from '../probes/token-digest.js';
import { describeFailure } from '../remote/command.js';
import type { ConnectedHost, StartRequest } from '../runtime.js';
import { composeCommand } from './advice.js';
import { variableIn } from './env.js';
import { inspectProject } from './inspect-project.js';
import { currentContainer, type Project, projectPreamble } from './project.js';

export const BUILD_SECONDS = 900;
const INSPECT_SECONDS = 90;
/** Runs in a temporary container of the image, with the service's token as its input. */
const IN_IMAGE = `${TOKEN_DIGEST}token_digest token\necho "version $(k3s --version 2>&1 | head -n 1)"`;

type Inspection = StartEvidence & { readonly image: ImageEvidence };

/** Reads the image and the token that a service will start with. No node container is touched. */
export async function inspectStart(own: ConnectedHost, request: StartRequest): Promise<Known<StartEvidence>> {
  const project = await inspectProject(own);
  if ('kind' in project) return unknown(project.message.replace(/\.$/, ''));
  const service = project.definitions[request.step.role]?.service;
  // The configuration check reports a missing service.
  if (service === undefined) return known({ image: null, token: null });
  const found = await inspectImage(own, project, service, request);
  if (found.kind === 'unknown' || found.value.image.state === 'ready' || !request.builds) return found;

  const { image } = found.value;
  request.progress(`${image.source === 'build' ? 'Building' : 'Pulling'} the image ${image.name} on ${own.host.name}.`);
  const script = `${projectPreamble(own.host)}compose ${image.source} ${quote(service)} >&2`;
  const result = await own.connection.run(script, '', BUILD_SECONDS);
  own.inspections?.memory.forget();
  if (result.kind !== 'done') return known({ ...found.value, image: { ...image, error: describeFailure(result) } });
  const built = await inspectImage(own, project, service, { ...request, versions: [] });
  const isMissing = built.kind === 'known' && built.value.image.state === 'missing';
  return isMissing ? unknown(`the image ${image.name} does not exist after "docker compose ${image.source}"`) : built;
}

async function inspectImage(
  { host, connection }: ConnectedHost,
  project: Project,
  service: string,
  { step, versions }: StartRequest,
): Promise<Known<Inspection>> {
  const current = currentContainer(project);
  const args = [host.composeProject, service, current?.image ?? '', IN_IMAGE].map(quote).join(' ');
  const script = `${projectPreamble(host)}${asset('hosts/compose/image.sh')}inspect_image ${args}`;
  const result = await connection.run(script, '', INSPECT_SECONDS);
  if (result.kind !== 'done') return unknown(describeFailure(result));
  const field = (key: string): string => new RegExp(`^${key} (.*)$`, 'm').exec(result.stdout)?.[1] ?? '';
  const source = field('source') === 'build' ? 'build' : 'pull';
  const exists = field('id') !== '';
  const version = exists ? installedVersion(field('version')) : unknown('its image does not exist yet');
  const hasWrongVersion = versions.length > 0 && versions.every((each) => versionsDiffer(each, valueOr(version, '')));
  // Compose never rebuilds an image, so that of an unused role misses upgrades. Only an upgrade replaces one in use.
  const isUnused = current?.role !== step.role && current?.imageName !== field('image');
  const isStale = hasWrongVersion && ((source === 'build' && isUnused) || isPinnedUpgrade(project, step));
  const stateIfExists = isStale ? 'stale' : 'ready';
  return known({
    image: {
      name: field('image'),
      source,
      state: exists ? stateIfExists : 'missing',
      version,
      command: composeCommand(host, project, source, service),
      error: null,
    },
    token: parseTokenDigest(result.stdout, 'token', `the service ${service} does not take it from K3S_TOKEN`),
  });
}

/**
 * Whether the step is an upgrade to the K3S_VERSION in `.env`. If that variable has another version, a build would only
 * replace the image in use by a wrong one.
 */
function isPinnedUpgrade({ env }: Project, step: StartRequest['step']): boolean {
  if (step.action !== 'restart-service' || step.version === undefined) return false;
  return !versionsDiffer(variableIn(env, 'K3S_VERSION')?.value ?? '', step.version);
}
