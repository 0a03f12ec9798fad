import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createConnector } from '#adapters/hosts/ssh/connection.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

// Each ssh process unlinks its control socket as it exits, while the connector is removing the directory.
test('closing removes the private keys, although another process is deleting files beside them', async () => {
  const temp = await temporaryFolder('ssh');
  onTestFinished(() => rm(temp, { recursive: true, force: true }));
  for (let attempt = 0; attempt < 15; attempt++) {
    let cwd = '';
    const onSecretFiles = ([path]) => {
      cwd = path;
    };
    const connector = createConnector({ temp, privateKeys: ['key'], knownHosts: '', sshUser: null, onSecretFiles });
    connector.connect('node1', { type: 'ssh', host: '127.0.0.1', port: 1, user: null, options: [] });
    for (let index = 0; index < 300; index++) writeFileSync(join(cwd, `socket${index}`), '');
    const other = spawn('sh', ['-c', 'echo; exec rm -f socket*[05]'], { cwd });
    const exited = once(other, 'close');
    await once(other.stdout, 'data');
    await connector.close();
    await exited;
    expect(readdirSync(temp)).toEqual([]);
  }
});

// No address on loopback drops packets, so a stand-in prints OpenSSH's messages.
test.each([
  ['ssh: connect to host n1 port 22: Connection timed out', 60, 2],
  ['ssh: Could not resolve hostname n1: Name or service not known', 60, 2],
  ['ssh: connect to host n1 port 22: Connection timed out', 0, 1],
  ['ssh: connect to host n1 port 22: Connection refused', 60, 1],
  ['ops@n1: Permission denied (publickey).', 60, 1],
])('a first login that fails with "%s" is tried for %i seconds: %i attempts', async (error, seconds, attempts) => {
  const temp = await temporaryFolder('ssh');
  onTestFinished(() => rm(temp, { recursive: true, force: true }));
  onTestFinished(() => void vi.unstubAllEnvs());
  const later = 'ops@n1: Permission denied (publickey).';
  const script = `#!/bin/sh\nif [ -e "$0.log" ]; then echo '${later}'; else echo '${error}'; fi\nprintf x >>"$0.log"\nexit 255\n`;
  writeFileSync(join(temp, 'ssh'), script, { mode: 0o755 });
  vi.stubEnv('PATH', `${temp}:${process.env.PATH}`);
  const options = { temp, privateKeys: [], knownHosts: '', sshUser: null, propagationSeconds: seconds };
  const connector = createConnector(options);
  await connector.connect('n1', { type: 'ssh', host: 'n1', port: 22, user: null, options: [] }).run('true', '', 5);
  await connector.close();
  expect(readFileSync(join(temp, 'ssh.log'), 'utf8')).toHaveLength(attempts);
});

/** Connects through a stand-in for ssh, which logs its arguments and then runs `script`. */
async function connectThrough(script: string, options: object, keyFile: string | null = null) {
  const temp = await temporaryFolder('ssh');
  // A login creates the control socket, `-O` removes it, and a command runs locally.
  const works = `case "$*" in -vfNM*) touch host1 ;; -O*) rm host1 ;; *) for last; do :; done; exec sh -c "$last" ;; esac`;
  writeFileSync(join(temp, 'ssh'), `#!/bin/sh\necho "$1 $2" >>"$0.log"\n${script}\n${works}\n`, { mode: 0o755 });
  vi.stubEnv('PATH', `${temp}:${process.env.PATH}`);
  const connector = createConnector({ temp, privateKeys: [], knownHosts: '', sshUser: null, ...options });
  onTestFinished(async () => {
    await connector.close();
    vi.unstubAllEnvs();
    await rm(temp, { recursive: true, force: true });
  });
  const connection = connector.connect('n1', { type: 'ssh', host: 'n1', port: 22, user: null, options: [], keyFile });
  return { temp, run: () => connection.run('true', '', 20), calls: () => readFileSync(join(temp, 'ssh.log'), 'utf8') };
}

test.each([
  [3_600_000, 'done', '-O stop\n-vfNM -S\n-vfNM -S\n-S host1\n'],
  [0, 'unreachable', '-S host1\n'],
])('after a sleep of %i ms, a command whose network is down at first is %s', async (duration, kind, expected) => {
  let asleep = 0;
  const offline = `if [ "$1" != -O ] && rm "$0.offline" 2>/dev/null; then
  echo 'ssh: connect to host n1 port 22: Network is unreachable'; exit 255
fi`;
  const { temp, run, calls } = await connectThrough(offline, { timeAsleep: () => asleep });
  await run();
  const before = calls();
  asleep = duration;
  writeFileSync(join(temp, 'ssh.offline'), '');
  expect((await run()).kind).toBe(kind);
  expect(calls()).toBe(before + expected);
});

test.each([
  ['/keys/n1', 'done', 2],
  [null, 'unreachable', 1],
])("if an agent's keys use up the attempts, the login with the key file %s is %s", async (keyFile, kind, logins) => {
  const rejects = `[ "$1 $2" != '-vfNM -S' ] || { echo 'Too many authentication failures'; exit 255; }`;
  const { run, calls } = await connectThrough(rejects, { useInventoryKeyFiles: true }, keyFile);
  expect((await run()).kind).toBe(kind);
  expect(calls().match(/^-vfNM.*/gm)).toEqual(['-vfNM -S', '-vfNM -oIdentitiesOnly=yes'].slice(0, logins));
});
