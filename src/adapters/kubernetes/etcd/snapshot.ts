import { type Kubectl, type KubectlResult, readApiUrl } from '../kubectl/kubectl.js';

export type SnapshotResult =
  /** `pruneError` says why old snapshots were not deleted. */
  | { readonly kind: 'saved'; readonly location: string; readonly pruneError: string | null }
  | { readonly kind: 'failed'; readonly reason: string };

const NAME = 'fleet-role';
/** The number of fleet-role's own snapshots that each server keeps. */
const RETENTION = 5;

/** Saves an etcd snapshot on this server's disk, then deletes fleet-role's oldest snapshots there unless it `keepsAll`. */
export async function saveSnapshot(
  server: Kubectl,
  node: string,
  seconds: number,
  keepsAll = false,
): Promise<SnapshotResult> {
  const failure = (cause: string): SnapshotResult => ({
    kind: 'failed',
    reason: `The etcd snapshot could not be saved (${cause}), so the change was not started. Check the snapshot directory, its free space and the k3s log on ${server.host}.`,
  });
  const url = await readApiUrl(server);
  if (url.kind === 'unknown') return failure(url.why);
  const run = async (command: string, ...more: readonly string[]): Promise<KubectlResult> => {
    // S3 credentials are usually in the service's environment, which this command does not have.
    const args = ['etcd-snapshot', command, `--etcd-server=${url.value}`, '--etcd-s3=false', ...more];
    const [result] = await server.run([{ args }], seconds);
    return result ?? { kind: 'refused', why: 'k3s did not run' };
  };
  const before = await run('list');
  if (before.kind !== 'ok') return failure(before.why);
  const earlier = parseOwnSnapshots(before.text, node);
  const saved = await run('save', `--name=${NAME}`);
  if (saved.kind !== 'ok') return failure(saved.why);
  const listed = await run('list');
  if (listed.kind !== 'ok') return failure(`it could not be verified: ${listed.why}`);
  // k3s exits 0 when it cannot write the file.
  const created = parseOwnSnapshots(listed.text, node).find(({ name }) => !earlier.some((each) => each.name === name));
  if (created === undefined) return failure('k3s wrote no new file');
  const expired = keepsAll ? [] : earlier.slice(RETENTION - 1).map(({ name }) => name);
  // `etcd-snapshot prune` matches by prefix, and would also delete an operator's "fleet-role-before-upgrade".
  const deleted = expired.length === 0 ? null : await run('delete', ...expired);
  const pruneError = deleted === null || deleted.kind === 'ok' ? null : deleted.why;
  return { kind: 'saved', location: created.path, pruneError };
}

/** fleet-role's local snapshots from `etcd-snapshot list`, newest first. k3s names them NAME-NODE-UNIXTIME. */
function parseOwnSnapshots(table: string, node: string): readonly { readonly name: string; readonly path: string }[] {
  // A row starts with the snapshot's name and its location, which ends with the same name.
  const row = /^(?<name>(?<prefix>\S+)-(?<time>\d+)(?:\.zip)?)\s+file:\/\/(?<path>.*\/\k<name>)\s/gm;
  return [...table.matchAll(row)]
    .map(({ groups = {} }) => groups)
    .filter(({ prefix }) => prefix === `${NAME}-${node}`)
    .toSorted((a, b) => Number(b.time) - Number(a.time))
    .map(({ name = '', path = '' }) => ({ name, path }));
}
