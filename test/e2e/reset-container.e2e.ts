import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { changeDatastore } from '#adapters/hosts/compose/recovery.js';
import { standInImage } from '../helpers/stand-in.js';
import { temporaryFolder } from '../helpers/temporary.js';

// The one-off container of a reset, in a Compose project whose k3s only records how it was called.

const K3S = `#!/bin/sh
cd /var/lib/rancher/k3s/server
echo "$K3S_TOKEN $*" >>calls
[ ! -e hangs ] || sleep 600
: >db/reset-flag
echo 'restart without --cluster-reset flag now'
`;
/** Takes no arguments for k3s, calls it by its path, and restarts it for ever. */
const ENTRYPOINT = `[ "$(cat /etc/github-runner/role)$(cat /etc/github-runner/join-url)$K3S_JOIN_SERVER_URL" = server ] || exit 9
while :; do /bin/k3s server --node-ip=192.0.2.1; sleep 1; done`;

test("a reset runs through a fenced service's entrypoint, under a time limit and only once", async () => {
  const directory = await temporaryFolder('reset');
  const composeProject = basename(directory).toLowerCase();
  const shell = (input: string) => spawnSync('sh', ['-c', input], { cwd: directory, encoding: 'utf8' });
  onTestFinished(() => {
    shell(`docker rm -fv $(docker ps -aq --filter label=com.docker.compose.project=${composeProject})`);
    rmSync(directory, { recursive: true });
  });
  const write = (name: string, text: string) => writeFileSync(join(directory, name), text);
  for (const name of ['fleet-role.d', 'data/server/db/etcd/member/wal'])
    mkdirSync(join(directory, name), { recursive: true });
  write('k3s', K3S);
  write('entrypoint', ENTRYPOINT);
  write('fleet-role.d/role', '');
  write('fleet-role.d/join-url', 'https://lost:6443');
  write('data/server/hangs', '');
  write('.env', "K3S_TOKEN='a$b'\n");
  write(
    'docker-compose.yml',
    `services:
  k3s:
    image: ${await standInImage({ '/bin/k3s': join(directory, 'k3s') })}
    profiles: [server]
    network_mode: none
    restart: unless-stopped
    entrypoint: [/bin/sh, /entrypoint, server]
    environment: [K3S_TOKEN=$K3S_TOKEN, "K3S_JOIN_SERVER_URL=https://lost:6443"]
    volumes: [./entrypoint:/entrypoint, ./data:/var/lib/rancher/k3s, "./fleet-role.d:/etc/github-runner:ro"]
`,
  );
  expect(shell('docker compose up --no-start k3s')).toMatchObject({ status: 0 });
  const connection = {
    async run(script: string) {
      const { status, stdout, stderr } = shell(script);
      return { kind: status === 0 ? 'done' : 'exited', code: status, stdout, stderr };
    },
  };
  const containers = { k3s: `${composeProject}-k3s-1`, 'k3s-agent': `${composeProject}-k3s-agent-1` };
  const host = { name: 'n1', directory, composeProject, composeFiles: [], containers };
  const run = (action, timeoutSeconds = 60) =>
    changeDatastore({ host, connection }, { action, id: 1, snapshot: null, timeoutSeconds });

  expect(await run('back-up-datastore')).toEqual({ ok: true });
  expect(await run('reset-cluster', 1)).toEqual({ ok: false, reason: 'the reset did not finish within step-timeout.' });
  shell('rm -f data/server/hangs data/server/calls');
  expect({ first: await run('reset-cluster'), second: await run('reset-cluster') }).toEqual({
    first: { ok: true },
    second: { ok: true },
  });
  expect(readFileSync(join(directory, 'data/server/calls'), 'utf8')).toBe(
    'a$b server --cluster-reset --server= --log= --etcd-s3=false --etcd-arg=snapshot-count=1 --node-ip=192.0.2.1\n',
  );
  expect(shell('docker compose ps --all --quiet | wc -l; ls fleet-role.d').stdout).toBe('1\njoin-url\nrole\n');
});
