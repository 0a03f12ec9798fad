// Finds a server's etcd snapshot directory and the files in it, for both runtimes.

import { posix } from 'node:path';
import { isScalar, parseDocument } from 'yaml';
import type { Host } from '#core/fleet/fleet.js';
import type { ServiceObservation } from '#core/state/observed/host.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import type { DatastoreEvidence } from '#core/state/observed/status-evidence.js';
import { type ConfigProblem, configFailure } from '#core/state/role-change/config-problem.js';
import { quote } from '#core/text/quoting.js';
import type { DataDirectory } from '../data-directory/manifests.js';
import { describeFailure, run } from '../remote/command.js';
import { remoteScript } from '../remote/script.js';
import type { Connection } from '../ssh/connection.js';

/** Listing the directory of a stopped container streams its content. */
const SNAPSHOT_LIST_SECONDS = 120;

/** k3s names a snapshot NAME-NODE-UNIXTIME. An unfinished one ends in `.part`. */
const SNAPSHOT_NAME = /^(?:\.\/)?([^/\p{Cc}]+-(\d{10})(?:\.zip)?)$/u;

/** Printed for a path that does not exist. No file has this name. */
const MISSING = '/missing';

const LIST_DIRECTORY = remoteScript('adapters/hosts/probes/list-directory.sh', { MISSING });

interface SnapshotListing extends Pick<DatastoreEvidence, 'snapshots' | 'missingSnapshotDir'> {
  /** Undefined for the default directory. */
  readonly snapshotDir?: string | undefined;
}

/** A relative `etcd-snapshot-dir` starts at the server directory, because k3s runs there. */
function resolveSnapshotDir(dataDir: string, configured?: string | null): string {
  return posix.resolve('/', dataDir, 'server', configured || 'db/snapshots');
}

/** The absolute path of an `etcd-snapshot-dir`; undefined for the default, the only one that k3s creates. */
export function customSnapshotDir(dataDir: string, configured?: string | null): string | undefined {
  const directory = resolveSnapshotDir(dataDir, configured);
  return directory === resolveSnapshotDir(dataDir) ? undefined : directory;
}

/** Reports a custom snapshot directory that is missing. fleet-role does not create it, because it may need a mount. */
export async function checkSnapshotDir(
  { host, connection, shell }: DataDirectory,
  path: string | undefined,
): Promise<readonly ConfigProblem[]> {
  if (path === undefined) return [];
  const command = [...shell, '-c', `[ -d "$1" ] || echo ${MISSING}`, 'sh', path];
  if ((await run(connection, command.map(quote).join(' '))).trim() !== MISSING) return [];
  const evidence = `etcd-snapshot-dir names ${path}, which does not exist on ${host}. k3s does not create it, and would save no snapshots.`;
  return [configFailure('missing-file', evidence, `Create or mount the directory on ${host}.`)];
}

/** Lists the etcd snapshots on a server's disk. Unlike `k3s etcd-snapshot list`, it needs no running server. */
export async function listSnapshotFiles(
  connection: Connection,
  { runtime, dataDir, dockerContext }: Pick<Host, 'runtime' | 'dataDir' | 'dockerContext'>,
  server: Pick<ServiceObservation, 'name' | 'state' | 'snapshotDir'> | undefined,
): Promise<SnapshotListing> {
  const isCompose = runtime === 'compose';
  if (isCompose && !server?.name) return { snapshots: unknown('the host has no server container') };
  const context = dockerContext ? `export DOCKER_CONTEXT=${quote(dockerContext)}\n` : '';
  const preamble = isCompose
    ? context + remoteScript('adapters/hosts/compose/snapshots.sh', { MISSING, CONTAINER: server?.name ?? '' })
    : '';
  const read = async (script: string): Promise<Known<string>> => {
    const result = await connection.run(preamble + script, '', SNAPSHOT_LIST_SECONDS);
    return result.kind === 'done' ? known(result.stdout) : unknown(describeFailure(result));
  };
  // An observation has the setting of a systemd unit, but not that of a container.
  const configured = isCompose ? parseDirectory(await read('find_snapshot_dir')) : known(server?.snapshotDir);
  if (configured.kind === 'unknown') return { snapshots: configured };
  const directory = resolveSnapshotDir(dataDir, configured.value);
  const list = `sh -c ${quote(LIST_DIRECTORY)} sh ${quote(directory)}`;
  const inContainer =
    server?.state === 'running' ? `docker exec "$CONTAINER" ${list}` : `from_container ${quote(`${directory}/.`)} -tf`;
  const listing = await read(isCompose ? inContainer : list);
  if (listing.kind === 'unknown') return { snapshots: listing };
  const snapshots = known(
    listing.value.split('\n').flatMap((line) => {
      const [, name, seconds] = SNAPSHOT_NAME.exec(line) ?? [];
      return name === undefined ? [] : { path: posix.join(directory, name), createdAt: Number(seconds) * 1000 };
    }),
  );
  const snapshotDir = customSnapshotDir(dataDir, configured.value);
  return { snapshots, snapshotDir, missingSnapshotDir: listing.value.trim() === MISSING ? snapshotDir : undefined };
}

/** Parses the output of `find_snapshot_dir`, whose last line has the effective value, as YAML or as a flag's value. */
function parseDirectory(output: Known<string>): Known<string> {
  if (output.kind === 'unknown') return output;
  const [, source, text = ''] = [...output.value.matchAll(/^(yaml|flag) (.*)$/gm)].at(-1) ?? [];
  if (source !== 'yaml') return known(text);
  const { contents, errors } = parseDocument(text);
  return errors.length === 0 && isScalar(contents) && !contents.type?.startsWith('BLOCK')
    ? known(String(contents.value ?? ''))
    : unknown('the value of etcd-snapshot-dir is not on the same line as its key');
}
