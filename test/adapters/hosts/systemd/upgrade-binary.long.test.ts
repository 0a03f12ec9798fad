import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, readlinkSync, statSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { run } from '#adapters/hosts/remote/command.js';
import { createConnector } from '#adapters/hosts/ssh/connection.js';
import { inspectBinary, prepareInstallScript } from '#adapters/hosts/systemd/upgrade-binary.js';
import { openReleases } from '#adapters/hosts/upgrade/verified-releases.js';
import { Mirror } from '../../../helpers/mirror.js';
import { isLinux } from '../../../helpers/platform.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

// The real scripts, on this machine. A binary is a script that prints its version.

const [OLD, NEW] = ['v1.34.1+k3s1', 'v1.34.2+k3s1'];
const binaryOf = (version: string) => `#!/bin/sh\necho "k3s version ${version} (0abc)"\n`;
const NAMES = ['k3s', 'kubectl', 'crictl', 'ctr'];

let root: string;
let mirror: Mirror;
let connector: ReturnType<typeof createConnector>;
const bin = (name = '') => join(root, 'bin', name);
const sh = (script: string) => execFileSync('sh', ['-ec', script], { cwd: bin(), encoding: 'utf8' });
const versionOf = (name: string) => sh(`./${name} --version`).split(' ')[2];

beforeEach(async () => {
  root = await temporaryFolder('binary');
  mkdirSync(bin());
  mkdirSync(join(root, 'data/agent/images'), { recursive: true });
  writeFileSync(bin('k3s'), binaryOf(OLD), { mode: 0o750 });
  mirror = await Mirror.start();
  mirror.publish(NEW, binaryOf(NEW));
  connector = createConnector({ temp: root, privateKeys: [], knownHosts: null, sshUser: null });
});
afterEach(async () => {
  await Promise.all([mirror.close(), connector.close()]);
  await rm(root, { recursive: true });
});

/** `tools` are shell functions that replace programs of the host. */
function hostWith(tools = '', sha256?: string | null, insecureMirror?: string) {
  const local = connector.connect('n1', { type: 'local', become: false });
  const connection = { ...local, run: (script: string, ...rest) => local.run(`${tools}\n${script}`, ...rest) };
  const pin = sha256 === undefined ? undefined : { sha256, file: 'hosts.ini', line: 7 };
  const installation = { name: 'n1', pin, connection, program: bin('k3s'), dataDir: join(root, 'data') };
  const releases = { ...openReleases(mirror.url), insecureMirror };
  const step = (version: string) => ({ action: 'restart-service', role: 'agent', version });
  return {
    prepare: (builds = true, version = NEW, fields = {}) =>
      inspectBinary(installation, { step: { ...step(version), ...fields }, builds, releases, progress() {} }),
    install: async (version = NEW, isCrashing = false, keepsRelease?: string) =>
      run(connection, await prepareInstallScript(installation, { version, isCrashing, keepsRelease })),
  };
}

// Only Linux runs systemd, and the scripts use GNU or BusyBox options.
describe.runIf(isLinux)('an upgrade', () => {
  test('stages nothing in a dry run', async () => {
    expect(await hostWith().prepare(false)).toMatchObject({ obstacle: null, installed: { value: OLD } });
    expect([readdirSync(bin()), mirror.requests]).toEqual([['k3s'], [expect.stringContaining('sha256sum')]]);
  });

  test('replaces a plain file only at the restart, and keeps its mode and the previous binary', async () => {
    const host = hostWith();
    expect(await host.prepare()).toMatchObject({ obstacle: null });
    expect(versionOf('k3s')).toBe(OLD);
    // A later run finds the binary staged.
    await hostWith().prepare();
    expect(mirror.requests.filter((path) => !path.endsWith('.txt'))).toHaveLength(1);
    for (const _ of ['first', 'repeated']) await host.install();
    expect(readdirSync(bin()).map((name) => [name, versionOf(name)])).toEqual([
      ['k3s', NEW],
      ['k3s.previous', OLD],
    ]);
    expect(statSync(bin('k3s')).mode & 0o777).toBe(0o750);
  });

  test.each([
    { way: 'back from a release that has stopped', next: OLD, isCrashLooping: false, previous: OLD },
    { way: 'on from a release that crashes', next: 'v1.34.3+k3s1', isCrashLooping: true, previous: OLD },
    { way: 'on from a release that works', next: 'v1.34.3+k3s1', isCrashLooping: false, previous: NEW },
    { way: 'on from a release that is not verified', next: 'v1.34.3+k3s1', isCrashLooping: false, previous: OLD },
  ])('keeps the last good binary on the way $way', async ({ way, next, isCrashLooping, previous }) => {
    mirror.publish(next, binaryOf(next));
    const host = hostWith();
    await host.prepare();
    await host.install();
    expect(await host.prepare(true, next)).toMatchObject({ obstacle: null });
    await host.install(next, isCrashLooping, way.includes('not verified') ? OLD : NEW);
    expect([versionOf('k3s'), versionOf('k3s.previous')]).toEqual([next, previous]);
  });

  test.each(['a plain file', '-s', '-f'])('is rolled back without a download: %s', async (layout) => {
    if (layout.startsWith('-')) sh(`mv k3s k3s-${OLD}; ln ${layout} "$PWD/k3s-${OLD}" k3s`);
    const host = hostWith();
    await host.prepare();
    await host.install();
    expect(await host.prepare(true, OLD, { replacesFailed: true })).toMatchObject({ obstacle: null });
    await host.install(OLD, true);
    expect([versionOf('k3s'), existsSync(bin('.k3s.staged'))]).toEqual([OLD, false]);
    // The retry keeps the old binary again.
    await host.prepare();
    await host.install(NEW, false, OLD);
    expect(versionOf(layout.startsWith('-') ? `k3s-${OLD}` : 'k3s.previous')).toBe(OLD);
  });

  test.each(['-s', '-f'])("moves each of PyratLabs' links, made with ln %s, to k3s-VERSION", async (option) => {
    sh(`mv k3s k3s-${OLD}; for name in ${NAMES.join(' ')}; do ln ${option} "$PWD/k3s-${OLD}" $name; done`);
    const host = hostWith();
    await host.prepare();
    // The first attempt is cut off between two links.
    await expect(hostWith('mv() { case $3 in */ctr) exit 1 ;; esac; command mv "$@"; }').install()).rejects.toThrow();
    expect(versionOf('k3s')).toBe(OLD);
    await host.install();
    const target = bin(`k3s-${NEW}`);
    for (const name of NAMES) {
      if (option === '-s') expect(readlinkSync(bin(name))).toBe(target);
      else expect(statSync(bin(name)).ino).toBe(statSync(target).ino);
    }
    expect(readdirSync(bin()).sort()).toEqual([...NAMES, `k3s-${OLD}`, `k3s-${NEW}`].sort());
  });

  test('follows a link to another directory, and copies the SELinux label', async () => {
    sh('mkdir ../opt; mv k3s ../opt; ln -s ../opt/k3s k3s');
    const label = 'system_u:object_r:container_runtime_exec_t:s0';
    const host = hostWith(
      `stat() { [ "$2" = %C ] && echo ${label} || command stat "$@"; }; chcon() { echo "$1" >${root}/label; }`,
    );
    await host.prepare();
    await host.install();
    expect([readlinkSync(bin('k3s')), versionOf('k3s')]).toEqual(['../opt/k3s', NEW]);
    expect(readFileSync(join(root, 'label'), 'utf8').trim()).toBe(label);
  });

  test.each([
    ['aarch64', 'k3s-arm64'],
    ['armv7l', 'k3s-armhf'],
    ['x86_64', 'k3s'],
  ])('on %s downloads %s, once for all hosts', async (machine, file) => {
    const host = hostWith(`uname() { echo ${machine}; }`);
    await host.prepare(true, 'v1.34.2');
    sh('rm .k3s.staged');
    expect(await host.prepare()).toMatchObject({ obstacle: null });
    expect(mirror.requests.slice(1)).toEqual([`${NEW}/${file}`]);
  });

  const PIN = createHash('sha256').update(binaryOf(NEW)).digest('hex');
  const OTHER = `${binaryOf(NEW)}# another build\n`;

  test.each([
    [PIN, /checksum.*differs from \w+_sha256/],
    [null, /cannot be read as/],
  ])('with the pin %s refuses another binary, also in a dry run and once it is staged', async (pin, why) => {
    mirror.publish(NEW, OTHER);
    const refusal = { obstacle: { kind: 'pin', why: expect.stringMatching(why) } };
    for (const builds of [false, true]) expect(await hostWith('', pin).prepare(builds)).toMatchObject(refusal);
    expect(readdirSync(bin())).toEqual(['k3s']);
    await hostWith().prepare();
    expect(await hostWith('', pin).prepare()).toMatchObject(refusal);
    await expect(hostWith('', pin).install()).rejects.toThrow('_sha256');
    expect(versionOf('k3s')).toBe(OLD);
  });

  test('stages the pinned binary over another, and checks one that only awaits its restart', async () => {
    writeFileSync(bin('.k3s.staged'), OTHER, { mode: 0o750 });
    const host = hostWith('', PIN);
    for (const _ of ['first', 'resumed']) {
      expect(await host.prepare()).toMatchObject({ obstacle: null });
      await host.install();
    }
    expect(readFileSync(bin('k3s'), 'utf8')).toBe(binaryOf(NEW));
    writeFileSync(bin('k3s'), OTHER);
    expect(await host.prepare(false)).toMatchObject({ obstacle: { kind: 'pin' } });
    await expect(host.install()).rejects.toThrow('_sha256');
  });

  test('reports an insecure mirror', async () => {
    expect(await hostWith('', undefined, mirror.url).prepare(false)).toMatchObject({ insecureMirror: mirror.url });
  });

  const corrupt = () => {
    for (const path of mirror.files.keys()) if (!path.endsWith('.txt')) mirror.files.set(path, 'damaged');
  };
  test.each<[string, () => unknown, string, RegExp]>([
    ['a missing release', () => mirror.files.clear(), '', /^release: .*sha256sum-\w+.txt returned HTTP 404/],
    ['a damaged download', corrupt, '', /^download: .*does not match its checksum/],
    ['another release', () => mirror.publish(NEW, binaryOf('v1.35.0+k3s1')), '', /^staging: .*not report.*v1.35.0/],
    ['a full disk', () => {}, 'df() { echo "/dev/sda 9 9 0 100% /"; }', /^space: .*has 0 MiB free/],
    ['a disk that fills up', () => {}, 'cat() { return 1; }', /^staging: .*full or read-only/],
    ['another architecture', () => {}, 'uname() { echo s390x; }', /^layout: .*s390x/],
    [
      'a directory for each release',
      () => sh('mkdir ../1.34.1; mv k3s ../1.34.1; ln -s ../1.34.1/k3s k3s'),
      '',
      /^layout/,
    ],
  ])('reports %s, and leaves the host as it was', async (_, arrange, tools, expected) => {
    arrange();
    const host = hostWith(tools);
    const { obstacle } = await host.prepare();
    expect(`${obstacle?.kind}: ${obstacle?.why}`).toMatch(expected);
    await expect(host.install()).rejects.toThrow('has not been staged');
    expect([readdirSync(bin()), versionOf('k3s'), existsSync(bin('.k3s.staged'))]).toEqual([['k3s'], OLD, false]);
  });

  test("reports air-gap images until the release's own are there too", async () => {
    const archive = (suffix: string) => join(root, `data/agent/images/k3s-airgap-images-amd64.${suffix}`);
    writeFileSync(archive('tar'), `the images of ${OLD}`);
    expect((await hostWith().prepare(false)).staleArchives).toEqual([archive('tar')]);
    writeFileSync(archive('tar.zst'), `the images of ${NEW}`);
    expect((await hostWith().prepare(false)).staleArchives).toEqual([]);
  });
});
