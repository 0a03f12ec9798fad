// Builds the commands of the temporary container that works on a node's local-path volumes.
//
// Both services mount their data at the same path, so `--volumes-from` cannot show both. The temporary container mounts
// them at /from and /to instead.

import { posix } from 'node:path';
import { dockerCommand, type Host } from '#core/fleet/fleet.js';
import { shellWords } from '#core/operations/remedy.js';
import { RETIRED_STORAGE } from '#core/state/volumes.js';
import { quote } from '#core/text/quoting.js';
import { DIRECTORY_FUNCTIONS } from '../../data-directory/set-datastore-aside.js';
import { remoteScript } from '../../remote/script.js';
import type { StoragePlaces } from './mounts.js';

/** The exit status of `stage` if the copy does not fit. */
export const NO_SPACE = 28;
const SIDES = ['from', 'to'] as const;
/** An image that Compose built has the project's label, with which a temporary container would count as a service. */
export const HELPER_OPTIONS =
  '--pull never --network none --user 0 --label com.docker.compose.project= --entrypoint /bin/sh';

export const STORAGE_SCRIPT =
  DIRECTORY_FUNCTIONS +
  remoteScript('adapters/hosts/compose/volumes/storage.sh', { RETIRED: RETIRED_STORAGE, NO_SPACE: String(NO_SPACE) });

export interface StorageContainer extends StoragePlaces {
  readonly image: string;
  /** Printed commands use the name, which outlasts a rebuild. */
  readonly imageName: string;
}

const directoryOf = (places: StoragePlaces, side: 'from' | 'to'): string => posix.join('/', side, places[side].path);

/** Only the volumes that exist are mounted. Docker would create a missing one, without Compose's labels and options. */
const mountedSides = (places: StoragePlaces) => SIDES.filter((side) => places[side].state === 'known');

/** The arguments of `docker run` for an operation of storage.sh. */
export function runArguments(
  container: StorageContainer,
  operation: 'list' | 'measure' | 'measure-briefly' | 'stage' | 'publish' | 'discard',
): string {
  const isReading = operation === 'list' || operation.startsWith('measure');
  const mounts = mountedSides(container).map((side) => {
    const { source } = container[side];
    // Unlike --volume, --mount does not create a missing directory.
    if (isReading && source.startsWith('/')) return `--mount=type=bind,"source=${source}",target=/${side},readonly`;
    // Only `publish` changes the originals, which it sets aside.
    const isReadOnly = isReading || (side === 'from' && operation !== 'publish');
    return `--volume=${source}:/${side}${isReadOnly ? ':ro' : ''}`;
  });
  const program = ['-c', STORAGE_SCRIPT, 'sh', operation, ...SIDES.map((side) => directoryOf(container, side))];
  return `${HELPER_OPTIONS} ${[...mounts, container.image, ...program].map(quote).join(' ')}`;
}

/** A command for the operator to paste on the host. The inner shell reads a line continuation within the script. */
function printedCommand(host: Host, container: StorageContainer, steps: readonly string[], names: readonly string[]) {
  const mounts = mountedSides(container).flatMap((side) => ['-v', `${container[side].source}:/${side}`]);
  const run = [...dockerCommand(host), 'run', '--rm', '--network=none', ...mounts, '--entrypoint', 'sh'];
  const operands = names.length === 0 ? '' : ` sh ${shellWords(names)}`;
  return `${shellWords([...run, container.imageName])} -ec ${quote(steps.join('; '))}${operands}`;
}

/** The command with which the operator deletes the copies that earlier role changes have set aside. */
export function reclaimCommand(host: Host, container: StorageContainer): string {
  const copies = mountedSides(container).map(
    (side) => `${shellWords([directoryOf(container, side)])}/${RETIRED_STORAGE}*`,
  );
  return printedCommand(host, container, [`rm -rf ${copies.join(' ')}`], []);
}

/**
 * The command with which the operator sets these volumes aside in `from`. With `restores`, it first copies them to
 * `to`, where each appears only once it is complete, and replaces nothing but an empty directory.
 */
export function leftoverCommand(
  host: Host,
  container: StorageContainer,
  names: readonly string[],
  restores: boolean,
): string {
  const [from, to] = SIDES.map((side) => shellWords([directoryOf(container, side)]));
  const restore = [
    `mkdir -pm700 ${to}/storage`,
    `t=$(mktemp -d ${to}/${RETIRED_STORAGE}.XXX)`,
    'cp -at "$t" -- "$@"',
    '(cd "$t"; mv -t ../storage -- "$@")',
    'rmdir "$t"',
  ];
  const retire = `mv -t "$(mktemp -d ../${RETIRED_STORAGE}.XXX)" -- "$@"`;
  return printedCommand(host, container, [`cd ${from}/storage`, ...(restores ? restore : []), retire], names);
}
