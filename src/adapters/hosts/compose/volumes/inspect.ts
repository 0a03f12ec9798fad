// Reads what the two roles of a Compose host have stored, so that a preflight check can say what a new container would
// copy or lose. Nothing here writes, or creates a volume.
//
// storage.sh prints records such as `from-volume pvc-1`. `from` is the data directory of the old role, and `to` that of
// the new one.

import type { Host, Role } from '#core/fleet/fleet.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import type { LeftoverVolumes, StorageEvidence, StorageRequest } from '#core/state/volumes.js';
import { quote } from '#core/text/quoting.js';
import { describeFailure } from '../../remote/command.js';
import { valuesIn } from '../../remote/output.js';
import { remoteScript } from '../../remote/script.js';
import type { ConnectedHost } from '../../runtime.js';
import { composeCommand } from '../advice.js';
import { inspectProject } from '../inspect-project.js';
import { CONTAINER_DATA_DIR, otherRole, type Project, runInProject } from '../project.js';
import { leftoverCommand, reclaimCommand, runArguments, type StorageContainer } from './helper-container.js';
import { type MountChange, mountChange, storagePlaces, survives, unchangedMounts } from './mounts.js';

/** Measuring visits every file. */
const SECONDS = { list: 60, 'measure-briefly': 60, measure: 900 };
const PROBE_PATHS = remoteScript('adapters/hosts/compose/probe-paths.sh');

/** The values that a script has printed under a key. */
type Records = (key: string) => readonly string[];
const NO_RECORDS = known<Records>(() => []);

interface Layout {
  readonly project: Project;
  readonly change: MountChange;
  /** Null if the local-path volumes are not copied. */
  readonly container: StorageContainer | null;
}

/** The host's mounts for a change to `role`, or for a restart in it. */
export async function readLayout(own: ConnectedHost, role: Role, isRestart = false): Promise<Known<Layout>> {
  const project = await inspectProject(own);
  const error = project.dockerError ?? project.composeError;
  const node = project.containers[otherRole(role)] ?? project.containers[role];
  if (error !== null || node === null) return unknown(error ?? 'the host has no k3s container');
  const change = isRestart ? unchangedMounts(project, role) : mountChange(project, role);
  const places = storagePlaces(change);
  if (places?.from.state === 'variable') {
    const service = project.definitions[otherRole(role)]?.service ?? '';
    const create = composeCommand(own.host, project, 'up', '--no-start', service);
    return unknown(`the volume ${places.from.source} cannot be found without a container. Run "${create}" there`);
  }
  return known({ project, change, container: places && { ...places, image: node.image, imageName: node.imageName } });
}

async function readRecords(own: ConnectedHost, script: string, seconds: number): Promise<Known<Records>> {
  const result = await runInProject(own, script, seconds);
  if (result.kind !== 'done') return unknown(describeFailure(result));
  const records = result.stdout.split('\0');
  if (!records.includes('end ')) return unknown('the listing is incomplete');
  return known((key) => valuesIn(records, key));
}

export async function readStorage(
  own: ConnectedHost,
  container: StorageContainer,
  operation: keyof typeof SECONDS,
): Promise<Known<Records>> {
  const { to } = container;
  const found = await readRecords(own, `docker run --rm ${runArguments(container, operation)}`, SECONDS[operation]);
  if (found.kind === 'known' || to.state !== 'known' || !to.source.startsWith('/')) return found;
  // Docker creates the directory of a bind mount only when the role first starts. If the listing has failed because
  // that directory is missing, it is repeated without that mount.
  const directory = await own.connection.run(`test ! -e ${quote(to.source)}`, '', SECONDS.list);
  if (directory.kind !== 'done') return found;
  return readStorage(own, { ...container, to: { ...to, state: 'missing' } }, operation);
}

/** The local-path volumes that are in the other role's mount, on a host that runs `role`. */
export async function listLeftoverVolumes(own: ConnectedHost, role: Role): Promise<Known<readonly LeftoverVolumes[]>> {
  const layout = await readLayout(own, otherRole(role));
  if (layout.kind === 'unknown') return layout;
  const { container } = layout.value;
  if (container?.to.state !== 'known') return known([]);
  const stored = await readStorage(own, container, 'list');
  return stored.kind === 'unknown' ? stored : known(groupLeftoverVolumes(own.host, container, stored.value));
}

/**
 * Divides the volumes of the idle role (`to`) into those that the running role has too, which the operator can set
 * aside, and those that it lacks, which the operator can restore.
 */
function groupLeftoverVolumes(host: Host, container: StorageContainer, stored: Records): readonly LeftoverVolumes[] {
  const back = { ...container, from: container.to, to: container.from };
  const served = new Set(stored('from-volume'));
  return [...Map.groupBy(stored('to-volume'), (name) => served.has(name))].map(([isDuplicate, names]) => ({
    source: container.to.source,
    names,
    isDuplicate,
    command: leftoverCommand(host, back, names, !isDuplicate),
  }));
}

/** What a new container does to the local-path volumes, to the files under `paths` and to imported images. */
export async function inspectStorage(
  own: ConnectedHost,
  { role, isRestart, paths, isBrief }: StorageRequest,
): Promise<Known<StorageEvidence>> {
  const layout = await readLayout(own, role, isRestart);
  if (layout.kind === 'unknown') return layout;
  const { project, change, container } = layout.value;
  const node = project.containers[isRestart ? role : otherRole(role)];
  const probe = `docker exec ${node?.id} /bin/sh -c ${[PROBE_PATHS, 'sh', ...paths].map(quote).join(' ')}`;
  const [stored, probed] = await Promise.all([
    container === null ? NO_RECORDS : readStorage(own, container, isBrief ? 'measure-briefly' : 'measure'),
    node?.state === 'running' ? readRecords(own, probe, SECONDS.list) : NO_RECORDS,
  ]);
  if (stored.kind === 'unknown') return stored;
  if (probed.kind === 'unknown') return probed;
  const targets = probed.value('target');
  const states = probed.value('state');
  const lostPaths = paths.flatMap((path, index) => {
    // A symbolic link is copied as a link, so what it leads to must survive as well.
    if (survives(change, path) && survives(change, targets[index] || path)) return [];
    return { path, isEmpty: states[index] === 'empty' };
  });
  return known({
    copy: container && measureCopy(own.host, container, stored.value),
    leftovers: container === null ? [] : groupLeftoverVolumes(own.host, container, stored.value),
    lostPaths,
    lostImages: listLostImages(change, stored.value, probed.value('image')),
  });
}

function measureCopy(host: Host, container: StorageContainer, stored: Records): StorageEvidence['copy'] {
  if (stored('from-volume').length === 0) return null;
  if (stored('space').length === 0) return 'unmeasured';
  const sizes = stored('space').flatMap((text) => text.split(' '));
  const [bytes = 0, freeBytes = 0, totalBytes = 0] = sizes.map((kibibytes) => Number(kibibytes) * 1024);
  const hasRetired = stored('retired').length > 0;
  return { bytes, freeBytes, totalBytes, hasRetired, reclaimCommand: reclaimCommand(host, container) };
}

/** The imported images that the new container would lack and could not pull. `references` are containerd's images. */
function listLostImages(change: MountChange, stored: Records, references: readonly string[]): readonly string[] {
  // k3s imports the archives in agent/images at every start, and their images cannot be told from other imports.
  if (
    survives(change, `${CONTAINER_DATA_DIR}/agent/containerd`) ||
    survives(change, `${CONTAINER_DATA_DIR}/agent/images`)
  )
    return [];
  const archives = stored('from-archive');
  if (archives.length > 0)
    return archives.filter((name) => !stored('to-archive').includes(name)).map((name) => `agent/images/${name}`);
  // An image that the kubelet has pulled also has a reference by digest.
  const pulled = new Set(references.flatMap((each) => /^(.*)@/.exec(each)?.[1] ?? []));
  return references.filter((each) => !/@|^sha256:/.test(each) && !pulled.has(each.replace(/:[^:/]*$/, '')));
}
