// The server's side of `k3s etcd-snapshot`: snapshot files on its own disk.

import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { etcdSnapshot } from './etcd.mjs';
import { log, NODE, option, SERVER } from './settings.mjs';

/** The only snapshot directory that k3s creates. */
const DEFAULT_DIRECTORY = `${SERVER}/db/snapshots`;

/** Handles one request to /db/snapshot. The directory and the retention default to the server's own options. */
export async function handleSnapshot({ operation, names, dir, retention }) {
  const directory = dir || option('etcd-snapshot-dir') || DEFAULT_DIRECTORY;
  if (directory === DEFAULT_DIRECTORY) mkdirSync(directory, { recursive: true, mode: 0o700 });
  if (!existsSync(directory))
    throw new Error(`failed to get etcd-snapshot-dir: stat ${directory}: no such file or directory`);
  if (operation === 'save') {
    const name = `${names[0]}-${NODE}-${Math.floor(Date.now() / 1000)}`;
    try {
      writeFileSync(`${directory}/${name}.part`, await etcdSnapshot(), { mode: 0o600 });
      renameSync(`${directory}/${name}.part`, `${directory}/${name}`);
    } catch (error) {
      // k3s reports this only in its log, so the command exits 0.
      log(`Failed to take etcd snapshot: ${error.message}`, 'error');
      if (existsSync(`${directory}/${name}.part`)) rmSync(`${directory}/${name}.part`);
      return {};
    }
    return { created: [name] };
  }
  const items = listSnapshots(directory);
  if (operation === 'list') return { apiVersion: 'v1', kind: 'List', items };
  const existing = items.map(({ spec }) => spec.snapshotName);
  const keep = Number(retention ?? (option('etcd-snapshot-retention') || 5));
  const expired = keep >= 1 ? existing.filter((name) => name.startsWith(names[0])).slice(0, -keep) : [];
  const deleted = operation === 'prune' ? expired : existing.filter((name) => names.includes(name));
  for (const name of deleted) rmSync(`${directory}/${name}`);
  return { deleted };
}

/** Oldest first, by the timestamp in the name or else by modification time. */
function listSnapshots(directory) {
  const items = readdirSync(directory).map((name) => {
    const { size, mtimeMs } = statSync(`${directory}/${name}`);
    const created = new Date(Number(/-(\d+)(\.zip)?$/.exec(name)?.[1]) * 1000 || mtimeMs);
    return {
      apiVersion: 'k3s.cattle.io/v1',
      kind: 'ETCDSnapshotFile',
      spec: { snapshotName: name, nodeName: NODE, location: `file://${directory}/${name}` },
      status: { size: String(size), creationTime: created.toISOString().replace(/\.\d+/, ''), readyToUse: true },
    };
  });
  return items.sort((a, b) => a.status.creationTime.localeCompare(b.status.creationTime));
}
