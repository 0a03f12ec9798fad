import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { describe, expect, onTestFinished, test } from 'vitest';
import { backUpScript } from '#adapters/hosts/data-directory/sqlite-backup.js';
import { blocks, read } from '../../docs/markdown.js';
import { isLinux } from '../../helpers/platform.js';
import { temporaryFolder } from '../../helpers/temporary.js';

// The backup's scripts and the manual's restore, on a real SQLite database with a write-ahead log.

const WRITER = `const [, path, rows, end] = process.argv;
const database = new (require('node:sqlite').DatabaseSync)(path);
database.exec('pragma journal_mode=wal; pragma wal_autocheckpoint=0; create table if not exists kine(value blob)');
database.exec('begin;' + 'insert into kine values(randomblob(65536));'.repeat(rows) + 'commit');
if (end === 'killed') process.kill(process.pid, 'SIGKILL');
database.close();`;

const RESTORE = blocks('sh', read('docs/reference/single-server.md')).find((code) => code.includes('backup=BACKUP'));

async function createServer() {
  const dir = await temporaryFolder('sqlite-restore');
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const db = `${dir}/server/db`;
  for (const path of [`${dir}/bin`, db]) mkdirSync(path, { recursive: true });
  writeFileSync(`${dir}/server/token`, 'old');
  const env = { PATH: `${dir}/bin:${process.env.PATH}` };
  const sh = (script: string) => spawnSync('sh', ['-c', script], { cwd: dir, env, encoding: 'utf8' }).stdout;
  const program = (name: string, code: string) =>
    writeFileSync(`${dir}/bin/${name}`, `#!/bin/sh\n${code}\n`, { mode: 0o755 });
  // The real one would flush every file of the machine.
  program('sync', ':');
  return {
    db,
    sh,
    program,
    token: () => readFileSync(`${dir}/server/token`, 'utf8'),
    /** Each row has 64 KiB. A writer that is killed leaves its rows in the log. */
    write: (rows: number, end = 'closed') =>
      spawnSync(process.execPath, ['-e', WRITER, `${db}/state.db`, String(rows), end]),
    /** Null if there is no database, in which case the guards keep k3s from starting. */
    countRows() {
      if (!existsSync(`${db}/state.db`)) return null;
      const database = new DatabaseSync(`${db}/state.db`);
      const { rows } = database.prepare('select count(*) as rows from kine').get();
      database.close();
      return rows;
    },
    backUp() {
      const output = sh(backUpScript({ dataDir: dir, shell: 'sh', stop: ':', isStopped: ':', start: ':' }));
      return /^backup (.+)$/m.exec(output)?.[1];
    },
    restore(backup: string, setUp = '') {
      const variables = RESTORE.replace('BACKUP', backup).replaceAll('/var/lib/rancher/k3s', dir);
      return sh(`${setUp}\n${variables}\nsh -ec "$restore" sh "$backup"`);
    },
  };
}

/** The backup has 45 rows, and the database has 52 and another token. Both have some of them in the log. */
async function createServerWithBackup(setUp = ':') {
  const server = await createServer();
  server.sh(setUp);
  server.write(40);
  server.write(5, 'killed');
  const backup = server.backUp();
  server.write(7, 'killed');
  server.sh('printf new >server/token');
  return { ...server, backup };
}

describe.runIf(isLinux)('a SQLite restore', () => {
  test.for([
    ['a directory', ':'],
    ['a link', 'mv server/db disk && ln -s "$PWD/disk" server/db'],
  ])('has the rows of the backup and its log, and keeps the replaced files, if server/db is %s', async ([, setUp]) => {
    const { restore, backup, countRows, token, sh } = await createServerWithBackup(setUp);
    expect(restore(backup)).toMatch(/Restored\n$/);
    expect([countRows(), token()]).toEqual([45, 'old']);
    expect(sh('cd server/db/fleet-role-replaced.* && echo * && cat token')).toBe(
      'state.db state.db-shm state.db-wal token\nnew',
    );
    expect(sh('ls server server/db')).not.toMatch(/partial|restored/);
  });

  test.for([
    // A limit of 1 MiB on each file stands for a full disk.
    ['the disk is full', (backup) => [backup, "trap '' XFSZ; ulimit -f 2048"]],
    ['the path is wrong', (backup) => [`${backup}-typo`]],
  ])('changes nothing if %s', async ([, argumentsOf]) => {
    const { restore, backup, countRows, token, db } = await createServerWithBackup();
    const files = readdirSync(db);
    expect(restore(...argumentsOf(backup))).not.toContain('Restored');
    expect([readdirSync(db), token(), countRows()]).toEqual([files, 'new', 52]);
  });

  test.for([1, 2, 3, 4, 5, 6, 7])('that is cut off before rename %i leaves no partial database', async (number) => {
    const { restore, backup, countRows, program, sh } = await createServerWithBackup();
    program(
      'mv',
      `echo >>"$0.calls"; [ "$(wc -l <"$0.calls")" != ${number} ] || { kill -9 $PPID; exit; }; /bin/mv "$@"`,
    );
    expect(restore(backup)).not.toContain('Restored');
    expect([52, null]).toContain(countRows());
    sh('rm bin/mv');
    restore(backup);
    expect(countRows()).toBe(45);
  });

  test('has space, because the backup is refused unless three copies fit', async () => {
    const { write, program, backUp } = await createServer();
    write(160);
    const withFreeMebibytes = (free: number) => {
      program('df', `echo disk 999999 1 ${free * 1024} 50% /`);
      return backUp();
    };
    expect([withFreeMebibytes(45), withFreeMebibytes(47)]).toEqual([undefined, expect.any(String)]);
  });
});
