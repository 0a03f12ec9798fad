import { once } from 'node:events';
import { mkdir, rm, symlink, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { readEtcdStatus } from '#adapters/hosts/probes/etcd-status.js';
import { listSnapshotFiles } from '#adapters/hosts/probes/snapshot-files.js';
import type { Connection } from '#adapters/hosts/ssh/connection.js';
import { known, unknown } from '#core/state/observed/known.js';
import { tryCommand } from '../../helpers/command.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { onPath, shells } from '../../node/shells.js';

let folder: string;
let dataDir: string;
beforeEach(async () => {
  folder = await temporaryFolder('status');
  dataDir = join(folder, "it's $data");
});
afterEach(() => rm(folder, { recursive: true }));

async function write(path: string, text = ''): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text, { mode: 0o755 });
}

function connect(shell: readonly string[]): Connection {
  return {
    async run(script) {
      const path = `PATH=${folder}/bin:${process.env.PATH}`;
      const { code, stdout, stderr } = await tryCommand('env', [path, ...shell, '-c', script], { cwd: folder });
      expect(stdout + stderr).not.toContain('secret');
      return code === 0 ? { kind: 'done', stdout } : { kind: 'exited', code: code ?? 1, stdout, stderr };
    },
  };
}

const METRICS = `# HELP etcd_server_has_leader ${'text '.repeat(300)}1
etcd_mvcc_db_total_size_in_use_in_bytes 4096
etcd_mvcc_db_total_size_in_bytes 1.048576e+06
etcd_server_has_leader 0
etcd_server_is_leader 0
etcd_server_proposals_committed_total 812
etcd_server_quota_backend_bytes 2.147483648e+09
`;

test.for(['bash', 'busybox'])('a leaderless member and a stopped one are read with %s', async (tools, { skip }) => {
  const busybox = onPath('busybox');
  skip(tools === 'busybox' && busybox === null, 'BusyBox is not installed');
  const etcd = createServer(({ url }, response) =>
    url === '/metrics' ? response.end(METRICS) : response.writeHead(503).end('{"health":"false"}'),
  ).listen(0, '127.0.0.1');
  onTestFinished(() => void etcd.close());
  await once(etcd, 'listening');
  const { port } = etcd.address() as AddressInfo;
  await write(`${dataDir}/server/db/etcd/config`, `listen-metrics-urls: http://127.0.0.1:${port}\n`);
  await write(`${dataDir}/server/db/etcd/member/snap/db`, 'x'.repeat(8192));
  // The rancher/k3s image has these, but neither bash nor curl.
  for (const name of tools === 'busybox' ? 'sh wget sleep tr cut grep sed du'.split(' ') : [])
    await symlink(busybox ?? '', join(folder, name));
  const target = {
    connection: connect(['sh']),
    dataDir,
    execPrefix: tools === 'bash' ? [] : ['env', `PATH=${folder}`],
  };
  expect(await readEtcdStatus(target)).toEqual({
    health: known('unhealthy'),
    bytes: 2 ** 20,
    metrics: known({ hasLeader: false, isLeader: false, commitIndex: 812, quotaBytes: 2 ** 31 }),
  });
  etcd.close();
  const refused = unknown(expect.stringContaining('refused'));
  expect(await readEtcdStatus(target)).toEqual({
    health: refused,
    metrics: refused,
    bytes: expect.toSatisfy((bytes) => bytes > 0),
  });
});

/** A stopped container whose file system is the directory `root`, and whose arguments are the file `args`. */
const DOCKER = `#!/bin/sh
[ "$1" != inspect ] || exec cat args
path=root\${3#*:}
[ -e "$path" ] || { echo "Error response from daemon: Could not find the file \${3#*:} in container k3s" >&2; exit 1; }
exec tar -C "\${path%/*}" -cf - "\${path##*/}"
`;

describe.each(shells())('snapshots under $name', ({ command }) => {
  const NAME = 'saved-n1-1800000000';
  const found = (path: string) => known([{ path, createdAt: 1_800_000_000_000 }]);
  const server = { name: 'k3s', state: 'stopped' } as const;

  test('on a systemd host', async () => {
    const list = (snapshotDir?: string) =>
      listSnapshotFiles(
        connect(command),
        { runtime: 'native', dataDir, dockerContext: null },
        { ...server, snapshotDir },
      ).then(({ snapshots }) => snapshots);
    expect(await list()).toEqual(known([]));
    for (const name of [NAME, 'saved-n1-1800000001.part', 'notes', 'directory-1800000002/file'])
      await write(`${dataDir}/server/db/snapshots/${name}`);
    await write(`${dataDir}/server/relative/${NAME}.zip`);
    expect(await list()).toEqual(found(`${dataDir}/server/db/snapshots/${NAME}`));
    expect(await list('relative')).toEqual(found(`${dataDir}/server/relative/${NAME}.zip`));
    expect(await list('db/snapshots/notes')).toEqual(unknown(expect.stringContaining('Not a directory')));
  });

  test.each(['native', 'compose'] as const)('only a custom directory is reported as missing: %s', async (runtime) => {
    await write(`${folder}/bin/docker`, DOCKER);
    const missing = async (snapshotDir: string) => {
      await write(`${folder}/args`, `server\n--etcd-snapshot-dir=${snapshotDir}\n`);
      const host = { runtime, dataDir, dockerContext: null };
      return (await listSnapshotFiles(connect(command), host, { ...server, snapshotDir })).missingSnapshotDir;
    };
    expect(await missing('')).toBeUndefined();
    expect(await missing(`${folder}/saved`)).toBe(`${folder}/saved`);
    await mkdir(`${runtime === 'compose' ? `${folder}/root` : ''}${folder}/saved`, { recursive: true });
    expect(await missing(`${folder}/saved`)).toBeUndefined();
  });

  test('in a stopped container, where arguments override drop-ins and drop-ins override config.yaml', async () => {
    const list = () =>
      listSnapshotFiles(connect(command), { runtime: 'compose', dataDir, dockerContext: null }, server).then(
        ({ snapshots }) => snapshots,
      );
    const config = 'root/etc/rancher/k3s/config.yaml';
    await write(`${folder}/bin/docker`, DOCKER);
    await write(`${folder}/args`, 'server\n--token=secret\n');
    await write(`${folder}/${config}.d/z.yaml.bak`, 'etcd-snapshot-dir: /ignored\n');
    expect(await list()).toEqual(known([]));
    for (const [file, text, directory] of [
      [config, 'token: secret\netcd-snapshot-dir: /a', '/a'],
      [`${config}.d/site.yml`, `"etcd-snapshot-dir": '/b $c' # moved\n`, '/b $c'],
      ['args', 'server\n--etcd-snapshot-dir=/d\n', '/d'],
      ['args', 'server\n--etcd-snapshot-dir\n/e/\n--token\nsecret\n', '/e'],
    ]) {
      await write(`${folder}/${file}`, text);
      await write(`${folder}/root${directory}/${NAME}`);
      expect(await list()).toEqual(found(`${directory}/${NAME}`));
    }
    await write(`${folder}/bin/docker`, '#!/bin/sh\n[ "$1" = inspect ] || { echo "I/O error" >&2; exit 1; }\n');
    expect(await list()).toEqual(unknown('I/O error'));
  });
});
