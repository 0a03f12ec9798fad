import { execFileSync, spawnSync } from 'node:child_process';
import { realpathSync, rmSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { SET_DATASTORE_ASIDE } from '#adapters/hosts/data-directory/set-datastore-aside.js';
import { keysArguments, parseKeys } from '#adapters/hosts/purge-keys.js';
import { quote } from '#core/text/quoting.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { shells } from '../../node/shells.js';

const PUT = 'put() { for file in "$@"; do mkdir -p "$(dirname "$file")" && echo content >"$file"; done; }\n';
const SERVER = `put data/server/db/etcd/member/snap/db data/server/tls/server-ca.key data/server/cred/passwd
echo K10abc::server:the-token >data/server/token`;
const DEMOTE = `sh -c ${quote(SET_DATASTORE_ASIDE)} sh "$PWD/data/server"`;
const kubeconfig = (...authorities) =>
  `clusters:\n${authorities.map((each) => `- cluster:\n    certificate-authority-data: ${each}\n    server: https://a\n`).join('')}contexts:\n- context:\n    user: default\nusers:\n- name: default\n  user:\n    client-key-data: a2V5\n`;

describe.each(shells())('under $name', ({ command }) => {
  /** A host whose paths contain a space. `given` are the script's further arguments, with relative paths. */
  async function host(setUp, ...given) {
    const root = realpathSync(await temporaryFolder('leftover keys'));
    onTestFinished(() => rmSync(root, { recursive: true, force: true }));
    const sh = (script) => execFileSync('sh', ['-ec', PUT + script], { cwd: root, encoding: 'utf8' });
    sh(setUp);
    const more = given.map((each) => quote(each.replace(':', `:${root}/`))).join(' ');
    const run = (confirmed) => {
      const stdout = sh(`${command.join(' ')} ${keysArguments(`${root}/data`, confirmed)} ${more}`);
      return parseKeys({ kind: 'done', stdout }).value;
    };
    return {
      root,
      sh,
      list: () => run(null),
      purge: (confirmed = run(null).paths) => run(confirmed),
      files: () => sh('find . -type f').replaceAll('./', '').trim().split('\n').filter(Boolean).sort(),
    };
  }

  test('every archive is deleted, and the files of the agent and its pods stay', async () => {
    const kept = ['data/agent/client-kubelet.key', 'data/agent/pod-manifests/a.yaml', 'data/storage/pvc/db'];
    const { purge, files, list, sh } = await host(`${SERVER}; ${DEMOTE}; ${SERVER}; ${DEMOTE}; put ${kept.join(' ')}
cd data/server; put db.before-recovery-1/token db.before-recovery-2.partial/tls/a db.before-recovery-3.abandoned.1/a
put node-token agent-token tls-1700000000/server-ca.key manifests.demoted/a db.demoted/.hidden ../agent/pod-manifests.demoted/a`);
    purge();
    expect(files()).toEqual(kept);
    expect(sh('ls -A data/server')).toBe('db.demoted\n');
    expect(list().paths).toEqual([]);
  });

  test.each([
    ['was demoted by hand', `${SERVER}; put data/server/db/state.db data/server/db/etcd.abandoned.1/a`],
    [
      'has linked directories',
      `mkdir -p data/server; for each in db tls cred; do mkdir $each; ln -s "$PWD/$each" data/server; done
${SERVER}; ${DEMOTE}; ${SERVER}; ${DEMOTE}`,
    ],
    ['has a linked data directory', `mkdir disk; ln -s disk data; ${SERVER}; ${DEMOTE}`],
  ])('a host that %s loses its keys, and the guards still know that it was a member', async (_, setUp) => {
    const { purge, files, list, sh } = await host(setUp);
    purge();
    expect(files()).toEqual([]);
    expect(sh('ls -A data/server/db.demoted/')).toBe('');
    expect(list().paths).toEqual([]);
  });

  test('only what was both found and confirmed is deleted', async () => {
    const { purge, files, root } = await host(`${SERVER}; ${DEMOTE}; put other`);
    const before = files();
    purge([`${root}/other`, `${root}/data/server/token`]);
    expect(files()).toEqual(before.filter((path) => path !== 'data/server/token'));
  });

  test('linked snapshots and a token file in use stay, and are named', async () => {
    const { purge, files, list, root } = await host(
      `${SERVER}; put share/snapshot clean.env; ln -s "$PWD/share" data/server/db/snapshots; ${DEMOTE}
ln -s token data/server/node-token; echo K3S_TOKEN=the-token >agent.env; put own own.replaced`,
      ...['token:data/server/node-token', 'token:own', 'config:agent.env', 'config:clean.env'],
    );
    expect(list()).toMatchObject({
      external: [`${root}/share`],
      tokenFiles: ['data/server/node-token', 'agent.env', 'data/server/token'].map((path) => `${root}/${path}`),
    });
    purge();
    expect(files()).toEqual(['agent.env', 'clean.env', 'data/server/token', 'own', 'share/snapshot']);
    expect(list().paths).toEqual([]);
  });

  test.each([
    ['by fleet-role', DEMOTE],
    ['by hand', ':'],
  ])(
    "only k3s's own files are deleted from the disk that server/db links to, after a demotion %s",
    async (_, demote) => {
      const { purge, files, list } = await host(`mkdir -p data/server disk; ln -s "$PWD/disk" data/server/db; ${SERVER}
put disk/etcd-old-1700000000/db disk/etcd-backup-1700000001/member/snap/db disk/state.db-wal disk/etcd-backups/other disk/snapshots/vm1 disk/state.db.mine
put disk/fleet-role-backup-1Z/token disk/fleet-role-partial-2Z/token disk/fleet-role-replaced.a/token; ${demote}`);
      expect(list().external).toEqual([expect.stringMatching(/disk.*snapshots$/)]);
      purge();
      expect(files().map((path) => path.replace(/\.demoted\.\w+\//, ''))).toEqual([
        'disk/etcd-backups/other',
        'disk/snapshots/vm1',
        'disk/state.db.mine',
      ]);
      expect(list().paths).toEqual([]);
    },
  );

  const KUBECONFIGS = Object.entries({ written: ['Y2E='], copy: ['Y2E='], merged: ['Y2E=', 'b3Ro'], other: ['b3Ro'] })
    .map(([name, authorities]) => `printf %s ${quote(kubeconfig(...authorities))} >${name}`)
    .concat('sed s/a2V5/b3du/ copy >certificate; sed s/client-key-data/token/ copy | sed s/a2V5/viewer/ >token')
    .concat('ln -s written k3s.yaml; mkdir -p data')
    .join('\n');
  const PLACES = [
    'admin:k3s.yaml',
    'copy:copy',
    'copy:merged',
    'copy:other',
    'copy:missing',
    'copy:certificate',
    'copy:token',
  ];

  test("the admin kubeconfig and its copies are deleted, unlike a user's own", async () => {
    const { purge, files, list, root } = await host(`${KUBECONFIGS}; ${SERVER}; ${DEMOTE}`, ...PLACES);
    expect(list().kubeconfigs).toEqual([`${root}/merged`, `${root}/certificate`]);
    purge();
    expect(files()).toEqual(['certificate', 'merged', 'other', 'token']);
  });

  test('an agent that has never been a server has nothing to delete', async () => {
    expect((await host(KUBECONFIGS, ...PLACES)).list().paths).toEqual([]);
  });
});

test('a data directory that cannot be read is unknown, and so is a cut list', () => {
  expect(spawnSync('sh', ['-c', `sh ${keysArguments('/nonexistent', null)}`]).status).not.toBe(0);
  expect(parseKeys({ kind: 'done', stdout: 'secret /a\n' }).kind).toBe('unknown');
});
