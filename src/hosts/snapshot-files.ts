import { posix } from 'node:path';
import { isScalar, parseDocument } from 'yaml';
import type { Host } from '../fleet/fleet.js';
import { type Known, known, type ServiceObservation, unknown } from '../plan/observation.js';
import type { SnapshotFile } from '../plan/status/evidence.js';
import { describeFailure, quote } from './scripts.js';
import type { Connection } from './ssh/connection.js';

/** Listing the directory of a stopped container streams its content. */
const LIST_SECONDS = 120;

/** k3s names a snapshot NAME-NODE-UNIXTIME. An unfinished one ends in `.part`. */
const SNAPSHOT_NAME = /^(?:\.\/)?([^/\p{Cc}]+-(\d{10})(?:\.zip)?)$/u;

const LIST_DIRECTORY = `names=$(LC_ALL=C ls -p "$1/" 2>&1) || case $names in
  *'No such file'*) exit 0 ;;
  *) printf '%s\\n' "$names" >&2; exit 1 ;;
esac
printf '%s\\n' "$names"`;

/** `from_container PATH TAR_OPTIONS` also works on a stopped container. A missing path is not an error. */
const FROM_CONTAINER = `from_container() {
  { errors=$({ { docker cp -L "$container:$1" - || echo failed >&2; } | { tar "$2" - 2>/dev/null; cat >/dev/null; } >&3; } 2>&1); } 3>&1
  case $errors in
    *'Could not find'* | *'No such container:path'*) ;;
    *failed) printf '%s\\n' "$errors" | head -n 1 >&2; exit 1 ;;
  esac
}`;

/** Prints each etcd-snapshot-dir in increasing precedence, and nothing else, because other settings may be secret. */
const FIND_DIRECTORY = `config=/etc/rancher/k3s/config.yaml
setting() {
  text=$(from_container "$1" -xOf) || exit 1
  printf '%s\\n' "$text" | sed -n 's/^ *["'\\'']*etcd-snapshot-dir["'\\'']*:/yaml /p'
}
setting $config
names=$(from_container $config.d/. -tf) || exit 1
printf '%s\\n' "$names" | grep -E '^(\\./)?[^/]*\\.ya?ml$' | sort | while IFS= read -r name; do
  setting "$config.d/$name"
done || exit 1
args=$(docker inspect --format '{{range .Args}}{{println .}}{{end}}' "$container") || exit 1
printf '%s\\n' "$args" | sed -n -e 's/^--etcd-snapshot-dir=/flag /p' -e '/^--etcd-snapshot-dir$/{n;s/^/flag /p;}'`;

/** Lists the etcd snapshots on a server's disk. Unlike `k3s etcd-snapshot list`, it needs no running server. */
export async function listSnapshotFiles(
  connection: Connection,
  { runtime, dataDir, dockerContext }: Pick<Host, 'runtime' | 'dataDir' | 'dockerContext'>,
  server: Pick<ServiceObservation, 'name' | 'state' | 'snapshotDir'> | undefined,
): Promise<Known<readonly SnapshotFile[]>> {
  const isCompose = runtime === 'compose';
  if (isCompose && !server?.name) return unknown('the host has no server container');
  const context = dockerContext ? `export DOCKER_CONTEXT=${quote(dockerContext)}\n` : '';
  const preamble = isCompose ? `${context}container=${quote(server?.name ?? '')}\n${FROM_CONTAINER}\n` : '';
  const run = async (script: string): Promise<Known<string>> => {
    const result = await connection.run(preamble + script, '', LIST_SECONDS);
    return result.kind === 'done' ? known(result.stdout) : unknown(describeFailure(result));
  };
  const configured = isCompose ? parseDirectory(await run(FIND_DIRECTORY)) : known(server?.snapshotDir);
  if (configured.kind === 'unknown') return configured;
  // k3s runs in its server directory.
  const directory = posix.resolve('/', dataDir, 'server', configured.value || 'db/snapshots');
  const list = `sh -c ${quote(LIST_DIRECTORY)} sh ${quote(directory)}`;
  const inContainer =
    server?.state === 'running' ? `docker exec "$container" ${list}` : `from_container ${quote(`${directory}/.`)} -tf`;
  const listing = await run(isCompose ? inContainer : list);
  if (listing.kind === 'unknown') return listing;
  return known(
    listing.value.split('\n').flatMap((line) => {
      const [, name, seconds] = SNAPSHOT_NAME.exec(line) ?? [];
      return name === undefined ? [] : { path: posix.join(directory, name), createdAt: Number(seconds) * 1000 };
    }),
  );
}

function parseDirectory(output: Known<string>): Known<string> {
  if (output.kind === 'unknown') return output;
  const [, source, text = ''] = [...output.value.matchAll(/^(yaml|flag) (.*)$/gm)].at(-1) ?? [];
  if (source !== 'yaml') return known(text);
  const { contents, errors } = parseDocument(text);
  return errors.length === 0 && isScalar(contents) && !contents.type?.startsWith('BLOCK')
    ? known(String(contents.value ?? ''))
    : unknown('the value of etcd-snapshot-dir is not on the same line as its key');
}
